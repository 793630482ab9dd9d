//! Sets of logs. Every log in the search is a prefix of one in the table, so a set needs one bit per prefix.

/// A prefix, numbered so that a higher one is more up-to-date.
pub(super) type Prefix = usize;

pub(super) const EMPTY_LOG: Prefix = 0;

/// A set of prefixes. The derived order serves only for sorting; it is not inclusion.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Prefixes(u128);

impl Prefixes {
    pub const CAPACITY: usize = u128::BITS as usize;
    pub const NONE: Self = Self(0);
    pub const ALL: Self = Self(u128::MAX);

    pub fn only(prefix: Prefix) -> Self {
        Self(1 << prefix)
    }

    /// The prefixes that are at most as up-to-date as this one.
    pub fn at_most(prefix: Prefix) -> Self {
        Self((2 << prefix) - 1)
    }

    /// The prefixes that are at least as up-to-date as this one.
    pub fn at_least(prefix: Prefix) -> Self {
        Self(u128::MAX << prefix)
    }

    pub fn with(self, prefix: Prefix) -> Self {
        self.union(Self::only(prefix))
    }

    pub fn without(self, prefix: Prefix) -> Self {
        self.difference(Self::only(prefix))
    }

    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    pub fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    pub fn difference(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    pub fn contains(self, prefix: Prefix) -> bool {
        (self.0 >> prefix) & 1 == 1
    }

    pub fn is_subset(self, other: Self) -> bool {
        self.difference(other).is_empty()
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// The least up-to-date member. The set must not be empty.
    pub fn lowest(self) -> Prefix {
        self.0.trailing_zeros() as usize
    }

    /// The most up-to-date member.
    pub fn highest(self) -> Option<Prefix> {
        self.iter().next_back()
    }

    /// The members in ascending order.
    pub fn iter(self) -> impl DoubleEndedIterator<Item = Prefix> {
        let end = Self::CAPACITY - self.0.leading_zeros() as usize;
        (0..end).filter(move |&prefix| self.contains(prefix))
    }
}
