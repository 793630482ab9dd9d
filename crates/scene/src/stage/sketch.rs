//! The stage as a drawing for export, with fixed coordinates in place of the page's CSS layout.

mod pieces;
mod tokens;

use super::annotations::title_rect;
use super::ballots::measures::HEAD;
use super::card::{Card, Line};
use super::fit::{DOT, GAP, LINE_HEIGHT, PADDING_X, line_width, pill_width};
use super::place::{Point, Rect};
use super::{NodeLayout, StageLayout, Wire};
use crate::drawing::{Anchor, Drawing, Ink, Part, Shape};
use crate::typesetting::{Font, Placer, Weight, count};
use crate::{Dots, Face, Severity, TokenState, ValuePill};
use protocol::Role;
use text::say;

/// The distance from the middle of a line to its baseline, at unit 1.
const BASELINE: f32 = 4.6;

impl StageLayout {
    /// Converts the stage to a drawing.
    pub fn drawing(&self) -> Drawing {
        let mut pen = Pen { unit: self.unit, parts: Vec::new(), placer: Placer::new(self.size) };
        pen.placer.occupy(self.text_boxes().into_iter().map(|(_, rect)| rect));
        let regions = self.regions();
        for segment in self.dividers(&regions).iter().flat_map(|line| line.windows(2)) {
            pen.add(Shape::Line(segment[0], segment[1]), Ink::WireCut);
        }
        self.wires
            .iter()
            .filter(|wire| wire.is_cut && !wire.crosses_partition(&regions))
            .for_each(|wire| pen.cut(wire));
        let tokens = || self.tokens.iter().filter(|token| token.state != TokenState::Arrived);
        tokens().for_each(|token| pen.arrow(token));
        for column in &self.columns {
            pen.text(title_rect(column, self.unit).centre(), Anchor::Middle, &column.title, Ink::Quiet);
        }
        self.nodes.iter().for_each(|node| pen.card(node, self.is_flat && node.card.role == Role::Acceptor));
        self.ribbons.iter().for_each(|ribbon| pen.ribbon(ribbon));
        self.nodes
            .iter()
            .flat_map(|node| &node.pieces)
            .chain(&self.headings)
            .chain(&self.remarks)
            .for_each(|piece| pen.piece(piece));
        self.nodes.iter().for_each(|node| pen.refusal(node));
        tokens().for_each(|token| pen.token(token));
        if let Some(note) = &self.overflow {
            pen.text(note.rect.centre(), Anchor::Middle, &note.text, Ink::Quiet);
        }
        Drawing { size: self.size, unit: self.unit, parts: pen.parts }
    }
}

/// Returns the middle of the line with a node's name. A row centres it together with the line below it.
fn name_line(node: &NodeLayout, unit: f32) -> f32 {
    if node.face.is_row() {
        node.rect.centre().y - count(node.card.lines.len().min(1)) * LINE_HEIGHT / 2.0 * unit
    } else {
        node.rect.y + HEAD / 2.0 * unit
    }
}

struct Pen {
    placer: Placer,
    unit: f32,
    parts: Vec<Part>,
}

impl Pen {
    fn add(&mut self, shape: Shape, ink: impl Into<Ink>) -> &mut Part {
        self.parts.push(Part::new(shape, ink));
        self.parts.last_mut().expect("just added")
    }

    /// Writes text that is vertically centred on a point.
    fn text(&mut self, at: Point, anchor: Anchor, text: &str, ink: impl Into<Ink>) {
        self.add(Shape::Text(Point { y: at.y + BASELINE * self.unit, ..at }, anchor, text.to_owned()), ink);
    }

    /// Writes text at a cursor, and moves the cursor past it.
    fn write(&mut self, cursor: &mut Point, text: &str, font: Font, ink: Ink) {
        if !text.is_empty() {
            self.text(*cursor, Anchor::Start, text, ink);
            cursor.x += (font.width(text) + GAP) * self.unit;
        }
    }

    fn cut(&mut self, wire: &Wire) {
        for segment in wire.route.points().windows(2) {
            self.add(Shape::Line(segment[0], segment[1]), Ink::WireCut);
        }
        let Point { x, y } = wire.route.at(0.5);
        let arm = 7.0 * self.unit;
        for side in [-arm, arm] {
            self.add(
                Shape::Line(Point { x: x - arm, y: y - side }, Point { x: x + arm, y: y + side }),
                Ink::Lane,
            );
        }
    }

    fn card(&mut self, node: &NodeLayout, is_flat: bool) {
        let card = &node.card;
        let outline = Shape::Rect(node.rect, 8.0 * self.unit);
        if card.is_active {
            self.add(outline.clone(), Ink::Active);
        }
        let owner = card.owner.filter(|_| !node.face.is_row() || node.has_banner());
        let part = self.add(outline.clone(), if card.is_down { Ink::CardDown } else { Ink::Card(owner) });
        part.title.clone_from(&card.description);
        if node.has_banner() && node.face == Face::Log {
            let Rect { x, .. } = node.rect;
            let y = name_line(node, self.unit) - LINE_HEIGHT / 2.0 * self.unit;
            let width = (node.ends.head - 2.0 * GAP) * self.unit;
            let banner = Rect { x: x + GAP * self.unit, y, width, height: LINE_HEIGHT * self.unit };
            self.add(Shape::Rect(banner, GAP * self.unit), Ink::TokenFill(owner));
        } else if node.has_banner() {
            let banner = Rect { height: HEAD * self.unit, ..node.rect };
            let lower_half = Rect { y: banner.centre().y, height: banner.height / 2.0, ..banner };
            self.add(Shape::Rect(banner, 8.0 * self.unit), Ink::TokenFill(owner));
            self.add(Shape::Rect(lower_half, 0.0), Ink::TokenFill(owner));
        }
        if card.chose.is_some() && !card.is_down {
            self.add(outline, Ink::Approval);
        }
        self.card_text(node, is_flat);
    }

    fn refusal(&mut self, node: &NodeLayout) {
        if let Some((tag, refusal)) = node.tag.as_ref().zip(node.refusal.as_ref()) {
            let ink = if refusal.severity == Severity::Refused { Ink::DownText } else { Ink::Quiet };
            self.add(Shape::Rect(tag.rect, GAP * self.unit), Ink::Card(None));
            self.text(tag.rect.centre(), Anchor::Middle, &tag.text, ink);
        }
    }

    fn card_text(&mut self, node: &NodeLayout, is_flat: bool) {
        let NodeLayout { card, rect, .. } = node;
        let unit = self.unit;
        let left = rect.x + PADDING_X / 2.0 * unit;
        let top = if is_flat { rect.centre().y } else { name_line(node, unit) };
        let mut cursor = Point { x: left, y: top };
        let headline =
            if card.is_down && node.face == Face::Lines { &say("card-down", &[]) } else { &card.headline };
        let ink = Ink::TokenText { is_filled: node.has_banner(), weight: Weight::Bold };
        self.write(&mut cursor, &card.name, Font::STAGE_BOLD, ink);
        if node.face == Face::Desk {
            cursor.x = rect.right() - (PADDING_X / 2.0 + Font::STAGE_BOLD.width(headline)) * unit;
        }
        self.write(&mut cursor, headline, Font::STAGE_BOLD, ink);
        if node.face == Face::Lines && !is_flat {
            cursor.y += GAP * unit;
        }
        if let Some(mark) = card.chose.and_then(|_| node.quorum_mark(false)) {
            self.text(
                Point { x: rect.right() - PADDING_X / 2.0 * unit, y: top },
                Anchor::End,
                &mark,
                Ink::Quiet,
            );
        }
        for (index, line) in card.lines.iter().filter(|_| !(is_flat && card.is_down)).enumerate() {
            if node.face == Face::Log && index > 0 {
                let x = rect.right() - (node.ends.tail - PADDING_X / 2.0) * unit;
                cursor = Point { x, y: top + count(index - 1) * LINE_HEIGHT * unit };
            } else if !is_flat {
                cursor = Point { x: left, y: cursor.y + LINE_HEIGHT * unit };
            }
            let width = line_width(line) * unit;
            let bounds = Rect::around(
                Point { x: cursor.x + width / 2.0, ..cursor },
                width + GAP * unit,
                LINE_HEIGHT * unit,
            );
            if line.is_changed {
                self.add(Shape::Rect(bounds, GAP * unit), Ink::Fresh);
            }
            self.line(&mut cursor, card, line);
        }
    }

    fn line(&mut self, cursor: &mut Point, card: &Card, line: &Line) {
        if let Some(dots) = line.dots {
            self.dots(cursor, card.owner.unwrap_or(0), dots);
        }
        self.write(cursor, &line.label, Font::STAGE, Ink::CardLabel);
        self.write(cursor, &line.text, Font::STAGE_BOLD, Ink::CardText);
        if let Some(value) = &line.value {
            let width = pill_width(&value.text) * self.unit;
            self.pill(Point { x: cursor.x + width / 2.0, ..*cursor }, value);
            cursor.x += width + GAP * self.unit;
        }
    }

    fn pill(&mut self, centre: Point, value: &ValuePill) {
        let rect = Rect::around(centre, pill_width(&value.text) * self.unit, 15.0 * self.unit);
        self.add(Shape::Rect(rect, rect.height / 2.0), Ink::Value(value.slot));
        self.text(centre, Anchor::Middle, &value.text, Ink::ValueText);
    }

    /// Draws a dot for each reply that is needed or has arrived.
    fn dots(&mut self, cursor: &mut Point, owner: usize, dots: Dots) {
        let radius = 3.5 * self.unit;
        for index in 0..dots.shown() {
            let ink = Ink::Dot { owner, is_filled: index < dots.have, is_needed: index < dots.need };
            self.add(Shape::Circle(Point { x: cursor.x + radius, ..*cursor }, radius), ink);
            cursor.x += DOT * self.unit;
        }
        cursor.x += GAP * self.unit;
    }
}
