//! Accepted pvalues, indexed by slot from 0. Clones share structure because the history keeps every state and every
//! promise carries the whole set.

use super::Command;
use crate::{Ballot, Proposal, Slots};

/// A ballot and a command accepted for a slot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    /// The ballot on which the command was accepted.
    pub ballot: Ballot,
    /// The accepted command.
    pub command: Command,
}

/// A sparse log indexed by slot from 0, whose oldest entries may be discarded.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Logged<T>(Slots<T>);

impl<T> Default for Logged<T> {
    fn default() -> Self {
        Logged(Slots::default())
    }
}

impl<T: Clone> Logged<T> {
    /// Returns the entry in a slot.
    pub fn get(&self, slot: u32) -> Option<&T> {
        self.0.get(slot + 1)
    }

    /// Stores an entry in a slot, replacing any previous entry.
    pub fn set(&mut self, slot: u32, entry: T) {
        self.0.set(slot + 1, entry);
    }

    /// Removes and returns the entry in a slot.
    pub fn take(&mut self, slot: u32) -> Option<T> {
        self.0.take(slot + 1)
    }

    /// Empties all slots below this one.
    pub fn forget_below(&mut self, slot: u32) {
        for slot in self.0.iter().map(|(slot, _)| slot).take_while(|&held| held <= slot).collect::<Vec<_>>() {
            self.0.take(slot);
        }
    }

    /// Iterates over the occupied slots and their entries, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (u32, &T)> {
        self.0.iter().map(|(slot, entry)| (slot - 1, entry))
    }

    /// The slot after the highest one that was ever set.
    pub fn end(&self) -> u32 {
        self.0.highest()
    }
}

/// Pvalues by slot. Within a slot, they are in the order in which they were accepted.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Pvalues(Logged<Vec<Vote>>);

impl Pvalues {
    /// Adds a pvalue and returns whether it is new. With `keeps_latest`, it replaces the slot's earlier pvalues.
    pub fn insert(&mut self, slot: u32, vote: Vote, keeps_latest: bool) -> bool {
        let mut votes = self.0.get(slot).cloned().unwrap_or_default();
        if votes.contains(&vote) {
            return false;
        }
        if keeps_latest {
            // This also holds for a late pvalue with a lower ballot, which only a faulty acceptor accepts.
            votes.clear();
        }
        votes.push(vote);
        self.0.set(slot, votes);
        true
    }

    /// Iterates over all pvalues, in slot order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (u32, &Vote)> {
        self.0.iter().flat_map(|(slot, votes)| votes.iter().map(move |vote| (slot, vote)))
    }

    /// The most recently accepted proposal for a slot.
    pub fn latest(&self, slot: u32) -> Option<Proposal> {
        let Vote { ballot, command } = self.0.get(slot)?.last()?;
        Some(Proposal { ballot: *ballot, value: command.value.clone() })
    }

    /// `pmax`: the pvalue with the highest ballot for each slot.
    pub fn highest(&self) -> impl Iterator<Item = (u32, &Vote)> {
        self.0.iter().filter_map(|(slot, votes)| Some((slot, votes.iter().max_by_key(|vote| vote.ballot)?)))
    }

    /// Discards the pvalues of slots below this one.
    pub fn forget_below(&mut self, slot: u32) {
        self.0.forget_below(slot);
    }

    /// The number of pvalues.
    pub fn len(&self) -> usize {
        self.iter().count()
    }

    /// Whether there are no pvalues.
    pub fn is_empty(&self) -> bool {
        self.iter().next().is_none()
    }
}
