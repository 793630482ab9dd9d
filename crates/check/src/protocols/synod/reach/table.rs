//! A table of last votes, and its text form: `1:x - 3:y`.

use protocol::Value;
use std::fmt;

/// The last proposal that an acceptor accepted.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LastVote {
    /// The ballot, from 1.
    pub ballot: u32,
    /// The accepted value.
    pub value: Value,
}

/// Each acceptor's last vote, if it has one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoteTable(pub(super) Vec<Option<LastVote>>);

/// An error in parsing or searching a table.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReachError {
    /// A cell cannot be parsed.
    #[error("invalid cell {0:?}: write BALLOT:VALUE or -")]
    Cell(String),
    /// There are too few or too many cells.
    #[error("a table has 1 to 9 acceptors, not {0}")]
    Acceptors(usize),
    /// The text ends with one comma or semicolon, which may or may not stand for another cell.
    #[error("the table ends with a separator: remove it, or add -")]
    TrailingSeparator,
    /// Some ballots are written round.server, and others are plain numbers.
    #[error("write all ballots as round.server, or none")]
    MixedBallots,
    /// The search exceeds [`VoteTable::STATES_MAX`].
    #[error("the table needs too large a search")]
    TooHard,
    /// A table of logs has too many slots, or too high a ballot.
    #[error("logs have at most 9 slots, and ballots up to 999")]
    LogTooLarge,
}

impl VoteTable {
    /// The highest ballot allowed in a table.
    pub const BALLOT_MAX: u32 = 100_000;
    /// The most intermediate tables that a search may visit.
    pub const STATES_MAX: u32 = 100_000;

    pub fn of(votes: Vec<Option<LastVote>>) -> Self {
        VoteTable(votes)
    }

    /// The votes, by acceptor.
    pub fn votes(&self) -> &[Option<LastVote>] {
        &self.0
    }

    /// Every smallest majority, with the vote whose value a new proposer must send after its promises.
    pub fn quorums(&self) -> Vec<(Vec<usize>, Option<&LastVote>)> {
        let count = self.0.len();
        let subsets = (0..1_u32 << count)
            .map(|bits| (0..count).filter(|index| bits >> index & 1 == 1).collect::<Vec<_>>());
        let mut quorums: Vec<_> = subsets
            .filter(|members| members.len() == count / 2 + 1)
            .map(|members| {
                let highest = members.iter().filter_map(|&index| self.0[index].as_ref()).max();
                (members, highest)
            })
            .collect();
        quorums.sort();
        quorums
    }
}

impl fmt::Display for LastVote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.ballot, self.value)
    }
}

impl fmt::Display for VoteTable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let cells = self.0.iter().map(|vote| vote.as_ref().map_or("-".to_owned(), LastVote::to_string));
        f.write_str(&cells.collect::<Vec<_>>().join(" "))
    }
}
