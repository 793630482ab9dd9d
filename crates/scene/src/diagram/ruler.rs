//! Gives the columns of an untimed run their x coordinates.

use super::Form;
use super::lanes::{Perch, Side};
use super::plot::Leg;
use protocol::Map;

/// The horizontal length of an arrow.
pub(super) const LONG_RUN: f32 = 56.0;
pub(super) const USUAL_RUN: f32 = 40.0;
pub(super) const MODERATE_RUN: f32 = 28.0;
pub(super) const SHORT_RUN: f32 = 16.0;
const GAP: f32 = 8.0;
pub(super) const PILL_PADDING: f32 = 12.0;
/// A label starts this far before its round.
pub(super) const PILL_LEAD: f32 = 6.0;
/// The width of the mark for steps that are left out.
pub(super) const ELLIPSIS_WIDTH: f32 = 18.0;
/// The corner for the button that leads to later rounds.
const PAGER_ROOM: f32 = 26.0;

/// How much of a column is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Detail {
    Omitted,
    /// Its boxes, without arrows.
    Boxes,
    /// Its boxes and arrows, under a narrow heading.
    Arrows,
    /// Also the heading as a pill, and the summary of its replies.
    Full,
}

/// The room that a column needs.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent")]
pub(super) struct Room {
    /// The column's index in the plot.
    pub index: usize,
    pub perch: Perch,
    /// Whether its heading is a pill in full detail.
    pub is_round: bool,
    pub has_arrows: bool,
    /// Whether steps are left out just before it.
    pub follows_omission: bool,
    /// Whether a folded column needs its heading. A client's bar says what its request and its reply are.
    pub needs_heading: bool,
    /// The width of the boxes where requests arrive, if any do.
    pub arrivals: Option<f32>,
    /// The same for replies.
    pub returns: Option<f32>,
    /// The widths of its heading on one line and on two. They are 0 without a heading.
    pub line_width: f32,
    pub stacked_width: f32,
    pub summary_width: f32,
    /// If a client's bar ends here, the column in which it starts and the width of its text.
    pub bar: Option<(usize, f32)>,
    /// It starts no further left than this.
    pub earliest: f32,
}

impl Room {
    /// Whether it has nothing to show without its arrows, and so needs no mark if it is left out.
    fn is_blank(&self) -> bool {
        self.line_width <= 0.0 && self.arrivals.unwrap_or(0.0) <= 0.0 && self.returns.unwrap_or(0.0) <= 0.0
    }

    pub fn shows_heading(&self, detail: Detail) -> bool {
        self.line_width > 0.0 && (self.needs_heading || detail == Detail::Full)
    }
}

/// The x coordinates of a column, from left to right.
#[derive(Clone, Copy)]
pub(super) struct Extent {
    pub start: f32,
    pub arrive: f32,
    pub reply: f32,
    pub converge: f32,
    pub end: f32,
    pub detail: Detail,
    /// Whether it lies on a time axis, where each of its steps has its own place.
    pub is_timed: bool,
}

impl Extent {
    pub fn in_time(x: f32) -> Self {
        Extent { start: x, arrive: x, reply: x, converge: x, end: x, detail: Detail::Full, is_timed: true }
    }

    pub fn has_arrows(self) -> bool {
        self.detail >= Detail::Arrows
    }

    /// The left and right edges of the boxes in a leg.
    pub fn edges(self, leg: Leg) -> (f32, f32) {
        match leg {
            Leg::Send => (self.start, self.start),
            Leg::Arrive => (self.arrive, self.reply),
            Leg::Return => (self.converge, self.end),
        }
    }
}

/// The horizontal room. Labels may reach beyond `right`, above the nodes' states.
#[derive(Clone, Copy)]
pub(super) struct Ruler {
    pub left: f32,
    pub right: f32,
    pub width: f32,
    pub run: f32,
    pub form: Form,
    /// Whether the lanes are far enough apart for labels between them.
    pub has_gaps: bool,
}

#[derive(Default)]
pub(super) struct Arrangement {
    /// The columns that are shown, each with its index in the plot.
    pub extents: Vec<(usize, Extent)>,
    /// The middle of each mark for steps that are left out.
    pub ellipses: Vec<f32>,
    pub lanes_end: f32,
    pub labels_end: f32,
}

impl Ruler {
    pub fn arrange(self, rooms: &[Room], details: &[Detail]) -> Arrangement {
        let mut arrangement = Arrangement::default();
        let mut x = self.left + GAP;
        let mut above = self.left;
        let mut below = self.left;
        // Where the last label in each gap ends.
        let mut gaps: Map<usize, f32> = Map::default();
        let mut has_omission = false;
        for (room, &detail) in rooms.iter().zip(details) {
            has_omission |= room.follows_omission;
            if detail == Detail::Omitted {
                has_omission |= !room.is_blank();
                continue;
            }
            if std::mem::take(&mut has_omission) {
                arrangement.ellipses.push(x + (ELLIPSIS_WIDTH - GAP) / 2.0);
                x += ELLIPSIS_WIDTH;
            }
            x = x.max(room.earliest);
            if room.has_arrows && detail >= Detail::Arrows {
                let (top, bottom) = room.perch.lanes;
                let crossed = gaps.iter().filter(|&(&gap, _)| top < gap && gap <= bottom);
                x = crossed.fold(x, |x, (_, &label_end)| x.max(label_end));
            }
            let label_end = match (self.gap(room, detail), room.perch.side) {
                (Some(gap), _) => gaps.get_or_insert(gap, self.left),
                (None, Side::Above) => &mut above,
                (None, Side::Below) => &mut below,
            };
            let mut extent = if detail == Detail::Boxes || !room.has_arrows || self.form == Form::Strip {
                self.boxes_only(room, x, label_end)
            } else {
                self.with_arrows(room, detail, x, label_end)
            };
            if let Some((first, width)) = room.bar {
                let start = arrangement.extents.iter().find(|(index, _)| *index >= first);
                let shortfall =
                    (start.map_or(extent.start, |(_, start)| start.start) + width - extent.converge).max(0.0);
                extent.converge += shortfall;
                extent.end += shortfall;
            }
            let is_empty = extent.end <= extent.start && !room.shows_heading(extent.detail);
            x = extent.end + if is_empty { 1.0 } else { GAP };
            arrangement.extents.push((room.index, extent));
        }
        if has_omission {
            arrangement.ellipses.push(x + (ELLIPSIS_WIDTH - GAP) / 2.0);
            x += ELLIPSIS_WIDTH;
        }
        // A label between the lanes must not reach the nodes' states.
        Arrangement {
            lanes_end: gaps.into_values().fold(x, f32::max),
            labels_end: above.max(below),
            ..arrangement
        }
    }

    /// The gap between two lanes that holds a column's label. Only a pill is low enough.
    pub fn gap(self, room: &Room, detail: Detail) -> Option<usize> {
        let is_pill = room.is_round && room.has_arrows && detail == Detail::Full;
        room.perch.gap.filter(|_| self.has_gaps && is_pill && room.line_width > 0.0)
    }

    fn with_arrows(self, room: &Room, detail: Detail, x: f32, label_end: &mut f32) -> Extent {
        let mut start = x;
        if room.shows_heading(detail) {
            start = x.max(*label_end + PILL_LEAD);
            let label = match detail {
                Detail::Full if room.is_round => room.line_width + PILL_PADDING + room.summary_width,
                Detail::Full => room.stacked_width + room.summary_width,
                _ => room.stacked_width + GAP / 2.0,
            };
            *label_end = start - PILL_LEAD + label + GAP / 2.0;
        }
        let arrive = start + room.arrivals.map_or(0.0, |_| self.run);
        let reply = arrive + room.arrivals.unwrap_or(0.0);
        let converge = reply + room.returns.map_or(0.0, |_| self.run);
        Extent {
            start,
            arrive,
            reply,
            converge,
            end: converge + room.returns.unwrap_or(0.0),
            detail,
            is_timed: false,
        }
    }

    fn boxes_only(self, room: &Room, x: f32, label_end: &mut f32) -> Extent {
        let mut boxes = room.arrivals.unwrap_or(0.0);
        let mut arrive = x;
        if room.shows_heading(Detail::Boxes) {
            let label =
                if self.form == Form::Strip { room.line_width + self.run / 2.0 } else { room.stacked_width };
            boxes = boxes.max(SHORT_RUN);
            arrive = x.max(*label_end + (label - boxes) / 2.0);
            *label_end = arrive + f32::midpoint(boxes, label) + GAP;
        }
        let reply = arrive + boxes;
        let results = room.returns.unwrap_or(0.0);
        let converge = reply + results.min(GAP);
        Extent {
            start: arrive,
            arrive,
            reply,
            converge,
            end: converge + results,
            detail: Detail::Boxes,
            is_timed: false,
        }
    }

    pub fn holds(self, rooms: &[Room], details: &[Detail]) -> bool {
        self.fits(&self.arrange(rooms, details))
    }

    pub fn fits(self, arrangement: &Arrangement) -> bool {
        arrangement.lanes_end <= self.right && arrangement.labels_end <= self.width
    }

    /// Shows as many of the earliest columns as fit, with their arrows.
    pub fn earliest(self, rooms: &[Room]) -> Vec<Detail> {
        let details = vec![Detail::Full; rooms.len()];
        let beside_pager = Ruler { width: self.width - PAGER_ROOM, ..self };
        let fitting =
            (1..=rooms.len()).take_while(|&count| beside_pager.holds(rooms, &details[..count])).last();
        fitting.map_or_else(|| vec![Detail::Boxes; rooms.len().min(1)], |count| details[..count].to_vec())
    }
}
