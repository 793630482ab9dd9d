//! The search itself: breadth first, so that what it finds is as short as can be.

use super::bounds::{Bounds, Spent};
use super::code::{Code, Frontier};
use super::goal::Goal;
use super::interner::{After, Cause, Interner};
use super::livelock::LoopSearch;
use super::visited::VisitedSet;
use crate::sim::{Event, World};

/// A search through the worlds that can be reached from one, within bounds, in slices as long as the caller likes.
pub struct Search {
    root: World,
    bounds: Bounds,
    interner: Interner,
    seen: VisitedSet<u64>,
    origins: Vec<Origin>,
    frontier: Frontier,
    /// The world that is looked beyond now, one that comes next, what can lead on, and what comes of it. They are kept from
    /// one world to the next for the room that they have.
    code: Code,
    next: Code,
    causes: Vec<Cause>,
    ways: Vec<(Cause, After)>,
    generated: u64,
    depth: u32,
    is_cut: bool,
    /// Looks for a livelock instead, if that is the goal.
    loops: Option<Box<LoopSearch>>,
    outcome: Option<Outcome>,
}

/// How a search ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A goal is reached by these events from the start, and by no fewer.
    Found(Goal, Vec<Event>),
    /// Every world within the bounds on events was looked at, and no goal is reached in any.
    Complete,
    /// This bound stopped it before it had seen everything.
    Stopped(Limit),
}

/// A bound on the search itself, rather than on what may happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Limit {
    /// Runs were cut off at the greatest number of steps.
    Depth,
    /// The memory is used up.
    Memory,
}

/// How far a search has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Progress {
    /// How many different worlds it has found.
    pub states: u64,
    /// How many it came to in all, those that it knew already included; the start counts.
    pub generated: u64,
    /// How many steps the worlds are away that it looks at now.
    pub depth: u32,
    /// How many worlds it has found, but not yet looked beyond.
    pub frontier: u64,
    /// How many bytes it uses, about.
    pub bytes: u64,
}

/// By which cause from which world a world was first reached.
#[derive(Clone, Copy)]
struct Origin {
    parent: u32,
    cause: Cause,
}

impl Search {
    /// A search from a world for the first of these goals. A livelock is looked for alone, in the whole graph of worlds.
    pub fn new(root: World, bounds: Bounds, goals: Vec<Goal>) -> Self {
        Self::after(Spent::default(), root, bounds, goals)
    }

    /// The same, from a world on the way to which so much of the bounds was used up. A livelock uses up nothing.
    pub(super) fn after(spent: Spent, root: World, bounds: Bounds, goals: Vec<Goal>) -> Self {
        let is_loop = goals.iter().any(|goal| matches!(goal, Goal::Livelock(_)));
        let (interner, code) = Interner::new(&root, bounds, spent, goals);
        let mut search = Search {
            bounds,
            seen: VisitedSet::default(),
            origins: Vec::new(),
            frontier: Frontier::default(),
            causes: Vec::new(),
            ways: Vec::new(),
            next: Code::default(),
            generated: 1,
            depth: 0,
            is_cut: false,
            loops: is_loop.then(|| Box::new(LoopSearch::new(root.clone(), bounds))),
            outcome: None,
            root,
            interner,
            code: code.clone(),
        };
        if !is_loop {
            search.seen.insert(code.fingerprint);
            search.find(0, Cause::START, &code);
        }
        search
    }

    /// Looks beyond so many worlds; how the search ended, if it has.
    pub fn advance(&mut self, worlds: u32) -> Option<&Outcome> {
        if let Some(loops) = self.loops.as_mut().filter(|_| self.outcome.is_none()) {
            self.outcome = loops.advance(worlds);
            return self.outcome.as_ref();
        }
        for _ in 0..worlds {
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

    /// Searches to the end.
    pub fn run(mut self) -> (Outcome, Progress) {
        const SLICE: u32 = 1_000;
        while self.advance(SLICE).is_none() {}
        let progress = self.progress();
        (self.outcome.unwrap_or(Outcome::Complete), progress)
    }

    /// How it ended, if it has.
    pub fn outcome(&self) -> Option<&Outcome> {
        self.outcome.as_ref()
    }

    /// How far it has come.
    pub fn progress(&self) -> Progress {
        if let Some(loops) = &self.loops {
            return loops.progress();
        }
        let lists = self.origins.capacity() * size_of::<Origin>() + self.seen.bytes();
        Progress {
            states: self.seen.len() as u64,
            generated: self.generated,
            depth: self.depth,
            frontier: self.frontier.len() as u64,
            bytes: (lists + self.frontier.bytes() + self.interner.bytes()) as u64,
        }
    }

    fn expand(&mut self, index: u32, code: &Code) {
        self.depth = self.frontier.depth();
        let (mut causes, mut ways) = (std::mem::take(&mut self.causes), std::mem::take(&mut self.ways));
        self.interner.causes(code, &mut causes);
        ways.clear();
        for &cause in &causes {
            let Some(spent) = self.interner.pay(code.spent, cause) else { continue };
            if self.depth == self.bounds.depth {
                self.is_cut = true;
                break;
            }
            ways.extend(self.interner.after(code, cause, spent).map(|after| (cause, after)));
        }
        self.seen.approach(ways.iter().map(|(_, after)| after.fingerprint));
        let mut next = std::mem::take(&mut self.next);
        for (cause, after) in &ways {
            self.generated += 1;
            if self.seen.insert(after.fingerprint) {
                self.interner.next(code, *cause, after, &mut next);
                self.find(index, *cause, &next);
                if self.outcome.is_some() {
                    break;
                }
            }
        }
        (self.causes, self.ways, self.next) = (causes, ways, next);
    }

    /// Takes up a new world, and ends if a goal is reached in it.
    fn find(&mut self, parent: u32, cause: Cause, code: &Code) {
        let index = u32::try_from(self.origins.len()).unwrap_or(u32::MAX);
        self.origins.push(Origin { parent, cause });
        if let Some(goal) = self.interner.reached(code) {
            let events = self.way_to(index);
            self.depth = u32::try_from(events.len()).unwrap_or(u32::MAX);
            self.end(Outcome::Found(goal, events));
        } else {
            self.frontier.push(index, code);
        }
    }

    /// The events that lead to a world: its causes, made to happen again from the start.
    fn way_to(&self, index: u32) -> Vec<Event> {
        let mut causes = Vec::new();
        let mut at = index;
        while at != 0 {
            let origin = self.origins[at as usize];
            causes.push(origin.cause);
            at = origin.parent;
        }
        let mut world = self.root.clone();
        let mut events = Vec::new();
        for cause in causes.into_iter().rev() {
            let event = self.interner.event(cause, &world);
            world.apply(&event).expect("it could happen before");
            events.push(event);
        }
        events
    }

    /// Ends the search, and gives back what it was still to look at.
    fn end(&mut self, outcome: Outcome) {
        self.outcome = Some(outcome);
        self.frontier = Frontier::default();
    }
}
