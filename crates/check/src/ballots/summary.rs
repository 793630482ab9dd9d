//! The keys by which the ballot search merges states.

use super::run::driver;
use crate::interface::driver::Signature;
use protocol::{NodeId, NodeSet, Set};
use sim::{World, fingerprint_of};

/// Whether states that differ only in the order of the acceptors are merged.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Symmetry {
    Merged,
    Distinct,
}

/// The signatures of a state's nodes, and the values that it has chosen.
#[derive(Clone)]
pub(super) struct Summary {
    nodes: Vec<Signature>,
    pub acceptors: NodeSet,
    chosen: u64,
    pub symmetry: Symmetry,
}

impl Summary {
    pub fn of(world: &World, symmetry: Symmetry) -> Self {
        let setup = world.setup();
        let driver = driver(world.setup());
        Summary {
            nodes: setup.nodes().map(|node| driver.signature(world, node)).collect(),
            acceptors: setup.quorums().map_or_default(|quorums| quorums.voters),
            chosen: chosen(world),
            symmetry,
        }
    }

    pub fn signature(&self, node: NodeId) -> Signature {
        self.nodes[node.index()]
    }

    /// Whether two acceptors can stand in for each other.
    pub fn are_alike(&self, a: NodeId, b: NodeId) -> bool {
        self.symmetry == Symmetry::Merged && self.signature(a).visible == self.signature(b).visible
    }

    /// The key of the state's class. All states of a class send the same messages next.
    pub fn class(&self) -> u64 {
        self.key(|node| self.signature(node).visible)
    }

    /// The key of the state itself.
    pub fn exact(&self) -> u64 {
        self.key(|node| fingerprint_of(&self.signature(node)))
    }

    /// Combines a fingerprint of each node.
    pub fn key(&self, of: impl Fn(NodeId) -> u64) -> u64 {
        let part = |node: NodeId| {
            let is_anonymous = self.symmetry == Symmetry::Merged && self.acceptors.contains(node);
            fingerprint_of(&((!is_anonymous).then_some(node), of(node)))
        };
        (0..).map(NodeId).take(self.nodes.len()).map(part).fold(self.chosen, u64::wrapping_add)
    }
}

fn chosen(world: &World) -> u64 {
    fingerprint_of(&world.ledger().all_chosen().map(|proposal| &proposal.value).collect::<Set<_>>())
}
