//! The simulator: network, schedules and history.

mod causality;
mod measurement;
mod network;
mod refusals;
mod replay;
mod schedules;
mod timed;
mod transpose;
mod tree;
