//! The ways in which a run leaves its protocol's rules or failure model. Only a run without any is covered by the proof.

use super::caveats::unsafe_reasons;
use crate::rule_name;
use protocol::{Bug, ConfigWarning, NodeId};
use sim::{BallotLog, History};
use std::mem::discriminant;
use text::say;

#[derive(Clone, Debug)]
pub(crate) enum Departure {
    /// A rule is off, or two quorums need not intersect. The text says which.
    Setting(String),
    /// Two proposers have used one ballot, or are set up to.
    SharedBallots,
    /// A node that relies on stable storage has lost it.
    LostDisk(NodeId),
    /// A grant has ended before the lease that relies on it.
    EarlyExpiry,
    /// A deliberate bug has taken effect.
    Bug(Bug),
}

impl Departure {
    /// Whether both are the same kind of departure, even if the details of a bug differ.
    pub fn is_like(&self, other: &Departure) -> bool {
        match (self, other) {
            (Departure::Setting(one), Departure::Setting(other)) => one == other,
            (Departure::LostDisk(one), Departure::LostDisk(other)) => one == other,
            (Departure::Bug(one), Departure::Bug(other)) => discriminant(one) == discriminant(other),
            (Departure::SharedBallots, Departure::SharedBallots)
            | (Departure::EarlyExpiry, Departure::EarlyExpiry) => true,
            _ => false,
        }
    }
}

/// Lists the departures of a run up to its cursor.
pub(crate) fn departures(run: &History) -> Vec<Departure> {
    let setup = run.world().setup();
    let warnings = setup.cluster().validate().unwrap_or_default();
    let mut settings = unsafe_reasons(setup);
    // Helwer's fourth attempt is Paxos without adoption, so that is no change to its usual settings.
    if settings.is_empty() && warnings.contains(&ConfigWarning::NoAdoption) {
        settings.extend(rule_name(setup, "adoption").map(|rule| say("unsafe-off", &[("rule", rule.into())])));
    }
    let settings = settings.into_iter().map(Departure::Setting);
    let shares_ballots = warnings.contains(&ConfigWarning::NumbersNotUnique) || has_shared_ballot(run);
    let ballots = shares_ballots.then_some(Departure::SharedBallots);
    let bugs = run.reports().flat_map(|(_, report)| &report.bugs).copied().map(Departure::Bug);
    let disks = run.lost_disks().iter().map(Departure::LostDisk);
    let clocks = run.world().early_expiry().map(|_| Departure::EarlyExpiry);
    settings.chain(ballots).chain(disks).chain(clocks).chain(bugs).collect()
}

pub(crate) fn is_within_model(run: &History) -> bool {
    departures(run).is_empty()
}

fn has_shared_ballot(run: &History) -> bool {
    let mut ballots = BallotLog::default();
    run.steps().any(|(position, step)| ballots.record(step, &run.at(position).world).is_some())
}
