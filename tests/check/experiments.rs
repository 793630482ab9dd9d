//! Runs the page's one-click search for each disabled rule of single-decree Paxos. With the experiment's bound on
//! proposals, the search finds the shortest counterexample or completes, and never hits a limit.

use paxoscope::check::{Experiment, Finder, Goal, Outcome, judge, properties};
use paxoscope::sim::World;
use std::rc::Rc;

fn start(experiment: &Experiment) -> World {
    World::new(Rc::new(experiment.setup().expect("a cluster")))
}

#[test]
fn every_experiment_has_the_listed_counterexample_or_none_in_ci() {
    for experiment in Experiment::all().filter(|it| it.construction == "synod") {
        let key = experiment.key;
        let root = start(experiment);
        let goals: Vec<Goal> = match experiment.breaks {
            Some(_) => experiment.goal().into_iter().collect(),
            // A harmless change violates no property.
            None => properties(root.setup()).iter().copied().map(Goal::Breaks).collect(),
        };
        assert!(Finder::is_reduced(&root, &experiment.bounds(), &goals), "{key} needs the slow full search");
        match Finder::new(root, experiment.bounds(), goals).run().0 {
            Outcome::Found(_, events) => {
                let damage = experiment.breaks.unwrap_or_else(|| panic!("{key} is harmless: {events:?}"));
                assert_eq!(events.len(), damage.steps as usize, "{key}: {events:?}");
                let mut world = start(experiment);
                for event in &events {
                    world.apply(event).expect("the event is enabled");
                }
                assert!(!judge(damage.property, &world).holds(), "{key}");
            }
            Outcome::Complete => assert_eq!(experiment.breaks, None, "{key}"),
            Outcome::Stopped(limit) => panic!("{key}: {limit:?}"),
        }
    }
}
