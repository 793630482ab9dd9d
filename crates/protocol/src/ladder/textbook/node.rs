//! A node of any protocol, as one of textbook Multi-Paxos.

use super::ReadState;
use crate::{Context, Grant, Node, NodeId, Setup, ladder};

impl Node {
    /// The node as one of the ladder or of textbook Multi-Paxos, if it is one.
    pub fn ladder(&self) -> Option<&ladder::Node> {
        if let Node::Ladder(node) = self { Some(node) } else { None }
    }

    /// The server's state for reads, if the leader answers them without the log.
    pub fn read_state(&self) -> Option<&ReadState> {
        self.server()?.reads.as_deref()
    }

    /// The grant or lease for which the server's lease timer runs.
    pub fn grant(&self) -> Option<Grant> {
        self.read_state()?.grant
    }

    /// Whether the node leads, and holds a quorum's grants.
    pub fn holds_lease(&self, setup: &Setup, me: NodeId) -> bool {
        let Setup::Ladder(config) = setup else { return false };
        self.read_state().is_some_and(|state| state.holds_lease(Context { config, me }))
    }

    /// The latest round in which the node has asked for confirmations or grants; 0 if there is none.
    pub fn read_round(&self) -> u32 {
        self.read_state().map_or(0, |state| state.leader.round)
    }
}
