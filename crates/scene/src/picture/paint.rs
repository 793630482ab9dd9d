//! The style of each `Ink`, shared by SVG and TikZ.

use super::Palette;
use crate::diagram::{DiagramInk, Glow, Tone};
use crate::typesetting::Weight;
use crate::{CellState, Emphasis, Ink, Part, PieceKind, Tint};
use protocol::MessageKind;

/// The style of a shape. Colours are token names, and lengths are pixels at unit 1.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Paint {
    /// The fill colour.
    pub(super) fill: Option<&'static str>,
    /// The outline colour.
    pub(super) stroke: Option<&'static str>,
    /// The outline width.
    pub(super) width: f32,
    /// The outline's alternating dash and gap lengths. Empty for a solid line.
    pub(super) dash: Vec<f32>,
    /// The opacity, from 0 to 1.
    pub(super) opacity: f32,
    /// The font, for text.
    pub(super) type_face: Option<Face>,
}

/// The font of a text shape.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Face {
    /// The size, in pixels at unit 1.
    pub(super) size: f32,
    /// Whether the font is bold.
    pub(super) is_bold: bool,
    /// Whether the text has an outline in the background colour, which keeps it legible on top of a line.
    pub(super) has_halo: bool,
}

const OWNERS: [&str; 9] = ["own-0", "own-1", "own-2", "own-3", "own-4", "own-5", "own-6", "own-7", "own-8"];
const VALUES: [&str; 12] = [
    "val-0", "val-1", "val-2", "val-3", "val-4", "val-5", "val-6", "val-7", "val-8", "val-9", "val-10",
    "val-11",
];

/// Curves differ in more than their colour.
const CURVE_DASHES: [&[f32]; 4] = [&[], &[9.0, 5.0], &[2.0, 5.0], &[12.0, 5.0, 2.0, 5.0]];

/// The colour tokens that this module uses, for tests.
#[cfg(test)]
pub(super) fn tokens_used() -> impl Iterator<Item = &'static str> {
    let named = ["bg", "panel", "ink", "muted", "line", "hair", "accent", "ok", "warn", "bad", "value-ink"];
    named.into_iter().chain(OWNERS).chain(VALUES)
}

fn owner(slot: usize) -> &'static str {
    OWNERS[slot % OWNERS.len()]
}

fn value(slot: usize) -> &'static str {
    VALUES[slot % VALUES.len()]
}

fn filled(fill: &'static str) -> Paint {
    Paint { fill: Some(fill), opacity: 1.0, ..Paint::default() }
}

fn stroked(stroke: &'static str, width: f32) -> Paint {
    Paint { stroke: Some(stroke), width, opacity: 1.0, ..Paint::default() }
}

fn framed(stroke: &'static str, width: f32) -> Paint {
    Paint { fill: Some("panel"), ..stroked(stroke, width) }
}

fn prose(fill: &'static str, size: f32, is_bold: bool) -> Paint {
    let face = Face { size, is_bold, has_halo: false };
    Paint { type_face: Some(face), ..filled(fill) }
}

/// Returns the style of a part.
pub(super) fn paint(part: &Part, palette: Palette) -> Paint {
    let neutral = MessageKind::Request.key();
    match part.ink {
        Ink::Ground => filled("bg"),
        Ink::Flight(kind) => Paint { dash: palette.dash(kind), ..stroked(kind.key(), 1.9) },
        Ink::Head(kind) => filled(kind.key()),
        Ink::Label => with_halo(12.0),
        Ink::Copy => with_halo(10.5),
        Ink::LaneName(slot) => prose(slot.map_or("ink", owner), 15.0, true),
        Ink::Promise(slot) => Paint { opacity: 0.3, ..filled(owner(slot)) },
        Ink::Value(slot) => filled(value(slot)),
        Ink::ValueText => prose("value-ink", 12.0, true),
        Ink::Lost => stroked("warn", 2.2),
        Ink::Card(slot) => framed(slot.map_or("line", owner), 1.5),
        Ink::CardName | Ink::CardText => prose("ink", 13.0, true),
        Ink::CardLabel => prose("muted", 13.0, false),
        Ink::DownText => prose("warn", 12.0, true),
        Ink::Quiet => prose("muted", 12.0, false),
        Ink::Approval => stroked("ok", 2.0),
        Ink::Fresh => Paint { opacity: 0.16, ..filled("accent") },
        Ink::Dot { owner: slot, is_filled, is_needed } => Paint {
            fill: is_filled.then_some(owner(slot)),
            dash: if is_needed || is_filled { Vec::new() } else { vec![1.2, 1.8] },
            ..stroked(owner(slot), 1.5)
        },
        Ink::Piece(kind, tint) => piece_paint(kind, tint_colour(tint)),
        Ink::PieceText { kind, tint, font_size } => {
            let is_on_value = matches!(tint, Tint::Value(_));
            let colour = match kind {
                PieceKind::Ghost | PieceKind::Abandoned => "muted",
                PieceKind::Pending => "ink",
                _ if is_on_value => "value-ink",
                _ => tint_colour(tint),
            };
            prose(colour, font_size.into(), kind != PieceKind::Caption)
        }
        Ink::Star => filled("value-ink"),
        Ink::Ribbon(tint) => Paint { opacity: 0.5, ..filled(tint_colour(tint)) },
        Ink::Wire => stroked("line", 1.5),
        Ink::WireCut => Paint { dash: vec![3.0, 7.0], ..stroked("warn", 1.5) },
        Ink::Diagram(ink) => diagram_paint(ink),
        Ink::Cell { state, value, owner } => cell_paint(state, value, owner),
        Ink::CellText(state) => cell_text(state),
        Ink::CellOutline(Emphasis::Conflict) => stroked("bad", 2.2),
        Ink::CellOutline(Emphasis::Stale) => Paint { fill: None, ..faded() },
        Ink::Active | Ink::CellOutline(_) => Paint { opacity: 0.4, ..stroked("accent", 6.0) },
        Ink::TokenFill(slot) => filled(slot.map_or(neutral, owner)),
        Ink::TokenOutline(Some(slot)) => framed(owner(slot), 1.5),
        Ink::TokenOutline(None) => framed(neutral, 1.7),
        Ink::TokenFaded | Ink::CardDown => faded(),
        Ink::Trail | Ink::Lane => stroked("muted", 1.2),
        Ink::TokenText { is_filled, weight } => {
            prose(if is_filled { "panel" } else { "ink" }, 13.0, weight == Weight::Bold)
        }
        Ink::Curve(index) => Paint { dash: CURVE_DASHES[index % 4].to_vec(), ..stroked(owner(index), 2.5) },
        Ink::CurveText(index) => prose(owner(index), 15.0, true),
        Ink::AxisText => prose("muted", 14.0, false),
    }
}

fn tint_colour(tint: Tint) -> &'static str {
    match tint {
        Tint::Neutral => "muted",
        Tint::Owner(slot) => owner(slot),
        Tint::Value(slot) => value(slot),
        Tint::Chosen => "ok",
        Tint::Fault => "bad",
    }
}

fn piece_paint(kind: PieceKind, colour: &'static str) -> Paint {
    match kind {
        PieceKind::Closed => filled("hair"),
        PieceKind::Slot => stroked("line", 1.0),
        PieceKind::Executed => Paint { opacity: 0.25, ..filled("ok") },
        PieceKind::Promise => Paint { opacity: 0.14, ..filled(colour) },
        PieceKind::Bar | PieceKind::Vote | PieceKind::Proposal | PieceKind::Report => filled(colour),
        PieceKind::Ghost | PieceKind::Abandoned => Paint { dash: vec![2.5, 2.0], ..framed(colour, 1.8) },
        PieceKind::Learned | PieceKind::Winner => Paint { fill: Some(colour), ..stroked("ink", 2.0) },
        PieceKind::EmptySeat => Paint { dash: vec![3.0, 2.5], ..stroked(colour, 1.0) },
        PieceKind::PromiseSeat | PieceKind::VoteSeat => framed(colour, 1.5),
        PieceKind::Pending => framed(colour, 3.0),
        PieceKind::Outline | PieceKind::Caption | PieceKind::Note | PieceKind::Hearsay => {
            stroked(colour, 2.2)
        }
    }
}

fn with_halo(size: f32) -> Paint {
    Paint { type_face: Some(Face { size, is_bold: false, has_halo: true }), ..filled("ink") }
}

fn faded() -> Paint {
    Paint { dash: vec![5.0, 4.0], fill: Some("hair"), ..stroked("muted", 1.5) }
}

fn cell_paint(state: CellState, value_slot: usize, owner_slot: Option<usize>) -> Paint {
    let colour = value(value_slot);
    match state {
        CellState::Learned | CellState::Executed | CellState::Chosen => filled(colour),
        CellState::Accepted => Paint { opacity: 0.9, ..stroked(colour, 5.0) },
        CellState::Promised => framed(owner_slot.map_or("line", owner), 1.5),
        CellState::Closed => faded(),
        CellState::Gap => Paint { dash: vec![3.0, 7.0], ..stroked("warn", 1.5) },
        CellState::Empty | CellState::Proposed => framed("line", 1.5),
    }
}

fn cell_text(state: CellState) -> Paint {
    match state {
        CellState::Learned | CellState::Executed | CellState::Chosen => prose("value-ink", 11.5, false),
        CellState::Accepted | CellState::Promised => prose("ink", 11.5, false),
        CellState::Gap => prose("warn", 12.0, true),
        CellState::Closed | CellState::Empty | CellState::Proposed => prose("muted", 11.5, false),
    }
}

fn colour(tone: Tone) -> &'static str {
    match tone {
        Tone::Owner(slot) => owner(slot),
        Tone::Ink => "ink",
        Tone::Muted => "muted",
        Tone::Good => "ok",
        Tone::Warning => "warn",
        Tone::Bad => "bad",
        Tone::OnFill => "panel",
        Tone::OnValue => "value-ink",
    }
}

fn diagram_paint(ink: DiagramInk) -> Paint {
    match ink {
        DiagramInk::Lane => stroked("line", 1.1),
        DiagramInk::LaneDown => Paint { dash: vec![3.0, 4.0], ..stroked("bad", 1.8) },
        DiagramInk::Band => Paint { opacity: 0.16, ..filled("warn") },
        DiagramInk::Lease(tone) => Paint { opacity: 0.45, ..filled(colour(tone)) },
        DiagramInk::Grant(tone) => Paint { opacity: 0.18, ..filled(colour(tone)) },
        DiagramInk::Ungranted(tone) => {
            Paint { dash: vec![2.0, 2.5], opacity: 0.7, ..stroked(colour(tone), 0.8) }
        }
        DiagramInk::Request(tone) => stroked(colour(tone), 1.5),
        DiagramInk::Reply(tone) | DiagramInk::Divider(tone) => {
            Paint { opacity: 0.65, ..stroked(colour(tone), 0.9) }
        }
        DiagramInk::InFlight(tone) => Paint { dash: vec![2.5, 3.0], ..stroked(colour(tone), 1.3) },
        DiagramInk::Held(tone) => Paint { dash: vec![1.2, 5.0], ..stroked(colour(tone), 3.5) },
        DiagramInk::Lost(tone) => stroked(colour(tone), 2.0),
        DiagramInk::Sign(tone) => stroked(colour(tone), 1.7),
        DiagramInk::Fill(tone) => filled(colour(tone)),
        DiagramInk::Frame(tone) | DiagramInk::Promise(tone) => framed(colour(tone), 1.2),
        DiagramInk::Accepted { owner: ballot, value: slot } => {
            Paint { fill: Some(value(slot)), ..stroked(owner(ballot), 1.2) }
        }
        DiagramInk::Result(slot) => filled(value(slot)),
        DiagramInk::Waiting => Paint { dash: vec![4.0, 3.0], ..framed("muted", 1.2) },
        DiagramInk::Thread(Glow::Step) => Paint { opacity: 0.35, ..stroked(VALUES[0], 9.0) },
        DiagramInk::Thread(Glow::Violation) => Paint { opacity: 0.25, ..stroked("bad", 9.0) },
        DiagramInk::Thread(Glow::Repair) => Paint { opacity: 0.3, ..stroked("ok", 9.0) },
        DiagramInk::Omission | DiagramInk::Plate => filled("bg"),
        DiagramInk::Stem(tone) => Paint { opacity: 0.3, ..stroked(colour(tone), 3.0) },
        DiagramInk::Refusal | DiagramInk::Timer => framed("ink", 1.2),
        DiagramInk::Crash => filled("bad"),
        DiagramInk::Restart => framed("ok", 1.2),
        DiagramInk::Ghost | DiagramInk::Uncounted => Paint { dash: vec![3.0, 3.0], ..framed("muted", 1.2) },
        DiagramInk::Chosen(tone) => stroked(colour(tone), 1.3),
        DiagramInk::ChosenArea(tone) => Paint { opacity: 0.16, ..filled(colour(tone)) },
        DiagramInk::State => framed("line", 1.1),
        DiagramInk::Label(tone, weight) => prose(colour(tone), 13.0, weight == Weight::Bold),
    }
}
