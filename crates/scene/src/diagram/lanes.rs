//! The vertical layout: which nodes have a lane, where it lies, and which lanes the network has cut off.

use super::{Form, Story};
use crate::bounded;
use crate::causes::{Causes, Record};
use crate::typesetting::count;
use protocol::{Link, NodeId, NodeSet, Role};
use sim::World;

/// The room for the labels above the first lane and below the last.
const MARGIN: f32 = 48.0;
const STRIP_MARGIN: f32 = 34.0;
/// The room below the last lane, where there are no labels.
const STRIP_FOOT: f32 = 16.0;
const PITCH_MIN: f32 = 24.0;
/// A word just fits between a box and the next lane.
const NOTES_PITCH: f32 = 34.0;
/// A round's label fits between two lanes.
const LABELS_PITCH: f32 = 40.0;
/// It leaves room for a word between two boxes.
const ROOMY_PITCH: f32 = 41.0;
const USUAL_PITCH: f32 = 52.0;
const PITCH_MAX: f32 = 100.0;
/// A node that has had no part in this many steps is idle.
const IDLE_STEPS: usize = 64;

/// A row of labels. No arrow leaves the lanes, so none crosses these.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Side {
    Above,
    Below,
}

/// Where a round's label goes. Lanes are counted from the top, and gap `i` lies just above lane `i`.
#[derive(Clone, Copy)]
pub(super) struct Perch {
    /// The margin, for a label that has no room between the lanes.
    pub side: Side,
    /// The gap next to the round's own arrows, unless that is a margin.
    pub gap: Option<usize>,
    /// The first and the last lane that its requests touch.
    pub lanes: (usize, usize),
    /// Whether the margin touches its only arrow's head, so that the label needs no stem.
    pub is_at_receiver: bool,
}

pub(super) struct Rows {
    pub nodes: Vec<NodeId>,
    pub pitch: f32,
    pub height: f32,
    pub form: Form,
    top: f32,
    foot: f32,
}

impl Rows {
    /// Gives the lanes their usual distance.
    pub fn new(story: &Story<'_>, form: Form) -> Self {
        let setup = story.history.world().setup();
        let shown = story.lanes.on_diagram(setup).into_iter().filter(|(_, is_shown)| *is_shown);
        let mut nodes: Vec<NodeId> = shown.map(|(node, _)| node).collect();
        let votes = |node: &NodeId| setup.role(*node) == setup.replicated_role();
        if form == Form::Strip && nodes.iter().any(votes) {
            nodes.retain(votes);
        }
        let (top, foot) = if form == Form::Strip { (STRIP_MARGIN, STRIP_FOOT) } else { (MARGIN, MARGIN) };
        let rows = Rows { nodes, pitch: USUAL_PITCH, height: 0.0, form, top, foot };
        Rows { height: rows.height_at(USUAL_PITCH), ..rows }
    }

    /// Spreads the lanes over a height.
    pub fn spread(&mut self, height: f32) {
        self.pitch = bounded((height - self.top - self.foot) / self.gaps().max(1.0), PITCH_MIN, PITCH_MAX);
        self.height = self.height_at(self.pitch);
    }

    /// The height below which the type gets smaller.
    pub fn least_height(&self) -> f32 {
        1.15 * self.tightest_height()
    }

    pub fn tightest_height(&self) -> f32 {
        self.height_at(PITCH_MIN)
    }

    /// The height above which the type may grow.
    pub fn roomy_height(&self) -> f32 {
        self.height_at(ROOMY_PITCH)
    }

    /// The least height at which words fit between the lanes, if there are this many more.
    pub fn height_for_notes(&self, more_lanes: usize) -> f32 {
        self.height_at(NOTES_PITCH) + count(more_lanes) * NOTES_PITCH
    }

    fn height_at(&self, pitch: f32) -> f32 {
        self.top + self.gaps() * pitch + self.foot
    }

    fn gaps(&self) -> f32 {
        count(self.nodes.len().saturating_sub(1))
    }

    pub fn y(&self, node: NodeId) -> Option<f32> {
        self.iter().find(|&(other, _)| other == node).map(|(_, y)| y)
    }

    pub fn iter(&self) -> impl Iterator<Item = (NodeId, f32)> {
        self.nodes.iter().enumerate().map(|(index, &node)| (node, self.top + count(index) * self.pitch))
    }

    pub fn box_height(&self) -> f32 {
        bounded(self.pitch - 8.0, 17.0, 22.0)
    }

    /// The least height at which labels fit between the lanes.
    pub fn height_for_labels(&self) -> f32 {
        self.height_at(LABELS_PITCH)
    }

    pub fn has_room_for_labels(&self) -> bool {
        self.height >= self.height_for_labels() - 0.01
    }

    /// A round's label goes next to its sender, on the side that its arrows leave free.
    pub fn perch(&self, sender: Option<NodeId>, receivers: impl Iterator<Item = NodeId>) -> Perch {
        let lane = |node| self.nodes.iter().position(|&other| other == node);
        let last = self.nodes.len().saturating_sub(1);
        let Some(own) = sender.and_then(lane).filter(|_| self.form != Form::Strip) else {
            return Perch { side: Side::Above, gap: None, lanes: (0, 0), is_at_receiver: false };
        };
        let receivers: Vec<usize> = receivers.filter_map(lane).collect();
        let (top, bottom) =
            receivers.iter().fold((own, own), |(top, bottom), &it| (top.min(it), bottom.max(it)));
        let is_outer = |lane: usize| lane == 0 || lane == last;
        let outer_receiver =
            receivers.first().copied().filter(|&it| receivers.len() == 1 && is_outer(it) && !is_outer(own));
        let gap = if own - top <= bottom - own { top } else { bottom + 1 };
        Perch {
            side: if 2 * outer_receiver.unwrap_or(own) > last { Side::Below } else { Side::Above },
            gap: Some(gap)
                .filter(|&gap| (1..=last).contains(&gap) && !is_outer(own) && outer_receiver.is_none()),
            lanes: (top, bottom),
            is_at_receiver: outer_receiver.is_some(),
        }
    }

    /// The middle of a label in a gap. It keeps close to the round that it names.
    pub fn gap_y(&self, perch: Perch) -> Option<f32> {
        const REACH: f32 = 25.0;
        let (top, bottom) = perch.lanes;
        let reach = REACH.min(self.pitch / 2.0);
        let (lane, offset) = if perch.gap? == top { (top, -reach) } else { (bottom, reach) };
        Some(self.top + count(lane) * self.pitch + offset)
    }

    pub fn label_y(&self, side: Side) -> f32 {
        let from_edge = if self.form == Form::Strip { 10.0 } else { 17.0 };
        if side == Side::Above { from_edge } else { self.height - from_edge }
    }
}

/// The nodes whose lanes may give way on a diagram that is too low. Voters stay, so that a reader can count a quorum.
pub(super) fn idle_lanes(story: &Story<'_>, causes: &Causes) -> impl Iterator<Item = NodeId> {
    let record = Record::new(story.history);
    let now = story.history.position();
    let mut busy = NodeSet::default();
    for step in (now.saturating_sub(IDLE_STEPS)..=now).chain(causes.steps.iter().copied()) {
        let messages = record.sent(step).chain(record.consumed(step));
        for node in messages.flat_map(|packet| [packet.from, packet.to]).chain(record.node(step)) {
            busy.insert(node);
        }
    }
    let setup = record.setup();
    let idle =
        setup.nodes().filter(|&node| !busy.contains(node) && setup.role(node) != setup.replicated_role());
    idle.collect::<Vec<_>>().into_iter().rev()
}

pub(super) enum Separation {
    /// The nodes cannot reach the largest group.
    Partition,
    /// The nodes have a cut link, but the network is still connected.
    Links,
}

pub(super) fn separation(world: &World) -> Option<(Separation, NodeSet)> {
    if world.cuts().is_empty() {
        return None;
    }
    let mut groups: Vec<NodeSet> =
        world.setup().splittable().map(|node| [node].into_iter().collect()).collect();
    for link in world.setup().links().iter().filter(|link| !world.cuts().contains(link)) {
        let ends = groups.extract_if(.., |group| group.contains(link.low) || group.contains(link.high));
        let joined = ends.reduce(NodeSet::union);
        groups.extend(joined);
    }
    groups.sort_by_cached_key(|group| group.len());
    let largest = groups.pop()?;
    // A client belongs to no group, but can be cut off together with one.
    let is_stranded =
        |&node: &NodeId| largest.iter().all(|other| world.cuts().contains(&Link::new(node, other)));
    groups.extend(
        world.setup().with_role(Role::Client).filter(is_stranded).map(|client| NodeSet::from_iter([client])),
    );
    Some(match groups.into_iter().reduce(NodeSet::union) {
        Some(minority) => (Separation::Partition, minority),
        None => (Separation::Links, world.cuts().iter().flat_map(|link| [link.low, link.high]).collect()),
    })
}
