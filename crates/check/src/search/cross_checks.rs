//! Compares the search on interned states with one on whole states.
#![doc(hidden)]

use super::moves::moves;
use crate::search::{Search, VisitedSet};
use crate::{Bounds, Spent};
use protocol::Setup;
use sim::{World, fingerprint_of, world_fingerprint};
use std::rc::Rc;

/// Returns the distinct and generated state counts, computed without interning.
fn plain_counts(root: &World, bounds: &Bounds) -> [u64; 2] {
    let mut seen = VisitedSet::<u64>::default();
    let mut is_new = |world: &World, spent: &Spent| {
        seen.insert(world_fingerprint(world).wrapping_add(fingerprint_of(spent)))
    };
    let mut level = vec![(root.clone(), Spent::default())];
    is_new(root, &Spent::default());
    let mut counts = [1, 1];
    for _ in 0..bounds.depth {
        let mut next = Vec::new();
        for (world, spent) in &level {
            for event in moves(world, bounds) {
                let Some(spent) = spent.after(&event, bounds) else { continue };
                let Ok((after, _)) = world.step(&event) else { continue };
                counts[1] += 1;
                if is_new(&after, &spent) {
                    counts[0] += 1;
                    next.push((after, spent));
                }
            }
        }
        level = next;
    }
    counts
}

#[test]
fn interned_search_matches_plain_state_counts_in_ci() {
    let no_faults = "proposals=2 timers=2 depth=5 memory=2000";
    let all_faults =
        "proposals=2 timers=1 crashes=1 restarts=1 drops=1 duplicates=1 partitions=1 depth=3 memory=2000";
    for key in Setup::KEYS {
        let root = World::new(Rc::new(Setup::usual(key).expect("the protocol exists")));
        for bounds in [no_faults, all_faults] {
            let bounds = Bounds::parse(bounds).expect("the bounds are valid");
            let (_, progress) = Search::new(root.clone(), bounds, Vec::new()).run();
            assert_eq!(
                [progress.states, progress.generated],
                plain_counts(&root, &bounds),
                "{key}: {bounds:?}"
            );
        }
    }
}
