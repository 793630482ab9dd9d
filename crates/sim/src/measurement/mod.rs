//! Measures how long a cluster takes to decide or to elect a leader, over many timed runs that differ only in their seed.

mod distribution;
mod examples;

pub use distribution::{Distribution, Sample};

use super::{ClockEvent, Cutoff, Event, History, Time, TimeRange, Timing, Victim, Waiting, World};
use protocol::{Act, NodeSet, Phase, Set, Setup, Value, saturating_u32};
use std::rc::Rc;

/// A starting state, and the timings to compare on it.
#[derive(Clone, Debug, PartialEq)]
pub struct Measurement {
    start: World,
    /// The events that lead to the start. Time is off during them.
    opening: Vec<Event>,
    /// There are 1 to [`Measurement::TIMINGS_MAX`]. Each one's seed is that of its first run.
    pub timings: Vec<Timing>,
    /// The time after which a run counts as unfinished.
    pub limit: Option<Time>,
}

/// The event that ends a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finish {
    /// A value or command is chosen.
    Decision,
    /// A server becomes the leader.
    Election,
}

/// How a run ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Finished,
    Unfinished(Cutoff),
    /// After the last crash, the leader was still in office, or nothing was left to decide.
    NothingToMeasure,
}

/// The result of one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub seed: u64,
    /// The time since the last planned crash, or else since the start. `None` if the run did not finish.
    pub time: Option<Time>,
    pub ending: Ending,
    /// The messages that the servers sent each other.
    pub messages: u32,
    pub steps: u32,
}

impl Measurement {
    pub const TIMINGS_MAX: usize = 4;
    /// The number of runs of each timing in the page.
    pub const RUNS: u32 = 1000;

    /// Measures the beginning of a run: its steps up to the cursor, until the clock takes over. Returns `None` if the
    /// protocol cannot be timed.
    pub fn of(history: &History) -> Option<Self> {
        Self::with_omissions(history).map(|(measurement, _)| measurement)
    }

    /// Like [`Measurement::of`], and also counts the later moves by hand. Those are left out, because with another seed
    /// they would hit other messages and leaders.
    pub fn with_omissions(history: &History) -> Option<(Self, usize)> {
        let mut omitted = 0;
        let setup = history.world().setup();
        let mut timing = history
            .world()
            .last_timing()
            .map_or_else(|| Timing::usual(setup), |timing| Timing::clone(timing));
        let mut opening = Vec::new();
        let mut has_clock_run = false;
        for (position, step) in history.steps() {
            let before = &history.at(position - 1).world;
            let event = history.at(position).world.event_of(step);
            let time = before.time_of(event).unwrap_or_default();
            let is_by_hand = !before.is_due(event);
            has_clock_run |= time > Time::ZERO || !is_by_hand;
            match step.event {
                _ if step.event.as_clock().is_some() => {}
                _ if !has_clock_run => opening.push(step.event.clone()),
                // A first ballot that was started by hand starts at the same time in every run.
                Event::Act(node, Act::Prepare { .. })
                    if is_by_hand && before.node(node).phase() == Phase::Idle =>
                {
                    timing.starts.exceptions.insert(node, TimeRange::exactly(time));
                }
                _ => omitted += usize::from(is_by_hand),
            }
        }
        Some((Measurement::new(Rc::clone(setup), opening, vec![timing], None)?, omitted))
    }

    pub fn new(
        setup: Rc<Setup>,
        opening: Vec<Event>,
        timings: Vec<Timing>,
        limit: Option<Time>,
    ) -> Option<Self> {
        let mut start = World::new(setup);
        let is_valid = opening.iter().all(|event| event.as_clock().is_none() && start.apply(event).is_ok())
            && limit.is_none_or(|limit| Time::ZERO < limit && limit <= Time::MAX)
            && (1..=Self::TIMINGS_MAX).contains(&timings.len())
            && timings.iter().all(|timing| timing.fits(start.setup()));
        is_valid.then_some(Measurement { start, opening, timings, limit })
    }

    /// Returns the run up to the state in which the clock starts.
    pub fn opening(&self) -> History {
        let mut history = History::new(Rc::clone(self.setup()));
        for event in &self.opening {
            history.act(event).expect("the opening fits the cluster");
        }
        history
    }

    pub fn opening_steps(&self) -> u32 {
        saturating_u32(self.opening.len())
    }

    pub fn setup(&self) -> &Rc<Setup> {
        self.start.setup()
    }

    /// A log protocol is timed until its next leader, unless it has one that stays up.
    pub fn finish(&self, timing: &Timing) -> Finish {
        let is_spared = |victim| timing.crashes.get(victim).is_none();
        let stays_up = |leader| is_spared(Victim::Node(leader)) && is_spared(Victim::Leader);
        let has_leader = self.start.leaders().iter().any(stays_up);
        if has_leader || self.setup().first_slot().is_none() { Finish::Decision } else { Finish::Election }
    }

    /// The event that ends the runs of every timing, if it is the same.
    pub fn common_finish(&self) -> Option<Finish> {
        let first = self.finish(&self.timings[0]);
        self.timings.iter().all(|timing| self.finish(timing) == first).then_some(first)
    }

    /// The time after which a run with this timing counts as unfinished.
    pub fn limit(&self, timing: &Timing) -> Time {
        self.limit.unwrap_or_else(|| timing.patience())
    }

    /// Returns the history up to the moment at which the clock starts with a timing. The timed scheduler continues it.
    pub fn beginning(&self, timing: &Timing) -> History {
        let mut history = self.opening();
        let turn_on = Event::Clock(ClockEvent::Set(Rc::new(timing.clone())));
        history.act(&turn_on).expect("the timing fits the cluster");
        history
    }

    /// Returns the measurement with other timings, if they are valid.
    pub fn with_timings(&self, timings: Vec<Timing>) -> Option<Self> {
        Measurement::new(Rc::clone(self.setup()), self.opening.clone(), timings, self.limit)
    }

    /// Plays each timing's next run, and adds it to that timing's distribution. The seeds are consecutive.
    pub fn add_runs(&self, results: &mut [Distribution]) -> Vec<Outcome> {
        let add = |(timing, distribution): (&Timing, &mut Distribution)| {
            let outcome = self.play(&timing.with_seed(timing.seed.wrapping_add(distribution.runs().into())));
            distribution.add(outcome);
            outcome
        };
        self.timings.iter().zip(results).map(add).collect()
    }

    /// Plays the run that a timing and its seed give.
    pub fn play(&self, timing: &Timing) -> Outcome {
        let mut world = self.start.clone();
        let turn_on = Event::Clock(ClockEvent::Set(Rc::new(timing.clone())));
        world.apply(&turn_on).expect("the timing fits the cluster");
        let mut run = Waiting::new(&world).expect("time is on");
        let time = self.time_to_finish(timing, &mut run);
        let ending = match time {
            Ok(Some(_)) => Ending::Finished,
            Ok(None) => Ending::NothingToMeasure,
            Err(cutoff) => Ending::Unfinished(cutoff),
        };
        Outcome {
            seed: timing.seed,
            time: time.ok().flatten(),
            ending,
            messages: run.world.costs().messages - self.start.costs().messages,
            steps: saturating_u32(run.events.len()),
        }
    }

    /// Returns the time from the last crash to the finish, or `None` if there is nothing to measure.
    fn time_to_finish(&self, timing: &Timing, run: &mut Waiting) -> Result<Option<Time>, Cutoff> {
        let limit = self.limit(timing);
        while run.world.awaits_crash() {
            run.step_by(timing.crashes.longest() + limit)?;
        }
        let origin = run.now();
        let finish = self.finish(timing);
        while finish.is_needed(&run.world, timing) {
            let leaders: NodeSet = run.world.leaders();
            let step = run.step_by(origin + limit)?;
            let is_finished = match finish {
                Finish::Decision => step.chosen > 0 || has_answered_reads_only(&run.world),
                Finish::Election => !run.world.leaders().is_subset(leaders),
            };
            if is_finished {
                return Ok(Some(run.now() - origin));
            }
        }
        Ok(None)
    }
}

impl Finish {
    /// Whether the cluster lacks a working leader, or has something to decide.
    fn is_needed(self, world: &World, timing: &Timing) -> bool {
        let setup = world.setup();
        let ledger = world.ledger();
        match self {
            Finish::Election => {
                let lacks_quorum = world.current_quorums().is_some_and(|quorums| {
                    quorums.voters.len() - quorums.voters.intersection(world.down()).len() < quorums.accept
                });
                lacks_quorum || world.running_victim(Victim::Leader).is_none()
            }
            Finish::Decision if setup.first_slot().is_none() => ledger.chosen.is_empty(),
            Finish::Decision => {
                let chosen: Set<&Value> = ledger.all_chosen().map(|proposal| &proposal.value).collect();
                let will_ask =
                    |node| timing.starts.get(node).is_some() && world.acts(node).contains(&Act::Ask);
                // A client that waits for a reply may have another request.
                ledger.slots.asked.iter().any(|request| !chosen.contains(&request))
                    || setup.nodes().any(will_ask)
                    || super::is_client_waiting(world)
            }
        }
    }
}

/// Reads that skip the log choose nothing. So a run also ends when every request so far has had its answer without a choice.
fn has_answered_reads_only(world: &World) -> bool {
    let ledger = world.ledger();
    ledger.chosen.is_empty()
        && !ledger.calls.is_empty()
        && ledger.calls.iter().all(|call| call.answer.is_some())
}
