//! Draws what the nodes did.

use super::Pen;
use super::canvas::point;
use crate::causes::Why;
use crate::diagram::activities::Activity;
use crate::diagram::badges::Badge;
use crate::diagram::plot::{Leg, Stop};
use crate::diagram::{DiagramInk, Pick, Subject};
use crate::fields::crash_summary;
use crate::{Moment, Point, Rect, event_words};
use protocol::{Map, NodeId};
use std::iter::successors;
use text::say;

/// The size of a box that has no room for its text.
const DOT: f32 = 9.0;
const REFUSAL_DOT: f32 = 14.0;

fn dot_size(badge: &Badge) -> f32 {
    if badge.ink == DiagramInk::Refusal { REFUSAL_DOT } else { DOT }
}

fn is_outage(stop: &Stop) -> bool {
    matches!(stop.activity, Some(Activity::Crashed | Activity::Wiped | Activity::Restarted))
}

impl Pen<'_> {
    /// Where boxes compete for room, the causes come first.
    pub(super) fn boxes(&mut self) {
        let layout = self.layout;
        let mut stops: Vec<(usize, &Stop)> = layout.plot.stops.iter().enumerate().collect();
        stops.retain(|(_, stop)| layout.extent(stop.place.column).is_some());
        let is_cause = |stop: &Stop| layout.plot.is_cause(stop, &layout.causes);
        stops.sort_by_cached_key(|(_, stop)| {
            layout.x_of_step(stop.step).is_some() && !is_cause(stop) && !is_outage(stop)
        });
        let mut moments = self.moments();
        for (index, stop) in stops {
            let Some(((left, right), y)) = layout.edges(stop).zip(layout.rows.y(stop.node)) else { continue };
            let place =
                Rect::around(point(f32::midpoint(left, right), y), right - left, layout.rows.box_height());
            self.begin_at(stop.step, if stop.is_step() { Moment::Action } else { Moment::Consequence });
            let drawn = layout.wording.badge(stop).map(|badge| match layout.x_of_step(stop.step) {
                Some(_) => self.box_in_time(place, badge, moments.get_or_insert(stop.node, Vec::new())),
                None => self.box_in_column(place, &badge),
            });
            if stop.is_step() {
                // On a time axis, a step reaches from its moment to the end of its box.
                let end = drawn.map_or(place.right(), |drawn| drawn.right().max(place.right()));
                self.canvas.landmark(stop.node, stop.step, Rect { width: end - place.x, ..place });
            }
            let Some((activity, rect)) = stop.activity.as_ref().zip(drawn) else { continue };
            self.boxes.insert(index, rect);
            if is_outage(stop) || *activity == Activity::TimedOut {
                let name = self.event_name(stop);
                self.canvas.title(&name);
                self.canvas.handle(Subject::Past(Pick::Step(stop.step)), rect, name);
            }
        }
    }

    /// For each lane on a time axis, the places at which a message arrives or leaves, from left to right.
    fn moments(&self) -> Map<NodeId, Vec<f32>> {
        let layout = self.layout;
        let mut moments: Map<NodeId, Vec<f32>> = Map::default();
        for stop in layout.plot.stops.iter().filter(|stop| layout.extent(stop.place.column).is_some()) {
            // A reply without a box only adds to a count, so its arrowhead may lie on another's box.
            if stop.activity.is_some() || stop.place.leg != Leg::Return {
                moments.get_or_insert(stop.node, Vec::new()).extend(layout.x_of_step(stop.step));
            }
        }
        moments
    }

    /// Lets a press on each box ask why it is there.
    pub(super) fn questions(&mut self) {
        let layout = self.layout;
        for (&index, &rect) in self.boxes.clone().iter() {
            let stop = &layout.plot.stops[index];
            let why = match stop.activity {
                _ if !stop.is_step() => continue,
                Some(Activity::Accepted { slot, .. }) => Why::Value { step: stop.step, slot },
                _ => Why::Step(stop.step),
            };
            let text = layout.wording.badge(stop).map_or_default(|badge| badge.text);
            self.ask(why, rect, &format!("{}: {text}", layout.wording.view.notation().node(stop.node)));
        }
    }

    /// An explanation could answer an open question.
    pub(super) fn ask(&mut self, why: Why, rect: Rect, name: &str) {
        if !self.layout.story.is_secret && !self.layout.is_figure {
            self.canvas.question(why, rect, say("why-about", &[("subject", name.into())]));
        }
    }

    fn event_name(&self, stop: &Stop) -> String {
        let view = self.layout.story.at(stop.step);
        let Some((before, taken)) = view.before.zip(view.step) else { return String::new() };
        let event = event_words(before, view.terms, &taken.event);
        if stop.activity == Some(Activity::Crashed) {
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
        // A sign does not stretch to the width of its column.
        let rect =
            if badge.is_sign() { Rect::around(rect.centre(), badge.width(), rect.height) } else { rect };
        self.canvas.placer.occupy([rect]);
        self.canvas.badge(rect, badge);
        rect
    }

    /// On a time axis, a box starts at its moment, or after the boxes of the same moment. It must end before the lane's
    /// next moment, unless it marks an outage. A promise gives up its report before its box.
    fn box_in_time(&mut self, moment: Rect, mut badge: Badge, lane: &[f32]) -> Rect {
        const SHIFT: f32 = 2.0;
        const SHIFT_MAX: f32 = 160.0;
        let is_outage = matches!(badge.ink, DiagramInk::Crash | DiagramInk::Restart);
        let next = lane.get(lane.partition_point(|&x| x <= moment.x + 0.01)).copied().filter(|_| !is_outage);
        let shifted = |width: f32| {
            let starts = successors(Some(moment.x), |x| Some(x + SHIFT))
                .take_while(move |x| *x < moment.x + SHIFT_MAX);
            let fitting = starts.take_while(move |x| next.is_none_or(|next| x + width <= next));
            fitting.map(move |x| Rect { x, width, ..moment })
        };
        loop {
            if let Some(spot) = self.canvas.placer.place_among(shifted(badge.width())) {
                self.canvas.badge(spot, &badge);
                return spot;
            }
            if badge.report.take().is_none() {
                break;
            }
        }
        let size = dot_size(&badge);
        let free = shifted(size).find(|spot| self.canvas.placer.is_free(*spot)).map(|spot| spot.centre());
        if free.is_none() && !self.canvas.placer.is_free(Rect::around(moment.centre(), 1.0, 1.0)) {
            // A dot would hide a letter of the box that is already there.
            return Rect::around(moment.centre(), size, size);
        }
        self.dot(free.unwrap_or(moment.centre()), &badge)
    }

    fn dot(&mut self, centre: Point, badge: &Badge) -> Rect {
        let rect = Rect::around(centre, dot_size(badge), dot_size(badge));
        if badge.ink == DiagramInk::Refusal {
            self.canvas.refusal(rect);
        } else {
            self.canvas.rect(rect, 2.0, badge.ink);
        }
        self.canvas.placer.occupy([rect]);
        rect
    }
}
