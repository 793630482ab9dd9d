//! Search goals.

use super::canonical::contention;
use crate::check::{Property, judge};
use crate::protocol::{Node, Setup, Value};
use crate::sim::{World, fingerprint_of};

/// A search goal. The search ends at the first state that satisfies any of its goals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// A property is violated.
    Breaks(Property),
    /// This value is chosen; `None` matches any value.
    Chosen(Option<Value>),
    /// Work is outstanding, and no sequence of deliveries, local steps and timeouts completes any of it. That
    /// continuation has no budget, and no faults, restarts or new requests.
    Stuck,
    /// A fair cycle in which nothing is chosen. In a result, it holds the step at which the cycle starts; the rest of
    /// the run is one iteration.
    Livelock(Option<u32>),
}

impl Goal {
    /// Parses a property's key, `chosen`, `chosen VALUE`, `stuck`, `livelock`, or `livelock STEPS`.
    pub fn parse(text: &str) -> Option<Goal> {
        match text.split_once(' ') {
            Some(("chosen", value)) => Some(Goal::Chosen(Some(Value::new(value)))),
            Some(("livelock", begin)) => begin.parse().ok().map(|begin| Goal::Livelock(Some(begin))),
            Some(_) => None,
            None if text == "chosen" => Some(Goal::Chosen(None)),
            None if text == "stuck" => Some(Goal::Stuck),
            None if text == "livelock" => Some(Goal::Livelock(None)),
            None => Property::named(text).map(Goal::Breaks),
        }
    }

    /// Formats the goal for [`Goal::parse`].
    pub fn write(&self) -> String {
        match self {
            Goal::Breaks(property) => property.key().to_owned(),
            Goal::Chosen(None) => "chosen".to_owned(),
            Goal::Chosen(Some(value)) => format!("chosen {value}"),
            Goal::Stuck => "stuck".to_owned(),
            Goal::Livelock(None) => "livelock".to_owned(),
            Goal::Livelock(Some(begin)) => format!("livelock {begin}"),
        }
    }

    /// Whether the goal applies to a cluster. A search for an inapplicable goal would pass vacuously.
    pub fn fits(&self, setup: &Setup) -> bool {
        match self {
            Goal::Breaks(property) => property.applies_to(setup),
            Goal::Chosen(_) => setup.quorums().is_some(),
            Goal::Stuck => true,
            Goal::Livelock(_) => contention(setup).is_some(),
        }
    }

    /// Whether one search can look for all these goals. A livelock search looks for nothing else.
    #[doc(hidden)]
    pub fn can_be_combined(goals: &[Goal]) -> bool {
        let is_loop = |goal: &Goal| matches!(goal, Goal::Livelock(_));
        goals.iter().all(is_loop) || !goals.iter().any(is_loop)
    }

    /// Whether the goal depends only on the ledger.
    pub(in crate::check) fn is_ledger_only(&self) -> bool {
        match self {
            Goal::Chosen(_) => true,
            #[cfg(feature = "full")]
            Goal::Breaks(
                Property::ElectionSafety | Property::LeaderCompleteness | Property::StateMachineSafety,
            ) => true,
            Goal::Breaks(property) => matches!(
                property,
                Property::Agreement
                    | Property::Consistency
                    | Property::Immutability
                    | Property::Validity
                    | Property::LearnedIsChosen
                    | Property::ExecutedIsChosen
                    | Property::PromisesKept
                    | Property::OneValue
                    | Property::SafeProposals
                    | Property::SameDecision
                    | Property::ClientsAgree
                    | Property::SlotAgreement
                    | Property::Linearizable
            ),
            Goal::Stuck | Goal::Livelock(_) => false,
        }
    }

    /// Whether the goal depends only on the ledger, on which nodes are down and on each node's [`Self::view`]. Other
    /// goals concern future steps, so they depend on every message in flight.
    pub(in crate::check) fn is_safety(&self) -> bool {
        !matches!(self, Goal::Stuck | Goal::Livelock(_) | Goal::Breaks(Property::NonBlocking))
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
            #[cfg(feature = "full")]
            Goal::Breaks(Property::CodeRuns) => node.script().is_some_and(|it| it.error().is_some()).into(),
            #[cfg(feature = "full")]
            Goal::Breaks(Property::ExecutedOnce) => fingerprint_of(&node.executed()),
            #[cfg(feature = "full")]
            Goal::Breaks(Property::LeaderAppendOnly | Property::LogMatching) => {
                crate::check::protocols::raft::properties::view(node)
            }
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
