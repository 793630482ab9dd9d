//! The "Break it" challenges: reach a goal by hand in the fewest steps, or show that it is unreachable.
//!
//! A challenge consists of cluster settings, bounds and a goal. A run that exceeds the bounds does not count, and a
//! hint searches only within the remaining budget. Only an exhaustive search of the full bounds certifies that a goal
//! is unreachable. `tests/app/challenges.rs` recomputes every par with the model checker.

use crate::{Checker, Effect, Finding, Progress, Session};
use check::{Bounds, Goal, Spent};
use protocol::synod::Layout;
use protocol::{Numbering, Role, Setup, Value};
use sim::{Ban, Event, History, MoveKind, Restrictions};
use std::rc::Rc;
use text::say;

/// A goal for the user to reach by hand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Challenge {
    /// The key used in browser storage and, after `challenge-`, in the catalogue.
    pub key: &'static str,
    /// The protocol's key.
    protocol: &'static str,
    /// The settings that differ from the protocol's defaults.
    settings: &'static [(&'static str, &'static str)],
    /// The bounds that apply to both the search and the user, in text form.
    pub bounds: &'static str,
    /// The goal, in text form.
    pub(crate) goal: &'static str,
    /// The length of the shortest solution, or `None` if the goal is unreachable within the bounds.
    pub par: Option<u32>,
}

const fn challenge(
    key: &'static str,
    protocol: &'static str,
    settings: &'static [(&'static str, &'static str)],
    bounds: &'static str,
    goal: &'static str,
    par: Option<u32>,
) -> Challenge {
    Challenge { key, protocol, settings, bounds, goal, par }
}

/// Three servers, two of which have the course's values.
const RIVALS: (&str, &str) = ("servers", "S1 wants x; S2; S3 wants y");

/// The settings for two replicas, two leaders and no clients.
const LOG: &[(&str, &str)] =
    &[("replicas", "2"), ("clients", "0"), ("application", "none"), ("quorum", "one-less")];

/// All challenges, with the easiest of each deck first.
pub static CHALLENGES: &[Challenge] = &[
    challenge("underdog", "synod", &[], "proposals=1", "chosen y", Some(8)),
    challenge(
        "split-vote",
        "attempt-1",
        &[("servers", "S1 wants x; S2 wants y; S3 wants z")],
        "proposals=1",
        "durability",
        Some(6),
    ),
    challenge("two-truths", "attempt-2", &[RIVALS], "proposals=1", "consistency", Some(6)),
    challenge("look-first", "attempt-3", &[RIVALS], "proposals=1", "consistency", Some(16)),
    challenge(
        "stubborn",
        "attempt-4",
        &[RIVALS, ("eager", "yes"), ("notation", "round.server")],
        "proposals=1",
        "consistency",
        Some(14),
    ),
    challenge("two-kings", "election", &[], "timers=6", "one-leader", Some(4)),
    challenge("left-waiting", "two-phase-commit", &[], "crashes=1 timers=2", "non-blocking", Some(7)),
    challenge("half-married", "three-phase-commit", &[], "crashes=1 timers=3", "same-decision", Some(7)),
    challenge("two-stories", "two-servers", &[], "proposals=1", "clients-agree", Some(10)),
    challenge("overtaken", "send-accept", &[], "proposals=1", "clients-agree", Some(13)),
    challenge("false-alarm", "single-server-rule", &[], "proposals=1 timers=1", "clients-agree", Some(12)),
    challenge("both-alone", "wait-for-learn", &[], "proposals=1 timers=2", "clients-agree", Some(12)),
    challenge("small-quorum", "pmmc", LOG, "proposals=1", "slot-agreement", Some(12)),
    challenge("undo-a-choice", "synod", &[], "proposals=1", "agreement", None),
    challenge(
        "two-orders",
        "paxos",
        &[("servers", "2"), ("requests", "1")],
        "proposals=1 timers=2",
        "servers-agree",
        None,
    ),
];

impl Challenge {
    /// Builds the challenge's cluster, with the names, values and ballots of the course.
    pub fn setup(&self) -> Option<Setup> {
        let mut setup = Setup::usual(self.protocol)?;
        for (key, value) in self.settings {
            setup.cluster_mut().set(key, value).ok()?;
        }
        if let Setup::Synod(config) = &mut setup
            && config.layout == Layout::Apart
        {
            config.numbering = Numbering::Plain;
            config.number_proposers();
            for (proposer, value) in config.proposers.iter_mut().zip(["x", "y"]) {
                proposer.wants = Some(Value::new(value));
            }
        }
        Some(setup)
    }

    /// The parsed goal.
    pub fn goal(&self) -> Option<Goal> {
        Goal::parse(self.goal)
    }

    /// The parsed bounds, with a fixed memory limit.
    pub fn bounds(&self) -> Bounds {
        Bounds { memory: 1_024, ..Bounds::parse(self.bounds).unwrap_or_default() }
    }

    /// Whether a search from the initial state with these bounds and goals proves the goal unreachable if it finds
    /// nothing.
    pub(crate) fn is_refuted_by(&self, bounds: &Bounds, goals: &[Goal]) -> bool {
        self.par.is_none()
            && bounds.allow(&self.bounds())
            && self.goal().is_some_and(|goal| goals.contains(&goal))
    }

    /// Describes the rules: the allowed faults, and the limit on proposals.
    fn allowed(&self) -> String {
        let bounds = self.bounds();
        // Every challenge allows one proposal per node, so that bound is not listed.
        let faults = Bounds::of_events().filter(|key| *key != "proposals").filter_map(|key| {
            let count = bounds.get(key).filter(|count| *count > 0)?;
            Some(say(&format!("challenge-{key}"), &[("count", count.into())]))
        });
        let faults = faults.collect::<Vec<_>>().join(", ");
        let key = if faults.is_empty() { "challenge-no-faults" } else { "challenge-allowed" };
        [say(key, &[("faults", faults.into())]), say("challenge-once", &[])].join(" ")
    }

    pub fn view(&self, run: Option<ChallengeRun<'_>>, progress: &Progress) -> ChallengeView {
        let run = run.filter(|run| run.taken_up.challenge == self);
        ChallengeView {
            key: self.key,
            title: say(&format!("challenge-{}", self.key), &[]),
            lead: say(&format!("challenge-{}.lead", self.key), &[]),
            par: match self.par {
                Some(par) => say("challenge-par", &[("steps", par.into())]),
                None => say("challenge-impossible", &[]),
            },
            allowed: self.allowed(),
            is_taken_up: run.is_some(),
            status: self.status(run, progress),
            hint: run.and_then(|run| run.taken_up.hint.clone()),
        }
    }

    fn status(&self, run: Option<ChallengeRun<'_>>, progress: &Progress) -> String {
        let count = |key: &str, steps: u32| say(key, &[("steps", steps.into())]);
        if let Some(bound) = run.and_then(ChallengeRun::excess) {
            let what = say(&format!("bound-{bound}"), &[]);
            return say("challenge-beyond", &[("what", what.as_str().into())]);
        }
        if let Some(run) = run.filter(|_| self.par.is_some()) {
            let steps = run.history.world().steps();
            return match (run.outcome(progress), self.par) {
                (Some(ChallengeOutcome::Shown), Some(par)) => count("challenge-shown", par),
                (Some(_), par) if par >= Some(steps) => count("challenge-shortest", steps),
                (Some(_), _) => count("challenge-reached", steps),
                (None, _) => count("challenge-so-far", steps),
            };
        }
        match progress.solved.get(self.key) {
            Some(0) => say("challenge-certified", &[]),
            Some(steps) => count("challenge-best", *steps),
            None => String::new(),
        }
    }
}

/// A challenge that the user has started.
#[derive(Clone, Debug)]
pub struct TakenUp {
    /// The challenge's definition.
    pub challenge: &'static Challenge,
    /// The cluster in which the challenge is attempted.
    setup: Rc<Setup>,
    /// The next step that the search suggests, or a message that no step is left.
    pub hint: Option<String>,
}

/// The view model of a challenge.
#[derive(Clone, Debug, PartialEq)]
pub struct ChallengeView {
    /// The challenge's key.
    pub key: &'static str,
    /// The displayed title.
    pub title: String,
    /// A description of the goal.
    pub lead: String,
    /// A description of the shortest solution's length.
    pub par: String,
    /// A description of the allowed moves.
    pub allowed: String,
    /// Whether the challenge is in progress.
    pub is_taken_up: bool,
    /// The status line: the steps taken and whether they reached the goal, or the best earlier result.
    pub status: String,
    /// The next step that the search suggests.
    pub hint: Option<String>,
}

/// The way in which a challenge has been completed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChallengeOutcome {
    /// The user has reached the goal.
    Solved,
    /// The search has found the run on screen.
    Shown,
    /// The search has proved the goal unreachable.
    Refuted,
}

impl ChallengeView {
    pub(crate) fn all(run: Option<ChallengeRun<'_>>, progress: &Progress) -> Vec<Self> {
        CHALLENGES.iter().map(|challenge| challenge.view(run, progress)).collect()
    }
}

/// The challenge in progress, with its run.
#[derive(Clone, Copy)]
pub struct ChallengeRun<'a> {
    pub taken_up: &'a TakenUp,
    history: &'a History,
    finding: Option<&'a Finding>,
}

impl ChallengeRun<'_> {
    /// The outcome of the challenge in progress, if it has one.
    pub fn outcome(self, progress: &Progress) -> Option<ChallengeOutcome> {
        let challenge = self.taken_up.challenge;
        if challenge.par.is_none() {
            return progress.solved.get(challenge.key).map(|_| ChallengeOutcome::Refuted);
        }
        self.is_at_goal()
            .then(|| if self.is_found() { ChallengeOutcome::Shown } else { ChallengeOutcome::Solved })
    }

    pub(super) fn solution(self) -> Option<Effect> {
        let Challenge { key, par, .. } = *self.taken_up.challenge;
        let is_solved = par.is_some() && self.is_at_goal() && !self.is_found();
        is_solved.then(|| Effect::RecordSolution { key, steps: self.history.world().steps() })
    }

    fn is_at_goal(self) -> bool {
        let goal = self.taken_up.challenge.goal();
        goal.is_some_and(|goal| goal.is_reached(self.history.world())) && self.excess().is_none()
    }

    /// Whether the run passes through the end of one that the search found.
    pub(crate) fn is_found(self) -> bool {
        self.finding.is_some_and(|finding| {
            finding.setup == *self.history.world().setup()
                && finding.end.is_some_and(|(end, _)| self.history.line().contains(&end))
        })
    }

    /// The moves for which the challenge in progress has no budget left.
    pub(crate) fn restrictions(self) -> Restrictions {
        let spent = Spent::by(self.history.events());
        let bounds = self.taken_up.challenge.bounds();
        let is_used_up = |kind: &MoveKind| {
            let limit = match kind {
                MoveKind::Crash => bounds.crashes,
                MoveKind::Restart => bounds.restarts,
                MoveKind::Drop => bounds.drops,
                MoveKind::Duplicate => bounds.duplicates,
                MoveKind::Fire => bounds.timers,
                MoveKind::Cut => bounds.partitions,
                _ => 0,
            };
            self.history.events().filter(|event| kind.covers(event)).count() >= limit.into()
        };
        let faults = [
            MoveKind::Crash,
            MoveKind::Restart,
            MoveKind::Wipe,
            MoveKind::Drop,
            MoveKind::Duplicate,
            MoveKind::Fire,
            MoveKind::Cut,
        ];
        let mut bans: Vec<Ban> = faults.into_iter().filter(is_used_up).map(Ban::from).collect();
        for node in self.taken_up.setup.nodes() {
            let has_proposed = spent.proposals(node) >= bounds.proposals;
            let takes_request = !has_proposed && self.taken_up.setup.role(node) == Role::Replica;
            bans.extend(has_proposed.then_some(Ban { kind: MoveKind::Start, node: Some(node) }));
            bans.extend((!takes_request).then_some(Ban { kind: MoveKind::Wants, node: Some(node) }));
        }
        Restrictions(bans)
    }

    /// Returns the key of the challenge bound that the run has exceeded, if any. Such a run does not count.
    pub(crate) fn excess(self) -> Option<&'static str> {
        let events = || self.history.events();
        // The search submits requests only to replicas, which it does in clusters without clients.
        let is_extra_request = |event: &Event| match event {
            Event::Request(node, _) => self.taken_up.setup.role(*node) != Role::Replica,
            _ => false,
        };
        let spent = || Spent::by(events()).beyond(&self.taken_up.challenge.bounds());
        if events().any(is_extra_request) { Some("requests") } else { spent() }
    }
}

impl Checker {
    /// The challenge in progress, if this is its run.
    pub fn challenge_in<'a>(&'a self, Session { history, .. }: &'a Session) -> Option<ChallengeRun<'a>> {
        let taken_up =
            self.challenge.as_ref().filter(|taken_up| taken_up.setup == *history.world().setup())?;
        Some(ChallengeRun { taken_up, history, finding: self.finding.as_ref() })
    }

    /// Opens a challenge's cluster at its initial state and sets the search goal.
    pub(super) fn start_challenge(&mut self, key: &str) -> Option<Effect> {
        let challenge = CHALLENGES.iter().find(|challenge| challenge.key == key)?;
        let setup = challenge.setup()?;
        let effect = self.start_over(History::new(Rc::new(setup.clone())));
        self.finding = None;
        self.set_challenge(challenge, setup);
        Some(effect)
    }

    pub(crate) fn set_challenge(&mut self, challenge: &'static Challenge, setup: Setup) {
        self.is_open = true;
        self.bounds = challenge.bounds();
        challenge.goal.clone_into(&mut self.goal);
        self.challenge = Some(TakenUp { challenge, setup: Rc::new(setup), hint: None });
    }
}
