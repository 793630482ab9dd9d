//! The set of visited states.

use super::packed::PackedState;

/// A set of packed states using open addressing with linear probing.
pub struct VisitedSet<W> {
    slots: Vec<W>,
    len: usize,
    has_zero: bool,
}

impl<W: PackedState> Default for VisitedSet<W> {
    fn default() -> Self {
        VisitedSet { slots: vec![W::ZERO; 1 << 10], len: 0, has_zero: false }
    }
}

impl<W: PackedState> VisitedSet<W> {
    /// Inserts a state and returns whether it is new.
    #[inline]
    pub fn insert(&mut self, word: W) -> bool {
        if word == W::ZERO {
            // Zero marks an empty slot.
            return !std::mem::replace(&mut self.has_zero, true);
        }
        // Probing slows down above a load factor of three quarters.
        if (self.len + 1) * 4 > self.slots.len() * 3 {
            self.grow();
        }
        let is_new = insert_into(&mut self.slots, word);
        self.len += usize::from(is_new);
        is_new
    }

    /// Whether the state is in the set.
    pub(super) fn contains(&self, word: W) -> bool {
        if word == W::ZERO {
            return self.has_zero;
        }
        let mask = self.slots.len() - 1;
        let probes = (home_slot(word, mask)..).map(|at| self.slots[at & mask]);
        probes.take_while(|slot| *slot != W::ZERO).any(|slot| slot == word)
    }

    /// Prefetches the slots for these states. The loads are independent, so their cache misses overlap, unlike those of
    /// successive insertions.
    #[inline]
    pub fn approach(&self, words: impl Iterator<Item = W>) {
        let mask = self.slots.len() - 1;
        std::hint::black_box(words.filter(|word| self.slots[home_slot(*word, mask)] == W::ZERO).count());
    }

    /// Inserts these states and appends the unseen ones to `new`.
    pub fn insert_all(&mut self, words: &[W], new: &mut Vec<W>) {
        self.approach(words.iter().copied());
        new.extend(words.iter().copied().filter(|&word| self.insert(word)));
    }

    /// Empties the set, keeping its capacity.
    pub fn clear(&mut self) {
        self.slots.fill(W::ZERO);
        (self.len, self.has_zero) = (0, false);
    }

    /// The number of states.
    pub fn len(&self) -> usize {
        self.len + usize::from(self.has_zero)
    }

    /// Memory use in bytes.
    pub fn bytes(&self) -> usize {
        self.slots.capacity() * size_of::<W>()
    }

    #[cold]
    fn grow(&mut self) {
        let mut larger = vec![W::ZERO; self.slots.len() * 2];
        for &word in self.slots.iter().filter(|word| **word != W::ZERO) {
            insert_into(&mut larger, word);
        }
        self.slots = larger;
    }
}

/// Returns the first slot to probe.
#[inline]
fn home_slot<W: PackedState>(word: W, mask: usize) -> usize {
    usize::try_from(word.spread() >> 32).unwrap_or(0) & mask
}

#[inline]
fn insert_into<W: PackedState>(slots: &mut [W], word: W) -> bool {
    let mask = slots.len() - 1;
    let mut at = home_slot(word, mask);
    loop {
        let slot = slots[at];
        if slot == W::ZERO {
            slots[at] = word;
            return true;
        }
        if slot == word {
            return false;
        }
        at = (at + 1) & mask;
    }
}
