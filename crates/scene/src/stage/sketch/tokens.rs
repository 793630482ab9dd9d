//! The arrows and tokens of an exported stage.

use super::Pen;
use crate::drawing::{Anchor, Ink, Shape};
use crate::stage::emphasis::Prominence;
use crate::stage::label::{GAP, LabelRow, ROW_HEIGHT};
use crate::typesetting::{Font, count};
use crate::{Point, Rect, Token, TokenState};

impl Pen {
    pub(super) fn arrow(&mut self, token: &Token) {
        let is_faint = token.is_faint() || !token.state.is_in_flight();
        for segment in token.route.points().windows(2) {
            let ink = if is_faint { Ink::Trail } else { Ink::TokenOutline(token.owner) };
            self.add(Shape::Line(segment[0], segment[1]), ink);
        }
        if token.state.is_in_flight() {
            let head = token.route.head(if is_faint { 6.0 } else { 9.0 } * self.unit);
            self.add(Shape::Polygon(head.to_vec()), Ink::TokenFill(token.owner));
        }
    }

    pub(super) fn token(&mut self, token: &Token) {
        let unit = self.unit;
        let rect = token.rect(self.unit);
        let is_filled =
            !token.is_reply() && token.state == TokenState::Flying && token.prominence != Prominence::Quiet;
        let shape =
            if token.is_dot { Shape::Circle(token.at, 5.0 * unit) } else { Shape::Rect(rect, 11.0 * unit) };
        let ink = match token.state {
            TokenState::Lost | TokenState::Held | TokenState::Refused => Ink::TokenFaded,
            _ if is_filled => Ink::TokenFill(token.owner),
            _ => Ink::TokenOutline(token.owner),
        };
        let part = self.add(shape, ink);
        part.title.clone_from(&token.description);
        if !token.is_dot {
            self.label(token, is_filled);
        }
        if token.state == TokenState::Lost {
            let left = rect.x;
            let right = rect.x + rect.width;
            for (from, to) in [(rect.y, rect.bottom()), (rect.bottom(), rect.y)] {
                self.add(Shape::Line(Point { x: left, y: from }, Point { x: right, y: to }), Ink::Trail);
            }
        }
        if token.is_copy {
            self.copy_mark(rect);
        }
    }

    fn copy_mark(&mut self, token: Rect) {
        const MARK: &str = "×2";
        let width = Font::STAGE.width(MARK) * self.unit;
        let height = Font::STAGE.size * self.unit;
        let corners = [
            (token.right(), token.y),
            (token.x - width, token.y),
            (token.x, token.y - height),
            (token.x, token.bottom()),
        ];
        if let Some(rect) = self.placer.place_among(corners.map(|(x, y)| Rect { x, y, width, height })) {
            self.text(rect.centre(), Anchor::Middle, MARK, Ink::Copy);
        }
    }

    fn label(&mut self, token: &Token, is_filled: bool) {
        let unit = self.unit;
        let rows = &token.label.rows;
        let middle = token.at.x;
        for (index, row) in rows.iter().enumerate() {
            let y = token.at.y + (count(index) - count(rows.len() - 1) / 2.0) * ROW_HEIGHT * unit;
            let (words, value) = row.widths(index);
            let centre = Point { x: middle - value / 2.0 * unit, y };
            let ink = Ink::TokenText { is_filled, weight: LabelRow::font(index).weight };
            if !row.text.is_empty() {
                self.text(centre, Anchor::Middle, &row.text, ink);
            }
            if let Some(pill) = &row.value {
                self.pill(Point { x: middle + words.midpoint(GAP) * unit, y }, pill);
            }
        }
    }
}
