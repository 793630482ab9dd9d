//! Checker support for a student's code. `check/lab/` builds its verdicts on this.

mod ballots;

use crate::definitions::experiment::Experiments;
use crate::interface::backlog::Backlog;
use crate::interface::checks::{Checks, HasPreset, Milestone, NoLivelock};
use crate::interface::standstill::NeededQuorum;
use crate::interface::workload::Workload;
use crate::{Invariant, Preset, Property};
use protocol::script::{Config, Rule};
use protocol::{Act, Node, Proposal, Setup};
use sim::{Event, Step, World};

/// Only outcomes decide a verdict. A safe program need not keep the lemmas of the usual proof, so they only guide the search.
const PROPERTIES: [Property; 4] =
    [Property::Agreement, Property::Validity, Property::LearnedIsChosen, Property::CodeRuns];

/// The highest ballot in a random run. With few ballots, runs are short and most handler calls are cached.
const BALLOT_MAX: u32 = 6;

pub fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: &PROPERTIES,
        records_promises: true,
        has_leader: false,
        has_value_goals: true,
        needed_quorum: NeededQuorum::BothPhases,
        livelock: Err(NoLivelock::UnknownCode),
        reduction: None,
        obsolescence: None,
        milestone: Some(Milestone::Choice),
        changes_leader: true,
        preset: config,
        workload: config,
        ballots: Some(config),
        backlog: config,
        experiments: &Experiments::NONE,
    }
}

impl HasPreset for Config {
    fn preset(&self) -> Preset {
        Preset::new(Setup::Script(self.resized(2, 3)))
    }
}

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        [3, 4, 5].map(|acceptors| Setup::Script(self.resized(3, acceptors))).into()
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        Vec::new()
    }

    /// Checks the lemmas of the usual proof against the messages that a step sends.
    fn broken_invariant(&self, world: &World, step: &Step) -> Option<Invariant> {
        step.rules.iter().find_map(|(id, rule)| {
            let votes = world.ledger().acceptances.iter().filter(|(_, voters)| voters.contains(*id));
            let last_vote_below =
                |round| votes.map(|(vote, _)| vote).filter(|earlier| earlier.ballot.round < round).max();
            match rule.script()? {
                Rule::Accept { proposal } => {
                    let mut issued = world.ledger().issued.proposals.iter();
                    let has_twin = issued.any(|other| {
                        other.ballot.round == proposal.ballot.round && other.value != proposal.value
                    });
                    has_twin.then_some(Invariant::OneValuePerBallot)
                }
                Rule::Promise { n } => last_vote_below(n.round).map(|_| Invariant::PromiseReportsVote),
                // A repeated promise may report a vote in its own ballot.
                Rule::Report { n, vote } if vote.ballot.round < n.round => {
                    let is_last =
                        |last: &Proposal| last.ballot.round == vote.ballot.round && last.value == vote.value;
                    (!last_vote_below(n.round).is_some_and(is_last)).then_some(Invariant::PromiseReportsVote)
                }
                Rule::Accepted { proposal } => {
                    let promised = world.node(*id).promised()?;
                    (proposal.ballot.round < promised.round).then_some(Invariant::NoVoteBelowPromise)
                }
                _ => None,
            }
        })
    }

    fn admits(&self, _: &World, event: &Event) -> bool {
        !matches!(event, Event::Act(_, Act::Prepare { round }) if *round > BALLOT_MAX)
    }
}

impl Backlog for Config {
    fn is_outstanding(&self, world: &World) -> bool {
        world.ledger().chosen.is_empty() && world.setup().proposers().any(|node| !world.is_down(node))
    }

    fn completed(&self, _: &Node) -> u32 {
        0
    }
}
