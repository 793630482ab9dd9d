//! The serializable form of a run: the cluster, and every event with its parent moment.
//!
//! States are never serialized. Opening a run replays its events, so input cannot introduce an unreachable state.

use protocol::saturating_u32;
use protocol::{Role, Setup};
use sim::{Event, History, MomentId, NotEnabled, Schedule, Step, World};
use std::collections::BTreeSet;
use std::rc::Rc;
use text::Terms;

/// A run with all its branches. Moments are numbered in the order of their creation: 0 is the start, and event `n`
/// of [`Run::events`], from 0, leads to moment `n + 1`.
#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// The cluster.
    pub setup: Rc<Setup>,
    /// The terminology to display.
    pub terms: Terms,
    /// The scheduler, if included.
    pub schedule: Option<Schedule>,
    /// The events, each with its parent, which must be an earlier moment.
    pub events: Vec<(MomentId, Event)>,
    /// The moments after the drops that are no losses, because a script has left their copies out of a broadcast.
    pub unsent: BTreeSet<MomentId>,
    /// The named moments.
    pub names: Vec<(MomentId, String)>,
    /// The current moment, on the path from the initial state to [`Run::end`].
    pub cursor: MomentId,
    /// The last moment of the current branch.
    pub end: MomentId,
}

/// An error from replaying a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.words())]
pub enum RunError {
    /// The event leading to this moment is not enabled in its parent state.
    NotEnabled {
        /// The moment, which is also the number of the event, from 1.
        moment: u32,
        /// The reason why the event is not enabled.
        why: NotEnabled,
    },
    /// This moment's parent is not an earlier moment.
    Parent(u32),
    /// This moment does not exist or is not on the current branch.
    Moment(u32),
    /// Replay reached the limit on memory, or on the work of a student's code, at this moment.
    TooLarge(u32),
}

/// The limit on in-flight messages and changed ledger entries, summed over all states. A hand-made run reaches a few
/// million; a malicious file could demand any amount.
pub(super) const WEIGHT_MAX: usize = 16_000_000;

impl Run {
    /// Captures a history with all its branches.
    pub fn of(history: &History, terms: Terms, schedule: Option<Schedule>) -> Self {
        let all = (0..u32::try_from(history.len()).expect("fewer than four billion moments")).map(MomentId);
        let all = all.filter(|&id| !history.glance(id).is_hidden);
        Self::from_moments(history, all, terms, schedule)
    }

    /// Captures only the current branch of a history.
    pub fn of_line(history: &History, terms: Terms, schedule: Option<Schedule>) -> Self {
        Self::from_moments(history, history.line().iter().copied(), terms, schedule)
    }

    /// Renumbers these moments in order. The initial moment comes first, and parents precede their children.
    fn from_moments(
        history: &History,
        moments: impl Iterator<Item = MomentId>,
        terms: Terms,
        schedule: Option<Schedule>,
    ) -> Self {
        let mut number: Vec<Option<MomentId>> = vec![None; history.len()];
        let mut events = Vec::new();
        let mut unsent = BTreeSet::new();
        for id in moments {
            let moment = history.moment(id);
            match (moment.parent, moment.event()) {
                (Some(parent), Some(event)) => {
                    // The descendants of an omitted moment are also omitted.
                    let Some(parent) = number[parent.index()] else { continue };
                    events.push((parent, event.clone()));
                }
                _ => assert!(events.is_empty(), "only the initial moment has no parent"),
            }
            let count = u32::try_from(events.len()).expect("fewer than four billion moments");
            number[id.index()] = Some(MomentId(count));
            if moment.step.as_ref().is_some_and(|step| step.is_unsent()) {
                unsent.insert(MomentId(count));
            }
        }
        let renumbered = |id: MomentId| number[id.index()];
        let end = history.line().last().copied().and_then(renumbered).unwrap_or(MomentId(0));
        Run {
            schedule,
            unsent,
            names: history
                .names()
                .filter_map(|(id, name)| Some((renumbered(id)?, name.to_owned())))
                .collect(),
            cursor: renumbered(history.cursor()).unwrap_or(end),
            end,
            ..Run::new(Rc::clone(history.world().setup()), terms, events)
        }
    }

    /// Creates a run whose current moment is its last.
    pub fn new(setup: Rc<Setup>, terms: Terms, events: Vec<(MomentId, Event)>) -> Self {
        let end = MomentId(saturating_u32(events.len()));
        Run {
            setup,
            terms,
            schedule: None,
            events,
            unsent: BTreeSet::new(),
            names: Vec::new(),
            cursor: end,
            end,
        }
    }

    /// Rebuilds the history by replaying every event.
    pub fn history(&self) -> Result<History, RunError> {
        self.check_moments()?;
        let mut builder = HistoryBuilder::new(&self.setup);
        for (parent, event) in &self.events {
            builder.grow(*parent, event)?;
        }
        Ok(builder.finish(self))
    }

    /// The events of the current branch, in order.
    pub fn line(&self) -> Result<Vec<&Event>, RunError> {
        self.check_moments()?;
        Ok(self.path().into_iter().map(|at| &self.events[at.index() - 1].1).collect())
    }

    /// Replays the current branch up to the first invalid event, calling `visit` after each step. Returns the initial
    /// state.
    pub(super) fn play(&self, mut visit: impl FnMut(&World, &Step)) -> World {
        let start = World::new(Rc::clone(&self.setup));
        let mut world = start.clone();
        for event in self.line().unwrap_or_default() {
            let Ok(step) = world.apply(event) else { break };
            visit(&world, &step);
        }
        start
    }

    pub(super) fn is_drop(&self, moment: MomentId) -> bool {
        matches!(self.events[moment.index() - 1].1.bare(), Event::Drop(_))
    }

    /// The cursor's position on the current branch; 0 is the initial state.
    pub fn position(&self) -> usize {
        self.path().iter().position(|&at| at == self.cursor).map_or(0, |index| index + 1)
    }

    /// Returns the moments of the current branch, excluding the initial one.
    pub(super) fn path(&self) -> Vec<MomentId> {
        let mut path = Vec::new();
        let mut at = self.end;
        while at != MomentId(0) {
            path.push(at);
            at = self.events[at.index() - 1].0;
        }
        path.reverse();
        path
    }

    /// Checks that the moments form a tree that contains the cursor, the end and every named moment. A moment may have
    /// the same event twice: a user can delete a branch, repeat its event and undo both actions.
    pub(super) fn check_moments(&self) -> Result<(), RunError> {
        if let Some((moment, _)) = (1..).zip(&self.events).find(|(moment, (parent, _))| parent.0 >= *moment) {
            return Err(RunError::Parent(moment));
        }
        let named = self.names.iter().map(|(id, _)| *id);
        if let Some(missing) = named.chain([self.end, self.cursor]).find(|id| id.index() > self.events.len())
        {
            return Err(RunError::Moment(missing.0));
        }
        let is_on_line = self.cursor == MomentId(0) || self.path().contains(&self.cursor);
        if is_on_line { Ok(()) } else { Err(RunError::Moment(self.cursor.0)) }
    }
}

/// Limits the work that a student's code may do while a run is replayed.
#[derive(Clone, Copy, Debug)]
pub(super) struct WorkLimit {
    start: u64,
}

impl WorkLimit {
    /// The allowances, in operations.
    const BASE: u64 = 200_000;
    const PER_EVENT: u64 = 500;

    pub fn of(setup: &Setup) -> Self {
        WorkLimit { start: setup.script().map_or(0, |config| config.program().work()) }
    }

    pub fn is_exceeded(self, setup: &Setup, events: u32) -> bool {
        Self::of(setup).start - self.start > Self::BASE + Self::PER_EVENT * u64::from(events)
    }
}

/// Builds a history event by event, within the page's memory limit.
#[derive(Clone, Debug)]
pub(super) struct HistoryBuilder {
    history: History,
    weight: usize,
    work: WorkLimit,
}

impl HistoryBuilder {
    pub fn new(setup: &Rc<Setup>) -> Self {
        HistoryBuilder { history: History::new(Rc::clone(setup)), weight: 0, work: WorkLimit::of(setup) }
    }

    /// Returns the history with the run's names, marks, branch and cursor. All events must have been added.
    pub fn finish(self, run: &Run) -> History {
        let mut history = self.history;
        for (id, name) in &run.names {
            history.load_name(*id, name);
        }
        for &id in &run.unsent {
            history.mark_unsent(id);
        }
        history.travel(run.end);
        history.leave_line();
        history.travel(run.cursor);
        history
    }

    /// Returns the state at a moment.
    pub fn world(&self, moment: MomentId) -> &World {
        &self.history.moment(moment).world
    }

    /// Applies an event after `parent`.
    pub fn grow(&mut self, parent: MomentId, event: &Event) -> Result<(), RunError> {
        let moment = saturating_u32(self.history.len());
        let id = self.history.grow(parent, event).map_err(|why| RunError::NotEnabled { moment, why })?;
        self.weight += weight_of(self.world(parent), event, self.world(id));
        let is_too_large = self.weight > WEIGHT_MAX || self.work.is_exceeded(self.world(id).setup(), moment);
        if is_too_large { Err(RunError::TooLarge(moment)) } else { Ok(()) }
    }
}

/// Estimates a state's contribution to the history's memory use.
fn weight_of(before: &World, event: &Event, after: &World) -> usize {
    let ledger = after.ledger();
    let ledger_entries =
        ledger.acceptances.len() + ledger.led.len() + ledger.learned.len() + ledger.proposed.len();
    let shares_ledger = std::ptr::eq(before.ledger(), ledger);
    let received = event.message().and_then(|id| before.packet(id)).map(|packet| packet.to);
    let is_learner = received.is_some_and(|node| after.setup().role(node) == Role::Learner);
    after.in_flight().len() + if shares_ledger && !is_learner { 0 } else { ledger_entries }
}
