//! The reduced search, which merges states with the same abstraction. It reaches the same verdict as the full search
//! while visiting a small fraction of the states, so the experiments fit in a browser's memory.
//!
//! `Finder` uses it when the protocol has a sound abstraction for the goals, and the full search otherwise. Standstill
//! and livelock goals are never reduced.

use super::abstraction::{Reduction, reduction};
use super::bounds::{Bounds, Spent, moves};
use super::engine::{Limit, Outcome, Progress, Search};
use super::goal::Goal;
use super::visited::VisitedSet;
use crate::sim::{Event, World};
use std::collections::VecDeque;
use std::rc::Rc;

/// Approximate unshared bytes per frontier state. The experiments measure 1,400 to 2,600.
const OF_WORLD: usize = 2_000;

/// Runs the reduced search where it is sound, and the full search otherwise.
pub enum Finder {
    /// The reduced search.
    Brief(Box<ReducedSearch>),
    /// The full search.
    Whole(Box<Search>),
}

impl Finder {
    /// A search from a state for the first of these goals.
    pub fn new(root: World, bounds: Bounds, goals: Vec<Goal>) -> Self {
        Self::after(Spent::default(), root, bounds, goals)
    }

    /// Like [`Self::new`], with part of the budget already spent.
    pub fn after(spent: Spent, root: World, bounds: Bounds, goals: Vec<Goal>) -> Self {
        match reduction(&root, &bounds, &goals) {
            Some(reduction) => {
                Finder::Brief(Box::new(ReducedSearch::new(reduction, spent, root, bounds, goals)))
            }
            None => Finder::Whole(Box::new(Search::after(spent, root, bounds, goals))),
        }
    }

    /// Whether the reduced search is sound for this root, bounds and goals.
    pub fn is_reduced(root: &World, bounds: &Bounds, goals: &[Goal]) -> bool {
        reduction(root, bounds, goals).is_some()
    }

    /// Expands up to this many states. Returns the outcome if the search has ended.
    pub fn advance(&mut self, worlds: u32) -> Option<&Outcome> {
        match self {
            Finder::Brief(search) => search.advance(worlds),
            Finder::Whole(search) => search.advance(worlds),
        }
    }

    /// Searches to the end.
    pub fn run(mut self) -> (Outcome, Progress) {
        const SLICE: u32 = 1_000;
        while self.advance(SLICE).is_none() {}
        (self.outcome().cloned().unwrap_or(Outcome::Complete), self.progress())
    }

    /// The outcome, if the search has ended.
    pub fn outcome(&self) -> Option<&Outcome> {
        match self {
            Finder::Brief(search) => search.outcome.as_ref(),
            Finder::Whole(search) => search.outcome(),
        }
    }

    /// The statistics so far.
    pub fn progress(&self) -> Progress {
        match self {
            Finder::Brief(search) => search.progress(),
            Finder::Whole(search) => search.progress(),
        }
    }
}

/// A breadth-first search that expands each abstract state once.
pub struct ReducedSearch {
    root: World,
    bounds: Bounds,
    goals: Vec<Goal>,
    reduction: Rc<dyn Reduction>,
    seen: VisitedSet<u64>,
    /// The parent and move index of each state.
    origins: Vec<(u32, u16)>,
    frontier: VecDeque<Reached>,
    progress: Progress,
    is_cut: bool,
    outcome: Option<Outcome>,
}

/// A state in the frontier.
struct Reached {
    world: World,
    spent: Spent,
    index: u32,
    depth: u32,
}

impl ReducedSearch {
    fn new(
        reduction: Rc<dyn Reduction>,
        spent: Spent,
        root: World,
        bounds: Bounds,
        goals: Vec<Goal>,
    ) -> Self {
        let mut search = ReducedSearch {
            root: root.clone(),
            bounds,
            goals,
            reduction,
            seen: VisitedSet::default(),
            origins: Vec::new(),
            frontier: VecDeque::new(),
            progress: Progress { generated: 1, ..Progress::default() },
            is_cut: false,
            outcome: None,
        };
        search.find(root, spent, (0, 0), 0);
        search
    }

    fn advance(&mut self, worlds: u32) -> Option<&Outcome> {
        for _ in 0..worlds {
            if self.outcome.is_some() {
                break;
            }
            if let Some(reached) = self.frontier.pop_front() {
                self.expand(&reached);
            } else {
                self.end(if self.is_cut { Outcome::Stopped(Limit::Depth) } else { Outcome::Complete });
            }
        }
        if self.outcome.is_none() && self.progress().bytes > u64::from(self.bounds.memory) << 20 {
            self.end(Outcome::Stopped(Limit::Memory));
        }
        self.outcome.as_ref()
    }

    fn progress(&self) -> Progress {
        let lists = self.seen.bytes() + self.origins.capacity() * size_of::<(u32, u16)>();
        Progress {
            states: self.seen.len() as u64,
            frontier: self.frontier.len() as u64,
            bytes: (lists + self.frontier.len() * (size_of::<Reached>() + OF_WORLD)) as u64,
            ..self.progress
        }
    }

    fn expand(&mut self, reached: &Reached) {
        let (bounds, depth) = (self.bounds, reached.depth);
        self.progress.depth = depth;
        let reduction = Rc::clone(&self.reduction);
        let abstraction = reduction.read(&reached.world, &bounds, &reached.spent);
        for (choice, event) in abstraction.choose(moves(&reached.world, &bounds)) {
            let Some(spent) = reached.spent.after(&event, &bounds) else { continue };
            if depth == bounds.depth {
                self.is_cut = true;
                return;
            }
            // An event that the simulator refuses has no successor.
            let Ok((world, _)) = reached.world.step(&event) else { continue };
            self.progress.generated += 1;
            self.find(world, spent, (reached.index, choice), depth + 1);
            if self.outcome.is_some() {
                return;
            }
        }
    }

    /// Records a state if its abstraction is new, and ends the search if it satisfies a goal.
    fn find(&mut self, world: World, spent: Spent, origin: (u32, u16), depth: u32) {
        if !self.seen.insert(self.reduction.read(&world, &self.bounds, &spent).fingerprint()) {
            return;
        }
        let index = u32::try_from(self.origins.len()).unwrap_or(u32::MAX);
        self.origins.push(origin);
        if let Some(goal) = self.goals.iter().find(|goal| goal.is_reached(&world)).cloned() {
            self.progress.depth = depth;
            let events = self.way_to(index);
            self.end(Outcome::Found(goal, events));
        } else {
            self.frontier.push_back(Reached { world, spent, index, depth });
        }
    }

    /// Rebuilds the events leading to a state by replaying its moves from the root.
    fn way_to(&self, mut index: u32) -> Vec<Event> {
        let mut choices = Vec::new();
        while index != 0 {
            let (parent, choice) = self.origins[index as usize];
            choices.push(choice);
            index = parent;
        }
        let mut world = self.root.clone();
        let mut events = Vec::new();
        for choice in choices.into_iter().rev() {
            let event = moves(&world, &self.bounds).swap_remove(usize::from(choice));
            world.apply(&event).expect("it could happen before");
            events.push(event);
        }
        events
    }

    /// Ends the search and frees the frontier.
    fn end(&mut self, outcome: Outcome) {
        self.outcome = Some(outcome);
        self.frontier = VecDeque::new();
    }
}
