//! The palette indices of values and of the owners of ballots. All views use these, so a colour means one thing.

use super::protocols::{LogStyle, depiction};
use protocol::{Ballot, NodeId, Outcome, Setup, Value};
use sim::{Event, History, Packet, World};
use std::collections::BTreeMap;

/// The number of value colours in `tokens.css`, and the grey one among them.
const VALUES: usize = 12;
const NO_OP: usize = 5;
/// The number of owner colours. The owners of a cluster's ballots are neighbours, and there are at most this many.
const OWNERS: usize = 9;

/// Returns a value's palette index. A value keeps its colour for the whole run.
pub fn value_slot(world: &World, value: &Value) -> usize {
    slot_by_order(world, value, || world.ledger().slots.asked.iter().position(|asked| asked == value))
}

/// The order in which a log's commands were requested. A picture of a whole run looks up too many to search for each.
pub(crate) struct RequestOrder<'a>(BTreeMap<&'a Value, usize>);

impl<'a> RequestOrder<'a> {
    pub fn of(world: &'a World) -> Self {
        let mut places = BTreeMap::new();
        for (place, command) in world.ledger().slots.asked.iter().enumerate() {
            places.entry(command).or_insert(place);
        }
        RequestOrder(places)
    }

    /// Like [`value_slot`].
    pub fn slot(&self, world: &World, value: &Value) -> usize {
        slot_by_order(world, value, || self.0.get(value).copied())
    }
}

fn slot_by_order(world: &World, value: &Value, requested: impl Fn() -> Option<usize>) -> usize {
    if world.setup().cluster().is_filler(value) {
        return NO_OP;
    }
    let configured = world.setup().cluster().values();
    let mut values: Vec<&Value> = Vec::new();
    for known in configured.into_iter().chain(&world.ledger().proposed) {
        if !values.contains(&known) {
            values.push(known);
        }
    }
    // Log commands come next, in the order in which they were requested. The lower rungs only number them.
    let numbered = || value.as_str().strip_prefix('m')?.parse::<usize>().ok()?.checked_sub(1);
    let place = values.iter().position(|&known| known == value);
    colour(place.unwrap_or_else(|| values.len() + requested().or_else(numbered).unwrap_or(0)))
}

/// Returns a command's palette index in the bank, which keeps no list of its commands.
pub(crate) fn bank_slot(history: &History, command: &Value) -> Option<usize> {
    if depiction(history.world().setup()).style().entries != Some(LogStyle::Requests) {
        return None;
    }
    let mut requests = history
        .events()
        .filter_map(|event| if let Event::Request(_, value) = event { Some(value) } else { None });
    requests.position(|requested| requested == command).map(colour)
}

/// Goes round the palette, past the colour of a no-op.
fn colour(place: usize) -> usize {
    let place = place % (VALUES - 1);
    if place < NO_OP { place } else { place + 1 }
}

/// Returns the palette index of a transaction's outcome.
pub fn outcome_slot(outcome: Outcome) -> usize {
    match outcome {
        Outcome::Commit => 2,
        Outcome::Abort => 3,
    }
}

/// Returns the palette index of a ballot's owner.
pub fn owner_slot(ballot: Ballot) -> usize {
    ballot.proposer.index() % OWNERS
}

/// Returns a node's palette index, if it owns ballots.
pub fn node_slot(setup: &Setup, node: NodeId) -> Option<usize> {
    setup.cluster().owns_numbers(node).then(|| node.index() % OWNERS)
}

/// Returns the palette index of a message's owner. This is the ballot's owner or, for a message without a ballot, the
/// proposer that sent it or that it replies to.
pub fn message_slot(packet: &Packet) -> usize {
    let is_answer = packet.message.kind().is_answer();
    packet
        .message
        .ballot()
        .map_or(if is_answer { packet.to } else { packet.from }.index() % OWNERS, owner_slot)
}
