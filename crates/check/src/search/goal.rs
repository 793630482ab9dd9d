//! Evaluates goals during a search.

use crate::{Goal, Property, checks, judge, protocols};
use protocol::{Node, Setup};
use sim::{World, fingerprint_of};

impl Goal {
    /// Whether the goal applies to a cluster. A search for an inapplicable goal would pass vacuously.
    pub fn fits(&self, setup: &Setup) -> bool {
        match self {
            Goal::Breaks(property) => property.applies_to(setup),
            Goal::Chosen(_) => setup.quorums().is_some(),
            Goal::Stuck => true,
            Goal::Livelock(_) => checks(setup).livelock.is_ok(),
        }
    }

    /// Returns a fingerprint of the node state that a safety goal depends on.
    pub(super) fn view(&self, node: &Node) -> u64 {
        match self {
            Goal::Breaks(Property::OneLeader) => node.leads().into(),
            Goal::Breaks(Property::Durability) => node.accepted().is_some().into(),
            // A replica's balance follows from the commands that it has executed.
            Goal::Breaks(Property::SameState | Property::ServersAgree | Property::LogsAgree) => {
                fingerprint_of(&node.executed())
            }
            Goal::Breaks(Property::UnanimousCommit) => 0,
            Goal::Breaks(property) if let Some(view) = protocols::view(*property, node) => view,
            // Execution stays visible, because coverage counts it.
            _ if self.is_ledger_only() => fingerprint_of(&node.executed()),
            // Any other goal may read everything.
            _ => fingerprint_of(node),
        }
    }

    /// Like [`Self::is_reached`], but always false for the goals that need a search of their own.
    pub(super) fn holds_in(&self, world: &World) -> bool {
        match self {
            Goal::Breaks(property) => judge(*property, world).is_violated(),
            Goal::Chosen(None) => world.ledger().all_chosen().next().is_some(),
            Goal::Chosen(Some(value)) => {
                world.ledger().all_chosen().any(|proposal| proposal.value.as_str() == value.as_str())
            }
            Goal::Stuck | Goal::Livelock(_) => false,
        }
    }
}
