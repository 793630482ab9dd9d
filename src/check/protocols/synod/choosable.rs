//! Computes which values can still be chosen in single-decree Paxos, and why.
//!
//! A value is choosable if some continuation chooses it. Nodes may restart, links may heal, and proposers may receive
//! new values and retry without limit. There are two ways to choose a value:
//!
//! - An existing ballot gets its missing votes.
//! - A new highest ballot gets promises from a quorum that has accepted nothing, or whose highest-numbered proposal has
//!   that value. This mirrors `NoneOtherChoosableAt` in Lamport's *Voting* specification.
//!
//! An intermediate ballot can do nothing that a new highest one cannot. The answer is computed directly from the nodes
//! and the messages in flight, and is unavailable if a rule it relies on is switched off. `tests/check/choosable.rs`
//! compares it with a search.

use super::pending::{Bid, bids, wish};
use crate::protocol::synod::{Adoption, Config, Counting, Switch};
use crate::protocol::{Ballot, NodeId, NodeSet, Proposal, Setup, Value};
use crate::sim::World;

/// What can still become chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choosable {
    /// The values that are known so far, each with its prospects.
    pub values: Vec<(Value, Prospect)>,
    /// Why even a value that nobody has asked for yet could become chosen, if that is so.
    pub any: Option<Prospect>,
}

/// Whether a value can become chosen, and why or why not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Prospect {
    /// It is chosen: this quorum accepted this proposal.
    Chosen(Proposal, NodeSet),
    /// This proposal lacks only acceptances that it may still get.
    Pending {
        /// The proposal.
        proposal: Proposal,
        /// Who accepted it.
        accepted: NodeSet,
        /// Who may still accept it: an accept is in flight to them, or may still be sent, and they have not promised
        /// above it.
        open: NodeSet,
    },
    /// A new ballot whose promises come from these acceptors has to adopt it.
    Adoptable {
        /// The proposal that they would report as the highest.
        proposal: Proposal,
        /// The acceptors: none of them accepted under a higher ballot.
        promises: NodeSet,
        /// The acceptors that may still accept it, if none of `promises` has.
        open: Option<NodeSet>,
    },
    /// These acceptors have accepted nothing, so a new ballot that they promise may carry any value.
    Free(NodeSet),
    /// Proposers ignore reported values, so a new proposal may carry any value.
    NoAdoption,
    /// Impossible: every phase 1 quorum intersects the quorum that chose this proposal.
    OtherChosen(Proposal, NodeSet),
    /// Impossible: every phase 1 quorum includes one of these acceptors, whose votes for other values outrank any vote
    /// for this one.
    Bound(NodeSet),
}

impl Prospect {
    /// Whether the value is chosen or can become so.
    pub fn is_open(&self) -> bool {
        !matches!(self, Prospect::OtherChosen(..) | Prospect::Bound(_))
    }
}

impl Choosable {
    /// Whether a value is chosen or can become so; also asked of values that nobody has named yet.
    pub fn allows(&self, value: &Value) -> bool {
        let known = self.values.iter().find(|(known, _)| known == value);
        known.map_or(self.any.is_some(), |(_, prospect)| prospect.is_open())
    }
}

/// The key of a switched-off rule that this analysis relies on, if any.
pub fn missing_rule(setup: &Setup) -> Option<&'static str> {
    let Setup::Synod(config) = setup else { return None };
    let is_needed = |switch: &Switch| !matches!(switch, Switch::Repeats | Switch::Choice);
    let adopts_otherwise = matches!(config.adoption, Adoption::First | Adoption::MostFrequent);
    let switch = || config.switches.off().find(is_needed).map(Switch::key);
    if adopts_otherwise {
        Some("adoption")
    } else {
        switch().or((config.switches.counting != Counting::Senders).then_some("counting"))
    }
}

/// The choosable values; `None` for other protocols or if a required rule is off.
pub fn choosable(world: &World) -> Option<Choosable> {
    let Setup::Synod(config) = &**world.setup() else { return None };
    if missing_rule(world.setup()).is_some() {
        return None;
    }
    let survey = Survey { world, config, bids: bids(world, config) };
    let any = survey.any();
    let values = survey.values().into_iter().map(|value| {
        let prospect = survey.prospect(&value, any.as_ref());
        (value, prospect)
    });
    Some(Choosable { values: values.collect(), any })
}

/// The inputs to the analysis.
struct Survey<'a> {
    world: &'a World,
    config: &'a Config,
    bids: Vec<Bid>,
}

impl Survey<'_> {
    /// The values that somebody wants, proposed or accepted, or that are in flight.
    fn values(&self) -> Vec<Value> {
        let ledger = self.world.ledger();
        let mut values: Vec<Value> = Vec::new();
        let at_first = self.config.proposers.iter().filter_map(|proposer| proposer.wants.as_ref());
        let wanted = at_first.chain(self.config.proposer_ids().filter_map(|id| wish(self.world, id)));
        let accepted = ledger.acceptances.keys().map(|proposal| &proposal.value);
        let pending = self.bids.iter().filter_map(|bid| bid.value.as_ref());
        for value in wanted.chain(&ledger.proposed).chain(accepted).chain(pending) {
            if !values.contains(value) {
                values.push(value.clone());
            }
        }
        values
    }

    /// The acceptors that satisfy the predicate.
    fn acceptors(&self, is_meant: impl Fn(NodeId) -> bool) -> NodeSet {
        self.config.acceptor_ids().filter(|&id| is_meant(id)).collect()
    }

    /// The acceptors with no vote above this ballot or, for `None`, no vote at all.
    fn within(&self, ballot: Option<Ballot>) -> NodeSet {
        self.acceptors(|id| {
            let accepted = self.world.node(id).accepted();
            accepted.is_none_or(|accepted| ballot.is_some() && !self.config.is_above(accepted.ballot, ballot))
        })
    }

    /// Why any value at all could become chosen, if that is so.
    fn any(&self) -> Option<Prospect> {
        if self.config.adoption == Adoption::Own {
            return Some(Prospect::NoAdoption);
        }
        let empty = self.within(None);
        if self.config.may_lead(empty) {
            return Some(Prospect::Free(empty));
        }
        // A proposer that was promised by a quorum before anybody accepted may still send any value.
        let mut free = self.bids.iter().filter(|bid| bid.value.is_none());
        let unnamed = Value::new("…");
        free.find_map(|bid| self.of_bid(bid, &unnamed))
    }

    /// Whether and why a value can be chosen.
    fn prospect(&self, value: &Value, any: Option<&Prospect>) -> Prospect {
        let chosen = &self.world.ledger().chosen;
        if let Some(choice) = chosen.iter().find(|choice| choice.proposal.value == *value) {
            return Prospect::Chosen(choice.proposal.clone(), choice.quorum);
        }
        let of_bids = |is_meant: &dyn Fn(&Bid) -> bool| {
            self.bids.iter().filter(|bid| is_meant(bid)).find_map(|bid| self.of_bid(bid, value))
        };
        // A proposer that may send any value sends what it wants; for another one somebody has to ask it first.
        let wanted =
            |bid: &Bid| bid.value.as_ref().or_else(|| wish(self.world, bid.ballot.proposer)) == Some(value);
        let open = self
            .accepted_prospect(value)
            .or_else(|| of_bids(&wanted))
            .or_else(|| any.filter(|any| matches!(any, Prospect::Free(_) | Prospect::NoAdoption)).cloned())
            .or_else(|| of_bids(&|bid| bid.value.is_none()));
        if let Some(prospect) = open {
            return prospect;
        }
        match chosen.get(0) {
            Some(choice) => Prospect::OtherChosen(choice.proposal.clone(), choice.quorum),
            None => Prospect::Bound(self.hiders(value)),
        }
    }

    /// A value's prospect based on the acceptors' latest votes.
    fn accepted_prospect(&self, value: &Value) -> Option<Prospect> {
        let nodes = self.config.acceptor_ids().filter_map(|id| self.world.node(id).accepted());
        let accepted: Vec<&Proposal> = nodes.filter(|accepted| accepted.value == *value).collect();
        let pending = accepted.iter().find_map(|proposal| {
            let mut bids = self.bids.iter().filter(|bid| bid.ballot == proposal.ballot);
            bids.find_map(|bid| self.pending(bid, value))
        });
        pending.or_else(|| accepted.iter().find_map(|proposal| self.adoptable(proposal, None)))
    }

    /// How a pending proposal can get this value chosen, if it can.
    fn of_bid(&self, bid: &Bid, value: &Value) -> Option<Prospect> {
        let proposal = Proposal { ballot: bid.ballot, value: value.clone() };
        self.pending(bid, value).or_else(|| self.adoptable(&proposal, Some(bid.reach)))
    }

    /// Whether those who accepted a bid or still may are a quorum.
    fn pending(&self, bid: &Bid, value: &Value) -> Option<Prospect> {
        if bid.value.as_ref().is_some_and(|bid| bid != value) {
            return None;
        }
        let proposal = Proposal { ballot: bid.ballot, value: value.clone() };
        let ballot = self.config.numbering.canonical(bid.ballot);
        let key = Proposal { ballot, value: value.clone() };
        let accepted = self.world.ledger().acceptances.get(&key).copied().unwrap_or_default();
        let is_enough = self.config.chooses(NodeSet(accepted.0 | bid.reach.0));
        let open = NodeSet(bid.reach.0 & !accepted.0);
        is_enough.then_some(Prospect::Pending { proposal, accepted, open })
    }

    /// Whether a new ballot may have to adopt a proposal that somebody has accepted or may still accept.
    fn adoptable(&self, proposal: &Proposal, open: Option<NodeSet>) -> Option<Prospect> {
        let promises = self.within(Some(proposal.ballot));
        let can = self.config.may_lead(promises);
        can.then(|| Prospect::Adoptable { proposal: proposal.clone(), promises, open })
    }

    /// The acceptors that keep a value from being reported as the highest.
    fn hiders(&self, value: &Value) -> NodeSet {
        let accepted = self.config.acceptor_ids().filter_map(|id| self.world.node(id).accepted());
        let of_value = accepted.filter(|accepted| accepted.value == *value).map(|accepted| accepted.ballot);
        let highest = of_value.max_by(|a, b| self.config.numbering.compare(*a, *b));
        let within = self.within(highest);
        self.acceptors(|id| !within.contains(id))
    }
}
