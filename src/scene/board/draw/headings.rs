//! Draws each round's label and the summary of its replies.

use super::Pen;
use super::canvas::{LINE_HEIGHT, point};
use crate::protocol::MessageKind;
use crate::scene::Rect;
use crate::scene::board::columns::Measured;
use crate::scene::board::heartbeats::Fold;
use crate::scene::board::lanes::Side;
use crate::scene::board::plot::{Arrow, Fate, Leg, Topic};
use crate::scene::board::ruler::{Detail, Extent, PILL_LEAD, PILL_PADDING};
use crate::scene::board::wording::Heading;
use crate::scene::board::{BoardInk, Form, Pick, Subject, Tone};
use crate::scene::causes::{Why, value_of};
use crate::scene::typesetting::Font;
use crate::text::say;

const PILL_HEIGHT: f32 = 21.0;

impl Pen<'_> {
    /// On a time axis, labels compete for room. The latest win.
    pub(super) fn headings(&mut self) {
        let layout = self.layout;
        let (timed, untimed): (Vec<_>, Vec<_>) =
            layout.columns.values().partition(|(_, extent)| extent.is_timed);
        for (column, extent) in untimed.into_iter().rev().chain(timed.into_iter().rev()) {
            let Some(heading) = column.heading.as_ref().filter(|_| column.room.shows_heading(extent.detail))
            else {
                continue;
            };
            self.begin(layout.plot.columns[column.room.index].step);
            let is_pill = column.room.is_round && column.fold == Fold::Open && extent.detail == Detail::Full;
            let rect = if is_pill {
                self.pill(column, heading, *extent)
            } else {
                self.plain(column, heading, *extent)
            };
            if column.fold != Fold::Open {
                self.pulse(heading, *extent);
            } else if let Some(rect) = rect {
                self.heading_handle(column, heading, rect);
                if extent.detail == Detail::Full && !extent.is_timed {
                    self.summary(column, heading.tone, rect);
                }
            }
        }
    }

    fn place_heading(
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
            let starts = self
                .layout
                .columns
                .iter()
                .filter(|(_, (column, _))| column.room.is_round && column.room.side == side);
            let earlier = starts.map(|(_, (_, extent))| extent.start).filter(|&start| start < left);
            let limit = earlier.map(|start| start + PILL_LEAD).fold(self.layout.ruler.left, f32::max);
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

    fn pill(&mut self, column: &Measured, heading: &Heading, extent: Extent) -> Option<Rect> {
        [heading.line(), heading.name.clone()].into_iter().find_map(|text| {
            let width = Font::STAGE_BOLD.width(&text) + PILL_PADDING;
            let rect =
                self.place_heading(column.room.side, extent, extent.start - PILL_LEAD, width, PILL_HEIGHT)?;
            self.canvas.rect(rect, PILL_HEIGHT / 2.0, BoardInk::Fill(heading.tone));
            self.canvas.text(rect.centre(), &text, Font::STAGE_BOLD, Tone::OnFill);
            Some(rect)
        })
    }

    fn plain(&mut self, column: &Measured, heading: &Heading, extent: Extent) -> Option<Rect> {
        let is_late = matches!(self.layout.plot.columns[column.room.index].topic, Topic::Late(arrow) if arrow.packet.copy_of.is_none());
        if is_late && extent.is_timed {
            return None;
        }
        let is_one_line = self.layout.ruler.form == Form::Strip || heading.detail.is_empty();
        let lines = if is_one_line {
            vec![heading.line()]
        } else {
            vec![heading.name.clone(), heading.detail.clone()]
        };
        let width = lines.iter().map(|line| Font::STAGE_BOLD.width(line)).fold(0.0, f32::max);
        let left = if extent.detail == Detail::Boxes {
            (extent.arrive + extent.reply - width) / 2.0
        } else {
            extent.start - PILL_LEAD
        };
        let rect = self.place_heading(
            column.room.side,
            extent,
            left,
            width,
            if is_one_line { LINE_HEIGHT } else { 2.0 * LINE_HEIGHT },
        )?;
        for (line, offset) in lines.iter().zip([0.5, 1.5]) {
            self.canvas.text(
                point(rect.centre().x, rect.y + offset * LINE_HEIGHT),
                line,
                Font::STAGE_BOLD,
                heading.tone,
            );
        }
        Some(rect)
    }

    /// Marks folded heartbeats on their sender's lane.
    fn pulse(&mut self, heading: &Heading, extent: Extent) {
        let Some(y) = heading.owner.and_then(|node| self.layout.rows.y(node)) else { return };
        let trace = [(0.0, 0.0), (4.0, 0.0), (6.5, -8.0), (9.5, 7.0), (12.0, 0.0), (16.0, 0.0)];
        for ends in trace.map(|(dx, dy)| point(extent.arrive + dx, y + dy)).windows(2) {
            self.canvas.line(ends[0], ends[1], BoardInk::Sign(Tone::Muted));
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
                if is_proposal && requests.iter().all(|arrow| arrow.fate != Fate::InFlight) {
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
        let rect =
            Rect::around(point(heading.right() + 2.0 + width / 2.0, heading.centre().y), width, PILL_HEIGHT);
        let replies: Vec<_> =
            self.layout.plot.sent_in(column.room.index).filter(|arrow| arrow.leg == Leg::Return).collect();
        let last_arrival = self.layout.plot.stops_in(column.room.index).map(|stop| stop.step).max();
        self.begin(last_arrival.unwrap_or_default());
        if replies.iter().any(|arrow| arrow.fate == Fate::InFlight) {
            self.canvas.rect(rect, PILL_HEIGHT / 2.0, BoardInk::Frame(tone));
        }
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
                say("board-in-flight", &[("message", name.into())]),
            );
        }
    }
}
