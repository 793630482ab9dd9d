//! The reduced search agrees with the full search for every disabled rule and every goal.

use paxoscope::check::{Bounds, Finder, Goal, Limit, Outcome, Property, Search, SearchProgress};
use paxoscope::protocol::synod::Config;
use paxoscope::protocol::{Setup, Value};
use paxoscope::sim::World;
use std::rc::Rc;

/// The goal sets to compare, one search each.
fn goals() -> Vec<Vec<Goal>> {
    use Property::{Agreement, LearnedIsChosen, OneValue, PromisesKept, SafeProposals, Validity};
    let breaks = |properties: &[Property]| properties.iter().copied().map(Goal::Breaks).collect();
    vec![
        breaks(&[Agreement]),
        breaks(&[LearnedIsChosen]),
        breaks(&[PromisesKept]),
        breaks(&[SafeProposals]),
        breaks(&[OneValue, Validity]),
        vec![Goal::Chosen(Some(Value::new("bar")))],
    ]
}

/// The outcomes of the comparisons, and the number of states that each search visited.
#[derive(Debug, Default)]
struct Tally {
    found: usize,
    complete: usize,
    full: u64,
    reduced: u64,
}

impl Tally {
    /// Asserts that the full and reduced searches agree.
    #[track_caller]
    fn compare(&mut self, config: &Config, bounds_text: &str, goals: &[Goal]) {
        let world = World::new(Rc::new(Setup::Synod(config.clone())));
        let bounds = Bounds::parse(bounds_text).expect("bounds");
        assert!(Finder::is_reduced(&world, &bounds, goals));
        let steps = |(outcome, progress): (Outcome, SearchProgress)| match outcome {
            Outcome::Found(_, events) => (Some(events.len()), progress.states),
            Outcome::Complete | Outcome::Stopped(Limit::Depth) => (None, progress.states),
            Outcome::Stopped(Limit::Memory) => panic!("{progress:?}"),
        };
        let (full, full_states) = steps(Search::new(world.clone(), bounds, goals.to_vec()).run());
        let (reduced, reduced_states) = steps(Finder::new(world, bounds, goals.to_vec()).run());
        assert_eq!(full, reduced, "{goals:?} {bounds_text} {config:?}");
        self.found += usize::from(full.is_some());
        self.complete += usize::from(full.is_none());
        self.full += full_states;
        self.reduced += reduced_states;
    }
}

/// Returns every option of every rule.
fn rules() -> impl Iterator<Item = (&'static str, &'static str)> {
    crate::common::synod_rules().flat_map(|(key, options)| options.iter().map(move |option| (key, *option)))
}

fn cluster(learners: usize, (key, option): (&str, &str)) -> Config {
    let mut config = Config { eager: true, ..Config::apart(2, 2, learners) };
    config.set_rule(key, option).expect("a valid option");
    config
}

#[test]
fn reduced_search_matches_full_search() {
    let mut tally = Tally::default();
    for rule in rules() {
        for goals in goals() {
            tally.compare(&cluster(1, rule), "proposals=1", &goals);
        }
    }
    assert!(tally.found > 20 && tally.complete > 50 && tally.reduced * 20 < tally.full, "{tally:?}");
}

/// The accept quorum is 1, so that violations need few steps.
#[test]
fn searches_agree_with_crashes_and_duplicates() {
    let mut tally = Tally::default();
    for rule in rules() {
        let config = Config { accept_quorum: Some(1), ..cluster(0, rule) };
        for goals in goals().into_iter().take(3) {
            tally.compare(&config, "proposals=1 duplicates=1", &goals);
            tally.compare(&config, "proposals=1 crashes=1 restarts=1", &goals);
        }
    }
    assert!(tally.found > 10 && tally.complete > 50 && tally.reduced * 10 < tally.full, "{tally:?}");
}

/// Each proposer makes two proposals. There is one acceptor, and sending is a separate step.
#[test]
fn searches_agree_when_proposers_retry() {
    let mut tally = Tally::default();
    for rule in rules() {
        let config =
            Config { rejections: paxoscope::protocol::synod::Rejections::Answered, ..cluster(0, rule) };
        let config = Config { acceptors: Config::acceptor_names(1), eager: false, ..config };
        for goals in goals().into_iter().take(4) {
            tally.compare(&config, "proposals=2 depth=12", &goals);
        }
    }
    assert!(tally.found > 5 && tally.reduced * 10 < tally.full, "{tally:?}");
}

#[test]
fn searches_agree_on_stale_promises() {
    let (mut tally, config) =
        (Tally::default(), Config { accept_quorum: Some(1), ..cluster(0, ("counting", "stale")) });
    tally.compare(&config, "proposals=2 depth=13", &goals()[0]);
    assert_eq!(tally.found, 1);
}
