//! Judges a student's code: progress scenarios first, then exhaustive and random searches for a safety violation.
//!
//! The check is deterministic, and all its budgets count work instead of time, so the page and the command agree.

mod mistake;
mod progress;
mod report;
mod stall;

pub use mistake::{Diagnosis, Mistake, diagnose};
pub use report::{Exhaustive, Grade, Report, Requirement, Status};

use super::{Bounds, Finder, Goal, Outcome, RandomSearch, Violation, judge, properties};
use crate::protocol::script::{Config, ScriptError};
use crate::protocol::{NodeId, Setup};
use crate::sim::{Event, History, World};
use progress::{Ending, Scenario};
use std::collections::VecDeque;
use std::rc::Rc;

/// A part of the check.
#[derive(Clone, Copy)]
enum Part {
    Progress,
    /// All schedules of two ballots on three acceptors. With any fault besides delay and loss, there are too many.
    Exhaustive,
    /// Random runs on clusters with these numbers of proposers and acceptors.
    Random {
        clusters: &'static [(u8, u8)],
        runs: u64,
    },
}

/// The parts in order, each with its share of the time in percent. Small clusters come first, because their runs are easier to read.
const PLAN: [(Part, u32); 5] = [
    (Part::Progress, 5),
    (Part::Exhaustive, 10),
    (Part::Random { clusters: &[(2, 3)], runs: 2_500 }, 5),
    (Part::Random { clusters: &[(2, 4), (2, 5)], runs: 2_500 }, 10),
    (Part::Random { clusters: &[(3, 3), (3, 4), (2, 5), (3, 5)], runs: 25_000 }, 70),
];

/// The search for the other safety properties, once one is violated.
const FOLLOW_UP: [(Part, u32); 2] =
    [(Part::Exhaustive, 0), (Part::Random { clusters: &[(2, 3), (2, 4), (2, 5)], runs: 1_500 }, 0)];

/// An exhaustive search that finds more states than this is abandoned. Unusual code can have any number.
const STATES_MAX: u64 = 250_000;
/// The interpreter's work after which the check ends early.
const WORK_MAX: u64 = 40_000_000;
/// A check that ends early can pass only after this many random runs.
const RUNS_MIN: u64 = 10_000;
/// A run costs about as much as expanding this many states.
const STATES_PER_RUN: u32 = 20;

/// The check of a student's code, which the caller advances in slices.
pub struct CodeCheck {
    config: Config,
    /// The program's work before the check.
    work: u64,
    parts: VecDeque<(Part, u32)>,
    /// The search for the first of `parts`, once it has started.
    search: Option<Search>,
    report: Report,
}

enum Search {
    Progress(std::vec::IntoIter<Scenario>),
    Exhaustive(World, Finder),
    Random(Box<RandomSearch>),
}

/// Returns the first node that has stopped with an error, and the error.
pub fn first_error(world: &World) -> Option<(NodeId, &ScriptError)> {
    world.setup().nodes().find_map(|node| Some((node, world.node(node).script()?.error()?)))
}

impl CodeCheck {
    /// Starts to check a cluster's code. The cluster's size is ignored. Returns `None` if it runs no student's code.
    pub fn new(setup: &Setup) -> Option<Self> {
        let config = setup.script()?.clone();
        let work = config.program().work();
        let mut check =
            CodeCheck { config, work, parts: PLAN.into(), search: None, report: Report::pending() };
        let root = check.root(1, 3);
        if first_error(&root).is_some() {
            check.fail(Requirement::Runs, &root, &[]);
        }
        Some(check)
    }

    /// The verdicts so far.
    pub fn report(&self) -> &Report {
        &self.report
    }

    /// Runs the check to its end.
    pub fn run(mut self) -> Report {
        while !self.advance(1_000) {}
        self.report
    }

    /// Does about as much work as expanding this many states. Returns whether the check has ended.
    pub fn advance(&mut self, states: u32) -> bool {
        // Units of a fixed size make the result independent of the caller's slices.
        for _ in 0..states.div_ceil(STATES_PER_RUN) {
            let Some(&(part, share)) = self.parts.front() else { break };
            let mut search = self.search.take().unwrap_or_else(|| self.begin(part));
            if let Some(percent) = self.step(part, &mut search) {
                let later: u32 = self.parts.iter().skip(1).map(|(_, share)| share).sum();
                self.report.percent = self.report.percent.max(100 - later - share + share * percent / 100);
                self.search = Some(search);
            }
            if self.config.program().work() - self.work > WORK_MAX && !self.parts.is_empty() {
                self.report.is_too_slow = self.report.runs < RUNS_MIN;
                self.parts.clear();
            }
        }
        if self.parts.is_empty() {
            self.report.finish();
        }
        self.parts.is_empty()
    }

    fn root(&self, proposers: u8, acceptors: u8) -> World {
        let setup = Setup::of_script(self.config.resized(proposers, acceptors))
            .expect("the code came from such a cluster");
        World::new(Rc::new(setup))
    }

    /// The safety properties that are not yet known to be violated.
    fn goals(&self, setup: &Setup) -> Vec<Goal> {
        let open = properties(setup).iter().filter(|&&it| self.report.failure(Requirement::of(it)).is_none());
        open.copied().map(Goal::Breaks).collect()
    }

    fn begin(&self, part: Part) -> Search {
        match part {
            Part::Progress => Search::Progress(progress::scenarios().into_iter()),
            Part::Exhaustive => {
                let root = self.root(2, 3);
                Search::Exhaustive(
                    root.clone(),
                    Finder::new(root.clone(), Bounds::default(), self.goals(root.setup())),
                )
            }
            Part::Random { clusters, runs } => {
                let roots: Vec<World> =
                    clusters.iter().map(|&(proposers, acceptors)| self.root(proposers, acceptors)).collect();
                let goals = self.goals(roots[0].setup());
                Search::Random(RandomSearch::new(roots, &goals, RandomSearch::SEED, runs).into())
            }
        }
    }

    /// Does one unit of work. Returns how far the part is, in percent, or `None` if it has ended.
    fn step(&mut self, part: Part, search: &mut Search) -> Option<u32> {
        let percent = |done: u64, all: u64| u32::try_from(100 * done / all).ok();
        match (part, search) {
            (_, Search::Progress(scenarios)) => match scenarios.next() {
                Some(scenario) => return self.play(&scenario).then_some(0),
                None => self.report.pass_progress(),
            },
            (_, Search::Exhaustive(root, finder)) => {
                let (outcome, states) = (finder.advance(STATES_PER_RUN).cloned(), finder.progress().states);
                match outcome {
                    Some(Outcome::Found(_, events)) => return self.violate(root, &events),
                    Some(Outcome::Complete) => self.report.exhaustive = Exhaustive::Complete { states },
                    None if states < STATES_MAX => return percent(states, STATES_MAX),
                    None | Some(Outcome::Stopped(_)) => self.report.exhaustive = Exhaustive::Abandoned,
                }
            }
            (Part::Random { runs, .. }, Search::Random(random)) => {
                let has_ended = random.advance(1);
                self.report.runs += 1;
                match random.counterexample() {
                    Some(found) if matches!(found.violation, Violation::Goal(_)) => {
                        return self.violate(&found.root, &found.events);
                    }
                    _ if has_ended => {}
                    _ => return percent(random.progress().runs, runs),
                }
            }
            _ => unreachable!("a search belongs to its part"),
        }
        self.parts.pop_front();
        None
    }

    /// Plays a progress scenario, unless its requirement has failed. Returns whether the check goes on.
    fn play(&mut self, scenario: &Scenario) -> bool {
        if self.report.failure(scenario.requirement).is_none() {
            let root = self.root(scenario.proposers(), scenario.acceptors);
            self.report.scenarios += 1;
            match scenario.play(&root) {
                (Ending::Decided, _) => {}
                (Ending::Stalled, events) => self.fail(scenario.requirement, &root, &events),
                (Ending::Failed, events) => self.fail(Requirement::Runs, &root, &events),
            }
        }
        !self.parts.is_empty()
    }

    /// Records a run that ends in a violation, and continues briefly with the other properties.
    fn violate(&mut self, root: &World, events: &[Event]) -> Option<u32> {
        // A completed search has covered the other properties already.
        self.parts = FOLLOW_UP[usize::from(self.report.exhaustive != Exhaustive::Unfinished)..]
            .iter()
            .copied()
            .collect();
        let history = replay(root, events);
        for &property in properties(root.setup()) {
            if !judge(property, history.world()).holds()
                && self.report.failure(Requirement::of(property)).is_none()
            {
                self.fail(Requirement::of(property), root, events);
            }
        }
        None
    }

    fn fail(&mut self, requirement: Requirement, root: &World, events: &[Event]) {
        self.report.fail(requirement, replay(root, events));
        if requirement == Requirement::Runs {
            self.parts.clear();
        }
    }
}

fn replay(root: &World, events: &[Event]) -> History {
    let mut history = History::new(Rc::clone(root.setup()));
    for event in events {
        history.act(event).expect("the check has taken this step");
    }
    history
}
