//! The description of an experiment that switches off one rule.

use super::property::Property;
use protocol::Setup;
use sim::History;

/// A rule change and its consequence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Experiment {
    /// The experiment's key in URLs and in the text catalogue.
    pub key: &'static str,
    /// The protocol's key.
    pub construction: &'static str,
    /// The keys and values that override the default cluster.
    pub settings: &'static [(&'static str, &'static str)],
    /// Whether all proposers use plain integer ballots starting at 1, so that their ballots collide.
    pub shares_numbers: bool,
    /// The event limits needed to find the violation.
    pub trouble: Trouble,
    /// The violation, or `None` if the change is harmless.
    pub breaks: Option<Damage>,
}

/// The violation that the search finds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Damage {
    /// The violated property.
    pub property: Property,
    /// The length of the shortest counterexample, verified by `tests/check/experiments.rs` and
    /// `tests/check/pmmc_experiments.rs`.
    pub steps: u32,
}

/// Limits on events. Messages may always be left in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// The maximum total number of prepares, across all proposers.
    pub proposals: u32,
    /// The maximum number of crashes, each followed by at most one restart.
    pub crashes: u32,
    /// The maximum number of duplicated messages.
    pub duplicates: u32,
}

/// A protocol's experiments.
pub struct Experiments {
    pub list: &'static [Experiment],
    pub openings: &'static [Opening],
    /// Returns the cluster that an experiment's settings change, if it is not the protocol's default.
    pub cluster: fn(&Experiment) -> Option<Setup>,
    /// Returns the property that a harmless change is checked against, or `None` for all properties.
    pub property: fn(&Experiment) -> Option<Property>,
}

impl Experiments {
    pub const NONE: Self = Experiments { list: &[], openings: &[], cluster: |_| None, property: |_| None };
}

/// The prepared first steps of an experiment whose violation lies too deep to be searched from the start.
pub struct Opening {
    /// The experiment's key.
    pub experiment: &'static str,
    /// The number of timeouts that the search needs after the opening.
    pub timers: u8,
    pub play: fn(&mut History),
}

impl Trouble {
    pub(crate) const fn proposals(proposals: u32) -> Self {
        Trouble { proposals, crashes: 0, duplicates: 0 }
    }

    pub(crate) const fn crashing(proposals: u32) -> Self {
        Trouble { proposals, crashes: 1, duplicates: 0 }
    }
}
