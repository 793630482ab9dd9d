//! "Can these logs occur?": whether Multi-Paxos can leave the acceptors with given votes in every slot.
//!
//! The verdict is that of the general protocol, in which leaders are separate from the acceptors and may propose any
//! command for a slot without a report. Servers that lead are more restricted, so a run for them is a bonus.

#[cfg(test)]
mod cross_checks;
mod answer;
mod parse;
pub(crate) mod player;
mod problems;
pub mod search;
mod target;

pub use answer::{LogObstacle, Witness};
pub use parse::LogTable;
pub use problems::log_problems;
pub use problems::log_tables;
pub use target::LogTarget;

use super::ReachError;
use super::protocols::synod::reach::search::plan_within;
use super::protocols::{ladder, pmmc};
use search::{Leaders, PlannedBallot};

impl LogTarget {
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
pub fn reach_logs(table: &LogTable) -> Result<Result<Witness, LogObstacle>, ReachError> {
    let target = table.target();
    Ok(match target.plan(&mut { super::VoteTable::STATES_MAX })? {
        Ok(plan) => Ok(match ladder::witness::for_table(&target) {
            Some(witness) => witness,
            None => Witness { run: pmmc::witness::for_table(&target, &plan), plan },
        }),
        Err(obstacle) => Err(obstacle),
    })
}
