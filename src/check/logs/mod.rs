//! "Can these logs occur?": whether Multi-Paxos can leave the acceptors with given votes in every slot.
//!
//! The verdict is that of the general protocol, in which leaders are separate from the acceptors and may propose any
//! command for a slot without a report. Servers that lead are more restricted, so a run for them is a bonus.

#[cfg(feature = "cross-checks")]
pub(crate) mod cross_checks;
mod parse;
pub(crate) mod player;
mod problems;
pub(crate) mod search;

pub use parse::LogTable;
pub use problems::log_problems;

use super::protocols::synod::reach::search::{Target, plan_within};
use super::protocols::{ladder, pmmc};
use super::{LastVote, Obstacle, ReachError};
use crate::protocol::Quorums;
use crate::sim::History;
use search::{Leaders, PlannedBallot};

/// The state to reach. Ballots are numbered from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LogTarget {
    /// The votes by slot and acceptor, in ascending order.
    pub slots: Vec<Vec<Vec<LastVote>>>,
    /// The promised ballots, where they are prescribed. 0 means no promise.
    pub promises: Vec<Option<u32>>,
    pub promise_quorum: usize,
    pub accept_quorum: usize,
    /// Whether the acceptors keep every vote, so that none is hidden by a later one.
    pub is_complete: bool,
}

/// The reason why no run leads to some logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LogObstacle {
    /// The slot with this index is impossible on its own.
    Slot(usize, Obstacle),
    /// No single phase 1 allows all the votes of this ballot.
    Ballot(u32),
}

/// A run that reaches a target, with the ballots that it plays.
pub(crate) struct Witness {
    pub run: History,
    pub plan: Vec<PlannedBallot>,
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

    /// Returns ballots of separate leaders that lead to the target, or the obstacle. The search spends the budget.
    pub fn plan(&self, budget: &mut u32) -> Result<Result<Vec<PlannedBallot>, LogObstacle>, ReachError> {
        for slot in 0..self.slots.len() {
            if let Err(obstacle) = plan_within(&self.slot(slot), budget)? {
                return Ok(Err(LogObstacle::Slot(slot, obstacle)));
            }
        }
        let found = search::find(self, Leaders::Separate, budget, |plan| Some(plan.to_vec()))?;
        Ok(found.map_err(LogObstacle::Ballot))
    }
}

/// Decides whether a table is reachable with majority quorums. The run has servers that lead, if there is such a run.
pub(crate) fn reach_logs(table: &LogTable) -> Result<Result<Witness, LogObstacle>, ReachError> {
    let target = table.target();
    Ok(match target.plan(&mut { super::VoteTable::STATES_MAX })? {
        Ok(plan) => Ok(match ladder::witness::for_table(&target) {
            Some(witness) => witness,
            None => Witness { run: pmmc::witness::for_table(&target, &plan), plan },
        }),
        Err(obstacle) => Err(obstacle),
    })
}
