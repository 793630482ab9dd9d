//! The simulator: network, schedules and history.

mod causality;
mod network;
mod refusals;
mod replay;
mod schedules;
mod transpose;
mod tree;
