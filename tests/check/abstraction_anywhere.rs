//! The reduced search agrees with the full search from the middle of a run, across bounds, disabled rules and goals.
//!
//! `cargo xtask test --full` tries tens of thousands of initial states.

use crate::common::fault_profile::Dice;
use crate::common::{Run, cluster};
use paxoscope::check::{Bounds, Finder, Goal, Limit, Outcome, Property, Search};
use paxoscope::protocol::synod::{Config, Rejections, Switch};
use paxoscope::protocol::{Act, Numbering, Setup, Value};
use paxoscope::sim::{Event, World};
use std::rc::Rc;

/// A number below `bound`, for a place in a list.
fn below(dice: &mut Dice, bound: usize) -> usize {
    usize::try_from(dice.below(bound as u64)).expect("below a usize")
}

/// Whether something happens that does so once in `times`.
fn strikes(dice: &mut Dice, times: u64) -> bool {
    dice.below(times) == 0
}

/// A cluster with anything otherwise that a person may set.
fn any_cluster(dice: &mut Dice) -> Config {
    let acceptors = [1, 2, 2, 3, 3][below(dice, 5)];
    let mut config = Config { eager: strikes(dice, 2), ..Config::apart(2, acceptors, below(dice, 2)) };
    let quorum =
        |dice: &mut Dice| strikes(dice, 3).then(|| 1 + u32::try_from(below(dice, acceptors)).expect("few"));
    (config.promise_quorum, config.accept_quorum) = (quorum(dice), quorum(dice));
    if strikes(dice, 4) {
        config.rejections = Rejections::Answered;
    }
    if strikes(dice, 6) {
        config.numbering = Numbering::Plain;
        config.proposers.iter_mut().for_each(|proposer| proposer.first = 1);
    }
    let keys = Switch::ALL.map(Switch::key).into_iter().chain(["adoption"]).collect::<Vec<_>>();
    for _ in 0..below(dice, 3) {
        let key = keys[below(dice, keys.len())];
        let words = Config::rule_options(key);
        config.set_rule(key, words[below(dice, words.len())]).expect("one of its words");
    }
    config
}

/// What a person may do next, each as often as it is likely.
fn any_event(world: &World, dice: &mut Dice) -> Option<Event> {
    let proposers: Vec<_> = world.setup().proposers().collect();
    let proposer = proposers[below(dice, proposers.len())];
    match dice.below(20) {
        0 => return Some(Event::Request(proposer, Value::new(["foo", "baz"][below(dice, 2)]))),
        // Any number may be typed.
        1 => {
            let last = world.node(proposer).last_ballot(proposer).map_or(0, |ballot| ballot.round);
            let round = last + 1 + u32::try_from(below(dice, 3)).expect("few");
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
    let mut place = below(dice, sum.max(1));
    events.into_iter().find(|event| {
        let is_it = place < weight(event);
        place = place.saturating_sub(weight(event));
        is_it
    })
}

fn any_bounds(dice: &mut Dice, depth: u32) -> Bounds {
    let mut few = |times| u8::from(strikes(dice, times));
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

fn any_goals(dice: &mut Dice) -> Vec<Goal> {
    use Property::{Agreement, LearnedIsChosen, OneValue, PromisesKept, SafeProposals, Validity};
    let properties = [Agreement, LearnedIsChosen, OneValue, PromisesKept, SafeProposals, Validity];
    let values = ["foo", "bar", "baz"];
    let goal = |dice: &mut Dice| match below(dice, 10) {
        place @ 0..6 => Goal::Breaks(properties[place]),
        6 => Goal::Chosen(None),
        place => Goal::Chosen(Some(Value::new(values[place - 7]))),
    };
    (0..=below(dice, 2)).map(|_| goal(dice)).collect()
}

/// What came of the comparisons.
#[derive(Debug, Default)]
struct Tally {
    found: usize,
    nothing: usize,
    whole: u64,
    brief: u64,
}

impl Tally {
    /// Holds both searches against each other from a world: after how many steps they find something, if they do.
    fn compare(&mut self, world: &World, bounds: Bounds, goals: &[Goal], case: &str) -> Option<usize> {
        let (whole, of_whole) = Search::new(world.clone(), bounds, goals.to_vec()).run();
        let whole = match whole {
            Outcome::Found(_, events) => Some(events),
            Outcome::Complete | Outcome::Stopped(Limit::Depth) => None,
            // Too many worlds for the one that leaves nothing out.
            Outcome::Stopped(Limit::Memory) => return None,
        };
        let roomy = Bounds { memory: 1_000, ..bounds };
        let (brief, of_brief) = Finder::new(world.clone(), roomy, goals.to_vec()).run();
        let brief = match brief {
            Outcome::Found(_, events) => Some(events),
            Outcome::Complete | Outcome::Stopped(Limit::Depth) => None,
            Outcome::Stopped(Limit::Memory) => panic!("{case}: {of_brief:?}"),
        };
        let length = |events: &Option<Vec<Event>>| events.as_ref().map(Vec::len);
        assert_eq!(
            length(&whole),
            length(&brief),
            "{case}\n{goals:?} {}\n{whole:?}\n{brief:?}",
            bounds.write()
        );
        self.found += usize::from(length(&whole) > Some(0));
        self.nothing += usize::from(whole.is_none());
        self.whole += of_whole.states;
        self.brief += of_brief.states;
        length(&whole)
    }

    /// The same in the middle of a run by chance.
    fn compare_any(&mut self, seed: u64, depth: u32) {
        let mut dice = Dice::new(seed);
        let config = any_cluster(&mut dice);
        let mut world = World::new(Rc::new(Setup::Synod(config.clone())));
        let mut events = Vec::new();
        for _ in 0..below(&mut dice, 24) {
            // What can't happen does not.
            let event = any_event(&world, &mut dice).filter(|event| world.apply(event).is_ok());
            events.extend(event);
        }
        let (goals, bounds) = (any_goals(&mut dice), any_bounds(&mut dice, depth));
        if Finder::is_reduced(&world, &bounds, &goals) {
            self.compare(&world, bounds, &goals, &format!("{seed}: {config:?}\n{events:?}"));
        }
    }
}

#[test]
fn both_searches_come_to_the_same_end_from_anywhere() {
    let mut tally = Tally::default();
    (0..400).for_each(|seed| tally.compare_any(seed, 7));
    assert!(tally.found > 50 && tally.nothing > 100 && tally.brief * 3 < tally.whole, "{tally:?}");
}

#[test]
#[ignore = "tens of thousands of beginnings take minutes"]
fn so_they_do_from_tens_of_thousands_of_places() {
    let mut tally = Tally::default();
    (1_000..11_000).for_each(|seed| tally.compare_any(seed, 8));
    println!("{tally:?}");
}

/// A's foo is accepted by the first acceptor only, and all three have promised B, who need not hear of that: what is in flight
/// already may be late for ever.
#[test]
fn promises_on_their_way_need_not_arrive() {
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
