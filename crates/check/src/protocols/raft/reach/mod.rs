//! "Can these Raft logs occur?", who can be elected with them, and which entries are safe.
//!
//! A leader appends no no-op, an `AppendEntries` call carries any number of entries, and later terms may have passed.

#[cfg(test)]
mod cross_checks;
mod obstacle;
mod prefixes;
mod problems;
mod reasons;
mod search;
mod table;
#[cfg(test)]
mod tests;
mod tree;
mod witness;

pub(crate) use obstacle::Obstacle;
pub use problems::raft_problems;
pub use search::{Reign, TooHard};
pub use table::TermTable;
pub use witness::{leave_in_office, prefer_as_last_leader, witness};

use protocol::raft::Term;
use search::{Repair, Search};
use tree::Tree;

impl TermTable {
    /// Returns the leaders that bring about the logs, or the obstacle. The search spends the budget.
    pub fn plan(&self, budget: &mut u32) -> Result<Result<Vec<Reign>, Obstacle>, TooHard> {
        let tree = match Tree::of(self) {
            Ok(tree) => tree,
            Err(obstacle) => return Ok(Err(obstacle)),
        };
        let Some(plan) = Search::new(&tree, Repair::Partial).plan(budget)? else {
            return self.failing_election(budget).map(Err);
        };
        // A run in which no repair stops halfway suits a cluster with any batch size.
        let simpler = Search::new(&tree, Repair::Whole).plan(budget).ok().flatten();
        Ok(Ok(simpler.unwrap_or(plan)))
    }

    /// Finds the lowest term whose entries cannot be added to those of the earlier terms.
    fn failing_election(&self, budget: &mut u32) -> Result<Obstacle, TooHard> {
        for term in self.terms() {
            let tree = Tree::of(&self.up_to(term)).expect("prefixes of consistent logs are consistent");
            if Search::new(&tree, Repair::Partial).plan(budget)?.is_none() {
                return Ok(Obstacle::Election(term));
            }
        }
        unreachable!("the last term gives the whole table")
    }

    /// Returns the entries that every future leader will have if earlier leaders do nothing more. The logs must be reachable.
    pub fn safe_entries(&self, budget: &mut u32) -> Result<Vec<Term>, TooHard> {
        let tree = Tree::of(self).expect("reachable logs are consistent");
        Ok(tree.terms(Search::new(&tree, Repair::Partial).safe_prefix(budget)?))
    }
}
