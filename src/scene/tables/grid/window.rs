//! A reconfiguration in the log grid: the leader's window, and the cells of servers that do not vote on a slot.

use super::{CellState, GridCell, GridRow};
use crate::protocol::NodeId;
use crate::scene::View;
use crate::scene::protocols::ChangeOfMembers;
use crate::text::say;

impl ChangeOfMembers {
    /// Closes a server's empty cells in the slots of which it is no member.
    pub(super) fn close_cells(&self, view: &View<'_>, node: NodeId, slots: &[u32], row: &mut GridRow) {
        // A change that is still to come may alter the members of any slot beyond the window.
        let is_known = |slot: u32| self.first_new_slot.is_some() || Some(slot) <= self.last_known_slot();
        let is_outsider =
            |slot: u32| view.world.quorums_in(slot).is_some_and(|quorums| !quorums.voters.contains(node));
        for (cell, &slot) in row.cells.iter_mut().zip(slots) {
            if cell.state == CellState::Empty && is_known(slot) && is_outsider(slot) {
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
