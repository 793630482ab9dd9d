//! States encoded as lists of interned ids, and the search frontier.

use protocol::NodeSet;
use protocol::saturating_u32;

/// A state, as the ids of its parts in the [`Interner`](super::interner::Interner).
#[derive(Clone, Debug, Default)]
pub(super) struct EncodedState {
    /// The sum of the fingerprints of all its parts.
    pub(super) fingerprint: u64,
    /// The id of the ledger.
    pub(super) ledger: u32,
    /// The id of the set of cut links.
    pub(super) cuts: u32,
    /// The id of the order of the lease timers.
    pub(super) leases: u32,
    /// The id of the budget spent.
    pub(super) spent: u32,
    /// The nodes that have been leader on the path to this state. Not part of the fingerprint.
    pub(super) leaders: NodeSet,
    /// The id of each node's state.
    pub(super) nodes: Vec<u32>,
    /// The ids of the messages in flight, oldest first.
    pub(super) messages: Vec<u32>,
}

/// The numbers that precede a state's nodes and messages in the frontier.
const HEADER_LENGTH: usize = 9;

/// The unexpanded states, stored in one flat list per level at about a hundred bytes each.
#[derive(Default)]
pub(super) struct Frontier {
    /// The current level, and the offset of its next state.
    current: Vec<u32>,
    at: usize,
    /// The states of the next level.
    next: Vec<u32>,
    len: usize,
    depth: u32,
}

impl Frontier {
    /// Adds a state and its index to the next level.
    pub(super) fn push(&mut self, index: u32, code: &EncodedState) {
        let messages = saturating_u32(code.messages.len());
        let [low, high] = halves(code.fingerprint);
        let header: [u32; HEADER_LENGTH] =
            [index, low, high, code.ledger, code.cuts, code.leases, code.spent, code.leaders.0, messages];
        self.next.extend(header);
        self.next.extend_from_slice(&code.nodes);
        self.next.extend_from_slice(&code.messages);
        self.len += 1;
    }

    /// Pops the next state into `code` and returns its index.
    pub(super) fn pop(&mut self, code: &mut EncodedState) -> Option<u32> {
        if self.at == self.current.len() {
            std::mem::swap(&mut self.current, &mut self.next);
            self.next.clear();
            self.at = 0;
            self.depth += 1;
        }
        let [index, low, high, ledger, cuts, leases, spent, leaders, messages] =
            *self.current[self.at..].first_chunk()?;
        (code.ledger, code.cuts, code.leases, code.spent) = (ledger, cuts, leases, spent);
        code.fingerprint = u64::from(high) << 32 | u64::from(low);
        code.leaders = NodeSet(leaders);
        let nodes = self.at + HEADER_LENGTH;
        let first = nodes + code.nodes.len();
        self.at = first + messages as usize;
        code.nodes.copy_from_slice(&self.current[nodes..first]);
        code.messages.clear();
        code.messages.extend_from_slice(&self.current[first..self.at]);
        self.len -= 1;
        Some(index)
    }

    /// The number of states.
    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// The depth of the current level.
    pub(super) fn depth(&self) -> u32 {
        self.depth.saturating_sub(1)
    }

    /// Memory use in bytes.
    pub(super) fn bytes(&self) -> usize {
        (self.current.capacity() + self.next.capacity()) * size_of::<u32>()
    }
}

#[expect(clippy::cast_possible_truncation, reason = "truncation splits the fingerprint into halves")]
fn halves(fingerprint: u64) -> [u32; 2] {
    [fingerprint as u32, (fingerprint >> 32) as u32]
}
