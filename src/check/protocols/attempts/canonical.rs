//! Livelock support for the attempts. A server with no outstanding replies may retry. There are no ballots, so a state
//! can recur exactly.

use crate::check::search::canonical::{Contention, of, sum};
use crate::protocol::attempts::Config;
use crate::protocol::{Act, NodeId};
use crate::sim::{Event, Packet, World, packet_fingerprint};

impl Contention for Config {
    fn fingerprint(&self, world: &World) -> u64 {
        let nodes = world.setup().nodes().map(|id| of(&(id, world.node(id), world.is_down(id))));
        let messages = world.in_flight().iter().map(|packet| packet_fingerprint(packet));
        // An acceptance counts for ever, even if something else was accepted after it.
        let rest = of(&(&world.ledger().acceptances, world.cuts()));
        sum(&mut nodes.chain(messages).chain([rest]))
    }

    fn free(&self, _: &World) -> Option<Event> {
        None
    }

    fn bidder(&self, _: &World, event: &Event) -> Option<NodeId> {
        match event {
            Event::Act(node, Act::SendCheck | Act::SendAccept) => Some(*node),
            _ => None,
        }
    }

    fn is_busy(&self, world: &World, node: NodeId) -> bool {
        let is_its = |packet: &Packet| {
            if packet.message.kind().is_answer() { packet.to == node } else { packet.from == node }
        };
        world.in_flight().iter().any(|packet| is_its(packet))
    }

    fn is_over(&self, world: &World) -> bool {
        !world.ledger().chosen.is_empty()
    }
}
