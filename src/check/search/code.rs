//! Worlds as lists of numbers, and those that a search has still to look beyond.

/// A world in numbers, under which [`Interner`](super::interner::Interner) knows what it is made of.
#[derive(Clone, Debug, Default)]
pub(super) struct Code {
    /// The sum of the fingerprints of all its parts.
    pub(super) fingerprint: u64,
    /// What has happened so far.
    pub(super) ledger: u32,
    /// The links that are cut.
    pub(super) cuts: u32,
    /// What of the bounds has been used up.
    pub(super) spent: u32,
    /// The state of each node.
    pub(super) nodes: Vec<u32>,
    /// The messages in flight, oldest first.
    pub(super) messages: Vec<u32>,
}

/// The worlds that a search has found and not yet looked beyond, level by level, each about a hundred bytes in one list.
#[derive(Default)]
pub(super) struct Frontier {
    /// The worlds of the level that is looked beyond now, and where the next of them begins.
    now: Vec<u32>,
    at: usize,
    /// Those of the next level.
    next: Vec<u32>,
    len: usize,
    depth: u32,
}

impl Frontier {
    /// Adds a world to the next level, with its place among all.
    pub(super) fn push(&mut self, index: u32, code: &Code) {
        let messages = u32::try_from(code.messages.len()).unwrap_or(u32::MAX);
        let [low, high] = halves(code.fingerprint);
        self.next.extend([index, low, high, code.ledger, code.cuts, code.spent, messages]);
        self.next.extend_from_slice(&code.nodes);
        self.next.extend_from_slice(&code.messages);
        self.len += 1;
    }

    /// Takes the next world out, as long as there is one, and says its place among all.
    pub(super) fn pop(&mut self, code: &mut Code) -> Option<u32> {
        if self.at == self.now.len() {
            std::mem::swap(&mut self.now, &mut self.next);
            self.next.clear();
            self.at = 0;
            self.depth += 1;
        }
        let [index, low, high, ledger, cuts, spent, messages] = *self.now[self.at..].first_chunk()?;
        (code.ledger, code.cuts, code.spent) = (ledger, cuts, spent);
        code.fingerprint = u64::from(high) << 32 | u64::from(low);
        let nodes = self.at + 7;
        let first = nodes + code.nodes.len();
        self.at = first + messages as usize;
        code.nodes.copy_from_slice(&self.now[nodes..first]);
        code.messages.clear();
        code.messages.extend_from_slice(&self.now[first..self.at]);
        self.len -= 1;
        Some(index)
    }

    /// How many worlds there are.
    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// How many steps the worlds are away that it gives out now.
    pub(super) fn depth(&self) -> u32 {
        self.depth.saturating_sub(1)
    }

    /// How many bytes it takes.
    pub(super) fn bytes(&self) -> usize {
        (self.now.capacity() + self.next.capacity()) * size_of::<u32>()
    }
}

#[expect(clippy::cast_possible_truncation, reason = "these are the halves")]
fn halves(fingerprint: u64) -> [u32; 2] {
    [fingerprint as u32, (fingerprint >> 32) as u32]
}
