//! Checker support for the ladder to Multi-Paxos.

mod backlog;
mod ballots;
pub(crate) mod canonical;
pub(crate) mod experiments;
mod obsolescence;
mod reads;
pub(crate) mod textbook;
pub mod witness;
mod workload;

use crate::interface::checks::{Checks, HasPreset, Milestone, NoLivelock};
use crate::interface::standstill::NeededQuorum;
use crate::{Bounds, Goal, Preset, Property};
use protocol::ladder::{self, Config, Request, Rung, Takeover};
use protocol::{Cluster, Message, NodeId, Setup, Timer};
use sim::Event;

/// The ladder's properties. The first needs clients. The last four apply once promises report accepted values; on lower
/// rungs a new leader cannot know those values.
const PROPERTIES: [Property; 6] = [
    Property::ClientsAgree,
    Property::ServersAgree,
    Property::OneValue,
    Property::SafeProposals,
    Property::Validity,
    Property::ExecutedIsChosen,
];

pub fn checks(config: &Config) -> Checks<'_> {
    let has_quorums = config.quorums().is_some();
    let first = usize::from(config.clients == 0);
    let end = if has_quorums && (config.promise_carries || config.rung >= Rung::LeaderChange) {
        PROPERTIES.len()
    } else {
        2
    };
    let checks = Checks {
        properties: &PROPERTIES[first..end],
        records_promises: false,
        has_leader: true,
        has_value_goals: false,
        needed_quorum: NeededQuorum::BothPhases,
        livelock: if has_quorums { Ok(config) } else { Err(NoLivelock::NoQuorums) },
        reduction: None,
        obsolescence: Some(config),
        milestone: Some(if has_quorums { Milestone::Choice } else { Milestone::Execution }),
        changes_leader: config.takeover != Takeover::Never,
        preset: config,
        workload: config,
        ballots: if ballots::has_rising_ballots(config) { Some(config) } else { None },
        backlog: config,
        experiments: &experiments::EXPERIMENTS,
    };
    if config.is_textbook() {
        return textbook::checks(config, &checks);
    }
    checks
}

impl HasPreset for Config {
    fn opening(&self) -> Option<Vec<Event>> {
        reads::Risk::of(self).map(|risk| risk.opening(self))
    }

    fn preset(&self) -> Preset {
        if self.is_textbook() {
            return textbook::preset(self);
        }
        let cluster = |servers: u8, clients: u8| {
            let mut config = self.clone();
            (config.servers, config.requests) = (servers, 1);
            config.set_clients(clients);
            Preset::new(Setup::Ladder(config))
        };
        let timers = |timers| Bounds { timers, ..Bounds::default() };
        let crash = Bounds { crashes: 1, ..timers(0) };
        let loss = Bounds { drops: 1, ..timers(0) };
        let sequential = &[(0, "m1"), (0, "m2")];
        let competing = &[(0, "m1"), (1, "m2")];
        let clients_disagree = Goal::Breaks(Property::ClientsAgree);
        // Without an initial leader, the first timeout is spent on electing one.
        let takeover = timers(2 - u8::from(self.begins_led));
        let is_repaired = self.adopts_reports() || self.takeover == Takeover::Never;
        let is_flawed = !self.adopts_reports() || self.takeover != Takeover::Prepare;
        match self.rung {
            Rung::SingleServer => cluster(1, 2).within(crash).seeking(Goal::Stuck),
            Rung::TwoServers | Rung::SendAccept | Rung::SequenceNumbers => {
                cluster(2, 2).seeking(clients_disagree)
            }
            Rung::Discard => cluster(2, 0).requesting(sequential).seeking(Goal::Stuck),
            Rung::Buffer => cluster(2, 0).requesting(sequential).within(loss).seeking(Goal::Stuck),
            Rung::Retransmit | Rung::RetransAccept => cluster(2, 2).within(Bounds { timers: 1, ..loss }),
            Rung::SingleServerRule => cluster(2, 2).within(timers(1)).seeking(clients_disagree),
            Rung::WaitForLearn => cluster(2, 2).within(timers(2)).seeking(clients_disagree),
            Rung::Majority | Rung::LeaderNames | Rung::RoundNumbers
                if is_repaired && self.takeover != Takeover::Lead =>
            {
                cluster(3, 0).requesting(competing).within(takeover)
            }
            Rung::Majority if self.last_wins || self.takeover != Takeover::Lead => {
                cluster(3, 2).within(timers(1))
            }
            Rung::Majority => {
                let mut preset = cluster(3, 0).requesting(competing).within(crash).seeking(Goal::Stuck);
                let leaders = (u8::from(self.begins_led)..2).map(NodeId);
                preset.opening.extend(leaders.map(|server| Event::Fire(server, Timer::Detector)));
                preset
            }
            Rung::LeaderNames | Rung::RoundNumbers => {
                cluster(3, 2).within(timers(1)).seeking(clients_disagree)
            }
            // With four or more servers, the leader and one follower are not a majority.
            Rung::FiveServers | Rung::AllToAll | Rung::AwaitCommit => {
                // A second command would exhaust the memory, unless it soon leads to a violation.
                cluster(4, 0).requesting(&competing[..=usize::from(is_flawed)]).within(takeover)
            }
            Rung::LeaderChange | Rung::MultiPaxos | Rung::Paxos => {
                cluster(3, 0).requesting(competing).within(takeover)
            }
        }
    }
}

/// Whether these are servers whose new leaders propose the reported commands again.
pub(crate) fn adopts_reports(setup: &Setup) -> bool {
    matches!(setup, Setup::Ladder(config) if config.adopts_reports())
}

/// The slots that a follower asks for.
pub(crate) fn asked_in(message: &Message) -> &[u32] {
    if let Message::Textbook(ladder::textbook::Message::Inquire(slots)) = message { slots } else { &[] }
}

/// The requests that a message carries, with their clients.
pub(crate) fn requests_in(message: &Message) -> Vec<&Request> {
    match message {
        Message::Ladder(ladder::Message::Promise(_, Some((votes, _)))) => {
            votes.iter().map(|(_, vote)| &vote.request).collect()
        }
        Message::Ladder(
            ladder::Message::Request(request)
            | ladder::Message::Accept(_, request, _)
            | ladder::Message::Learn(_, request, _)
            | ladder::Message::Commit(_, request, _),
        )
        | Message::Textbook(ladder::textbook::Message::Accept { request, .. }) => vec![request],
        _ => Vec::new(),
    }
}
