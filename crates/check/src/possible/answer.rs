//! The answer to a node's question in a given state.

use super::{Case, Question};
use crate::protocols::questions::question;
use protocol::{Ballot, Map, NodeSet, Outcome, Premise, Proposal, Role, Setup, Value};
use sim::{History, World};

impl Question {
    /// Returns the question of the node whose view this is, if its protocol and state have one.
    pub fn of(view: &History) -> Option<Self> {
        question(view)
    }

    pub fn slot(&self) -> Option<u32> {
        match self {
            Question::Below { slot, .. } => *slot,
            Question::Tie { slot, .. } => Some(*slot),
            Question::Vote(_) | Question::Any | Question::Outcome => None,
        }
    }

    /// Returns the answer. It is `None` if no lower ballot has a proposal that could win, but one could still make it.
    pub fn case(&self, world: &World) -> Option<Case> {
        if *self == Question::Outcome {
            let coordinator = world.setup().with_role(Role::Coordinator).next()?;
            let decision = world.ledger().decisions.iter().find(|decision| decision.node == coordinator);
            return Some(match decision.map(|decision| decision.outcome) {
                Some(Outcome::Commit) => Case::Chosen,
                None => Case::Open,
                Some(Outcome::Abort) => Case::Failed,
            });
        }
        match (self, self.contenders(world).first()) {
            (Question::Tie { own, .. }, Some((_, winner))) if winner.value != *own => Some(Case::Failed),
            (_, Some((case, _))) => Some(*case),
            (Question::Any | Question::Tie { .. }, None) => Some(Case::Open),
            (Question::Below { ballot, .. }, None) => {
                let is_lower = |promised| world.setup().numbering().compare(promised, *ballot).is_lt();
                (!world.setup().chooses(open_to(world, is_lower))).then_some(Case::Failed)
            }
            (_, None) => Some(Case::Failed),
        }
    }

    /// The proposals in question that are chosen or may yet be, with the chosen ones first.
    pub fn contenders(&self, world: &World) -> Vec<(Case, Proposal)> {
        let setup = world.setup();
        let compare = |a, b| setup.numbering().compare(a, b);
        let mut contenders = Vec::new();
        for (proposal, voters) in proposals(world, self.slot()) {
            let is_chosen = chooses(setup, voters);
            let is_meant = match self {
                Question::Below { ballot, .. } => compare(proposal.ballot, *ballot).is_lt(),
                Question::Vote(vote) => {
                    vote.value == proposal.value
                        && (is_chosen || compare(vote.ballot, proposal.ballot).is_eq())
                }
                Question::Any | Question::Tie { .. } | Question::Outcome => is_chosen,
            };
            let may_vote = open_to(world, |promised| compare(promised, proposal.ballot).is_le());
            if is_meant && chooses(setup, voters.union(may_vote)) {
                contenders.push((if is_chosen { Case::Chosen } else { Case::Open }, proposal));
            }
        }
        contenders.sort();
        contenders
    }

    /// Whether no other value is chosen in a lower ballot, or can be. This is `SafeAt` in Lamport's *Voting*
    /// specification. `None` stands for a value that nobody has proposed.
    pub fn is_safe(&self, world: &World, value: Option<&Value>) -> bool {
        self.contenders(world).iter().all(|(_, proposal)| Some(&proposal.value) == value)
    }
}

/// Returns each proposal that has been sent, with its voters.
pub fn proposals(world: &World, slot: Option<u32>) -> Vec<(Proposal, NodeSet)> {
    let ledger = world.ledger();
    let Some(slot) = slot else {
        let voters = |proposal| ledger.acceptances.get(proposal).copied().unwrap_or_default();
        return ledger.issued.proposals.iter().map(|proposal| (proposal.clone(), voters(proposal))).collect();
    };
    if world.setup().quorums().is_none() {
        return held_commands(world, slot);
    }
    let Some(page) = ledger.slots.page(slot) else { return Vec::new() };
    let voters = |proposal: &Proposal| {
        let is_for = |vote: &Proposal| {
            vote.value == proposal.value
                && world.setup().numbering().compare(vote.ballot, proposal.ballot).is_eq()
        };
        page.votes.iter().find(|(vote, _)| is_for(vote)).map_or_default(|(_, voters)| *voters)
    };
    page.issued.iter().map(|proposal| (proposal.clone(), voters(proposal))).collect()
}

/// Without ballots, the ledger records no votes, so they are read from the servers' logs.
fn held_commands(world: &World, slot: u32) -> Vec<(Proposal, NodeSet)> {
    let mut held: Map<Proposal, NodeSet> = Map::default();
    for server in voters(world.setup()).iter() {
        if let Some(vote) = world.node(server).accepted_in(slot) {
            held.get_or_insert(vote, NodeSet::default()).insert(server);
        }
    }
    held.iter().map(|(vote, servers)| (vote.clone(), *servers)).collect()
}

/// The acceptors, or else the servers.
pub fn voters(setup: &Setup) -> NodeSet {
    setup.quorums().map_or_else(|| setup.with_role(Role::Server).collect(), |quorums| quorums.voters)
}

/// Whether these votes win. A protocol without quorums counts a majority.
pub fn chooses(setup: &Setup, votes: NodeSet) -> bool {
    votes.len() >= setup.quorums().map_or(voters(setup).len() / 2 + 1, |quorums| quorums.accept)
}

pub(super) fn has_proposed(world: &World, slot: Option<u32>, ballot: Ballot) -> bool {
    let numbering = world.setup().numbering();
    proposals(world, slot).iter().any(|(proposal, _)| numbering.compare(proposal.ballot, ballot).is_eq())
}

/// Returns the acceptors whose promise, if they keep it, allows a vote.
fn open_to(world: &World, allows: impl Fn(Ballot) -> bool) -> NodeSet {
    let are_kept = world.setup().cluster().upholds(Premise::KeptPromises);
    voters(world.setup())
        .iter()
        .filter(|&voter| !are_kept || world.node(voter).promised().is_none_or(&allows))
        .collect()
}
