//! Exports for other tools: event lists and `ShiViz` logs. See `docs/reference/files.md` for the formats.

pub(crate) mod itf;

use super::Run;
use super::file::header;
use super::file::json::compact;
use super::file::schema::write_event;
use protocol::{Ballot, Content, Fact, NodeId, Proposal, Set, Setup};
use serde_json::{Value as Json, json};
use sim::{Causality, Event, Packet, Step};
use text::{Notation, Vocabulary};

/// Exports the current branch as JSON, with each event's node, applied rules and sent messages. The format extends the
/// run file format, so it can also be imported.
pub fn write_events(run: &Run) -> String {
    let setup = &*run.setup;
    let mut steps = Vec::new();
    run.play(|_, step| steps.push(step.clone()));
    let causality = Causality::of(setup, &steps);
    let packets = |packets: &[std::rc::Rc<Packet>]| {
        packets.iter().map(|packet| packet_json(setup, packet)).collect::<Json>()
    };
    let line = run.line().unwrap_or_default();
    let event = |(number, step): (u32, &Step)| {
        let place = causality.place(number).map_or(Json::Null, |node| json!(setup.name(node)));
        let mut event = write_event(json!({ "step": number }), setup, line[number as usize - 1]);
        let rule = |(node, rule): &(NodeId, protocol::Rule)| json!({ "node": setup.name(*node), "rule": rule.key() });
        event["at"] = place;
        event["received"] = step.consumed.as_ref().map(|packet| packet_json(setup, packet)).into();
        event["rules"] = step.rules.iter().map(rule).collect();
        event["sent"] = packets(&step.sent);
        event["lost"] = packets(&step.lost);
        compact(&event)
    };
    header(run).lines("events", (1..).zip(&steps).map(event)).finish()
}

/// Exports the current branch for `ShiViz`. Each event has a line with its node and vector clock, then a description.
/// The parser expression is `(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`.
/// Events that occur at no node, such as message loss, are omitted.
pub fn write_shiviz(run: &Run) -> String {
    let setup = &*run.setup;
    let mut steps = Vec::new();
    run.play(|_, step| steps.push(step.clone()));
    let causality = Causality::of(setup, &steps);
    let hosts = hosts(setup);
    let notation = Notation { setup, terms: run.terms };
    let mut text = String::new();
    for (number, step) in (1..).zip(&steps) {
        let (Some(node), Some(clock)) = (causality.place(number), causality.clock(number)) else { continue };
        let entries = hosts.iter().zip(clock).filter(|(_, count)| **count > 0);
        let clock = entries.map(|(host, &count)| (host.clone(), count.into())).collect();
        let description = describe_step(&notation, step);
        text.extend([hosts[node.index()].as_str(), " "]);
        text += &compact(&Json::Object(clock));
        text.extend(["\n", description.as_str(), "\n"]);
    }
    text
}

/// Like [`write_shiviz`], with the header that `ShiViz`'s file upload expects: the parser's regular expression, then the
/// delimiter between executions, which is empty.
pub fn write_shiviz_file(run: &Run) -> String {
    [r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)", "", &write_shiviz(run)].join("\n")
}

/// Returns a unique host name without whitespace for each node.
fn hosts(setup: &Setup) -> Vec<String> {
    let is_reserved = |c: char| c.is_whitespace() || c.is_control() || c == '{';
    let plain: Vec<String> = setup.nodes().map(|node| setup.name(node).replace(is_reserved, "_")).collect();
    let distinct: Set<&String> = plain.iter().collect();
    if distinct.len() == plain.len() {
        return plain;
    }
    plain.iter().enumerate().map(|(index, name)| format!("{name}#{index}")).collect()
}

/// Describes a step on one line, using the explanations of its rules or else the kind of event.
fn describe_step(notation: &Notation<'_>, step: &Step) -> String {
    let rules: Vec<String> = step.rules.iter().map(|(node, rule)| notation.rule(*node, rule)).collect();
    let description = if rules.is_empty() {
        super::file::schema::event_key(&step.event).to_owned()
    } else {
        rules.join(". ")
    };
    let received = step.consumed.as_ref().filter(|_| matches!(step.event, Event::Deliver(_)));
    let line = received.map_or(description.clone(), |packet| {
        format!("{} ← {}: {description}", notation.message(&packet.message), notation.node(packet.from))
    });
    line.replace(char::is_control, " ")
}

/// Converts a message to JSON.
pub(super) fn packet_json(setup: &Setup, packet: &Packet) -> Json {
    let message = &packet.message;
    let mut json = json!({
        "id": packet.id.0,
        "kind": setup.identifier("kind", message.kind().key()),
        "from": setup.name(packet.from),
        "to": setup.name(packet.to),
        "number": ballot_json(setup, message.ballot().unwrap_or(Ballot::UNNUMBERED)),
        "proposal": option_json(message.proposal().map(|proposal| proposal_json(setup, proposal))),
        "promised": option_json(message.promised().map(|ballot| ballot_json(setup, ballot))),
        "copy_of": option_json(packet.copy_of.map(|id| id.0.into())),
        "held": packet.is_held,
    });
    match message.content() {
        Content::Found(value) => json["found"] = option_json(value.map(|value| json!(value.as_str()))),
        Content::Answer(is_yes) => json["answer"] = json!(is_yes),
        Content::State(state) => json["state"] = json!(state.key()),
        Content::Entry(index, value) => {
            json["index"] = json!(index);
            json["value"] = json!(value.as_str());
        }
        _ => {}
    }
    // All messages of a protocol need the same members, because a set's elements share one type.
    if setup.cluster().vocabulary().is_some() {
        let details = message.details();
        let facts = details.iter().flat_map(|detail| detail.facts.iter().map(move |fact| (detail.key, fact)));
        let number = |(key, (name, fact)): (&str, &(&str, Fact))| match fact {
            Fact::Count(count) => Some(json!([format!("{key}.{name}"), count])),
            _ => None,
        };
        json["details"] = json!({ "#map": facts.filter_map(number).collect::<Json>() });
        json["command"] = option_json(message.request().map(|command| json!(command.as_str())));
    }
    json
}

/// Converts a ballot to JSON.
pub(super) fn ballot_json(setup: &Setup, ballot: Ballot) -> Json {
    json!({ "round": ballot.round, "proposer": setup.name(ballot.proposer) })
}

/// Converts a proposal to JSON.
pub(super) fn proposal_json(setup: &Setup, proposal: &Proposal) -> Json {
    let value = json!(proposal.value.as_str());
    object([("number", ballot_json(setup, proposal.ballot)), ("value", value)])
}

/// Converts an optional value to a `Some` or `None` variant, as Quint does.
pub(super) fn option_json(value: Option<Json>) -> Json {
    let (tag, value) = match value {
        Some(value) => ("Some", value),
        None => ("None", json!({ "#tup": [] })),
    };
    object([("tag", tag.into()), ("value", value)])
}

/// Moves the members into an object. `json!` would copy them, once for every level of nesting.
fn object<const N: usize>(members: [(&str, Json); N]) -> Json {
    Json::from_iter(members)
}
