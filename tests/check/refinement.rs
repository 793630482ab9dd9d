//! Every run of single-decree Paxos is a behaviour of the TLA+ specification: each step is one of its actions or
//! stutters.

use crate::common::oracles::refinement::{ActionCounts, play, record, search};
use paxoscope::check::{SpecState, enabled_actions, explain};
use paxoscope::protocol::synod::{Adoption, Config};
use paxoscope::protocol::{Member, Numbering, Setup};
use paxoscope::sim::World;
use std::collections::BTreeSet;
use std::rc::Rc;

fn configs() -> Vec<Config> {
    let members = Member::numbered('S', 3, &[Some("foo"), Some("bar"), None]);
    vec![
        Config::apart(2, 3, 1),
        Config { numbering: Numbering::Plain, ..Config::apart(2, 5, 1) },
        Config { eager: true, ..Config::apart(3, 3, 1) },
        Config::servers(&members, Adoption::Highest),
    ]
}

#[test]
fn random_runs_refine_the_specification() {
    for config in configs() {
        let mut seen = ActionCounts::default();
        for seed in 0..1_000 {
            play(&config, seed, &mut seen).unwrap_or_else(|breach| panic!("seed {seed}: {breach:?}"));
        }
        assert!(seen.iter().all(|&count| count > 100), "{seen:?}");
    }
}

#[test]
fn refinement_fails_without_adoption() {
    let config = Config { adoption: Adoption::Own, ..Config::apart(2, 3, 1) };
    let breaches: BTreeSet<String> = (0..1_000)
        .filter_map(|seed| play(&config, seed, &mut ActionCounts::default()).err())
        .map(|breach| format!("{breach:?}"))
        .collect();
    assert_eq!(breaches.into_iter().collect::<Vec<_>>(), ["NotShownSafe"]);
}

/// Searches two proposers and three acceptors with one proposal each, then a smaller cluster with one loss, one
/// duplicate and one crash.
#[test]
fn every_transition_refines_the_specification_in_ci() {
    let config = Config { eager: true, ..Config::apart(2, 3, 0) };
    let found = search(&config, [0; 3]);
    assert_eq!(found, (250_359, 1_122_513, [636, 29_292, 14_154, 228_012, 850_419]));
    let found = search(&Config::apart(2, 1, 0), [1; 3]);
    assert_eq!(found, (5_419, 19_485, [484, 496, 774, 764, 16_967]));
}

#[test]
fn events_of_an_enabled_action_take_that_action() {
    let config = Config::apart(2, 3, 1);
    let mut world = World::new(Rc::new(Setup::Synod(config.clone())));
    let mut state = SpecState::start(&world).expect("single-decree Paxos");
    let mut seen = ActionCounts::default();
    while let Some((taken, events)) = enabled_actions(&world, &state).pop() {
        let step = world.apply(&events[0]).expect("the event is enabled");
        let next = state.after(&world, &step);
        assert_eq!(explain(&config, &state, &next).as_ref(), Ok(&taken));
        record(&taken, &mut seen);
        state = next;
        if seen[3] > 0 || seen.iter().sum::<usize>() > 40 {
            break;
        }
    }
    assert!(seen[0] > 0 && seen[1] > 0 && seen[4] == 0, "{seen:?}");
}
