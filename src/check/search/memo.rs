//! A map for memoized search results.

use foldhash::fast::FixedState;
use std::collections::HashMap;

#[derive(Default)]
pub(super) struct Memo(HashMap<u64, u32, FixedState>);

impl Memo {
    #[inline]
    pub(super) fn get(&self, key: u64) -> Option<u32> {
        self.0.get(&key).copied()
    }

    pub(super) fn insert(&mut self, key: u64, value: u32) {
        self.0.insert(key, value);
    }

    /// Memory use in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.0.capacity() * size_of::<(u64, u32)>()
    }
}
