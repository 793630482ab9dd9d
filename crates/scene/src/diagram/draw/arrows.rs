//! Draws the messages.

use super::Pen;
use super::canvas::point;
use crate::diagram::activities::Turn;
use crate::diagram::plot::{Arrow, Delivery, Leg, Stop, Topic};
use crate::diagram::ruler::{Extent, SHORT_RUN};
use crate::diagram::time_axis::time_at;
use crate::diagram::{DiagramInk, Form, Pick, Subject, Tone};
use crate::drawing::distance;
use crate::narration::describe_message;
use crate::typesetting::{Font, Placer, count};
use crate::{Moment, Point, Rect};
use protocol::Set;
use text::say;

/// The room for the end of a message that has not arrived.
const TIP: f32 = 13.0;
const STUB: f32 = 14.0;
/// The least size of a handle.
const GRIP: f32 = 18.0;
const LEFTOVER_LENGTH: f32 = 16.0;

/// A point at which one or more messages arrive.
#[derive(Clone, Copy)]
pub(super) struct Arrowhead {
    point: Point,
    step: usize,
    /// Whether all of them are ignored.
    is_ignored: bool,
}

/// The end of a message that is lost or in flight.
pub(super) struct OpenEnd {
    is_lost: bool,
    column: usize,
    step: usize,
    rect: Rect,
}

impl Pen<'_> {
    pub(super) fn arrows(&mut self) {
        let layout = self.layout;
        // Delivered messages keep their spots, so that the other tips stay where they are.
        let mut tips = Placer::new(layout.size());
        let mut open_ends = Vec::new();
        for arrow in layout.plot.arrows.values() {
            let Some(y) = layout.rows.y(arrow.packet.to) else { continue };
            let home = layout.plot.home_column(arrow).and_then(|column| layout.extent(column));
            let tip = home.and_then(|home| self.tip(arrow, home, y, &mut tips));
            match arrow.delivery {
                Delivery::Arrived { stop } | Delivery::Missed { stop }
                    if layout.edges(&layout.plot.stops[stop]).is_none() =>
                {
                    // If it arrives beyond the right edge, it is still on its way here.
                    let is_later = layout.is_beyond_edge(layout.plot.stops[stop].place.column);
                    let tip = tip.filter(|_| is_later && self.start(arrow).is_some());
                    open_ends.extend(tip.map(|tip| (Arrow { delivery: Delivery::InFlight, ..*arrow }, tip)));
                }
                Delivery::Arrived { stop } | Delivery::Missed { stop } => {
                    self.arrival(arrow, &layout.plot.stops[stop], y);
                }
                Delivery::InFlight | Delivery::Lost { .. } => open_ends.extend(tip.map(|tip| (*arrow, tip))),
            }
        }
        for &(ref arrow, tip) in &open_ends {
            self.begin_open(arrow);
            if let Some(start) = self.start(arrow) {
                self.shaft(arrow, &[start, self.meeting_point(arrow).unwrap_or(tip)]);
            }
        }
        for (arrow, tip) in open_ends {
            self.open_end(&arrow, tip);
        }
    }

    /// Returns why a late reply was ignored. A round's own replies converge and share its summary, so none stands out.
    fn reason_for_ignoring(&self, arrow: &Arrow<'_>) -> Option<String> {
        let plot = &self.layout.plot;
        let Delivery::Arrived { stop } = arrow.delivery else { return None };
        let stop = &plot.stops[stop];
        let is_late = matches!(plot.columns[stop.place.column].topic, Topic::Late(_));
        if arrow.leg != Leg::Return || !is_late {
            return None;
        }
        Turn::at(self.layout.story, stop.step)?.reason_for_ignoring()
    }

    fn tone(&self, arrow: &Arrow<'_>) -> Tone {
        match self.reason_for_ignoring(arrow) {
            Some(_) => Tone::Muted,
            None => self.layout.wording.tone(arrow.packet),
        }
    }

    /// Writes "lost" beside one loss in each column, and "in flight" beside one message that is on its way.
    pub(super) fn open_ends(&mut self) {
        let mut ends = std::mem::take(&mut self.open_ends);
        ends.sort_by_cached_key(|end| !end.is_lost);
        let mut labelled = Set::default();
        for OpenEnd { is_lost, column, step, rect } in ends {
            self.begin_at(step, Moment::Consequence);
            let word = say(if is_lost { "diagram-loss" } else { "diagram-on-its-way" }, &[]);
            if !labelled.contains(&(column, is_lost))
                && self.canvas.close_note(rect, &word, Font::STAGE, Tone::Muted).is_some()
            {
                labelled.insert((column, is_lost));
            }
        }
    }

    /// Draws the last bit of a message's line, in a column without arrows. Returns where that starts.
    fn stub(&mut self, arrow: &Arrow<'_>, tip: Point, ink: DiagramInk) -> Point {
        let is_from_above = self.layout.rows.y(arrow.packet.from).is_none_or(|y| y <= tip.y);
        let start = point(tip.x - STUB / 2.0, if is_from_above { tip.y - STUB } else { tip.y + STUB });
        self.canvas.line(start, tip, ink);
        self.canvas.placer.draw_line(start, tip);
        start
    }

    /// Marks the end of a lost message.
    fn dead_end(&mut self, arrow: &Arrow<'_>, from: Option<Point>, tip: Point, column: usize) {
        let layout = self.layout;
        if layout.is_reminder(column) {
            return;
        }
        let tone = layout.wording.tone(arrow.packet);
        let from = from.unwrap_or_else(|| self.stub(arrow, tip, DiagramInk::Request(tone)));
        self.canvas.dead_end(from, tip, DiagramInk::Lost(tone));
        let rect = Rect::around(tip, TIP, TIP);
        self.canvas.placer.occupy([rect]);
        // On a time axis, the word could be taken for a neighbour's.
        let is_timed = layout.extent(column).is_some_and(|extent| extent.is_timed);
        if !is_timed || layout.causes.messages.contains(&arrow.packet.id) {
            self.open_ends.push(OpenEnd {
                is_lost: true,
                column,
                step: self.canvas.entrance.map_or(0, |entrance| entrance.step),
                rect,
            });
        }
    }

    /// Labels the replies that were ignored. On a time axis, the word could be taken for a neighbour's.
    pub(super) fn ignored_replies(&mut self) {
        if self.layout.axis.is_some() {
            return;
        }
        let word = say("refusal-ignored", &[]);
        let heads = std::mem::take(&mut self.arrowheads);
        for head in heads.values().filter(|head| head.is_ignored) {
            self.begin(head.step);
            self.canvas.note(Rect::around(head.point, 2.0, 2.0), &word, Font::STAGE, Tone::Muted);
        }
    }

    /// Where a message leaves its lane, if its column shows arrows.
    fn start(&self, arrow: &Arrow<'_>) -> Option<Point> {
        let origin = &self.layout.plot.stops[arrow.origin?];
        self.layout.extent(origin.place.column).filter(|extent| extent.has_arrows())?;
        Some(point(self.layout.edges(origin)?.1, self.layout.rows.y(origin.node)?))
    }

    /// Where a message ends while it is in flight, or once it is lost.
    fn tip(&self, arrow: &Arrow<'_>, home: Extent, y: f32, tips: &mut Placer) -> Option<Point> {
        let layout = self.layout;
        let is_original_request = arrow.leg == Leg::Arrive && arrow.packet.copy_of.is_none();
        if !home.has_arrows() {
            let centre = point(f32::midpoint(home.arrive, home.reply), y);
            let is_free = self.canvas.placer.is_free(Rect::around(centre, 1.0, 1.0));
            return (is_original_request && is_free).then_some(centre);
        }
        let start = self.start(arrow)?;
        let last_step = if let Delivery::Lost { step } = arrow.delivery { step } else { layout.steps.to };
        let in_time =
            layout.x_of_step(last_step).filter(|_| home.is_timed).map(|x| x.max(start.x + SHORT_RUN));
        let aim = point(in_time.unwrap_or(home.edges(arrow.leg).0), y);
        let length = distance(start, aim).max(1.0);
        if self.is_leftover(arrow) {
            return Some(start.towards(aim, (LEFTOVER_LENGTH / length).min(0.5)));
        }
        if is_original_request {
            let is_timely = arrow.delivery == Delivery::InFlight
                && in_time.is_none()
                && layout.plot.timely_place(arrow).is_some();
            return Some(if is_timely { aim } else { aim.towards(start, (TIP / length).min(0.4)) });
        }
        // Replies converge, so their tips keep their distance from the receiver.
        let spots = (0..24)
            .map(|index| 2.0 * TIP + count(index) * TIP / 2.0)
            .take_while(|&along| along < length - TIP / 2.0);
        let spot =
            tips.place_among(spots.map(|along| Rect::around(start.towards(aim, along / length), GRIP, GRIP)));
        Some(spot.map_or(start.towards(aim, 0.5), |spot| spot.centre()))
    }

    fn is_leftover(&self, arrow: &Arrow<'_>) -> bool {
        self.layout.story.leftovers.contains(&arrow.packet.id)
    }

    /// Where a reply in flight would join the others. Its line runs on to there, to show whom it is for.
    fn meeting_point(&self, arrow: &Arrow<'_>) -> Option<Point> {
        let layout = self.layout;
        let is_awaited =
            arrow.leg == Leg::Return && arrow.delivery == Delivery::InFlight && layout.axis.is_none();
        let place = layout.plot.timely_place(arrow).filter(|_| is_awaited && !self.is_leftover(arrow))?;
        Some(point(layout.extent(place.column)?.converge, layout.rows.y(arrow.packet.to)?))
    }

    /// No node knows that a message is in flight or lost.
    fn begin_open(&mut self, arrow: &Arrow<'_>) {
        match arrow.delivery {
            Delivery::Lost { step } if step > arrow.packet.sent_at as usize => {
                self.begin_at(step, Moment::Arrival);
            }
            _ => self.begin_at(arrow.packet.sent_at as usize, Moment::Consequence),
        }
    }

    fn open_end(&mut self, arrow: &Arrow<'_>, tip: Point) {
        let tone = self.layout.wording.tone(arrow.packet);
        let column = self.layout.plot.home_column(arrow).unwrap_or_default();
        self.begin_open(arrow);
        if arrow.delivery == Delivery::InFlight {
            if self.start(arrow).is_none() {
                self.stub(arrow, tip, DiagramInk::InFlight(tone));
            }
            let radius = match arrow.leg {
                _ if self.is_leftover(arrow) => 1.5,
                Leg::Arrive => 6.0,
                _ => 4.5,
            };
            self.canvas.circle(tip, radius, DiagramInk::Frame(tone));
            let rect = Rect::around(tip, TIP, TIP);
            self.canvas.placer.occupy([rect]);
            // A diagram that is driven by hand has these circles all the time, and a click explains them.
            if self.layout.axis.is_none() && self.layout.ruler.form == Form::Full && !self.is_leftover(arrow)
            {
                self.open_ends.push(OpenEnd {
                    is_lost: false,
                    column,
                    step: arrow.packet.sent_at as usize,
                    rect,
                });
            }
        } else {
            self.dead_end(arrow, self.start(arrow), tip, column);
        }
        self.message_handle(arrow, Rect::around(tip, GRIP, GRIP));
    }

    fn arrival(&mut self, arrow: &Arrow<'_>, stop: &Stop, y: f32) {
        let layout = self.layout;
        let Some(((mut left, right), extent)) = layout.edges(stop).zip(layout.extent(stop.place.column))
        else {
            return;
        };
        let tone = self.tone(arrow);
        let is_missed = matches!(arrow.delivery, Delivery::Missed { .. });
        let mut end = point(f32::midpoint(left, right), y);
        let mut grip = Rect::around(end, (right - left).max(GRIP), layout.rows.box_height());
        // On a time axis, a box may have to start after its moment. The arrow reaches it, and a press on it means the message.
        if let Delivery::Arrived { stop: index } = arrow.delivery
            && let Some(caused) =
                self.boxes.get(&index).filter(|_| extent.is_timed && arrow.leg == Leg::Arrive)
        {
            left = left.max(caused.x);
            grip.width = grip.right().max(caused.right()) - grip.x;
        }
        self.begin_at(stop.step, Moment::Arrival);
        let route = self.route(arrow, stop, extent, point(left, y));
        if let Some(route) = &route {
            let last_bend = route[route.len() - 2];
            end.x = left;
            self.shaft(arrow, route);
            // On a time axis, a reply can arrive beneath the text of a box.
            let is_covered =
                arrow.leg == Leg::Return && !self.canvas.placer.lets_through(end, point(end.x + 0.1, y));
            if !is_missed && !is_covered {
                self.canvas.arrowhead(last_bend, end, if arrow.leg == Leg::Arrive { 7.5 } else { 6.0 }, tone);
            }
            let is_ignored = self.reason_for_ignoring(arrow).is_some();
            let head = Arrowhead { point: end, step: stop.step, is_ignored };
            self.arrowheads.get_or_insert((stop.place, stop.node), head).is_ignored &= is_ignored;
            // Replies that converge are told apart near their senders.
            if arrow.leg == Leg::Return && layout.plot.home_column(arrow) == Some(stop.place.column) {
                grip = Rect::around(
                    last_bend.towards(end, (1.4 * GRIP / distance(last_bend, end).max(1.0)).min(0.5)),
                    GRIP,
                    GRIP,
                );
            }
        } else if arrow.leg == Leg::Return && arrow.packet.copy_of.is_none() {
            return;
        } else if stop.activity.is_none() && !is_missed && layout.shows_heading(stop.place.column) {
            self.canvas.circle(end, 2.5, DiagramInk::Fill(tone));
        }
        if is_missed {
            self.dead_end(arrow, route.map(|route| route[route.len() - 2]), end, stop.place.column);
        }
        self.message_handle(arrow, grip);
    }

    /// A line is straight if it can be. A late message that would cross a box travels between two lanes instead.
    fn route(&self, arrow: &Arrow<'_>, stop: &Stop, destination: Extent, end: Point) -> Option<Vec<Point>> {
        let layout = self.layout;
        let from = layout.rows.y(arrow.packet.from).filter(|_| destination.has_arrows())?;
        let start = self.start(arrow);
        let is_clear = |start: &Point| {
            destination.is_timed
                || start.x >= destination.start
                || self.canvas.placer.lets_through(*start, end)
        };
        if let Some(start) = start.filter(is_clear) {
            return Some(vec![start, end]);
        }
        if let Some(axis) = layout.axis.filter(|_| destination.is_timed) {
            let [sent, arrived] =
                [arrow.packet.sent_at as usize, stop.step].map(|step| time_at(layout.story.history, step));
            let y = from + axis.hidden_share(sent, arrived) * (end.y - from);
            return Some(vec![point(layout.x_of_time(axis.visible_start())?, y), end]);
        }
        // A round without arrows hides its late replies too, except the one that the caption is about.
        if start.is_none() && arrow.leg == Leg::Return && stop.step < layout.steps.to {
            return None;
        }
        // Neighbouring lines take different tracks.
        let slack = (layout.rows.pitch - layout.rows.box_height()) / 2.0;
        let track = [0.0, 0.35, -0.35][arrow.packet.id.0 as usize % 3] * slack;
        let is_above =
            from < end.y || arrow.packet.from == arrow.packet.to && end.y > layout.rows.height / 2.0;
        let y = end.y + track + layout.rows.pitch * if is_above { -0.5 } else { 0.5 };
        let compact_home = layout.plot.home_column(arrow).and_then(|column| layout.extent(column));
        let departure = match (start, compact_home) {
            (Some(start), _) => vec![start, point(start.x + layout.ruler.run, y)],
            (None, Some(home)) if arrow.leg == Leg::Return => {
                vec![point(home.reply, from), point(home.reply + 5.0, y)]
            }
            (None, Some(home)) => vec![point(home.start - 6.0, from), point(home.start - 1.0, y)],
            // It was sent in steps that are left out, so it starts at their mark.
            (None, None) => {
                let home =
                    layout.plot.home_column(arrow).map_or(layout.ruler.left, |home| layout.x_of_column(home));
                let mark =
                    layout.ellipses.iter().copied().find(|&x| x > home).filter(|&x| x < destination.start);
                mark.map_or_else(|| vec![point(home, y)], |x| vec![point(x, from), point(x + 5.0, y)])
            }
        };
        Some([departure, vec![point(destination.start, y), end]].concat())
    }

    fn shaft(&mut self, arrow: &Arrow<'_>, points: &[Point]) {
        let wording = &self.layout.wording;
        let tone = self.tone(arrow);
        let ink = match arrow.delivery {
            Delivery::InFlight
                if wording.view.world.packet(arrow.packet.id).is_some_and(|packet| packet.is_held) =>
            {
                DiagramInk::Held(tone)
            }
            Delivery::InFlight => DiagramInk::InFlight(tone),
            _ if arrow.leg == Leg::Return => DiagramInk::Reply(tone),
            _ => DiagramInk::Request(tone),
        };
        if let Some(start) = self.start(arrow).filter(|_| arrow.leg == Leg::Arrive) {
            self.canvas.circle(start, 3.0, DiagramInk::Fill(tone));
        }
        self.canvas.trail(arrow.packet.id, points, ink);
    }

    fn message_handle(&mut self, arrow: &Arrow<'_>, rect: Rect) {
        let view = &self.layout.wording.view;
        let id = arrow.packet.id;
        let key = match arrow.delivery {
            Delivery::InFlight => "diagram-in-flight",
            Delivery::Arrived { .. } => "diagram-arrived",
            Delivery::Lost { .. } | Delivery::Missed { .. } => "diagram-lost",
        };
        let message = ("message", describe_message(&view.notation(), arrow.packet).into());
        let name = match self.reason_for_ignoring(arrow) {
            Some(reason) => say("diagram-ignored", &[message, ("reason", reason.into())]),
            None => say(key, &[message]),
        };
        if self.layout.ruler.form != Form::Strip {
            self.canvas.title(&name);
        }
        let subject =
            if view.world.packet(id).is_some() { Subject::Tip(id) } else { Subject::Past(Pick::Message(id)) };
        self.canvas.handle(subject, rect, name);
    }
}
