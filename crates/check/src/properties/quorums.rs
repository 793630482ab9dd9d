//! Flexible quorums: which sizes are safe together (Howard, Malkhi and Spiegelman, *Flexible Paxos*, 2016).

/// A pair of quorum sizes, and whether it is safe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumPair {
    /// The phase 1 quorum size.
    pub promise: u32,
    /// The phase 2 quorum size.
    pub accept: u32,
    /// Whether every phase 1 quorum intersects every phase 2 quorum. The paper shows that quorums of the same phase
    /// need not intersect. Ballots, including plain integers, must be unique for any sizes.
    pub is_safe: bool,
}

/// Returns all pairs of sizes for this many acceptors, grouped by phase 1 size.
pub fn quorum_pairs(acceptors: u32) -> Vec<QuorumPair> {
    let pair = move |promise| {
        (1..=acceptors).map(move |accept| {
            let is_safe = promise + accept > acceptors;
            QuorumPair { promise, accept, is_safe }
        })
    };
    (1..=acceptors).flat_map(pair).collect()
}
