//! A node's fields as text, for its card, the inspector and the diagram.

use super::protocols::depiction;
use protocol::{Count, Field, FieldKey, FieldValue, NodeId};
use sim::World;
use text::{Arg, Notation, say};

/// A field of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldRow {
    /// The field's name in the deck's terms.
    pub label: String,
    /// The formatted value.
    pub value: String,
    /// Whether the field is on stable storage.
    pub is_stable: bool,
    /// Whether the last step changed the field.
    pub is_changed: bool,
}

impl FieldRow {
    /// Formats the name and value: `promised = 3`.
    pub(crate) fn text(&self) -> String {
        format!("{} = {}", self.label, self.value)
    }

    /// Whether `others` has this field with the same value.
    pub(crate) fn is_in(&self, others: &[FieldRow]) -> bool {
        others.iter().any(|other| (&other.label, &other.value) == (&self.label, &self.value))
    }
}

/// Formats a count of replies as "1/2" up to the number needed, and as a plain number beyond it.
pub(crate) fn tally(Count { have, need, .. }: Count) -> String {
    if have > need { have.to_string() } else { format!("{have}/{need}") }
}

/// Describes a field in the words of the node's card.
fn describe(notation: &Notation<'_>, world: &World, node: NodeId, field: &Field) -> String {
    match &field.value {
        FieldValue::Count(count) => tally(*count),
        FieldValue::Tally(votes) if !votes.is_empty() => {
            let entries =
                votes.iter().map(|(vote, count)| format!("{} {}", notation.proposal(vote), tally(*count)));
            entries.collect::<Vec<_>>().join("; ")
        }
        value if field.key == FieldKey::State => {
            depiction(world.setup()).standing(world, node).unwrap_or_else(|| notation.value(value))
        }
        value => notation.value(value),
    }
}

/// Returns a node's fields, including those that a student's code has declared. None is marked as changed.
pub(crate) fn field_rows(notation: &Notation<'_>, world: &World, node: NodeId) -> Vec<FieldRow> {
    let row = |label, value, is_stable| FieldRow { label, value, is_stable, is_changed: false };
    let fields = world.fields(node).into_iter();
    let fields = fields.map(|field| {
        row(notation.field_name(field.key), describe(notation, world, node, &field), field.stable)
    });
    fields
        .chain(
            world
                .variables(node)
                .into_iter()
                .map(|variable| row(variable.name, variable.value.to_string(), variable.is_stable)),
        )
        .collect()
}

/// Describes the state that a node keeps and loses in a crash.
pub(crate) fn crash_summary(view: &super::View<'_>, before: &World, node: NodeId) -> String {
    let after = field_rows(&view.notation(), view.world, node);
    let mut kept = Vec::new();
    let mut lost = Vec::new();
    for field in field_rows(&view.notation(), before, node) {
        if field.is_stable {
            kept.push(field.text());
        } else if !field.is_in(&after) {
            lost.push(field.text());
        }
    }
    let describe = |fields: Vec<String>| {
        Arg::from(if fields.is_empty() { view.terms.nothing() } else { fields.join(", ") })
    };
    say("crash-kept-and-lost", &[("kept", describe(kept)), ("lost", describe(lost))])
}
