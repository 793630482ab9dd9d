//! What a drag on the stage means: a message is delivered or lost, or a line partitions the nodes.

use super::{Point, StageLayout};
use crate::Verb;
use crate::drawing::distance;
use protocol::{NodeId, NodeSet};
use sim::{Event, MsgId};

/// How close to its receiver a message is delivered, and how far from its route it is lost, at unit 1.
const DELIVERY_REACH: f32 = 12.0;
const LOSS_DISTANCE: f32 = 42.0;
/// A shorter line partitions nothing.
const LINE_MIN: f32 = 50.0;
/// A line whose ends are closer than this share of its length is a loop.
const LOOP_GAP: f32 = 0.3;

impl StageLayout {
    /// Returns what happens to the messages of a token that is released at a point. On a node, it delivers those for that
    /// node. Away from its route, all are lost.
    pub fn release(&self, id: MsgId, at: Point) -> Option<(Verb, Vec<MsgId>)> {
        let token = self.tokens.iter().find(|token| token.id == id && token.state.is_in_flight())?;
        let is_for = |node: NodeId| {
            let messages =
                self.tokens.iter().filter(|other| token.stands_for.contains(&other.id) && other.to == node);
            messages.map(|other| other.id).collect::<Vec<_>>()
        };
        let under = |reach: f32| {
            self.nodes.iter().filter(move |node| node.rect.inset(-reach * self.unit).contains(at))
        };
        let nearby = || under(DELIVERY_REACH).find(|node| !is_for(node.card.node).is_empty());
        if let Some(node) = under(0.0).next().or_else(nearby) {
            let messages = is_for(node.card.node);
            return (!messages.is_empty()).then_some((Verb::Deliver, messages));
        }
        let mut routes =
            self.tokens.iter().filter(|other| token.stands_for.contains(&other.id)).map(|other| other.route);
        let is_near = |point: Point| distance(point, at) < LOSS_DISTANCE * self.unit;
        let is_on_way = routes.any(|route| super::Curve::shares().any(|share| is_near(route.at(share))));
        (!is_on_way).then(|| (Verb::Drop, token.stands_for.clone()))
    }

    /// Returns the partition that a drawn line makes, in addition to the current one. The line continues beyond its ends,
    /// unless it is a loop. `all` are the cluster's nodes; those that are hidden join the first side.
    pub fn partition_along(&self, stroke: &[Point], all: NodeSet) -> Option<Event> {
        let border = self.closed_or_extended(stroke)?;
        let first = self.nodes.first()?.rect.centre();
        let is_beyond = |at: Point| {
            border.windows(2).filter(|ends| intersect([first, at], [ends[0], ends[1]])).count() % 2 == 1
        };
        let beyond: NodeSet = self
            .nodes
            .iter()
            .filter(|node| is_beyond(node.rect.centre()))
            .map(|node| node.card.node)
            .collect();
        let regions = self.regions();
        let region = |node| regions.iter().position(|region| region.nodes.contains(&node)).unwrap_or(0);
        let mut sides: Vec<((usize, bool), NodeSet)> = Vec::new();
        for node in all.iter() {
            let key = (region(node), beyond.contains(node));
            match sides.iter_mut().find(|(other, _)| *other == key) {
                Some((_, side)) => _ = side.insert(node),
                None => sides.push((key, NodeSet::from_iter([node]))),
            }
        }
        (sides.len() > regions.len().max(1))
            .then(|| Event::Partition(sides.into_iter().map(|(_, side)| side).collect()))
    }

    fn closed_or_extended(&self, stroke: &[Point]) -> Option<Vec<Point>> {
        let (&start, &end) = stroke.first().zip(stroke.last())?;
        let length: f32 = stroke.windows(2).map(|ends| distance(ends[0], ends[1])).sum();
        let span = distance(start, end);
        if length < LINE_MIN * self.unit {
            return None;
        }
        if span < LOOP_GAP * length {
            return Some([stroke, &[start]].concat());
        }
        let far = (self.size.width + self.size.height) / span;
        Some([&[start.towards(end, -far)], stroke, &[end.towards(start, -far)]].concat())
    }
}

/// Whether two segments cross: the ends of each lie on different sides of the other.
fn intersect(one: [Point; 2], other: [Point; 2]) -> bool {
    let side = |[a, b]: [Point; 2], at: Point| (b.x - a.x) * (at.y - a.y) > (b.y - a.y) * (at.x - a.x);
    side(one, other[0]) != side(one, other[1]) && side(other, one[0]) != side(other, one[1])
}
