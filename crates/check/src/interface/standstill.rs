//! Detects when no new proposal can be chosen until a node restarts or a link heals.

use protocol::{Act, Link, MessageKind, NodeId, NodeSet, Phase};
use sim::{Event, World};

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

/// The quorum that must be reachable for a new proposal to be chosen.
#[derive(Clone, Copy)]
pub enum NeededQuorum {
    /// The cluster has no fixed quorum.
    None,
    BothPhases,
    /// A proposer can start phase 2 without a quorum of running acceptors.
    Phase2,
    Phase2OnceElected,
    /// Each configuration has its own leaders, which work side by side while the members change.
    Phase2OfConfiguration,
    /// Both phases need a quorum among the current members, which this function returns.
    Among(fn(&World) -> NodeSet),
}

impl NeededQuorum {
    /// Returns the obstacle to a new proposal and the required quorum size, or `None` if there is no obstacle or no quorum.
    pub fn lack(self, world: &World) -> Option<(Lack, u32)> {
        let lack = self.lack_for_new_ballot(world)?;
        let quorums = world.setup().quorums()?;
        // With flexible quorums, phase 2 may go on when no further phase 1 can succeed.
        let goes_on = quorums.accept < quorums.promise && self.can_run_phase_2(world, quorums.accept);
        (!goes_on).then_some(lack)
    }

    /// Whether a node has its promises, or gets them from the messages in flight, and reaches enough willing voters.
    fn can_run_phase_2(self, start: &World, quorum: u32) -> bool {
        let setup = start.setup();
        let mut world = start.clone();
        for kind in [MessageKind::Prepare, MessageKind::Promise] {
            let arriving = world.in_flight().iter().filter(|packet| packet.message.kind() == kind);
            for id in arriving.map(|packet| packet.id).collect::<Vec<_>>() {
                world.apply(&Event::Deliver(id)).expect("the message is in flight");
            }
        }
        let can_run = |world: &World, id: NodeId| {
            let node = world.node(id);
            let has_promises =
                node.leads() || node.phase() == Phase::Accepting || world.acts(id).contains(&Act::SendAccept);
            let Some(ballot) = node.last_ballot(id).or(node.promised()).filter(|_| has_promises) else {
                return false;
            };
            let is_willing = |&voter: &NodeId| {
                world
                    .node(voter)
                    .promised()
                    .is_none_or(|promised| setup.numbering().compare(promised, ballot).is_le())
            };
            self.reached_voters(world, id).iter().filter(is_willing).count() >= quorum as usize
        };
        setup.proposers().filter(|&id| !start.is_down(id)).any(|id| can_run(start, id) || can_run(&world, id))
    }

    fn voters(self, world: &World) -> NodeSet {
        match self {
            NeededQuorum::Among(members) => members(world),
            _ => world.current_quorums().map_or_default(|quorums| quorums.voters),
        }
    }

    /// The running voters to which a node has a link.
    pub fn reached_voters(self, world: &World, from: NodeId) -> NodeSet {
        let has_link = |voter| {
            world.setup().cluster().talk(from, voter) && !world.cuts().contains(&Link::new(from, voter))
        };
        let is_linked = |voter: NodeId| voter == from || has_link(voter);
        self.voters(world).iter().filter(|&voter| !world.is_down(voter) && is_linked(voter)).collect()
    }

    /// Like [`Self::lack`], for a proposal that needs a new ballot.
    pub fn lack_for_new_ballot(self, world: &World) -> Option<(Lack, u32)> {
        let setup = world.setup();
        let quorums = setup.quorums()?;
        let need = match self {
            NeededQuorum::None => return None,
            NeededQuorum::Phase2OfConfiguration if may_change_members(world) => return None,
            NeededQuorum::Phase2 | NeededQuorum::Phase2OfConfiguration => quorums.accept,
            NeededQuorum::Phase2OnceElected if !world.leaders().is_empty() => quorums.accept,
            NeededQuorum::Phase2OnceElected | NeededQuorum::BothPhases | NeededQuorum::Among(_) => {
                quorums.promise.max(quorums.accept)
            }
        };
        let voters = self.voters(world);
        let up: NodeSet = voters.iter().filter(|&node| !world.is_down(node)).collect();
        if up.len() < need {
            return Some((Lack::Voters(up.len()), need));
        }
        let reach = |proposer| self.reached_voters(world, proposer).len();
        let may_lead = |node| match self {
            NeededQuorum::Among(_) => voters.contains(node),
            _ => voters.iter().any(|voter| voter == node || setup.cluster().talk(node, voter)),
        };
        match setup.proposers().filter(|&node| !world.is_down(node) && may_lead(node)).map(reach).max() {
            None => Some((Lack::Proposers, need)),
            Some(best) => (best < need).then_some((Lack::Links(best), need)),
        }
    }
}

/// Whether other voters than the current ones may soon be needed: a change of members is scheduled, or the next slot
/// is chosen and could hold one.
fn may_change_members(world: &World) -> bool {
    let is_next_chosen =
        world.ledger().slots.page(world.next_slot()).is_some_and(|page| !page.chosen.is_empty());
    is_next_chosen || world.quorums_in(u32::MAX) != world.current_quorums()
}
