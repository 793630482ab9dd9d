//! Lines up two lists, so that what they share stands side by side.

use similar::DiffTag;
use similar::algorithms::{Capture, Replace, lcs};
use std::hash::Hash;

/// An element of the old list, of the new one or of both, by its indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aligned {
    Old(usize),
    New(usize),
    Both(usize, usize),
}

/// Aligns two lists along their longest common subsequence. Where they differ, the old elements come first.
pub fn align<T: Eq + Hash>(old: &[T], new: &[T]) -> Vec<Aligned> {
    let mut edits = Replace::new(Capture::new());
    let Ok(()) = lcs::diff(&mut edits, old, 0..old.len(), new, 0..new.len());
    let mut rows = Vec::new();
    for edit in edits.into_inner().into_ops() {
        match edit.as_tag_tuple() {
            (DiffTag::Equal, old, new) => rows.extend(old.zip(new).map(|(old, new)| Aligned::Both(old, new))),
            (_, old, new) => rows.extend(old.map(Aligned::Old).chain(new.map(Aligned::New))),
        }
    }
    rows
}
