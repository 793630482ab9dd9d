//! Every protocol with every rule setting is either found flawed by the standard check, or listed with the reason why it
//! is safe in `tests/cases/safe-settings.txt`.

use crate::common::cases::{case, setup};
use crate::common::seeds;
use paxoscope::check::{Outcome, Preset, RandomSearch};
use paxoscope::protocol::Setup;
use paxoscope::scene::{erratum_notice, unsafe_rules};
use paxoscope::share::{parse_cluster, write_cluster};
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::collections::{BTreeMap, BTreeSet};

/// The placeholder for a protocol's default settings.
const USUAL: &str = "-";

/// Returns the listed pairs of protocol and setting, with their reasons.
fn entries() -> BTreeMap<(String, String), String> {
    let mut pairs = BTreeMap::new();
    for line in case("safe-settings.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let [protocols, settings, reason] = line.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        assert!(reason.ends_with('.'), "{line}");
        for protocol in protocols.split(' ') {
            let entry = |setting: &str| ((protocol.to_owned(), setting.to_owned()), reason.to_owned());
            pairs.extend(settings.split(' ').map(entry));
        }
    }
    pairs
}

/// Returns the part of the matrix that is listed as safe.
fn listed() -> BTreeSet<(String, String)> {
    let entries = entries();
    matrix().into_iter().filter(|pair| entries.contains_key(pair)).collect()
}

/// Returns the cluster with these settings, if they are valid together.
fn with(protocol: &str, settings: &[&str]) -> Option<Setup> {
    let changes = settings.iter().copied().filter(|setting| *setting != USUAL);
    let query: Vec<&str> = std::iter::once(protocol).chain(changes).collect();
    parse_cluster(&format!("protocol={}", query.join("&"))).ok()
}

/// Pairs every protocol with its defaults, and with each single setting that changes it.
fn matrix() -> Vec<(String, String)> {
    let mut pairs = Vec::new();
    for protocol in Setup::KEYS {
        let usual = setup(protocol);
        let cluster = usual.cluster();
        let keys: BTreeSet<&str> =
            cluster.settings().into_iter().chain(cluster.rules()).map(|it| it.0).collect();
        let settings =
            keys.iter().flat_map(|key| cluster.options(key).iter().map(move |it| format!("{key}={it}")));
        let changes = settings.filter(|setting| with(protocol, &[setting]).is_some_and(|it| it != usual));
        pairs.extend(changes.chain([USUAL.to_owned()]).map(|setting| (protocol.to_owned(), setting)));
    }
    pairs
}

/// Whether the standard check finds a flaw; `None` if it is inconclusive.
fn is_flawed(protocol: &str, setting: &str) -> Option<bool> {
    let change = |cluster: &Setup| match setting {
        USUAL => Ok(cluster.clone()),
        _ => parse_cluster(&format!("{}&{setting}", write_cluster(cluster))),
    };
    let preset = Preset::of(&with(protocol, &[setting]).expect("a cluster"));
    let mut check = preset.clone().adjusted(change).unwrap_or(preset).check().expect("an opening");
    while !check.advance(1_000) {}
    match check.exhaustive().outcome() {
        _ if check.counterexample().is_some() => Some(true),
        Some(Outcome::Found(..)) => Some(true),
        Some(Outcome::Complete) => Some(false),
        _ => None,
    }
}

fn assert_no_violation(setup: &Setup, seed: u64, runs: u64) {
    let roots = RandomSearch::roots(&RandomSearch::clusters(setup));
    let found = RandomSearch::new(roots, &[], seed, runs).run().0;
    let found = found.map(|it| (it.violation, write_cluster(it.root.setup())));
    assert_eq!(found, None, "seed {seed}");
}

#[test]
fn safe_list_names_only_existing_settings() {
    let unknown: Vec<_> =
        entries().into_keys().filter(|(protocol, it)| with(protocol, &[it]).is_none()).collect();
    assert_eq!(unknown, []);
}

/// A flawed protocol needs no notice, also if a setting has led to it.
#[test]
fn notice_names_every_setting_that_makes_a_safe_protocol_flawed() {
    let listed = listed();
    let is_safe = |protocol: &str| listed.contains(&(protocol.to_owned(), USUAL.to_owned()));
    let mut flawed = matrix();
    flawed.retain(|pair| is_safe(&pair.0) && !listed.contains(pair));
    assert!(flawed.len() > 50);
    let lacks_notice = |setup: Setup| is_safe(setup.key()) && unsafe_rules(&setup).is_empty();
    flawed.retain(|(protocol, it)| lacks_notice(with(protocol, &[it]).expect("a cluster")));
    assert_eq!(flawed, []);
}

#[test]
fn notice_is_absent_for_safe_settings() {
    let mut safe = listed();
    safe.retain(|(protocol, it)| !unsafe_rules(&with(protocol, &[it]).expect("a cluster")).is_empty());
    assert_eq!(safe, BTreeSet::new());
}

#[test]
fn every_unlisted_setting_is_found_flawed_in_ci() {
    let listed = listed();
    let unlisted = seeds::cases(matrix().into_iter().filter(|pair| !listed.contains(pair)));
    let verdicts = unlisted.map(|(protocol, setting)| (is_flawed(&protocol, &setting), protocol, setting));
    let missed: Vec<_> = verdicts.filter(|(verdict, ..)| *verdict != Some(true)).collect();
    assert_eq!(missed, []);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn listed_settings_pass_the_standard_check() {
    let mut doubted = listed();
    doubted.retain(|(protocol, setting)| is_flawed(protocol, setting) != Some(false));
    assert_eq!(doubted, BTreeSet::new());
}

#[test]
fn listed_settings_pass_a_random_sample_in_ci() {
    for (protocol, setting) in listed() {
        let runs = seeds::count(if setting == USUAL { 100_000 } else { 10_000 });
        assert_no_violation(&with(&protocol, &[&setting]).expect("a cluster"), seeds::generator(2), runs);
    }
}

#[test]
fn combinations_of_safe_settings_pass_a_random_sample_in_ci() {
    let (mut listed, reasons) = (listed(), entries());
    listed.retain(|pair| !reasons[pair].starts_with("Alone:"));
    let mut rng = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    for (protocol, _) in listed.iter().filter(|(_, setting)| setting == USUAL) {
        let is_correct =
            |setting: &&str| with(protocol, &[setting]).is_some_and(|it| erratum_notice(&it).is_none());
        let safe: Vec<&str> =
            listed.iter().filter(|it| it.0 == *protocol).map(|it| &*it.1).filter(is_correct).collect();
        let sample = seeds::of(0..100);
        // Every sample draws all combinations, so that they are the same ones as in the whole test.
        for combination in 0..100 {
            let chosen: Vec<&str> = safe.iter().copied().filter(|_| rng.random_bool(0.4)).collect();
            if let Some(setup) = with(protocol, &chosen) {
                let seed = rng.random_range(0..1_000);
                if sample.contains(&combination) {
                    assert_no_violation(&setup, seed, 1_500);
                }
            }
        }
    }
}

/// The standard check shows how an inaccurate timeout causes disagreement. The random search uses only accurate
/// timeouts.
#[test]
fn three_phase_commit_with_termination_passes_a_random_sample() {
    assert_no_violation(
        &setup("three-phase-commit&termination=yes"),
        seeds::generator(2),
        seeds::count(400_000),
    );
}

#[test]
fn reused_leader_names_are_found_flawed_in_ci() {
    for protocol in ["all-to-all-learn", "paxos"] {
        assert_eq!(is_flawed(protocol, "leaders=named"), Some(true), "{protocol}");
    }
    assert_ne!(unsafe_rules(&setup("leader-change&leaders=named&execute=learns")), "");
}
