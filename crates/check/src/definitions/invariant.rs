//! Internal invariants of the protocols.

use super::property::Property;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

/// A condition that a correct implementation maintains at every step.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    IntoStaticStr,
    VariantArray,
    Serialize,
    Deserialize,
    strum::VariantNames,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Invariant {
    /// The command in an executed slot never changes.
    ExecutedIsFinal,
    /// An acceptor's promised ballot never decreases.
    PromiseOnlyGrows,
    /// Each request is a distinct command, and a replica executes each decided command exactly once.
    ExactlyOnce,
    /// In three-phase commit, no operational node is still READY after a commit, or in PRECOMMIT after an abort.
    AdjacentStates,
    /// All proposals in one ballot have the same value.
    OneValuePerBallot,
    /// A promise reports the acceptor's last vote.
    PromiseReportsVote,
    /// An acceptor casts no vote below its promise.
    NoVoteBelowPromise,
    /// A replica proposes a slot only to the configuration that the chosen log gives it.
    KnownConfiguration,
}

impl Invariant {
    /// Returns every invariant.
    pub fn all() -> impl Iterator<Item = Invariant> {
        Self::VARIANTS.iter().copied()
    }

    /// The invariant's key in the text catalogue, after `invariant-`.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The property whose proof relies on this invariant.
    pub fn supports(self) -> Property {
        match self {
            Invariant::ExecutedIsFinal => Property::ServersAgree,
            Invariant::PromiseOnlyGrows => Property::PromisesKept,
            Invariant::OneValuePerBallot | Invariant::PromiseReportsVote | Invariant::NoVoteBelowPromise => {
                Property::Agreement
            }
            Invariant::KnownConfiguration => Property::SlotAgreement,
            Invariant::ExactlyOnce => Property::Linearizable,
            Invariant::AdjacentStates => Property::SameDecision,
        }
    }
}
