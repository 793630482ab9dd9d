//! Departures from Paxos that a [`Switch`](super::Switch) turns on. Most are deliberate bugs; a few are harmless.
//!
//! Every input passes through here. Unless a switch applies, it goes on to the correct rule in [`super::acceptor`] or
//! [`super::proposer`].

pub(super) mod acceptor;
pub(super) mod proposer;
