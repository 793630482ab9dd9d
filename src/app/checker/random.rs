//! Describes a random search and its result, for the page and the command.

use super::finding::label;
use super::preset::describe_cluster;
use crate::check::{Goal, RandomSearch, Violation};
use crate::protocol::Setup;
use crate::text::{grouped, say};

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
    say(
        if has_assumptions { "random-plan-accurate" } else { "random-plan" },
        &[("clusters", names.join("; ").into())],
    )
}

/// Returns the message that this many runs found no violation, and that this is not a proof.
pub fn random_pass_words(runs: u64) -> String {
    say("random-pass", &[("runs", grouped(runs).into())])
}

/// Describes the violation that a random search found, and its cluster.
pub fn random_failure_words(violation: &Violation, setup: &Setup) -> String {
    let cluster = say("random-found", &[("cluster", describe_cluster(setup).into())]);
    match violation {
        Violation::Goal(Goal::Breaks(property)) => {
            format!("{} {cluster}", say("random-property", &[("property", label(*property).into())]))
        }
        Violation::Goal(_) => cluster,
        Violation::Invariant(invariant) => {
            let invariant = say(&format!("invariant-{}", invariant.key()), &[]);
            format!("{} {cluster}", say("random-invariant", &[("invariant", invariant.into())]))
        }
    }
}
