//! The states of one branch in the Informal Trace Format of Apalache and Quint (Apalache's ADR 015).
//!
//! One function projects a simulator state onto the trace's variables. The importer tries enabled events until that
//! projection matches the next state in the trace.

mod read;
mod types;
pub(crate) mod write;

use super::{ballot_json, object, option_json, packet_json, proposal_json};
use protocol::{Count, Field, FieldKey, FieldValue, NodeId, Role, Sequence, Setup, Value};
pub use read::{STATES_MAX, TraceError, parse_itf};
use serde_json::{Map, Value as Json, json};
use sim::{Packet, World};
use text::Vocabulary;

/// Returns the names of a state's variables. Those that are cheap to compare come first, then the nodes of each role.
fn variables(setup: &Setup) -> Vec<&'static str> {
    let mut variables = vec!["down", "cut", "timers", "chosen"];
    if setup.apart().is_some() {
        variables.extend([Role::Acceptor, Role::Proposer, Role::Learner].map(Role::plural));
    } else {
        variables.extend(setup.cluster().roles().into_iter().map(Role::plural));
    }
    variables.push("in_flight");
    variables
}

/// The members that only some messages have. In a trace every message has them, because a set's elements share one
/// type.
const CONTENTS: [&str; 5] = ["found", "answer", "state", "index", "value"];

fn state_json(world: &World, index: usize, action: &str) -> Json {
    let mut state = json!({ "#meta": { "index": index } });
    for name in variables(world.setup()) {
        state[name] = to_itf(variable(world, name));
    }
    state["action"] = json!(action);
    state
}

/// Returns the only member of an object, such as `{"#set": […]}`.
fn tagged(members: &Map<String, Json>) -> Option<(&str, &Json)> {
    members.iter().next().filter(|_| members.len() == 1).map(|(key, value)| (key.as_str(), value))
}

/// Converts JSON to ITF's conventions. Integers become `{"#bigint": "7"}`, because some JSON parsers lack large
/// integers. Optional values become sets of at most one element, because Apalache cannot read variants. Keys become
/// valid TLA+ and Python identifiers.
fn to_itf(json: Json) -> Json {
    match json {
        Json::Number(number) => json!({ "#bigint": number.to_string() }),
        Json::Array(items) => items.into_iter().map(to_itf).collect::<Json>(),
        Json::Object(members) => match option(&members) {
            Some(contents) => set(contents.cloned().map(to_itf)),
            None => Json::Object(
                members.into_iter().map(|(key, value)| (identifier(&key), to_itf(value))).collect(),
            ),
        },
        other => other,
    }
}

fn identifier(key: &str) -> String {
    match key {
        "from" => "source".to_owned(),
        "to" => "target".to_owned(),
        _ => key.replace('-', "_"),
    }
}

/// Returns the contents of a `Some` or `None` variant, or `None` if the object is not such a variant.
fn option(members: &Map<String, Json>) -> Option<std::option::IntoIter<&Json>> {
    let (tag, value) = members.get("tag").zip(members.get("value")).filter(|_| members.len() == 2)?;
    match tag.as_str()? {
        "Some" => Some(Some(value).into_iter()),
        "None" => Some(None.into_iter()),
        _ => None,
    }
}

/// Returns the value of a trace variable in `world`.
fn variable(world: &World, name: &str) -> Json {
    let setup = &**world.setup();
    let text = |node: NodeId| json!(setup.name(node));
    match name {
        "down" => set(world.down().iter().map(text)),
        "cut" => set(world.cuts().iter().map(|link| tuple([text(link.low), text(link.high)]))),
        "timers" => set(world
            .timers()
            .iter()
            .map(|pending| json!({ "node": text(pending.node), "timer": pending.timer.stored().key() }))),
        "chosen" => set(world.ledger().chosen.iter().map(|choice| proposal_json(setup, &choice.proposal))),
        "in_flight" => set(world.in_flight().iter().map(|packet| message_json(setup, packet))),
        plural => {
            let role = Role::ALL.into_iter().find(|role| role.plural() == plural);
            nodes_json(world, role.expect("every other variable names a role"))
        }
    }
}

fn message_json(setup: &Setup, packet: &Packet) -> Json {
    let json = packet_json(setup, packet);
    if setup.apart().is_some() {
        return json;
    }
    let optional = CONTENTS.map(|key| (key, option_json(json.get(key).cloned())));
    let Json::Object(mut members) = json else { return json };
    members.retain(|key, _| !CONTENTS.contains(&key.as_str()));
    members.extend(optional.map(|(key, value)| (key.to_owned(), value)));
    Json::Object(members)
}

fn set(items: impl IntoIterator<Item = Json>) -> Json {
    object([("#set", Json::from_iter(items))])
}

fn tuple<const N: usize>(items: [Json; N]) -> Json {
    object([("#tup", Json::from_iter(items))])
}

/// Returns a map from the names of a role's nodes to their fields.
fn nodes_json(world: &World, role: Role) -> Json {
    let setup = &**world.setup();
    let record = |node: NodeId| {
        let field =
            |field: Field| (setup.identifier("field", field.key.key()), field_json(setup, &field.value));
        // Traces of format version 1 do not say what a server has learned.
        let is_traced = |field: &Field| (role, field.key) != (Role::Server, FieldKey::Learned);
        // A script's fields have no fixed names or types, so they form a map to Rhai source.
        let variables = setup.script().map(|_| {
            let pairs = world
                .variables(node)
                .into_iter()
                .map(|variable| json!([variable.name, variable.value.to_string()]));
            ("variables".to_owned(), json!({ "#map": pairs.collect::<Json>() }))
        });
        Json::Object(world.fields(node).into_iter().filter(is_traced).map(field).chain(variables).collect())
    };
    let pair = |node: NodeId| Json::from([json!(setup.name(node)), record(node)]);
    object([("#map", setup.with_role(role).map(pair).collect())])
}

fn field_json(setup: &Setup, value: &FieldValue) -> Json {
    match value {
        FieldValue::Ballot(ballot) => option_json(ballot.map(|ballot| ballot_json(setup, ballot))),
        FieldValue::Proposal(proposal) => {
            option_json(proposal.as_ref().map(|proposal| proposal_json(setup, proposal)))
        }
        FieldValue::Value(value) => option_json(value.as_ref().map(|value| json!(value.as_str()))),
        FieldValue::Count(count) => count_json(*count),
        FieldValue::Phase(phase) => json!(setup.identifier("phase", phase.key())),
        FieldValue::Tally(tally) => set(tally.iter().map(|(proposal, count)| {
            json!({ "proposal": proposal_json(setup, proposal), "count": count_json(*count) })
        })),
        FieldValue::State(state) => json!(state.key()),
        FieldValue::Record(record) => option_json(record.map(|state| json!(state.key()))),
        FieldValue::Number(number) | FieldValue::Money(number) => (*number).into(),
        FieldValue::Flag(flag) => Json::Bool(*flag),
        FieldValue::Sequence(state) => sequence_json(state),
        FieldValue::Seen(seen) => seen.iter().map(|(state, by)| {
            json!({ "state": sequence_json(state), "server": setup.name(*by) })
        }).collect::<Json>(),
        FieldValue::Values(values) | FieldValue::List(values) => {
            values.iter().map(|value| json!(value.as_str())).collect::<Json>()
        }
        FieldValue::Nodes(nodes) => {
            option_json(nodes.map(|nodes| set(nodes.iter().map(|node| json!(setup.name(node))))))
        }
        FieldValue::Pairs(pairs) => {
            let pair = |(name, value): &(Value, Value)| {
                tuple([json!(name.as_str()), json!(value.as_str())])
            };
            pairs.iter().map(pair).collect::<Json>()
        }
        FieldValue::Pvalues(entries) => entries.iter().map(|entry| {
            let value = json!(entry.value.as_str());
            let ballot = ballot_json(setup, entry.round);
            json!({ "slot": entry.slot, "ballot": ballot, "value": value })
        }).collect::<Json>(),
        FieldValue::Slots(entries) => entries.iter().map(|entry| {
            let value = json!(entry.value.as_str());
            json!({ "slot": entry.slot, "round": entry.round.round, "value": value })
        }).collect::<Json>(),
        FieldValue::Learns(entries) => entries.iter().map(|entry| {
            let by = set(entry.by.iter().map(|node| json!(setup.name(node))));
            json!({ "slot": entry.slot, "round": entry.round.round, "by": by })
        }).collect::<Json>(),
        FieldValue::Log(entries) => entries.iter().map(|entry| option_json(entry.as_ref().map(|value| json!(value.as_str())))).collect::<Json>(),
    }
}

fn sequence_json(state: &Sequence) -> Json {
    state.values().into_iter().map(|value| json!(value.as_str())).collect::<Json>()
}

fn count_json(count: Count) -> Json {
    json!({ "have": count.have, "need": count.need, "of": count.of })
}
