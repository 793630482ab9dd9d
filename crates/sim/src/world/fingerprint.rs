//! 64-bit state fingerprints for the model checker's visited set.
//!
//! A fingerprint omits data that cannot affect future steps: message ids, times, costs and whether a message is held.
//! It covers only the parts of the ledger that a property may read later.
//!
//! A state's fingerprint is the sum of its parts' fingerprints, so it can be computed without building a `World`. The
//! probability of a collision is about 3 in 10⁸ among a million states, and 3 in 10⁶ among ten million.

use crate::{Ledger, Packet, World};
use foldhash::quality::FixedState;
use protocol::{Link, Node, NodeId, Set, Timer};
use std::hash::{BuildHasher, Hash};

/// Returns the fingerprint of a state.
pub fn world_fingerprint(world: &World) -> u64 {
    let nodes = world.setup().nodes().map(|id| {
        let timers = world.timers_of(id);
        node_fingerprint(id, world.node(id), &timers, world.is_down(id))
    });
    let in_flight = world.in_flight().iter().map(|packet| packet_fingerprint(packet));
    let rest = [
        ledger_fingerprint(world.ledger()),
        cuts_fingerprint(world.cuts()),
        lease_order_fingerprint(world.lease_order()),
    ];
    nodes.chain(in_flight).chain(rest).fold(0, u64::wrapping_add)
}

/// Returns the fingerprint of a node and its running timers, which must be sorted.
pub fn node_fingerprint(id: NodeId, node: &Node, timers: &[Timer], is_down: bool) -> u64 {
    fingerprint_of(&(id, node, timers, is_down))
}

/// Returns the fingerprint of a message in flight.
pub fn packet_fingerprint(packet: &Packet) -> u64 {
    fingerprint_of(&(packet.from, packet.to, &packet.message))
}

/// Returns the fingerprint of the set of cut links.
pub fn cuts_fingerprint(cuts: &Set<Link>) -> u64 {
    fingerprint_of(&(cuts, "cuts"))
}

/// Returns the fingerprint of the order of the lease timers. It adds nothing to a state without any.
pub fn lease_order_fingerprint(order: &[NodeId]) -> u64 {
    if order.is_empty() { 0 } else { fingerprint_of(&(order, "leases")) }
}

/// Hashes a value with a fixed seed, so the result is the same in every run.
pub fn fingerprint_of(value: &impl Hash) -> u64 {
    // Any constant seed works.
    FixedState::with_seed(0).hash_one(value)
}

/// Returns the fingerprint of the ledger.
pub fn ledger_fingerprint(ledger: &Ledger) -> u64 {
    let sum = |parts: &mut dyn Iterator<Item = u64>| parts.fold(0, u64::wrapping_add);
    let votes = ledger.votes.iter().map(|vote| fingerprint_of(&(vote.node, vote.is_yes)));
    let learned = ledger.learned.iter().filter(|learning| !learning.was_chosen);
    let slots = ledger.slots.pages().map(|page| {
        let votes = sum(&mut page.votes.iter().map(fingerprint_of));
        fingerprint_of(&(
            votes,
            sum(&mut page.chosen.iter().map(fingerprint_of)),
            sum(&mut page.issued.iter().map(fingerprint_of)),
        ))
    });
    let log_parts = (
        slots.collect::<Vec<_>>(),
        ledger.slots.breach.is_some(),
        calls_fingerprint(ledger),
        ledger.seen.as_ref().map(|sight| &sight.state),
        ledger.contradiction.is_some(),
        (sum(&mut ledger.slots.asked.iter().map(fingerprint_of)), ledger.slots.stray.is_some()),
        ledger.slots.premature.is_some(),
        &ledger.slots.terms,
    );
    let issued = &ledger.issued;
    let issued_parts = (
        sum(&mut issued.proposals.iter().map(fingerprint_of)),
        issued.twins.is_some(),
        issued.reckless.is_some(),
    );
    fingerprint_of(&(
        sum(&mut ledger.proposed.iter().map(fingerprint_of)),
        &ledger.acceptances,
        sum(&mut ledger.chosen.iter().map(|choice| fingerprint_of(&(choice.slot, &choice.proposal)))),
        sum(&mut learned.map(|learning| fingerprint_of(&(learning.node, &learning.value)))),
        &ledger.promised,
        ledger.broken_promises.is_empty(),
        sum(&mut votes.collect::<Vec<_>>().into_iter()),
        ledger.decisions.iter().map(|decision| (decision.node, decision.outcome)).collect::<Vec<_>>(),
        log_parts,
        issued_parts,
    ))
}

/// Hashes the client calls. Only their relative order matters, so a reply's time is replaced by the number of calls
/// made before it.
fn calls_fingerprint(ledger: &Ledger) -> u64 {
    let calls_until = |step: u32| ledger.calls.iter().filter(|call| call.asked <= step).count();
    let call = |call: &crate::Call| {
        let answer = call.answer.as_ref().map(|(result, step)| (result.clone(), calls_until(*step)));
        fingerprint_of(&(call.client, &call.command, answer))
    };
    fingerprint_of(&ledger.calls.iter().map(call).collect::<Vec<_>>())
}
