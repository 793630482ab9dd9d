//! The pieces in which the stage shows state: a promise's bar, a vote's disc, a seat for a reply, a quorum's outline.
//!
//! Each is a box with at most one line of text. The page and the exports differ only in how they paint it.

use super::{Point, Rect};
use crate::typesetting::{Font, ShortForms};

/// A piece in its place.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    /// Identifies the piece from step to step, so that it moves instead of being replaced.
    pub key: String,
    /// What the piece stands for.
    pub kind: PieceKind,
    /// The piece's bounds.
    pub rect: Rect,
    /// The piece's colour.
    pub tint: Tint,
    /// The text on the piece, which may be empty.
    pub text: String,
    /// The font size at unit 1.
    pub font_size: u8,
    /// What the current step does to the piece.
    pub cue: Cue,
}

/// What a piece stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum PieceKind {
    /// The ballots below a promise, or a slot in which a vote does not count.
    Closed,
    /// The column of the promised ballot.
    Promise,
    /// The lower edge of the promised ballot.
    Bar,
    /// The vote that an acceptor stores.
    Vote,
    /// A vote that it has cast, but no longer stores.
    Ghost,
    /// The value that a proposer wants or proposes.
    Proposal,
    /// A command that a node has proposed for a slot, and that it neither votes for nor knows to be chosen.
    Pending,
    /// Its own value, once it has adopted another.
    Abandoned,
    /// A value that a node knows to be chosen.
    Learned,
    /// The place for a reply that is still needed.
    EmptySeat,
    /// A promise that a proposer has counted.
    PromiseSeat,
    /// A vote that a proposer or learner has counted.
    VoteSeat,
    /// The vote that a reply reported.
    Report,
    /// The report whose value the proposer adopts.
    Winner,
    /// A slot of a log.
    Slot,
    /// A slot whose command the node has executed.
    Executed,
    /// The members of a quorum.
    Outline,
    /// A word that labels what follows it.
    Caption,
    /// A column's heading, or a remark on a quorum.
    Note,
    /// In a node's view, the last message from another node, or that there has been none.
    Hearsay,
}

/// The colour of a piece.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tint {
    /// Grey.
    Neutral,
    /// The palette index of a ballot's owner.
    Owner(usize),
    /// The palette index of a value.
    Value(usize),
    /// A value is chosen.
    Chosen,
    /// Two values are, or a node is down.
    Fault,
}

/// The motion of a piece in the current step.
#[derive(Clone, Copy, Debug, PartialEq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Cue {
    /// It stays, or slides to its new place.
    Stay,
    /// It is new.
    Appear,
    /// An adopted value travels here from the acceptor's vote.
    Travel(Point),
    /// The adopted value knocks the proposer's own aside.
    Yield,
    /// The bar refuses a message.
    Block,
    /// A crash or an adopted command drops it. It is visible only while it falls.
    Fall,
}

/// The width of the star on a winning report, at unit 1.
pub(super) const STAR_WIDTH: f32 = 13.0;
/// The width that a disc adds to its text.
pub(super) const DISC_PADDING: f32 = 10.0;

impl Piece {
    /// Returns a piece without text.
    pub(super) fn new(key: impl Into<String>, kind: PieceKind, rect: Rect, tint: Tint) -> Self {
        Piece { key: key.into(), kind, rect, tint, text: String::new(), font_size: 13, cue: Cue::Stay }
    }

    /// Adds the first of these texts that fits. The piece must still be at unit 1.
    #[must_use]
    pub(super) fn with_text(self, forms: impl IntoIterator<Item = String>) -> Self {
        let text = self.font().fitting(forms, self.text_room(1.0)).unwrap_or_default();
        Piece { text, ..self }
    }

    /// Adds a value, and shrinks the piece to the width that it needs. The piece must still be at unit 1.
    #[must_use]
    pub(super) fn with_value(self, value: &str, short: &ShortForms) -> Self {
        let room = self.rect;
        let star = if self.kind == PieceKind::Winner { STAR_WIDTH } else { 0.0 };
        let cut = self.font().truncated(value, room.width - star - DISC_PADDING / 2.0);
        let forms = [usize::MAX, 12, 7, 5, 3].map(|length| short.value(value, length));
        let initial = value.chars().take(1).collect();
        let forms = forms.into_iter().chain([cut, initial]).filter(|form| !matches!(form.as_str(), "" | "…"));
        let piece = self.with_text(forms);
        let width = (piece.font().width(&piece.text) + star + DISC_PADDING).max(room.height).min(room.width);
        Piece { rect: Rect::around(room.centre(), width, room.height), ..piece }
    }

    #[must_use]
    pub(super) fn appearing_if(self, is_new: bool) -> Self {
        Piece { cue: if is_new { Cue::Appear } else { Cue::Stay }, ..self }
    }

    /// Moves a piece from coordinates at unit 1, relative to a corner, to those of the stage.
    #[must_use]
    pub(super) fn placed(self, corner: Point, unit: f32) -> Self {
        let Rect { x, y, width, height } = self.rect;
        let [x, y, width, height] = [x, y, width, height].map(|length| length * unit);
        Piece { rect: Rect { x: corner.x + x, y: corner.y + y, width, height }, ..self }
    }

    pub(crate) fn font(&self) -> Font {
        let size = f32::from(self.font_size);
        if matches!(self.kind, PieceKind::Caption | PieceKind::Hearsay) {
            Font::regular(size)
        } else {
            Font::bold(size)
        }
    }

    /// The width for text, at unit 1.
    fn text_room(&self, unit: f32) -> f32 {
        let padding = match self.kind {
            PieceKind::Caption | PieceKind::Note => 0.0,
            PieceKind::Promise | PieceKind::PromiseSeat => 6.0,
            PieceKind::Winner => 4.0 + STAR_WIDTH,
            _ => 4.0,
        };
        self.rect.width / unit - padding
    }

    /// Whether the piece's text lies within it.
    pub fn holds_text(&self, unit: f32) -> bool {
        self.text.is_empty() || self.font().width(&self.text) <= self.text_room(unit) + 0.1
    }
}
