//! The simulator: network, schedules and history.

mod causality;
mod clock;
mod measurement;
mod network;
mod refusals;
mod reads;
mod replay;
mod schedules;
pub(crate) mod timed;
mod transpose;
mod tree;
