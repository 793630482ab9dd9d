//! Search goals.

use super::property::Property;
use protocol::Value;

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

    /// Whether one search can look for all these goals. A livelock search looks for nothing else.
    pub fn can_be_combined(goals: &[Goal]) -> bool {
        let is_loop = |goal: &Goal| matches!(goal, Goal::Livelock(_));
        goals.iter().all(is_loop) || !goals.iter().any(is_loop)
    }

    /// Whether the goal depends only on the ledger.
    pub(crate) fn is_ledger_only(&self) -> bool {
        match self {
            Goal::Chosen(_)
            | Goal::Breaks(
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
    pub(crate) fn is_safety(&self) -> bool {
        !matches!(self, Goal::Stuck | Goal::Livelock(_) | Goal::Breaks(Property::NonBlocking))
    }
}
