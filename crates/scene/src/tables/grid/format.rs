//! The compact forms of a table on a slide, and their sizes. Lengths are in em of the slide's text, and match `presentation.css`.

use super::one_line::SLOTS_WANTED;
use super::{CellState, Grid, GridCell, GridKind, GridWindow, grid, terms};
use crate::protocols::depiction;
use crate::typesetting::{Font, count, distinct_abbreviation};
use crate::{Size, ValuePill, View};
use sim::{History, World};
use text::say;
use text::{Label as _, Vocabulary};

/// A log with more slots has one line in each cell.
const TWO_LINE_SLOTS_MAX: usize = 4;
/// The scale of a small table, and the largest one of a table that has a slide to itself.
const SCALE_SMALL: f32 = 0.8;
const SCALE_MAX: f32 = 1.6;
/// The width of a slot whose command is not yet known. It has room for "m9" and a ballot or term.
const OPEN_SLOT_WIDTH: f32 = 3.0;
const OPEN_INDEX_WIDTH: f32 = 3.5;
const NO_OP_SLOT_WIDTH: f32 = 4.6;
const BALLOTS_MAX: usize = 10;
/// A longer value is abbreviated, as on the cards.
const VALUE_CHARS_MAX: usize = 9;
/// The heights of the header and of a row with one or two lines, including the spacing.
const HEADER: f32 = 1.6;
const LEGEND: f32 = 1.4;
const ROWS: [f32; 2] = [1.85, 2.9];
/// The padding, border and spacing of a column, and the margins of the table.
const PADDING: f32 = 1.0;
const MARGINS: Size = Size { width: 1.0, height: 0.5 };

/// How a table's cells are set.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum CellForm {
    Full,
    /// A log's cells show their notes, and its columns only their numbers.
    OneLine,
    /// Like `OneLine`, but sized before the log's commands are known.
    Growing,
}

/// A way to set a table that holds all its rows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct GridFormat {
    /// The number of slots or ballots.
    pub length: usize,
    /// The table's font size.
    pub scale: f32,
    /// Whether a log entry has its state or ballot below its value.
    pub has_second_line: bool,
    pub cells: CellForm,
    /// Whether a line below a ballot table explains its closed cells.
    pub has_legend: bool,
    /// The widths of the first column and of the others, in em of the table's font.
    pub columns: [f32; 2],
    pub size: Size,
}

/// Returns the number of slots that a slide's log grid shows in this state.
pub fn slots_used(world: &World) -> usize {
    let Some(first) = world.setup().first_slot() else { return 0 };
    let nodes = || world.setup().nodes();
    let last = nodes().map(|node| world.node(node).last_slot()).max().unwrap_or(0);
    let is_used =
        last > first || nodes().any(|node| world.node(node).log_entry(world.setup(), node, first).is_some());
    // A reconfiguration is about slots that are still empty.
    let change = depiction(world.setup()).change_of_members(world);
    let last = last.max(change.and_then(|change| change.last_known_slot()).unwrap_or(0));
    let most = if terms::applies(world.setup()) { terms::INDICES_MAX } else { SLOTS_WANTED };
    if is_used { ((last.saturating_sub(first) + 1) as usize).min(most) } else { 0 }
}

impl Grid {
    /// The texts of the values in the cells and in the rows' headers.
    pub(super) fn values(&self) -> Vec<String> {
        let cells = self.rows.iter().flat_map(|row| &row.cells).filter_map(|cell| cell.value.as_ref());
        let headers = self.rows.iter().filter_map(|row| row.value.as_ref());
        cells.chain(headers).map(|pill| pill.text.clone()).collect()
    }

    /// Abbreviates the long values, unless two would then look the same.
    pub(crate) fn abbreviate(&mut self) {
        self.abbreviate_among(&self.values());
    }

    /// Abbreviates the long values, unless one would then look like another of `values`.
    pub(super) fn abbreviate_among(&mut self, values: &[String]) {
        let mut pills: Vec<&mut ValuePill> = Vec::new();
        for row in &mut self.rows {
            pills.extend(row.cells.iter_mut().filter_map(|cell| cell.value.as_mut()).chain(&mut row.value));
        }
        for pill in pills.into_iter().filter(|pill| pill.text.chars().count() > VALUE_CHARS_MAX) {
            if let Some(short) = distinct_abbreviation(&pill.text, values) {
                pill.text = short;
            }
        }
    }

    /// The smallest slot width on a slide that shows every command in full. A no-op may be cut off.
    fn legible_slot_width(&self) -> f32 {
        /// The spacing and borders of a one-line cell, and the gap before its note.
        const FRAME: f32 = 0.6;
        // A ballot keeps its room after it disappears, so that executing a command changes no column.
        let ballot = if self.is_by_term { 0.0 } else { Font::EM.width("0") };
        let width = |cell: &GridCell| {
            // A no-op is recognizable by its grey colour. Room for it would hide other slots of a takeover.
            let command = cell.value.as_ref().filter(|pill| pill.text != protocol::ladder::NO_OP)?;
            Some(Font::EM_BOLD.width(&command.text) + Font::EM.width(&cell.note).max(ballot) + FRAME)
        };
        self.rows.iter().flat_map(|row| &row.cells).filter_map(width).fold(0.0, f32::max)
    }
}

impl GridFormat {
    /// Returns the formats for the table at a history's cursor, largest first. There are none if it is empty, unless it
    /// `may_grow`.
    pub fn all(history: &History, view: &View<'_>, may_grow: bool) -> Vec<Self> {
        let is_log = GridKind::of(view.setup()) == Some(GridKind::Log);
        if is_log && may_grow {
            let lengths = (TWO_LINE_SLOTS_MAX..=SLOTS_WANTED).rev();
            return lengths.filter_map(|length| Self::one_line(history, view, length, true)).collect();
        }
        let used = if is_log { slots_used(view.world) } else { BALLOTS_MAX };
        let has_lines = is_log && !terms::applies(view.setup());
        let length = if has_lines { used.min(TWO_LINE_SLOTS_MAX) } else { used };
        let window = GridWindow { length: Some(length), is_tight: true, ..GridWindow::default() };
        let table =
            grid(history, view, window).filter(|table| length > 0 && (may_grow || !table.rows.is_empty()));
        let Some(mut table) = table else { return Vec::new() };
        table.abbreviate();
        let one_line =
            [used, length].map(|length| Self::one_line(history, view, length, false).filter(|_| has_lines));
        // The format must also hold the leader changes that led to this state.
        let has_takeover = view.setup().has_reporting_servers() && view.world.costs().prepares > 0;
        [1.0, SCALE_SMALL]
            .into_iter()
            .map(|scale| Self::new(&table, length, scale, has_lines, has_takeover))
            .flat_map(|format| (!is_log).then(|| format.with_legend()).into_iter().chain([format]))
            .chain(one_line.into_iter().flatten())
            .collect()
    }

    /// If the log `may_grow`, the format does not depend on what it holds, so that a new entry moves no card.
    fn one_line(history: &History, view: &View<'_>, length: usize, may_grow: bool) -> Option<Self> {
        let window =
            GridWindow { length: Some(length), is_tight: true, is_one_line: true, ..GridWindow::default() };
        let mut table = grid(history, view, window)?;
        table.abbreviate();
        let cells = table.rows.iter().flat_map(|row| &row.cells);
        let column = match (may_grow, table.is_by_term) {
            (true, true) => OPEN_INDEX_WIDTH,
            (true, false) => OPEN_SLOT_WIDTH,
            (false, _) => cells.map(GridCell::one_line_width).fold(0.0, f32::max),
        };
        let names = ["cell-chosen", "takeover-plan"].map(|key| view.setup().say(key, &[]));
        let first = names.iter().map(|name| Font::EM_BOLD.width(name)).fold(0.0, f32::max) + PADDING;
        Some(GridFormat {
            cells: if may_grow { CellForm::Growing } else { CellForm::OneLine },
            ..Self::sized(&table, length, SCALE_SMALL, false, [first, column])
        })
    }

    pub fn is_one_line(&self) -> bool {
        self.cells != CellForm::Full
    }

    /// The part of a table that this format shows.
    pub fn window(&self) -> GridWindow {
        GridWindow {
            length: Some(self.length),
            is_tight: true,
            is_one_line: self.is_one_line(),
            ..GridWindow::default()
        }
    }

    /// Returns the table in this format. A growing log keeps its size, and has fewer, wider slots for long commands.
    pub fn table(&self, history: &History, view: &View<'_>, window: GridWindow) -> Option<Grid> {
        if self.cells == CellForm::Growing {
            let [_, slot_width] = self.columns;
            let room = slot_width * count(self.length);
            let fits = |table: &Grid| table.legible_slot_width() * count(table.columns.len() - 1) <= room;
            return super::one_line::longest_grid(history, view, window, fits);
        }
        let mut table = grid(history, view, window)?;
        table.abbreviate();
        Some(table)
    }

    fn new(table: &Grid, length: usize, scale: f32, has_second_line: bool, has_takeover: bool) -> Self {
        let width = |text: &str| Font::EM_BOLD.width(text);
        let takeover = |key| if has_takeover { width(&say(key, &[])) } else { 0.0 };
        let value =
            |value: &Option<ValuePill>| value.as_ref().map_or(0.0, |pill| width(&pill.text) + PADDING);
        let words: &[CellState] = match table.kind {
            _ if table.is_by_term => &[],
            GridKind::Ballots => &[CellState::Promised, CellState::Closed],
            GridKind::Log => &[CellState::Proposed, CellState::Accepted, CellState::Executed],
        };
        let cells = table.rows.iter().flat_map(|row| &row.cells);
        let lines = cells
            .clone()
            .filter(|cell| has_second_line || cell.value.is_none())
            .filter_map(|cell| cell.lines.last());
        let column = (words.iter().map(|state| width(&state.label())))
            .chain(lines.map(|line| width(line)))
            .chain(["takeover-no-vote", "takeover-no-report"].map(takeover))
            .chain(cells.map(|cell| value(&cell.value)))
            .chain(table.columns.iter().skip(1).map(|header| width(header)))
            .fold(0.0, f32::max);
        let longest = if table.is_by_term { "card-candidate" } else { "card-down" };
        let down = if table.kind == GridKind::Log { width(&say(longest, &[])) + 0.3 } else { 0.0 };
        let status = |index: usize| if index + 1 < table.rows.len() { down } else { 0.0 };
        let names =
            table.rows.iter().enumerate().map(|(at, row)| width(&row.name) + value(&row.value) + status(at));
        let first = names.fold(width(&table.columns[0]).max(takeover("takeover-plan")), f32::max);
        Self::sized(table, length, scale, has_second_line, [first, column].map(|width| width + PADDING))
    }

    fn sized(table: &Grid, length: usize, scale: f32, has_second_line: bool, columns: [f32; 2]) -> Self {
        let rows = ROWS[usize::from(has_second_line)] * count(table.rows.len());

        let size = Size {
            width: scale * (columns[0] + columns[1] * count(table.columns.len() - 1) + MARGINS.width),
            height: scale * (HEADER + rows + MARGINS.height),
        };
        GridFormat { length, scale, has_second_line, cells: CellForm::Full, has_legend: false, columns, size }
    }

    fn with_legend(self) -> Self {
        let size = Size { height: self.size.height + self.scale * LEGEND, ..self.size };
        GridFormat { has_legend: true, size, ..self }
    }

    /// Returns a format of one-line cells with room for a no-op and its ballot, at the size of the slide's text.
    #[must_use]
    pub fn roomy(self) -> Self {
        let extra = self.scale * count(self.length) * (NO_OP_SLOT_WIDTH - self.columns[1]);
        let size = Size { width: self.size.width + extra, ..self.size };
        GridFormat { columns: [self.columns[0], NO_OP_SLOT_WIDTH], size, ..self }.enlarged()
    }

    /// Returns the format at the size of the slide's text.
    #[must_use]
    pub fn enlarged(self) -> Self {
        self.scaled(1.0)
    }

    /// Returns the format at the largest size that fits into this room, and no smaller than it is.
    #[must_use]
    pub fn filling(self, room: Size) -> Self {
        /// The size is an estimate, and its error grows with the scale.
        const SHARE: f32 = 0.94;
        let factor = SHARE * (room.width / self.size.width).min(room.height / self.size.height);
        self.scaled((factor * self.scale).clamp(self.scale, SCALE_MAX))
    }

    fn scaled(self, scale: f32) -> Self {
        let factor = scale / self.scale;
        GridFormat {
            scale,
            size: Size { width: self.size.width * factor, height: self.size.height * factor },
            ..self
        }
    }
}
