//! The pieces and ribbons of an exported stage.

use super::Pen;
use crate::drawing::{Anchor, Ink, Shape};
use crate::stage::arrange::sin_cos;
use crate::stage::piece::STAR_WIDTH;
use crate::{Cue, Piece, PieceKind, Point, Rect, Ribbon, Tint};

/// The distance between the lines that hatch closed ballots, and half the width of a ribbon, at unit 1.
const HATCHING: f32 = 8.0;
const RIBBON: f32 = 3.5;
/// The distance from the middle of a line to its baseline, in em.
const BASELINE: f32 = 0.355;

impl Pen {
    pub(super) fn piece(&mut self, piece: &Piece) {
        let Piece { kind, rect, tint, .. } = *piece;
        let radius = match kind {
            _ if piece.cue == Cue::Fall || rect.width <= 0.0 => return,
            PieceKind::Caption | PieceKind::Note | PieceKind::Hearsay => None,
            PieceKind::Closed | PieceKind::Promise | PieceKind::Bar | PieceKind::Executed => {
                Some(2.0 * self.unit)
            }
            PieceKind::Learned
            | PieceKind::Slot
            | PieceKind::PromiseSeat
            | PieceKind::EmptySeat
            | PieceKind::Outline => Some((5.0 * self.unit).min(0.2 * rect.height)),
            _ => Some(rect.height.min(rect.width) / 2.0),
        };
        if let Some(radius) = radius {
            let tint = if piece.cue == Cue::Block { Tint::Fault } else { tint };
            self.add(Shape::Rect(rect, radius), Ink::Piece(kind, tint));
        }
        let mut centre = rect.centre();
        match kind {
            PieceKind::Closed => self.hatch(rect),
            PieceKind::Winner if !piece.text.is_empty() => {
                centre.x -= STAR_WIDTH / 2.0 * self.unit;
                self.star(Point { x: rect.right() - 0.75 * STAR_WIDTH * self.unit, ..centre });
            }
            _ => {}
        }
        if !piece.text.is_empty() {
            let y = centre.y + BASELINE * f32::from(piece.font_size) * self.unit;
            let (x, anchor) =
                if kind == PieceKind::Caption { (rect.x, Anchor::Start) } else { (centre.x, Anchor::Middle) };
            let ink = Ink::PieceText { kind, tint, font_size: piece.font_size };
            self.add(Shape::Text(Point { x, y }, anchor, piece.text.clone()), ink);
        }
        if kind == PieceKind::Abandoned {
            let stroke =
                Shape::Line(Point { x: rect.x, y: rect.bottom() }, Point { x: rect.right(), y: rect.y });
            self.add(stroke, Ink::Lane);
        }
    }

    fn hatch(&mut self, rect: Rect) {
        let step = HATCHING * self.unit;
        let starts = std::iter::successors(Some(rect.x), |x| Some(x + step));
        for x in starts.take_while(|x| x + step < rect.right()) {
            self.add(Shape::Line(Point { x, y: rect.bottom() }, Point { x: x + step, y: rect.y }), Ink::Wire);
        }
    }

    fn star(&mut self, centre: Point) {
        let corner = |index: u8| {
            let (sin, cos) = sin_cos(f64::from(index) / 10.0);
            let radius = if index.is_multiple_of(2) { 5.5 } else { 2.4 } * self.unit;
            Point { x: centre.x + radius * sin, y: centre.y - radius * cos }
        };
        self.add(Shape::Polygon((0..10).map(corner).collect()), Ink::Star);
    }

    pub(super) fn ribbon(&mut self, ribbon: &Ribbon) {
        let points = ribbon.route.points();
        let unit = self.unit;
        let edge = |side: f32| points.iter().map(move |at| Point { y: at.y + side * RIBBON * unit, ..*at });
        let band = edge(-1.0).chain(edge(1.0).rev()).collect();
        self.add(Shape::Polygon(band), Ink::Ribbon(ribbon.tint));
    }
}
