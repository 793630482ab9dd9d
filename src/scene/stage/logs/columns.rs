//! The slots that the rows show. The start of the log stays in view for as long as its end fits.

use super::Logs;
use super::cells::Held;
use crate::scene::protocols::ChangeOfMembers;
use crate::scene::stage::fit::{GAP, SHORT_LENGTH};
use crate::scene::stage::piece::{DISC_PADDING, PieceKind, STAR_WIDTH};
use crate::scene::tables::grid::slots::active_slot;
use crate::scene::typesetting::Font;
use std::ops::Range;

/// The width of a slot with a short command and its ballot, and of one with only a term.
const SLOT_MIN: f32 = 43.0;
const TERM_MIN: f32 = 20.5;
const TERM_MAX: f32 = 36.0;
/// The gap between a disc and its ballot.
pub(super) const TAG_GAP: f32 = 2.0;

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
        let mut term_width = None;
        if self.has_terms() && self.earliest(last, room, None) > start {
            self.is_by_term = true;
            let entries = u16::try_from(last - start + 1).unwrap_or(u16::MAX);
            // The margin keeps rounding from pushing the last entry out.
            term_width = Some((room / f32::from(entries) - 0.01).clamp(TERM_MIN, TERM_MAX));
        }
        let first = if self.earliest(last, room, term_width) == start {
            start
        } else {
            self.earliest(last + 1, room, term_width).min(last).min(self.focus().unwrap_or(last)).max(start)
        };
        let mut x = track.start;
        for slot in first.. {
            let width = term_width.unwrap_or_else(|| self.width(slot)).min(room);
            if slot > first && x + width > track.end {
                break;
            }
            self.columns.push(SlotColumn { slot, x, width });
            x += width;
        }
    }

    /// The last slot that a node uses, or that a reconfiguration concerns.
    fn last_slot(&self) -> u32 {
        let used = self.nodes.iter().map(|node| self.view.world.node(node).last_slot());
        used.chain(self.change.as_ref().and_then(ChangeOfMembers::last_known_slot)).max().unwrap_or(0)
    }

    /// Returns the first slot from which those up to `last` fit.
    fn earliest(&self, last: u32, mut room: f32, term_width: Option<f32>) -> u32 {
        let slots = (self.view.setup().first_slot().unwrap_or(0)..=last).rev();
        let fitting = slots.take_while(|&slot| {
            room -= term_width.unwrap_or_else(|| self.width(slot));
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
        let held = self.nodes.iter().filter_map(|node| self.held(self.view.world, node, slot));
        let incoming = self.reports.keys().filter_map(|&node| self.incoming(node, slot));
        // A ballot keeps its room after it disappears, so that executing a command moves no column.
        let least_tag = TAG_GAP + Font::STAGE_BOLD.width("0");
        let width = |held: Held| {
            let star = if held.kind == PieceKind::Winner { STAR_WIDTH } else { 0.0 };
            let text = Font::STAGE_BOLD.width(&self.short.value(&held.text, SHORT_LENGTH));
            text + DISC_PADDING + star + held.tag_width().max(least_tag) + 1.5 * GAP
        };
        held.chain(incoming.map(|incoming| incoming.held)).map(width).fold(SLOT_MIN, f32::max)
    }
}
