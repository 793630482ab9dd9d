//! A node's collections in words, for the inspector: one log entry to a line, and no brackets.

use super::{Notation, Terms, node_label, say};
use protocol::{Ballot, FieldValue, LearnEntry, NodeId, Sequence, SlotEntry, Value, saturating_u32};

/// Of a longer collection, only the end is listed.
const ENTRIES_MAX: usize = 8;

/// Returns `None` for a value that is no collection.
pub fn readable(notation: &Notation<'_>, value: &FieldValue) -> Option<String> {
    let (entries, separator): (Vec<String>, _) = match value {
        FieldValue::Slots(votes) | FieldValue::Pvalues(votes) => {
            (votes.iter().map(|entry| vote(notation, entry)).collect(), "\n")
        }
        FieldValue::Learns(tallies) => {
            let counted = tallies.iter().filter(|entry| !entry.by.is_empty());
            (counted.map(|entry| tally(notation, entry)).collect(), "\n")
        }
        FieldValue::Pairs(pairs) => {
            (pairs.iter().map(|(key, value)| pair(notation, key, value)).collect(), "\n")
        }
        FieldValue::Values(values) | FieldValue::List(values) => {
            (values.iter().map(Value::to_string).collect(), ", ")
        }
        FieldValue::Log(entries) => {
            let command = |entry: &Option<Value>| entry.as_ref().map_or("–".to_owned(), Value::to_string);
            (entries.iter().map(command).collect(), ", ")
        }
        // Meling's deck has a notation of its own for a state.
        FieldValue::Sequence(state) if notation.terms != Terms::Meling => {
            (state.values().into_iter().map(Value::to_string).collect(), ", ")
        }
        FieldValue::Seen(states) if notation.terms != Terms::Meling => {
            (states.iter().map(|(state, server)| seen(notation, state, *server)).collect(), "\n")
        }
        _ => return None,
    };
    if entries.is_empty() {
        return Some(notation.terms.nothing());
    }
    let omitted = entries.len().saturating_sub(ENTRIES_MAX);
    let listed = entries[omitted..].join(separator);
    if omitted == 0 {
        return Some(listed);
    }
    Some([say("inspector-earlier", &[("count", saturating_u32(omitted).into())]), listed].join(separator))
}

/// "slot 1: m1 (ballot 2)"
fn vote(notation: &Notation<'_>, entry: &SlotEntry) -> String {
    format!("{}: {}{}", notation.slot(entry.slot), entry.value, in_ballot(notation, entry.round))
}

/// "slot 1: S₁, S₂ (ballot 2)"
fn tally(notation: &Notation<'_>, entry: &LearnEntry) -> String {
    let nodes = notation.nodes(entry.by.iter());
    format!("{}: {nodes}{}", notation.slot(entry.slot), in_ballot(notation, entry.round))
}

/// "S₁: m1, m2"
fn seen(notation: &Notation<'_>, state: &Sequence, server: NodeId) -> String {
    let commands = readable(notation, &FieldValue::Sequence(state.clone())).unwrap_or_default();
    format!("{}: {commands}", notation.node(server))
}

fn in_ballot(notation: &Notation<'_>, ballot: Ballot) -> String {
    if ballot == Ballot::UNNUMBERED {
        return String::new();
    }
    format!(" ({})", notation.say("grid-in-ballot", &[("ballot", notation.ballot(ballot).into())]))
}

fn pair(notation: &Notation<'_>, key: &Value, value: &Value) -> String {
    let is_node = notation.setup.node_named(key.as_str()).is_some();
    let key = if is_node { node_label(key.as_str()) } else { key.to_string() };
    format!("{key}: {value}")
}
