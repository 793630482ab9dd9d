//! What ballots and logs have in common on the stage: a node is a row, and notes and outlines surround the rows.

use super::arrange::HEADER;
use super::ballots::{BallotColumn, Ballots, Ribbon};
use super::card::Card;
use super::fit::GAP;
use super::frame::Frame;
use super::logs::Logs;
use super::node::{Face, NodeLayout};
use super::piece::{Piece, PieceKind, Tint};
use super::{Point, Recent, Rect};
use crate::View;
use crate::protocols::depiction;
use crate::typesetting::{Font, Placer};
use protocol::{NodeId, NodeSet, Role, Setup};
use std::ops::Range;
use text::say;

/// The height of a heading or a note at unit 1.
pub(super) const NOTE_HEIGHT: f32 = 17.0;
/// How far an outline reaches above and below its rows.
pub(super) const OUTLINE_MARGIN: f32 = 2.5;

/// The widths of the text at both ends of a row, at unit 1. The columns lie between them.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Ends {
    /// The node's name, above its first line.
    pub head: f32,
    /// The other lines.
    pub tail: f32,
}

/// A protocol's state as rows.
pub(super) trait Rows {
    fn ends(&self) -> Ends;

    /// Leaves on a card only what no piece shows.
    fn shorten(&self, card: &mut Card);

    /// Gives each node its pieces, and returns the ribbons along which adopted values have come.
    fn furnish(&self, nodes: &mut [NodeLayout]) -> Vec<Ribbon>;

    /// Returns the columns' headings and the legend. `block` is the bounds of all rows.
    fn headings(&self, block: Rect, placer: &mut Placer) -> Vec<Piece>;

    /// Returns what only the audience knows.
    fn remarks(&self, rows: &[&NodeLayout], block: Rect, placer: &mut Placer) -> Vec<Piece>;

    /// Returns the columns in the stage's coordinates, if they are ballots.
    fn ballots(&self, _block: Rect) -> Vec<BallotColumn> {
        Vec::new()
    }

    /// Returns the middle of a slot's column, relative to a row and at unit 1.
    fn middle_of(&self, _slot: u32) -> Option<f32> {
        None
    }
}

/// Returns `None` if the protocol has neither ballots nor a log.
pub(super) fn rows_of<'a>(
    view: &'a View<'a>,
    recent: &'a Recent<'a>,
    frame: &Frame,
) -> Option<Box<dyn Rows + 'a>> {
    match depiction(view.setup()).paxos() {
        Some(config) => Some(Box::new(Ballots::new(view, recent, frame, config))),
        None => Some(Box::new(Logs::new(view, recent, frame)?)),
    }
}

impl Face {
    pub(super) fn of(setup: &Setup, role: Role) -> Self {
        let has_ballots = depiction(setup).paxos().is_some();
        match role {
            Role::Acceptor | Role::Server if has_ballots => Face::Row,
            _ if has_ballots => Face::Desk,
            _ if setup.first_slot().is_some() && role != Role::Client => Face::Log,
            _ => Face::Lines,
        }
    }

    /// Whether the card has columns.
    pub fn is_row(self) -> bool {
        matches!(self, Face::Row | Face::Log)
    }
}

/// What is drawn around the rows.
#[derive(Default)]
pub(super) struct Surroundings {
    pub ballots: Vec<BallotColumn>,
    pub headings: Vec<Piece>,
    pub remarks: Vec<Piece>,
}

/// Places the surroundings, and takes their room. Returns `None` if all rows are hidden.
pub(super) fn surroundings(
    view: &View<'_>,
    content: &dyn Rows,
    nodes: &[NodeLayout],
    unit: f32,
    placer: &mut Placer,
) -> Option<Surroundings> {
    let mut rows: Vec<&NodeLayout> = nodes.iter().filter(|node| node.face.is_row()).collect();
    rows.sort_by(|a, b| a.rect.y.total_cmp(&b.rect.y));
    let top = rows.first()?.rect;
    let block = Rect { height: rows.last()?.rect.bottom() - top.y, ..top };
    let headings = content.headings(block, placer);
    let crashed = nodes.iter().filter(|node| node.card.is_down && node.face != Face::Lines);
    let downs: Vec<Piece> = crashed.filter_map(|node| down(node, unit, placer)).collect();
    // These come last, so that no outline crosses them.
    let quorums =
        if view.world.observer().is_none() { content.remarks(&rows, block, placer) } else { Vec::new() };
    let remarks = [quorums, downs].concat();
    Some(Surroundings { ballots: content.ballots(block), headings, remarks })
}

/// Returns the place of a heading, relative to the rows and at unit 1.
pub(super) fn above_rows(x: f32, width: f32) -> Rect {
    Rect { x, y: -NOTE_HEIGHT - OUTLINE_MARGIN - 1.0, width, height: NOTE_HEIGHT }
}

/// Returns the note beside a node that is down.
fn down(node: &NodeLayout, unit: f32, placer: &mut Placer) -> Option<Piece> {
    let text = say("card-down", &[]);
    let width = (Font::STAGE_BOLD.width(&text) + 2.0 * GAP) * unit;
    let height = NOTE_HEIGHT * unit;
    let card = node.rect;
    let above = card.y - height + 2.0 * unit;
    let corners =
        [(card.x, above), (card.x - width, card.y), (card.right(), card.y), (card.x, card.bottom())];
    let rect = placer.place_among(corners.map(|(x, y)| Rect { x, y, width, height }))?;
    let key = format!("down {}", node.card.node.0);
    Some(Piece { text, ..Piece::new(key, PieceKind::Note, rect, Tint::Fault) })
}

/// Some nodes that a line surrounds.
pub(super) struct Quorum {
    pub key: String,
    /// The part of a row that is surrounded, at unit 1.
    pub span: Range<f32>,
    pub members: NodeSet,
    pub tint: Tint,
    pub is_new: bool,
}

impl Quorum {
    /// Returns an outline for each run of members that are neighbours.
    pub fn outlines(&self, rows: &[&NodeLayout], unit: f32) -> Vec<Piece> {
        let is_member = |row: &NodeLayout| self.members.contains(row.card.node);
        let runs =
            rows.chunk_by(|row, next| is_member(row) && is_member(next)).filter(|run| is_member(run[0]));
        let outline = |run: &[&NodeLayout]| {
            let top = run[0].rect;
            let y = top.y - OUTLINE_MARGIN * unit;
            let rect = Rect {
                x: top.x + self.span.start * unit,
                y,
                width: (self.span.end - self.span.start) * unit,
                height: run[run.len() - 1].rect.bottom() + OUTLINE_MARGIN * unit - y,
            };
            let NodeId(first) = run[0].card.node;
            let key = format!("{} from {first}", self.key);
            Piece::new(key, PieceKind::Outline, rect, self.tint).appearing_if(self.is_new)
        };
        runs.map(outline).collect()
    }
}

/// A part of the legend.
#[derive(Clone)]
pub(super) enum Key {
    Word(String),
    /// A small piece of this kind, and its meaning.
    Sample(PieceKind, String),
}

/// Places the first legend that fits above the rows.
pub(super) fn legend(forms: &[&[Key]], block: Rect, unit: f32, placer: &mut Placer) -> Vec<Piece> {
    const HEIGHT: f32 = NOTE_HEIGHT - 1.0;
    let centre = Point { x: block.centre().x, y: HEADER + HEIGHT / 2.0 * unit };
    let line = |keys: &[Key]| {
        let mut pieces: Vec<Piece> = Vec::new();
        let mut add = |kind, gap: f32, width, height: f32, text: &str| {
            let x = pieces.last().map_or(0.0, |last| last.rect.right() + gap);
            let rect = Rect { x, y: (HEIGHT - height) / 2.0, width, height };
            let piece = Piece::new(format!("legend {}", pieces.len()), kind, rect, Tint::Neutral);
            pieces.push(Piece { text: text.to_owned(), ..piece });
        };
        for key in keys {
            let word = match key {
                Key::Word(word) => word,
                Key::Sample(kind, word) => {
                    let (width, height) = if *kind == PieceKind::Bar { (GAP, 14.0) } else { (12.0, 12.0) };
                    add(*kind, 3.0 * GAP, width, height, "");
                    word
                }
            };
            let gap = if matches!(key, Key::Word(_)) { 3.0 * GAP } else { GAP };
            add(PieceKind::Caption, gap, Font::STAGE.width(word), HEIGHT, word);
        }
        let width = pieces.last().map_or(0.0, |last| last.rect.right()) + GAP;
        (pieces, placer.framed(Rect::around(centre, width * unit, HEIGHT * unit)))
    };
    let lines: Vec<_> = forms.iter().copied().map(line).collect();
    let Some((pieces, Rect { x, y, .. })) = placer.place(lines) else { return Vec::new() };
    pieces.into_iter().map(|piece| piece.placed(Point { x, y }, unit)).collect()
}
