//! What the messages that a node has received say about the other nodes.

use crate::protocols::ladder::{asked_in, requests_in};
use protocol::ladder::{self, Request};
use protocol::{Ballot, Content, Map, Message, MessageKind, Node, NodeId, Premise, Proposal, Set, Value};
use sim::{Envelope, LocalHistory, NodeEvent, World};

pub(super) struct Clues {
    /// Every ballot that a message names.
    pub ballots: Set<Ballot>,
    /// The value that each ballot has proposed in each slot.
    values: Map<(Option<u32>, Ballot), Value>,
    /// The requests in the messages of a log, which also name their clients.
    requests: Map<Value, Request>,
    /// The last slot that each ballot's leader must have used.
    last_slots: Map<Ballot, u32>,
}

impl Clues {
    pub fn of(local: &LocalHistory) -> Self {
        let mut clues = Clues {
            ballots: Set::default(),
            values: Map::default(),
            requests: Map::default(),
            last_slots: Map::default(),
        };
        for envelope in local.events.iter().filter_map(NodeEvent::envelope) {
            clues.add(&envelope.message);
        }
        clues
    }

    fn add(&mut self, message: &Message) {
        for ballot in [message.ballot(), message.promised()].into_iter().flatten() {
            self.ballots.insert(ballot);
            self.use_slot(ballot, message.commit_index());
        }
        for (slot, Proposal { ballot, value }) in message.proposals() {
            self.ballots.insert(ballot);
            self.values.insert((slot, ballot), value);
            self.use_slot(ballot, slot);
        }
        for request in requests_in(message) {
            self.requests.insert(request.value.clone(), request.clone());
        }
    }

    fn use_slot(&mut self, ballot: Ballot, slot: Option<u32>) {
        let last = self.last_slots.get_or_insert(ballot, 0);
        *last = slot.unwrap_or(0).max(*last);
    }

    pub fn last_slot(&self, ballot: Ballot) -> u32 {
        self.last_slots.get(&ballot).copied().unwrap_or(0)
    }

    pub fn value(&self, slot: Option<u32>, ballot: Ballot) -> Option<&Value> {
        self.values.get(&(slot, ballot))
    }

    /// The proposals that a ballot is known to have made.
    pub fn values_of(&self, ballot: Ballot) -> impl Iterator<Item = (Option<u32>, &Value)> {
        self.values
            .iter()
            .filter(move |((_, other), _)| *other == ballot)
            .map(|((slot, _), value)| (*slot, value))
    }

    /// The ballots that are known to have made a proposal for a slot.
    pub fn ballots_in(&self, slot: Option<u32>) -> impl Iterator<Item = Ballot> {
        self.values.iter().filter(move |((at, _), _)| *at == slot).map(|((_, ballot), _)| *ballot)
    }

    /// The values that higher ballots are known to have proposed in a slot.
    pub fn later_values<'a>(
        &'a self,
        world: &'a World,
        slot: Option<u32>,
        ballot: Ballot,
    ) -> impl Iterator<Item = &'a Value> {
        let is_later = move |other| world.setup().numbering().compare(other, ballot).is_gt();
        self.values
            .iter()
            .filter(move |((at, other), _)| *at == slot && is_later(*other))
            .map(|(_, value)| value)
    }

    pub fn request(&self, value: &Value) -> Request {
        self.requests.get(value).cloned().unwrap_or_else(|| Request { value: value.clone(), client: None })
    }
}

/// The last executed slot that a promise reports.
pub(super) fn executed_in(message: &Message) -> Option<u32> {
    if let Message::Ladder(ladder::Message::Promise(_, Some((_, done)))) = message {
        Some(*done)
    } else {
        None
    }
}

/// The ballot that a node runs or, in a protocol with a log, follows.
pub(super) fn current_ballot(world: &World, id: NodeId) -> Option<Ballot> {
    let node = world.node(id);
    node.server().map(|server| server.round).or_else(|| node.last_ballot(id))
}

/// Whether a message's sender has not gone past the state in which it sends it. Ballots, votes, executed slots and
/// decisions only move forwards.
pub(super) fn can_still_send(world: &World, Envelope { from, message, .. }: &Envelope) -> bool {
    let node = world.node(*from);
    if let (Node::Commit(site), Content::State(state)) = (node, message.content()) {
        return site.site().outcome().is_none_or(|outcome| state.outcome() == Some(outcome));
    }
    if node.server().is_some_and(|server| asked_in(message).iter().any(|&slot| server.knows_chosen(slot))) {
        return false;
    }
    let Some(ballot) = message.promised().or(message.ballot()) else { return true };
    let is_within = |own: Option<Ballot>, limit: Option<Ballot>| {
        own.is_none_or(|own| limit.is_some_and(|limit| world.setup().numbering().compare(own, limit).is_le()))
    };
    let own_ballot = match message.kind() {
        MessageKind::Commit => None,
        MessageKind::Promise | MessageKind::Accepted | MessageKind::Reject => {
            node.promised().filter(|_| world.setup().cluster().upholds(Premise::KeptPromises))
        }
        _ => current_ballot(world, *from),
    };
    let reports_no_less = || {
        let reports = message.proposals();
        let slots =
            (1..=node.last_slot()).map(Some).chain([None].into_iter().filter(|_| node.server().is_none()));
        slots.into_iter().all(|slot| {
            let report = reports.iter().find(|(other, _)| *other == slot).map(|(_, vote)| vote.ballot);
            is_within(world.known_vote(*from, slot).map(|vote| vote.ballot), report)
        })
    };
    let can_cast_reported = || {
        message.proposals().into_iter().all(|(slot, report)| {
            world.known_vote(*from, slot) == Some(report.clone())
                || is_within(own_ballot, Some(report.ballot))
        })
    };
    let has_log_within = node.server().is_none_or(|server| {
        message.commit_index().is_none_or(|index| !server.knows_chosen(index + 1))
            && executed_in(message).is_none_or(|done| server.done <= done)
    });
    is_within(own_ballot, Some(ballot))
        && has_log_within
        && (message.kind() != MessageKind::Promise || reports_no_less() && can_cast_reported())
}
