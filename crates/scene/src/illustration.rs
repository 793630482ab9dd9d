//! Lesson figures that are independent of a run: quorum intersection, fault tolerance and message flow.

use super::drawing::{Anchor, Drawing, Ink, Part, Shape};
use super::protocols::depiction;
use super::stage::place::{Point, Rect};
use super::typesetting::{Font, elided};
use super::{Size, node_slot};
use protocol::saturating_u32;
use protocol::{MessageKind, NodeId, Role};
use text::{Arg, Notation, say};

/// A figure with a short text description.
#[derive(Clone, Debug, PartialEq)]
pub struct Illustration {
    /// The figure's shapes.
    pub drawing: Drawing,
    /// The description for screen readers.
    pub description: String,
}

/// The figure width, which fits the narrowest lesson panel.
const WIDTH: f32 = 300.0;

/// Draws two majorities of `nodes` nodes with the least possible overlap, and the node in which they intersect.
pub fn majorities(nodes: u32) -> Illustration {
    let row = Row::of(nodes);
    let mut pen = Pen::default();
    let labels = [say("figure-majority", &[]), say("figure-next-majority", &[])];
    row.bands(&mut pen, labels);
    (0..nodes).for_each(|node| row.node(&mut pen, node));
    row.intersection(&mut pen, &say("figure-meet", &[]));
    let description = say("figure-majorities-description", &row.args());
    Illustration { drawing: pen.finish(130.0), description }
}

/// Draws a majority that has accepted a value, the maximum number of failures, and the surviving node that still has
/// the value.
pub fn failures(nodes: u32) -> Illustration {
    let row = Row::of(nodes);
    let mut pen = Pen::default();
    row.bands(&mut pen, [say("figure-accepted", &[]), say("figure-left", &[])]);
    for node in 0..nodes {
        row.node(&mut pen, node);
        if node < row.max_failures() {
            row.cross_out(&mut pen, node);
        }
        if node <= row.max_failures() {
            pen.value(Point { x: row.x(node) + row.radius * 0.8, y: ROW - row.radius * 0.9 });
        }
    }
    row.intersection(&mut pen, &say("figure-remembers", &[]));
    let description = say("figure-failures-description", &row.args());
    Illustration { drawing: pen.finish(130.0), description }
}

/// The y coordinates of the nodes and of the labels below them.
const ROW: f32 = 68.0;
const BELOW: f32 = 120.0;

/// Nodes in a row.
struct Row {
    nodes: u32,
    pitch: f32,
    radius: f32,
}

impl Row {
    fn of(nodes: u32) -> Self {
        let pitch = ((WIDTH - 8.0) / count(nodes)).min(54.0);
        Row { nodes, pitch, radius: (pitch * 0.32).min(14.0) }
    }

    /// Returns the number of nodes that may fail: f out of 2f + 1.
    fn max_failures(&self) -> u32 {
        self.nodes.saturating_sub(1) / 2
    }

    fn x(&self, node: u32) -> f32 {
        (WIDTH - self.pitch * count(self.nodes)) / 2.0 + self.pitch * (count(node) + 0.5)
    }

    /// Draws and labels the two majorities: the first nodes and the last nodes.
    fn bands(&self, pen: &mut Pen, [first, last]: [String; 2]) {
        let shared = self.x(self.max_failures());
        let end = self.x(self.nodes - 1);
        let reach = self.pitch * 0.46;
        let band = |from: f32, to: f32, y| {
            let width = to - from + 2.0 * reach;
            Shape::Rect(Rect { x: from - reach, y, width, height: 60.0 }, 16.0)
        };
        pen.add(band(self.x(0), shared, 34.0), Ink::Promise(0));
        pen.add(band(shared, end, 42.0), Ink::Promise(1));
        pen.text(Point { x: self.x(0) - reach, y: 26.0 }, Anchor::Start, first, Ink::LaneName(Some(0)));
        pen.text(Point { x: shared + 9.0, y: BELOW }, Anchor::Start, last, Ink::LaneName(Some(1)));
    }

    fn node(&self, pen: &mut Pen, node: u32) {
        let at = Point { x: self.x(node), y: ROW };
        let ink = if node == self.max_failures() { Ink::Approval } else { Ink::Wire };
        pen.add(Shape::Circle(at, self.radius), Ink::Card(None));
        pen.add(Shape::Circle(at, self.radius), ink);
        pen.text(Point { y: ROW + 4.5, ..at }, Anchor::Middle, (node + 1).to_string(), Ink::CardName);
    }

    fn cross_out(&self, pen: &mut Pen, node: u32) {
        let x = self.x(node);
        let arm = self.radius * 0.9;
        let corner = |dx: f32, dy: f32| Point { x: x + dx * arm, y: ROW + dy * arm };
        pen.add(Shape::Line(corner(-1.0, -1.0), corner(1.0, 1.0)), Ink::Lost);
        pen.add(Shape::Line(corner(-1.0, 1.0), corner(1.0, -1.0)), Ink::Lost);
    }

    /// Labels the node that is in both majorities.
    fn intersection(&self, pen: &mut Pen, label: &str) {
        let x = self.x(self.max_failures());
        let top = Point { x, y: ROW + self.radius + 3.0 };
        let end = Point { x, y: BELOW + 3.0 };
        pen.add(Shape::Line(top, end), Ink::Approval);
        pen.text(Point { x: x - 9.0, y: BELOW }, Anchor::End, label.to_owned(), Ink::CardName);
    }

    fn args(&self) -> [(&'static str, Arg); 4] {
        [
            ("count", self.nodes.into()),
            ("need", (self.max_failures() + 1).into()),
            ("spare", self.max_failures().into()),
            ("meet", (self.max_failures() + 1).to_string().into()),
        ]
    }
}

/// The x coordinates of the column centres, and half the size of a card.
const COLUMNS: [f32; 3] = [28.0, 150.0, 274.0];
const CARD: (f32, f32) = (24.0, 13.0);

/// Draws a cluster's proposers, acceptors and learners, and the messages that they exchange in both phases.
pub fn roles(notation: &Notation<'_>) -> Illustration {
    let mut pen = Pen::default();
    let setup = notation.setup;
    let [proposers, acceptors, learners] = COLUMNS;
    for (role, x, anchor) in [
        (Role::Proposer, proposers, Anchor::Start),
        (Role::Acceptor, acceptors, Anchor::Middle),
        (Role::Learner, learners, Anchor::End),
    ] {
        pen.column(notation, role, x, anchor);
    }
    let name = |kind| notation.terms.kind(kind);
    for (row, kind, from, to) in [
        (0, MessageKind::Prepare, proposers, acceptors),
        (1, MessageKind::Promise, acceptors, proposers),
        (2, MessageKind::Accept, proposers, acceptors),
        (3, MessageKind::Accepted, acceptors, proposers),
    ] {
        pen.arrow(kind, name(kind), from, to, 50.0 + 30.0 * count(row));
    }
    let names = |role| Arg::from(notation.nodes(setup.with_role(role)));
    let mut description = say(
        "figure-roles-description",
        &[
            ("proposers", names(Role::Proposer)),
            ("acceptors", names(Role::Acceptor)),
            ("prepare", name(MessageKind::Prepare).into()),
            ("promise", name(MessageKind::Promise).into()),
            ("accept", name(MessageKind::Accept).into()),
            ("accepted", name(MessageKind::Accepted).into()),
        ],
    );
    let mut height = 154.0_f32;
    if let Some(kind) = depiction(setup).style().learner_message {
        let (from, y) = if kind == MessageKind::Accepted { (acceptors, 95.0) } else { (proposers, 170.0) };
        pen.arrow(kind, name(kind), from, learners, y);
        height = height.max(y + 10.0);
        let args = [("learners", names(Role::Learner)), ("told", name(kind).into())];
        description = format!("{description} {}", say(&format!("figure-roles-{}", kind.key()), &args));
    }
    Illustration { drawing: pen.finish(height), description }
}

/// Returns the longest form of a node's name that fits its card.
fn card_name(notation: &Notation<'_>, node: NodeId) -> String {
    let names: Vec<String> = notation.setup.nodes().map(|node| notation.node(node)).collect();
    let name = notation.node(node);
    let room = 2.0 * CARD.0;
    let forms = (1..=name.chars().count()).rev().map(|length| elided(&name, &names, length));
    Font::STAGE_BOLD.fitting(forms, room).unwrap_or_else(|| Font::STAGE_BOLD.truncated(&name, room))
}

#[derive(Default)]
pub(super) struct Pen {
    parts: Vec<Part>,
}

impl Pen {
    pub(super) fn add(&mut self, shape: Shape, ink: Ink) {
        self.parts.push(Part::new(shape, ink));
    }

    pub(super) fn text(&mut self, at: Point, anchor: Anchor, label: String, ink: Ink) {
        self.add(Shape::Text(at, anchor, label), ink);
    }

    /// Draws a pill with the placeholder value `v`.
    fn value(&mut self, at: Point) {
        self.add(Shape::Rect(Rect::around(at, 16.0, 15.0), 7.0), Ink::Value(0));
        self.text(Point { y: at.y + 4.0, ..at }, Anchor::Middle, "v".to_owned(), Ink::ValueText);
    }

    /// Draws a role's heading, aligned with its cards, and stacks the cards below it.
    fn column(&mut self, notation: &Notation<'_>, role: Role, x: f32, anchor: Anchor) {
        let nodes: Vec<NodeId> = notation.setup.with_role(role).collect();
        let top = 24.0;
        let bottom = 152.0;
        let of = count(saturating_u32(nodes.len()));
        let pitch = (bottom - top) / of.max(1.0);
        let half = CARD.1.min(pitch * 0.42);
        for (index, &node) in (0..).zip(&nodes) {
            let at = Point { x, y: top + pitch * (count(index) + 0.5) };
            let rect = Rect::around(at, 2.0 * CARD.0, 2.0 * half);
            self.add(Shape::Rect(rect, 6.0), Ink::Card(node_slot(notation.setup, node)));
            self.text(
                Point { y: at.y + 4.5, ..at },
                Anchor::Middle,
                card_name(notation, node),
                Ink::CardName,
            );
        }
        let (x, title) = match anchor {
            Anchor::Start => (x - CARD.0, "role-proposers"),
            Anchor::Middle => (x, "role-acceptors"),
            Anchor::End => (x + CARD.0, "role-learners"),
        };
        if !nodes.is_empty() {
            self.text(Point { x, y: 14.0 }, anchor, say(title, &[]), Ink::Quiet);
        }
    }

    /// Draws a message arrow between two columns, with its name above it.
    fn arrow(&mut self, kind: MessageKind, name: String, from: f32, to: f32, y: f32) {
        let side = if from < to { 1.0 } else { -1.0 };
        let gap = side * (CARD.0 + 5.0);
        let start = Point { x: from + gap, y };
        let tip = Point { x: to - gap, y };
        let base = tip.x - side * 8.0;
        self.add(Shape::Line(start, Point { x: base, y }), Ink::Flight(kind));
        let head = vec![tip, Point { x: base, y: y - 4.0 }, Point { x: base, y: y + 4.0 }];
        self.add(Shape::Polygon(head), Ink::Head(kind));
        self.text(Point { x: start.towards(tip, 0.5).x, y: y - 5.0 }, Anchor::Middle, name, Ink::Label);
    }

    pub(super) fn finish(self, height: f32) -> Drawing {
        Drawing { size: Size { width: WIDTH, height }, unit: 1.0, parts: self.parts }
    }
}

/// Converts a small count to a factor for lengths.
fn count(number: u32) -> f32 {
    f32::from(u16::try_from(number).unwrap_or(u16::MAX))
}
