//! "Can this state happen?": whether single-decree Paxos can leave the acceptors with given last votes.

#[cfg(feature = "cross-checks")]
pub(crate) mod cross_checks;
mod problems;
pub(crate) mod parse;
pub(crate) mod search;
mod table;
pub(crate) mod witness;

pub use problems::problem_sheet;
pub use table::{LastVote, ReachError, VoteTable};

use crate::sim::History;

/// Whether a [`VoteTable`] is reachable, with a witness or an obstacle.
#[non_exhaustive]
pub enum Reachability {
    /// This run reaches the table. It has been replayed on the simulator, and its last proposer has not acted yet.
    Reachable(Box<History>),
    /// No run leads to the table.
    Unreachable(Obstacle),
}

/// The impossible vote with the lowest ballot.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Obstacle {
    /// The index of the acceptor.
    pub acceptor: usize,
    /// The reason why the vote is impossible.
    pub cause: Impossibility,
}

/// The reason why a vote is impossible.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Impossibility {
    /// The acceptor with this index has another value in the same ballot.
    SameBallot(usize),
    /// A majority shows this lower vote for another value.
    AlreadyChosen(LastVote),
    /// In every run of the lower ballots, no majority's promises allow the value.
    NoQuorum,
}

/// Decides whether a table is reachable. Quorums are majorities, and any ballot from 1 up may have been used.
pub fn reach(table: &VoteTable) -> Result<Reachability, ReachError> {
    let target = search::Target::with_majorities(table.votes().to_vec());
    Ok(match search::plan(&target)? {
        Ok(plan) => Reachability::Reachable(Box::new(witness::run_for_table(table, &target, &plan))),
        Err(obstacle) => Reachability::Unreachable(obstacle),
    })
}
