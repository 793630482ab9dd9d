//! Reads what a list of expectations says about the nodes.

use super::{Condition, Expectation};
use crate::script::names::normalized;
use protocol::{FieldKey, NodeId, Value};

/// Returns what the facts expect of a field, with each node.
pub(super) fn expected(facts: &[Expectation], key: FieldKey) -> Vec<(NodeId, &str)> {
    let mut texts = Vec::new();
    for fact in facts {
        if let Condition::Fields(node, fields) = &fact.condition {
            texts.extend(
                fields.iter().filter(|field| field.key == key).map(|field| (*node, field.text.as_str())),
            );
        }
    }
    texts
}

/// Returns the terms or ballots that the facts expect servers to be in.
pub(super) fn expected_terms(facts: &[Expectation]) -> impl Iterator<Item = (NodeId, u32)> {
    expected(facts, FieldKey::Round).into_iter().filter_map(|(node, text)| Some((node, text.parse().ok()?)))
}

pub(crate) fn expects_to_lead(facts: &[Expectation], node: NodeId) -> bool {
    [FieldKey::Phase, FieldKey::State]
        .into_iter()
        .flat_map(|key| expected(facts, key))
        .any(|(other, text)| other == node && text.eq_ignore_ascii_case("leader"))
        || facts
            .iter()
            .any(|fact| matches!(fact.condition, Condition::Leaders(leaders) if leaders.contains(node)))
}

pub(super) fn is_named(value: &Value, name: &str) -> bool {
    normalized(value.as_str()) == name.trim_matches('"')
}
