//! A partition as regions: each point of the stage belongs to the side of its nearest card.

use crate::drawing::distance;
use crate::{NodeLayout, Point, Size, StageLayout};
use protocol::{Link, NodeId, Role};

/// One side of a partition.
#[derive(Clone, Debug, PartialEq)]
pub struct Region {
    /// The nodes on this side.
    pub nodes: Vec<NodeId>,
    /// The polygons that make up the region.
    pub cells: Vec<Vec<Point>>,
    /// The region's borders with earlier regions.
    pub borders: Vec<(Point, Point)>,
}

impl StageLayout {
    /// Returns the sides of the partition. Empty if the network is connected. A client belongs to a side only if it is
    /// cut off from the others.
    pub fn regions(&self) -> Vec<Region> {
        let components = self.components(false);
        if components.len() == self.components(true).len() {
            return Vec::new();
        }
        let mut sides = self.sides(components);
        self.add_clients(&mut sides);
        let centres = |nodes: &[NodeId]| -> Vec<Point> {
            self.nodes
                .iter()
                .filter(|layout| nodes.contains(&layout.card.node))
                .flat_map(|node| self.sites(node))
                .collect()
        };
        let Size { width, height } = self.size;
        let whole = [(0.0, 0.0), (width, 0.0), (width, height), (0.0, height)].map(|(x, y)| Point { x, y });
        let region = |(index, nodes): (usize, &Vec<NodeId>)| {
            let mut region = Region { nodes: nodes.clone(), cells: Vec::new(), borders: Vec::new() };
            let earlier = centres(&sides[..index].concat());
            for centre in centres(nodes) {
                let cell = self
                    .nodes
                    .iter()
                    .flat_map(|node| self.sites(node))
                    .fold(whole.to_vec(), |cell, other| clip(&cell, centre, other));
                let is_between = |at, other| (distance(at, centre) - distance(at, other)).abs() < 0.5;
                region.borders.extend(edges(&cell).filter(|&(a, b)| {
                    earlier.iter().any(|&other| is_between(a, other) && is_between(b, other))
                }));
                region.cells.push(cell);
            }
            region
        };
        sides.iter().enumerate().map(region).collect()
    }

    /// Joins the components that no cut link separates. Acceptors have no links among themselves, so those without a
    /// proposer would otherwise get a side each.
    fn sides(&self, components: Vec<Vec<NodeId>>) -> Vec<Vec<NodeId>> {
        let mut sides: Vec<Vec<NodeId>> = Vec::new();
        for component in components {
            match sides.iter_mut().find(|side| !self.has_cut_between(side, &component)) {
                Some(side) => side.extend(component),
                None => sides.push(component),
            }
        }
        sides
    }

    fn has_cut_between(&self, one: &[NodeId], other: &[NodeId]) -> bool {
        let touches = |link: Link, nodes: &[NodeId]| nodes.contains(&link.low) || nodes.contains(&link.high);
        self.wires.iter().any(|wire| wire.is_cut && touches(wire.link, one) && touches(wire.link, other))
    }

    fn add_clients(&self, sides: &mut [Vec<NodeId>]) {
        for client in
            self.nodes.iter().filter(|layout| layout.card.role == Role::Client).map(|layout| layout.card.node)
        {
            let has_link = |side: &[NodeId], is_cut| {
                let mut wires = self.wires.iter().filter(|wire| wire.is_cut == is_cut);
                wires.any(|wire| side.iter().any(|&node| wire.link == Link::new(client, node)))
            };
            let is_cut_off = sides.iter().any(|side| has_link(side, true));
            let mut reachable = sides.iter_mut().filter(|side| has_link(side, false));
            if let (true, Some(side), None) = (is_cut_off, reachable.next(), reachable.next()) {
                side.push(client);
            }
        }
    }

    fn components(&self, with_cut_links: bool) -> Vec<Vec<NodeId>> {
        let mut groups: Vec<Vec<NodeId>> = self
            .nodes
            .iter()
            .filter(|layout| layout.card.role != Role::Client)
            .map(|layout| vec![layout.card.node])
            .collect();
        for wire in self.wires.iter().filter(|wire| with_cut_links || !wire.is_cut) {
            if let [Some(a), Some(b)] = [wire.link.low, wire.link.high]
                .map(|node| groups.iter().position(|group| group.contains(&node)))
                && a != b
            {
                let merged = groups.remove(a.max(b));
                groups[a.min(b)].extend(merged);
            }
        }
        groups
    }
}

impl StageLayout {
    /// Returns the points from which the distance to a card is measured. Rows are long, so a stage with rows uses corners.
    fn sites(&self, node: &NodeLayout) -> Vec<Point> {
        if !self.nodes.iter().any(|other| other.face.is_row()) {
            return vec![node.rect.centre()];
        }
        let rect = node.rect.inset(self.unit);
        let sides = [rect.x, rect.centre().x, rect.right()];
        sides.into_iter().flat_map(|x| [rect.y, rect.bottom()].map(|y| Point { x, y })).collect()
    }
}

fn edges(polygon: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    polygon.iter().copied().zip(polygon.iter().copied().cycle().skip(1))
}

/// Returns the part of a convex polygon that is at least as near to `own` as to `other`.
fn clip(polygon: &[Point], own: Point, other: Point) -> Vec<Point> {
    let middle = own.towards(other, 0.5);
    let beyond = |at: Point| (at.x - middle.x) * (other.x - own.x) + (at.y - middle.y) * (other.y - own.y);
    let mut kept = Vec::new();
    for (from, to) in edges(polygon) {
        let a = beyond(from);
        let b = beyond(to);
        kept.extend((a <= 0.0).then_some(from));
        kept.extend((a * b < 0.0).then(|| from.towards(to, a / (a - b))));
    }
    kept
}
