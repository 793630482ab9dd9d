//! Draws what the nodes did.

use super::Pen;
use super::canvas::point;
use crate::scene::board::badges::Badge;
use crate::scene::board::deeds::Deed;
use crate::scene::board::plot::{Leg, Stop};
use crate::scene::board::ruler::Extent;
use crate::scene::board::{BoardInk, Pick, Subject, Tone};
use crate::scene::causes::Why;
use crate::scene::diagram::crash_summary;
use crate::scene::typesetting::Font;
use crate::scene::{Point, Rect, event_words};
use crate::text::say;

/// The size of a box that has no room for its text.
const DOT: f32 = 9.0;
const REFUSAL_DOT: f32 = 14.0;

impl Pen<'_> {
    /// Draws the boxes of some columns. Where they compete for room, the causes come first.
    pub(super) fn boxes(&mut self, is_wanted: impl Fn(Extent) -> bool) {
        let layout = self.layout;
        let mut stops: Vec<(usize, &Stop)> = layout.plot.stops.iter().enumerate().collect();
        stops.retain(|(_, stop)| layout.extent(stop.place.column).is_some_and(&is_wanted));
        stops.sort_by_key(|(_, stop)| {
            layout.x_of_step(stop.step).is_some() && !layout.plot.is_cause(stop, &layout.causes)
        });
        for (index, stop) in stops {
            let Some(((left, right), y)) = layout.edges(stop).zip(layout.rows.y(stop.node)) else { continue };
            let rect =
                Rect::around(point(f32::midpoint(left, right), y), right - left, layout.rows.box_height());
            let is_timed = layout.x_of_step(stop.step).is_some();
            self.begin(stop.step);
            if stop.is_step() {
                self.canvas.landmark(stop.node, stop.step, rect);
            }
            let Some((deed, badge)) = stop.deed.as_ref().zip(layout.wording.badge(stop)) else { continue };
            let rect =
                if is_timed { self.box_in_time(rect, badge) } else { self.box_in_column(rect, &badge) };
            self.boxes.insert(index, rect);
            if let Some(id) = layout.story.at(stop.step).step.and_then(|step| step.event.message())
                && is_timed
                && stop.place.leg == Leg::Arrive
                && *deed != Deed::Ghost
            {
                self.canvas.widen_handle(&Subject::Past(Pick::Message(id)), rect);
            }
            if matches!(deed, Deed::Crashed | Deed::Wiped | Deed::Restarted | Deed::TimedOut) {
                let name = self.event_name(stop);
                self.canvas.title(&name);
                self.canvas.handle(Subject::Past(Pick::Step(stop.step)), rect, name);
            }
        }
    }

    /// Lets a press on each box ask why it is there.
    pub(super) fn questions(&mut self) {
        let layout = self.layout;
        for (&index, &rect) in self.boxes.clone().iter() {
            let stop = &layout.plot.stops[index];
            let why = match stop.deed {
                _ if !stop.is_step() => continue,
                Some(Deed::Accepted { slot, .. }) => Why::Value { step: stop.step, slot },
                _ => Why::Step(stop.step),
            };
            let text = layout.wording.badge(stop).map(|badge| badge.text).unwrap_or_default();
            self.ask(why, rect, &format!("{}: {text}", layout.wording.view.notation().node(stop.node)));
        }
    }

    /// An explanation could answer an open question.
    pub(super) fn ask(&mut self, why: Why, rect: Rect, name: &str) {
        if !self.layout.story.is_secret {
            self.canvas.question(why, rect, say("why-about", &[("subject", name.into())]));
        }
    }

    fn event_name(&self, stop: &Stop) -> String {
        let view = self.layout.story.at(stop.step);
        let Some((before, taken)) = view.before.zip(view.step) else { return String::new() };
        let event = event_words(before, view.terms, &taken.event);
        if stop.deed == Some(Deed::Crashed) {
            format!("{event}. {}", crash_summary(&view, before, stop.node))
        } else {
            event
        }
    }

    /// A column has room for its boxes, although on a phone even a single one can be too wide.
    fn box_in_column(&mut self, rect: Rect, badge: &Badge) -> Rect {
        if rect.right() > self.layout.ruler.right {
            return self.dot(point(rect.x, rect.centre().y), badge);
        }
        // A timer's sign does not stretch to the width of its column.
        let rect = if badge.ink == BoardInk::Timer {
            Rect::around(rect.centre(), badge.width(), rect.height)
        } else {
            rect
        };
        self.canvas.placer.occupy([rect]);
        self.badge(rect, badge)
    }

    /// On a time axis, a box must find room near its moment. A promise gives up its report before its box.
    fn box_in_time(&mut self, moment: Rect, mut badge: Badge) -> Rect {
        loop {
            let width = badge.width();
            let beside = [3.0, 8.0, 14.0].into_iter().flat_map(|gap| [gap, -width - gap]);
            let spots = [-width / 2.0].into_iter().chain(beside).map(|offset| Rect {
                x: moment.x + offset,
                width,
                ..moment
            });
            if let Some(spot) = self.canvas.placer.place_among(spots) {
                return self.badge(spot, &badge);
            }
            if badge.report.take().is_none() {
                return self.dot(moment.centre(), &badge);
            }
        }
    }

    fn badge(&mut self, rect: Rect, badge: &Badge) -> Rect {
        let centre = rect.centre();
        let sign = BoardInk::Sign(badge.tone);
        match badge.ink {
            BoardInk::Timer => {
                self.canvas.circle(centre, 6.5, badge.ink);
                self.canvas.line(centre, point(centre.x, centre.y - 4.5), sign);
                self.canvas.line(centre, point(centre.x + 3.5, centre.y), sign);
            }
            BoardInk::Result(_) => self.canvas.rect(rect, rect.height / 2.0, badge.ink),
            BoardInk::Refusal => self.refusal(rect),
            _ => self.canvas.rect(rect, 5.0, badge.ink),
        }
        let Some(report) = &badge.report else {
            self.canvas.text(centre, &badge.text, Font::STAGE_BOLD, badge.tone);
            return rect;
        };
        let divider = rect.x + badge.text_width();
        self.canvas.line(point(divider, rect.y), point(divider, rect.bottom()), BoardInk::Reply(badge.tone));
        self.canvas.text(
            point(f32::midpoint(rect.x, divider), centre.y),
            &badge.text,
            Font::STAGE_BOLD,
            badge.tone,
        );
        self.canvas.text(
            point(f32::midpoint(divider, rect.right()), centre.y),
            report,
            Font::STAGE,
            Tone::Ink,
        );
        rect
    }

    /// A refused message is struck out.
    fn refusal(&mut self, rect: Rect) {
        let inner = rect.inset(2.5);
        self.canvas.octagon(rect, BoardInk::Refusal);
        self.canvas.line(
            point(inner.x, inner.bottom()),
            point(inner.right(), inner.y),
            BoardInk::Reply(Tone::Ink),
        );
    }

    fn dot(&mut self, centre: Point, badge: &Badge) -> Rect {
        let size = if badge.ink == BoardInk::Refusal { REFUSAL_DOT } else { DOT };
        let rect = Rect::around(centre, size, size);
        if badge.ink == BoardInk::Refusal {
            self.refusal(rect);
        } else {
            self.canvas.rect(rect, 2.0, badge.ink);
        }
        self.canvas.placer.occupy([rect]);
        rect
    }

    /// Says why nodes refused. A reason appears once in a column.
    pub(super) fn reasons(&mut self) {
        let plot = &self.layout.plot;
        let mut refusals: Vec<_> =
            self.boxes.iter().map(|(&index, &rect)| (&plot.stops[index], rect)).collect();
        refusals.sort_by(|(_, one), (_, other)| other.y.total_cmp(&one.y));
        let mut given = Vec::new();
        for (stop, rect) in refusals.into_iter().filter(|(stop, _)| stop.place.leg == Leg::Arrive) {
            let Some(Deed::Refused { reason }) = &stop.deed else { continue };
            if given.contains(&(stop.place, reason)) {
                continue;
            }
            self.begin(stop.step);
            let short = self.layout.wording.short(reason);
            let forms = [say("board-refused", &[("reason", short.as_str().into())]), short];
            // Right after the same words, the short form would run into them.
            let is_repeat = given.iter().any(|&(_, earlier)| earlier == reason);
            if forms[..if is_repeat { 1 } else { 2 }]
                .iter()
                .any(|text| self.canvas.note(rect.inset(-1.0), text, Font::STAGE, Tone::Ink).is_some())
            {
                given.push((stop.place, reason));
            }
        }
    }
}
