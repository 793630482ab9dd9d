//! Livelock support for the attempts. A server with no outstanding replies may retry. There are no ballots, so a state
//! can recur exactly.

use crate::interface::canonical::{Contention, hash_of, sum};
use protocol::attempts::Config;
use protocol::{Act, NodeId};
use sim::{Event, Packet, World, packet_fingerprint};

impl Contention for Config {
    fn fingerprint(&self, world: &World) -> u64 {
        let nodes = world.setup().nodes().map(|id| hash_of(&(id, world.node(id), world.is_down(id))));
        let messages = world.in_flight().iter().map(|packet| packet_fingerprint(packet));
        // An acceptance counts forever, even if the acceptor later accepts another value.
        let rest = hash_of(&(&world.ledger().acceptances, world.cuts()));
        sum(&mut nodes.chain(messages).chain([rest]))
    }

    fn independent_event(&self, _: &World) -> Option<Event> {
        None
    }

    fn preparing_node(&self, _: &World, event: &Event) -> Option<NodeId> {
        match event {
            Event::Act(node, Act::SendCheck | Act::SendAccept) => Some(*node),
            _ => None,
        }
    }

    fn is_busy(&self, world: &World, node: NodeId) -> bool {
        let is_own = |packet: &Packet| {
            if packet.message.kind().is_answer() { packet.to == node } else { packet.from == node }
        };
        world.in_flight().iter().any(|packet| is_own(packet))
    }

    fn is_over(&self, world: &World) -> bool {
        !world.ledger().chosen.is_empty()
    }
}
