//! Draws leases and grants as bands along the lanes. A lease is safe while it lies within a quorum's grants.

use super::Pen;
use super::canvas::{LINE_HEIGHT, point};
use crate::diagram::plot::Stop;
use crate::diagram::{DiagramInk, Tone};
use crate::typesetting::{Font, count};
use crate::{Rect, node_slot};
use protocol::{Grant, NodeId};
use sim::World;
use text::say;

const HEIGHT: f32 = 14.0;
/// The gap that shows where a timer starts again.
const GAP: f32 = 1.5;
/// How far a running band reaches beyond the present, so that one that has just begun is visible.
const LEAD: f32 = 12.0;
/// The distance between the places that a band's name tries.
const SLIDE: f32 = 8.0;

/// What a server's lease timer stands for.
#[derive(Clone, Copy, PartialEq)]
struct Period {
    grant: Grant,
    /// Whether the server leads and holds a quorum's grants.
    is_lease: bool,
    started: u32,
}

impl Period {
    fn of(world: &World, node: NodeId) -> Option<Self> {
        let started = world.lease_timer(node)?.set_at;
        let state = world.node(node);
        Some(Period { grant: state.grant()?, is_lease: state.holds_lease(world.setup(), node), started })
    }
}

pub(super) struct Band {
    rect: Rect,
    name: String,
    tone: Tone,
}

impl Pen<'_> {
    /// Returns the bands that are worth naming.
    pub(super) fn leases(&mut self) -> Vec<Band> {
        let layout = self.layout;
        if !layout.wording.view.setup().cluster().has_leases() {
            return Vec::new();
        }
        // On a time axis, a band that still runs must not seem to last until the axis ends.
        let now = layout.story.history.position();
        let end = layout.x_of_step(now).map_or(layout.ruler.right, |x| x + LEAD);
        let mut bands = Vec::new();
        for (node, y) in layout.rows.iter() {
            let mut open = Period::of(layout.story.at(layout.plot.start).world, node);
            let mut left = layout.ruler.left;
            let changes = self.changes_on_lane(node, Stop::is_step);
            let periods =
                changes.into_iter().map(|(step, x)| (Period::of(layout.story.at(step).world, node), x));
            for (period, x) in periods.chain([(None, end)]) {
                if period == open {
                    continue;
                }
                let right = x.clamp(left, layout.ruler.right.max(left));
                let rect = Rect { x: left, y: y - HEIGHT / 2.0, width: right - left - GAP, height: HEIGHT };
                if let Some(ended) = open.filter(|_| rect.width > 0.0) {
                    bands.extend(self.band(node, ended, rect));
                }
                (open, left) = (period, right);
            }
        }
        bands
    }

    fn band(&mut self, node: NodeId, period: Period, rect: Rect) -> Option<Band> {
        let view = &self.layout.wording.view;
        let (holder, key) = match period.grant {
            Grant::To(_) if period.is_lease => (Some(node), "diagram-lease"),
            Grant::To(holder) if holder == node => (Some(node), "diagram-lease-asked"),
            Grant::To(holder) => (Some(holder), "diagram-grant"),
            Grant::Forgotten => (None, "diagram-grant-forgotten"),
        };
        let tone = holder.and_then(|holder| node_slot(view.setup(), holder)).map_or(Tone::Muted, Tone::Owner);
        let name = say(key, &[]);
        let is_ungranted = holder == Some(node) && !period.is_lease;
        let ink = match (period.is_lease, is_ungranted) {
            (true, _) => DiagramInk::Lease(tone),
            (false, true) => DiagramInk::Ungranted(tone),
            (false, false) => DiagramInk::Grant(tone),
        };
        self.canvas.rect(rect, 3.0, ink);
        self.canvas.title(&name);
        (!is_ungranted).then_some(Band { rect, name, tone })
    }

    /// Names each band at its edge, wherever that covers nothing. Half of a name may overhang the end.
    pub(super) fn names_of_bands(&mut self, bands: Vec<Band>) {
        for Band { rect, name, tone } in bands {
            let width = Font::STAGE.width(&name);
            let offsets = (0..)
                .map(|index| count(index) * SLIDE)
                .take_while(|offset| offset + width / 2.0 <= rect.width);
            let spots = offsets.flat_map(|offset| {
                let rise = f32::midpoint(HEIGHT, LINE_HEIGHT);
                [-rise, rise].map(|dy| {
                    Rect::around(
                        point(rect.x + offset + width / 2.0, rect.centre().y + dy),
                        width,
                        LINE_HEIGHT,
                    )
                })
            });
            if let Some(spot) = self.canvas.placer.place_among(spots) {
                self.canvas.text(spot.centre(), &name, Font::STAGE, tone);
            }
        }
    }
}
