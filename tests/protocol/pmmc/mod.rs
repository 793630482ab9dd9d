//! Paxos Made Moderately Complex.

mod broken;
mod election;
mod progress;
mod recovery;
mod rules;
mod safety;
mod schedules;
mod steps;
mod stuck;
