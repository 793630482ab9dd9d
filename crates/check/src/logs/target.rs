//! The logs that a search tries to reach.

use crate::{LastVote, Target};
use protocol::Quorums;

/// The state to reach. Ballots are numbered from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogTarget {
    /// The votes by slot and acceptor, in ascending order.
    pub slots: Vec<Vec<Vec<LastVote>>>,
    /// The promised ballots, where they are prescribed. 0 means no promise.
    pub promises: Vec<Option<u32>>,
    pub promise_quorum: usize,
    pub accept_quorum: usize,
    /// Whether the acceptors keep every vote, so that none is hidden by a later one.
    pub is_complete: bool,
}

impl LogTarget {
    pub const SLOTS_MAX: usize = 9;
    pub const BALLOT_MAX: u32 = 999;

    /// Returns a target without votes.
    pub fn new(quorums: Quorums) -> Self {
        LogTarget {
            slots: Vec::new(),
            promises: vec![None; quorums.voters.len() as usize],
            promise_quorum: quorums.promise as usize,
            accept_quorum: quorums.accept as usize,
            is_complete: false,
        }
    }

    /// Adds an acceptor's vote in the slot with this index.
    pub fn add(&mut self, slot: usize, acceptor: usize, vote: LastVote) {
        if self.slots.len() <= slot {
            self.slots.resize(slot + 1, vec![Vec::new(); self.promises.len()]);
        }
        self.slots[slot][acceptor].push(vote);
        self.slots[slot][acceptor].sort();
    }

    /// Returns the last votes in one slot.
    pub fn slot(&self, slot: usize) -> Target {
        Target {
            votes: self.slots[slot].iter().map(|votes| votes.last().cloned()).collect(),
            promises: self.promises.clone(),
            promise_quorum: self.promise_quorum,
            accept_quorum: self.accept_quorum,
        }
    }
}
