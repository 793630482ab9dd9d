//! Checker support for Raft.

mod backlog;
mod experiments;
pub mod outlook;
pub(crate) mod properties;
pub mod reach;
mod servers;
mod workload;

use crate::interface::checks::{Checks, HasPreset, Milestone, NoLivelock, Obsolescence};
use crate::interface::standstill::NeededQuorum;
use crate::{Bounds, Preset};
use protocol::raft::{Body, Bug, Config, Message, State};
use protocol::{Node, Setup};
use servers::{server, servers};
use sim::{Packet, World};

pub fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: &properties::ALL,
        records_promises: false,
        has_leader: true,
        has_value_goals: false,
        needed_quorum: NeededQuorum::BothPhases,
        livelock: Err(NoLivelock::DrivenByClocks),
        reduction: None,
        obsolescence: Some(config),
        milestone: Some(Milestone::Choice),
        changes_leader: true,
        preset: config,
        workload: config,
        ballots: None,
        backlog: config,
        experiments: &experiments::EXPERIMENTS,
    }
}

impl HasPreset for Config {
    /// Three servers, of which every leader may get a command.
    fn preset(&self) -> Preset {
        let mut config = self.clone();
        (config.servers, config.clients, config.begins_led) = (3, 0, true);
        let (opening, timers) = experiments::opening_for(self);
        Preset { opening, ..Preset::new(Setup::Raft(config)) }.within(Bounds { timers, ..Bounds::default() })
    }
}

/// A call always matters, because even its rejection spreads a term. A reply matters only to a server that waits for it.
impl Obsolescence for Config {
    fn is_obsolete(&self, packet: &Packet, receiver: &Node, _: &World, _: &Bounds) -> bool {
        let (protocol::Message::Raft(Message::Rpc(rpc)), Some(server)) = (&packet.message, server(receiver))
        else {
            return false;
        };
        let is_awaited = match rpc.body {
            Body::RequestVote { .. } | Body::AppendEntries { .. } => return false,
            Body::VoteReply { vote_granted } => {
                vote_granted && matches!(server.state, State::Candidate { .. })
            }
            Body::AppendReply { prev_log_index, entries, .. } => {
                prev_log_index + entries > 0 && server.is_leader()
            }
        };
        !self.has(Bug::CountsOldReplies)
            && (rpc.term < server.current_term || rpc.term == server.current_term && !is_awaited)
    }
}
