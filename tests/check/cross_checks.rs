//! Runs the tests of `src/check/cross_checks.rs`.

use crate::common::source::files;

macro_rules! cross_checks {
    ($($(#[$attribute:meta])* $name:ident,)*) => {
        const NAMES: &[&str] = &[$(stringify!($name)),*];
        $(
            #[test]
            $(#[$attribute])*
            fn $name() {
                paxoscope::check::cross_checks::$name();
            }
        )*
    };
}

cross_checks! {
    interned_search_matches_plain_state_counts_in_ci,
    log_search_agrees_with_unpruned_enumeration_in_ci,
    vote_search_agrees_with_unpruned_enumeration_in_ci,
    reduction_preserves_distances_for_every_preset_in_ci,
    reduction_preserves_distances_with_faults_and_mid_run_in_ci,
    reduction_preserves_distances_with_changed_rules_in_ci,
    reduction_preserves_distances_for_every_pmmc_option,
    unsafe_experiments_yield_shortest_counterexamples_in_ci,
    reduced_search_finds_shortest_one_leader_violation,
    raft_verdicts_match_the_enumeration_in_ci,
    #[ignore = "slow; `cargo xtask test --full` runs it"]
    raft_verdicts_match_the_enumeration_of_larger_tables,
    safe_entries_are_those_of_all_later_leaders_in_ci,
}

#[test]
fn every_cross_check_is_listed() {
    let sources = files(&["src"], &["/cross_checks.rs"]);
    let defined: usize = sources.iter().map(|file| file.text.matches("\npub fn ").count()).sum();
    assert_eq!(defined, NAMES.len());
}
