//! State abstraction for slot agreement in Paxos Made Moderately Complex.
//!
//! It applies to searches from the initial state in which each replica gets at most one request, each leader starts
//! phase 1 at most once, and there are no faults and no garbage collection. It is sound for these reasons:
//!
//! - Only the first slot matters. Replicas propose for later slots after receiving a decision, and anything that
//!   happens there could happen sooner in the first. Acceptors' votes determine what is chosen, so neither decisions
//!   nor the replies that cause them need be delivered.
//! - A preempted leader never retries, so it need not learn of the preemption.
//! - Requests, proposals to leaders and the start of phase 1 can all precede the first delivery to an acceptor. They
//!   depend on no acceptor's reply and their messages can wait, so any run can be reordered this way at equal length.
//! - A promise whose arrival order is irrelevant can be delivered immediately or never. Its leader is elected no later.
//! - Acceptors are symmetric, because leaders only count them.

use crate::interface::abstraction::{Abstraction, Reducible, Reduction, hash_of, sum};
use crate::{Bounds, Goal, Property, Spent};
use protocol::pmmc::{Acceptor, Config, ElectionPolicy, Guard, Leader, Message, Node, Pvalues};
use protocol::synod::Adoption;
use protocol::{NodeId, NodeSet};
use sim::{Event, Packet, World};
use std::rc::Rc;

/// Whether the abstraction is sound for a search from this state with these bounds and goals.
fn is_sound(config: &Config, root: &World, bounds: &Bounds, goals: &[Goal]) -> bool {
    let is_supported = |goal: &Goal| *goal == Goal::Breaks(Property::SlotAgreement);
    let has_faults = [bounds.crashes, bounds.duplicates, bounds.timers].iter().any(|&count| count > 0);
    let is_plain = config.clients == 0
        && config.configurations == 1
        && config.office == ElectionPolicy::ByHand
        && !config.elects_per_slot
        && !config.adopts_every
        && !config.collects;
    is_plain
        && !has_faults
        && bounds.proposals <= 1
        && root.steps() == 0
        && !goals.is_empty()
        && goals.iter().all(is_supported)
}

impl Reducible for Config {
    fn reduction(&self, root: &World, bounds: &Bounds, goals: &[Goal]) -> Option<Rc<dyn Reduction>> {
        is_sound(self, root, bounds, goals).then(|| Rc::new(Reducer(self.clone())) as _)
    }
}

struct Reducer(Config);

impl Reduction for Reducer {
    fn read<'a>(&'a self, world: &'a World, _: &'a Bounds, spent: &'a Spent) -> Box<dyn Abstraction + 'a> {
        Box::new(State { world, config: &self.0, spent })
    }
}

/// The abstract view of a state.
struct State<'a> {
    world: &'a World,
    config: &'a Config,
    spent: &'a Spent,
}

impl Abstraction for State<'_> {
    fn is_relevant(&self, event: &Event) -> bool {
        match event {
            Event::Request(..) | Event::Act(..) => self.is_before_adoption(),
            Event::Deliver(id) => {
                self.world.packet(*id).is_some_and(|packet| self.is_live(packet) && !self.is_early(packet))
            }
            _ => false,
        }
    }

    fn fingerprint(&self) -> u64 {
        let live: Vec<&Packet> = self
            .world
            .in_flight()
            .iter()
            .map(|packet| &**packet)
            .filter(|packet| self.is_live(packet))
            .collect();
        let acceptors = sum(self.config.acceptor_ids(0).map(|id| hash_of(&self.acceptor(id, &live))));
        let scouts: Vec<_> = self.config.leader_ids(0).map(|id| self.scout(id)).collect();
        let chosen = sum(self.world.ledger().slots.pages().flat_map(|page| &page.chosen).map(hash_of));
        let opening = self.is_before_adoption().then(|| {
            let proposals_of = |id| self.leader(id).map(|leader| &leader.proposals);
            let known: Vec<_> = self.config.leader_ids(0).map(proposals_of).collect();
            let proposed = live.iter().filter(|packet| matches!(message(packet), Some(Message::Propose(..))));
            hash_of(&(self.spent, known, sum(proposed.map(|packet| hash_of(&(packet.to, &packet.message))))))
        });
        hash_of(&(acceptors, scouts, chosen, opening))
    }
}

impl State<'_> {
    /// Whether no acceptor has adopted a ballot yet.
    fn is_before_adoption(&self) -> bool {
        let mut acceptors = self.config.acceptor_ids(0).filter_map(|id| self.acceptor_of(id));
        acceptors.all(|acceptor| acceptor.ballot.is_none())
    }

    /// Whether a message in flight can still affect the goal.
    fn is_live(&self, packet: &Packet) -> bool {
        let adopted = self.acceptor_of(packet.to).and_then(|acceptor| acceptor.ballot);
        match message(packet) {
            Some(Message::Propose(slot, _)) => {
                let is_free = |leader: &Leader| leader.proposals.get(*slot).is_none();
                self.is_before_adoption() && self.leader(packet.to).is_some_and(is_free)
            }
            Some(Message::P1a(ballot)) => adopted < Some(*ballot),
            Some(Message::P1b(ballot, accepted, _)) => {
                let waits = |leader: &Leader| leader.scout.is_some() && leader.ballot == *ballot;
                let is_new = packet.sent_at == self.world.steps();
                self.leader(packet.to).is_some_and(waits) && (is_new || self.is_order_sensitive(accepted))
            }
            Some(Message::P2a(ballot, ..)) => self.config.guard == Guard::Any || adopted <= Some(*ballot),
            _ => false,
        }
    }

    /// Whether the order in which a scout receives this report matters.
    fn is_order_sensitive(&self, accepted: &Pvalues) -> bool {
        matches!(self.config.adoption, Adoption::First | Adoption::MostFrequent) && !accepted.is_empty()
    }

    /// Whether a pvalue would be rejected now but accepted once its ballot is adopted.
    fn is_early(&self, packet: &Packet) -> bool {
        let adopted = self.acceptor_of(packet.to).and_then(|acceptor| acceptor.ballot);
        self.config.guard == Guard::Equal
            && matches!(message(packet), Some(Message::P2a(ballot, ..)) if adopted != Some(*ballot))
    }

    /// Fingerprints an acceptor's state, the scouts that counted it, its unchosen votes and its messages in flight.
    fn acceptor(&self, id: NodeId, live: &[&Packet]) -> u64 {
        let own = self.acceptor_of(id).map(|own| (own.ballot, reports(&own.accepted)));
        let has_counted = |&leader: &NodeId| {
            let scout = self.leader(leader).and_then(|leader| leader.scout.as_ref());
            scout.is_some_and(|scout| scout.heard.contains(id))
        };
        let counted: NodeSet = self.config.leader_ids(0).filter(has_counted).collect();
        let votes = self.world.ledger().slots.pages().map(|page| {
            let votes = page
                .votes
                .iter()
                .filter(|(proposal, nodes)| nodes.contains(id) && !page.chosen.contains(proposal));
            sum(votes.map(|(proposal, _)| hash_of(proposal)))
        });
        let messages = live.iter().filter_map(|packet| match message(packet)? {
            Message::P1b(ballot, accepted, _) if packet.from == id => {
                Some(hash_of(&(ballot, reports(accepted))))
            }
            other if packet.to == id => Some(hash_of(other)),
            _ => None,
        });
        hash_of(&(own, counted, votes.collect::<Vec<_>>(), sum(messages)))
    }

    /// Fingerprints a leader whose scout is waiting. After election, its messages capture everything relevant.
    fn scout(&self, id: NodeId) -> Option<u64> {
        let leader = self.leader(id)?;
        let scout = leader.scout.as_ref()?;
        let received = sum(scout.told.iter().map(hash_of));
        Some(hash_of(&(&leader.proposals, &scout.pvalues, received)))
    }

    fn leader(&self, id: NodeId) -> Option<&Leader> {
        match self.world.node(id) {
            protocol::Node::Pmmc(Node::Leader(leader)) => Some(leader),
            _ => None,
        }
    }

    fn acceptor_of(&self, id: NodeId) -> Option<&Acceptor> {
        match self.world.node(id) {
            protocol::Node::Pmmc(Node::Acceptor(acceptor)) => Some(acceptor),
            _ => None,
        }
    }
}

fn message(packet: &Packet) -> Option<&Message> {
    match &packet.message {
        protocol::Message::Pmmc(message) => Some(message),
        _ => None,
    }
}

/// Fingerprints the part of a report that a scout uses.
fn reports(accepted: &Pvalues) -> u64 {
    hash_of(&accepted.highest().collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::{Cluster, Setup};

    fn applies((key, value): (&str, &str), bounds: &str, property: Property) -> bool {
        let mut config = Config::usual("pmmc").expect("the protocol exists");
        config.clients = 0;
        config.set(key, value).expect("the setting is valid");
        let root = World::new(Setup::Pmmc(config.clone()).into());
        is_sound(
            &config,
            &root,
            &Bounds::parse(bounds).expect("the bounds are valid"),
            &[Goal::Breaks(property)],
        )
    }

    #[test]
    fn abstraction_applies_only_when_its_conditions_hold() {
        let plain = ("clients", "0");
        let goal = Property::SlotAgreement;
        assert!(applies(plain, "drops=1 partitions=1", goal));
        assert!(!applies(plain, "", Property::LogsAgree));
        for bounds in ["proposals=2", "crashes=1", "duplicates=1", "timers=1"] {
            assert!(!applies(plain, bounds, goal), "{bounds}");
        }
        for setting in [
            ("office", "at-once"),
            ("phase-1", "every-slot"),
            ("ballots", "every"),
            ("collect", "yes"),
            ("clients", "1"),
        ] {
            assert!(!applies(setting, "", goal), "{setting:?}");
        }
    }
}
