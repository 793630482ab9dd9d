//! The global record that properties are checked against. Nodes cannot read it.
//!
//! The ledger collects the handlers' observations: acceptances, chosen and learned values, commit votes and decisions,
//! and client requests and replies. A value is *chosen* when a quorum has accepted the same proposal, both ballot and
//! value. Equal values in different ballots do not count together.

pub(super) mod issued;
pub(super) mod slots;
mod raft;

use issued::{Issued, breaches};
use protocol::{
    Ballot, Chunks, Map, Node, NodeId, NodeSet, Observation, Outcome, Proposal, Role, Sequence, Set, Setup,
    Value,
};
use raft::TermBook;
use slots::SlotBook;

/// The maximum number of recorded broken promises. A protocol without promises breaks them constantly, and the first
/// few are enough.
const BROKEN_PROMISES_MAX: usize = 16;

/// The observations recorded so far in a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    /// The distinct proposed values, in order of first proposal.
    pub proposed: Vec<Value>,
    /// The nodes that have ever accepted each proposal.
    pub acceptances: Map<Proposal, NodeSet>,
    /// The chosen proposals, in order. Choices for log slots are included only if the protocol reports them.
    pub chosen: Chunks<Choice, 16>,
    /// The values learned by learners, and any unchosen values learned by other nodes, in order.
    pub learned: Vec<Learning>,
    /// The highest ballot that each node has ever promised.
    pub promised: Map<NodeId, Ballot>,
    /// The acceptances of ballots lower than the node's promise.
    pub broken_promises: Vec<BrokenPromise>,
    /// The proposals sent to acceptors, and their violations.
    pub issued: Issued,
    /// For each ballot that reached phase 2, the nodes whose promises it used.
    pub led: Map<Ballot, NodeSet>,
    /// The votes on the transaction, in order.
    pub votes: Vec<Vote>,
    /// The decisions on the transaction, in order.
    pub decisions: Vec<Decision>,
    /// The longest state returned to a client.
    pub seen: Option<Sight>,
    /// The first two states returned to clients such that neither is a prefix of the other.
    pub contradiction: Option<(Sight, Sight)>,
    /// The acceptances for each log slot.
    pub slots: SlotBook,
    /// The client requests and their replies, in request order.
    pub calls: Chunks<Call, 16>,
}

/// A client request and its reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// The client that sent the request.
    pub client: NodeId,
    /// The requested command.
    pub command: Value,
    /// The step at which the request was sent, counted from 1.
    pub asked: u32,
    /// The result and the step at which the client received it, if it has.
    pub answer: Option<(Value, u32)>,
}

/// A server state that was returned to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sight {
    /// The client that received the state.
    pub client: NodeId,
    /// The server's state.
    pub state: Sequence,
}

/// The record of a proposal becoming chosen, that is, accepted by a quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The log slot, if the protocol has a log.
    pub slot: Option<u32>,
    /// The chosen proposal.
    pub proposal: Proposal,
    /// The quorum that had accepted the proposal when it became chosen.
    pub quorum: NodeSet,
    /// The step at which the proposal became chosen, counted from 1.
    pub step: u32,
}

/// The record of a node learning a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Learning {
    /// The node that learned the value.
    pub node: NodeId,
    /// The learned value.
    pub value: Value,
    /// Whether the value was already chosen when the node learned it.
    pub was_chosen: bool,
    /// The step at which the value was learned, counted from 1.
    pub step: u32,
}

/// A node's vote on a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vote {
    /// The voter.
    pub node: NodeId,
    /// Whether the vote was yes.
    pub is_yes: bool,
    /// The step at which the node voted, counted from 1.
    pub step: u32,
}

/// A node's decision on a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The node that decided.
    pub node: NodeId,
    /// The decided outcome.
    pub outcome: Outcome,
    /// The step at which the node decided, counted from 1.
    pub step: u32,
}

/// An acceptance of a ballot lower than the node's promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokenPromise {
    /// The node that broke its promise.
    pub node: NodeId,
    /// The promised ballot.
    pub promised: Ballot,
    /// The lower ballot that the node accepted.
    pub accepted: Ballot,
}

impl Ledger {
    /// The first chosen value, if any.
    pub fn chosen_value(&self) -> Option<&Value> {
        self.chosen.get(0).map(|choice| &choice.proposal.value)
    }

    /// Returns all chosen values. More than one violates agreement.
    pub fn chosen_values(&self) -> Set<&Value> {
        self.chosen.iter().map(|choice| &choice.proposal.value).collect()
    }

    /// Returns the nodes that have so far accepted the proposal of `choice`.
    pub fn acceptors_of(&self, setup: &Setup, choice: &Choice) -> NodeSet {
        let proposal = &choice.proposal;
        if let Some(slot) = choice.slot {
            let votes =
                self.slots.page(slot).and_then(|page| page.votes.iter().find(|vote| vote.0 == *proposal));
            return votes.map_or_default(|(_, nodes)| *nodes);
        }
        let ballot = setup.numbering().canonical(proposal.ballot);
        let canonical = Proposal { ballot, value: proposal.value.clone() };
        self.acceptances.get(&canonical).copied().unwrap_or_default()
    }

    /// Returns every choice in order, including those for log slots that are not reported in `chosen`.
    pub fn choices(&self) -> &Chunks<Choice, 16> {
        if self.chosen.is_empty() { &self.slots.unlisted } else { &self.chosen }
    }

    /// Returns all chosen proposals, including those for log slots that are not reported in `chosen`.
    pub fn all_chosen(&self) -> impl Iterator<Item = &Proposal> {
        let in_slots = self.slots.pages().flat_map(|page| &page.chosen);
        self.chosen.iter().map(|choice| &choice.proposal).chain(in_slots)
    }

    /// Returns the nodes that decided on `outcome`, in order.
    pub fn deciders(&self, outcome: Outcome) -> impl Iterator<Item = NodeId> {
        self.decisions
            .iter()
            .filter(move |decision| decision.outcome == outcome)
            .map(|decision| decision.node)
    }

    /// Records the observations of one handler call. `state` is the node's state after it.
    pub(super) fn record_all(
        &mut self,
        setup: &Setup,
        (node, state): (NodeId, &Node),
        step: u32,
        observations: Vec<Observation>,
    ) {
        for observation in observations {
            if TermBook::covers(state) {
                self.record(setup, node, step, observation.clone());
                self.slots.record_terms(node, state, &observation);
                continue;
            }
            self.record(setup, node, step, observation);
        }
    }

    fn record(&mut self, setup: &Setup, node: NodeId, step: u32, observation: Observation) {
        match observation {
            Observation::Proposed(value) => {
                if !self.proposed.contains(&value) {
                    self.proposed.push(value);
                }
            }
            Observation::Led(ballot, promises) => {
                self.led.insert(ballot, promises);
            }
            Observation::Issued(slot, proposal) => self.record_issued(setup, slot, &proposal),
            Observation::Promised(ballot) => self.record_promise(setup, node, ballot),
            Observation::Accepted(proposal) => self.record_acceptance(setup, node, step, &proposal),
            Observation::Learned(value) => {
                let was_chosen = self.chosen_values().contains(&value);
                if !was_chosen || setup.role(node) == Role::Learner {
                    self.learned.push(Learning { node, value, was_chosen, step });
                }
            }
            Observation::Voted(is_yes) => self.votes.push(Vote { node, is_yes, step }),
            Observation::Decided(outcome) => self.decisions.push(Decision { node, outcome, step }),
            Observation::Saw(state) => self.record_client_state(Sight { client: node, state }),
            Observation::AcceptedIn(slot, proposal) => {
                self.slots.latest.insert(node, slot);
                // A protocol without quorums has no votes to check.
                if setup.quorums().is_some() {
                    self.record_slot_vote(setup, node, step, slot, &proposal);
                }
            }
            Observation::LearnedIn(slot, value) => self.slots.record_learning(node, slot, value),
            Observation::Asked(command) => self.slots.asked.push(command),
            Observation::Called(command) => {
                self.slots.asked.push(command.clone());
                self.calls.push(Call { client: node, command, asked: step, answer: None });
            }
            Observation::Answered(command, result) => self.record_answer(node, &command, result, step),
        }
    }

    /// Records that a node accepted a proposal for a log slot.
    fn record_slot_vote(&mut self, setup: &Setup, node: NodeId, step: u32, slot: u32, proposal: &Proposal) {
        self.check_promise(setup, node, proposal.ballot);
        let quorum = self.slots.record(setup, node, step, slot, proposal);
        if let Some(quorum) = quorum {
            let list =
                if setup.cluster().speaks_of_choices() { &mut self.chosen } else { &mut self.slots.unlisted };
            list.push(Choice { slot: Some(slot), proposal: proposal.clone(), quorum, step });
        }
        self.check_proposal(setup, Some(slot), proposal);
    }

    /// Records a state returned to a client. Until there is a contradiction, every earlier state is a prefix of the
    /// longest, so comparing with the longest is enough.
    fn record_client_state(&mut self, sight: Sight) {
        match &self.seen {
            Some(longest) if !longest.state.fits(&sight.state) => {
                if self.contradiction.is_none() {
                    self.contradiction = Some((longest.clone(), sight));
                }
            }
            Some(longest) if longest.state.len() >= sight.state.len() => {}
            _ => self.seen = Some(sight),
        }
    }

    /// Records the reply to the client's latest request for this command.
    fn record_answer(&mut self, client: NodeId, command: &Value, result: Value, step: u32) {
        let is_match = |call: &&Call| call.client == client && call.command == *command;
        let from_end = self.calls.iter().rev().position(|call| is_match(&call));
        let index = from_end.map(|from_end| self.calls.len() - 1 - from_end);
        if let Some(call) = index.and_then(|index| self.calls.get_mut(index)) {
            call.answer = Some((result, step));
        }
    }

    fn record_promise(&mut self, setup: &Setup, node: NodeId, ballot: Ballot) {
        let highest = self.promised.get_or_insert(node, ballot);
        if setup.numbering().compare(ballot, *highest).is_gt() {
            *highest = ballot;
        }
    }

    fn record_acceptance(&mut self, setup: &Setup, node: NodeId, step: u32, proposal: &Proposal) {
        self.check_promise(setup, node, proposal.ballot);
        let ballot = setup.numbering().canonical(proposal.ballot);
        let canonical = Proposal { ballot, value: proposal.value.clone() };
        let nodes = self.acceptances.get_or_insert(canonical.clone(), NodeSet::default());
        let was_chosen = setup.chooses(*nodes);
        nodes.insert(node);
        if setup.chooses(*nodes) && !was_chosen {
            let quorum = *nodes;
            self.chosen.push(Choice { slot: None, proposal: proposal.clone(), quorum, step });
        }
        self.check_proposal(setup, None, &canonical);
    }

    fn record_issued(&mut self, setup: &Setup, slot: Option<u32>, proposal: &Proposal) {
        let ballot = setup.numbering().canonical(proposal.ballot);
        let canonical = Proposal { ballot, value: proposal.value.clone() };
        let issued = match slot {
            Some(slot) => self.slots.issued_mut(slot),
            None => Some(&mut self.issued.proposals),
        };
        // A retransmission is not a new proposal.
        if let Some(issued) = issued.filter(|issued| !issued.contains(&canonical)) {
            issued.push(canonical.clone());
            self.check_proposal(setup, slot, &canonical);
        }
    }

    /// Checks a newly issued or accepted proposal for ballot uniqueness and P2c, and records any violation.
    fn check_proposal(&mut self, setup: &Setup, slot: Option<u32>, new: &Proposal) {
        let page = slot.and_then(|slot| self.slots.page(slot));
        let breaches = if let Some(page) = page {
            let votes = &mut page.votes.iter().map(|(proposal, nodes)| (proposal, *nodes));
            breaches(setup, new, &page.issued, votes)
        } else {
            let votes = &mut self.acceptances.iter().map(|(proposal, nodes)| (proposal, *nodes));
            breaches(setup, new, &self.issued.proposals, votes)
        };
        self.issued.record(slot, breaches);
    }

    /// Records a broken promise if the accepted ballot is below the node's promise. Also raises the promise to that
    /// ballot, unless that rule is disabled.
    fn check_promise(&mut self, setup: &Setup, node: NodeId, accepted: Ballot) {
        if let Some(&promised) = self.promised.get(&node)
            && setup.numbering().compare(promised, accepted).is_gt()
            && self.broken_promises.len() < BROKEN_PROMISES_MAX
        {
            self.broken_promises.push(BrokenPromise { node, promised, accepted });
        }
        if setup.cluster().accepting_promises() {
            self.record_promise(setup, node, accepted);
        }
    }
}
