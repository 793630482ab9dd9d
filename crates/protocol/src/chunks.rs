//! Persistent lists. A clone takes constant time, and a modification copies only a path of the underlying tree.

use crate::saturating_u32;

/// A persistent list whose clones share structure, stored as a tree with about `N` children per node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Chunks<T, const N: usize>(rpds::Vector<T>);

impl<T, const N: usize> Default for Chunks<T, N> {
    fn default() -> Self {
        Chunks(rpds::Vector::new_with_bits(u8::try_from(N.max(2).ilog2()).expect("at most 63")))
    }
}

impl<T: Clone, const N: usize> Chunks<T, N> {
    /// The number of entries.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether the list is empty.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The entry at an index.
    pub fn get(&self, index: usize) -> Option<&T> {
        self.0.get(index)
    }

    /// The entry at an index, copied first if it is shared.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        self.0.get_mut(index)
    }

    /// Appends an entry.
    pub fn push(&mut self, entry: T) {
        self.0.push_back_mut(entry);
    }

    /// Keeps only the first entries.
    pub(crate) fn truncate(&mut self, length: usize) {
        while self.len() > length {
            self.0.drop_last_mut();
        }
    }

    /// The entries in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        (0..self.len()).map(|index| &self.0[index])
    }
}

/// A sparse log, indexed by slot. Slots are counted from 1.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Slots<T> {
    entries: Chunks<Option<T>, 16>,
    /// The number of empty slots at the start, which iteration skips.
    vacant: u32,
}

impl<T> Default for Slots<T> {
    fn default() -> Self {
        Slots { entries: Chunks::default(), vacant: 0 }
    }
}

impl<T: Clone> Slots<T> {
    /// Returns the entry in a slot.
    pub fn get(&self, slot: u32) -> Option<&T> {
        self.entries.get((slot as usize).checked_sub(1)?)?.as_ref()
    }

    /// Stores an entry in a slot, replacing any previous entry.
    pub fn set(&mut self, slot: u32, entry: T) {
        let index = slot as usize - 1;
        while self.entries.len() <= index {
            self.entries.push(None);
        }
        if let Some(old) = self.entries.get_mut(index) {
            *old = Some(entry);
        }
        self.skip_vacant(self.vacant.min(slot - 1));
    }

    fn skip_vacant(&mut self, from: u32) {
        self.vacant =
            (from..self.highest()).find(|before| self.get(before + 1).is_some()).unwrap_or(self.highest());
    }

    /// Removes and returns the entry in a slot.
    pub fn take(&mut self, slot: u32) -> Option<T> {
        self.get(slot)?;
        let entry = self.entries.get_mut(slot as usize - 1)?.take();
        self.skip_vacant(self.vacant);
        entry
    }

    /// The highest slot that was ever set, or 0.
    pub fn highest(&self) -> u32 {
        saturating_u32(self.entries.len())
    }

    /// Whether no slot has ever been set.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Returns the first empty slot at or after `slot`.
    pub fn free_from(&self, slot: u32) -> u32 {
        (slot..=self.highest()).find(|&slot| self.get(slot).is_none()).unwrap_or(slot.max(self.highest() + 1))
    }

    /// Iterates over the occupied slots and their entries, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (u32, &T)> {
        let numbered = (self.vacant + 1..=self.highest()).map(|slot| (slot, self.get(slot)));
        numbered.filter_map(|(slot, entry)| Some((slot, entry?)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clone_is_unaffected_by_later_changes() {
        let mut list: Chunks<u32, 4> = Chunks::default();
        (0..10).for_each(|number| list.push(number));
        let before = list.clone();
        *list.get_mut(5).expect("the index is in bounds") = 50;
        list.push(10);
        assert_eq!(before.iter().copied().collect::<Vec<_>>(), (0..10).collect::<Vec<_>>());
        assert_eq!((list.get(5), list.get(10), list.get(11), list.len()), (Some(&50), Some(&10), None, 11));
        assert_eq!((before.len(), before.is_empty(), Chunks::<u32, 4>::default().len()), (10, false, 0));
    }

    #[test]
    fn slots_start_at_one_and_allow_gaps() {
        let mut slots = Slots::default();
        slots.set(3, 'c');
        slots.set(1, 'a');
        assert_eq!((slots.get(0), slots.get(1), slots.get(2), slots.get(4)), (None, Some(&'a'), None, None));
        assert_eq!((slots.highest(), slots.free_from(1), slots.free_from(3)), (3, 2, 4));
        slots.set(3, 'd');
        assert_eq!(slots.iter().collect::<Vec<_>>(), [(1, &'a'), (3, &'d')]);
        assert_eq!((slots.take(1), slots.vacant), (Some('a'), 2));
        slots.set(2, 'b');
        assert_eq!(slots.iter().collect::<Vec<_>>(), [(2, &'b'), (3, &'d')]);
    }
}
