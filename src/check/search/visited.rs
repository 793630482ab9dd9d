//! A set of words: what a search has seen.

use super::packed::PackedState;

/// A set of words by open addressing: a word stands where its hash says, or behind.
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
    /// Adds a word; whether it is new.
    #[inline]
    pub fn insert(&mut self, word: W) -> bool {
        if word == W::ZERO {
            // Nought stands for an empty place.
            return !std::mem::replace(&mut self.has_zero, true);
        }
        // Fuller than three quarters, it would be slow.
        if (self.len + 1) * 4 > self.slots.len() * 3 {
            self.grow();
        }
        let is_new = place(&mut self.slots, word);
        self.len += usize::from(is_new);
        is_new
    }

    /// Brings the places of these words into the cache. Nothing waits for what is read here, so they come side by side; where
    /// words are added one by one, each would wait for the one before.
    #[inline]
    pub fn approach(&self, words: impl Iterator<Item = W>) {
        let mask = self.slots.len() - 1;
        std::hint::black_box(words.filter(|word| self.slots[home(*word, mask)] == W::ZERO).count());
    }

    /// Adds these words, and notes those that are new.
    pub fn insert_all(&mut self, words: &[W], new: &mut Vec<W>) {
        self.approach(words.iter().copied());
        new.extend(words.iter().copied().filter(|&word| self.insert(word)));
    }

    /// Takes all words out, and keeps the place for as many.
    pub fn clear(&mut self) {
        self.slots.fill(W::ZERO);
        (self.len, self.has_zero) = (0, false);
    }

    /// How many words it has.
    pub fn len(&self) -> usize {
        self.len + usize::from(self.has_zero)
    }

    /// How many bytes it takes.
    pub fn bytes(&self) -> usize {
        self.slots.capacity() * size_of::<W>()
    }

    #[cold]
    fn grow(&mut self) {
        let mut larger = vec![W::ZERO; self.slots.len() * 2];
        for &word in self.slots.iter().filter(|word| **word != W::ZERO) {
            place(&mut larger, word);
        }
        self.slots = larger;
    }
}

/// Where a word stands if nothing else does.
#[inline]
fn home<W: PackedState>(word: W, mask: usize) -> usize {
    usize::try_from(word.spread() >> 32).unwrap_or(0) & mask
}

#[inline]
fn place<W: PackedState>(slots: &mut [W], word: W) -> bool {
    let mask = slots.len() - 1;
    let mut at = home(word, mask);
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
