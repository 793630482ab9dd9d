//! What the search says of each rule that is switched off, as it does on the page after one click: the shortest run that goes
//! wrong, or that there is none. Each proposer may prepare as often as the experiment allows, and nothing stopped the search.

use paxoscope::check::{Experiment, Finder, Goal, Outcome, judge, properties};
use paxoscope::sim::World;
use std::rc::Rc;

fn start(experiment: &Experiment) -> World {
    World::new(Rc::new(experiment.setup().expect("a cluster")))
}

#[test]
fn every_switch_has_its_shortest_counterexample_or_none() {
    for experiment in Experiment::all().filter(|it| it.construction == "synod") {
        let key = experiment.key;
        let root = start(experiment);
        let goals: Vec<Goal> = match experiment.breaks {
            Some(_) => experiment.goal().into_iter().collect(),
            // What is harmless breaks no property at all.
            None => properties(root.setup()).iter().copied().map(Goal::Breaks).collect(),
        };
        assert!(Finder::is_reduced(&root, &experiment.bounds(), &goals), "{key} would take long");
        match Finder::new(root, experiment.bounds(), goals).run().0 {
            Outcome::Found(_, events) => {
                let damage = experiment.breaks.unwrap_or_else(|| panic!("{key} is harmless: {events:?}"));
                assert_eq!(events.len(), damage.steps as usize, "{key}: {events:?}");
                let mut world = start(experiment);
                for event in &events {
                    world.apply(event).expect("it can happen");
                }
                assert!(!judge(damage.property, &world).holds(), "{key}");
            }
            Outcome::Complete => assert_eq!(experiment.breaks, None, "{key}"),
            Outcome::Stopped(limit) => panic!("{key}: {limit:?}"),
        }
    }
}
