//! Draws each round's label and the summary of its replies.

use super::Pen;
use super::canvas::{LINE_HEIGHT, point};
use crate::Rect;
use crate::causes::{Why, value_of};
use crate::diagram::columns::Measured;
use crate::diagram::heartbeats::Fold;
use crate::diagram::lanes::Side;
use crate::diagram::plot::{Arrow, Delivery, Leg, Topic};
use crate::diagram::ruler::{Detail, Extent, PILL_LEAD, PILL_PADDING};
use crate::diagram::wording::Heading;
use crate::diagram::{DiagramInk, Form, Pick, Subject, Tone};
use crate::typesetting::{Font, count};
use protocol::MessageKind;
use text::say;

const PILL_HEIGHT: f32 = 21.0;
const GAP_PILL_HEIGHT: f32 = 18.0;

/// The label of a sequel, with the place that it has in the margin. It moves to its first box if there is room.
pub(super) struct LateLabel {
    column: usize,
    margin: Rect,
}

impl Pen<'_> {
    /// Draws the labels for which the columns have left room, apart from those that are returned.
    pub(super) fn headings(&mut self) -> Vec<LateLabel> {
        let columns = self.layout.columns.values().rev().filter(|(_, extent)| !extent.is_timed);
        columns.filter_map(|(column, extent)| self.heading(column, *extent)).collect()
    }

    /// On a time axis, labels compete for room. The latest win.
    pub(super) fn headings_in_time(&mut self) {
        for (column, extent) in self.layout.columns.values().rev().filter(|(_, extent)| extent.is_timed) {
            self.heading(column, *extent);
        }
    }

    fn heading(&mut self, column: &Measured, extent: Extent) -> Option<LateLabel> {
        let is_shown =
            column.room.shows_heading(extent.detail) && !self.layout.is_reminder(column.room.index);
        let heading = column.heading.as_ref().filter(|_| is_shown)?;
        let topic = self.layout.plot.columns[column.room.index].topic;
        self.begin(self.layout.plot.columns[column.room.index].step);
        if column.fold != Fold::Open {
            self.plain(column, heading, extent);
            self.pulse(heading, extent);
            return None;
        }
        let shows_summary = extent.detail == Detail::Full && !extent.is_timed && column.summary.is_some();
        let rect = match topic {
            Topic::Late(arrow) if extent.is_timed && arrow.packet.copy_of.is_none() => None,
            Topic::Late(_) if !extent.is_timed && !shows_summary && extent.has_arrows() => {
                let margin = self.place_plain(column, heading, extent)?;
                return Some(LateLabel { column: column.room.index, margin });
            }
            Topic::Round(_) if extent.detail == Detail::Full => self.pill(column, heading, extent),
            _ => self.plain(column, heading, extent),
        }?;
        if column.room.is_round && extent.has_arrows() {
            self.stem(column, heading, extent, rect);
        }
        self.heading_handle(column, heading, rect);
        if shows_summary {
            self.summary(column, heading.tone, rect);
        }
        None
    }

    pub(super) fn late_labels(&mut self, labels: Vec<LateLabel>) {
        let layout = self.layout;
        for LateLabel { column, margin } in labels {
            let Some(heading) = layout.columns.get(&column).and_then(|(column, _)| column.heading.as_ref())
            else {
                continue;
            };
            let sequel = &layout.plot.columns[column];
            let Topic::Late(arrow) = sequel.topic else { continue };
            let home = layout.plot.home_column(&arrow).and_then(|home| layout.extent(home));
            let starts_at_label = arrow.packet.copy_of.is_none() && home.is_some_and(Extent::has_arrows);
            // An arrow that is not late needs no second label.
            if starts_at_label && !sequel.is_overtaken {
                continue;
            }
            self.begin(sequel.step);
            let arrival = |&index: &usize| {
                let stop = &layout.plot.stops[index];
                let head = point(layout.edges(stop)?.0, layout.rows.y(stop.node)?);
                let without_box = Rect::around(head, 2.0, layout.rows.box_height() + 1.0);
                Some(self.boxes.get(&index).map_or(without_box, |rect| rect.inset(-4.0)))
            };
            let arrivals: Vec<Rect> = sequel.stops.iter().filter_map(arrival).collect();
            let is_placed = [heading.line(), heading.name.clone()].iter().any(|text| {
                arrivals
                    .iter()
                    .any(|&near| self.canvas.close_note(near, text, Font::STAGE_BOLD, heading.tone).is_some())
            });
            // In the margin, it would seem to belong to the outer lane.
            if !is_placed && !starts_at_label {
                self.write_lines(heading, margin);
            }
        }
    }

    fn place_in_margin(
        &mut self,
        side: Side,
        extent: Extent,
        left: f32,
        width: f32,
        height: f32,
    ) -> Option<Rect> {
        let rows = &self.layout.rows;
        let spot =
            self.canvas.placer.framed(Rect { x: left, y: rows.label_y(side) - height / 2.0, width, height });
        if extent.is_timed {
            // It may slide to the left, as long as it stays over its round and does not reach the one before.
            let rounds = self
                .layout
                .columns
                .values()
                .rev()
                .filter(|(column, _)| column.room.is_round && column.room.perch.side == side);
            let earlier = rounds.map(|(_, extent)| extent.start).find(|&start| start < left);
            let limit = earlier.map_or(0.0, |start| start + PILL_LEAD).max(self.layout.ruler.left);
            let slid = [0.0, 0.25, 0.5, 0.75, 0.9].map(|share| Rect { x: spot.x - share * width, ..spot });
            return self
                .canvas
                .placer
                .place_among(slid.into_iter().filter(|rect| rect.x >= limit.min(spot.x)));
        }
        // The columns have left room for it.
        self.canvas.placer.occupy([spot]);
        Some(spot)
    }

    fn place_in_gap(
        &mut self,
        column: &Measured,
        heading: &Heading,
        extent: Extent,
        width: f32,
    ) -> Option<Rect> {
        let layout = self.layout;
        let perch = column.room.perch;
        let at = |x: f32, y: f32| Rect { x, y: y - GAP_PILL_HEIGHT / 2.0, width, height: GAP_PILL_HEIGHT };
        let left = extent.start - PILL_LEAD;
        if !extent.is_timed {
            layout.ruler.gap(&column.room, extent.detail)?;
            let spot = at(left, layout.rows.gap_y(perch)?);
            self.canvas.placer.occupy([spot]);
            return Some(spot);
        }
        let lane = layout.rows.y(heading.owner?)?;
        let is_inner = |y: &f32| {
            layout.rows.iter().any(|(_, other)| other < *y) && layout.rows.iter().any(|(_, other)| other > *y)
        };
        let reach = layout.rows.box_height() / 2.0 + GAP_PILL_HEIGHT / 2.0 + 1.0;
        let rows = [lane - reach, lane + reach];
        let has_room =
            rows.iter().all(is_inner) && !perch.is_at_receiver && layout.rows.has_room_for_labels();
        let spots = [left, extent.start + PILL_LEAD - width].into_iter().flat_map(|x| rows.map(|y| at(x, y)));
        self.canvas.placer.place_among(spots.filter(|_| has_room))
    }

    fn pill(&mut self, column: &Measured, heading: &Heading, extent: Extent) -> Option<Rect> {
        [heading.line(), heading.name.clone()].into_iter().find_map(|text| {
            let width = Font::STAGE_BOLD.width(&text) + PILL_PADDING;
            let rect = self.place_in_gap(column, heading, extent, width).or_else(|| {
                self.place_in_margin(
                    column.room.perch.side,
                    extent,
                    extent.start - PILL_LEAD,
                    width,
                    PILL_HEIGHT,
                )
            })?;
            self.canvas.plate(rect, rect.height / 2.0, DiagramInk::Fill(heading.tone));
            self.canvas.text(rect.centre(), &text, Font::STAGE_BOLD, Tone::OnFill);
            Some(rect)
        })
    }

    /// Joins a label to the point from which its round is sent, unless it touches an outer lane that the round ends on.
    fn stem(&mut self, column: &Measured, heading: &Heading, extent: Extent, label: Rect) {
        let rows = &self.layout.rows;
        let Some(lane) = heading.owner.and_then(|node| rows.y(node)) else { return };
        let from = if label.y < lane { label.bottom() } else { label.y };
        let is_outer = rows.iter().all(|(_, y)| y >= lane) || rows.iter().all(|(_, y)| y <= lane);
        if !column.room.perch.is_at_receiver && !is_outer && rows.form != Form::Strip {
            self.canvas.line(
                point(extent.start, from),
                point(extent.start, lane),
                DiagramInk::Stem(heading.tone),
            );
        }
    }

    fn lines(&self, heading: &Heading) -> Vec<String> {
        if self.layout.ruler.form == Form::Strip || heading.detail.is_empty() {
            vec![heading.line()]
        } else {
            vec![heading.name.clone(), heading.detail.clone()]
        }
    }

    fn place_plain(&mut self, column: &Measured, heading: &Heading, extent: Extent) -> Option<Rect> {
        let lines = self.lines(heading);
        let width = lines.iter().map(|line| Font::STAGE_BOLD.width(line)).fold(0.0, f32::max);
        let left = if extent.detail == Detail::Boxes {
            (extent.arrive + extent.reply - width) / 2.0
        } else {
            extent.start - PILL_LEAD
        };
        self.place_in_margin(column.room.perch.side, extent, left, width, count(lines.len()) * LINE_HEIGHT)
    }

    fn write_lines(&mut self, heading: &Heading, rect: Rect) {
        for (line, offset) in self.lines(heading).iter().zip([0.5, 1.5]) {
            let centre = point(rect.centre().x, rect.y + offset * LINE_HEIGHT);
            self.canvas.text(centre, line, Font::STAGE_BOLD, heading.tone);
        }
    }

    fn plain(&mut self, column: &Measured, heading: &Heading, extent: Extent) -> Option<Rect> {
        self.place_plain(column, heading, extent).inspect(|&rect| self.write_lines(heading, rect))
    }

    /// Marks folded heartbeats on their sender's lane.
    fn pulse(&mut self, heading: &Heading, extent: Extent) {
        let Some(y) = heading.owner.and_then(|node| self.layout.rows.y(node)) else { return };
        let trace = [(0.0, 0.0), (4.0, 0.0), (6.5, -8.0), (9.5, 7.0), (12.0, 0.0), (16.0, 0.0)];
        for ends in trace.map(|(dx, dy)| point(extent.arrive + dx, y + dy)).windows(2) {
            self.canvas.line(ends[0], ends[1], DiagramInk::Sign(Tone::Muted));
        }
        self.canvas.placer.occupy([Rect::around(point(extent.arrive + 8.0, y), 16.0, 16.0)]);
    }

    fn heading_handle(&mut self, column: &Measured, heading: &Heading, rect: Rect) {
        let plot = &self.layout.plot;
        let step = plot.columns[column.room.index].step;
        match plot.columns[column.room.index].topic {
            Topic::Round(first) => {
                let is_request = |arrow: &&Arrow<'_>| arrow.packet.message.kind() == first.message.kind();
                let requests: Vec<_> = plot.sent_in(column.room.index).filter(is_request).collect();
                self.round_handle(&requests, rect, heading.line());
                let is_proposal = first.message.kind() == MessageKind::Accept && value_of(first).is_some();
                // While its messages are in flight, a press delivers them.
                if is_proposal && requests.iter().all(|arrow| arrow.delivery != Delivery::InFlight) {
                    self.ask(Why::Value { step, slot: first.message.slot() }, rect, &heading.line());
                }
            }
            Topic::Network => self.canvas.handle(Subject::Past(Pick::Step(step)), rect, heading.line()),
            Topic::Late(_) | Topic::Local | Topic::Skipped => {}
        }
    }

    fn summary(&mut self, column: &Measured, tone: Tone, heading: Rect) {
        let Some(text) = &column.summary else { return };
        let width = Font::STAGE.width(text) + PILL_PADDING - 2.0;
        let rect = Rect::around(
            point(heading.right() + 2.0 + width / 2.0, heading.centre().y),
            width,
            heading.height,
        );
        let replies: Vec<_> = self
            .layout
            .plot
            .sent_in_round(column.room.index)
            .filter(|arrow| arrow.leg == Leg::Return)
            .collect();
        let last_arrival = self.layout.plot.stops_in(column.room.index).map(|stop| stop.step).max();
        self.begin(last_arrival.unwrap_or_default());
        let is_awaited = replies.iter().any(|arrow| arrow.delivery == Delivery::InFlight);
        self.canvas.plate(
            rect,
            rect.height / 2.0,
            if is_awaited { DiagramInk::Frame(tone) } else { DiagramInk::Plate },
        );
        self.canvas.placer.occupy([rect]);
        self.canvas.text(rect.centre(), text, Font::STAGE, tone);
        if let Some(first) = replies.first() {
            self.round_handle(&replies, rect, self.layout.wording.message(first.packet).line());
        }
    }

    fn round_handle(&mut self, arrows: &[&Arrow<'_>], rect: Rect, name: String) {
        let ids = arrows.iter().map(|arrow| arrow.packet.id);
        let world = self.layout.wording.view.world;
        let in_flight: Vec<_> =
            ids.clone().filter(|&id| world.packet(id).is_some_and(|packet| !packet.is_held)).collect();
        if in_flight.is_empty() {
            self.canvas.handle(Subject::Past(Pick::Round(ids.collect())), rect, name);
        } else {
            self.canvas.handle(
                Subject::Round(in_flight),
                rect,
                say("diagram-in-flight", &[("message", name.into())]),
            );
        }
    }
}
