//! Draws what the nodes did.

use super::Pen;
use super::canvas::point;
use crate::scene::board::deeds::Deed;
use crate::scene::board::plot::{Leg, Stop};
use crate::scene::board::wording::Badge;
use crate::scene::board::{BoardInk, Pick, Subject, Tone};
use crate::scene::diagram::crash_summary;
use crate::scene::typesetting::Font;
use crate::scene::{Point, Rect, event_words};

/// The size of a box that has no room for its text.
const DOT: f32 = 9.0;
const CROSSED_DOT: f32 = 14.0;

impl Pen<'_> {
    pub(super) fn boxes(&mut self) {
        let layout = self.layout;
        for (index, stop) in layout.plot.stops.iter().enumerate() {
            let Some(((left, right), y)) = layout.edges(stop).zip(layout.rows.y(stop.node)) else { continue };
            let rect =
                Rect::around(point(f32::midpoint(left, right), y), right - left, layout.rows.box_height());
            self.begin(stop.step);
            if stop.deed != Some(Deed::Ghost) {
                self.canvas.landmark(stop.node, stop.step, rect);
            }
            let Some(deed) = &stop.deed else { continue };
            let badge = layout.wording.badge(deed);
            let rect = match self.place_box(rect, &badge) {
                Some(rect) => self.badge(rect, &badge),
                None => self.dot(point(left, y), &badge),
            };
            self.boxes.insert(index, rect);
            if let Some(id) = layout.story.at(stop.step).step.and_then(|step| step.event.message())
                && layout.axis.is_some()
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

    /// A column has room for its boxes. On a time axis, a box must find some near its moment.
    fn place_box(&mut self, rect: Rect, badge: &Badge) -> Option<Rect> {
        if self.layout.axis.is_none() {
            self.canvas.placer.occupy([rect]);
            // On a phone, even a single column can be too wide.
            return Some(rect).filter(|rect| rect.right() <= self.layout.ruler.right);
        }
        // A cross needs no room, so it stays at its exact time.
        if badge.ink == BoardInk::Refusal {
            return None;
        }
        let width = badge.width();
        let beside = [3.0, 8.0, 14.0].into_iter().flat_map(|gap| [gap, -width - gap]);
        let offsets = [-width / 2.0].into_iter().chain(beside);
        self.canvas.placer.place_among(offsets.map(|offset| Rect { x: rect.x + offset, width, ..rect }))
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
            _ => self.canvas.rect(rect, 5.0, badge.ink),
        }
        if badge.ink == BoardInk::Refusal {
            self.canvas.cross(centre, sign);
        }
        self.canvas.text(centre, &badge.text, Font::STAGE_BOLD, badge.tone);
        rect
    }

    fn dot(&mut self, centre: Point, badge: &Badge) -> Rect {
        let size = if badge.ink == BoardInk::Refusal { CROSSED_DOT } else { DOT };
        let rect = Rect::around(centre, size, size);
        self.canvas.rect(rect, 2.0, badge.ink);
        if badge.ink == BoardInk::Refusal {
            self.canvas.cross(centre, BoardInk::Sign(badge.tone));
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
            self.begin(stop.step);
            let text = self.layout.wording.short(reason);
            if !given.contains(&(stop.place, reason))
                && self.canvas.note(rect.inset(-1.0), &text, Font::STAGE, Tone::Warning)
            {
                given.push((stop.place, reason));
            }
        }
    }
}
