//! What the search says of each rule of Paxos Made Moderately Complex that is switched off, as it does on the page after one
//! click, in clusters as small as show it: two replicas whose commands compete for the first slot.

use paxoscope::check::{
    Bounds, Damage, Experiment, Finder, Goal, LOG_EXPERIMENTS, Outcome, Search, judge, properties,
};
use paxoscope::sim::World;
use paxoscope::text::has;
use std::rc::Rc;

fn start(experiment: &Experiment) -> World {
    let setup = experiment.setup().expect("settings that it has");
    setup.cluster().validate().expect("a sound cluster");
    World::new(Rc::new(setup))
}

/// What the page looks for, within the same bounds but for the length of a run.
fn search(experiment: &Experiment) -> (Outcome, u64) {
    let world = start(experiment);
    let all = || properties(world.setup()).iter().copied().map(Goal::Breaks).collect();
    let goals = experiment.goal().map_or_else(all, |goal| vec![goal]);
    let (outcome, progress) = Finder::new(world, Bounds { depth: 100, ..experiment.bounds() }, goals).run();
    (outcome, progress.states)
}

#[test]
fn every_unsafe_switch_has_its_shortest_counterexample() {
    let damages = LOG_EXPERIMENTS.iter().filter_map(|experiment| Some((experiment, experiment.breaks?)));
    for (experiment, Damage { property, steps }) in damages {
        let key = experiment.key;
        let (Outcome::Found(_, events), _) = search(experiment) else { panic!("{key}: nothing") };
        assert_eq!(events.len(), steps as usize, "{key}: {events:?}");
        let mut world = start(experiment);
        for event in &events {
            world.apply(event).expect("it can happen");
        }
        assert!(!judge(property, &world).holds());
    }
}

/// And the rules as they are: all schedules, to the end, within the memory that the page gives a search.
#[test]
fn harmless_switches_and_the_rules_themselves_break_nothing() {
    let usual = Experiment {
        settings: &[("clients", "0"), ("application", "none"), ("acceptors", "1")],
        breaks: None,
        ..LOG_EXPERIMENTS[0]
    };
    for experiment in LOG_EXPERIMENTS.iter().filter(|experiment| experiment.breaks.is_none()).chain([&usual])
    {
        assert_eq!(search(experiment).0, Outcome::Complete, "{}", experiment.key);
        let worlds = match experiment.key {
            "every-slot" => 1_957_199,
            // Too large without reduction.
            "log-read-all" => continue,
            "log-collect" => 4_866,
            _ => 132_972,
        };
        let root = start(experiment);
        let goals = properties(root.setup()).iter().copied().map(Goal::Breaks).collect();
        let (outcome, progress) = Search::new(root, experiment.bounds(), goals).run();
        assert_eq!((outcome, progress.states), (Outcome::Complete, worlds), "{}", experiment.key);
    }
}

/// In the cluster in which leaders fail that take over the wrong pvalue, no schedule makes those fail that take over the right
/// one.
#[test]
fn three_leaders_and_three_acceptors_keep_their_slots_while_the_rules_hold() {
    let wrong = Experiment::named("first-pvalue").expect("it is there");
    let settings = &[("clients", "0"), ("application", "none"), ("leaders", "3")];
    let right = Experiment { settings, breaks: None, ..*wrong };
    assert_eq!(search(&right), (Outcome::Complete, 54_600));
}

#[test]
fn every_one_is_explained() {
    for experiment in &LOG_EXPERIMENTS {
        for key in [experiment.name_key(), experiment.why_key(), experiment.source_key()] {
            assert!(has(&key), "{key}");
        }
    }
}
