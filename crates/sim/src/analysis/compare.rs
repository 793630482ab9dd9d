//! Compares two runs: their common prefix, where they diverge, and whether they converge again.

use crate::{Event, History, MomentId, Packet, World};

/// Two paths through a history, from their last common moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The last moment that both paths share.
    pub ancestor: MomentId,
    /// The path from the ancestor (exclusive) to the first moment (inclusive).
    pub left: Vec<MomentId>,
    /// The path from the ancestor (exclusive) to the second moment (inclusive).
    pub right: Vec<MomentId>,
    /// The first step at which the paths differ, or `None` if both moments are the same.
    pub difference: Option<Difference>,
    /// The number of steps after the ancestor at which the runs first converge, if they do. They converge when their
    /// nodes, links and messages in flight are equal, ignoring send order. Only states at the same depth are compared.
    pub agreement: Option<usize>,
}

/// The first step at which two runs differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The step, counted from 1 at the start of the run.
    pub step: usize,
    /// The event on the path to the first moment, or `None` if that path has ended.
    pub left: Option<Event>,
    /// The event on the path to the second moment, or `None` if that path has ended.
    pub right: Option<Event>,
}

/// Compares the runs that lead to two moments of a history.
pub fn compare(history: &History, a: MomentId, b: MomentId) -> Comparison {
    let mut left = vec![a];
    let mut right = vec![b];
    let mut at_left = a;
    let mut at_right = b;
    // Ids increase along every path, so the moment with the greater id cannot be an ancestor of the other.
    while at_left != at_right {
        let (at, path) =
            if at_left > at_right { (&mut at_left, &mut left) } else { (&mut at_right, &mut right) };
        *at = history.moments.parent(*at).expect("every path leads to the root");
        path.push(*at);
    }
    let from_ancestor = |mut path: Vec<MomentId>| {
        path.pop();
        path.reverse();
        path
    };
    let left = from_ancestor(left);
    let right = from_ancestor(right);
    let event = |path: &[MomentId]| {
        let step = history.moment(*path.first()?).step.as_ref()?;
        Some(step.event.clone())
    };
    let difference = (a != b).then(|| Difference {
        step: history.depth(at_left) + 1,
        left: event(&left),
        right: event(&right),
    });
    let world = |id: &MomentId| &*history.moment(*id).world;
    let agreement = left.iter().zip(&right).position(|(a, b)| agree(world(a), world(b)));
    Comparison { ancestor: at_left, left, right, difference, agreement: agreement.map(|index| index + 1) }
}

/// Whether two states have the same nodes, crashes, cut links and messages in flight.
fn agree(a: &World, b: &World) -> bool {
    (a.down(), a.cuts(), a.in_flight().len()) == (b.down(), b.cuts(), b.in_flight().len())
        && a.setup().nodes().all(|node| a.node(node) == b.node(node))
        && have_same_in_flight(a, b)
}

/// Whether the same messages are in flight, ignoring send order.
fn have_same_in_flight(a: &World, b: &World) -> bool {
    let mut rest: Vec<&Packet> = b.in_flight().iter().map(|packet| &**packet).collect();
    a.in_flight().iter().all(|packet| {
        let is_same = |other: &&Packet| {
            (other.from, other.to, other.is_held) == (packet.from, packet.to, packet.is_held)
                && other.message == packet.message
        };
        let matching = rest.iter().position(is_same);
        matching.map(|index| rest.swap_remove(index)).is_some()
    })
}
