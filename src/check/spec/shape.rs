//! How a state of the specification is packed into a word.
//!
//! Everything in a state follows from which messages were sent, and of those from few bits:
//!
//! - an acceptor answers (1b) at most once in a ballot, and what it reports is the vote (2b) of the highest ballot below, for
//!   after its answer it votes in no ballot below any more: one bit;
//! - it votes in a ballot for the one value that was proposed there: one bit;
//! - a ballot has begun (1a) or not: one bit; and one value was proposed in it (2a), or none.
//!
//! `maxBal` is the highest ballot in which an acceptor has answered or voted, `maxVBal` that in which it voted.

use crate::protocol::Setup;

/// The constants of the specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Constants {
    /// How many acceptors there are.
    pub acceptors: u32,
    /// How many values.
    pub values: u32,
    /// How many ballots: 0, 1, and so on.
    pub ballots: u32,
}

/// Why constants can't be searched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConstantsError {
    /// There is none of this.
    #[error("the number of {0} must be at least 1")]
    Nothing(&'static str),
    /// There are more of this than can be searched, which are so many.
    #[error("the number of {0} must be at most {1}")]
    Crowded(&'static str, u32),
    /// A state has so many bits, and at most 128 can be stored.
    #[error("a state needs {0} bits; the limit is 128")]
    TooLarge(u64),
}

impl Constants {
    /// The largest number of acceptors: a set of them is a number of 32 bits.
    pub const ACCEPTORS_MAX: u32 = u32::BITS - 1;
    /// The largest number of values: each that may be proposed is a step of its own, and all steps from a state are held at once.
    pub const VALUES_MAX: u32 = 1_000_000;

    /// As many acceptors as a cluster has, a value for each proposer, and a ballot: two of each at least, since with fewer there
    /// is nothing to disagree about.
    pub fn of(setup: &Setup) -> Self {
        let proposers = u32::try_from(setup.proposers().count()).unwrap_or(u32::MAX).max(2);
        let acceptors = setup.quorums().map_or(0, |quorums| quorums.voters.len()).max(2);
        Constants { acceptors, values: proposers, ballots: proposers }
    }

    /// Checks that the specification has these constants and states fit.
    pub fn check(&self) -> Result<(), ConstantsError> {
        let all = [("acceptors", self.acceptors), ("values", self.values), ("ballots", self.ballots)];
        if let Some((name, _)) = all.into_iter().find(|(_, count)| *count == 0) {
            return Err(ConstantsError::Nothing(name));
        }
        let most = [Self::ACCEPTORS_MAX, Self::VALUES_MAX];
        if let Some(((name, _), most)) = all.into_iter().zip(most).find(|((_, count), most)| count > most) {
            return Err(ConstantsError::Crowded(name, most));
        }
        if self.bits() > 128 { Err(ConstantsError::TooLarge(self.bits())) } else { Ok(()) }
    }

    /// How many bits a state has: more than a `u32` counts, if there are too many ballots.
    pub fn bits(&self) -> u64 {
        let of_ballot = u64::from(self.acceptors) * 2 + 1 + u64::from(self.value_bits());
        u64::from(self.ballots) * of_ballot
    }

    /// How many acceptors make a quorum: a majority.
    pub fn quorum(&self) -> u32 {
        self.acceptors / 2 + 1
    }

    /// An acceptor's bits: for each ballot whether it has answered, then whether it has voted.
    pub(super) fn column_bits(&self) -> u32 {
        2 * self.ballots
    }

    /// Enough for every value, and for none.
    pub(super) fn value_bits(&self) -> u32 {
        u32::BITS - self.values.leading_zeros()
    }

    /// Where the bits of an acceptor begin.
    pub(super) fn column(&self, acceptor: u32) -> u32 {
        acceptor * self.column_bits()
    }

    /// Where the bits begin that say which ballots have begun.
    pub(super) fn begun(&self) -> u32 {
        self.acceptors * self.column_bits()
    }

    /// Where the bits begin that say which value was proposed in a ballot, from 1.
    pub(super) fn value(&self, ballot: u32) -> u32 {
        self.begun() + self.ballots + ballot * self.value_bits()
    }
}
