//! The full search. It is breadth-first, so counterexamples are as short as possible.
//!
//! For each visited state it keeps a fingerprint, the parent and the transition from it. A counterexample is rebuilt by
//! replaying those transitions from the root.
//!
//! It tries every move in every state within the bounds, and skips only fingerprints that it has seen. It is
//! fast because a state is a list of integers, and the simulator runs only once for each pair of node state
//! and event (`interner.rs`). The visited set is limited by random memory access, so successors are looked up
//! in batches, whose cache misses overlap.

use super::code::{EncodedState, Frontier};
use super::coverage::Coverage;
use super::interner::{Cause, Interner, Successor};
use super::livelock::LoopSearch;
use super::outcome::{Limit, Outcome, SearchProgress};
use super::stuck::StuckCheck;
use super::visited::VisitedSet;
use crate::{Bounds, Goal, Spent};
use protocol::saturating_u32;
use sim::{Event, World};

/// A bounded search of the reachable states, which the caller can advance in slices.
pub struct Search {
    root: World,
    bounds: Bounds,
    interner: Interner,
    seen: VisitedSet<u64>,
    origins: Vec<Origin>,
    frontier: Frontier,
    /// Scratch buffers for the current state, its transitions and its successors, reused to avoid allocation.
    code: EncodedState,
    next: EncodedState,
    causes: Vec<Cause>,
    successors: Vec<(Cause, Successor)>,
    generated: u64,
    depth: u32,
    is_cut: bool,
    coverage: Coverage,
    /// The livelock search, which replaces the normal search if the goal is a livelock.
    loops: Option<Box<LoopSearch>>,
    /// Present if [`Goal::Stuck`] is among the goals.
    stuck: Option<StuckCheck>,
    outcome: Option<Outcome>,
}

/// The parent and transition by which a state was first reached.
#[derive(Clone, Copy)]
struct Origin {
    parent: u32,
    cause: Cause,
}

impl Search {
    /// Starts a search from `root` for any of these goals. A livelock is searched for alone, on the whole state graph.
    pub fn new(root: World, bounds: Bounds, goals: Vec<Goal>) -> Self {
        Self::after(Spent::default(), root, bounds, goals)
    }

    /// Like [`Self::new`], with part of the budget already spent. A livelock search spends none.
    pub(super) fn after(spent: Spent, root: World, bounds: Bounds, mut goals: Vec<Goal>) -> Self {
        let stuck = goals.contains(&Goal::Stuck).then(StuckCheck::new);
        goals.retain(|goal| *goal != Goal::Stuck);
        let is_loop = goals.iter().any(|goal| matches!(goal, Goal::Livelock(_)));
        let (interner, code) = Interner::new(&root, bounds, spent, goals);
        let mut search = Search {
            bounds,
            seen: VisitedSet::default(),
            origins: Vec::new(),
            frontier: Frontier::default(),
            causes: Vec::new(),
            successors: Vec::new(),
            next: EncodedState::default(),
            generated: 1,
            depth: 0,
            is_cut: false,
            coverage: Coverage::new(root.setup()),
            loops: is_loop.then(|| Box::new(LoopSearch::new(root.clone(), bounds))),
            stuck,
            outcome: None,
            root,
            interner,
            code: code.clone(),
        };
        if !is_loop {
            search.seen.insert(code.fingerprint);
            search.discover(0, Cause::START, &code);
        }
        search
    }

    /// Expands up to this many states. Returns the outcome if the search has ended.
    pub fn advance(&mut self, states_max: u32) -> Option<&Outcome> {
        if let Some(loops) = self.loops.as_mut().filter(|_| self.outcome.is_none()) {
            self.outcome = loops.advance(states_max);
            return self.outcome.as_ref();
        }
        for _ in 0..states_max {
            if self.outcome.is_some() {
                break;
            }
            let mut code = std::mem::take(&mut self.code);
            if let Some(index) = self.frontier.pop(&mut code) {
                self.expand(index, &code);
            } else {
                self.end(if self.is_cut { Outcome::Stopped(Limit::Depth) } else { Outcome::Complete });
            }
            self.code = code;
        }
        if self.outcome.is_none() && self.progress().bytes > u64::from(self.bounds.memory) << 20 {
            self.end(Outcome::Stopped(Limit::Memory));
        }
        self.outcome.as_ref()
    }

    /// Runs the search to completion.
    pub fn run(mut self) -> (Outcome, SearchProgress) {
        const SLICE: u32 = 1_000;
        while self.advance(SLICE).is_none() {}
        let progress = self.progress();
        (self.outcome.unwrap_or(Outcome::Complete), progress)
    }

    /// The outcome, if the search has ended.
    pub fn outcome(&self) -> Option<&Outcome> {
        self.outcome.as_ref()
    }

    /// The statistics so far.
    pub fn progress(&self) -> SearchProgress {
        if let Some(loops) = &self.loops {
            return loops.progress();
        }
        SearchProgress {
            states: self.seen.len() as u64,
            generated: self.generated,
            depth: self.depth,
            frontier: self.frontier.len() as u64,
            bytes: (self.own_bytes() + self.interner.bytes()) as u64,
        }
    }

    /// The coverage of the explored runs, or `None` in a livelock search.
    pub(super) fn coverage(&self) -> Option<Coverage> {
        self.loops.is_none().then_some(self.coverage)
    }

    fn own_bytes(&self) -> usize {
        let stuck = self.stuck.as_ref().map_or(0, StuckCheck::bytes);
        self.origins.capacity() * size_of::<Origin>() + self.seen.bytes() + self.frontier.bytes() + stuck
    }

    fn expand(&mut self, index: u32, code: &EncodedState) {
        self.depth = self.frontier.depth();
        let mut causes = std::mem::take(&mut self.causes);
        let mut successors = std::mem::take(&mut self.successors);
        self.interner.causes(code, &mut causes);
        successors.clear();
        for &cause in &causes {
            let Some(spent) = self.interner.pay(code.spent, cause) else { continue };
            if self.depth == self.bounds.depth {
                self.is_cut = true;
                break;
            }
            successors.extend(self.interner.after(code, cause, spent).map(|after| (cause, after)));
        }
        self.seen.approach(successors.iter().map(|(_, after)| after.fingerprint));
        let mut next = std::mem::take(&mut self.next);
        for (cause, after) in &successors {
            self.generated += 1;
            if self.seen.insert(after.fingerprint) {
                self.interner.next(code, *cause, after, &mut next);
                self.discover(index, *cause, &next);
                if self.outcome.is_some() {
                    break;
                }
            }
        }
        (self.causes, self.successors, self.next) = (causes, successors, next);
    }

    /// Records a new state, and ends the search if it satisfies a goal.
    fn discover(&mut self, parent: u32, cause: Cause, code: &EncodedState) {
        let index = saturating_u32(self.origins.len());
        self.origins.push(Origin { parent, cause });
        self.interner.cover(code, &mut self.coverage);
        match self.reached(code) {
            Ok(Some(goal)) => {
                let events = self.path_to(index);
                self.depth = saturating_u32(events.len());
                self.end(Outcome::Found(goal, events));
            }
            Ok(None) => self.frontier.push(index, code),
            Err(limit) => self.end(Outcome::Stopped(limit)),
        }
    }

    /// Returns the goal that a state satisfies, or the limit that prevented a verdict.
    fn reached(&mut self, code: &EncodedState) -> Result<Option<Goal>, Limit> {
        let goal = self.interner.reached(code);
        if goal.is_some() || self.stuck.is_none() {
            return Ok(goal);
        }
        let bytes = self.own_bytes();
        let is_stuck =
            self.stuck.as_mut().map_or(Ok(false), |check| check.is_stuck(&mut self.interner, code, bytes))?;
        Ok(is_stuck.then_some(Goal::Stuck))
    }

    /// Rebuilds the events leading to a state by replaying its transitions from the root.
    fn path_to(&self, index: u32) -> Vec<Event> {
        let mut causes = Vec::new();
        let mut at = index;
        while at != 0 {
            let origin = self.origins[at as usize];
            causes.push(origin.cause);
            at = origin.parent;
        }
        self.interner.replay(&self.root, causes.into_iter().rev())
    }

    /// Ends the search and frees the frontier.
    fn end(&mut self, outcome: Outcome) {
        self.outcome = Some(outcome);
        self.frontier = Frontier::default();
    }
}
