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

use super::pending::{Candidate, candidates, wanted_value};
use protocol::synod::{Adoption, Config, Setting, SettingKind};
use protocol::{Ballot, NodeId, NodeSet, Proposal, Setup, Value};
use sim::World;

/// The values that can still be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choosable {
    /// The values known so far, each with its prospect.
    pub values: Vec<(Value, Prospect)>,
    /// The reason why any new value could be chosen, if it could.
    pub any: Option<Prospect>,
}

/// Whether a value can be chosen, with the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Prospect {
    /// The value is chosen: this quorum accepted this proposal.
    Chosen(Proposal, NodeSet),
    /// This proposal can still get its missing votes.
    Pending {
        /// The pending proposal.
        proposal: Proposal,
        /// The acceptors that have accepted the proposal.
        accepted: NodeSet,
        /// The acceptors that may still accept the proposal. An accept request to them is in flight or may still be
        /// sent, and they have not promised a higher ballot.
        open: NodeSet,
    },
    /// A new ballot whose promises come from these acceptors must adopt the value.
    Adoptable {
        /// The highest proposal that the acceptors would report.
        proposal: Proposal,
        /// The acceptors with no vote in a higher ballot.
        promises: NodeSet,
        /// The acceptors that may still accept the proposal, if none of `promises` has.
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
    /// Whether the value is chosen or can still be chosen.
    pub fn is_open(&self) -> bool {
        !matches!(self, Prospect::OtherChosen(..) | Prospect::Bound(_))
    }
}

impl Choosable {
    /// Whether a value is chosen or can still be chosen. The value need not have appeared in the run.
    pub fn allows(&self, value: &Value) -> bool {
        let known = self.values.iter().find(|(known, _)| known == value);
        known.map_or(self.any.is_some(), |(_, prospect)| prospect.is_open())
    }
}

/// Returns the key of a switched-off rule that this analysis relies on, if any.
pub fn missing_rule(setup: &Setup) -> Option<&'static str> {
    let Setup::Synod(config) = setup else { return None };
    let is_missing = |&rule: &Setting| match rule {
        Setting::Adoption => matches!(config.adoption, Adoption::First | Adoption::MostFrequent),
        Setting::Repeats | Setting::Choice | Setting::Learns => false,
        _ => config.is_changed(rule),
    };
    Setting::of_kind(SettingKind::Rule).find(is_missing).map(Setting::key)
}

/// Returns the choosable values, or `None` for other protocols, if a required rule is off, or if a disk has been lost.
pub fn choosable(world: &World) -> Option<Choosable> {
    let Setup::Synod(config) = &**world.setup() else { return None };
    if missing_rule(world.setup()).is_some() || world.has_lost_disk() {
        return None;
    }
    let analysis = Analysis { world, config, candidates: candidates(world, config) };
    let any = analysis.any();
    let values = analysis.values().into_iter().map(|value| {
        let prospect = analysis.prospect(&value, any.as_ref());
        (value, prospect)
    });
    Some(Choosable { values: values.collect(), any })
}

/// The inputs to the analysis.
struct Analysis<'a> {
    world: &'a World,
    config: &'a Config,
    candidates: Vec<Candidate>,
}

impl Analysis<'_> {
    /// Returns the values that have been requested, proposed or accepted, or are in flight.
    fn values(&self) -> Vec<Value> {
        let ledger = self.world.ledger();
        let mut values: Vec<Value> = Vec::new();
        let configured = self.config.proposers.iter().filter_map(|proposer| proposer.wants.as_ref());
        let wanted =
            configured.chain(self.config.proposer_ids().filter_map(|id| wanted_value(self.world, id)));
        let accepted = ledger.acceptances.keys().map(|proposal| &proposal.value);
        let pending = self.candidates.iter().filter_map(|candidate| candidate.value.as_ref());
        for value in wanted.chain(&ledger.proposed).chain(accepted).chain(pending) {
            if !values.contains(value) {
                values.push(value.clone());
            }
        }
        values
    }

    /// Returns the acceptors that satisfy the predicate.
    fn acceptors(&self, predicate: impl Fn(NodeId) -> bool) -> NodeSet {
        self.config.acceptor_ids().filter(|&id| predicate(id)).collect()
    }

    /// Returns the acceptors with no vote above this ballot or, for `None`, no vote at all.
    fn within(&self, ballot: Option<Ballot>) -> NodeSet {
        self.acceptors(|id| {
            let accepted = self.world.node(id).accepted();
            accepted.is_none_or(|accepted| ballot.is_some() && !self.config.is_above(accepted.ballot, ballot))
        })
    }

    /// Returns the reason why an arbitrary value could be chosen, if it could.
    fn any(&self) -> Option<Prospect> {
        if self.config.adoption == Adoption::Own {
            return Some(Prospect::NoAdoption);
        }
        let empty = self.within(None);
        if self.config.may_lead(empty) {
            return Some(Prospect::Free(empty));
        }
        // A proposer whose quorum promised before any acceptance may still propose any value.
        let mut free = self.candidates.iter().filter(|candidate| candidate.value.is_none());
        let unnamed = Value::new("…");
        free.find_map(|candidate| self.candidate_prospect(candidate, &unnamed))
    }

    /// Returns whether a value can be chosen, with the reason.
    fn prospect(&self, value: &Value, any: Option<&Prospect>) -> Prospect {
        let chosen = &self.world.ledger().chosen;
        if let Some(choice) = chosen.iter().find(|choice| choice.proposal.value == *value) {
            return Prospect::Chosen(choice.proposal.clone(), choice.quorum);
        }
        let find_prospect = |predicate: &dyn Fn(&Candidate) -> bool| {
            self.candidates
                .iter()
                .filter(|candidate| predicate(candidate))
                .find_map(|candidate| self.candidate_prospect(candidate, value))
        };
        // An unconstrained proposer sends its own value. Any other value must be requested first.
        let wanted = |candidate: &Candidate| {
            candidate.value.as_ref().or_else(|| wanted_value(self.world, candidate.ballot.proposer))
                == Some(value)
        };
        let open = self
            .accepted_prospect(value)
            .or_else(|| find_prospect(&wanted))
            .or_else(|| any.filter(|any| matches!(any, Prospect::Free(_) | Prospect::NoAdoption)).cloned())
            .or_else(|| find_prospect(&|candidate| candidate.value.is_none()));
        if let Some(prospect) = open {
            return prospect;
        }
        match chosen.get(0) {
            Some(choice) => Prospect::OtherChosen(choice.proposal.clone(), choice.quorum),
            None => Prospect::Bound(self.blockers(value)),
        }
    }

    /// Returns a value's prospect based on the acceptors' latest votes.
    fn accepted_prospect(&self, value: &Value) -> Option<Prospect> {
        let nodes = self.config.acceptor_ids().filter_map(|id| self.world.node(id).accepted());
        let accepted: Vec<&Proposal> = nodes.filter(|accepted| accepted.value == *value).collect();
        let pending = accepted.iter().find_map(|proposal| {
            let mut candidates =
                self.candidates.iter().filter(|candidate| candidate.ballot == proposal.ballot);
            candidates.find_map(|candidate| self.pending(candidate, value))
        });
        pending.or_else(|| accepted.iter().find_map(|proposal| self.adoptable(proposal, None)))
    }

    /// Returns the way in which a candidate can get this value chosen, if there is one.
    fn candidate_prospect(&self, candidate: &Candidate, value: &Value) -> Option<Prospect> {
        let proposal = Proposal { ballot: candidate.ballot, value: value.clone() };
        self.pending(candidate, value).or_else(|| self.adoptable(&proposal, Some(candidate.voters)))
    }

    /// Returns [`Prospect::Pending`] if the acceptors that have accepted a candidate, or still may, form a quorum.
    fn pending(&self, candidate: &Candidate, value: &Value) -> Option<Prospect> {
        if candidate.value.as_ref().is_some_and(|fixed| fixed != value) {
            return None;
        }
        let proposal = Proposal { ballot: candidate.ballot, value: value.clone() };
        let ballot = self.config.numbering.canonical(candidate.ballot);
        let key = Proposal { ballot, value: value.clone() };
        let accepted = self.world.ledger().acceptances.get(&key).copied().unwrap_or_default();
        let is_enough = self.config.chooses(accepted.union(candidate.voters));
        let open = NodeSet(candidate.voters.0 & !accepted.0);
        is_enough.then_some(Prospect::Pending { proposal, accepted, open })
    }

    /// Returns [`Prospect::Adoptable`] if a new ballot may have to adopt a proposal that has been or may still be
    /// accepted.
    fn adoptable(&self, proposal: &Proposal, open: Option<NodeSet>) -> Option<Prospect> {
        let promises = self.within(Some(proposal.ballot));
        let can = self.config.may_lead(promises);
        can.then(|| Prospect::Adoptable { proposal: proposal.clone(), promises, open })
    }

    /// Returns the acceptors whose higher votes prevent a value from being reported as the highest.
    fn blockers(&self, value: &Value) -> NodeSet {
        let accepted = self.config.acceptor_ids().filter_map(|id| self.world.node(id).accepted());
        let ballots = accepted.filter(|accepted| accepted.value == *value).map(|accepted| accepted.ballot);
        let highest = ballots.max_by(|a, b| self.config.numbering.compare(*a, *b));
        let within = self.within(highest);
        self.acceptors(|id| !within.contains(id))
    }
}
