//! The names of terminologies in links and files.

use text::Terms;

/// A table of names and their values.
pub(super) type Table<T, const N: usize> = [(&'static str, T); N];

/// The terminologies. Links encode each by its index, so the order must never change.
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
