//! The actions of the specification on packed states.

use super::shape::Constants;
use crate::search::PackedState;

/// A step of the specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// A ballot starts.
    Phase1a {
        /// The new ballot.
        ballot: u32,
    },
    /// An acceptor promises a ballot.
    Phase1b {
        /// The acceptor's index.
        acceptor: u32,
        /// The promised ballot.
        ballot: u32,
    },
    /// A value is proposed.
    Phase2a {
        /// The proposal's ballot.
        ballot: u32,
        /// The value's index, from 0.
        value: u32,
    },
    /// An acceptor votes for a ballot's proposal.
    Phase2b {
        /// The acceptor's index.
        acceptor: u32,
        /// The ballot of the vote.
        ballot: u32,
    },
}

/// A change to the specification that shows why a rule is needed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Broken {
    /// The unmodified specification.
    #[default]
    Nothing,
    /// Phase 2a proposes any value, whatever the quorum reports.
    FreeChoice,
    /// Half of the acceptors form a quorum, so quorums need not intersect.
    HalfQuorums,
    /// Explicit quorum sizes instead of majorities.
    Quorums {
        /// The phase 1 quorum size.
        promise: u32,
        /// The phase 2 quorum size.
        accept: u32,
    },
    /// Phase 2b ignores the acceptor's promise.
    VotesBelowPromise,
}

impl Broken {
    /// The named bugs. Quorum sizes are set separately.
    pub const ALL: [(&'static str, Broken); 3] = [
        ("free-choice", Broken::FreeChoice),
        ("half-quorums", Broken::HalfQuorums),
        ("votes-below-promise", Broken::VotesBelowPromise),
    ];

    /// Returns the phase 1 and phase 2 quorum sizes.
    pub(super) fn quorum_sizes(self, constants: &Constants) -> (u32, u32) {
        match self {
            Broken::HalfQuorums => [(constants.acceptors / 2).max(1); 2].into(),
            Broken::Quorums { promise, accept } => (promise, accept),
            _ => [constants.quorum(); 2].into(),
        }
    }
}

/// The specification's next-state relation on packed states.
#[derive(Clone, Debug)]
pub struct Steps {
    constants: Constants,
    broken: Broken,
    /// The minimal phase 1 quorums, each as a bit set of acceptors.
    quorums: Vec<u32>,
    /// The number of votes needed to choose a value.
    votes: usize,
}

impl Steps {
    /// Creates the next-state relation. The constants must have passed [`Constants::check`].
    pub fn new(constants: Constants, broken: Broken) -> Self {
        let (size, votes) = broken.quorum_sizes(&constants);
        let sets = 0..1_u32 << constants.acceptors;
        let quorums = sets.filter(|set| set.count_ones() == size).collect();
        Steps { constants, broken, quorums, votes: votes as usize }
    }

    /// Calls `visit` with every enabled action and its successor, once per witness, to match TLC's counts.
    #[inline]
    pub fn each<W: PackedState>(&self, state: W, mut visit: impl FnMut(Action, W)) {
        let c = &self.constants;
        let begun = low_bits(state >> c.begun(), c.ballots);
        let proposed = self.proposed(state);
        for ballot in members(mask(c.ballots) & !begun) {
            visit(Action::Phase1a { ballot }, state | W::ONE << (c.begun() + ballot));
        }
        for acceptor in 0..c.acceptors {
            let [promises, voted] = self.column(state, acceptor);
            let highest = (promises | voted).bit_width();
            for ballot in members(begun & bits_from(highest)) {
                visit(Action::Phase1b { acceptor, ballot }, state | W::ONE << (c.column(acceptor) + ballot));
            }
            // An acceptor votes only in ballots at or above its highest promise or vote.
            let open = if self.broken == Broken::VotesBelowPromise { 0 } else { highest.saturating_sub(1) };
            for ballot in members(proposed & bits_from(open)) {
                let next = state | W::ONE << (c.column(acceptor) + c.ballots + ballot);
                visit(Action::Phase2b { acceptor, ballot }, next);
            }
        }
        for ballot in members(begun & !proposed) {
            self.propose(state, ballot, &mut visit);
        }
    }

    fn propose<W: PackedState>(&self, state: W, ballot: u32, visit: &mut impl FnMut(Action, W)) {
        let c = &self.constants;
        let promised = (0..c.acceptors)
            .filter(|&acceptor| self.column(state, acceptor)[0] >> ballot & 1 == 1)
            .fold(0, |set, acceptor| set | 1 << acceptor);
        let next = |value: u32| state | W::from(value + 1) << c.value(ballot);
        for &quorum in self.quorums.iter().filter(|&&quorum| quorum & !promised == 0) {
            let votes_of = |acceptor: u32| self.column(state, acceptor)[1] & mask(ballot);
            let votes = members(quorum).fold(0, |votes, acceptor| votes | votes_of(acceptor));
            let highest = votes.bit_width();
            if highest == 0 || self.broken == Broken::FreeChoice {
                (0..c.values).for_each(|value| visit(Action::Phase2a { ballot, value }, next(value)));
                continue;
            }
            let value = self.value(state, highest - 1) - 1;
            // Each member that reports this ballot is a witness.
            for _ in members(quorum).filter(|&acceptor| votes_of(acceptor) >> (highest - 1) & 1 == 1) {
                visit(Action::Phase2a { ballot, value }, next(value));
            }
        }
    }

    /// Returns the bit sets of the ballots in which an acceptor has promised and voted.
    #[inline]
    fn column<W: PackedState>(&self, state: W, acceptor: u32) -> [u32; 2] {
        let c = &self.constants;
        let column = state >> c.column(acceptor);
        [low_bits(column, c.ballots), low_bits(column >> c.ballots, c.ballots)]
    }

    /// Returns the value proposed in a ballot, numbered from 1, or 0 if there is none.
    #[inline]
    fn value<W: PackedState>(&self, state: W, ballot: u32) -> u32 {
        low_bits(state >> self.constants.value(ballot), self.constants.value_bits())
    }

    /// Returns the bit set of ballots with a proposed value.
    #[inline]
    fn proposed<W: PackedState>(&self, state: W) -> u32 {
        let is_proposed = |ballot: &u32| self.value(state, *ballot) != 0;
        (0..self.constants.ballots).filter(is_proposed).fold(0, |set, ballot| set | 1 << ballot)
    }

    /// Whether two different values are chosen.
    pub fn is_inconsistent<W: PackedState>(&self, state: W) -> bool {
        let c = &self.constants;
        let mut first = 0;
        // Only ballots with a proposed value can have votes.
        for ballot in members(self.proposed(state)) {
            let votes = (0..c.acceptors).filter(|&a| self.column(state, a)[1] >> ballot & 1 == 1).count();
            if votes >= self.votes {
                let value = self.value(state, ballot);
                if first != 0 && value != first {
                    return true;
                }
                first = value;
            }
        }
        false
    }

    /// Returns the canonical representative of a state under permutations of acceptors and values.
    pub fn canonical<W: PackedState>(&self, state: W) -> W {
        let c = &self.constants;
        let mut columns: Vec<[u32; 2]> = (0..c.acceptors).map(|a| self.column(state, a)).collect();
        columns.sort_unstable();
        let begun = W::from(low_bits(state >> c.begun(), c.ballots)) << c.begun();
        let columns = columns.into_iter().zip(0..).fold(begun, |word, ([promises, voted], a)| {
            word | (W::from(promises) | W::from(voted) << c.ballots) << c.column(a)
        });
        // Values are renumbered in the order in which ballots propose them.
        let mut names: Vec<u32> = Vec::new();
        members(self.proposed(state)).fold(columns, |word, ballot| {
            let value = self.value(state, ballot);
            let known = names.iter().position(|other| *other == value).unwrap_or_else(|| {
                names.push(value);
                names.len() - 1
            });
            word | W::from(u32::try_from(known).unwrap_or(0) + 1) << c.value(ballot)
        })
    }
}

/// Returns a mask of the lowest `bits` bits.
#[inline]
fn mask(bits: u32) -> u32 {
    !bits_from(bits)
}

/// Returns the bit set of all numbers from `first` upwards.
#[inline]
fn bits_from(first: u32) -> u32 {
    u32::MAX.checked_shl(first).unwrap_or(0)
}

/// Returns the lowest `count` bits of a word, at most 32.
#[inline]
fn low_bits<W: PackedState>(word: W, count: u32) -> u32 {
    word.low() & mask(count)
}

/// Returns the members of a set, in order.
#[inline]
fn members(mut set: u32) -> impl Iterator<Item = u32> {
    std::iter::from_fn(move || {
        let first = set.trailing_zeros();
        set &= set.wrapping_sub(1);
        (first < u32::BITS).then_some(first)
    })
}
