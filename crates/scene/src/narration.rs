//! Describes possible events and the last step in sentences.

use super::View;
use protocol::saturating_u32;
use protocol::store::Operation;
use protocol::{Act, Ballot, NodeId, NodeSet, Premise, Role, Setup, Value};
use sim::{Choice, ClockEvent, Event, MsgId, Notice, Packet, Time, World};
use text::{Arg, Notation, Terms, Vocabulary, has, milliseconds, say};

/// Returns the name of the rule that a setting disables in this cluster, or `None` for other settings. Protocols may
/// use the same key for different purposes.
pub fn rule_name(setup: &Setup, key: &str) -> Option<String> {
    let text_key = format!("cluster-switch-{key}");
    let is_rule = setup.cluster().rules().iter().any(|(rule, _)| *rule == key);
    // Multi-Paxos has three correct ways to read, so its setting is a choice and no switch.
    let is_choice = key == "reads" && setup.cluster().options(key).len() > 2;
    (is_rule && !is_choice && has(&text_key)).then(|| setup.say(&text_key, &[]))
}

/// Describes a changed setting with one of three messages: rule enabled, rule disabled, or any other setting. Numeric
/// values are not translated.
pub(super) fn describe_setting(
    [kept, broken, set]: [&str; 3],
    setup: &Setup,
    key: &str,
    option: &str,
) -> String {
    if let Some(rule) = rule_name(setup, key) {
        let is_kept = setup.cluster().options(key).first() == Some(&option);
        return say(if is_kept { kept } else { broken }, &[("rule", rule.into())]);
    }
    let text_key = format!("option-{key}-{option}");
    let option = if has(&text_key) { say(&text_key, &[]) } else { option.to_owned() };
    say(set, &[("setting", say(&format!("cluster-{key}"), &[]).into()), ("option", option.into())])
}

/// Returns the prompt to watch a run with changed settings. A single change, such as `promises none`, is named.
pub fn invitation(setup: &Setup, change: &str) -> String {
    match change.split_once(' ') {
        Some((key, option)) => {
            describe_setting(["quiz-watch-with", "quiz-watch-without", "quiz-watch-set"], setup, key, option)
        }
        None => say("quiz-watch", &[]),
    }
}

/// Describes an event briefly, for a button or menu: "deliver accept ((8,A), foo) to A₂".
pub fn event_words(world: &World, terms: Terms, event: &Event) -> String {
    let notation = Notation { setup: world.setup(), terms };
    let node = |id| Arg::Text(notation.node(id));
    match event {
        Event::Request(id, value) => {
            let key = match world.setup().role(*id) {
                Role::Participant => "event-request-vote",
                Role::Client => "event-ask",
                _ => "event-request",
            };
            world.setup().say(key, &[("node", node(*id)), ("value", value.as_str().into())])
        }
        Event::Act(id, act) => act_text(&notation, world, *id, *act),
        Event::Fire(id, timer) => {
            let timer = notation.timer(*timer);
            say("event-fire", &[("node", node(*id)), ("timer", timer.into())])
        }
        Event::Crash(id) => say("event-crash", &[("node", node(*id))]),
        Event::Restart(id) => say("event-restart", &[("node", node(*id))]),
        Event::Wipe(id) => say("event-wipe", &[("node", node(*id))]),
        Event::Clock(event) => match event {
            ClockEvent::Set(_) => say("event-clock-set", &[]),
            ClockEvent::Stop => say("event-clock-stop", &[]),
            ClockEvent::At(_, event) => event_words(world, terms, event),
            ClockEvent::Wait(duration) => {
                say("event-clock-wait", &[("time", milliseconds(duration.0).into())])
            }
        },
        Event::Cut(link) => say("event-cut", &[("a", node(link.low)), ("b", node(link.high))]),
        Event::Mend(link) => say("event-mend", &[("a", node(link.low)), ("b", node(link.high))]),
        Event::Partition(groups) => {
            say("event-partition", &[("groups", groups_text(&notation, groups).into())])
        }
        Event::Heal => say("event-heal", &[]),
        Event::Deliver(id) => message_text(world, &notation, "event-deliver", *id),
        Event::Drop(id) => message_text(world, &notation, "event-drop", *id),
        Event::Duplicate(id) => message_text(world, &notation, "event-duplicate", *id),
        Event::Hold(id) => message_text(world, &notation, "event-hold", *id),
        Event::Release(id) => message_text(world, &notation, "event-release", *id),
    }
}

/// Returns the request that a step concerns, if the node has several.
pub(super) fn act_value(world: &World, node: NodeId, act: Act) -> Option<String> {
    world.node(node).act_value(world.setup(), node, act).map(|value| value.to_string())
}

fn act_text(notation: &Notation<'_>, world: &World, node: NodeId, act: Act) -> String {
    let args = [("node", Arg::Text(notation.node(node)))];
    match act {
        Act::Ask
        | Act::AskAt { .. }
        | Act::Propose { .. }
        | Act::Resend { .. }
        | Act::Execute { .. }
        | Act::Reply { .. } => {
            let value = act_value(world, node, act).unwrap_or_default();
            let [node] = args;
            notation
                .terms
                .say(&format!("event-{}", super::offers::act_key(act)), &[node, ("value", value.into())])
        }
        Act::Prepare { round } => {
            let n = notation.ballot(protocol::Ballot { round, proposer: node });
            notation.terms.say("event-prepare", &[("node", Arg::Text(notation.node(node))), ("n", n.into())])
        }
        Act::SendAccept => notation.terms.say("event-send-accept", &args),
        Act::SendSuccess if world.setup().role(node) == Role::Server => say("event-announce", &args),
        Act::SendSuccess => say("event-send-success", &args),
        Act::SendCheck => say("event-send-check", &args),
        Act::Begin => say("event-begin", &args),
        Act::SendCommit => say("event-send-commit", &args),
        Act::SendAbort => say("event-send-abort", &args),
    }
}

fn message_text(world: &World, notation: &Notation<'_>, key: &str, id: MsgId) -> String {
    world.packet(id).map_or_else(String::new, |packet| say(key, &packet_args(notation, packet)))
}

fn packet_args(notation: &Notation<'_>, packet: &Packet) -> [(&'static str, Arg); 3] {
    [
        ("message", notation.describe(&packet.message).into()),
        ("from", notation.node(packet.from).into()),
        ("to", notation.node(packet.to).into()),
    ]
}

/// Describes an in-flight message in a sentence: its content, sender and receiver, and whether it is a duplicate or
/// held.
pub(super) fn describe_message(notation: &Notation<'_>, packet: &Packet) -> String {
    let yes_no = |condition: bool| Arg::from(if condition { "yes" } else { "no" });
    let [message, from, to] = packet_args(notation, packet);
    let args =
        [message, from, to, ("copy", yes_no(packet.copy_of.is_some())), ("held", yes_no(packet.is_held))];
    say("message-description", &args)
}

fn groups_text(notation: &Notation<'_>, groups: &[NodeSet]) -> String {
    let names = |group: &NodeSet| format!("{{{}}}", notation.nodes(group.iter()));
    let apart = |a: String, b: String| say("groups-apart", &[("a", a.into()), ("b", b.into())]);
    groups.iter().map(names).reduce(apart).unwrap_or_default()
}

/// Describes the last step in full sentences, for the live region and the inspector.
pub fn description(view: &View<'_>) -> String {
    let Some(step) = view.step else {
        return say("step-start", &[]);
    };
    let notation = view.notation();
    let mut sentences: Vec<String> = Vec::new();
    let rules: Vec<String> = step.rules.iter().map(|(node, rule)| notation.rule(*node, rule)).collect();
    match (&step.event, &step.consumed) {
        (Event::Deliver(_), Some(packet)) if step.notice.is_none() => {
            sentences.push(say("step-deliver", &packet_args(&notation, packet)));
        }
        _ => sentences.extend(step.notice.map(|notice| notice_text(view, notice))),
    }
    sentences.extend(rules);
    sentences.extend(lost_text(step.lost.len()));
    if !view.is_secret {
        sentences.extend(view.world.latest_choices().map(|choice| choice_text(&notation, choice)));
    }
    sentences.iter().map(|sentence| format!("{sentence}.")).collect::<Vec<_>>().join(" ")
}

/// Describes a chosen value and the quorum that chose it.
pub(super) fn choice_text(notation: &Notation<'_>, choice: &Choice) -> String {
    let args = [
        ("value", choice.proposal.value.as_str().into()),
        ("ballot", notation.ballot(choice.proposal.ballot).into()),
        ("nodes", notation.nodes(choice.quorum.iter()).into()),
        ("slot", choice.slot.unwrap_or_default().into()),
    ];
    if choice.slot.is_some() {
        return notation.say("notice-chosen-slot", &args);
    }
    let is_numbered = choice.proposal.ballot != Ballot::UNNUMBERED;
    say(if is_numbered { "notice-chosen" } else { "notice-chosen-unnumbered" }, &args)
}

/// What a command asks of the replicated application.
pub(super) fn operation_of(setup: &Setup, command: &Value) -> Operation {
    Operation::parse(setup.cluster().written_operation(command).unwrap_or(command.as_str()))
}

/// Words a client's command with its name, if it has one: "A: write k = x".
pub(super) fn operation_text(setup: &Setup, command: &Value) -> String {
    let written = setup.cluster().written_operation(command);
    let text = match operation_of(setup, command) {
        Operation::Put(key, value) => say("operation-write", &[("key", key.into()), ("value", value.into())]),
        Operation::Get(key) => say("operation-read", &[("key", key.into())]),
        _ => written.unwrap_or(command.as_str()).to_owned(),
    };
    if written.is_some() { format!("{command}: {text}") } else { text }
}

/// Describes the messages that were lost on cut links, if any.
pub(super) fn lost_text(count: usize) -> Option<String> {
    let count = saturating_u32(count);
    (count > 0).then(|| say("notice-lost-across-cut", &[("count", count.into())]))
}

/// Describes the network event, crash or restart of the last step.
pub(super) fn notice_text(view: &View<'_>, notice: Notice) -> String {
    let notation = view.notation();
    let step = view.step.expect("a notice belongs to a step");
    let node = |id| Arg::Text(notation.node(id));
    let args: Vec<(&str, Arg)> = match &step.event {
        Event::Restart(id) => vec![("node", node(*id)), ("disk", disk_after_restart(view.world, *id).into())],
        event if let Some(id) = event.node() => vec![("node", node(id))],
        event if let Some(event) = event.as_clock() => {
            let time = view.world.time().unwrap_or_default();
            let timings = view.before.and_then(|world| world.timing()).zip(view.world.timing());
            let settings = timings.map(|(old, new)| super::measurement::changes(view.setup(), old, new));
            let settings = settings.unwrap_or_default();
            let change = match event {
                ClockEvent::Set(_) if !settings.is_empty() => "settings",
                ClockEvent::Set(_) if time == Time::ZERO => "start",
                ClockEvent::Set(_) => "set",
                ClockEvent::Stop => "stop",
                ClockEvent::Wait(_) | ClockEvent::At(..) => "wait",
            };
            vec![
                ("change", change.into()),
                ("time", milliseconds(time.0).into()),
                ("settings", settings.into()),
            ]
        }
        Event::Cut(link) | Event::Mend(link) => vec![("a", node(link.low)), ("b", node(link.high))],
        Event::Partition(groups) => vec![("groups", groups_text(&notation, groups).into())],
        event => {
            let in_flight = || event.message().and_then(|id| view.world.packet(id));
            let packet = step.consumed.as_ref().or_else(in_flight);
            packet.map_or_else(Vec::new, |packet| packet_args(&notation, packet).to_vec())
        }
    };
    say(notice_key(notice), &args)
}

/// Selects the sentence about a restart. It speaks of stable storage only if that holds what it should.
fn disk_after_restart(world: &World, node: NodeId) -> &'static str {
    if !world.has_stable_storage(node) {
        "none"
    } else if world.is_freshly_wiped(node) {
        "empty"
    } else if world.setup().cluster().upholds(Premise::StableStorage) {
        "kept"
    } else {
        "partial"
    }
}

/// Returns the catalogue key of a notice's sentence. With the prefix `source-`, it is the key of the notice's source.
pub(super) fn notice_key(notice: Notice) -> &'static str {
    match notice {
        Notice::LostAtCrashedNode => "notice-lost-at-crashed-node",
        Notice::Dropped => "notice-dropped",
        Notice::Duplicated => "notice-duplicated",
        Notice::Held => "notice-held",
        Notice::Released => "notice-released",
        Notice::Crashed => "notice-crashed",
        Notice::Restarted => "notice-restarted",
        Notice::Cut => "notice-cut",
        Notice::Mended => "notice-mended",
        Notice::Partitioned => "notice-partitioned",
        Notice::Healed => "notice-healed",
        Notice::Wiped => "notice-wiped",
        Notice::Clock => "notice-clock",
        Notice::Unsent => "notice-unsent",
    }
}
