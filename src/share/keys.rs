//! The names of cluster options and events in URLs and files.

use crate::protocol::Numbering;
use crate::protocol::synod::{Adoption, Learning, Rejections};
use crate::text::Terms;

/// A table of names and their values.
pub(super) type Table<T, const N: usize> = [(&'static str, T); N];

/// The ballot numbering schemes.
pub(super) const NUMBERS: Table<Numbering, 2> = [("pairs", Numbering::Pairs), ("plain", Numbering::Plain)];

/// The ways in which an acceptor can respond to a request that it rejects.
pub(super) const REJECTIONS: Table<Rejections, 2> =
    [("silent", Rejections::Silent), ("answered", Rejections::Answered)];

/// The ways in which learners are notified.
pub(super) const LEARNING: Table<Learning, 2> =
    [("direct", Learning::Direct), ("proposer", Learning::ViaProposer)];

/// The rules for selecting the value that a proposer proposes.
pub(super) const ADOPTION: Table<Adoption, 4> = [
    ("highest", Adoption::Highest),
    ("own", Adoption::Own),
    ("first", Adoption::First),
    ("most-frequent", Adoption::MostFrequent),
];

/// The terminologies.
pub(super) const TERMS: Table<Terms, 6> = [
    ("standard", Terms::Standard),
    ("marshall", Terms::Marshall),
    ("javed", Terms::Javed),
    ("helwer", Terms::Helwer),
    ("meling", Terms::Meling),
    ("krishnamurthy", Terms::Krishnamurthy),
];

/// Returns a value's index in the table, which is its code in links, and its name.
pub(super) fn index_and_name<T: PartialEq, const N: usize>(
    table: &Table<T, N>,
    value: &T,
) -> (usize, &'static str) {
    let index = table.iter().position(|(_, other)| other == value).expect("every variant is in its table");
    (index, table[index].0)
}

/// Looks up a value by name.
pub(super) fn named<T: Copy, const N: usize>(table: &Table<T, N>, name: &str) -> Option<T> {
    table.iter().find(|(other, _)| *other == name).map(|(_, value)| *value)
}
