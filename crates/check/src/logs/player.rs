//! Plays a plan's messages on the simulator, and compares the result with the target.

use super::LogTarget;
use super::search::PlannedBallot;
use protocol::{Ballot, MessageKind, NodeId, NodeSet, Proposal, Set, Setup};
use sim::{Event, History, Packet, World};

pub(crate) struct Player {
    pub history: History,
    acceptors: Vec<NodeId>,
}

impl Player {
    pub fn new(setup: Setup) -> Option<Self> {
        let acceptors = setup.quorums()?.voters.iter().collect();
        Some(Player { history: History::new(setup.into()), acceptors })
    }

    pub fn world(&self) -> &World {
        self.history.world()
    }

    pub fn act(&mut self, event: &Event) -> Option<()> {
        self.history.act(event).ok().map(drop)
    }

    /// Converts a plan's acceptor indices to nodes.
    pub fn nodes(&self, indices: NodeSet) -> NodeSet {
        indices.iter().map(|index| self.acceptors[index.index()]).collect()
    }

    /// Delivers the messages of a kind that arrive, and drops the others.
    pub fn settle(&mut self, kind: MessageKind, arrives: impl Fn(&Packet) -> bool) -> Option<()> {
        let packets = self.world().in_flight().to_vec();
        for packet in packets.iter().filter(|packet| packet.message.kind() == kind) {
            self.act(&if arrives(packet) { Event::Deliver(packet.id) } else { Event::Drop(packet.id) })?;
        }
        Some(())
    }

    pub fn drop_all(&mut self) -> Option<()> {
        self.world().in_flight().to_vec().iter().try_for_each(|packet| self.act(&Event::Drop(packet.id)))
    }

    /// Returns the ballots to play in order: those of the plan, and those that only leave a promise. Each comes with
    /// the acceptors that must end up with its promise.
    pub fn ballots(&self, target: &LogTarget, plan: &[PlannedBallot]) -> Vec<(PlannedBallot, NodeSet)> {
        let promised = target.promises.iter().flatten().copied().filter(|&number| number > 0);
        let numbers: Set<u32> = plan.iter().map(|planned| planned.number).chain(promised).collect();
        let ballot = |&number: &u32| {
            let idle = PlannedBallot { number, quorum: NodeSet::default(), executed: 0, slots: Vec::new() };
            let planned = plan.iter().find(|planned| planned.number == number).cloned().unwrap_or(idle);
            let final_ballots = self.acceptors.iter().zip(&target.promises);
            let promisers = final_ballots.filter(|(_, promise)| **promise == Some(number)).map(|(&id, _)| id);
            (planned, promisers.collect())
        };
        numbers.iter().map(ballot).collect()
    }

    /// Returns the run if it ends in the target. `ballot` maps the target's ballot numbers to the cluster's ballots.
    pub fn finish(mut self, target: &LogTarget, ballot: impl Fn(u32) -> Ballot) -> Option<History> {
        self.drop_all()?;
        let first = self.world().setup().first_slot()?;
        for (index, &id) in self.acceptors.iter().enumerate() {
            let node = self.world().node(id);
            for (slot, votes) in (first..).zip(&target.slots) {
                let last = votes[index].last();
                let wanted =
                    last.map(|vote| Proposal { ballot: ballot(vote.ballot), value: vote.value.clone() });
                if node.accepted_in(slot) != wanted {
                    return None;
                }
            }
            if let Some(number) = target.promises[index] {
                let wanted = (number > 0).then(|| ballot(number));
                if node.promised() != wanted {
                    return None;
                }
            }
        }
        Some(self.history)
    }
}
