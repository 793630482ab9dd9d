//! Drawings as plain shapes, tagged with a meaning (`Ink`) instead of a style.
//!
//! The page styles them with CSS and the exporters with a style table, so every output shows the same content.

use super::stage::place::{Point, Rect};
use super::{CellState, Emphasis, PieceKind, Size, Tint};
use protocol::MessageKind;

/// A drawing, in CSS pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    /// The drawing's size.
    pub size: Size,
    /// The scale of text and strokes, relative to their size in the style tables.
    pub unit: f32,
    /// The parts, ordered back to front.
    pub parts: Vec<Part>,
}

/// One shape of a drawing, with its meaning.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// The part's geometry.
    pub shape: Shape,
    /// The part's meaning, which determines its style.
    pub ink: Ink,
    /// When the part appears, if it shows a step of a run.
    pub entrance: Option<Entrance>,
    /// The tooltip. Empty if another part carries it.
    pub title: String,
}

impl Part {
    /// Creates a part with no title or target.
    pub fn new(shape: Shape, ink: impl Into<Ink>) -> Self {
        Part { shape, ink: ink.into(), entrance: None, title: String::new() }
    }
}

/// The step that a part shows, and the part's place within it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entrance {
    pub step: usize,
    pub moment: Moment,
}

/// The moments of a step, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    /// A message arrives, or is lost.
    Arrival,
    /// The node acts.
    Action,
    /// Messages leave, or a value becomes chosen.
    Consequence,
}

/// The geometry of a part.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A straight line.
    Line(Point, Point),
    /// A closed polygon.
    Polygon(Vec<Point>),
    /// A rectangle and its corner radius.
    Rect(Rect, f32),
    /// A circle's centre and radius.
    Circle(Point, f32),
    /// A line of text, positioned by its baseline.
    Text(Point, Anchor, String),
}

/// The horizontal alignment of text relative to its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// The text starts at the position.
    Start,
    /// The text is centred on the position.
    Middle,
    /// The text ends at the position.
    End,
}

/// The meaning of a part, which determines its style.
#[derive(Clone, Copy, Debug, PartialEq, Eq, derive_more::From)]
pub enum Ink {
    /// The background.
    Ground,
    /// A node's lane while it is up.
    Lane,
    /// A lane's name, in its owner's colour for a proposer.
    LaneName(Option<usize>),
    /// The line of a message.
    Flight(MessageKind),
    /// A message's arrowhead.
    Head(MessageKind),
    /// The label beside a message's line.
    Label,
    /// The marker on a duplicate message.
    Copy,
    /// A stroke across a lost message or state.
    Lost,
    /// A current promise, in its ballot owner's colour.
    Promise(usize),
    /// A value, with its palette index.
    Value(usize),
    /// The text on a value.
    ValueText,
    /// An outline or line in the colour of a ballot's owner: a card's frame, a reply's token or a message's arrow.
    Card(Option<usize>),
    /// The card of a crashed node, or the token of a held or lost message.
    CardDown,
    /// A card's name.
    CardName,
    /// The value of a field on a card.
    CardText,
    /// The name of a field on a card.
    CardLabel,
    /// The background of a card line that the last step changed.
    Fresh,
    /// The outline of the card whose node took the last step.
    Active,
    /// The outline and check mark of a card whose node helped choose a value.
    Approval,
    /// A refusal or a violation, in red.
    DownText,
    /// A dot that counts a reply, in the colour of the node that collects the replies.
    Dot {
        /// The palette index of the node that collects the replies.
        owner: usize,
        /// Whether the reply has arrived.
        is_filled: bool,
        /// Whether the reply is needed for a quorum.
        is_needed: bool,
    },
    /// A piece of the stage.
    Piece(PieceKind, Tint),
    /// The text on a piece.
    PieceText { kind: PieceKind, tint: Tint, font_size: u8 },
    /// The mark of the report that wins.
    Star,
    /// The way of an adopted value.
    Ribbon(Tint),
    /// Secondary text.
    Quiet,
    /// A link.
    Wire,
    /// A cut link.
    WireCut,
    /// A part of the diagram.
    #[from]
    Diagram(super::diagram::DiagramInk),
    /// A cell of a grid, with the palette indices of its value and of its row's owner.
    Cell { state: CellState, value: usize, owner: Option<usize> },
    /// The text in a cell.
    CellText(CellState),
    /// The outline of an emphasized cell.
    CellOutline(Emphasis),
    /// A request's token or an arrowhead, in the colour of the message's owner.
    TokenFill(Option<usize>),
    /// A reply's token or an arrow, in the colour of the message's owner.
    TokenOutline(Option<usize>),
    /// The token of a held or lost message.
    TokenFaded,
    /// A faint arrow, or the cross on a lost message.
    Trail,
    /// The text on a token.
    TokenText { is_filled: bool, weight: super::typesetting::Weight },
    /// The curve with this index in a chart. As a polygon, it is not closed.
    Curve(usize),
    /// That curve's name.
    CurveText(usize),
    /// The text on a chart's axes.
    AxisText,
}

/// Returns the distance between two points. Unlike `hypot`, it gives the same result on every platform, which keeps
/// exports identical.
pub(crate) fn distance(from: Point, to: Point) -> f32 {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    (dx * dx + dy * dy).sqrt()
}
