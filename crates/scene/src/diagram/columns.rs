//! Words each column, and measures the room that it needs.

use super::heartbeats::{Fold, folds};
use super::lanes::Rows;
use super::operations::Operation;
use super::plot::{Arrow, Delivery, Leg, Plot, Topic};
use super::ruler::{PILL_PADDING, Room};
use super::wording::{Heading, Wording};
use crate::typesetting::Font;
use protocol::{MessageKind, Role};

/// The room that the latest round keeps for its summary and its result, so that nothing moves while they arrive.
const SUMMARY_ROOM: f32 = 90.0;
const RESULT_ROOM: f32 = 76.0;
/// The space around the text of a client's bar.
pub(super) const BAR_PADDING: f32 = 28.0;

/// A column with its text.
pub(super) struct Measured {
    pub heading: Option<Heading>,
    pub summary: Option<String>,
    pub fold: Fold,
    pub room: Room,
}

/// Everything that the size of a column depends on.
pub(super) struct Measurer<'a> {
    pub plot: &'a Plot<'a>,
    pub wording: &'a Wording<'a>,
    pub rows: &'a Rows,
    pub operations: &'a [Operation],
}

impl Measurer<'_> {
    /// Measures the last `count` columns that show something, and all the `kept` ones.
    pub fn latest(&self, count: usize, kept: impl Fn(usize) -> bool) -> Vec<Measured> {
        let mut columns: Vec<Measured> = Vec::new();
        for (index, fold) in folds(self.plot).into_iter().enumerate().rev() {
            let is_skipped = matches!(self.plot.columns[index].topic, Topic::Skipped);
            if kept(index) && !is_skipped {
                columns.extend(self.column(index, Fold::Open));
            } else if columns.len() < count && !is_skipped {
                columns.extend(self.column(index, fold));
            } else if let Some(next) = columns.last_mut() {
                next.room.follows_omission = true;
            }
        }
        columns.reverse();
        columns
    }

    /// Measures the first `count` columns that show something, from a step on.
    pub fn earliest(&self, step: usize, count: usize) -> Vec<Measured> {
        let columns = folds(self.plot).into_iter().enumerate();
        let columns = columns.skip_while(|&(index, _)| self.plot.columns[index].step < step);
        columns.filter_map(|(index, fold)| self.column(index, fold)).take(count).collect()
    }

    /// Returns `None` for a column that shows nothing.
    fn column(&self, index: usize, fold: Fold) -> Option<Measured> {
        let &Measurer { plot, wording, rows, .. } = self;
        let topic = plot.columns[index].topic;
        if fold == Fold::Hidden {
            return None;
        }
        let arrivals = self.width(index, Leg::Arrive);
        let returns = self.width(index, Leg::Return);
        if arrivals.or(returns).is_none() && !matches!(topic, Topic::Network) {
            return None;
        }
        let heading = wording.heading(plot, index, fold);
        let summary = wording.summary(plot, index).filter(|_| fold == Fold::Open && heading.is_some());
        let awaits_replies =
            plot.sent_in(index).any(|arrow| arrow.leg == Leg::Arrive && arrow.delivery == Delivery::InFlight);
        let bold = |text: &str| Font::STAGE_BOLD.width(text);
        let is_first = |arrow: &&Arrow<'_>| {
            matches!(topic, Topic::Round(first) if arrow.packet.message.kind() == first.message.kind())
                && arrow.packet.copy_of.is_none()
        };
        let receivers = plot.sent_in(index).filter(is_first).map(|arrow| arrow.packet.to);
        let room = Room {
            index,
            perch: rows.perch(heading.as_ref().and_then(|heading| heading.owner), receivers),
            is_round: matches!(topic, Topic::Round(_)),
            has_arrows: fold == Fold::Open && matches!(topic, Topic::Round(_) | Topic::Late(_)),
            follows_omission: false,
            needs_heading: !self.has_bar(topic),
            arrivals,
            returns: returns.or(awaits_replies.then_some(0.0)),
            line_width: heading.as_ref().map_or(0.0, |heading| bold(&heading.line())),
            stacked_width: heading
                .as_ref()
                .map_or(0.0, |heading| bold(&heading.name).max(bold(&heading.detail))),
            summary_width: summary.as_ref().map_or(0.0, |text| Font::STAGE.width(text) + PILL_PADDING),
            bar: self.bar(index),
            earliest: 0.0,
        };
        Some(Measured { heading, summary, fold, room })
    }

    /// The width of the boxes in a leg, if anything arrives there.
    fn width(&self, index: usize, leg: Leg) -> Option<f32> {
        let &Measurer { plot, wording, rows, .. } = self;
        let stops = plot.stops_in(index).filter(|stop| stop.place.leg == leg && rows.y(stop.node).is_some());
        let boxes = stops.map(|stop| wording.badge(stop).map_or(0.0, |badge| badge.width()));
        // The boxes of the latest round keep their width, whatever becomes of its messages.
        let is_latest = Some(index) == plot.latest_round();
        let sent = plot.sent_in(index).filter(|arrow| arrow.leg == leg && rows.y(arrow.packet.to).is_some());
        let awaited = sent.map(|arrow| {
            let is_awaited = leg == Leg::Arrive && (is_latest || arrow.delivery == Delivery::InFlight);
            if is_awaited { wording.expected_width(arrow.packet) } else { 0.0 }
        });
        boxes.chain(awaited).reduce(f32::max)
    }

    /// Whether a column is about a client whose lane is shown.
    fn has_bar(&self, topic: Topic<'_>) -> bool {
        let (Topic::Round(packet) | Topic::Late(Arrow { packet, .. })) = topic else { return false };
        let is_shown_client =
            |node| self.wording.view.setup().role(node) == Role::Client && self.rows.y(node).is_some();
        is_shown_client(packet.from) || is_shown_client(packet.to)
    }

    fn bar(&self, index: usize) -> Option<(usize, f32)> {
        let ends_here = |operation: &&Operation| {
            operation.end.is_some_and(|end| end.column == index) && self.rows.y(operation.client).is_some()
        };
        let operation =
            self.operations.iter().filter(ends_here).max_by_key(|operation| operation.start.column)?;
        Some((
            operation.start.column,
            Font::STAGE_BOLD.width(&self.wording.operation(operation)) + BAR_PADDING,
        ))
    }
}

impl Measured {
    /// The room that a round will need once all its replies have arrived.
    pub fn final_room(&self, plot: &Plot<'_>, has_log: bool) -> Room {
        let (Topic::Round(request) | Topic::Late(Arrow { packet: request, .. })) =
            plot.columns[self.room.index].topic
        else {
            return self.room;
        };
        // Only in a log does phase 1 end in a box, for the new leader.
        let has_result = has_log || request.message.kind() != MessageKind::Prepare;
        let summary_width = if self.heading.is_some() { SUMMARY_ROOM } else { 0.0 };
        Room {
            returns: Some(if has_result { RESULT_ROOM } else { 0.0 }),
            summary_width,
            bar: None,
            ..self.room
        }
    }
}
