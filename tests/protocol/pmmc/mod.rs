//! Paxos Made Moderately Complex.

mod broken;
mod office;
mod progress;
mod recovery;
mod rules;
mod safety;
mod schedules;
mod steps;
mod stuck;
