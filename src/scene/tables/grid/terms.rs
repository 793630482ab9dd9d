//! Raft's log grid. It relabels the common one: entries show and take the colour of their term, and more of them fit.

use super::{CellState, Emphasis, Grid, GridCell, GridWindow, slots};
use crate::protocol::{Phase, Role, Setup};
use crate::scene::protocols::{LogStyle, depiction};
use crate::scene::{ValuePill, View};
use crate::sim::History;

/// Figure 7 of the Raft paper has 12 entries.
pub(super) const INDICES_MAX: usize = 12;
const INDICES_MIN: usize = 4;
/// With more columns, a cell has room only for its term.
const COMMANDS_MAX: usize = 5;
/// The palette's last colour is grey.
const COLOURS: usize = 5;

pub(super) fn applies(setup: &Setup) -> bool {
    depiction(setup).style().entries == Some(LogStyle::Terms)
}

pub(super) fn log_grid(history: &History, view: &View<'_>, window: GridWindow) -> Option<Grid> {
    let (world, notation) = (view.world, view.notation());
    let servers: Vec<_> = view.shown().filter(|&node| view.setup().role(node) == Role::Server).collect();
    let used = servers.iter().map(|&node| world.node(node).last_slot() as usize).max().unwrap_or(0);
    let length = window.length.unwrap_or((used + 1).clamp(INDICES_MIN, INDICES_MAX));
    let first = window.first.unwrap_or(usize::MAX).min((used + 1).saturating_sub(length)).max(1);
    let mut grid =
        slots::log_grid(history, view, GridWindow { first: Some(first), length: Some(length), ..window })?;
    let indices = || (u32::try_from(first).unwrap_or(u32::MAX)..).take(length);
    grid.is_by_term = true;
    grid.later = grid.later.filter(|&later| later <= used);
    grid.columns =
        [notation.say("grid-node", &[])].into_iter().chain(indices().map(|it| it.to_string())).collect();
    for (at, row) in grid.rows.iter_mut().enumerate() {
        // The row after the servers has the committed entries.
        let server = servers.get(at).map(|&node| world.node(node));
        if let Some(phase) = server.map(crate::protocol::Node::phase).filter(|&phase| phase != Phase::Idle) {
            row.status = notation.phase(phase);
        }
        for (index, cell) in indices().zip(&mut row.cells) {
            let entry = match server {
                Some(server) => server.accepted_in(index).map(|entry| (entry.ballot.round, entry.value)),
                None => world.ledger().slots.committed(index).map(|(term, command)| (term, command.clone())),
            };
            let Some((term, command)) = entry else {
                // The rows above already show the copies of an uncommitted entry.
                *cell = GridCell::default();
                continue;
            };
            let text = if length > COMMANDS_MAX { term.to_string() } else { format!("{term} {command}") };
            cell.value = Some(ValuePill { text, slot: (term as usize - 1) % COLOURS });
            if server.is_some() || cell.state != CellState::Chosen {
                cell.lines.clear();
            }
            if server.is_none() {
                (cell.state, cell.votes) = (CellState::Chosen, None);
            }
            if view.is_secret {
                cell.state = CellState::Accepted;
            }
        }
    }
    if used > 0 && !view.is_secret {
        grid.notes.push(
            notation.say(if length > COMMANDS_MAX { "grid-terms" } else { "grid-terms-commands" }, &[]),
        );
    }
    if grid.rows.iter().flat_map(|row| &row.cells).any(|cell| cell.emphasis == Some(Emphasis::Conflict)) {
        grid.notes.push(notation.say("grid-terms-conflict", &[]));
    }
    Some(grid)
}
