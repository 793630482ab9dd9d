//! The reduced search agrees with the full search from the middle of a run, across bounds, disabled rules and goals.
//!
//! `cargo xtask test --full` tries tens of thousands of initial states.

use crate::common::fault_profile::Rng;
use crate::common::{Run, cluster};
use paxoscope::check::{Bounds, Finder, Goal, Limit, Outcome, Property, Search};
use paxoscope::protocol::synod::{Config, Rejections};
use paxoscope::protocol::{Act, Numbering, Setup, Value};
use paxoscope::sim::{Event, World};
use std::rc::Rc;

/// Returns a random index below `bound`.
fn below(rng: &mut Rng, bound: usize) -> usize {
    usize::try_from(rng.below(bound as u64)).expect("the value fits")
}

/// Returns `true` with probability 1 / `times`.
fn one_in(rng: &mut Rng, times: u64) -> bool {
    rng.below(times) == 0
}

/// Returns a cluster with random values for the settings that a user can change.
fn random_cluster(rng: &mut Rng) -> Config {
    let acceptors = [1, 2, 2, 3, 3][below(rng, 5)];
    let mut config = Config { eager: one_in(rng, 2), ..Config::apart(2, acceptors, below(rng, 2)) };
    let quorum = |rng: &mut Rng| {
        one_in(rng, 3).then(|| 1 + u32::try_from(below(rng, acceptors)).expect("the value fits"))
    };
    (config.promise_quorum, config.accept_quorum) = (quorum(rng), quorum(rng));
    if one_in(rng, 4) {
        config.rejections = Rejections::Answered;
    }
    if one_in(rng, 6) {
        config.numbering = Numbering::Plain;
        config.proposers.iter_mut().for_each(|proposer| proposer.first = 1);
    }
    let keys = crate::common::synod_rules().map(|(key, _)| key).collect::<Vec<_>>();
    for _ in 0..below(rng, 3) {
        let key = keys[below(rng, keys.len())];
        let options = Config::rule_options(key);
        config.set_rule(key, options[below(rng, options.len())]).expect("a valid option");
    }
    config
}

/// Picks a random event that a user could trigger, weighted by likelihood.
fn random_event(world: &World, rng: &mut Rng) -> Option<Event> {
    let proposers: Vec<_> = world.setup().proposers().collect();
    let proposer = proposers[below(rng, proposers.len())];
    match rng.below(20) {
        0 => return Some(Event::Request(proposer, Value::new(["foo", "baz"][below(rng, 2)]))),
        // A user may enter any ballot.
        1 => {
            let last = world.node(proposer).last_ballot(proposer).map_or(0, |ballot| ballot.round);
            let round = last + 1 + u32::try_from(below(rng, 3)).expect("the value fits");
            return Some(Event::Act(proposer, Act::Prepare { round }));
        }
        _ => {}
    }
    let weight = |event: &Event| match event {
        Event::Act(_, Act::Prepare { .. }) | Event::Restart(_) | Event::Heal => 3,
        Event::Deliver(_) | Event::Act(..) => 12,
        Event::Hold(_) | Event::Release(_) => 0,
        _ => 1,
    };
    let events = world.enabled();
    let sum: usize = events.iter().map(weight).sum();
    let mut roll = below(rng, sum.max(1));
    events.into_iter().find(|event| {
        let is_hit = roll < weight(event);
        roll = roll.saturating_sub(weight(event));
        is_hit
    })
}

fn random_bounds(rng: &mut Rng, depth: u32) -> Bounds {
    let mut few = |times| u8::from(one_in(rng, times));
    let (crashes, partitions) = (few(4), few(6));
    Bounds {
        proposals: few(2) + few(4),
        crashes,
        restarts: crashes.max(few(4)),
        drops: few(10),
        duplicates: few(5),
        timers: few(5),
        partitions,
        depth,
        memory: 10,
    }
}

fn random_goals(rng: &mut Rng) -> Vec<Goal> {
    use Property::{Agreement, LearnedIsChosen, OneValue, PromisesKept, SafeProposals, Validity};
    let properties = [Agreement, LearnedIsChosen, OneValue, PromisesKept, SafeProposals, Validity];
    let values = ["foo", "bar", "baz"];
    let goal = |rng: &mut Rng| match below(rng, 10) {
        index @ 0..6 => Goal::Breaks(properties[index]),
        6 => Goal::Chosen(None),
        index => Goal::Chosen(Some(Value::new(values[index - 7]))),
    };
    (0..=below(rng, 2)).map(|_| goal(rng)).collect()
}

/// The totals over all comparisons.
#[derive(Debug, Default)]
struct Tally {
    found: usize,
    not_found: usize,
    full: u64,
    reduced: u64,
}

impl Tally {
    /// Asserts that both searches agree from a state. Returns the length of the run found, if any.
    fn compare(&mut self, world: &World, bounds: Bounds, goals: &[Goal], case: &str) -> Option<usize> {
        let (full, full_progress) = Search::new(world.clone(), bounds, goals.to_vec()).run();
        let full = match full {
            Outcome::Found(_, events) => Some(events),
            Outcome::Complete | Outcome::Stopped(Limit::Depth) => None,
            // Too many states for the full search.
            Outcome::Stopped(Limit::Memory) => return None,
        };
        let generous = Bounds { memory: 1_000, ..bounds };
        let (reduced, reduced_progress) = Finder::new(world.clone(), generous, goals.to_vec()).run();
        let reduced = match reduced {
            Outcome::Found(_, events) => Some(events),
            Outcome::Complete | Outcome::Stopped(Limit::Depth) => None,
            Outcome::Stopped(Limit::Memory) => panic!("{case}: {reduced_progress:?}"),
        };
        let length = |events: &Option<Vec<Event>>| events.as_ref().map(Vec::len);
        assert_eq!(
            length(&full),
            length(&reduced),
            "{case}\n{goals:?} {}\n{full:?}\n{reduced:?}",
            bounds.write()
        );
        self.found += usize::from(length(&full) > Some(0));
        self.not_found += usize::from(full.is_none());
        self.full += full_progress.states;
        self.reduced += reduced_progress.states;
        length(&full)
    }

    /// Compares the searches from the middle of a random run.
    fn compare_random(&mut self, seed: u64, depth: u32) {
        let mut rng = Rng::new(seed);
        let config = random_cluster(&mut rng);
        let mut world = World::new(Rc::new(Setup::Synod(config.clone())));
        let mut events = Vec::new();
        for _ in 0..below(&mut rng, 24) {
            // Skip events that are not enabled.
            let event = random_event(&world, &mut rng).filter(|event| world.apply(event).is_ok());
            events.extend(event);
        }
        let (goals, bounds) = (random_goals(&mut rng), random_bounds(&mut rng, depth));
        if Finder::is_reduced(&world, &bounds, &goals) {
            self.compare(&world, bounds, &goals, &format!("{seed}: {config:?}\n{events:?}"));
        }
    }
}

#[test]
fn searches_agree_from_random_states_in_ci() {
    let mut tally = Tally::default();
    (0..400).for_each(|seed| tally.compare_random(seed, 7));
    assert!(tally.found > 50 && tally.not_found > 100 && tally.reduced * 3 < tally.full, "{tally:?}");
}

#[test]
#[ignore = "thousands of initial states take minutes"]
fn searches_agree_from_thousands_of_states() {
    let mut tally = Tally::default();
    (1_000..11_000).for_each(|seed| tally.compare_random(seed, 8));
    println!("{tally:?}");
}

/// Only the first acceptor has accepted A's foo, and all three have promised B. B need not learn of foo, because a
/// message in flight may be delayed forever.
#[test]
fn promises_in_flight_need_not_arrive() {
    for (eager, steps) in [(false, 5), (true, 4)] {
        let config = cluster(&[("A", "foo"), ("B", "bar")], &["A1", "A2", "A3"], &[]);
        let mut run = Run::new(Config { eager, ..config });
        run.phase1("A", 1, "A1 A2");
        if !eager {
            run.play(&["A accepts?"]);
        }
        run.play(&["A>A1 accept 1", "B prepares 2"]).every("B>* prepare");
        for proposals in ["0", "1"] {
            let bounds = Bounds::parse(&format!("proposals={proposals} depth=8")).expect("bounds");
            let goals = [Goal::Chosen(Some(Value::new("bar")))];
            assert_eq!(Tally::default().compare(&run.world, bounds, &goals, "bar"), Some(steps));
        }
    }
}
