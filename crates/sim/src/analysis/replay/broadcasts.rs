//! Gives the new nodes of an untimed replay their share. They take part in a round only if its broadcast reached
//! everyone, or a node heard from everyone.

use super::Replayer;
use crate::{Event, History, Packet, RoundId};
use protocol::{Map, NodeId, Set, Timer};
use std::rc::Rc;

/// A broadcast, or those of its replies that go to one node.
pub(super) type Batch = (RoundId, Option<NodeId>);

pub(super) fn batch_of(history: &History, packet: &Packet) -> Batch {
    let round = history.round_of(packet);
    (round, round.is_reply.then_some(packet.to))
}

/// The batches in which new nodes take part.
#[derive(Clone, Copy, PartialEq)]
pub enum NewNodes {
    GetWhatAllGot,
    MissNothing,
}

/// Returns the positions of the steps that deliver the last message of such a batch.
pub(super) fn completing_steps(run: &History, share: NewNodes) -> Set<usize> {
    let mut last_delivery: Map<Batch, usize> = Map::default();
    let mut missing: Vec<&Packet> = run.world().in_flight().iter().map(|packet| &**packet).collect();
    let mut is_partitioned = false;
    for (position, step) in run.steps() {
        match (&step.event, step.consumed.as_deref()) {
            (Event::Deliver(_), Some(packet)) if step.notice.is_none() => {
                last_delivery.insert(batch_of(run, packet), position);
            }
            (Event::Drop(_), Some(packet)) => missing.push(packet),
            (Event::Partition(_), _) => is_partitioned = true,
            (Event::Heal, _) => is_partitioned = false,
            _ => {}
        }
        // A partition puts the new nodes on one side, and so decides what they get.
        missing.extend(step.lost.iter().map(|packet| &**packet).filter(|_| !is_partitioned));
    }
    let mut complete: Set<usize> = last_delivery.values().copied().collect();
    for packet in missing.into_iter().filter(|_| share == NewNodes::GetWhatAllGot) {
        // A node that is down does not count as one of everyone.
        if let Some(&position) = last_delivery.get(&batch_of(run, packet))
            && !run.at(position).world.is_down(packet.to)
        {
            complete.remove(&position);
        }
    }
    complete
}

impl Replayer<'_> {
    /// Delivers the new nodes' share of the batch that ends with this message of the original run.
    pub(super) fn extend_to_new_nodes(&mut self, last: &Packet) {
        let Some(&(round, receiver)) = self.batches.get(&batch_of(self.run, last)) else { return };
        let history = &self.replay.history;
        let is_new = |node| self.counterparts.is_new(node);
        let is_due = |packet: &&Rc<Packet>| {
            history.round_of(packet) == round
                && (is_new(packet.to) || is_new(packet.from) && Some(packet.to) == receiver)
        };
        let due: Vec<Event> = history
            .world()
            .in_flight()
            .iter()
            .filter(is_due)
            .map(|packet| Event::Deliver(packet.id))
            .collect();
        for event in due {
            self.apply(&event);
        }
    }

    /// If all running nodes of a role have timed out and asked around, a new one that still waits does so too.
    pub(super) fn time_out_new_nodes(&mut self) {
        let run = self.run;
        let setup = Rc::clone(self.replay.history.world().setup());
        let has_timed_out = |node| run.events().any(|event| *event == Event::Fire(node, Timer::Timeout));
        for node in setup.nodes() {
            let peers = || run.world().setup().with_role(setup.role(node));
            let is_due = self.counterparts.is_new(node)
                && peers().any(has_timed_out)
                && peers().all(|peer| has_timed_out(peer) || run.world().is_down(peer));
            if is_due {
                for question in self.apply(&Event::Fire(node, Timer::Timeout)) {
                    for answer in self.apply(&Event::Deliver(question.id)) {
                        self.apply(&Event::Deliver(answer.id));
                    }
                }
            }
        }
    }
}
