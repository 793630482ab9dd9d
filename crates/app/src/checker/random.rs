//! Describes the ballot search, the random search and their results, for the page and the command.

use super::cluster::describe_cluster;
use check::{BallotSearch, Goal, RandomSearch, Violation};
use protocol::Setup;
use text::Label as _;
use text::{grouped, say};

/// Describes the clusters and faults that a random search covers.
pub fn random_search_words(clusters: &[Setup]) -> String {
    let mut names = Vec::new();
    // Clusters that differ only in their commands have the same description.
    for name in clusters.iter().map(describe_cluster) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    let has_assumptions = clusters.iter().any(RandomSearch::assumes_accurate_timeouts);
    let plan = say(
        if has_assumptions { "random-plan-accurate" } else { "random-plan" },
        &[("clusters", names.join("; ").into())],
    );
    if clusters.iter().any(RandomSearch::checks_progress) {
        format!("{plan} {}", say("random-plan-progress", &[]))
    } else {
        plan
    }
}

/// Describes the clusters that the ballot search covers.
pub(super) fn ballot_search_words(clusters: &[Setup]) -> String {
    let plan = |setup| {
        say(
            "ballots-cluster",
            &[("count", BallotSearch::depth(setup).into()), ("cluster", describe_cluster(setup).into())],
        )
    };
    say("ballots-plan", &[("clusters", clusters.iter().map(plan).collect::<Vec<_>>().join("; ").into())])
}

/// Describes the violation that the ballot search found, and its cluster.
pub fn ballot_failure_words(violation: &Violation, setup: &Setup) -> String {
    failure_words(violation, say("ballots-found", &[("cluster", describe_cluster(setup).into())]))
}

/// Returns the message that this many runs found no violation, and that this is not a proof.
pub fn random_pass_words(runs: u64) -> String {
    say("random-pass", &[("runs", grouped(runs).into())])
}

/// Describes the violation that a random search found, and its cluster.
pub fn random_failure_words(violation: &Violation, setup: &Setup) -> String {
    let key = if *violation == Violation::NoProgress { "random-found-stall" } else { "random-found" };
    failure_words(violation, say(key, &[("cluster", describe_cluster(setup).into())]))
}

fn failure_words(violation: &Violation, cluster: String) -> String {
    match violation {
        Violation::Stall => format!("{} {cluster}", say("ballots-stall", &[])),
        Violation::Goal(Goal::Breaks(property)) => {
            format!("{} {cluster}", say("random-property", &[("property", property.label().into())]))
        }
        Violation::NoProgress => format!("{} {cluster}", say("random-no-progress", &[])),
        Violation::Goal(_) => cluster,
        Violation::Invariant(invariant) => {
            let invariant = invariant.label();
            format!("{} {cluster}", say("random-invariant", &[("invariant", invariant.into())]))
        }
    }
}
