//! The panels beside the stage: messages in flight, node state, and the last step with its explanation.

pub(super) mod caveats;
pub(super) mod departures;
pub(crate) mod costs;
pub(crate) mod rules;
pub(crate) mod safety;

use super::fields::{FieldRow, field_rows};
use super::narration::{describe_message, lost_text, notice_key, notice_text};
use super::offers::timers::timer_label;
use super::offers::{Marks, Offer, Target, offers, step_offers};
use super::{View, description};
use protocol::{Content, MessageKind, NodeId, Role};
use sim::{Event, MsgId};
use text::Label as _;
use text::readable::readable;
use text::{Arg, say};

/// The "In flight" panel. Its entries are numbered consecutively: local steps, then messages, then timers.
#[derive(Clone, Debug, PartialEq)]
pub struct InFlight {
    /// The local steps that nodes can take.
    pub steps: Vec<Offer>,
    /// The listed messages, oldest first.
    pub messages: Vec<MessageRow>,
    /// The running timers.
    pub timers: Vec<TimerRow>,
    /// The total number of messages in flight.
    pub count: usize,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageRow {
    /// The message's ID.
    pub id: MsgId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The message's label.
    pub label: String,
    /// The sender and receiver, such as "A → B".
    pub route: String,
    /// A full description for screen readers.
    pub description: String,
    /// Whether the message is held.
    pub is_held: bool,
    /// Whether the message is a duplicate.
    pub is_copy: bool,
    /// The available actions. Empty unless the row is selected, hovered or focused.
    pub offers: Vec<Offer>,
}

/// A running timer.
#[derive(Clone, Debug, PartialEq)]
pub struct TimerRow {
    /// The names of the timer and its node.
    pub label: String,
    /// The event that fires the timer.
    pub event: Event,
}

impl TimerRow {
    /// Returns the label of the timer's button, which says what firing it would do.
    pub fn action(&self, view: &View<'_>) -> String {
        match self.event {
            Event::Fire(node, timer) => timer_label(view, node, timer),
            _ => String::new(),
        }
    }
}

/// The maximum number of messages to list. The rest are only counted.
const ROWS_MAX: usize = 120;

/// Builds the "In flight" panel. Only marked rows list their actions, because rendering buttons for every row would
/// cost more than the rest of a step.
pub fn in_flight(view: &View<'_>, marks: Marks) -> InFlight {
    let notation = view.notation();
    let messages = view.world.in_flight().iter().take(ROWS_MAX).map(|packet| {
        let from = notation.node(packet.from);
        let to = notation.node(packet.to);
        MessageRow {
            id: packet.id,
            kind: packet.message.kind(),
            label: notation.describe(&packet.message),
            route: format!("{from} → {to}"),
            description: describe_message(&notation, packet),
            is_held: packet.is_held,
            is_copy: packet.copy_of.is_some(),
            offers: {
                let target = Target::Message(packet.id);
                if marks.selects(target) || marks.lights(target) { offers(view, target) } else { Vec::new() }
            },
        }
    });
    let timers = view.world.timers().iter().map(|pending| {
        let timer = notation.timer(pending.timer);
        let args = [("timer", Arg::from(timer)), ("node", notation.node(pending.node).into())];
        TimerRow { label: say("timer-of", &args), event: Event::Fire(pending.node, pending.timer) }
    });
    InFlight {
        steps: step_offers(view),
        messages: messages.collect(),
        timers: timers.collect(),
        count: view.world.in_flight().len(),
    }
}

/// The inspector's view of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodePanel {
    /// The node's name and role.
    pub title: String,
    /// The node's state.
    pub fields: Vec<FieldRow>,
    /// Whether the node is down.
    pub is_down: bool,
    /// A description of the state that would survive a crash.
    pub storage: String,
}

/// Builds the inspector panel for a node.
pub fn node_panel(view: &View<'_>, node: NodeId) -> NodePanel {
    let notation = view.notation();
    let role = view.setup().role(node);
    let mut fields = field_rows(&notation, view.world, node);
    if let Some(before) = view.before.map(|before| field_rows(&notation, before, node)) {
        for field in &mut fields {
            field.is_changed = !field.is_in(&before);
        }
    }
    for (row, field) in fields.iter_mut().zip(view.world.fields(node)) {
        if let Some(text) = readable(&notation, &field.value) {
            row.value = text;
        }
    }
    let stable: Vec<&str> = fields.iter().filter(|f| f.is_stable).map(|f| f.label.as_str()).collect();
    let stable_args = || [("fields", Arg::from(stable.join(", ")))];
    let storage = match role {
        _ if stable.is_empty() => say("storage-none", &[]),
        Role::Proposer => say("storage-proposer", &stable_args()),
        _ => say("storage-some", &stable_args()),
    };
    let role = role.label();
    let title = say("node-title", &[("name", notation.node(node).into()), ("role", role.into())]);
    NodePanel { title, fields, is_down: view.world.is_down(node), storage }
}

/// The inspector's view of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct MessagePanel {
    /// The message's label.
    pub title: String,
    /// The fields, as name and value.
    pub fields: Vec<(String, String)>,
}

/// Builds the inspector panel for a message, or returns `None` if it is no longer in flight.
pub fn message_panel(view: &View<'_>, id: MsgId) -> Option<MessagePanel> {
    let notation = view.notation();
    let packet = view.world.packet(id)?;
    let mut fields = vec![
        (say("message-from", &[]), notation.node(packet.from)),
        (say("message-to", &[]), notation.node(packet.to)),
    ];
    match packet.message.ballot() {
        Some(ballot) => fields.push((notation.say("message-number", &[]), notation.ballot(ballot))),
        None if packet.message.content() == Content::Nothing => {}
        None => fields.push((say("message-says", &[]), notation.content(&packet.message))),
    }
    let numbered = packet.message.proposal().filter(|_| packet.message.ballot().is_some());
    if let Some(proposal) = numbered {
        let is_report = packet.message.kind() == MessageKind::Promise;
        let label = say(if is_report { "message-reports" } else { "message-proposal" }, &[]);
        fields.push((label, notation.proposal(proposal)));
    }
    if let Some(promised) = packet.message.promised() {
        fields.push((say("message-promised", &[]), notation.ballot(promised)));
    }
    fields.push((say("message-sent", &[]), say("message-sent-at", &[("step", packet.sent_at.into())])));
    if packet.copy_of.is_some() {
        fields.push((say("message-copy", &[]), say("message-copy-yes", &[])));
    }
    Some(MessagePanel { title: notation.describe(&packet.message), fields })
}

/// The last step and its explanation.
#[derive(Clone, Debug, PartialEq)]
pub struct StepPanel {
    /// A description of the step.
    pub sentence: String,
    /// The rules applied and the network's effects.
    pub reasons: Vec<Reason>,
}

/// An applied rule or a network effect, with its source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// A sentence that describes the rule or effect.
    pub rule: String,
    /// The source in the literature.
    pub source: String,
}

/// Builds the panel for the last step.
pub fn step_panel(view: &View<'_>) -> StepPanel {
    let notation = view.notation();
    let mut reasons = Vec::new();
    if let Some(step) = view.step {
        let notice = step.notice.map(|notice| Reason {
            rule: notice_text(view, notice),
            source: say(&format!("source-{}", notice_key(notice)), &[]),
        });
        let rules = step
            .rules
            .iter()
            .map(|(node, rule)| Reason { rule: notation.rule(*node, rule), source: notation.source(rule) });
        let lost = lost_text(step.lost.len())
            .map(|rule| Reason { rule, source: say("source-notice-lost-across-cut", &[]) });
        reasons.extend(notice.into_iter().chain(rules).chain(lost));
    }
    StepPanel { sentence: description(view), reasons }
}
pub(crate) mod algorithm;
pub(crate) mod sheet;
