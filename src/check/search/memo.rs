//! Numbers under keys: what a search has found out already.

use super::packed::PackedState;

/// Numbers under keys, by open addressing: a key stands where its hash says, or behind.
pub(super) struct Memo {
    /// Each key plus one, with what stands under it. Nought stands for an empty place.
    slots: Vec<(u64, u32)>,
    len: usize,
}

impl Default for Memo {
    fn default() -> Self {
        Memo { slots: vec![(0, 0); 1 << 6], len: 0 }
    }
}

impl Memo {
    /// What stands under a key.
    #[inline]
    pub(super) fn get(&self, key: u64) -> Option<u32> {
        let (found, value) = self.slots[self.place(key.wrapping_add(1))];
        (found != 0).then_some(value)
    }

    /// Puts something under a key under which nothing stands yet.
    pub(super) fn insert(&mut self, key: u64, value: u32) {
        // Fuller than half, it would be slow.
        if (self.len + 1) * 2 > self.slots.len() {
            let larger = vec![(0, 0); self.slots.len() * 2];
            for (key, value) in std::mem::replace(&mut self.slots, larger) {
                if key != 0 {
                    let place = self.place(key);
                    self.slots[place] = (key, value);
                }
            }
        }
        let key = key.wrapping_add(1);
        let place = self.place(key);
        self.slots[place] = (key, value);
        self.len += 1;
    }

    /// How many bytes it takes.
    pub(super) fn bytes(&self) -> usize {
        self.slots.capacity() * size_of::<(u64, u32)>()
    }

    /// Where a key stands, or where it would.
    #[inline]
    fn place(&self, key: u64) -> usize {
        let mask = self.slots.len() - 1;
        let mut at = usize::try_from(key.spread() >> 32).unwrap_or(0) & mask;
        while self.slots[at].0 != 0 && self.slots[at].0 != key {
            at = (at + 1) & mask;
        }
        at
    }
}
