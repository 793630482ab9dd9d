//! The clusters, assumptions and invariants of atomic commitment for the random search.

use crate::interface::workload::Workload;
use crate::{Invariant, Property};
use protocol::commit::{Config, Node, Site};
use protocol::{Member, NodeId, NodeState, Outcome, Setup};
use sim::{Event, Step, World, fingerprint_of};

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        let cluster = |count| Config {
            coordinator: "C".to_owned(),
            participants: Member::numbered('P', count, &[]),
            ..*self
        };
        [3, 4].map(cluster).map(Setup::Commit).into()
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        vec!["no"]
    }

    /// With the termination protocol, nodes may block after all of them have crashed.
    fn claims(&self, property: Property) -> bool {
        !self.has_termination() || property != Property::NonBlocking
    }

    fn assumes_accurate_timeouts(&self) -> bool {
        self.has_termination()
    }

    /// Applies the assumptions of the termination protocol: a silent node has crashed, and only a crash loses messages.
    fn admits(&self, world: &World, event: &Event) -> bool {
        match event {
            _ if !self.has_termination() => true,
            Event::Fire(id, _) => {
                let awaited = node(world, *id).map_or_default(|node| node.awaited(self, *id));
                awaited.iter().all(|other| operational(world, other).is_none())
            }
            Event::Drop(id) => {
                world.packet(*id).is_some_and(|packet| world.is_down(packet.from) || world.is_down(packet.to))
            }
            Event::Duplicate(_) | Event::Cut(_) | Event::Partition(_) => false,
            _ => true,
        }
    }

    fn detail(&self, world: &World, id: NodeId) -> u64 {
        let summary =
            |node: &Node| (node.site().state, node.site().is_recovering, node.awaited(self, id).len());
        fingerprint_of(&(node(world, id).map(summary), world.is_down(id)))
    }

    fn broken_invariant(&self, world: &World, _: &Step) -> Option<Invariant> {
        let forbidden = match world.ledger().decisions.first().filter(|_| self.has_termination())?.outcome {
            Outcome::Commit => NodeState::Ready,
            Outcome::Abort => NodeState::PreCommit,
        };
        let mut sites = world.setup().nodes().filter_map(|id| operational(world, id));
        sites.any(|site| site.state == forbidden).then_some(Invariant::AdjacentStates)
    }
}

fn node(world: &World, id: NodeId) -> Option<&Node> {
    if let protocol::Node::Commit(node) = world.node(id) { Some(node) } else { None }
}

/// Returns the node's state, unless it is down or has restarted without a decision.
fn operational(world: &World, id: NodeId) -> Option<&Site> {
    node(world, id).map(Node::site).filter(|site| !world.is_down(id) && !site.is_recovering)
}
