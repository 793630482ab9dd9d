//! Keeps the changes in force for a whole replay, including its continuation.
//!
//! One change can delay the step that sends the message of another. So a loss belongs to the message, whenever that is
//! sent, and not to a step. The same holds for the messages that the user dropped or held in the original.

use super::{Change, Changes, Replayer};
use crate::{Event, History, MsgId, Packet, Step};
use protocol::{Map, NodeId, NodeSet};
use std::mem::discriminant;
use std::rc::Rc;

/// What happens to a message that must not arrive.
#[derive(Clone, Copy, PartialEq)]
enum Ban {
    Lost,
    Held,
}

#[derive(Clone, Default)]
pub(super) struct Conditions<'a> {
    /// The original messages that must not arrive.
    banned: Rc<Map<MsgId, Ban>>,
    /// Those messages, and the others that the changes name, in the order of their sending.
    watched: Rc<[&'a Packet]>,
    /// The omitted steps that sent something.
    omitted: Vec<&'a Step>,
    /// The replay's nodes that are cut off.
    pub isolated: NodeSet,
}

impl<'a> Conditions<'a> {
    pub fn new(run: &'a History, changes: &Changes) -> Self {
        let arrivals = changes.arrivals(run);
        let is_moved = |id| arrivals.iter().any(|arrival| arrival.original == id && !arrival.is_copy);
        let mut banned = Map::default();
        let mut watched: Vec<&Packet> = Vec::new();
        let mut consider = |packet: &'a Packet, own_ban: Option<Ban>, is_named: bool| {
            let ban = if changes.loses(packet.id) { Some(Ban::Lost) } else { own_ban };
            if let Some(ban) = ban.filter(|_| !is_moved(packet.id)) {
                banned.insert(packet.id, ban);
            }
            if ban.is_some() || is_named || arrivals.iter().any(|arrival| arrival.original == packet.id) {
                watched.push(packet);
            }
        };
        for (position, step) in run.steps() {
            let Some(packet) = step.consumed.as_deref() else { continue };
            let is_by_clock =
                || run.at(position).event().is_some_and(|event| run.at(position - 1).world.is_due(event));
            let is_dropped_by_hand = matches!(step.event, Event::Drop(_)) && !is_by_clock();
            let is_named = arrivals.iter().any(|arrival| arrival.names(position));
            consider(packet, is_dropped_by_hand.then_some(Ban::Lost), is_named);
        }
        for packet in run.world().in_flight() {
            consider(packet, packet.is_held.then_some(Ban::Held), false);
        }
        watched.sort_by_cached_key(|packet| packet.id);
        let omitted = |change: &Change| match *change {
            Change::Omit(position) => run.at(position).step.as_deref().filter(|step| !step.sent.is_empty()),
            _ => None,
        };
        Conditions {
            banned: Rc::new(banned),
            watched: watched.into(),
            omitted: changes.iter().filter_map(omitted).collect(),
            isolated: NodeSet::default(),
        }
    }
}

impl Replayer<'_> {
    /// Looks for the watched messages among those in flight. Another step than in the original may have sent them.
    pub(super) fn recognize_messages(&mut self) {
        let turns = self.replay.steps.len();
        // An equal message that is sent before its turn, such as an earlier heartbeat, is another one.
        for packet in self.conditions.watched.iter().take_while(|packet| packet.sent_at as usize <= turns) {
            self.counterparts.find(packet, self.replay.history.world());
        }
    }

    fn ban_on(&self, id: MsgId) -> Option<Ban> {
        self.conditions.banned.get(&self.counterparts.original_message(id)?).copied()
    }

    /// Returns what happens instead of an event, if that would deliver a message which must not arrive.
    pub(super) fn substitute(&mut self, event: &Event) -> Option<Event> {
        let &Event::Deliver(id) = event.bare() else { return None };
        if self.counterparts.original_message(id).is_none() {
            self.recognize_messages();
        }
        let instead = match self.ban_on(id)? {
            Ban::Lost => Event::Drop(id),
            Ban::Held => Event::Hold(id),
        };
        let time = self.world().time_of(event).unwrap_or_default();
        Some(self.world().at(time, instead))
    }

    /// Drops the lost messages that are still in flight, so that the user cannot deliver them when carrying on.
    pub(super) fn drop_lost_messages(&mut self) {
        self.recognize_messages();
        let in_flight = self.world().in_flight().iter().map(|packet| packet.id);
        let lost: Vec<MsgId> = in_flight.filter(|&id| self.ban_on(id) == Some(Ban::Lost)).collect();
        for id in lost {
            self.apply(&self.world().by_hand(Event::Drop(id)));
        }
    }

    /// The events that cut a node off.
    pub(super) fn isolation(&self, node: NodeId) -> Vec<Event> {
        let world = self.world();
        let links = world.setup().links().into_iter().filter(|link| link.low == node || link.high == node);
        let whole = links.filter(|link| !world.cuts().contains(link));
        let inbound = world.in_flight().iter().filter(|packet| packet.to == node && packet.from != node);
        whole.map(Event::Cut).chain(inbound.map(|packet| Event::Drop(packet.id))).collect()
    }

    /// Cuts the isolated nodes off again, after a step of the original has healed links.
    pub(super) fn keep_isolated(&mut self, step: &Step) {
        if matches!(step.event, Event::Heal | Event::Mend(_) | Event::Partition(_)) {
            for node in self.conditions.isolated.iter() {
                for cut in self.isolation(node) {
                    self.apply(&self.world().by_hand(cut));
                }
            }
        }
    }

    /// Whether a local step would send what a change has left unsent.
    pub fn is_omitted(&self, event: &Event) -> bool {
        let Event::Act(node, act) = event else { return false };
        self.conditions.omitted.iter().any(|omitted| {
            let Event::Act(own_node, own_act) = &omitted.event else { return false };
            let sends_same = || {
                let sent = self.world().step(event).map_or_default(|(_, step)| step.sent);
                sent.iter().any(|packet| packet.message == omitted.sent[0].message)
            };
            self.counterparts.node(*own_node) == Some(*node)
                && discriminant(own_act) == discriminant(act)
                && sends_same()
        })
    }
}
