//! Servers that have executed conflicting commands. A crash or a wiped disk removes the evidence, but not the violation.

use crate::World;
use protocol::{NodeId, Sequence};
use std::rc::Rc;

/// Two sequences of commands of which neither is a prefix of the other, each with its node.
pub(crate) type Conflict = [(Sequence, NodeId); 2];

/// The first conflicts that existed just before a crash or a wipe.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Divergence {
    running: Option<Rc<Conflict>>,
    any: Option<Rc<Conflict>>,
}

impl World {
    /// Returns a conflict between two nodes that are or were running at the same time.
    pub fn running_conflict(&self) -> Option<Conflict> {
        let earlier = self.divergence.running.as_deref().cloned();
        earlier.or_else(|| self.conflict_among(|node| !self.is_down(node)))
    }

    /// Returns a present or earlier conflict between any two nodes.
    pub fn any_conflict(&self) -> Option<Conflict> {
        self.divergence.any.as_deref().cloned().or_else(|| self.conflict_among(|_| true))
    }

    pub(super) fn record_divergence(&mut self) {
        if let Some(any) = self.any_conflict() {
            self.divergence =
                Divergence { running: self.running_conflict().map(Rc::new), any: Some(Rc::new(any)) };
        }
    }

    pub fn divergence(&self) -> &Divergence {
        &self.divergence
    }

    #[must_use]
    pub fn with_divergence(self, divergence: Divergence) -> Self {
        World { divergence, ..self }
    }

    fn conflict_among(&self, is_included: impl Fn(NodeId) -> bool) -> Option<Conflict> {
        let nodes = self.setup.nodes().filter(|&node| is_included(node));
        first_conflict(
            &nodes.filter_map(|node| Some((self.node(node).executed()?.clone(), node))).collect::<Vec<_>>(),
        )
    }
}

/// Returns the first two sequences that conflict.
pub fn first_conflict(states: &[(Sequence, NodeId)]) -> Option<Conflict> {
    let mut pairs =
        states.iter().enumerate().flat_map(|(index, b)| states[..index].iter().map(move |a| (a, b)));
    pairs.find(|(a, b)| !a.0.fits(&b.0)).map(|(a, b)| [a.clone(), b.clone()])
}
