//! The protocol-specific parts of the checker, with one folder per protocol.

pub(crate) mod attempts;
pub(crate) mod bank;
pub(crate) mod commit;
pub(crate) mod election;
pub(crate) mod ladder;
pub(crate) mod pmmc;
pub(crate) mod questions;
pub(crate) mod raft;
mod script;
pub(crate) mod synod;

use super::interface::checks::Checks;
use super::{Property, Verdict};
use protocol::{Node, Setup};
use sim::World;

pub fn checks(setup: &Setup) -> Checks<'_> {
    match setup {
        Setup::Synod(config) => synod::checks(config),
        Setup::Attempt(config) => attempts::checks(config),
        Setup::Commit(config) => commit::checks(config),
        Setup::Election(config) => election::checks(config),
        Setup::Bank(config) => bank::checks(config),
        Setup::Ladder(config) => ladder::checks(config),
        Setup::Pmmc(config) => pmmc::checks(config),
        Setup::Script(config) => script::checks(config),
        Setup::Raft(config) => raft::checks(config),
    }
}

/// Evaluates a property that belongs to a particular protocol.
pub(super) fn judge(property: Property, world: &World) -> Verdict {
    match property {
        Property::SameDecision => commit::properties::same_decision(world.ledger()),
        Property::UnanimousCommit => commit::properties::unanimous_commit(world),
        Property::NonBlocking => commit::properties::non_blocking(world),
        Property::Linearizable => pmmc::linearizability::judge(world),
        Property::ExecutedOnce => ladder::textbook::executed_once(world),
        _ if raft::properties::ALL.contains(&property) => raft::properties::judge(property, world),
        _ => unreachable!("no protocol evaluates {property:?}"),
    }
}

/// Returns a fingerprint of the node state that such a property reads, if it reads only a part.
pub(super) fn view(property: Property, node: &Node) -> Option<u64> {
    match property {
        Property::CodeRuns => return Some(node.script().is_some_and(|node| node.error().is_some()).into()),
        Property::ExecutedOnce => return Some(sim::fingerprint_of(&node.executed())),
        Property::LeaderAppendOnly | Property::LogMatching => return Some(raft::properties::view(node)),
        _ => {}
    }
    None
}
