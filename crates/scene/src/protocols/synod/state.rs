//! The facts about a run of single-decree Paxos that the stage draws.

use crate::StepGroup;
use crate::protocols::depiction;
use protocol::synod::{self, Adoption, Config, Learner, Proposer};
use protocol::{Ballot, MessageKind, Node, NodeId, NodeSet, Phase, Proposal};
use sim::{Choice, World};

/// The number of steps in which to look for a quorum of promises. The ledger keeps those that have led to a proposal.
const STEPS_MAX: usize = 500;

pub(crate) fn proposer(node: &Node) -> Option<&Proposer> {
    match node {
        Node::Synod(node) => node.proposer(),
        Node::Election(process) => process.server.as_ref()?.proposer(),
        _ => None,
    }
}

pub(crate) fn learner(node: &Node) -> Option<&Learner> {
    if let Node::Synod(synod::Node::Learner(learner)) = node { Some(learner) } else { None }
}

/// Returns the reported vote whose value a proposer has proposed, or must propose now that it has a quorum.
pub(crate) fn adopted(world: &World, node: NodeId) -> Option<&Proposal> {
    let config = depiction(world.setup()).paxos().filter(|config| config.adoption != Adoption::Own)?;
    let proposer = proposer(world.node(node))?;
    let has_picked = proposer.phase != Phase::Preparing || config.may_lead(proposer.promises);
    proposer.reported.as_ref().filter(|_| has_picked)
}

/// Whether a proposer comes to adopt a value between two states.
pub(crate) fn is_adoption(before: &World, after: &World) -> bool {
    let value = |world, node| adopted(world, node).map(|vote| &vote.value);
    after.setup().nodes().any(|node| value(after, node).is_some_and(|now| value(before, node) != Some(now)))
}

/// Returns the first choice of each value.
pub(crate) fn first_choices(world: &World) -> Vec<&Choice> {
    let mut choices: Vec<&Choice> = Vec::new();
    for choice in world.ledger().chosen.iter() {
        if choices.iter().all(|earlier| earlier.proposal.value != choice.proposal.value) {
            choices.push(choice);
        }
    }
    choices
}

/// The promises that a proposer has counted for one ballot.
#[derive(Clone, Copy)]
pub(crate) struct PromiseQuorum {
    pub ballot: Ballot,
    pub members: NodeSet,
    /// The step that completed the quorum, or 0 if that is long past.
    pub since: usize,
}

/// Returns the highest ballot whose proposer has counted a quorum of promises.
pub(crate) fn latest_promise_quorum(
    world: &World,
    group: Option<&StepGroup<'_>>,
    config: &Config,
) -> Option<PromiseQuorum> {
    let acceptors: NodeSet = config.acceptor_ids().collect();
    let led = world.ledger().led.iter().map(|(ballot, members)| (*ballot, *members, 0));
    let counted = group.into_iter().flat_map(|group| {
        (group.end().saturating_sub(STEPS_MAX)..=group.end()).filter_map(move |at| {
            let promise = group.step_at(at)?.consumed.as_ref()?;
            let node = (promise.message.kind() == MessageKind::Promise)
                .then(|| group.world_at(at).node(promise.to))?;
            Some((node.last_ballot(promise.to)?, proposer(node)?.promises, at))
        })
    });
    let mut latest: Option<PromiseQuorum> = None;
    for (ballot, members, at) in counted.chain(led) {
        // A duplicate that a faulty proposer counts makes no quorum.
        let members = members.intersection(acceptors);
        match &mut latest {
            _ if !config.may_lead(members) => {}
            Some(known) if known.ballot == ballot => known.members = members,
            Some(known) if config.numbering.compare(ballot, known.ballot).is_le() => {}
            _ => latest = Some(PromiseQuorum { ballot, members, since: at }),
        }
    }
    latest
}
