//! Finds plain ballots that two proposers share by accident. Proposers with the same first ballot share them on purpose.

use crate::{Step, World};
use protocol::synod::Config;
use protocol::{Ballot, Map, MessageKind, NodeId, Numbering, Setup};

/// A ballot of one proposer that another has used or may still use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SharedBallot {
    pub round: u32,
    pub proposer: NodeId,
    /// The other proposer.
    pub owner: NodeId,
}

fn competitors(config: &Config, me: NodeId) -> impl Iterator<Item = NodeId> {
    config.proposer_ids().filter(move |&other| {
        config.numbering == Numbering::Plain && config.first_round(other) != config.first_round(me)
    })
}

/// The proposer that first prepared each ballot of a run.
#[derive(Default)]
pub struct BallotLog(Map<u32, NodeId>);

impl BallotLog {
    /// Records a step, and returns the ballot that it prepared if that is shared. `world` is the state after the step.
    pub fn record(&mut self, step: &Step, world: &World) -> Option<SharedBallot> {
        let Setup::Synod(config) = &**world.setup() else { return None };
        let mut sent = step.sent.iter().chain(&step.lost).filter(|packet| packet.copy_of.is_none());
        let prepare = sent.find(|packet| packet.message.kind() == MessageKind::Prepare)?;
        let Ballot { round, proposer } = prepare.message.ballot()?;
        let first_user = *self.0.get_or_insert(round, proposer);
        let will_reach = |other: NodeId| {
            config.owns(other, round)
                && world.node(other).last_ballot(other).is_none_or(|last| last.round < round)
        };
        let owner = competitors(config, proposer)
            .find(|&other| other == first_user || (will_reach(other) && !config.owns(proposer, round)))?;
        Some(SharedBallot { round, proposer, owner })
    }
}
