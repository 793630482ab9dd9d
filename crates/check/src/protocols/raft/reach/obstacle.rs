//! Why a table of logs is unreachable.

use protocol::NodeId;
use protocol::raft::{Index, Term};

/// The reason why no run leads to some logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// A server's entry at this index has a lower term than the one before it.
    Decreasing(NodeId, Index),
    /// Two servers have different entries before the first one of this term.
    TwoBeginnings(NodeId, NodeId, Term),
    /// The leaders up to this term cannot all be elected.
    Election(Term),
}
