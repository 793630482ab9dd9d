//! "Can this state happen?": whether single-decree Paxos can leave the acceptors with given last votes.

#[cfg(test)]
mod cross_checks;
mod obstacle;
mod problems;
pub(crate) mod parse;
pub(crate) mod search;
mod table;
pub mod witness;

pub use obstacle::{Impossibility, Obstacle};
pub use problems::problem_sheet;
pub use table::{LastVote, ReachError, VoteTable};

use sim::History;

/// Whether a [`VoteTable`] is reachable, with a witness or an obstacle.
pub enum Reachability {
    /// This run reaches the table. It has been replayed on the simulator, and its last proposer has not acted yet.
    Reachable(Box<History>),
    /// No run leads to the table.
    Unreachable(Obstacle),
}

/// Decides whether a table is reachable. Quorums are majorities, and any ballot from 1 up may have been used.
pub fn reach(table: &VoteTable) -> Result<Reachability, ReachError> {
    let target = search::Target::with_majorities(table.votes().to_vec());
    Ok(match search::plan(&target)? {
        Ok(plan) => Reachability::Reachable(Box::new(witness::run_for_table(table, &target, &plan))),
        Err(obstacle) => Reachability::Unreachable(obstacle),
    })
}
