//! Finds the steps at which a broadcast has reached everyone, or a node has heard from everyone. A replay extends just
//! those rounds to its new nodes.

use crate::protocol::{Map, NodeId, Set};
use crate::sim::{Event, History, Packet, RoundId};

/// A broadcast, or those of its replies that go to one node.
pub(super) type Batch = (RoundId, Option<NodeId>);

pub(super) fn batch_of(history: &History, packet: &Packet) -> Batch {
    let round = history.round_of(packet);
    (round, round.is_reply.then_some(packet.to))
}

/// Returns the positions of the steps that deliver the last message of a batch in which none went missing.
pub(super) fn completing_steps(run: &History) -> Set<usize> {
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
    for packet in missing {
        // A node that is down does not count as one of everyone.
        if let Some(&position) = last_delivery.get(&batch_of(run, packet))
            && !run.at(position).world.is_down(packet.to)
        {
            complete.remove(&position);
        }
    }
    complete
}
