//! What a node would like to know, and the kinds of answer.

use protocol::{Ballot, Proposal, Value};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    /// A proposer or new leader asks what the lower ballots have done.
    Below { ballot: Ballot, slot: Option<u32> },
    /// A node that has cast or heard of a vote asks whether it has won.
    Vote(Proposal),
    /// A node that knows of no vote, or of a quorum, asks whether any value is chosen.
    Any,
    /// Without ballots, a server that holds this command in a slot, and has heard of another, asks which has won.
    Tie { slot: u32, own: Value },
    /// A participant that has voted yes asks what the coordinator has decided.
    Outcome,
}

/// The answer to a [`Question`]. For an outcome, the cases are commit, no decision yet, and abort.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
pub enum Case {
    Chosen,
    /// It is not chosen, but may yet be.
    Open,
    /// It never will be.
    Failed,
}
