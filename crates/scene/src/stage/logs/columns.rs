//! The slots that the rows show. The start of the log stays in view for as long as its end fits.

use super::Logs;
use super::cells::Held;
use crate::protocols::ChangeOfMembers;
use crate::stage::fit::{GAP, SHORT_LENGTH};
use crate::stage::piece::{DISC_PADDING, PieceKind, STAR_WIDTH};
use crate::tables::grid::slots::active_slot;
use crate::typesetting::Font;
use std::ops::Range;

/// The least widths of a roomy slot and of a tight one, and the range for one with only a term.
const ROOMY_MIN: f32 = 43.0;
const TIGHT_MIN: f32 = 28.0;
const TERM_MIN: f32 = 20.5;
const TERM_MAX: f32 = 36.0;
/// The gap between a disc and its ballot.
pub(super) const TAG_GAP: f32 = 2.0;

/// How much room a slot gets. It shrinks before the start of the log leaves the stage.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Density {
    Roomy,
    Tight,
    /// An entry of Raft shows only its term, in a column of this width.
    Terms(f32),
}

/// A slot's part of a row.
#[derive(Clone, Copy)]
pub(super) struct SlotColumn {
    pub slot: u32,
    pub x: f32,
    pub width: f32,
}

impl SlotColumn {
    pub fn middle(&self) -> f32 {
        self.x + self.width / 2.0
    }

    pub fn span(&self) -> Range<f32> {
        self.x..self.x + self.width
    }
}

impl Density {
    /// The width of a slot that its disc and ballot leave free.
    pub fn padding(self) -> f32 {
        match self {
            Density::Roomy => 1.5 * GAP,
            Density::Tight => GAP,
            Density::Terms(_) => GAP / 2.0,
        }
    }

    pub fn shows_only_terms(self) -> bool {
        matches!(self, Density::Terms(_))
    }
}

impl Held {
    /// The width of the ballot, with the gap before it.
    pub fn tag_width(&self) -> f32 {
        self.ballot.as_ref().map_or(0.0, |(text, _)| TAG_GAP + Font::STAGE_BOLD.width(text))
    }
}

impl Logs<'_> {
    pub(super) fn choose_columns(&mut self, track: Range<f32>) {
        let room = track.end - track.start;
        let start = self.view.setup().first_slot().unwrap_or(0);
        let last = self.last_slot().max(start);
        if self.earliest(last, room) > start {
            self.density = Density::Tight;
        }
        if self.has_terms() && self.earliest(last, room) > start {
            let entries = u16::try_from(last - start + 1).unwrap_or(u16::MAX);
            // The margin keeps rounding from pushing the last entry out.
            self.density = Density::Terms((room / f32::from(entries) - 0.01).clamp(TERM_MIN, TERM_MAX));
        }
        let first = self.earliest(last, room).min(self.focus().unwrap_or(last)).max(start);
        let mut x = track.start;
        for slot in first.. {
            let width = self.width(slot).min(room);
            if slot > first && x + width > track.end {
                break;
            }
            self.columns.push(SlotColumn { slot, x, width });
            x += width;
        }
    }

    /// The last slot that a node uses, or that a reconfiguration concerns.
    fn last_slot(&self) -> u32 {
        let world = self.view.world;
        let heard = |node| *world.observer()?.heard(node)?.votes.keys().last()?;
        let used = self.nodes.iter().map(|node| heard(node).unwrap_or(0).max(world.node(node).last_slot()));
        used.chain(self.change.as_ref().and_then(ChangeOfMembers::last_known_slot)).max().unwrap_or(0)
    }

    /// Returns the first slot from which those up to `last` fit.
    fn earliest(&self, last: u32, mut room: f32) -> u32 {
        let slots = (self.view.setup().first_slot().unwrap_or(0)..=last).rev();
        let fitting = slots.take_while(|&slot| {
            room -= self.width(slot);
            room >= 0.0
        });
        fitting.last().unwrap_or(last)
    }

    /// The first slot that a takeover concerns, or else the current step.
    fn focus(&self) -> Option<u32> {
        let open = self.reports.iter().flat_map(|(&node, reports)| {
            let slots = reports.iter().filter_map(|report| report.slot);
            slots.filter(move |&slot| {
                !self.view.world.node(node).knows_decision(self.view.setup(), node, slot)
            })
        });
        // Every heartbeat of Raft names an index.
        open.min().or_else(|| active_slot(self.view).filter(|_| !self.has_terms()))
    }

    fn width(&self, slot: u32) -> f32 {
        // With room to spare, a ballot keeps its place after it disappears, so that executing a command moves no column.
        let (least, least_tag) = match self.density {
            Density::Roomy => (ROOMY_MIN, TAG_GAP + Font::STAGE_BOLD.width("0")),
            Density::Tight => (TIGHT_MIN, 0.0),
            Density::Terms(width) => return width,
        };
        let held = self.nodes.iter().filter_map(|node| self.held(self.view.world, node, slot));
        let incoming = self.reports.keys().filter_map(|&node| self.incoming(node, slot));
        let width = |held: Held| {
            let star = if held.kind == PieceKind::Winner { STAR_WIDTH } else { 0.0 };
            let text = Font::STAGE_BOLD.width(&self.short.value(&held.text, SHORT_LENGTH));
            text + DISC_PADDING + star + held.tag_width().max(least_tag) + self.density.padding()
        };
        held.chain(incoming.map(|incoming| incoming.held)).map(width).fold(least, f32::max)
    }
}
