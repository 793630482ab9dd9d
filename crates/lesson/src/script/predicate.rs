//! One-line predicates on a node's state: `A2.promised >= (9,B)`, `A.phase = accepting`, `L.learned = foo`. Names,
//! ballots and values use the lesson syntax.

use super::names;
use super::names::normalized;
use super::pattern::{self, Number};
use crate::LessonError;
use crate::source::Span;
use protocol::{Ballot, FieldKey, FieldValue, NodeId, Phase};
use sim::World;
use std::cmp::Ordering;
use text::{Notation, Terms, in_english};

/// A condition on a node's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Predicate {
    /// The node to inspect.
    pub node: NodeId,
    /// The field to compare.
    pub key: FieldKey,
    /// The comparison operator.
    pub comparison: Comparison,
    /// The operand as it was typed.
    pub text: String,
    terms: Terms,
    operand: Operand,
}

/// A comparison operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    /// The field equals the operand (`=`).
    Equal,
    /// The field differs from the operand (`!=`).
    Unequal,
    /// The field is greater than or equal to the operand (`>=`).
    AtLeast,
    /// The field is less than or equal to the operand (`<=`).
    AtMost,
    /// The field is greater than the operand (`>`).
    Above,
    /// The field is less than the operand (`<`).
    Below,
}

/// The comparison operators. Two-character operators come before the one-character operators that they contain.
const OPERATORS: [(&str, Comparison); 9] = [
    (">=", Comparison::AtLeast),
    ("≥", Comparison::AtLeast),
    ("<=", Comparison::AtMost),
    ("≤", Comparison::AtMost),
    ("!=", Comparison::Unequal),
    ("≠", Comparison::Unequal),
    (">", Comparison::Above),
    ("<", Comparison::Below),
    ("=", Comparison::Equal),
];

impl Comparison {
    fn accepts(self, order: Ordering) -> bool {
        match self {
            Comparison::Equal => order.is_eq(),
            Comparison::Unequal => order.is_ne(),
            Comparison::AtLeast => order.is_ge(),
            Comparison::AtMost => order.is_le(),
            Comparison::Above => order.is_gt(),
            Comparison::Below => order.is_lt(),
        }
    }

    fn needs_order(self) -> bool {
        !matches!(self, Comparison::Equal | Comparison::Unequal)
    }
}

/// The value that a field is compared with. `Nothing` is less than any other value.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Operand {
    Nothing,
    Number(Number),
    Count(u32),
    Integer(u32),
    Phase(Phase),
    /// The field's formatted value, without whitespace.
    Text(String),
}

const PHASES: [Phase; 4] = [Phase::Idle, Phase::Preparing, Phase::Accepting, Phase::Chosen];

impl Predicate {
    /// Parses a predicate.
    pub fn parse(notation: &Notation<'_>, text: &str) -> Result<Self, LessonError> {
        let text = Span::within(text, 0..text.len()).trim();
        let found = OPERATORS
            .iter()
            .filter_map(|&(operator, comparison)| Some((text.text.find(operator)?, operator, comparison)));
        // The leftmost operator wins. On a tie the longer one wins, because it comes first in the list.
        let (_, operator, comparison) =
            found.min_by_key(|&(at, ..)| at).ok_or_else(|| text.quoting_error("predicate-form"))?;
        let halves = text.split_once(operator).and_then(|(left, right)| Some((left.split_once(".")?, right)));
        let ((name, field), operand) = halves.ok_or_else(|| text.quoting_error("predicate-form"))?;
        let plain = normalized(name.text);
        let node = match notation.setup.node_named(&plain) {
            Some(node) => node,
            None => pattern::node(notation, name)?,
        };
        let key = names::field_key(notation, node, field)?;
        let fields = notation.setup.start()[node.index()].fields(notation.setup, node);
        let initial = fields.iter().find(|field| field.key == key).map(|field| &field.value);
        let typed = match initial {
            Some(value) => parse_operand(notation, value, operand)?,
            None => return Err(field.quoting_error("predicate-form")),
        };
        if comparison.needs_order() && matches!(typed, Operand::Text(_)) {
            return Err(field.quoting_error("predicate-order"));
        }
        let text = operand.text.to_owned();
        Ok(Predicate { node, key, comparison, text, terms: notation.terms, operand: typed })
    }

    /// Formats the predicate in the syntax that [`Predicate::parse`] accepts.
    pub fn words(&self, notation: &Notation<'_>) -> String {
        let operator = OPERATORS.iter().find(|(_, comparison)| *comparison == self.comparison);
        let operator = operator.map_or("", |(operator, _)| *operator);
        format!(
            "{}.{} {operator} {}",
            notation.node(self.node),
            in_english(|| notation.field_name(self.key)),
            self.text
        )
    }

    /// Whether the predicate holds in a state.
    pub fn holds(&self, world: &World) -> bool {
        let fields = world.fields(self.node);
        let field = fields.iter().find(|field| field.key == self.key);
        field.is_some_and(|field| self.comparison.accepts(self.order(world, &field.value)))
    }

    /// Compares a field's value with the operand. Unordered values compare as greater unless they are equal.
    fn order(&self, world: &World, value: &FieldValue) -> Ordering {
        let ballot = |ballot: Ballot| match &self.operand {
            Operand::Number(Number { round, proposer: None }) => ballot.round.cmp(round),
            Operand::Number(Number { round, proposer: Some(proposer) }) => {
                world.setup().numbering().compare(ballot, Ballot { round: *round, proposer: *proposer })
            }
            _ => Ordering::Greater,
        };
        match (value, &self.operand) {
            (FieldValue::Ballot(Some(number)), Operand::Number(_)) => ballot(*number),
            (FieldValue::Proposal(Some(proposal)), Operand::Number(_)) => ballot(proposal.ballot),
            (FieldValue::Ballot(None) | FieldValue::Proposal(None), Operand::Number(_)) => Ordering::Less,
            (FieldValue::Count(count), Operand::Count(wanted)) => count.have.cmp(wanted),
            (FieldValue::Number(number) | FieldValue::Money(number), Operand::Integer(wanted)) => {
                number.cmp(wanted)
            }
            (FieldValue::Phase(phase), Operand::Phase(wanted)) => phase.cmp(wanted),
            (FieldValue::Proposal(Some(proposal)), Operand::Text(text))
                if normalized(proposal.value.as_str()) == *text =>
            {
                Ordering::Equal
            }
            (value, Operand::Text(text)) => {
                let terms = if text.starts_with('σ') { Terms::Meling } else { self.terms };
                let notation = Notation { setup: world.setup(), terms };
                if normalized(&in_english(|| notation.value(value))) == *text {
                    Ordering::Equal
                } else {
                    Ordering::Greater
                }
            }
            (value, Operand::Nothing) if is_empty_field(value) => Ordering::Equal,
            _ => Ordering::Greater,
        }
    }
}

/// Whether a field is empty.
fn is_empty_field(value: &FieldValue) -> bool {
    match value {
        FieldValue::Ballot(ballot) => ballot.is_none(),
        FieldValue::Proposal(proposal) => proposal.is_none(),
        FieldValue::Value(value) => value.is_none(),
        FieldValue::Tally(tally) => tally.is_empty(),
        FieldValue::Log(entries) => entries.is_empty(),
        FieldValue::Record(record) => record.is_none(),
        FieldValue::Sequence(state) => state.is_empty(),
        FieldValue::Seen(seen) => seen.is_empty(),
        FieldValue::Values(values) | FieldValue::List(values) => values.is_empty(),
        FieldValue::Slots(entries) | FieldValue::Pvalues(entries) => entries.is_empty(),
        FieldValue::Learns(entries) => entries.is_empty(),
        FieldValue::Nodes(nodes) => nodes.is_none(),
        FieldValue::Pairs(pairs) => pairs.is_empty(),
        FieldValue::Count(_)
        | FieldValue::Phase(_)
        | FieldValue::State(_)
        | FieldValue::Number(_)
        | FieldValue::Money(_)
        | FieldValue::Flag(_) => false,
    }
}

/// Parses an operand according to the type of the field.
fn parse_operand(
    notation: &Notation<'_>,
    value: &FieldValue,
    text: Span<'_>,
) -> Result<Operand, LessonError> {
    if text.text.is_empty() {
        return Err(text.quoting_error("predicate-nothing"));
    }
    let terms = notation.terms;
    let nothing = in_english(|| match value {
        FieldValue::Ballot(_) => [terms.no_number(), Terms::Standard.nothing()],
        _ => [terms.nothing(), Terms::Standard.nothing()],
    });
    if nothing.iter().any(|word| normalized(word) == normalized(text.text)) {
        return Ok(Operand::Nothing);
    }
    let number = || match pattern::leading_ballot(notation, text)? {
        (Some(number), rest) if rest.text.is_empty() => Ok(number),
        _ => Err(text.quoting_error("predicate-number")),
    };
    Ok(match value {
        FieldValue::Ballot(_) => Operand::Number(number()?),
        // A proposal is compared by its ballot, or else as text: either the whole proposal or its value.
        FieldValue::Proposal(_) => {
            number().map_or_else(|_| Operand::Text(normalized(text.text)), Operand::Number)
        }
        FieldValue::Count(_) => {
            let count = text.text.split('/').next().unwrap_or_default().trim().parse();
            Operand::Count(count.map_err(|_| text.quoting_error("predicate-count"))?)
        }
        FieldValue::Phase(_) => {
            let label = |phase: Phase| in_english(|| notation.phase(phase));
            let phase = PHASES.into_iter().find(|phase| label(*phase) == text.text).ok_or_else(|| {
                let all = PHASES.map(label).join(", ");
                text.error("predicate-phase", &[("text", text.text.into()), ("phases", all.into())])
            });
            Operand::Phase(phase?)
        }
        FieldValue::Number(_) | FieldValue::Money(_) => {
            let number =
                text.text.trim_start_matches('$').parse().map_err(|_| text.quoting_error("predicate-count"));
            Operand::Integer(number?)
        }
        FieldValue::Value(_)
        | FieldValue::Tally(_)
        | FieldValue::State(_)
        | FieldValue::Record(_)
        | FieldValue::Flag(_)
        | FieldValue::Sequence(_)
        | FieldValue::Seen(_)
        | FieldValue::Values(_)
        | FieldValue::Slots(_)
        | FieldValue::Learns(_)
        | FieldValue::Pvalues(_)
        | FieldValue::Nodes(_)
        | FieldValue::List(_)
        | FieldValue::Pairs(_)
        | FieldValue::Log(_) => Operand::Text(normalized(text.text)),
    })
}
