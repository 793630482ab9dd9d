//! What the handlers reported in a step, beyond the rules and messages that a [`Step`](super::Step) has room for.
//!
//! The history keeps a report for each moment, so that views read what happened instead of comparing states. Searches
//! make no reports.

use protocol::{Bug, Observation, Proposal};

/// The report of one step. All of it comes from the node at which the step happened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    pub observations: Vec<Observation>,
    /// The deliberate bugs that took effect.
    pub bugs: Vec<Bug>,
}

impl Report {
    /// The report of a step in which no handler had anything to say.
    pub(super) const EMPTY: &Report = &Report { observations: Vec::new(), bugs: Vec::new() };

    /// The node's votes, each with its slot if the protocol has a log.
    pub fn votes(&self) -> impl DoubleEndedIterator<Item = (Option<u32>, &Proposal)> {
        self.observations.iter().filter_map(|observation| match observation {
            Observation::Accepted(proposal) => Some((None, proposal)),
            Observation::AcceptedIn(slot, proposal) => Some((Some(*slot), proposal)),
            _ => None,
        })
    }
}
