//! A reconfiguration in the log grid: the leader's window, and the cells of servers that do not vote on a slot.

use super::{CellState, GridCell, GridRow};
use crate::View;
use crate::protocols::ChangeOfMembers;
use protocol::NodeId;
use text::say;

impl ChangeOfMembers {
    /// Whether a server is known to be no member in a slot.
    pub(crate) fn excludes(&self, view: &View<'_>, node: NodeId, slot: u32) -> bool {
        // A change that is still to come may alter the members of any slot beyond the window.
        let is_known = self.first_new_slot.is_some() || Some(slot) <= self.last_known_slot();
        is_known && view.world.quorums_in(slot).is_some_and(|quorums| !quorums.voters.contains(node))
    }

    /// Closes a server's empty cells in the slots of which it is no member.
    pub(super) fn close_cells(&self, view: &View<'_>, node: NodeId, slots: &[u32], row: &mut GridRow) {
        for (cell, &slot) in row.cells.iter_mut().zip(slots) {
            if cell.state == CellState::Empty && self.excludes(view, node, slot) {
                *cell = GridCell {
                    state: CellState::Closed,
                    lines: vec![say("card-outside", &[])],
                    ..GridCell::default()
                };
            }
        }
    }

    /// The row is there even without a leader, so that the table keeps its size.
    pub(super) fn window_row(&self, slots: &[u32]) -> GridRow {
        let cell = |slot: &u32| {
            let (state, key) = match &self.window {
                Some(window) if window.contains(slot) => (CellState::Promised, "grid-in-window"),
                _ if self.first_new_slot == Some(*slot) => (CellState::Empty, "grid-new-members"),
                _ => return GridCell::default(),
            };
            GridCell { state, lines: vec![say(key, &[])], note: say(key, &[]), ..GridCell::default() }
        };
        GridRow {
            name: say("grid-window", &[]),
            cells: slots.iter().map(cell).collect(),
            ..GridRow::default()
        }
    }
}
