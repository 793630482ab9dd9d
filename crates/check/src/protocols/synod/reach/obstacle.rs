//! Why a table of votes is unreachable.

use super::table::LastVote;

/// The impossible vote with the lowest ballot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Obstacle {
    /// The index of the acceptor.
    pub acceptor: usize,
    /// The reason why the vote is impossible.
    pub cause: Impossibility,
}

/// The reason why a vote is impossible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Impossibility {
    /// The acceptor with this index has another value in the same ballot.
    SameBallot(usize),
    /// A majority shows this lower vote for another value.
    AlreadyChosen(LastVote),
    /// In every run of the lower ballots, no majority's promises allow the value.
    NoQuorum,
}
