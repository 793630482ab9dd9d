//! The bit layout of a specification state.
//!
//! The sent messages determine the whole state, and they need few bits:
//!
//! - One bit per acceptor and ballot for the promise (1b). An acceptor promises a ballot at most once and never votes
//!   below it afterwards, so the report is always its highest vote in a lower ballot.
//! - One bit per acceptor and ballot for the vote (2b), since a ballot has only one proposed value.
//! - One bit per ballot for whether it has started (1a), and a field for its proposed value (2a), if any.
//!
//! `maxBal` is the highest ballot in which an acceptor has promised or voted; `maxVBal` is the highest in which it has
//! voted.

use protocol::Setup;
use protocol::saturating_u32;

/// The constants of the specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Constants {
    /// The number of acceptors.
    pub acceptors: u32,
    /// The number of values.
    pub values: u32,
    /// The number of ballots, which are numbered from 0.
    pub ballots: u32,
}

/// The reason why a set of constants cannot be searched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConstantsError {
    /// This constant is zero.
    #[error("the number of {0} must be at least 1")]
    Nothing(&'static str),
    /// This constant exceeds the given maximum.
    #[error("the number of {0} must be at most {1}")]
    Crowded(&'static str, u32),
    /// A state has this many bits, and at most 128 can be stored.
    #[error("a state needs {0} bits; the limit is 128")]
    TooLarge(u64),
}

impl Constants {
    /// The maximum number of acceptors. A set of acceptors must fit in a `u32`.
    pub const ACCEPTORS_MAX: u32 = u32::BITS - 1;
    /// The maximum number of values. Each adds a successor, and all successors of a state are held at once.
    pub const VALUES_MAX: u32 = 1_000_000;

    /// Returns the constants for a cluster: its acceptor count, and one value and one ballot per proposer. There are at
    /// least two values and ballots, since fewer cannot conflict.
    pub fn of(setup: &Setup) -> Self {
        let proposers = saturating_u32(setup.proposers().count()).max(2);
        let acceptors = setup.quorums().map_or(0, |quorums| quorums.voters.len()).max(2);
        Constants { acceptors, values: proposers, ballots: proposers }
    }

    /// Checks that the constants are valid and that a state can be packed.
    pub fn check(&self) -> Result<(), ConstantsError> {
        let all = [("acceptors", self.acceptors), ("values", self.values), ("ballots", self.ballots)];
        if let Some((name, _)) = all.into_iter().find(|(_, count)| *count == 0) {
            return Err(ConstantsError::Nothing(name));
        }
        let limit = [Self::ACCEPTORS_MAX, Self::VALUES_MAX];
        if let Some(((name, _), limit)) = all.into_iter().zip(limit).find(|((_, count), limit)| count > limit)
        {
            return Err(ConstantsError::Crowded(name, limit));
        }
        if self.bits() > 128 { Err(ConstantsError::TooLarge(self.bits())) } else { Ok(()) }
    }

    /// The number of bits per state, which can exceed `u32::MAX` with many ballots.
    pub fn bits(&self) -> u64 {
        let bits_per_ballot = u64::from(self.acceptors) * 2 + 1 + u64::from(self.value_bits());
        u64::from(self.ballots) * bits_per_ballot
    }

    /// The size of a majority quorum.
    pub fn quorum(&self) -> u32 {
        self.acceptors / 2 + 1
    }

    /// The number of bits per acceptor: a promise bit for each ballot, followed by a vote bit for each ballot.
    pub(super) fn column_bits(&self) -> u32 {
        2 * self.ballots
    }

    /// The number of bits needed to store any value or the absence of one.
    pub(super) fn value_bits(&self) -> u32 {
        self.values.bit_width()
    }

    /// Returns the offset of an acceptor's bits.
    pub(super) fn column(&self, acceptor: u32) -> u32 {
        acceptor * self.column_bits()
    }

    /// The offset of the bits that mark started ballots.
    pub(super) fn begun(&self) -> u32 {
        self.acceptors * self.column_bits()
    }

    /// Returns the offset of a ballot's proposed value, which is numbered from 1.
    pub(super) fn value(&self, ballot: u32) -> u32 {
        self.begun() + self.ballots + ballot * self.value_bits()
    }
}
