//! Finds the values that single-decree Paxos can still choose, by trying every continuation.

use paxoscope::protocol::synod::Message;
use paxoscope::protocol::{self, Act, Input, NodeId, Phase, Value};
use paxoscope::sim::{Event, Packet, World};
use std::collections::{BTreeSet, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};

pub const VALUES: [&str; 3] = ["foo", "bar", "baz"];

/// The proposer that stays idle until a search begins, so that the other proposers' ballots can still complete.
const FRESH: NodeId = NodeId(2);

/// The state limit for one search. Beyond it, only the values found so far are compared.
const STATES_MAX: usize = 15_000;

/// Hashes the nodes, the acceptances and the live messages in flight. Replies to accepts are ignored, because they do
/// not affect the acceptors.
fn key(world: &World) -> u64 {
    let live = world.in_flight().iter().filter(|packet| is_live(world, packet));
    let mut messages: Vec<_> = live.map(|packet| (packet.from, packet.to, &packet.message)).collect();
    messages.sort_unstable();
    messages.dedup();
    let mut hasher = DefaultHasher::new();
    for node in world.setup().nodes() {
        world.node(node).hash(&mut hasher);
    }
    (messages, &world.ledger().acceptances).hash(&mut hasher);
    hasher.finish()
}

/// Whether delivering a message would change its recipient, which a rejected or late message does not. Calls the real
/// handler, so that an acceptor that wrongly accepts is detected.
fn is_live(world: &World, packet: &Packet) -> bool {
    let mut node = world.node(packet.to).clone();
    node.handle(world.setup(), packet.to, Input::Message(packet.from, &packet.message), &mut Vec::new());
    is_relevant(&packet.message) && node != *world.node(packet.to)
}

pub fn is_relevant(message: &protocol::Message) -> bool {
    matches!(
        message,
        protocol::Message::Synod(Message::Prepare(_) | Message::Promise(..) | Message::Accept(_))
    )
}

/// Returns the highest round that any proposer has used.
fn highest_round(world: &World) -> u32 {
    world.setup().proposers().filter_map(|node| last_round(world, node)).max().unwrap_or(0)
}

/// Returns the last round that a proposer has used.
fn last_round(world: &World, node: NodeId) -> Option<u32> {
    let protocol::Node::Synod(node) = world.node(node) else { return None };
    node.proposer()?.last
}

/// Returns the successor states: after a delivery, after an accept for any newly requested value, and after the idle
/// proposer prepares a new highest round, up to `limit`.
fn successors(world: &World, limit: u32) -> Vec<World> {
    let mut successors = Vec::new();
    let mut add = |events: &[Event]| {
        let mut next = world.clone();
        if events.iter().all(|event| next.apply(event).is_ok()) {
            successors.push(next);
        }
    };
    for packet in world.in_flight().iter().filter(|packet| is_live(world, packet)) {
        add(&[Event::Deliver(packet.id)]);
    }
    let round = highest_round(world) + 1;
    for node in world.setup().proposers() {
        if world.node(node).phase() == Phase::Preparing {
            for value in VALUES.map(Value::new) {
                add(&[Event::Request(node, value), Event::Act(node, Act::SendAccept)]);
            }
        }
    }
    if round <= limit {
        add(&[Event::Request(FRESH, Value::new("foo")), Event::Act(FRESH, Act::Prepare { round })]);
    }
    successors
}

/// Returns the values that some continuation chooses, and whether the breadth-first search completed.
pub fn reachable(world: &World) -> (BTreeSet<String>, bool) {
    let mut start = world.clone();
    for node in world.setup().nodes().filter(|&node| world.is_down(node)) {
        start.apply(&Event::Restart(node)).expect("the node is down");
    }
    let limit = highest_round(&start) + 1;
    let chosen =
        |world: &World| world.ledger().chosen_values().iter().map(ToString::to_string).collect::<Vec<_>>();
    let mut found: BTreeSet<String> = chosen(&start).into_iter().collect();
    let mut seen = BTreeSet::from([key(&start)]);
    let mut queue = VecDeque::from([start]);
    while let Some(world) = queue.pop_front() {
        for next in successors(&world, limit) {
            if seen.insert(key(&next)) {
                found.extend(chosen(&next));
                queue.push_back(next);
            }
        }
        if VALUES.iter().all(|value| found.contains(*value)) {
            break;
        }
        if seen.len() > STATES_MAX {
            return (found, false);
        }
    }
    (found, true)
}
