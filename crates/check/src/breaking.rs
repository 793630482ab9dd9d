//! Searches for a run that a change breaks, when the replay under that change happens to be safe.
//!
//! A class understands a counterexample best if it continues the run that they have just seen. So the search starts at the
//! end of that run, and moves back to the change and then to the initial state. Only then does it try other clusters.

use super::random::Scope;
use super::{
    Counterexample, Goal, Invariant, Outcome, Preset, Property, RandomSearch, StandardCheck, Violation,
    checks,
};
use protocol::{NodeSet, Set, Setup};
use serde::{Deserialize, Serialize};
use sim::{ClockEvent, Event, History, World};
use std::collections::VecDeque;
use std::rc::Rc;

/// The random runs from each moment of the replay, and from its initial state.
const RUNS_FROM_MOMENT: u64 = 3_000;
const RUNS_FROM_START: u64 = 20_000;

pub struct BreakingSearch {
    /// The random searches that are left, each with the run up to its root.
    stages: VecDeque<SearchStart>,
    /// The standard check with the replay's rules, and the run up to its root.
    standard: Option<(History, StandardCheck)>,
    /// The number of random runs in the stages that have ended.
    runs: u64,
}

struct SearchStart {
    opening: History,
    /// The number of steps that the opening shares with the replay.
    shared: usize,
    search: RandomSearch,
}

/// A run that goes wrong. Its cursor is at the end.
pub struct BreakingRun {
    pub run: History,
    pub breakage: Breakage,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Breakage {
    pub harm: Harm,
    /// The number of steps that the run shares with the replay. `None` if it is on a cluster of the standard check.
    pub shared: Option<usize>,
}

/// What goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Harm {
    Unsafe,
    /// The run breaks an invariant of the proof, but no property.
    Invariant(Invariant),
    NoProgress,
}

/// The end of a search.
pub enum Conclusion {
    Found(Box<BreakingRun>),
    /// The search has used up this many random runs.
    AtLimit(u64),
}

/// The violations that a class can see, such as two chosen values. The invariants of the proof break earlier.
fn visible_violations(setup: &Setup) -> Vec<Goal> {
    use Property::{OneValue, PromisesKept, SafeProposals};
    let is_visible = |goal: &Goal| match goal {
        Goal::Breaks(PromisesKept | OneValue | SafeProposals) => false,
        Goal::Breaks(property) => property.is_safety(),
        _ => false,
    };
    checks(setup).claimed_goals().into_iter().filter(is_visible).collect()
}

impl SearchStart {
    fn new(replay: &History, shared: usize, scope: Scope) -> Self {
        let mut opening = replay.clone();
        opening.seek(shared);
        let mut opening = opening.until_cursor();
        // The search chooses the order of the steps itself, and has no way to mend a link.
        let stop = opening.world().timing().map(|_| Event::Clock(ClockEvent::Stop));
        let heal = Some(Event::Heal).filter(|heal| opening.world().check(heal).is_ok());
        for event in stop.into_iter().chain(heal) {
            opening.act(&event).expect("this event is enabled");
        }
        let root = World::clone(opening.world());
        let goals = visible_violations(root.setup());
        let runs = if shared == 0 { RUNS_FROM_START } else { RUNS_FROM_MOMENT };
        // Without goals, the random search would check everything.
        let runs = if goals.is_empty() { 0 } else { runs };
        let search = RandomSearch::new(vec![root], &goals, RandomSearch::SEED, runs).with_scope(scope);
        SearchStart { opening, shared, search }
    }
}

impl BreakingSearch {
    /// Starts from a replay up to its cursor, whose changes have all been made by the position `changed_at`.
    pub fn new(replay: &History, changed_at: usize, tries_other_clusters: bool) -> Self {
        let mut starts = vec![replay.position(), changed_at.min(replay.position()), 0];
        starts.dedup();
        let stage = |start: usize, has_fixed_values: bool| {
            // A run from the initial state has to lose the disks itself.
            let unreliable_disks = if start == 0 { replay.lost_disks() } else { NodeSet::default() };
            SearchStart::new(replay, start, Scope { unreliable_disks, has_fixed_values })
        };
        // A class would blame a proposer that changes its mind. So if there are rivals, that is the last resort.
        let setup = replay.world().setup();
        let values: Set<_> = setup.cluster().values().into_iter().collect();
        let has_rivals = setup.first_slot().is_none() && values.len() > 1;
        let last_resort = has_rivals.then(|| stage(0, false));
        let stages = starts.into_iter().map(|start| stage(start, has_rivals)).chain(last_resort).collect();
        let standard = tries_other_clusters.then(|| {
            let preset = Preset::of(replay.world().setup());
            preset.start().ok().zip(preset.check().ok()).expect("a preset's opening is enabled")
        });
        BreakingSearch { stages, standard, runs: 0 }
    }

    /// Does about as much work as expanding this many states. Returns the conclusion, once there is one.
    pub fn advance(&mut self, states: u32) -> Option<Conclusion> {
        if let Some(SearchStart { opening, shared, search }) = self.stages.front_mut() {
            search.advance(states.div_ceil(StandardCheck::STATES_PER_RUN));
            if let Some(Counterexample { events, violation, .. }) = search.counterexample() {
                return Some(found(opening.clone(), events, violation, Some(*shared)));
            }
            if search.has_ended() {
                self.runs += search.progress().runs;
                self.stages.pop_front();
            }
            return None;
        }
        let Some((opening, check)) = &mut self.standard else { return Some(Conclusion::AtLimit(self.runs)) };
        if !check.advance(states) {
            return None;
        }
        Some(match (check.counterexample(), check.exhaustive().outcome()) {
            (Some(Counterexample { root, events, violation }), _) => {
                found(History::new(Rc::clone(root.setup())), events, violation, None)
            }
            (None, Some(Outcome::Found(goal, events))) => {
                found(opening.clone(), events, &Violation::Goal(goal.clone()), None)
            }
            (None, _) => Conclusion::AtLimit(self.runs + check.random().progress().runs),
        })
    }
}

fn found(mut run: History, events: &[Event], violation: &Violation, shared: Option<usize>) -> Conclusion {
    for event in events {
        run.act(event).expect("the search has taken this step");
    }
    let harm = match violation {
        Violation::Goal(Goal::Breaks(property)) if property.is_safety() => Harm::Unsafe,
        Violation::Invariant(invariant) => Harm::Invariant(*invariant),
        Violation::Goal(_) | Violation::Stall | Violation::NoProgress => Harm::NoProgress,
    };
    Conclusion::Found(Box::new(BreakingRun { run, breakage: Breakage { harm, shared } }))
}
