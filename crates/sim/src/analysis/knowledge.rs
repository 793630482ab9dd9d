//! What a node knows to be chosen. It uses only that node's state and the messages that it has received.

use crate::{Event, History, Step, World};
use protocol::{FieldKey, FieldValue, Map, NodeId, NodeSet, Phase, Proposal, Value};

/// The number of steps that are searched for reported votes.
const STEPS_MAX: usize = 500;

/// Why a node takes a value to be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Knowledge {
    /// It has heard of a quorum of votes in one ballot, which proves it under any rules.
    Counted(Value),
    /// The protocol says that it has learned the value. A deliberate bug can make that wrong.
    Learned(Value),
}

impl Knowledge {
    /// Returns what a node knows about a slot, or about the one value of a protocol without a log.
    pub fn of(history: &History, node: NodeId, slot: Option<u32>) -> Option<Self> {
        let counted = counted(history, node, slot).map(Knowledge::Counted);
        counted.or_else(|| learned(history.world(), node, slot).map(Knowledge::Learned))
    }

    pub fn value(&self) -> &Value {
        let (Knowledge::Counted(value) | Knowledge::Learned(value)) = self;
        value
    }
}

fn learned(world: &World, id: NodeId, slot: Option<u32>) -> Option<Value> {
    let node = world.node(id);
    if let Some(slot) = slot {
        let entry = node.log_entry(world.setup(), id, slot)?;
        return node.knows_decision(world.setup(), id, slot).then_some(entry.command);
    }
    let key = if node.phase() == Phase::Chosen { FieldKey::Proposing } else { FieldKey::Learned };
    world.fields(id).into_iter().find_map(|field| match field.value {
        FieldValue::Value(value) if field.key == key => value,
        _ => None,
    })
}

impl History {
    /// A node's steps since its last crash, latest first, with their positions.
    fn remembered_steps(&self, node: NodeId) -> impl Iterator<Item = (usize, &Step)> {
        let own = self.steps().rev().take(STEPS_MAX).filter(move |(_, step)| step.place() == Some(node));
        own.take_while(move |(_, step)| step.event != Event::Crash(node))
    }

    /// The votes that a node has held since its last crash. A later vote does not undo an earlier one.
    pub fn remembered_votes(&self, node: NodeId, slot: Option<u32>) -> impl Iterator<Item = Proposal> {
        let earlier = self.remembered_steps(node).map(|(position, _)| &self.at(position).world);
        [self.world()].into_iter().chain(earlier).filter_map(move |world| world.known_vote(node, slot))
    }
}

/// Returns a value for which the votes that the node has cast or heard of since its last crash make a quorum.
fn counted(history: &History, node: NodeId, slot: Option<u32>) -> Option<Value> {
    let setup = history.world().setup();
    // In Raft, a majority of copies does not commit an entry. A reconfiguration changes who counts.
    let acceptors = setup.quorums().filter(|_| setup.cluster().proposes_in_ballots())?.voters;
    let received = history.remembered_steps(node).flat_map(|(_, step)| &step.consumed);
    let heard = received.flat_map(|packet| {
        let votes = setup.votes_shown_by(packet.from, &packet.message);
        votes.into_iter().filter(|(other, _)| *other == slot).map(|(_, vote)| (packet.from, vote))
    });
    let own = history.remembered_votes(node, slot).map(|vote| (node, vote));
    let mut tallies: Map<Proposal, NodeSet> = Map::default();
    for (voter, vote) in heard.chain(own) {
        let ballot = setup.numbering().canonical(vote.ballot);
        let tally = tallies.get_or_insert(Proposal { ballot, value: vote.value.clone() }, NodeSet::default());
        tally.insert(voter);
        if setup.votes_as_it_proposes(vote.ballot.proposer) {
            tally.insert(vote.ballot.proposer);
        }
        if setup.chooses(tally.intersection(acceptors)) {
            return Some(vote.value);
        }
    }
    None
}
