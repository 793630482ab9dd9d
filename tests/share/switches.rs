//! A disabled rule stays disabled in addresses, links, files and browser storage.

use crate::common::synod_rules;
use app::Route;
use paxoscope::check::Experiment;
use paxoscope::protocol::Setup;
use paxoscope::share::{Run, parse_file, parse_link, parse_packed, write_file, write_link, write_packed};
use paxoscope::sim::{History, RandomSchedule};
use paxoscope::text::Terms;
use std::rc::Rc;

/// Returns a random run of up to 30 steps in the given cluster.
fn run(setup: &Setup) -> Run {
    let mut history = History::new(Rc::new(setup.clone()));
    let schedule = RandomSchedule::stormy(7);
    for _ in 0..30 {
        let Some(event) = schedule.next(history.world()) else { break };
        history.act(&event).expect("scheduled events are enabled");
    }
    Run::of_line(&history, Terms::usual(setup), None)
}

#[track_caller]
fn assert_round_trips(setup: &Setup) {
    let address = Route::Sandbox(setup.clone()).to_string();
    assert_eq!(address.parse::<Route>(), Ok(Route::Sandbox(setup.clone())), "{address}");
    let run = run(setup);
    assert_eq!(run.setup.as_ref(), setup);
    let link = write_link(&run).expect("the run fits in a link");
    assert_eq!(parse_link(&link).as_ref(), Ok(&run), "{link}");
    assert_eq!(parse_file(&write_file(&run)).as_ref(), Ok(&run));
    assert_eq!(parse_packed(&write_packed(&run)).as_ref(), Ok(&run));
}

/// Covers the adoption rule too, and both cluster layouts.
#[test]
fn every_option_of_every_switch_round_trips() {
    let mut count = 0;
    for key in ["synod", "attempt-4-continued"] {
        let usual = Setup::usual(key).expect("a protocol");
        for (rule, options) in synod_rules() {
            for option in options {
                let mut setup = usual.clone();
                setup.cluster_mut().set(rule, option).expect("a valid option");
                assert_round_trips(&setup);
                count += 1;
            }
        }
    }
    assert_eq!(count, 2 * (4 + 3 + 3 + 2 + 2 + 2 + 2 + 2 + 2 + 3 + 2));
}

#[test]
fn all_switches_round_trip_together() {
    let mut setup = Setup::usual("synod").expect("a protocol");
    for (rule, options) in synod_rules() {
        let last = options.last().expect("an option");
        setup.cluster_mut().set(rule, last).expect("a valid option");
    }
    assert_round_trips(&setup);
}

#[test]
fn every_experiment_round_trips() {
    for experiment in Experiment::all() {
        assert_round_trips(&experiment.setup().expect("valid settings"));
    }
}
