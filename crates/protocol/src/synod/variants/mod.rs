//! Departures from Paxos that the [`Switches`](super::Switches) turn on. Most are deliberate bugs; a few are harmless.
//!
//! Every input passes through here. Unless a switch applies, it is forwarded to the correct rule in [`super::acceptor`],
//! [`super::proposer`] or [`super::learner`].

pub(super) mod acceptor;
pub(super) mod learner;
pub(super) mod proposer;

use super::{Config, Learns};
use std::borrow::Cow;

/// Bug: learning from one vote. Returns the configuration to use when counting votes.
fn for_learning(config: &Config) -> Cow<'_, Config> {
    match config.switches.learns {
        Learns::Quorum => Cow::Borrowed(config),
        Learns::FirstVote => Cow::Owned(Config { accept_quorum: Some(1), ..config.clone() }),
    }
}
