//! Converts a grid to a drawing for export.

use super::{Emphasis, Grid, GridCell};
use crate::typesetting::{Font, count};
use crate::{Anchor, Drawing, Ink, Part, Point, Rect, Shape, Size};
use text::say;

const LINE: f32 = 16.0;
const GAP: f32 = 8.0;
const HEADER_FONT: Font = Font::bold(15.0);

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Fit {
    Roomy,
    /// A slide scales the table to its room, so smaller cells give larger type. They have this many lines.
    Tight(usize),
}

impl Fit {
    /// Keeps the first and the last lines. The one that goes first is a cell's state, which its style shows too.
    fn trimmed(self, mut lines: Vec<String>) -> Vec<String> {
        while matches!(self, Fit::Tight(most) if lines.len() > most) {
            lines.remove(1);
        }
        lines
    }
}

impl GridCell {
    /// Formats the votes so far, such as "2 of 3 votes".
    pub fn tally(&self) -> Option<String> {
        self.votes.map(|votes| say("grid-votes", &[("have", votes.have.into()), ("need", votes.need.into())]))
    }

    fn texts(&self, fit: Fit) -> Vec<String> {
        let remark = match self.emphasis {
            Some(Emphasis::Conflict) => Some(say("grid-conflict", &[])),
            Some(Emphasis::Stale) => Some(say("grid-stale", &[])),
            _ => None,
        };
        let value = self.value.iter().map(|value| value.text.clone());
        fit.trimmed(value.chain(self.tally()).chain(self.lines.clone()).chain(remark).collect())
    }
}

impl Grid {
    pub(crate) fn sketch(&self, fit: Fit) -> Drawing {
        let cells = || self.rows.iter().flat_map(|row| &row.cells).map(|cell| cell.texts(fit));
        let values = self.rows.iter().filter_map(|row| Some(row.value.as_ref()?.text.clone()));
        let headers = values
            .chain(self.columns.clone())
            .chain(self.rows.iter().flat_map(|row| [row.name.clone(), row.status.clone()]));
        let (width, line_count) = match fit {
            Fit::Roomy => (
                cells()
                    .flatten()
                    .chain(headers)
                    .map(|text| HEADER_FONT.width(&text) + 2.0 * GAP)
                    .fold(90.0, f32::max),
                3,
            ),
            Fit::Tight(lines) => (headers.map(|text| HEADER_FONT.width(&text)).fold(0.0, f32::max), lines),
        };
        let height = LINE * count(cells().map(|texts| texts.len()).fold(line_count, usize::max)) + GAP;
        // Raft's many short entries do not need the width of the row headers.
        let entries = cells().flatten().map(|text| Font::STAGE.width(&text) + GAP);
        let cell_width = match fit {
            _ if self.is_by_term => entries.fold(2.0 * LINE, f32::max),
            Fit::Tight(_) => entries.fold(width, f32::max),
            Fit::Roomy => width,
        };
        let rect = |row: usize, column: usize| Rect {
            x: GAP + count(column) * (cell_width + GAP) + if column == 0 { 0.0 } else { width - cell_width },
            y: 2.0 * LINE + count(row) * (height + GAP),
            width: if column == 0 { width } else { cell_width },
            height,
        };
        let mut parts = Vec::new();
        for (column, header) in self.columns.iter().enumerate() {
            parts.extend(lines(
                Point { y: LINE, ..rect(0, column).centre() },
                vec![header.clone()],
                Ink::CardName,
            ));
        }
        for (at, row) in self.rows.iter().enumerate() {
            let header =
                [&row.name].into_iter().chain(row.value.iter().map(|value| &value.text)).chain([&row.status]);
            parts.extend(lines(
                rect(at, 0).centre(),
                fit.trimmed(header.filter(|text| !text.is_empty()).cloned().collect()),
                Ink::LaneName(row.owner),
            ));
            for (column, cell) in (1..).zip(&row.cells) {
                draw_cell(&mut parts, cell, rect(at, column), row.owner, fit);
            }
        }
        let end = rect(self.rows.len(), self.columns.len());
        Drawing { size: Size { width: end.x, height: end.y }, unit: 1.0, parts }
    }
}

fn draw_cell(parts: &mut Vec<Part>, cell: &GridCell, rect: Rect, owner: Option<usize>, fit: Fit) {
    let state = cell.state;
    let value = cell.value.as_ref().map_or(0, |value| value.slot);
    let background = Ink::Cell { state, value, owner };
    let outline = cell.emphasis.map(Ink::CellOutline);
    parts.extend([background].into_iter().chain(outline).map(|ink| Part::new(Shape::Rect(rect, GAP), ink)));
    parts.extend(lines(rect.centre(), cell.texts(fit), Ink::CellText(state)));
}

/// Returns lines of text centred on a point.
fn lines(centre: Point, texts: Vec<String>, ink: Ink) -> impl Iterator<Item = Part> {
    let top = centre.y - LINE * (count(texts.len()) / 2.0 - 0.75);
    texts.into_iter().enumerate().map(move |(at, text)| {
        Part::new(Shape::Text(Point { y: top + LINE * count(at), ..centre }, Anchor::Middle, text), ink)
    })
}
