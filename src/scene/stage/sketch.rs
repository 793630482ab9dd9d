//! The stage as a drawing for export, with fixed coordinates in place of the page's CSS layout.

mod tokens;

use super::card::{Card, Line};
use super::place::{Point, Rect};
use super::{NodeLayout, StageLayout, Wire};
use crate::protocol::saturating_u32;
use crate::scene::abbreviation::truncated;
use crate::scene::drawing::{Anchor, Drawing, ExportInk, Ink, Part, Shape};
use crate::scene::{Dots, Severity, Target, TokenState};
use crate::text::say;

/// The character widths of a card's fields and name, in pixels at unit 1.
const FIELD: f32 = 6.95;
const NAME: f32 = 7.4;
/// The heights of a card's lines and of its header.
const LINE: f32 = 18.0;
const HEAD: f32 = 19.0;
/// The maximum length of a node's name, in characters.
const NAME_CHARS_MAX: f32 = 16.0;
/// The minimum height of a card with stacked lines. Shorter cards show their lines side by side.
const TALL_MIN: f32 = 40.0;
/// The gap between the parts of a line.
const GAP: f32 = 5.5;

impl StageLayout {
    /// Converts the stage to a drawing.
    pub(crate) fn drawing(&self) -> Drawing<ExportInk> {
        let mut pen = Pen { unit: self.unit, parts: Vec::new() };
        for (from, to) in self.regions().into_iter().flat_map(|region| region.borders) {
            pen.add(Shape::Line(from, to), Ink::WireCut);
        }
        self.wires.iter().for_each(|wire| pen.wire(wire));
        let tokens = || self.tokens.iter().filter(|token| token.state != TokenState::Arrived);
        tokens().for_each(|token| pen.arrow(token));
        for column in &self.columns {
            let at = Point { x: column.x, y: super::arrange::HEADER + 13.0 * self.unit };
            pen.text(at, Anchor::Middle, &column.title, Ink::Quiet);
        }
        self.nodes.iter().for_each(|node| pen.card(node));
        tokens().for_each(|token| pen.token(token));
        if self.hidden > 0 {
            let count = saturating_u32(self.hidden);
            let at = Point { x: self.size.width / 2.0, y: self.size.height - 10.0 };
            pen.text(at, Anchor::Middle, &say("stage-hidden", &[("count", count.into())]), Ink::Quiet);
        }
        Drawing { size: self.size, unit: self.unit, window: None, parts: pen.parts }
    }
}

fn char_count(text: &str) -> f32 {
    #[expect(clippy::cast_precision_loss, reason = "labels are short")]
    let count = text.chars().count() as f32;
    count
}

struct Pen {
    unit: f32,
    parts: Vec<Part<ExportInk>>,
}

impl Pen {
    fn add(&mut self, shape: Shape, ink: impl Into<ExportInk>) -> &mut Part<ExportInk> {
        self.parts.push(Part::inked(shape, ink));
        self.parts.last_mut().expect("just added")
    }

    fn text(&mut self, at: Point, anchor: Anchor, text: &str, ink: impl Into<ExportInk>) {
        self.add(Shape::Text(at, anchor, text.to_owned()), ink);
    }

    fn wire(&mut self, wire: &Wire) {
        let ink = if wire.is_cut { Ink::WireCut } else { Ink::Wire };
        self.add(Shape::Line(wire.from, wire.to), ink).target = Some(Target::Link(wire.link));
        if wire.is_cut {
            let Point { x, y } = wire.from.towards(wire.to, 0.5);
            let arm = 7.0 * self.unit;
            for side in [-arm, arm] {
                let ends = (Point { x: x - arm, y: y - side }, Point { x: x + arm, y: y + side });
                self.add(Shape::Line(ends.0, ends.1), Ink::Lane);
            }
        }
    }

    fn card(&mut self, placed: &NodeLayout) {
        let card = &placed.card;
        let rect = placed.rect;
        let unit = self.unit;
        let radius = 11.0 * self.unit;
        if card.is_active {
            self.add(Shape::Rect(rect, radius), Ink::Active);
        }
        let frame = if card.is_down { Ink::CardDown } else { Ink::Card(card.owner) };
        let part = self.add(Shape::Rect(rect, radius), frame);
        part.target = Some(Target::Node(card.node));
        part.title.clone_from(&card.spoken);
        if card.chose.is_some() && !card.is_down {
            self.add(Shape::Rect(rect, radius), Ink::Approval);
        }
        if let Some(tag) = &placed.refusal {
            let at = Point { x: rect.x + rect.width - 6.0 * unit, y: rect.y - 4.0 * unit };
            self.text(
                at,
                Anchor::End,
                &tag.text,
                if tag.severity == Severity::Refused { Ink::DownText } else { Ink::Quiet },
            );
        }
        let inner = Rect { x: rect.x + 9.0 * unit, width: rect.width - 13.0 * unit, ..rect };
        if rect.height < TALL_MIN * unit { self.flat(card, inner) } else { self.tall(placed, inner) }
    }

    /// Draws a card with its header above its lines and reports. The winning report is outlined.
    fn tall(&mut self, node: &NodeLayout, inner: Rect) {
        let card = &node.card;
        let unit = self.unit;
        let mut y = inner.y + 4.0 * unit;
        self.head(card, Rect { y, height: HEAD * unit, ..inner }, false);
        y += HEAD * unit;
        for (line, wins) in node.lines() {
            let rect = Rect { y, height: LINE * unit, ..inner };
            if wins {
                let outline = Rect { x: rect.x - 4.0 * unit, width: rect.width + 6.0 * unit, ..rect };
                self.add(Shape::Rect(outline, 4.0 * unit), Ink::Card(card.owner));
            }
            self.line(card, line, rect, false);
            y += LINE * unit;
        }
    }

    /// Draws a card on a single line.
    fn flat(&mut self, card: &Card, inner: Rect) {
        let name = char_count(&card.name) * NAME;
        let name = (name + 8.0) * self.unit;
        self.head(card, Rect { width: if card.is_down { inner.width } else { name }, ..inner }, true);
        if card.is_down {
            return;
        }
        // A ballot with a value needs twice the space of a ballot alone.
        let weight = |line: &Line| if line.value.is_some() || line.dots.is_some() { 2.0 } else { 1.0 };
        let weights: f32 = card.lines.iter().map(weight).sum();
        let mut x = inner.x + name;
        for line in &card.lines {
            let width = (inner.width - name) * weight(line) / weights;
            self.line(card, line, Rect { x, width, ..inner }, true);
            x += width;
        }
    }

    fn head(&mut self, card: &Card, rect: Rect, is_flat: bool) {
        let unit = self.unit;
        let base = rect.centre().y + 4.6 * unit;
        let mut x = rect.x;
        let name = truncated(&card.name, NAME_CHARS_MAX);
        self.text(Point { x, y: base }, Anchor::Start, &name, Ink::CardName);
        x += char_count(&name) * NAME * unit;
        let mut end = rect.x + rect.width;
        if card.is_down {
            self.text(Point { x: end, y: base }, Anchor::End, &say("card-down", &[]), Ink::CardName);
            return;
        }
        if card.chose.is_some() && !is_flat {
            end -= 13.0 * unit;
            let corner = |dx: f32, dy: f32| Point { x: end + dx * unit, y: rect.centre().y + dy * unit };
            self.add(Shape::Line(corner(1.0, 0.5), corner(4.5, 4.0)), Ink::Approval);
            self.add(Shape::Line(corner(4.5, 4.0), corner(11.0, -5.0)), Ink::Approval);
        }
        if !card.headline.is_empty() && !is_flat {
            let from = x + 8.0 * unit;
            let text = truncated(&card.headline, (end - from) / (NAME * unit));
            self.text(Point { x: from, y: base }, Anchor::Start, &text, Ink::CardName);
        }
    }

    /// Draws a line's dots, label and text, with its value on the right.
    fn line(&mut self, card: &Card, line: &Line, rect: Rect, is_brief: bool) {
        let unit = self.unit;
        let each = FIELD * self.unit;
        let base = rect.centre().y + 4.0 * unit;
        if line.is_changed {
            let x = rect.x - 4.0 * unit;
            let width = rect.width + 6.0 * unit;
            let background = Rect { x, width, y: rect.centre().y - 9.0 * unit, height: 18.0 * unit };
            self.add(Shape::Rect(background, 4.0 * unit), Ink::Fresh);
        }
        let mut x = rect.x;
        let mut end = rect.x + rect.width;
        if let Some(value) = &line.value {
            let room = if line.text.is_empty() { rect.width } else { rect.width * 0.55 };
            let text = truncated(&value.text, (room - 10.0 * unit) / each);
            let width = char_count(&text) * each + 10.0 * unit;
            let pill = Rect { x: end - width, width, y: rect.centre().y - 8.0 * unit, height: 16.0 * unit };
            self.add(Shape::Rect(pill, 8.0 * unit), Ink::Value(value.slot)).title.clone_from(&value.text);
            let at = Point { x: pill.centre().x, y: base };
            self.text(at, Anchor::Middle, &text, Ink::ValueText);
            end = pill.x - GAP * unit;
        }
        if let Some(dots) = line.dots {
            x = self.dots(card, dots, Point { x, y: rect.centre().y });
        }
        let content = &line.text;
        let content_width = if content.is_empty() { 0.0 } else { char_count(content) * each + GAP * unit };
        let room = (end - x - content_width) / each;
        let least = char_count(&line.label);
        if !line.label.is_empty() && room >= least && !(is_brief && line.dots.is_some()) {
            let text = truncated(&line.label, room);
            self.text(Point { x, y: base }, Anchor::Start, &text, Ink::CardLabel);
            x += char_count(&text) * each + GAP * unit;
        }
        if !content.is_empty() {
            let text = truncated(content, (end - x) / each + 0.5);
            self.text(Point { x, y: base }, Anchor::Start, &text, Ink::CardText);
        }
    }

    /// Draws a dot for each reply that is needed or has arrived. Returns the x coordinate for the next element.
    fn dots(&mut self, card: &Card, dots: Dots, at: Point) -> f32 {
        let unit = self.unit;
        let radius = 3.8 * self.unit;
        let mut x = at.x + radius;
        for index in 0..dots.shown() {
            let is_filled = index < dots.have;
            let is_needed = index < dots.need;
            let owner = card.owner.unwrap_or(0);
            self.add(Shape::Circle(Point { x, y: at.y }, radius), Ink::Dot { owner, is_filled, is_needed });
            x += radius * 2.0 + 3.0 * unit;
        }
        x - radius - 3.0 * unit + GAP * unit
    }
}
