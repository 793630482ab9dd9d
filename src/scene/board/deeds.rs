//! What a node did in a step. The board shows it as a box on the node's lane.

use crate::protocol::{Ballot, MessageKind, NodeId, Outcome, Phase, Sequence, Value};
use crate::scene::View;
use crate::scene::stage::refusals::{Severity, refusal};
use crate::sim::{Event, Packet, Step, World};

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Deed {
    Promised(Ballot),
    Accepted {
        slot: Option<u32>,
        value: Value,
        /// The ballot of the request. In Raft, the entry's own term may be older.
        ballot: Ballot,
    },
    Refused {
        reason: String,
    },
    /// A participant's vote, or what a server has found.
    Answered(String),
    Learned(Value),
    Executed {
        last: Value,
        count: u32,
    },
    Decided(Outcome),
    Elected,
    TimedOut,
    Crashed,
    Wiped,
    Restarted,
    /// The place where a message arrived before *What if…* moved it.
    Ghost,
}

/// One step, as seen by the node that took it.
pub(super) struct Turn<'a> {
    pub node: NodeId,
    pub step: &'a Step,
    view: View<'a>,
    before: &'a World,
}

impl<'a> Turn<'a> {
    pub fn of(view: View<'a>) -> Option<Self> {
        Some(Turn { node: view.step?.place()?, step: view.step?, before: view.before?, view })
    }

    /// Returns the node's deeds, the most telling one first.
    pub fn deeds(&self) -> Vec<Deed> {
        match self.step.event {
            Event::Crash(_) => vec![Deed::Crashed],
            Event::Restart(_) => vec![Deed::Restarted],
            _ if Event::wipe(self.node).as_ref() == Some(&self.step.event) => vec![Deed::Wiped],
            _ => [
                self.refusal(),
                self.step.consumed.iter().find_map(|packet| self.acceptance(packet)),
                self.result(),
                self.promise(),
                self.answer(),
            ]
            .into_iter()
            .flatten()
            .collect(),
        }
    }

    /// A server answers its own broadcast without a message.
    pub fn own_answer(&self, sent: &Packet) -> Option<Deed> {
        match sent.message.kind() {
            MessageKind::Prepare => self.promise(),
            MessageKind::Accept => self.acceptance(sent),
            _ => None,
        }
    }

    /// Returns why the node ignored a surplus message, unless another of its roles acted on it.
    pub fn reason_for_ignoring(&self) -> Option<String> {
        let tag = refusal(&self.view.notation(), self.step)?;
        let did_nothing_else = self.step.rules.len() == 1 && self.step.sent.is_empty();
        (tag.severity == Severity::Harmless && did_nothing_else).then_some(tag.text)
    }

    fn sent(&self, kind: MessageKind) -> Option<&'a Packet> {
        let mut packets = self.step.sent.iter().chain(&self.step.lost);
        packets.find(|packet| packet.message.kind() == kind).map(AsRef::as_ref)
    }

    fn refusal(&self) -> Option<Deed> {
        let tag = refusal(&self.view.notation(), self.step)?;
        (tag.severity == Severity::Refused).then_some(Deed::Refused { reason: tag.text })
    }

    fn acceptance(&self, Packet { message, .. }: &Packet) -> Option<Deed> {
        // A batch of entries names no slot, and ends the log.
        let last_slot =
            || self.view.setup().first_slot().map(|_| self.view.world.node(self.node).last_slot());
        let slot = message.slot().or_else(last_slot);
        let accepted = |world: &World| match slot {
            Some(slot) => world.node(self.node).accepted_in(slot),
            None => world.node(self.node).accepted().cloned(),
        };
        let proposal = accepted(self.view.world)?;
        let is_new = accepted(self.before).as_ref() != Some(&proposal);
        is_new.then_some(Deed::Accepted {
            slot,
            ballot: message.ballot().unwrap_or(proposal.ballot),
            value: proposal.value,
        })
    }

    fn promise(&self) -> Option<Deed> {
        if let Some(promise) = self.sent(MessageKind::Promise) {
            return promise.message.ballot().map(Deed::Promised);
        }
        // A heartbeat can raise a node's ballot too, but that is no vote for its sender.
        let own = self.sent(MessageKind::Prepare)?.message.ballot()?;
        let promised = self.view.world.node(self.node).promised();
        (promised != self.before.node(self.node).promised()).then_some(Deed::Promised(own))
    }

    fn answer(&self) -> Option<Deed> {
        let kinds = [MessageKind::Vote, MessageKind::Found, MessageKind::State, MessageKind::Ack];
        let answer = kinds.into_iter().find_map(|kind| self.sent(kind))?;
        Some(Deed::Answered(self.view.notation().short_content(&answer.message)))
    }

    fn result(&self) -> Option<Deed> {
        let ledger = self.view.world.ledger();
        if let Some(learning) = ledger.learned.get(self.before.ledger().learned.len()) {
            return Some(Deed::Learned(learning.value.clone()));
        }
        if let Some(decision) = ledger.decisions.get(self.before.ledger().decisions.len()) {
            return Some(Deed::Decided(decision.outcome));
        }
        let before = self.before.node(self.node);
        let after = self.view.world.node(self.node);
        // The ledger records what learners learn, but not what a proposer concludes from its votes.
        if after.phase() == Phase::Chosen
            && before.phase() != Phase::Chosen
            && let Some(proposal) = self.step.consumed.as_ref().and_then(|vote| vote.message.proposal())
        {
            return Some(Deed::Learned(proposal.value.clone()));
        }
        if after.leads() && !before.leads() {
            return Some(Deed::Elected);
        }
        let executed = after.executed()?;
        let count = executed.len().saturating_sub(before.executed().map_or(0, Sequence::len));
        let last = executed.latest_first().next().filter(|_| count > 0)?;
        Some(Deed::Executed { last: last.clone(), count })
    }
}
