//! Detects when no new proposal can be chosen until a node restarts or a link heals.

use crate::check::protocols::{NeededQuorum, checks};
use crate::protocol::{Link, NodeId, NodeSet};
use crate::sim::World;

/// The reason that no new proposal can be chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lack {
    /// Only this many voters are up.
    Voters(u32),
    /// No proposer can reach more than this many running voters.
    Links(u32),
    /// All proposers are down.
    Proposers,
}

/// Returns the obstacle to a new proposal and the required quorum size, or `None` if there is no obstacle or no quorum.
pub fn lack(world: &World) -> Option<(Lack, u32)> {
    let setup = world.setup();
    let quorums = setup.quorums()?;
    let needed = checks(setup).needed_quorum;
    let need = match needed {
        NeededQuorum::None => return None,
        NeededQuorum::Phase2 => quorums.accept,
        NeededQuorum::Phase2OnceElected if !world.leaders().is_empty() => quorums.accept,
        NeededQuorum::Phase2OnceElected | NeededQuorum::BothPhases | NeededQuorum::Among(_) => {
            quorums.promise.max(quorums.accept)
        }
    };
    let voters = if let NeededQuorum::Among(members) = needed { members(world) } else { quorums.voters };
    let up: NodeSet = voters.iter().filter(|&node| !world.is_down(node)).collect();
    if up.len() < need {
        return Some((Lack::Voters(up.len()), need));
    }
    let reach = |proposer: NodeId| {
        let is_reached =
            |&node: &NodeId| node == proposer || !world.cuts().contains(&Link::new(proposer, node));
        up.iter().filter(is_reached).collect::<NodeSet>().len()
    };
    let may_lead = |node| !matches!(needed, NeededQuorum::Among(_)) || voters.contains(node);
    match setup.proposers().filter(|&node| !world.is_down(node) && may_lead(node)).map(reach).max() {
        None => Some((Lack::Proposers, need)),
        Some(best) => (best < need).then_some((Lack::Links(best), need)),
    }
}
