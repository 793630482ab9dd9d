//! Collects the diagram's shapes, scales them, and remembers what they cover.

use crate::causes::Why;
use crate::diagram::ruler::ELLIPSIS_WIDTH;
use crate::diagram::{Diagram, DiagramInk, Handle, Landmark, Pick, Subject, Tone, Trail};
use crate::drawing::distance;
use crate::typesetting::{Font, Placer};
use crate::{Anchor, Drawing, Entrance, Ink, Part, Point, Rect, Shape, Size};
use protocol::NodeId;
use sim::MsgId;
use text::say;

pub(super) const LINE_HEIGHT: f32 = 15.0;
/// The distance from the middle of a line of text to its baseline.
const BASELINE: f32 = 4.6;

pub(super) fn point(x: f32, y: f32) -> Point {
    Point { x, y }
}

fn note_width(text: &str, font: Font) -> f32 {
    font.width(text) + 2.0
}

/// The places for a note that touch a rectangle. The first is on its right.
fn spots_around(near: Rect, width: f32) -> Vec<Rect> {
    let half = LINE_HEIGHT / 2.0;
    let xs =
        [near.centre().x, near.x + width / 2.0, near.right() - width / 2.0, near.right() + width / 2.0 + 2.0];
    let ys = [
        near.bottom() + half,
        near.y - half,
        near.centre().y,
        near.centre().y + half + 1.0,
        near.centre().y - half - 1.0,
    ];
    let spots = ys.into_iter().flat_map(|y| xs.map(|x| Rect::around(point(x, y), width, LINE_HEIGHT)));
    // Beside a tall outline, text cannot be taken for another lane's.
    let beside = Rect { x: near.right() + 3.0, ..Rect::around(near.centre(), width, LINE_HEIGHT) };
    [beside].into_iter().chain(spots).collect()
}

pub(super) struct Canvas {
    diagram: Diagram,
    pub placer: Placer,
    /// When the next shapes appear.
    pub entrance: Option<Entrance>,
}

impl Canvas {
    pub fn new(size: Size, unit: f32) -> Self {
        let scaled = Size { width: size.width * unit, height: size.height * unit };
        let drawing = Drawing { size: scaled, unit, parts: Vec::new() };
        let diagram = Diagram {
            drawing,
            handles: Vec::new(),
            trails: Vec::new(),
            landmarks: Vec::new(),
            texts: Vec::new(),
            plates: Vec::new(),
            outlines: Vec::new(),
            bars: Vec::new(),
            explanation: None,
            scrollback: 0,
        };
        Canvas { diagram, placer: Placer::new(size), entrance: None }
    }

    pub fn finish(mut self) -> Diagram {
        let layer = |ink| match ink {
            Ink::Diagram(DiagramInk::Lane | DiagramInk::LaneDown) => 0,
            Ink::Diagram(DiagramInk::Omission) => 1,
            Ink::Diagram(
                DiagramInk::Band
                | DiagramInk::ChosenArea(_)
                | DiagramInk::Thread(_)
                | DiagramInk::Lease(_)
                | DiagramInk::Grant(_)
                | DiagramInk::Ungranted(_)
                | DiagramInk::Stem(_),
            ) => 2,
            Ink::Diagram(
                DiagramInk::Request(_) | DiagramInk::Reply(_) | DiagramInk::InFlight(_) | DiagramInk::Held(_),
            ) => 3,
            _ => 4,
        };
        self.diagram.drawing.parts.sort_by_cached_key(|part| layer(part.ink));
        self.diagram
    }

    fn scaled(&self, Point { x, y }: Point) -> Point {
        point(x * self.diagram.drawing.unit, y * self.diagram.drawing.unit)
    }

    fn scaled_rect(&self, rect: Rect) -> Rect {
        let unit = self.diagram.drawing.unit;
        Rect::around(self.scaled(rect.centre()), rect.width * unit, rect.height * unit)
    }

    fn add(&mut self, shape: Shape, ink: DiagramInk) {
        self.diagram.drawing.parts.push(Part { entrance: self.entrance, ..Part::new(shape, ink) });
    }

    /// Describes the last shape other than text, for an exported picture's readers.
    pub fn title(&mut self, title: &str) {
        if let Some(part) =
            self.diagram.drawing.parts.iter_mut().rfind(|part| !matches!(part.shape, Shape::Text(..)))
        {
            title.clone_into(&mut part.title);
        }
    }

    pub fn line(&mut self, from: Point, to: Point, ink: DiagramInk) {
        self.add(Shape::Line(self.scaled(from), self.scaled(to)), ink);
    }

    pub fn rect(&mut self, rect: Rect, radius: f32, ink: DiagramInk) {
        self.add(Shape::Rect(self.scaled_rect(rect), radius * self.diagram.drawing.unit), ink);
    }

    /// Draws a filled shape for text. It hides the lines that pass beneath it.
    pub fn plate(&mut self, rect: Rect, radius: f32, ink: DiagramInk) {
        self.rect(rect, radius, ink);
        self.diagram.plates.push(self.scaled_rect(rect));
    }

    pub fn circle(&mut self, centre: Point, radius: f32, ink: DiagramInk) {
        self.add(Shape::Circle(self.scaled(centre), radius * self.diagram.drawing.unit), ink);
    }

    /// A rectangle with its corners cut off, like a stop sign.
    pub fn octagon(&mut self, rect: Rect, ink: DiagramInk) {
        let cut = 0.3 * rect.height;
        let [left, right, top, bottom] = [rect.x, rect.right(), rect.y, rect.bottom()];
        let corners = [
            (left + cut, top),
            (right - cut, top),
            (right, top + cut),
            (right, bottom - cut),
            (right - cut, bottom),
            (left + cut, bottom),
            (left, bottom - cut),
            (left, top + cut),
        ];
        self.add(Shape::Polygon(corners.map(|(x, y)| self.scaled(point(x, y))).to_vec()), ink);
        self.diagram.plates.push(self.scaled_rect(rect));
    }

    /// The bar across the end of a line, at which a lost message stops.
    pub fn dead_end(&mut self, from: Point, tip: Point, ink: DiagramInk) {
        const ARM: f32 = 5.5;
        let share = ARM / distance(from, tip).max(1.0);
        let arm = |side: f32| point(tip.x - side * (tip.y - from.y), tip.y + side * (tip.x - from.x));
        self.line(arm(share), arm(-share), ink);
    }

    /// Highlights the lines of some messages.
    pub fn highlight(&mut self, is_wanted: impl Fn(MsgId) -> bool, ink: DiagramInk) {
        let trails = self.diagram.trails.iter().filter(|trail| is_wanted(trail.message));
        let lines: Vec<Shape> = trails
            .flat_map(|trail| trail.points.windows(2))
            .map(|ends| Shape::Line(ends[0], ends[1]))
            .collect();
        for line in lines {
            self.add(line, ink);
        }
    }

    pub fn arrowhead(&mut self, from: Point, tip: Point, length: f32, tone: Tone) {
        const SPREAD: f32 = 0.42;
        let base = tip.towards(from, length / distance(from, tip).max(1.0));
        let wing = |side: f32| point(base.x - side * (tip.y - base.y), base.y + side * (tip.x - base.x));
        let corners = [tip, wing(SPREAD), wing(-SPREAD)].map(|corner| self.scaled(corner));
        self.add(Shape::Polygon(corners.to_vec()), DiagramInk::Fill(tone));
    }

    pub fn trail(&mut self, message: MsgId, points: &[Point], ink: DiagramInk) {
        for ends in points.windows(2) {
            self.line(ends[0], ends[1], ink);
            self.placer.draw_line(ends[0], ends[1]);
        }
        self.diagram
            .trails
            .push(Trail { message, points: points.iter().map(|&at| self.scaled(at)).collect() });
    }

    pub fn text(&mut self, centre: Point, text: &str, font: Font, tone: Tone) {
        self.anchored_text(centre, Anchor::Middle, text, font, tone);
    }

    pub fn anchored_text(&mut self, at: Point, anchor: Anchor, text: &str, font: Font, tone: Tone) {
        if text.is_empty() {
            return;
        }
        let centred = Rect::around(at, font.width(text), LINE_HEIGHT);
        let rect = if anchor == Anchor::Start { Rect { x: at.x, ..centred } } else { centred };
        let baseline = self.scaled(point(at.x, at.y + BASELINE));
        self.add(Shape::Text(baseline, anchor, text.to_owned()), DiagramInk::Label(tone, font.weight));
        self.diagram.texts.push((text.to_owned(), self.scaled_rect(rect)));
    }

    /// Encloses votes that chose a value.
    pub fn outline(&mut self, rect: Rect, tone: Tone, title: &str) {
        self.rect(rect, 7.0, DiagramInk::ChosenArea(tone));
        self.rect(rect, 7.0, DiagramInk::Chosen(tone));
        self.title(title);
        self.diagram.outlines.push((title.to_owned(), self.scaled_rect(rect)));
    }

    /// Interrupts a lane where steps are left out.
    pub fn ellipsis(&mut self, centre: Point) {
        self.rect(Rect::around(centre, ELLIPSIS_WIDTH, 4.0), 0.0, DiagramInk::Omission);
        self.title(&say("diagram-omission", &[]));
        for dx in [-4.5, 0.0, 4.5] {
            self.circle(point(centre.x + dx, centre.y), 1.2, DiagramInk::Fill(Tone::Muted));
        }
    }

    /// Marks one vote of a quorum.
    pub fn tick(&mut self, centre: Point, tone: Tone) {
        self.circle(centre, 5.5, DiagramInk::Fill(tone));
        let trace =
            [(-2.6, 0.2), (-0.7, 2.2), (2.7, -2.0)].map(|(dx, dy)| point(centre.x + dx, centre.y + dy));
        for ends in trace.windows(2) {
            self.line(ends[0], ends[1], DiagramInk::Sign(Tone::OnFill));
        }
    }

    /// Writes text next to a rectangle, or else past the arrows on its right. Returns its place, if it found one.
    pub fn note(&mut self, near: Rect, text: &str, font: Font, tone: Tone) -> Option<Rect> {
        let spots = spots_around(near, note_width(text, font));
        let beside = spots[0];
        let past_arrows = [15.0, 30.0, 45.0].into_iter().flat_map(|dx| {
            [0.0, -LINE_HEIGHT / 2.0 - 1.0].map(|dy| Rect { x: beside.x + dx, y: beside.y + dy, ..beside })
        });
        let spot = self.placer.place_among(spots.into_iter().chain(past_arrows));
        spot.inspect(|spot| self.text(spot.centre(), text, font, tone))
    }

    /// Writes text that must touch its subject, because past an arrow it would seem to be about that arrow.
    pub fn close_note(&mut self, near: Rect, text: &str, font: Font, tone: Tone) -> Option<Rect> {
        let spots = spots_around(near, note_width(text, font));
        let beside = spots[0];
        let left = [0.0, LINE_HEIGHT / 2.0].map(|dy| Rect {
            x: near.x - beside.width - 1.0,
            y: beside.y + dy,
            ..beside
        });
        let spot = self.placer.place_among(spots.into_iter().chain(left));
        spot.inspect(|spot| self.text(spot.centre(), text, font, tone))
    }

    pub fn handle(&mut self, subject: Subject, rect: Rect, name: String) {
        self.diagram.handles.push(Handle { subject, rect: self.scaled_rect(rect), name, why: None });
    }

    /// Lets a press on a mark ask a question. A handle that already covers the mark asks it too.
    pub fn question(&mut self, why: Why, rect: Rect, name: String) {
        let rect = self.scaled_rect(rect);
        let covers_it = |handle: &&mut Handle| {
            let is_past =
                matches!(handle.subject, Subject::Past(Pick::Message(_) | Pick::Step(_) | Pick::Round(_)));
            is_past && handle.why.is_none() && handle.rect.overlap(&rect) > 0.7 * rect.area()
        };
        match self.diagram.handles.iter_mut().find(covers_it) {
            Some(handle) => handle.why = Some(why),
            None => self.diagram.handles.push(Handle { subject: Subject::Mark, rect, name, why: Some(why) }),
        }
    }

    pub fn bar(&mut self, rect: Rect, ink: DiagramInk, text: &str) {
        self.rect(rect, rect.height / 2.0, ink);
        self.title(text);
        self.diagram.bars.push((text.to_owned(), self.scaled_rect(rect)));
    }

    pub fn landmark(&mut self, node: NodeId, step: usize, rect: Rect) {
        self.diagram.landmarks.push(Landmark { node, step, rect: self.scaled_rect(rect) });
    }
}
