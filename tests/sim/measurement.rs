//! Many timed runs, and the figures that summarize them.

use app::{Route, RouteError};
use paxoscope::scene::measurement::{conditions, remarks, rows};
use paxoscope::share::{LinkError, parse_cluster, parse_measurement, timing_error_words, write_measurement};
use paxoscope::sim::{Distribution, History, Measurement, NetworkPreset, Outcome, Schedule, Time, World};

fn example(name: &str, variants: &[&str]) -> Measurement {
    let example = Measurement::named(name).expect("an example");
    let changed = |settings: &&str| example.timings[0].changed(example.setup(), settings).expect("a timing");
    example.with_timings(variants.iter().map(changed).collect()).expect("the timings fit")
}

/// Plays a measurement with one timing.
fn measure(measurement: &Measurement, runs: u32) -> (Vec<Outcome>, Distribution) {
    let mut results = [Distribution::default()];
    let outcomes = (0..runs).flat_map(|_| measurement.add_runs(&mut results)).collect();
    let [distribution] = results;
    (outcomes, distribution)
}

#[test]
fn percentiles_count_unfinished_runs_as_the_slowest() {
    let measurement = example("duel", &["retry: fixed"]);
    let (outcomes, distribution) = measure(&measurement, 40);
    let mut times: Vec<Option<Time>> = outcomes.iter().map(|outcome| outcome.time).collect();
    times.sort_by_key(|time| time.unwrap_or(Time::MAX));
    let unfinished = times.iter().filter(|time| time.is_none()).count();
    assert!((1..40).contains(&unfinished), "some duels end, and some do not");
    assert_eq!(distribution.unfinished() as usize, unfinished);
    for (percent, rank) in [(1, 1), (50, 20), (51, 21), (99, 40), (100, 40)] {
        assert_eq!(distribution.percentile(percent).map(|sample| sample.time), Some(times[rank - 1]));
    }
    let row = rows(&measurement, &[distribution]).remove(0);
    assert_eq!([row.slowest.text, row.mean], ["unfinished", "–"]);
}

#[test]
fn every_point_of_a_curve_replays_to_its_time() {
    let measurement = example("duel", &["retry: random, backoff: 10"]);
    for sample in measure(&measurement, 30).1.samples() {
        let beginning = measurement.beginning(&measurement.timings[0].with_seed(sample.seed));
        let mut world = World::clone(beginning.world());
        let mut chosen = 0;
        while chosen == 0 {
            let event = Schedule::InOrder.next(&world).expect("an event is due");
            chosen = world.apply(&event).expect("the event is enabled").chosen;
        }
        assert_eq!(world.time(), sample.time);
    }
}

#[test]
fn election_is_timed_from_the_crash() {
    let measurement = example("election", &["delays: 10, timeouts: 900; S2 200, crashes: S1 30"]);
    let (outcomes, distribution) = measure(&measurement, 2);
    assert_eq!(distribution.mean(), Some(Time::ms(200 + 20 - 30)));
    assert_eq!(outcomes.iter().map(|outcome| outcome.seed).collect::<Vec<_>>(), [1, 2]);
}

#[test]
fn measurement_survives_its_address() {
    for name in Measurement::names() {
        let measurement = example(name, &["loss: 2.5%", "delays: 0.5..7, seed: 9", "retry: exponential"]);
        assert_eq!(parse_measurement(&write_measurement(&measurement)), Ok(measurement));
    }
}

#[test]
fn address_keeps_the_steps_before_the_clock_and_the_default_limit() {
    for name in Measurement::names() {
        let setup = Measurement::named(name).expect("an example").setup().clone();
        let mut history = History::new(setup);
        let plain = Measurement::of(&history).expect("the protocol can be timed");
        for _ in 0..3 {
            let event = Schedule::InOrder.next(history.world()).expect("an event is enabled");
            history.act(&event).expect("the event is enabled");
        }
        let measurement = Measurement::of(&history).expect("the protocol can be timed");
        assert_ne!(measurement, plain);
        assert_eq!(parse_measurement(&write_measurement(&measurement)), Ok(measurement));
    }
}

#[test]
fn truncated_address_is_reported_as_damaged() {
    let code = write_measurement(&example("duel", &["loss: 5%"]));
    for length in 1..code.len() {
        let location = format!("#/simulate/{}", &code[..length]).parse::<Route>();
        assert_eq!(location, Err(RouteError::Link(LinkError::Damaged)));
    }
}

#[test]
fn conditions_name_changed_rules_and_the_first_steps() {
    let mut history = History::new(parse_cluster("promises=none").expect("a cluster").into());
    history.act(&Schedule::InOrder.next(history.world()).expect("a first step")).expect("it is enabled");
    let text = conditions(&Measurement::of(&history).expect("Paxos can be timed"));
    assert!(text.contains("Keep promises"), "{text}");
    assert!(text.contains("Every run begins with the same step."), "{text}");
}

#[test]
fn presets_are_labelled_by_name() {
    let duel = example("duel", &["retry: random"]);
    let timings = [NetworkPreset::Continents, NetworkPreset::Lossy]
        .map(|preset| duel.timings[0].on(preset, duel.setup()));
    let rows = rows(&duel.with_timings(timings.into()).expect("the timings fit"), &[]);
    assert_eq!([&rows[0].label, &rows[1].label], ["Three continents", "Lossy network"]);
}

#[test]
fn comma_in_a_number_is_reported_with_that_number() {
    let duel = example("duel", &["retry: random"]);
    for (key, value) in [("delays", "1,5"), ("timeouts", "1,500"), ("loss", "2,5%"), ("backoff", "10, 20")] {
        let error =
            duel.timings[0].changed(duel.setup(), &format!("{key}: {value}, seed: 2")).expect_err(value);
        let message = timing_error_words(&error);
        assert!(message.starts_with(&format!("\"{value}\" is not a")), "{message}");
    }
}

/// Plays 20 runs of each variant of a protocol's usual timing.
fn compared(protocol: &str, variants: &[&str]) -> (Vec<Distribution>, String) {
    let usual =
        Measurement::of(&History::new(crate::common::cases::setup(protocol).into())).expect("a clock");
    let changed = |settings: &&str| usual.timings[0].changed(usual.setup(), settings).expect("a timing");
    let measurement = usual.with_timings(variants.iter().map(changed).collect()).expect("the timings fit");
    let mut results = vec![Distribution::default(); variants.len()];
    (0..20).for_each(|_| drop(measurement.add_runs(&mut results)));
    let remarks = remarks(&measurement, &results).join(" ");
    (results, remarks)
}

#[test]
fn row_does_not_depend_on_its_neighbours() {
    for (protocol, variants) in [
        ("textbook-multi-paxos", ["crashes: S1 100", "crashes: none"]),
        ("synod", ["retry: fixed", "timeouts: 500"]),
    ] {
        let alone = variants.map(|variant| compared(protocol, &[variant]).0.remove(0));
        assert_eq!(compared(protocol, &variants).0, alone);
    }
}

#[test]
fn runs_with_nothing_to_measure_are_counted_apart() {
    let (results, remarks) = compared("raft", &["crashes: S1 1000", "crashes: leader 1000"]);
    assert!((1..20).contains(&results[0].measured()) && remarks.contains("the leader did not crash"));
    assert_eq!(results[1].measured(), 20);
    assert!(results.iter().all(|row| row.mean() > Some(Time::ms(75))));
    for (protocol, crash) in [("synod", "crashes: A1 5000"), ("textbook-multi-paxos", "crashes: S2 5000")] {
        assert!(compared(protocol, &[crash]).1.contains("Nothing to measure in 20 runs"), "{protocol}");
    }
}

#[test]
fn unfinished_runs_name_their_limit() {
    for (protocol, settings, limit) in [
        ("synod", "retry: fixed", "limit of 900 ms"),
        ("synod", "starts: none", "nothing left to happen"),
        ("raft", "delays: 3600 s", "1,000 messages in flight"),
    ] {
        let (_, remarks) = compared(protocol, &[settings]);
        assert!(remarks.contains(limit), "{remarks}");
    }
}
