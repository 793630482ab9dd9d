//! The content of a node's card: abbreviated state in the deck's notation, with marks that are legible on a projector.

use crate::fields::{FieldRow, field_rows, tally};
use crate::protocols::depiction;
use crate::{View, node_slot, owner_slot, value_slot};
use protocol::{Count, Field, FieldKey, FieldValue, NodeId, Proposal, Role, Value};
use text::Label as _;
use text::say;

/// A node's card.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// The node's ID.
    pub node: NodeId,
    /// The node's role.
    pub role: Role,
    /// The node's display name.
    pub name: String,
    /// The text beside the name, such as the value that a proposer wants.
    pub headline: String,
    /// The node's state, line by line.
    pub lines: Vec<Line>,
    /// The palette index of the promised ballot's owner, or of the node itself if it is a proposer.
    pub owner: Option<usize>,
    /// Whether the node is down.
    pub is_down: bool,
    /// Whether the last step took place at this node.
    pub is_active: bool,
    /// The palette index of the value that the node helped choose.
    pub chose: Option<usize>,
    /// The card's content as one sentence, for screen readers.
    pub description: String,
}

/// A line of a card.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The field's name.
    pub label: String,
    /// The field's value as text. Empty if the pill or dots show it.
    pub text: String,
    /// A value, drawn as a pill.
    pub value: Option<ValuePill>,
    /// A count of replies, drawn as dots.
    pub dots: Option<Dots>,
    /// Whether the last step changed the field.
    pub is_changed: bool,
}

impl Line {
    pub(crate) fn plain(label: String, text: String) -> Self {
        Line { label, text, value: None, dots: None, is_changed: false }
    }
}

/// A value and its palette index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValuePill {
    /// The value's text.
    pub text: String,
    /// The value's palette index.
    pub slot: usize,
}

/// A ballot and a value in the value's colour, as in a vote's box on the diagram.
pub(crate) fn vote_pill(view: &View<'_>, vote: &Proposal) -> ValuePill {
    ValuePill { text: view.notation().proposal(vote), slot: value_slot(view.world, &vote.value) }
}

/// A count of replies towards a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dots {
    /// The number of replies so far.
    pub have: u32,
    /// The quorum size.
    pub need: u32,
    /// The number of nodes that could reply.
    pub of: u32,
}

impl Dots {
    /// The number of dots to draw: one for each reply that is needed or has arrived.
    pub fn shown(self) -> u32 {
        self.have.max(self.need)
    }

    pub(crate) fn tally(self) -> String {
        tally(Count { have: self.have, need: self.need, of: self.of })
    }
}

/// Returns the headline and the lines of a node's card.
pub(crate) fn content(view: &View<'_>, node: NodeId) -> (String, Vec<Line>) {
    let fields = view.world.fields(node);
    let before = view.before.map_or_default(|before| before.fields(node));
    let builder = CardBuilder { view, node, fields: &fields, before: &before };
    let (headline, mut lines) = depiction(view.setup()).card(&builder, view.setup().role(node));
    if view.is_secret {
        lines = lines.into_iter().filter_map(without_quorum).collect();
    }
    (headline, lines)
}

/// Reduces a counter to the replies so far, because the number that is needed may be the question.
fn without_quorum(mut line: Line) -> Option<Line> {
    match line.dots.take() {
        Some(Dots { have: 0, .. }) => None,
        Some(Dots { have, .. }) if line.text.is_empty() && line.value.is_none() => {
            Some(Line { text: have.to_string(), ..line })
        }
        Some(Dots { have, .. }) => Some(Line { label: format!("{have} {}", line.label), ..line }),
        None => Some(line),
    }
}

/// Builds a node's card. The stage marks it as active.
pub(crate) fn card(view: &View<'_>, node: NodeId) -> Card {
    let world = view.world;
    let notation = view.notation();
    let role = view.setup().role(node);
    let (headline, lines) = content(view, node);
    // In a log, only the latest choice counts.
    let choices = world
        .ledger()
        .chosen
        .iter()
        .rev()
        .enumerate()
        .take_while(|(age, choice)| *age == 0 || choice.slot.is_none());
    let chose =
        choices.map(|(_, choice)| choice).find(|choice| choice.quorum.contains(node) && !view.is_secret);
    let name = notation.node(node);
    let state = describe_state(view, node);
    let is_down = world.is_down(node);
    let mut state = if is_down { say("card-down", &[]) } else { state };
    if chose.is_some() {
        state = format!("{state}. {}", notation.say("card-chose", &[]));
    }
    let role_name = role.label();
    let description = say(
        "card-description",
        &[("role", role_name.into()), ("name", name.clone().into()), ("state", state.into())],
    );
    Card {
        node,
        role,
        name,
        headline,
        lines,
        owner: node_slot(view.setup(), node).or_else(|| world.node(node).promised().map(owner_slot)),
        is_down,
        is_active: false,
        chose: chose.map(|choice| value_slot(world, &choice.proposal.value)),
        description,
    }
}

fn describe_state(view: &View<'_>, node: NodeId) -> String {
    let mut rows = field_rows(&view.notation(), view.world, node);
    if view.is_secret {
        for (row, field) in rows.iter_mut().zip(view.world.fields(node)) {
            if let FieldValue::Count(count) = field.value {
                row.value = count.have.to_string();
            }
        }
    }
    rows.iter().map(FieldRow::text).collect::<Vec<_>>().join(", ")
}

pub struct CardBuilder<'a> {
    pub view: &'a View<'a>,
    pub node: NodeId,
    fields: &'a [Field],
    before: &'a [Field],
}

impl CardBuilder<'_> {
    pub(crate) fn field(&self, key: FieldKey) -> Option<&FieldValue> {
        self.fields.iter().find(|field| field.key == key).map(|field| &field.value)
    }

    pub(crate) fn is_changed(&self, key: FieldKey) -> bool {
        let before = self.before.iter().find(|field| field.key == key).map(|field| &field.value);
        !self.before.is_empty() && before != self.field(key)
    }

    pub(crate) fn line(&self, key: FieldKey, label: String) -> Line {
        Line { label, text: String::new(), value: None, dots: None, is_changed: self.is_changed(key) }
    }

    pub(crate) fn labelled(&self, key: FieldKey, label: &str) -> Option<Line> {
        Some(self.plain_line(key, self.label(label), self.field(key)?))
    }

    pub(crate) fn pill(&self, value: &Value) -> ValuePill {
        ValuePill { text: value.to_string(), slot: value_slot(self.view.world, value) }
    }

    pub(crate) fn leads(&self) -> bool {
        self.field(FieldKey::Leads) == Some(&FieldValue::Flag(true))
    }

    /// Builds a line for one field, showing a value as a pill, a count as dots and anything else as text.
    pub(crate) fn plain_line(&self, key: FieldKey, label: String, value: &FieldValue) -> Line {
        let line = self.line(key, label);
        match value {
            FieldValue::Value(Some(value)) => Line { value: Some(self.pill(value)), ..line },
            FieldValue::Proposal(Some(proposal)) => {
                Line { value: Some(vote_pill(self.view, proposal)), ..line }
            }
            FieldValue::Count(_) => Line { dots: self.dots(key), ..line },
            value => Line { text: self.view.notation().value(value), ..line },
        }
    }

    pub(crate) fn dots(&self, key: FieldKey) -> Option<Dots> {
        match self.field(key) {
            Some(FieldValue::Count(Count { have, need, of })) => {
                Some(Dots { have: *have, need: *need, of: *of })
            }
            _ => None,
        }
    }

    pub(crate) fn label(&self, key: &str) -> String {
        self.view.notation().say(key, &[])
    }
}
