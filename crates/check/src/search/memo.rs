//! A hash map for memoized search results.

use super::packed::PackedState;

/// An integer map using open addressing with linear probing. With `HashMap`, a large search takes 4% longer.
pub(super) struct Memo {
    /// Pairs of key plus one and value. A zero key marks an empty slot.
    slots: Vec<(u64, u32)>,
    len: usize,
}

impl Default for Memo {
    fn default() -> Self {
        Memo { slots: vec![(0, 0); 1 << 6], len: 0 }
    }
}

impl Memo {
    /// Returns the value for a key.
    #[inline]
    pub(super) fn get(&self, key: u64) -> Option<u32> {
        let (found, value) = self.slots[self.slot_index(key.wrapping_add(1))];
        (found != 0).then_some(value)
    }

    /// Inserts a key, which must not be present.
    pub(super) fn insert(&mut self, key: u64, value: u32) {
        // Probing slows down above a load factor of one half.
        if (self.len + 1) * 2 > self.slots.len() {
            let larger = vec![(0, 0); self.slots.len() * 2];
            for (key, value) in std::mem::replace(&mut self.slots, larger) {
                if key != 0 {
                    let index = self.slot_index(key);
                    self.slots[index] = (key, value);
                }
            }
        }
        let key = key.wrapping_add(1);
        let index = self.slot_index(key);
        self.slots[index] = (key, value);
        self.len += 1;
    }

    /// Memory use in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.slots.capacity() * size_of::<(u64, u32)>()
    }

    /// Returns the slot that holds the key, or the one where it would be inserted.
    #[inline]
    fn slot_index(&self, key: u64) -> usize {
        let mask = self.slots.len() - 1;
        let mut at = usize::try_from(key.spread() >> 32).unwrap_or(0) & mask;
        while self.slots[at].0 != 0 && self.slots[at].0 != key {
            at = (at + 1) & mask;
        }
        at
    }
}
