//! Checks that a fresh ballot decides while a quorum of the acceptors is up.

use super::run::{SearchRun, driver};
use super::summary::Summary;
use crate::interface::driver::{BallotRun, Start};
use protocol::{MessageKind, NodeId, NodeSet};
use sim::{Event, SeededRng, World, fingerprint_of};
use std::collections::BTreeSet;

/// A ballot that is still sending after this many deliveries has stalled.
const DELIVERIES_MAX: usize = 300;

/// A ballot above all earlier ones, none of whose messages is lost.
#[derive(Clone)]
pub(super) struct FreshBallot {
    pub start: Start,
    /// The acceptors that are up, in the order in which they answer.
    up: Vec<NodeId>,
}

impl FreshBallot {
    /// Returns the fresh ballots from a state whose keys are not in `known`, and adds their keys. A smallest quorum answers
    /// in every order.
    pub fn all(world: &World, summary: &Summary, start: &Start, known: &mut BTreeSet<u64>) -> Vec<Self> {
        let quorum = world.setup().quorums().map_or(0, |quorums| quorums.promise.max(quorums.accept));
        let acceptors: Vec<NodeId> = summary.acceptors.iter().collect();
        let mut ballots = Vec::new();
        for subset in (1..1 << acceptors.len()).map(NodeSet).filter(|subset| subset.len() >= quorum) {
            let up: Vec<NodeId> = subset.iter().map(|at| acceptors[at.index()]).collect();
            if summary.acceptors.contains(start.proposer) && !up.contains(&start.proposer) {
                continue;
            }
            let states = up
                .iter()
                .map(|&acceptor| fingerprint_of(&summary.signature(acceptor)))
                .fold(0, u64::wrapping_add);
            if known.insert(fingerprint_of(&(&start.value, summary.signature(start.proposer), states))) {
                let orders = if subset.len() == quorum { orders(&up, summary) } else { vec![up] };
                ballots.extend(orders.into_iter().map(|up| FreshBallot { start: start.clone(), up }));
            }
        }
        ballots
    }

    /// Returns a fresh ballot of a random proposer, with a random quorum up.
    pub fn random(world: &World, rng: &mut SeededRng) -> Option<Self> {
        let (quorums, start) =
            world.setup().quorums().zip(rng.pick(&driver(world.setup()).starts()).cloned())?;
        let mut up: Vec<NodeId> = quorums.voters.iter().collect();
        rng.shuffle(&mut up);
        up.truncate(quorums.promise.max(quorums.accept) as usize);
        Some(FreshBallot { start, up })
    }

    /// Plays the ballot until its proposer has decided or nothing is left to deliver. Returns `None` if it cannot start.
    pub fn play(&self, mut run: SearchRun) -> Option<SearchRun> {
        let setup = run.world.setup().clone();
        for acceptor in setup.quorums()?.voters.iter().filter(|voter| !self.up.contains(voter)) {
            run.apply(Event::Crash(acceptor));
        }
        run.begin(&self.start)?;
        for &acceptor in &self.up {
            run.ask(MessageKind::Prepare, acceptor, &self.start);
        }
        for _ in 0..DELIVERIES_MAX {
            match run.world.in_flight().first().map(|packet| packet.id) {
                Some(id) if !driver(&setup).has_decided(&run.world, self.start.proposer) => {
                    run.deliver(id, &self.start);
                }
                _ => break,
            }
        }
        Some(run)
    }

    /// Whether the ballot has stalled in this run of [`Self::play`]. A proposer need not decide a second time.
    pub fn has_stalled(&self, run: &SearchRun) -> bool {
        !run.deciders.contains(self.start.proposer)
    }
}

/// Returns the orders of some acceptors, without those that only swap two alike.
fn orders(acceptors: &[NodeId], summary: &Summary) -> Vec<Vec<NodeId>> {
    if acceptors.is_empty() {
        return vec![Vec::new()];
    }
    let is_first =
        |&at: &usize| !acceptors[..at].iter().any(|&earlier| summary.are_alike(earlier, acceptors[at]));
    let starting_with = |at: usize| {
        let rest = [&acceptors[..at], &acceptors[at + 1..]].concat();
        orders(&rest, summary).into_iter().map(move |rest| [&[acceptors[at]], &rest[..]].concat())
    };
    (0..acceptors.len()).filter(is_first).flat_map(starting_with).collect()
}
