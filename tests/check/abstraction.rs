//! The reduced search agrees with the full search for every disabled rule and every goal.

use paxoscope::check::{Bounds, Finder, Goal, Limit, Outcome, Progress, Property, Search};
use paxoscope::protocol::synod::{Config, Switch};
use paxoscope::protocol::{Setup, Value};
use paxoscope::sim::World;
use std::rc::Rc;

/// What is looked for, one after the other.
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

/// What both searches have found and how many worlds each has looked at.
#[derive(Debug, Default)]
struct Tally {
    found: usize,
    complete: usize,
    whole: u64,
    brief: u64,
}

impl Tally {
    /// Holds both searches against each other.
    #[track_caller]
    fn compare(&mut self, config: &Config, within: &str, goals: &[Goal]) {
        let world = World::new(Rc::new(Setup::Synod(config.clone())));
        let bounds = Bounds::parse(within).expect("bounds");
        assert!(Finder::is_reduced(&world, &bounds, goals));
        let steps = |(outcome, progress): (Outcome, Progress)| match outcome {
            Outcome::Found(_, events) => (Some(events.len()), progress.states),
            Outcome::Complete | Outcome::Stopped(Limit::Depth) => (None, progress.states),
            Outcome::Stopped(Limit::Memory) => panic!("{progress:?}"),
        };
        let (whole, of_whole) = steps(Search::new(world.clone(), bounds, goals.to_vec()).run());
        let (brief, of_brief) = steps(Finder::new(world, bounds, goals.to_vec()).run());
        assert_eq!(whole, brief, "{goals:?} {within} {config:?}");
        self.found += usize::from(whole.is_some());
        self.complete += usize::from(whole.is_none());
        self.whole += of_whole;
        self.brief += of_brief;
    }
}

/// Every word of every rule.
fn rules() -> impl Iterator<Item = (&'static str, &'static str)> {
    let keys = Switch::ALL.map(Switch::key).into_iter().chain(["adoption", "counting", "learns"]);
    keys.flat_map(|key| Config::rule_options(key).iter().map(move |word| (key, *word)))
}

fn cluster(learners: usize, (key, word): (&str, &str)) -> Config {
    let mut config = Config { eager: true, ..Config::apart(2, 2, learners) };
    config.set_rule(key, word).expect("one of its words");
    config
}

#[test]
fn both_searches_come_to_the_same_end() {
    let mut tally = Tally::default();
    for rule in rules() {
        for goals in goals() {
            tally.compare(&cluster(1, rule), "proposals=1", &goals);
        }
    }
    assert!(tally.found > 20 && tally.complete > 50 && tally.brief * 20 < tally.whole, "{tally:?}");
}

/// Where one acceptance chooses, so that little is needed for something to go wrong.
#[test]
fn so_they_do_where_nodes_crash_and_messages_are_duplicated() {
    let mut tally = Tally::default();
    for rule in rules() {
        let config = Config { accept_quorum: Some(1), ..cluster(0, rule) };
        for goals in goals().into_iter().take(3) {
            tally.compare(&config, "proposals=1 duplicates=1", &goals);
            tally.compare(&config, "proposals=1 crashes=1 restarts=1", &goals);
        }
    }
    assert!(tally.found > 10 && tally.complete > 50 && tally.brief * 10 < tally.whole, "{tally:?}");
}

/// With more than one proposal each, and one acceptor or steps of their own for what is sent.
#[test]
fn so_they_do_where_proposers_try_again() {
    let mut tally = Tally::default();
    for rule in rules() {
        let config =
            Config { rejections: paxoscope::protocol::synod::Rejections::Answered, ..cluster(0, rule) };
        let config = Config { acceptors: Config::acceptor_names(1), eager: false, ..config };
        for goals in goals().into_iter().take(4) {
            tally.compare(&config, "proposals=2 depth=12", &goals);
        }
    }
    assert!(tally.found > 5 && tally.brief * 10 < tally.whole, "{tally:?}");
}

#[test]
fn both_searches_find_stale_promises_equally_soon() {
    let (mut tally, config) =
        (Tally::default(), Config { accept_quorum: Some(1), ..cluster(0, ("counting", "stale")) });
    tally.compare(&config, "proposals=2 depth=13", &goals()[0]);
    assert_eq!(tally.found, 1);
}
