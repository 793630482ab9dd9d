//! Whether nothing that is proposed from now on can be chosen, until a node restarts or a link works.

use crate::check::protocols::{NeededQuorum, checks};
use crate::protocol::{Link, NodeId, NodeSet};
use crate::sim::World;

/// What a choice lacks for now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lack {
    /// Only so many of those who vote are up.
    Voters(u32),
    /// No proposer reaches more than so many of them.
    Links(u32),
    /// Nobody who proposes is up.
    Proposers,
}

/// What a new proposal would lack to become chosen, and how many it needs; none if it lacks nothing, or nothing is voted on.
pub fn lack(world: &World) -> Option<(Lack, u32)> {
    let setup = world.setup();
    let quorums = setup.quorums()?;
    let need = match checks(setup).needed_quorum {
        NeededQuorum::None => return None,
        NeededQuorum::Phase2OnceElected if !world.leaders().is_empty() => quorums.accept,
        NeededQuorum::Phase2OnceElected | NeededQuorum::BothPhases => quorums.promise.max(quorums.accept),
    };
    let up: NodeSet = quorums.voters.iter().filter(|&node| !world.is_down(node)).collect();
    if up.len() < need {
        return Some((Lack::Voters(up.len()), need));
    }
    let reach = |proposer: NodeId| {
        let is_reached =
            |&node: &NodeId| node == proposer || !world.cuts().contains(&Link::new(proposer, node));
        up.iter().filter(is_reached).collect::<NodeSet>().len()
    };
    match setup.proposers().filter(|&node| !world.is_down(node)).map(reach).max() {
        None => Some((Lack::Proposers, need)),
        Some(best) => (best < need).then_some((Lack::Links(best), need)),
    }
}
