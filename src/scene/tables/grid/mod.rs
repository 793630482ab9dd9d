//! The state as a table: the log grid (nodes by slots) and the ballot table (ballots by acceptors).

mod argument;
mod ballots;
mod records;
mod sketch;
mod slots;

use crate::protocol::{Numbering, Setup, Value};
use crate::scene::{Dots, ValuePill, View, value_slot};
use crate::sim::History;
use crate::text::say;

/// Which table a protocol has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum GridKind {
    /// Nodes by slots.
    Log,
    /// Ballots by acceptors.
    Ballots,
}

impl GridKind {
    /// `None` for a protocol with neither a log nor ballots.
    pub fn of(setup: &Setup) -> Option<Self> {
        let has_ballots = setup.quorums().is_some() && setup.numbering() != Numbering::Unnumbered;
        setup.first_slot().map(|_| GridKind::Log).or(has_ballots.then_some(GridKind::Ballots))
    }

    /// The table's name.
    pub fn title(self) -> String {
        say(if self == GridKind::Log { "grid-log" } else { "grid-ballots" }, &[])
    }
}

/// Which part of a table to show. The default follows the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct GridWindow {
    /// The first slot or ballot; see [`Grid::earlier`] and [`Grid::later`].
    pub first: Option<usize>,
    /// The ballot to explain; see [`GridRow::ballot`].
    pub selected: Option<usize>,
    /// How many slots or ballots to show.
    pub length: Option<usize>,
}

/// A log grid or a ballot table.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Grid {
    /// Which of the two it is.
    pub kind: GridKind,
    /// The column headers, starting with the one above the row headers.
    pub columns: Vec<String>,
    /// The rows.
    pub rows: Vec<GridRow>,
    /// Sentences to show below the table.
    pub notes: Vec<String>,
    /// Where the previous page starts, if there is one.
    pub earlier: Option<usize>,
    /// Where the next page starts, if there is one.
    pub later: Option<usize>,
}

/// A node's log, the chosen commands, or a ballot.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct GridRow {
    /// The row header.
    pub name: String,
    /// A word below it, such as "down" or "chosen".
    pub status: String,
    /// A ballot's value.
    pub value: Option<ValuePill>,
    /// The colour of a ballot's proposer.
    pub owner: Option<usize>,
    /// Identifies a ballot that can be explained.
    pub ballot: Option<usize>,
    /// The cells.
    pub cells: Vec<GridCell>,
}

/// One cell. Its text says everything that its colour does.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct GridCell {
    /// How it is drawn.
    pub state: CellState,
    /// The command or value.
    pub value: Option<ValuePill>,
    /// Short lines below the value: the state, the ballot, its part in an argument.
    pub lines: Vec<String>,
    /// The votes so far.
    pub votes: Option<Dots>,
    /// The step that filled it.
    pub step: Option<usize>,
    /// Why it stands out.
    pub emphasis: Option<Emphasis>,
}

/// How a cell is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum CellState {
    /// Nothing is there.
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
    /// Accepted.
    Accepted,
    /// The node knows that it is chosen.
    Learned,
    /// Executed.
    Executed,
    /// Chosen.
    Chosen,
}

impl CellState {
    /// Its name in style sheets.
    pub fn key(self) -> &'static str {
        match self {
            CellState::Empty => "empty",
            CellState::Gap => "gap",
            CellState::Proposed => "proposed",
            CellState::Promised => "promised",
            CellState::Closed => "closed",
            CellState::Accepted => "accepted",
            CellState::Learned => "learned",
            CellState::Executed => "executed",
            CellState::Chosen => "chosen",
        }
    }

    fn word(self) -> String {
        say(&format!("cell-{}", self.key()), &[])
    }
}

/// Why a cell stands out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Emphasis {
    /// It is the last one that changed.
    Latest,
    /// The entry contradicts its slot's decision.
    Conflict,
    /// It explains the selected ballot's value.
    Evidence,
}

/// The protocol's table at the history's cursor. While a question is open, it shows stored state and no conclusions.
pub fn grid(history: &History, view: &View<'_>, window: GridWindow) -> Option<Grid> {
    let mut grid = match GridKind::of(view.setup())? {
        GridKind::Log => slots::log_grid(history, view, window)?,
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

/// A step that made `holds` true, given that it is true now. It is the first one unless a crash has undone it in between.
fn step_that_made(history: &History, holds: impl Fn(&crate::sim::World) -> bool) -> usize {
    history.line()[..history.position()].partition_point(|&id| !holds(&history.moment(id).world))
}
