//! Runs the page's one-click search for each disabled rule of Paxos Made Moderately Complex. The clusters are minimal:
//! two replicas whose commands compete for the first slot.

use paxoscope::check::{
    Bounds, Damage, Experiment, Finder, Goal, LOG_EXPERIMENTS, Outcome, Search, judge, properties,
};
use paxoscope::sim::World;
use paxoscope::text::has;
use std::rc::Rc;

fn start(experiment: &Experiment) -> World {
    let setup = experiment.setup().expect("valid settings");
    setup.cluster().validate().expect("a valid cluster");
    World::new(Rc::new(setup))
}

/// Runs the page's search with the same bounds, except for the depth.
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
        let (Outcome::Found(_, events), _) = search(experiment) else { panic!("{key}: no counterexample") };
        assert_eq!(events.len(), steps as usize, "{key}: {events:?}");
        let mut world = start(experiment);
        for event in &events {
            world.apply(event).expect("the event is enabled");
        }
        assert!(!judge(property, &world).holds());
    }
}

/// Also covers the unmodified rules. Each search completes within the page's memory limit.
#[test]
fn harmless_switches_and_default_rules_are_safe_in_ci() {
    let usual = Experiment {
        settings: &[("clients", "0"), ("application", "none"), ("acceptors", "1")],
        breaks: None,
        ..LOG_EXPERIMENTS[0]
    };
    for experiment in LOG_EXPERIMENTS.iter().filter(|experiment| experiment.breaks.is_none()).chain([&usual])
    {
        assert_eq!(search(experiment).0, Outcome::Complete, "{}", experiment.key);
        let expected_states = match experiment.key {
            "every-slot" => 1_957_199,
            // Too large without reduction.
            "log-read-all" => continue,
            "log-collect" => 4_866,
            _ => 132_972,
        };
        let root = start(experiment);
        let goals = properties(root.setup()).iter().copied().map(Goal::Breaks).collect();
        let (outcome, progress) = Search::new(root, experiment.bounds(), goals).run();
        assert_eq!((outcome, progress.states), (Outcome::Complete, expected_states), "{}", experiment.key);
    }
}

/// In the cluster where adopting the wrong pvalue fails, adopting the right one is safe in every schedule.
#[test]
fn three_leaders_and_three_acceptors_agree_on_slots() {
    let wrong = Experiment::named("first-pvalue").expect("a known experiment");
    let settings = &[("clients", "0"), ("application", "none"), ("leaders", "3")];
    let right = Experiment { settings, breaks: None, ..*wrong };
    assert_eq!(search(&right), (Outcome::Complete, 54_600));
}

#[test]
fn every_experiment_has_catalogue_texts() {
    for experiment in &LOG_EXPERIMENTS {
        for key in [experiment.name_key(), experiment.why_key(), experiment.source_key()] {
            assert!(has(&key), "{key}");
        }
    }
}
