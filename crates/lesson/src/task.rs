//! Tasks: goals that the reader reaches by acting on the stage.
//!
//! A task is judged on the states that a run passes through, so every valid route counts. The `run` block after it is one
//! solution. It belongs to the lesson's script, so a task changes neither the events nor the step numbers.

use super::script::expect::Evidence;
use super::{Expectation, Inline, Item, Place};
use sim::{Event, MoveKind, Restrictions, Step, World};
use text::{Notation, Terms};

/// A goal for the reader to reach by hand.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Task {
    /// The position in the source.
    pub place: Place,
    /// The instruction.
    pub text: Vec<Inline>,
    /// The facts that must hold at once.
    pub goal: Vec<Expectation>,
    /// The moves that the author forbids.
    pub restrictions: Restrictions,
    /// The hints, in the order in which they are offered. There is at least one.
    pub hints: Vec<Vec<Inline>>,
    /// The states that end an attempt.
    pub dead_ends: Vec<DeadEnd>,
    /// The explanation that is shown once the goal is reached.
    pub explanation: Vec<Inline>,
}

/// A state from which a task's goal can no longer be reached, or only by missing its point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeadEnd {
    /// The explanation for the reader.
    pub text: Vec<Inline>,
    /// The facts that describe the state.
    pub facts: Vec<Expectation>,
}

/// The way in which an attempt at a task ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Solved,
    /// The index of a [`DeadEnd`].
    DeadEnd(usize),
    /// Something permanent contradicts the goal.
    OutOfReach,
    ForbiddenMove,
}

impl Task {
    /// Returns the author's restrictions and two more. A task leaves disks and requested values alone, unless its solution
    /// changes them.
    pub fn all_restrictions(&self, solution: &[Event]) -> Restrictions {
        let unused = [MoveKind::Wipe, MoveKind::Wants]
            .into_iter()
            .filter(|kind| !solution.iter().any(|event| kind.covers(event)));
        Restrictions(self.restrictions.0.iter().copied().chain(unused.map(Into::into)).collect())
    }

    /// Whether it can be proved that no allowed moves reach the goal from a state. This is advice, and decides no mark.
    pub fn is_hopeless(&self, restrictions: &Restrictions, terms: Terms, world: &World) -> bool {
        let start = Evidence { world, steps: &[], notation: Notation { setup: world.setup(), terms } };
        super::script::expect::claim::refutation::is_impossible_under(restrictions, &start, &self.goal)
    }

    /// Returns the ending that a step brings about, if any. `world` is the state after it.
    pub fn ending(&self, terms: Terms, step: &Step, world: &World) -> Option<Ending> {
        let notation = Notation { setup: world.setup(), terms };
        let evidence = Evidence { world, steps: std::slice::from_ref(step), notation };
        let hold = |facts: &[Expectation]| facts.iter().all(|fact| fact.holds(&evidence));
        if self.restrictions.forbid(&step.event) {
            return Some(Ending::ForbiddenMove);
        }
        let dead_end = self.dead_ends.iter().position(|candidate| hold(&candidate.facts));
        let is_out_of_reach = || self.goal.iter().any(|fact| fact.is_out_of_reach(world));
        dead_end
            .map(Ending::DeadEnd)
            .or_else(|| hold(&self.goal).then_some(Ending::Solved))
            .or_else(|| is_out_of_reach().then_some(Ending::OutOfReach))
    }
}

impl Item {
    /// The item as a task, if it is one.
    pub fn task(&self) -> Option<&Task> {
        if let Item::Task(task) = self { Some(task) } else { None }
    }

    /// Whether the item is a question or a task.
    pub fn is_graded(&self) -> bool {
        matches!(self, Item::Ask(_) | Item::Task(_))
    }
}

/// Returns the index of the script that solves the task at this index, and its number of stops.
pub fn solution(items: &[Item], task: usize) -> Option<(usize, usize)> {
    let following = items.iter().enumerate().skip(task + 1).take_while(|(_, item)| !item.is_graded());
    following.map(|(index, item)| (index, item.stop_count())).find(|(_, stops)| *stops > 0)
}
