//! The names of the simulator's, the checker's and the scene's enums in the catalogue.

use super::CellState;
use crate::check::lab::Requirement;
use crate::check::{Invariant, Property};
use crate::sim::{Latency, MoveKind, NotEnabled};

crate::text::labels! {
    CellState => "cell-{}",
    Invariant => "invariant-{}",
    Latency => "delay-{}",
    MoveKind => "move-kind-{}",
    NotEnabled => "refused-{}",
    Property => "property-{}",
    Requirement => "requirement-{}",
}
