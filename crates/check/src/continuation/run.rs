//! Continues a replay without further faults: under its clock if it has one, and otherwise under the fair schedule.

use super::fair::{FairRun, PATIENCE, running, takeovers};
use super::goals::{Progress, able_leaders, is_executed, is_idle, is_served, reaches_quorum};
use crate::{checks, lack, reached_voters};
use protocol::{Act, MessageKind, NodeId, Value};
use sim::replay::Replayer;
use sim::{Event, IN_FLIGHT_MAX, Step, Time, Timing, World};
use std::rc::Rc;

/// The most steps of a continuation. The page keeps every state, and the class is waiting.
const STEPS_MAX: u32 = 3_000;
/// A server hears of higher ballots, so it needs fewer attempts than a proposer that is never rejected.
const PATIENCE_WITH_LOG: u32 = 12;

/// The limit at which a continuation gave up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Horizon {
    Time(Time),
    /// This many rounds of timeouts achieved nothing.
    Rounds(u32),
    Steps(u32),
    Messages(u32),
}

/// Whose timers a series of rounds fires, from the least disruptive.
#[derive(Clone, Copy, PartialEq)]
enum Strategy {
    /// Retransmissions, heartbeats and retries, as far as the protocol's assumptions allow them.
    AccurateTimers,
    AllTimers,
    /// This node also takes over.
    Takeover(NodeId),
}

#[derive(Clone)]
pub(super) struct Continuation<'a> {
    pub replayer: Replayer<'a>,
    /// The commands that the user gave to a server. Without time, the user retries them as a client would.
    requests: Vec<Value>,
    /// The position at which the steps run out.
    deadline: usize,
    /// A timed run as it was when a limit ended it, with the steps that got nowhere.
    pub at_limit: Option<Rc<Replayer<'a>>>,
}

/// A series of rounds, which ends as soon as it gets anywhere.
struct Attempt<'a> {
    run: Continuation<'a>,
    strategy: Strategy,
    start: Progress,
}

impl FairRun for Attempt<'_> {
    fn world(&self) -> &World {
        self.run.world()
    }

    fn apply(&mut self, event: Event) {
        self.run.replayer.act(&self.world().with_unused_ballot(event));
    }

    fn has_steps_left(&self) -> bool {
        self.run.has_steps_left()
    }

    fn forbids(&self, event: &Event) -> bool {
        self.run.replayer.is_omitted(event)
    }

    fn admits(&self, event: &Event) -> bool {
        let is_assumed = checks(self.world().setup()).workload.admits(self.world(), event);
        (is_assumed || self.strategy != Strategy::AccurateTimers) && !self.has_succeeded()
    }
}

impl Attempt<'_> {
    fn has_succeeded(&self) -> bool {
        Progress::of(self.world()).is_beyond(&self.start)
    }

    /// Plays rounds until one gets anywhere, and returns whether one did.
    fn play(&mut self, rounds: u32) -> bool {
        let strategy = self.strategy;
        let is_chosen = |event: &&Event| event.node().map(Strategy::Takeover) == Some(strategy);
        (0..rounds).any(|_| {
            self.round(None, |takeovers| takeovers.iter().find(is_chosen));
            self.has_succeeded()
        })
    }
}

impl<'a> Continuation<'a> {
    pub fn new(replayer: Replayer<'a>, requests: Vec<Value>) -> Self {
        Continuation {
            deadline: replayer.position() + STEPS_MAX as usize,
            replayer,
            requests,
            at_limit: None,
        }
    }

    pub fn world(&self) -> &World {
        self.replayer.world()
    }

    /// Grants the run a whole continuation from where it is.
    pub fn renew(&mut self) {
        self.deadline = self.replayer.position() + STEPS_MAX as usize;
    }

    fn has_steps_left(&self) -> bool {
        self.replayer.position() < self.deadline
    }

    /// Whether the cluster has done its job, and the user has got all their commands executed.
    pub fn is_served(&self) -> bool {
        is_served(self.world()) && !self.has_open_request()
    }

    /// Whether the user still waits for a command that they gave to a server.
    fn has_open_request(&self) -> bool {
        self.requests.iter().any(|request| !is_executed(self.world(), request))
    }

    /// Plays on, and keeps the steps up to the last one that got anywhere. Returns the limit, if one ended the run.
    pub fn play(&mut self) -> Option<Horizon> {
        match self.world().timing().cloned() {
            Some(timing) => self.follow_clock(&timing),
            None => self.recover(),
        }
    }

    fn follow_clock(&mut self, timing: &Timing) -> Option<Horizon> {
        let start = self.world().time().unwrap_or_default();
        let limit = start.max(timing.crashes.longest()) + timing.patience();
        // Within this time, a timer that misses its message runs out, and the election after it ends.
        let calm =
            (timing.longest_timeout() + timing.backoff_after(1).max + timing.delays.longest()).times(2);
        // A run that looks finished can still go wrong while one of these is on its way.
        let newest = self.world().in_flight().last().map(|packet| packet.id);
        let underway = |world: &World| {
            world.in_flight().iter().filter(|packet| !packet.is_held && Some(packet.id) <= newest).count()
        };
        let news = |run: &Self| {
            let world = run.world();
            let arrivals = (underway(world), run.replayer.pending_arrivals());
            (Progress::of(world), world.leaders(), world.down(), arrivals)
        };
        let mut last_news = news(self);
        let mut ahead = self.clone();
        let horizon = loop {
            let world = ahead.world();
            let (time, event) = world.next_due()?;
            let is_calm = time > self.world().time().unwrap_or_default() + calm && underway(world) == 0;
            if is_calm && !world.awaits_crash() && !world.awaits_start() && is_idle(world) {
                return None;
            }
            if time > limit {
                break Horizon::Time(limit);
            }
            if world.in_flight().len() > IN_FLIGHT_MAX as usize {
                break Horizon::Messages(IN_FLIGHT_MAX);
            }
            if !ahead.has_steps_left() || ahead.replayer.is_overloaded() {
                break Horizon::Time(world.time()?);
            }
            ahead.replayer.act(&event);
            let now = news(&ahead);
            if now != last_news {
                last_news = now;
                self.clone_from(&ahead);
            }
        };
        self.at_limit = Some(Rc::new(ahead.replayer));
        Some(horizon)
    }

    /// Whether a node that reaches a quorum was still starting ballots in the last half of a timed run's wait.
    pub fn is_contended(&self) -> bool {
        let Some(history) = self.at_limit.as_deref().map(Replayer::history) else { return false };
        let world = history.world();
        let began = self.deadline - STEPS_MAX as usize;
        let mut last_half = history.steps().skip(began.midpoint(history.position()));
        let starts_ballot = |step: &Step| {
            let mut prepares =
                step.sent.iter().filter(|packet| packet.message.kind() == MessageKind::Prepare);
            prepares.any(|prepare| reaches_quorum(world, prepare.from))
        };
        lack(world).is_none() && last_half.any(|(_, step)| starts_ballot(step))
    }

    fn attempt(&self, strategy: Strategy) -> Attempt<'a> {
        Attempt { run: self.clone(), strategy, start: Progress::of(self.world()) }
    }

    /// Applies an event, if there is one, and lets all messages arrive.
    fn settle_after(&mut self, event: Option<Event>) {
        let mut attempt = self.attempt(Strategy::AllTimers);
        if let Some(event) = event {
            attempt.apply(event);
        }
        attempt.settle();
        *self = attempt.run;
    }

    fn recover(&mut self) -> Option<Horizon> {
        // A transaction must begin before anybody gives up on it.
        let begin =
            self.world().progress().into_iter().find(|event| matches!(event, Event::Act(_, Act::Begin)));
        self.settle_after(begin);
        let rounds = if self.world().setup().first_slot().is_some() { PATIENCE_WITH_LOG } else { PATIENCE };
        while self.has_steps_left() {
            let strategies = if is_idle(self.world()) { Vec::new() } else { self.strategies() };
            let mut attempts = strategies.iter().map(|&strategy| self.attempt(strategy));
            let advanced = attempts.find_map(|mut attempt| attempt.play(rounds).then_some(attempt.run));
            match advanced.or_else(|| self.after_retry()) {
                Some(run) => *self = run,
                None => return (!strategies.is_empty()).then_some(Horizon::Rounds(rounds)),
            }
        }
        Some(Horizon::Steps(STEPS_MAX))
    }

    /// The order is fixed, so that two runs differ only because of their pasts.
    fn strategies(&self) -> Vec<Strategy> {
        let world = self.world();
        let mut strategies = Vec::new();
        if !world.timers().is_empty() {
            let has_assumptions = checks(world.setup()).workload.assumes_accurate_timeouts();
            strategies.extend(has_assumptions.then_some(Strategy::AccurateTimers));
            strategies.push(Strategy::AllTimers);
        }
        let takeovers = takeovers(world, world.steps());
        // A leader may yet be deposed, and then be the only one that can win.
        let may_take_over = |&node: &NodeId| {
            world.node(node).leads() && !(takeovers.is_empty() && world.timers().is_empty())
                || takeovers.iter().any(|event| event.node() == Some(node))
        };
        strategies.extend(running(world).iter().filter(may_take_over).map(Strategy::Takeover));
        strategies
    }

    /// Gives the leader the user's first open request again. Returns the run after that, if the request is executed.
    fn after_retry(&self) -> Option<Self> {
        let world = self.world();
        let index = self.requests.iter().position(|request| !is_executed(world, request))?;
        let leader = able_leaders(world).iter().max_by_key(|&leader| reached_voters(world, leader).len())?;
        let mut run = self.clone();
        let request = &mut run.requests[index];
        // A request that no server ever took has no sequence number yet.
        if world.check(&Event::Request(leader, request.clone())).is_err()
            && let Event::Request(_, numbered) = world.new_request(leader, request.as_str())
        {
            *request = numbered;
        }
        let retry = Event::Request(leader, request.clone());
        run.settle_after(Some(retry));
        // Only this round may tell a leader that it has been deposed.
        let has_effect =
            is_executed(run.world(), &run.requests[index]) || run.world().leaders() != world.leaders();
        has_effect.then_some(run)
    }
}
