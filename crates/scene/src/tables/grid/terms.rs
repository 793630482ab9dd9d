//! Raft's log grid. It relabels the common one: entries show and take the colour of their term, and more of them fit.

use super::one_line::SLOTS_WANTED;
use super::{CellState, Emphasis, Grid, GridCell, GridWindow, slots};
use crate::protocols::{LogStyle, depiction};
use crate::{ValuePill, View, value_slot};
use protocol::{Map, NodeId, Phase, Role, Set, Setup};
use sim::History;

/// Figure 7 of the Raft paper has 12 entries.
pub(super) const INDICES_MAX: usize = 12;
const INDICES_MIN: usize = 4;
/// With more columns, a cell has room only for its term.
const COMMANDS_MAX: usize = 5;
/// The number of colours for terms in `tokens.css`.
pub(crate) const COLOURS: usize = 12;

pub(super) fn applies(setup: &Setup) -> bool {
    depiction(setup).style().entries == Some(LogStyle::Terms)
}

pub(super) fn log_grid(history: &History, view: &View<'_>, window: GridWindow) -> Option<Grid> {
    let world = view.world;
    let notation = view.notation();
    let servers: Vec<_> = view.shown().filter(|&node| view.setup().role(node) == Role::Server).collect();
    let used = servers.iter().map(|&node| world.node(node).last_slot() as usize).max().unwrap_or(0);
    let length = window.length.unwrap_or((used + 1).clamp(INDICES_MIN, INDICES_MAX));
    // The window scrolls no farther than the first free index.
    let first = window.first.unwrap_or(usize::MAX).min((used + 1).saturating_sub(length)).max(1);
    let window = GridWindow { first: Some(first), length: Some(length), ..window };
    let mut grid = slots::log_grid(history, view, window, None)?;
    let shows_commands = length <= if window.is_one_line { SLOTS_WANTED } else { COMMANDS_MAX };
    let indices = || (u32::try_from(first).unwrap_or(u32::MAX)..).take(length);
    grid.is_by_term = true;
    grid.later = grid.later.filter(|&later| later <= used);
    grid.columns = vec![notation.say("grid-node", &[])];
    grid.columns.extend(indices().map(|index| index.to_string()));
    for (position, row) in grid.rows.iter_mut().enumerate() {
        // The row after the servers has the committed entries.
        let server = servers.get(position).copied();
        if let Some(status) = server.and_then(|server| server_status(view, server)) {
            row.status = status;
        }
        for (index, cell) in indices().zip(&mut row.cells) {
            relabel(cell, view, server, index, shows_commands);
        }
    }
    if used > 0 && !view.is_secret {
        let legend = if shows_commands { "grid-terms-commands" } else { "grid-terms" };
        grid.notes.push(notation.say(legend, &[]));
    }
    for (emphasis, note) in
        [(Emphasis::Stale, "grid-terms-stale"), (Emphasis::Conflict, "grid-terms-conflict")]
    {
        if grid.rows.iter().flat_map(|row| &row.cells).any(|cell| cell.emphasis == Some(emphasis)) {
            grid.notes.push(notation.say(note, &[]));
        }
    }
    fit_into_palette(std::slice::from_mut(&mut grid));
    Some(grid)
}

fn server_status(view: &View<'_>, server: NodeId) -> Option<String> {
    match view.world.node(server).phase() {
        Phase::Idle => None,
        _ if view.world.is_deposed(server) => Some(view.notation().say("card-deposed", &[])),
        phase => Some(view.notation().phase(phase)),
    }
}

/// Labels a cell with the term of a server's entry or, without a server, of the committed entry.
fn relabel(cell: &mut GridCell, view: &View<'_>, server: Option<NodeId>, index: u32, shows_command: bool) {
    let world = view.world;
    let entry = match server {
        Some(server) => world.node(server).accepted_in(index).map(|entry| (entry.ballot.round, entry.value)),
        None => world.ledger().slots.committed(index).map(|(term, command)| (term, command.clone())),
    };
    let Some((term, command)) = entry else {
        // The rows above already show the copies of an uncommitted entry.
        *cell = GridCell::default();
        return;
    };
    // A command has the same colour as in the other views. A cell without one takes its term's.
    cell.value = Some(if shows_command {
        ValuePill { text: format!("t{term} {command}"), slot: value_slot(world, &command) }
    } else {
        ValuePill { text: term.to_string(), slot: term as usize - 1 }
    });
    if server.is_some() || cell.state != CellState::Chosen {
        cell.lines.clear();
        cell.note.clear();
    }
    if server.is_none() {
        cell.state = CellState::Chosen;
        cell.votes = None;
    }
    if view.is_secret {
        cell.state = CellState::Accepted;
    }
}

/// Turns the numbers in the cells' colour slots into colours. Different numbers get different colours while the palette
/// lasts, and the lower of two numbers keeps its colour.
pub(crate) fn fit_into_palette(grids: &mut [Grid]) {
    let cells = grids.iter_mut().flat_map(|grid| &mut grid.rows).flat_map(|row| &mut row.cells);
    let values: Vec<&mut ValuePill> = cells.filter_map(|cell| cell.value.as_mut()).collect();
    let mut colours: Map<usize, usize> = Map::default();
    for number in values.iter().map(|value| value.slot).collect::<Set<_>>() {
        let mut candidates = (number..number + COLOURS).map(|colour| colour % COLOURS);
        let free = candidates.find(|colour| colours.values().all(|taken| taken != colour));
        colours.insert(number, free.unwrap_or(number % COLOURS));
    }
    for value in values {
        value.slot = colours.get(&value.slot).copied().unwrap_or_default();
    }
}
