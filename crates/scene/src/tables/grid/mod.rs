//! The state as a table: the log grid (nodes by slots) and the ballot table (ballots by acceptors).

mod argument;
mod ballots;
pub(crate) mod format;
pub(crate) mod instance;
pub(crate) mod one_line;
pub(crate) mod records;
pub(crate) mod proof;
pub(crate) mod sketch;
pub(crate) mod slots;
mod takeover;
pub(crate) mod terms;
mod window;

use crate::{Dots, ValuePill, View, value_slot};
use protocol::{Numbering, Setup, Value};
use sim::History;
use text::say;

/// The kind of table that a protocol has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GridKind {
    /// Nodes by slots.
    Log,
    /// Ballots by acceptors.
    Ballots,
}

impl GridKind {
    /// Returns the kind of table for a cluster, or `None` if its protocol has neither a log nor ballots.
    pub fn of(setup: &Setup) -> Option<Self> {
        let has_ballots = setup.quorums().is_some() && setup.numbering() != Numbering::Unnumbered;
        setup.first_slot().map(|_| GridKind::Log).or(has_ballots.then_some(GridKind::Ballots))
    }

    /// The table's name.
    pub fn title(self) -> String {
        say(if self == GridKind::Log { "grid-log" } else { "grid-ballots" }, &[])
    }
}

/// The part of a table to show. The default follows the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GridWindow {
    /// The first slot or ballot; see [`Grid::earlier`] and [`Grid::later`].
    pub first: Option<usize>,
    /// The ballot to explain; see [`GridRow::ballot`].
    pub selected: Option<usize>,
    /// The number of slots or ballots to show.
    pub length: Option<usize>,
    /// Whether a log grid omits the empty slot after the last used one.
    pub is_tight: bool,
    /// Whether each cell of a log grid has a single line.
    pub is_one_line: bool,
    /// The slot whose ballot table takes the place of the log grid.
    pub slot: Option<u32>,
}

/// A log grid or a ballot table.
#[derive(Clone, Debug, PartialEq)]
pub struct Grid {
    /// The kind of table.
    pub kind: GridKind,
    /// The column headers, starting with the one above the row headers.
    pub columns: Vec<String>,
    /// The rows, from top to bottom.
    pub rows: Vec<GridRow>,
    /// Sentences to show below the table.
    pub notes: Vec<String>,
    /// The start of the previous page, if there is one.
    pub earlier: Option<usize>,
    /// The start of the next page, if there is one.
    pub later: Option<usize>,
    /// Whether the entries have the colour of their term, and not of their command.
    pub is_by_term: bool,
    /// The slots of a log grid's columns, if each can be opened as an instance of Paxos.
    pub instances: Vec<u32>,
    /// Whether the cells show their notes instead of their lines.
    pub is_one_line: bool,
}

/// A node's log, the chosen commands, or a ballot.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GridRow {
    /// The row header.
    pub name: String,
    /// The status below the header, such as "down" or "chosen".
    pub status: String,
    /// A ballot's value.
    pub value: Option<ValuePill>,
    /// The palette index of a ballot's proposer.
    pub owner: Option<usize>,
    /// Identifies a ballot that can be explained.
    pub ballot: Option<usize>,
    /// The cells, from left to right.
    pub cells: Vec<GridCell>,
    /// During a leader change, whether the candidate has counted this server's promise.
    pub is_counted: Option<bool>,
}

/// A table cell. Its text conveys everything that its colour does.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GridCell {
    /// The state, which determines the cell's style.
    pub state: CellState,
    /// The command or value.
    pub value: Option<ValuePill>,
    /// Short lines below the value: the state, the ballot and the cell's role in an argument.
    pub lines: Vec<String>,
    /// What is left of the lines where a cell has only one: a vote's ballot, or a short word.
    pub note: String,
    /// The votes so far.
    pub votes: Option<Dots>,
    /// The step that filled the cell.
    pub step: Option<usize>,
    /// The reason for highlighting the cell, if any.
    pub emphasis: Option<Emphasis>,
}

/// The state of a cell, which determines its style.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, strum::IntoStaticStr)]
#[cfg_attr(test, derive(strum::VariantNames))]
#[strum(serialize_all = "kebab-case")]
pub enum CellState {
    /// No entry.
    #[default]
    Empty,
    /// Empty, although a later slot is filled.
    Gap,
    /// Proposed, and not accepted or chosen yet.
    Proposed,
    /// The acceptor promised this ballot.
    Promised,
    /// A higher promise rules out a vote.
    Closed,
    /// The node accepted the entry.
    Accepted,
    /// The node has learned that the entry is chosen.
    Learned,
    /// The node executed the entry.
    Executed,
    /// A quorum accepted the entry.
    Chosen,
}

text::labels! {
    CellState => "cell-{}",
}

impl CellState {
    /// The name used in style sheets.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

/// The reason for highlighting a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// The cell changed most recently.
    Latest,
    /// The entry contradicts its slot's decision, which violates safety.
    Conflict,
    /// The cell explains the selected ballot's value.
    Evidence,
    /// The entry is an older vote for another command than the chosen one. It is harmless, and will be overwritten.
    Stale,
}

/// Builds the protocol's table at the history's cursor. While a question is open, it shows only stored state and no
/// conclusions.
pub fn grid(history: &History, view: &View<'_>, window: GridWindow) -> Option<Grid> {
    table(history, view, window, takeover::Takeover::at)
}

/// Like [`grid`], but shows the logs as they are even during a leader change.
pub(crate) fn plain_grid(history: &History, view: &View<'_>, window: GridWindow) -> Option<Grid> {
    table(history, view, window, |_| None)
}

fn table(
    history: &History,
    view: &View<'_>,
    window: GridWindow,
    takeover: fn(&History) -> Option<takeover::Takeover>,
) -> Option<Grid> {
    let mut grid = match GridKind::of(view.setup())? {
        GridKind::Log if window.slot.is_some() => ballots::ballot_table(history, view, window)?,
        GridKind::Log if terms::applies(view.setup()) => terms::log_grid(history, view, window)?,
        GridKind::Log => slots::log_grid(history, view, window, takeover(history))?,
        GridKind::Ballots => ballots::ballot_table(history, view, window)?,
    };
    let cells = || grid.rows.iter().flat_map(|row| &row.cells);
    let is_explaining = cells().any(|cell| cell.emphasis == Some(Emphasis::Evidence));
    let latest = cells().filter_map(|cell| cell.step).max().filter(|_| !is_explaining);
    for cell in grid.rows.iter_mut().flat_map(|row| &mut row.cells) {
        if latest.is_some() && cell.step == latest && cell.state != CellState::Closed {
            cell.emphasis.get_or_insert(Emphasis::Latest);
        }
    }
    Some(grid)
}

fn pill(view: &View<'_>, value: &Value) -> ValuePill {
    ValuePill { text: value.to_string(), slot: value_slot(view.world, value) }
}

/// Returns a step that made `holds` true, given that it is true at the cursor. This is the first such step unless a
/// crash undid it in between.
fn step_that_made(history: &History, holds: impl Fn(&sim::World) -> bool) -> usize {
    history.line()[..history.position()].partition_point(|&id| !holds(&history.moment(id).world))
}
