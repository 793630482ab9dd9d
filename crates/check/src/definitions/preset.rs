//! The description of a standard check.

use super::bounds::Bounds;
use super::goal::Goal;
use protocol::{NodeId, Setup, Value};
use sim::Event;

/// A ready-made search. It finds the flaw of a flawed protocol and completes for a correct one.
#[derive(Clone, Debug, PartialEq)]
pub struct Preset {
    /// The cluster for the exhaustive search.
    pub setup: Setup,
    /// The events before the search starts, such as the arrival of two competing commands.
    pub opening: Vec<Event>,
    /// The bounds, not counting the opening.
    pub bounds: Bounds,
    /// The goal; `None` for a violation of any property.
    pub goal: Option<Goal>,
    /// The clusters for the random part of the standard check.
    pub sampled: Vec<Setup>,
    /// The clusters for its ballot search.
    pub by_ballot: Vec<Setup>,
    /// The other kinds of cluster that lessons use. The random part gives them fewer but longer runs.
    pub variants: Vec<Setup>,
}

impl Preset {
    pub(crate) fn new(setup: Setup) -> Self {
        Preset {
            setup,
            opening: Vec::new(),
            bounds: Bounds::default(),
            goal: None,
            sampled: Vec::new(),
            by_ballot: Vec::new(),
            variants: Vec::new(),
        }
    }

    pub(crate) fn within(self, bounds: Bounds) -> Self {
        Preset { bounds, ..self }
    }

    pub(crate) fn seeking(self, goal: Goal) -> Self {
        Preset { goal: Some(goal), ..self }
    }

    /// Sets the opening to these requests, each given as a node and a command.
    pub(crate) fn requesting(self, commands: &[(u8, &str)]) -> Self {
        let opening =
            commands.iter().map(|&(node, command)| Event::Request(NodeId(node), Value::new(command)));
        Preset { opening: opening.collect(), ..self }
    }
}
