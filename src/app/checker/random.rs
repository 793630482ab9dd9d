//! Describes a random search and its result, for the page and the command.

use super::finding::label;
use super::preset::cluster_words;
use crate::check::{Goal, RandomSearch, Violation};
use crate::protocol::Setup;
use crate::text::{grouped, say};

/// The clusters and faults that a random search covers.
pub fn random_search_words(clusters: &[Setup]) -> String {
    let mut names = Vec::new();
    // Clusters that differ only in their commands have the same description.
    for name in clusters.iter().map(cluster_words) {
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

/// Says that this many runs found nothing, and that this is no proof.
pub fn random_pass_words(runs: u64) -> String {
    say("random-pass", &[("runs", grouped(runs).into())])
}

/// Names what a random search found, and on which cluster.
pub fn random_failure_words(violation: &Violation, setup: &Setup) -> String {
    let cluster = say("random-found", &[("cluster", cluster_words(setup).into())]);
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
