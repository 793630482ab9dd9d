//! Converts a grid to a drawing for export.

use super::{Emphasis, Grid, GridCell};
use crate::scene::typesetting::{Font, count};
use crate::scene::{Anchor, Drawing, ExportInk, Ink, Part, Point, Rect, Shape, Size};
use crate::text::say;

const LINE: f32 = 16.0;
const GAP: f32 = 8.0;
const HEADER_FONT: Font = Font::bold(15.0);

impl GridCell {
    /// Formats the votes so far, such as "2 of 3 votes".
    pub fn tally(&self) -> Option<String> {
        self.votes.map(|votes| say("grid-votes", &[("have", votes.have.into()), ("need", votes.need.into())]))
    }

    fn texts(&self) -> Vec<String> {
        let remark = match self.emphasis {
            Some(Emphasis::Conflict) => Some(say("grid-conflict", &[])),
            Some(Emphasis::Stale) => Some(say("grid-stale", &[])),
            _ => None,
        };
        self.value
            .iter()
            .map(|value| value.text.clone())
            .chain(self.tally())
            .chain(self.lines.clone())
            .chain(remark)
            .collect()
    }
}

impl Grid {
    pub(crate) fn sketch(&self) -> Drawing<ExportInk> {
        let cells = || self.rows.iter().flat_map(|row| &row.cells).map(GridCell::texts);
        let values = self.rows.iter().filter_map(|row| Some(row.value.as_ref()?.text.clone()));
        let texts = cells()
            .flatten()
            .chain(values)
            .chain(self.columns.clone())
            .chain(self.rows.iter().flat_map(|row| [row.name.clone(), row.status.clone()]));
        let width = texts.map(|text| HEADER_FONT.width(&text) + 2.0 * GAP).fold(90.0, f32::max);
        let height = LINE * count(cells().map(|texts| texts.len()).fold(3, usize::max)) + GAP;
        // Raft's many short entries do not need the width of the row headers.
        let entries = cells().flatten().map(|text| Font::STAGE.width(&text) + GAP);
        let cell_width = if self.is_by_term { entries.fold(2.0 * LINE, f32::max) } else { width };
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
                Ink::CardName.into(),
            ));
        }
        for (at, row) in self.rows.iter().enumerate() {
            let header =
                [&row.name].into_iter().chain(row.value.iter().map(|value| &value.text)).chain([&row.status]);
            parts.extend(lines(
                rect(at, 0).centre(),
                header.filter(|text| !text.is_empty()).cloned().collect(),
                Ink::LaneName(row.owner).into(),
            ));
            for (column, cell) in (1..).zip(&row.cells) {
                draw_cell(&mut parts, cell, rect(at, column), row.owner);
            }
        }
        let end = rect(self.rows.len(), self.columns.len());
        Drawing { size: Size { width: end.x, height: end.y }, unit: 1.0, window: None, parts }
    }
}

fn draw_cell(parts: &mut Vec<Part<ExportInk>>, cell: &GridCell, rect: Rect, owner: Option<usize>) {
    let state = cell.state;
    let value = cell.value.as_ref().map_or(0, |value| value.slot);
    let background = ExportInk::Cell { state, value, owner };
    let outline = cell.emphasis.map(ExportInk::CellOutline);
    parts.extend([background].into_iter().chain(outline).map(|ink| Part::inked(Shape::Rect(rect, GAP), ink)));
    parts.extend(lines(rect.centre(), cell.texts(), ExportInk::CellText(state)));
}

/// Returns lines of text centred on a point.
fn lines(centre: Point, texts: Vec<String>, ink: ExportInk) -> impl Iterator<Item = Part<ExportInk>> {
    let top = centre.y - LINE * (count(texts.len()) / 2.0 - 0.75);
    texts.into_iter().enumerate().map(move |(at, text)| {
        Part::inked(Shape::Text(Point { y: top + LINE * count(at), ..centre }, Anchor::Middle, text), ink)
    })
}
