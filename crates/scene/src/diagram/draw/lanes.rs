//! Draws the lanes, with their names, their states, and the times when their nodes were down or cut off.

use super::Pen;
use super::canvas::{LINE_HEIGHT, point};
use crate::diagram::activities::Activity;
use crate::diagram::ends::{EDGE, LaneText, STATE_PADDING};
use crate::diagram::lanes::separation;
use crate::diagram::plot::{Stop, Topic};
use crate::diagram::{DiagramInk, Form, Pick, Subject, Tone};
use crate::offers::buttons::{Turn, card_buttons};
use crate::typesetting::{Font, count};
use crate::{Anchor, Rect, node_slot};
use protocol::NodeId;
use text::Label as _;
use text::say;

const BUTTON_HEIGHT: f32 = 19.0;

impl Pen<'_> {
    pub(super) fn lanes(&mut self) {
        let layout = self.layout;
        self.bands();
        for ((node, y), text) in layout.rows.iter().zip(&layout.ends.lanes) {
            let tone = node_slot(layout.wording.view.setup(), node).map_or(Tone::Ink, Tone::Owner);
            let gutter = Rect::around(
                point(layout.ruler.left / 2.0, y),
                layout.ruler.left,
                layout.rows.pitch.min(28.0),
            );
            let role = text.role.as_deref().filter(|_| layout.rows.pitch >= 2.0 * LINE_HEIGHT);
            let rise = role.map_or(0.0, |_| LINE_HEIGHT / 2.0);
            self.canvas.anchored_text(
                point(EDGE, y - rise),
                Anchor::Start,
                &text.name,
                Font::STAGE_BOLD,
                tone,
            );
            let role = role.unwrap_or_default();
            self.canvas.anchored_text(point(EDGE, y + rise), Anchor::Start, role, Font::STAGE, Tone::Muted);
            self.canvas.placer.occupy([gutter]);
            self.canvas.handle(Subject::Name(node), gutter, layout.wording.view.notation().node(node));
            self.lifeline(node, y);
            self.gaps(node, y);
            self.ellipses(y);
            if layout.ruler.form != Form::Strip && layout.has_states {
                self.state(node, y, text);
            }
            if layout.ends.buttons_width > 0.0 {
                self.buttons(node, y);
            }
        }
        self.axis();
    }

    fn lifeline(&mut self, node: NodeId, y: f32) {
        let layout = self.layout;
        let ink = |is_down| if is_down { DiagramInk::LaneDown } else { DiagramInk::Lane };
        let changes = self.changes_on_lane(node, |stop| {
            matches!(stop.activity, Some(Activity::Crashed | Activity::Restarted))
        });
        let mut is_down = layout.story.at(layout.plot.start).world.is_down(node);
        let mut x = layout.ruler.left;
        for (step, until) in changes {
            self.canvas.line(point(x, y), point(until.max(x), y), ink(is_down));
            is_down = layout.story.at(step).world.is_down(node);
            x = until.max(x);
            // The lane must not give away a crash that has yet to appear.
            if is_down {
                self.begin(step);
            }
        }
        self.canvas.line(point(x, y), point(layout.ruler.right, y), ink(is_down));
        self.canvas.entrance = None;
    }

    /// Returns the step and the x coordinate of some of a node's stops, and of each place where steps are left out.
    pub(super) fn changes_on_lane(
        &self,
        node: NodeId,
        is_wanted: impl Fn(&Stop) -> bool,
    ) -> Vec<(usize, f32)> {
        let layout = self.layout;
        let x = |stop: &Stop| {
            layout.edges(stop).map_or_else(|| layout.x_of_column(stop.place.column), |(left, _)| left)
        };
        let stops = layout.plot.stops.iter().filter(|stop| stop.node == node && is_wanted(stop));
        let columns = layout.plot.columns.iter().enumerate();
        let skips = columns.filter(|(_, column)| matches!(column.topic, Topic::Skipped));
        let mut changes: Vec<(usize, f32)> =
            skips.map(|(index, skip)| (skip.step, layout.x_of_column(index))).collect();
        changes.extend(stops.map(|stop| (stop.step, x(stop))));
        changes.sort_by_cached_key(|&(step, _)| step);
        changes
    }

    /// Interrupts a lane wherever steps are left out.
    fn ellipses(&mut self, y: f32) {
        for &x in &self.layout.ellipses {
            self.canvas.ellipsis(point(x, y));
        }
    }

    /// Makes a handle of each stretch between two stops.
    fn gaps(&mut self, node: NodeId, y: f32) {
        let layout = self.layout;
        let name = layout.wording.view.notation().node(node);
        let stops = layout.plot.stops.iter().filter(|stop| stop.node == node && stop.is_step());
        let bounds = stops.map(|stop| {
            let hidden = || (layout.x_of_column(stop.place.column), layout.x_of_column(stop.place.column));
            (layout.edges(stop).unwrap_or_else(hidden), stop.step.saturating_sub(1))
        });
        let mut x = layout.ruler.left;
        for ((left, right), after) in
            bounds.chain([((layout.ruler.right, layout.ruler.right), layout.steps.to)])
        {
            if left > x + 1.0 {
                let rect = Rect::around(point(f32::midpoint(x, left), y), left - x, layout.rows.box_height());
                self.canvas.handle(Subject::Past(Pick::Lane(node, after)), rect, name.clone());
            }
            x = right;
        }
    }

    fn bands(&mut self) {
        let layout = self.layout;
        let columns = layout.plot.columns.iter().enumerate();
        let changes = columns.filter(|(_, column)| matches!(column.topic, Topic::Network | Topic::Skipped));
        let mut edges = vec![(layout.ruler.left, layout.plot.start)];
        edges.extend(changes.map(|(index, column)| (layout.x_of_column(index), column.step)));
        let ends = edges.iter().skip(1).map(|&(x, _)| x).chain([layout.ruler.right]);
        for (&(start, step), end) in edges.iter().zip(ends).filter(|((start, _), end)| start < end) {
            let Some((_, nodes)) = separation(layout.story.at(step).world) else { continue };
            self.begin(step);
            for y in nodes.iter().filter_map(|node| layout.rows.y(node)) {
                let rect = Rect::around(
                    point(f32::midpoint(start, end), y),
                    end - start,
                    layout.rows.pitch.min(32.0),
                );
                self.canvas.rect(rect, 0.0, DiagramInk::Band);
                self.canvas.title(&say("diagram-cut-off", &[]));
            }
        }
        self.canvas.entrance = None;
    }

    fn state(&mut self, node: NodeId, y: f32, text: &LaneText) {
        let layout = self.layout;
        let view = &layout.wording.view;
        let width = layout.ends.states_width - EDGE;
        let height = count(text.state.len().max(1)) * LINE_HEIGHT + 5.0;
        let card = Rect { x: layout.ruler.right, y: y - height / 2.0, width, height };
        let name = view.notation().node(node);
        let args = [
            ("role", view.setup().role(node).label().into()),
            ("name", name.as_str().into()),
            ("state", text.state.join(", ").into()),
        ];
        self.canvas.rect(card, 5.0, DiagramInk::State);
        self.canvas.placer.occupy([card]);
        self.canvas.handle(Subject::State(node), card, say("card-description", &args));
        for (row, line) in text.state.iter().enumerate() {
            let at = point(
                card.x + STATE_PADDING,
                y + (count(row) - count(text.state.len() - 1) / 2.0) * LINE_HEIGHT,
            );
            self.canvas.anchored_text(at, Anchor::Start, line, Font::STAGE, Tone::Ink);
        }
    }

    /// The buttons are at the very end, where they stay even if the states give way.
    fn buttons(&mut self, node: NodeId, y: f32) {
        let layout = self.layout;
        let view = &layout.wording.view;
        let name = view.notation().node(node);
        let room = layout.ends.buttons_width;
        let width = layout.ends.width_per_button;
        let end = layout.ruler.width - EDGE + STATE_PADDING;
        for button in card_buttons(view, node).into_iter().filter(|button| button.is_natural) {
            let rise = if room > width { 0.0 } else { BUTTON_HEIGHT / 2.0 + 0.5 };
            let (x, middle) = if button.turn == Turn::FollowUp {
                (end - room + STATE_PADDING / 2.0, y - rise)
            } else {
                (end - width + STATE_PADDING / 2.0, y + rise)
            };
            let rect = Rect {
                x,
                y: middle - BUTTON_HEIGHT / 2.0,
                width: width - STATE_PADDING,
                height: BUTTON_HEIGHT,
            };
            let label = format!("{name}: {}", button.offer.label);
            self.canvas.placer.occupy([rect]);
            self.canvas.handle(Subject::Button(button.offer), rect, label);
        }
    }

    fn axis(&mut self) {
        let layout = self.layout;
        let y = layout.rows.height + LINE_HEIGHT / 2.0 + 1.0;
        for (time, label) in
            layout.axis.into_iter().flat_map(|axis| axis.labels(layout.ruler.right - layout.ruler.left))
        {
            let spot = layout
                .x_of_time(time)
                .map(|x| Rect::around(point(x, y), Font::STAGE.width(&label), LINE_HEIGHT));
            if let Some(spot) = self.canvas.placer.place_among(spot) {
                self.canvas.text(spot.centre(), &label, Font::STAGE, Tone::Muted);
            }
        }
    }
}
