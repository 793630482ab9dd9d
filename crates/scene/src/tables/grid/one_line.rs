//! The log grid beside the stage. Each cell is one line, so that a log's start stays in view as it grows.

use super::{CellState, Emphasis, Grid, GridCell, GridKind, GridWindow, grid, terms};
use crate::View;
use crate::typesetting::Font;
use sim::History;
use text::say;

pub(super) const SLOTS_WANTED: usize = 8;
/// The width of all slots together, the least width of one, and what a cell adds to its text. In em, as in `grid.css`.
const SLOTS_WIDTH: f32 = 33.0;
const SLOT_WIDTH_MIN: f32 = 2.2;
const CELL_PADDING: f32 = 1.0;

/// The notes of cells without an entry.
pub(crate) const DISCARDED: &str = "×";
pub(super) const NO_VOTE: &str = "–";

/// Like [`grid`], for the panel beside the stage.
pub fn grid_beside_stage(history: &History, view: &View<'_>, window: GridWindow) -> Option<Grid> {
    if GridKind::of(view.setup())? != GridKind::Log || window.slot.is_some() {
        return grid(history, view, window);
    }
    let mut length = SLOTS_WANTED;
    if terms::applies(view.setup()) {
        let used = view.setup().nodes().map(|node| view.world.node(node).last_slot() as usize).max();
        length = used.unwrap_or(0).clamp(SLOTS_WANTED, terms::INDICES_MAX);
    }
    let window = GridWindow { length: Some(length), ..window };
    longest_grid(history, view, window, |table| table.slots_width() <= SLOTS_WIDTH)
}

/// Returns the one-line grid with the most slots that `fits`, up to the window's length. It has at least one slot.
pub(super) fn longest_grid(
    history: &History,
    view: &View<'_>,
    window: GridWindow,
    fits: impl Fn(&Grid) -> bool,
) -> Option<Grid> {
    let with_length =
        |length| grid(history, view, GridWindow { length: Some(length), is_one_line: true, ..window });
    let mut length = window.length?;
    let mut table = with_length(length)?;
    // Abbreviations must also be distinct from those of the commands that a narrower window hides.
    let commands = table.values();
    loop {
        table.abbreviate_among(&commands);
        if length == 1 || fits(&table) {
            return Some(table);
        }
        // Long commands leave room for fewer slots.
        length -= 1;
        table = with_length(length)?;
    }
}

impl GridCell {
    /// The width of the cell on one line, in em.
    pub(super) fn one_line_width(&self) -> f32 {
        let value = self.value.as_ref().map_or(0.0, |pill| Font::EM_BOLD.width(&pill.text));
        (value + Font::EM.width(&self.note) + CELL_PADDING).max(SLOT_WIDTH_MIN)
    }
}

impl Grid {
    fn slots_width(&self) -> f32 {
        let column =
            |index: usize| self.rows.iter().map(|row| row.cells[index].one_line_width()).fold(0.0, f32::max);
        (0..self.columns.len() - 1).map(column).sum()
    }

    /// Explains the styles of the cells, which have no room for words. Raft's grid has notes of its own.
    pub fn key(&self) -> String {
        type Applies = fn(&GridCell) -> bool;
        const ENTRIES: [(&str, Applies); 9] = [
            ("grid-key-proposed", |cell| cell.state == CellState::Proposed),
            ("grid-key-accepted", |cell| cell.state == CellState::Accepted),
            ("grid-key-learned", |cell| cell.state == CellState::Learned),
            ("grid-key-executed", |cell| cell.state == CellState::Executed),
            ("grid-key-ballot", |cell| {
                cell.value.is_some() && cell.state != CellState::Chosen && !cell.note.is_empty()
            }),
            ("grid-key-no-vote", |cell| cell.note == NO_VOTE),
            ("grid-key-discarded", |cell| cell.note == DISCARDED),
            ("grid-key-stale", |cell| cell.emphasis == Some(Emphasis::Stale)),
            ("grid-key-conflict", |cell| cell.emphasis == Some(Emphasis::Conflict)),
        ];
        let cells =
            || self.rows.iter().flat_map(|row| &row.cells).filter(|_| self.is_one_line && !self.is_by_term);
        let used = ENTRIES.into_iter().filter(|(_, applies)| cells().any(applies));
        used.map(|(key, _)| say(key, &[])).collect::<Vec<_>>().join(" · ")
    }
}
