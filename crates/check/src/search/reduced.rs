//! The search over a protocol's state abstraction, which merges states with equal abstractions.
//!
//! It keeps one real state for each abstract state, so every run that it finds is a run of the simulator. It
//! misses nothing within the bounds if merged states reach the same goals in equally many steps, and the
//! moves that the abstraction skips are never needed. Each abstraction must make that argument for its
//! protocol.

use super::coverage::{self, Coverage};
use super::moves::BallotToBeat;
use super::outcome::{Outcome, SearchProgress};
use super::strategy::{Strategy, exhausted};
use super::visited::VisitedSet;
use crate::interface::abstraction::Reduction;
use crate::{Bounds, Goal, Spent};
use protocol::NodeSet;
use protocol::saturating_u32;
use sim::{Event, World};
use std::collections::VecDeque;
use std::rc::Rc;

/// Approximate unshared bytes per frontier state. The experiments measure 1,400 to 2,600.
const BYTES_PER_STATE: usize = 2_000;

/// A breadth-first search that expands each abstract state once.
pub(super) struct AbstractSearch {
    root: World,
    to_beat: BallotToBeat,
    bounds: Bounds,
    goals: Vec<Goal>,
    reduction: Rc<dyn Reduction>,
    seen: VisitedSet<u64>,
    /// The parent and move index of each state.
    origins: Vec<(u32, u16)>,
    frontier: VecDeque<Reached>,
    progress: SearchProgress,
    is_cut: bool,
    coverage: Coverage,
    outcome: Option<Outcome>,
}

/// A state in the frontier.
struct Reached {
    world: World,
    spent: Spent,
    index: u32,
    depth: u32,
    /// The nodes that have been leader on the path to this state.
    leaders: NodeSet,
}

impl AbstractSearch {
    pub(super) fn new(
        reduction: Rc<dyn Reduction>,
        spent: Spent,
        root: World,
        bounds: Bounds,
        goals: Vec<Goal>,
    ) -> Self {
        let mut search = AbstractSearch {
            root: root.clone(),
            to_beat: BallotToBeat::of(&root),
            bounds,
            goals,
            reduction,
            seen: VisitedSet::default(),
            origins: Vec::new(),
            frontier: VecDeque::new(),
            progress: SearchProgress { generated: 1, ..SearchProgress::default() },
            is_cut: false,
            coverage: Coverage::new(root.setup()),
            outcome: None,
        };
        let leaders = coverage::leaders(&root);
        search.discover(root, spent, (0, 0), 0, leaders);
        search
    }

    fn expand(&mut self, reached: &Reached) {
        let bounds = self.bounds;
        let depth = reached.depth;
        self.progress.depth = depth;
        let reduction = Rc::clone(&self.reduction);
        let abstraction = reduction.read(&reached.world, &bounds, &reached.spent);
        for (choice, event) in abstraction.choose(self.to_beat.moves(&reached.world, &bounds)) {
            let Some(spent) = reached.spent.after(&event, &bounds) else { continue };
            if depth == bounds.depth {
                self.is_cut = true;
                return;
            }
            // An event that the simulator rejects has no successor.
            let Ok((world, step)) = reached.world.step(&event) else { continue };
            let leaders = reached
                .leaders
                .iter()
                .chain(step.place().filter(|&node| coverage::leads(&world, node)))
                .collect();
            self.progress.generated += 1;
            self.discover(world, spent, (reached.index, choice), depth + 1, leaders);
            if self.outcome.is_some() {
                return;
            }
        }
    }

    /// Records a state if its abstraction is new, and ends the search if it satisfies a goal.
    fn discover(&mut self, world: World, spent: Spent, origin: (u32, u16), depth: u32, leaders: NodeSet) {
        self.coverage.record(
            coverage::settled(world.ledger()),
            world.setup().nodes().map(|id| world.node(id)),
            leaders,
        );
        if !self.seen.insert(self.reduction.read(&world, &self.bounds, &spent).fingerprint()) {
            return;
        }
        let index = saturating_u32(self.origins.len());
        self.origins.push(origin);
        if let Some(goal) = self.goals.iter().find(|goal| goal.is_reached(&world)).cloned() {
            self.progress.depth = depth;
            let events = self.path_to(index);
            self.outcome = Some(Outcome::Found(goal, events));
        } else {
            self.frontier.push_back(Reached { world, spent, index, depth, leaders });
        }
    }

    /// Rebuilds the events leading to a state by replaying its moves from the root.
    fn path_to(&self, mut index: u32) -> Vec<Event> {
        let mut choices = Vec::new();
        while index != 0 {
            let (parent, choice) = self.origins[index as usize];
            choices.push(choice);
            index = parent;
        }
        let mut world = self.root.clone();
        let mut events = Vec::new();
        for choice in choices.into_iter().rev() {
            let event = self.to_beat.moves(&world, &self.bounds).swap_remove(usize::from(choice));
            world.apply(&event).expect("the search has taken this step");
            events.push(event);
        }
        events
    }
}

impl Strategy for AbstractSearch {
    fn step(&mut self) -> Option<Outcome> {
        if self.outcome.is_none() {
            let Some(reached) = self.frontier.pop_front() else { return Some(exhausted(self.is_cut)) };
            self.expand(&reached);
        }
        self.outcome.take()
    }

    fn progress(&self) -> SearchProgress {
        let lists = self.seen.bytes() + self.origins.capacity() * size_of::<(u32, u16)>();
        SearchProgress {
            states: self.seen.len() as u64,
            frontier: self.frontier.len() as u64,
            bytes: (lists + self.frontier.len() * (size_of::<Reached>() + BYTES_PER_STATE)) as u64,
            ..self.progress
        }
    }

    fn coverage(&self) -> Coverage {
        self.coverage
    }
}
