//! Replays a schedule on another cluster, such as the next rung of the ladder.
//!
//! Nodes are matched by name, messages by sender, receiver, kind and request, and local steps by their request. Events
//! that cannot happen on the other cluster are skipped and reported.

use crate::{Event, History, MsgId, Packet, Step, World};
use protocol::{Act, Link, Map, NodeId, NodeSet, Setup, Value};
use std::rc::Rc;

/// The result of replaying a schedule on another cluster.
#[derive(Clone, Debug)]
pub struct Transposed {
    /// The run on the target cluster.
    pub history: History,
    /// The positions on the original line, counted from 1, of the events that were skipped.
    pub refused: Vec<usize>,
}

/// Replays the events up to a history's cursor on another cluster, skipping those that are not enabled there. Nodes are
/// matched by name, messages by sender, receiver, kind and request, and local steps by their request.
pub fn transpose(history: &History, setup: &Rc<Setup>) -> Transposed {
    let mut other = History::new(Rc::clone(setup));
    let mut refused = Vec::new();
    let start = &history.at(0).world;
    let mut pairs = MessageMap { source: start.setup(), target: setup, ids: Map::default() };
    pairs.add(start.in_flight(), other.world().in_flight());
    for (position, step) in history.steps() {
        let before = &history.at(position - 1).world;
        let is_timed = other.world().time().is_some();
        let event = history.at(position).event().filter(|_| is_timed).unwrap_or(&step.event);
        let translated = translate_event(event, before, other.world(), |id| pairs.ids.get(&id).copied());
        match translated.filter(|event| other.act(event).is_ok()) {
            Some(_) if step.is_unsent() => other.mark_unsent(other.cursor()),
            Some(_) => {
                let done = other.moment(other.cursor()).step.clone();
                pairs.add(&sent(step), &done.as_deref().map_or_default(sent));
            }
            None => refused.push(position),
        }
    }
    Transposed { history: other, refused }
}

/// Returns the messages that a step sent, including those lost on a cut link.
fn sent(step: &Step) -> Vec<Rc<Packet>> {
    step.sent.iter().chain(&step.lost).cloned().collect()
}

/// A map from the source cluster's messages to the corresponding messages in the target cluster.
struct MessageMap<'a> {
    source: &'a Setup,
    target: &'a Setup,
    ids: Map<MsgId, MsgId>,
}

impl MessageMap<'_> {
    /// Pairs up corresponding messages from the two lists.
    fn add(&mut self, source: &[Rc<Packet>], target: &[Rc<Packet>]) {
        let mut rest: Vec<&Rc<Packet>> = target.iter().collect();
        for packet in source {
            if let Some(at) = rest.iter().position(|other| self.is_same(packet, other)) {
                self.ids.insert(packet.id, rest.remove(at).id);
            }
        }
    }

    /// Whether two messages correspond, ignoring the fields that a rung adds.
    fn is_same(&self, a: &Packet, b: &Packet) -> bool {
        let name = |node| self.source.name(node);
        let other = |node| self.target.name(node);
        (a.message.kind(), a.message.request()) == (b.message.kind(), b.message.request())
            && (name(a.from), name(a.to)) == (other(b.from), other(b.to))
    }
}

/// Returns the corresponding event in the target cluster. `message` maps source message ids to target ids.
pub fn translate_event(
    event: &Event,
    source: &World,
    target: &World,
    message: impl Fn(MsgId) -> Option<MsgId>,
) -> Option<Event> {
    let node = |id: NodeId| target.setup().node_named(source.setup().name(id));
    let link = |link: &Link| Some(Link::new(node(link.low)?, node(link.high)?));
    let translated = match event.bare() {
        Event::Request(id, value) => {
            let number = value.sequence_number().filter(|_| target.setup().cluster().numbers_requests());
            let issuer = value.request_id().map_or(*id, |(client, _)| client);
            Event::Request(node(*id)?, Value::issued_by(node(issuer)?, number, value.as_str()))
        }
        Event::Act(id, act) => {
            let request_value = source.node(*id).act_value(source.setup(), *id, *act).and_then(|value| {
                let Some((client, number)) = value.request_id() else { return Some(value) };
                Some(Value::issued_by(node(client)?, Some(number), value.as_str()))
            });
            Event::Act(node(*id)?, same_act(target, node(*id)?, *act, request_value.as_ref())?)
        }
        Event::Deliver(id)
        | Event::Drop(id)
        | Event::Duplicate(id)
        | Event::Hold(id)
        | Event::Release(id) => event.bare().with_message(message(*id)?),
        Event::Fire(id, timer) => Event::Fire(node(*id)?, *timer),
        Event::Crash(id) => Event::Crash(node(*id)?),
        Event::Restart(id) => Event::Restart(node(*id)?),
        Event::Wipe(id) => Event::Wipe(node(*id)?),
        Event::Clock(crate::ClockEvent::Set(timing)) => Event::Clock(crate::ClockEvent::Set(
            timing.renamed(node).adapted(source.setup(), target.setup()).into(),
        )),
        Event::Clock(_) => event.clone(),
        Event::Cut(cut) => Event::Cut(link(cut)?),
        Event::Mend(cut) => Event::Mend(link(cut)?),
        Event::Partition(groups) => partition(groups, source, target),
        Event::Heal => Event::Heal,
    };
    Some(match event.timestamp() {
        Some(time) => translated.stamped(time),
        None => translated,
    })
}

/// Returns the corresponding local step in the target cluster. A step for a request maps to the step for the same
/// request.
fn same_act(target: &World, node: NodeId, act: Act, request_value: Option<&Value>) -> Option<Act> {
    let Some(request_value) = request_value else { return Some(act) };
    let is_kind = |other: &Act| std::mem::discriminant(other) == std::mem::discriminant(&act);
    let request_of = |other: Act| target.node(node).act_value(target.setup(), node, other);
    // The step itself comes first. It may be allowed without being due, as when a client asks a server of its choice.
    let itself = target.check(&Event::Act(node, act)).is_ok().then_some(act);
    let mut candidates = itself.into_iter().chain(target.acts(node).into_iter().filter(is_kind));
    candidates.find(|&other| request_of(other).as_ref() == Some(request_value))
}

/// Returns the corresponding partition. Servers that exist only in the target cluster join the largest group.
fn partition(groups: &[NodeSet], source: &World, target: &World) -> Event {
    let named = |id: NodeId| target.setup().node_named(source.setup().name(id));
    let mut groups: Vec<NodeSet> =
        groups.iter().map(|group| group.iter().filter_map(named).collect()).collect();
    let known = groups.iter().copied().fold(NodeSet::default(), NodeSet::union);
    if let Some(largest) = groups.iter_mut().max_by_key(|group| group.len()) {
        for node in target.setup().splittable().filter(|&node| !known.contains(node)) {
            largest.insert(node);
        }
    }
    groups.retain(|group| !group.is_empty());
    Event::Partition(groups)
}
