//! Judges a student's code with progress scenarios, and then with the exhaustive, ballot and random searches.
//!
//! The check is deterministic, and all its budgets count work instead of time, so the page and the command agree.

mod diagnosis;
mod mistake;
mod progress;
mod report;
mod stall;

pub use super::properties::first_error;
pub use diagnosis::{Diagnosis, Mistake};
pub use mistake::diagnose;
pub use report::{Exhaustive, Grade, LabReport, Requirement, Status};

use super::ballots::with_late_replies;
use super::{
    BallotCoverage, BallotSearch, Bounds, Counterexample, Finder, Goal, Outcome, RandomSearch, Violation,
    judge, properties,
};
use progress::{Ending, Scenario};
use protocol::Setup;
use protocol::script::Config;
use sim::{Event, History, SeededRng, World};
use std::collections::VecDeque;
use std::rc::Rc;

/// A part of the check.
#[derive(Clone, Copy)]
enum Part {
    Progress,
    /// All schedules of two ballots on three acceptors. With any fault besides delay and loss, there are too many.
    Exhaustive,
    Ballots,
    /// Random series of ballots, with old replies between the current ones.
    LateReplies {
        acceptors: u8,
        runs: u64,
    },
    /// Random runs on clusters with these numbers of proposers and acceptors.
    Random {
        clusters: &'static [(u8, u8)],
        runs: u64,
    },
}

/// The parts in order, each with its share of the time in percent. Small clusters come first, because their runs are easier to read.
const PLAN: [(Part, u32); 8] = [
    (Part::Progress, 5),
    (Part::Exhaustive, 10),
    (Part::Random { clusters: &[(2, 3)], runs: 2_500 }, 5),
    (Part::LateReplies { acceptors: 3, runs: 200 }, 5),
    (Part::Ballots, 20),
    (Part::Random { clusters: &[(2, 4), (2, 5)], runs: 2_500 }, 10),
    (Part::LateReplies { acceptors: 5, runs: 30 }, 5),
    (Part::Random { clusters: &[(3, 3), (3, 4), (2, 5), (3, 5)], runs: 25_000 }, 40),
];

/// The random search for the other safety properties, once one is violated.
const FOLLOW_UP: Part = Part::Random { clusters: &[(2, 3), (2, 4), (2, 5)], runs: 1_500 };

/// An exhaustive search is abandoned above this many states, or this much work. Unusual code can have any number.
const STATES_MAX: u64 = 250_000;
const EXHAUSTIVE_WORK_MAX: u64 = 10_000_000;
/// The ballot search is abandoned once the check has done this much work.
const BALLOT_WORK_MAX: u64 = 100_000_000;
/// The interpreter's work after which the check gives up, without a pass.
const WORK_MAX: u64 = 400_000_000;
/// A fresh ballot is tried after one random run in this many.
const RUNS_PER_FRESH_BALLOT: u64 = 4;
/// About as many states as the ballot search visits for the solution.
const BALLOT_STATES: u64 = 4_000;
/// A run costs about as much as expanding this many states.
const STATES_PER_RUN: u32 = 20;

/// The check of a student's code, which the caller advances in slices.
pub struct CodeCheck {
    config: Config,
    /// The code that the searches run: the same, or one that behaves alike and keeps no history.
    searched: Config,
    /// The program's work before the check.
    work: u64,
    parts: VecDeque<(Part, u32)>,
    /// The search for the first of `parts`, once it has started.
    search: Option<Search>,
    rng: SeededRng,
    report: LabReport,
}

enum Search {
    Progress(std::vec::IntoIter<Scenario>),
    Exhaustive(Box<World>, Finder),
    Ballots(Box<BallotSearch>),
    /// The number of runs so far.
    LateReplies(u64),
    Random(Box<RandomSearch>),
}

impl CodeCheck {
    /// Starts to check a cluster's code. The cluster's size is ignored. Returns `None` if it runs no student's code.
    pub fn new(setup: &Setup) -> Option<Self> {
        let config = setup.script()?.clone();
        let mut check = CodeCheck {
            work: config.program().work(),
            searched: config.without_history().unwrap_or_else(|| config.clone()),
            config,
            parts: PLAN.into(),
            search: None,
            rng: SeededRng::for_search(RandomSearch::SEED),
            report: LabReport::pending(),
        };
        let start = History::new(cluster(&check.config, 1, 3).into());
        if first_error(start.world()).is_some() {
            check.fail(Requirement::Runs, start);
        }
        Some(check)
    }

    /// The verdicts so far.
    pub fn report(&self) -> &LabReport {
        &self.report
    }

    /// Runs the check to its end.
    pub fn run(mut self) -> LabReport {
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
            if self.work() > WORK_MAX && !self.parts.is_empty() {
                self.report.is_too_slow = true;
                self.parts.clear();
            }
        }
        if self.parts.is_empty() {
            self.report.finish();
        }
        self.parts.is_empty()
    }

    /// The interpreter's work in this check.
    fn work(&self) -> u64 {
        self.config.program().work() - self.work
    }

    fn root(&self, proposers: u8, acceptors: u8) -> World {
        World::new(cluster(&self.searched, proposers, acceptors).into())
    }

    /// Whether no fresh ballot has stalled yet.
    fn makes_progress(&self) -> bool {
        self.report.failure(Requirement::LaterProposer).is_none()
    }

    /// The safety properties that are not yet known to be violated.
    fn goals(&self, setup: &Setup) -> Vec<Goal> {
        let open = properties(setup)
            .iter()
            .filter(|&&property| self.report.failure(Requirement::of(property)).is_none());
        open.copied().map(Goal::Breaks).collect()
    }

    fn begin(&self, part: Part) -> Search {
        match part {
            Part::Progress => Search::Progress(progress::scenarios().into_iter()),
            Part::Exhaustive => {
                let root = self.root(2, 3);
                Search::Exhaustive(
                    root.clone().into(),
                    Finder::new(root.clone(), Bounds::default(), self.goals(root.setup())),
                )
            }
            Part::Ballots => {
                let setup = cluster(&self.searched, 2, 3);
                Search::Ballots(
                    BallotSearch::new(&BallotSearch::clusters(&setup), &self.goals(&setup)).into(),
                )
            }
            Part::LateReplies { .. } => Search::LateReplies(0),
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
        let found = match (part, search) {
            (_, Search::Progress(scenarios)) => match scenarios.next() {
                Some(scenario) => return self.play(&scenario).then_some(0),
                None => None,
            },
            (_, Search::Exhaustive(root, finder)) => {
                let outcome = finder.advance(STATES_PER_RUN).cloned();
                let states = finder.progress().states;
                self.report.exhaustive_steps = finder.progress().depth.saturating_sub(1);
                self.report.exhaustive = match outcome {
                    Some(Outcome::Found(_, events)) => return self.violate(root, &events),
                    Some(Outcome::Complete) => Exhaustive::Complete { states },
                    None if states < STATES_MAX && self.work() < EXHAUSTIVE_WORK_MAX => {
                        return percent(states, STATES_MAX);
                    }
                    None | Some(Outcome::Stopped(_)) => Exhaustive::Abandoned,
                };
                None
            }
            (_, Search::Ballots(ballots)) => {
                ballots.check_progress(self.makes_progress());
                let found = ballots.advance();
                let is_abandoned = !ballots.has_ended() && found.is_none() && self.work() > BALLOT_WORK_MAX;
                let has_ended = ballots.has_ended() || is_abandoned;
                self.report.ballots =
                    has_ended.then(|| BallotCoverage { is_abandoned, ..ballots.coverage() });
                let states = ballots.coverage().states.min(BALLOT_STATES);
                (!has_ended).then(|| (found, percent(states, BALLOT_STATES)))
            }
            (Part::LateReplies { acceptors, runs }, Search::LateReplies(done)) => (*done < runs).then(|| {
                *done += 1;
                let root = self.root(2, acceptors);
                let rng = &mut SeededRng::for_search(*done);
                (with_late_replies(&root, &self.goals(root.setup()), rng), percent(*done, runs))
            }),
            (Part::Random { runs, .. }, Search::Random(random)) => {
                let has_ended = random.advance(1);
                self.report.runs += 1;
                let tries_ballot =
                    self.makes_progress() && self.report.runs.is_multiple_of(RUNS_PER_FRESH_BALLOT);
                let found = random.counterexample().cloned();
                let found = found.or_else(|| tries_ballot.then(|| random.find_stall(&mut self.rng))?);
                (found.is_some() || !has_ended)
                    .then(|| (found, percent(random.progress().runs.min(runs), runs)))
            }
            _ => unreachable!("a search belongs to its part"),
        };
        match found {
            Some((None, percent)) => percent,
            Some((Some(found), percent)) if found.violation == Violation::Stall => {
                self.stall(&found).and(percent)
            }
            Some((Some(found), _)) => self.violate(&found.root, &found.events),
            None => self.parts.pop_front().and(None),
        }
    }

    /// Plays a progress scenario, unless its requirement has failed. Returns whether the check goes on.
    fn play(&mut self, scenario: &Scenario) -> bool {
        if self.report.failure(scenario.requirement).is_none() {
            let root = World::new(cluster(&self.config, scenario.proposers(), scenario.acceptors).into());
            self.report.scenarios += 1;
            let (requirement, events) = match scenario.play(&root) {
                (Ending::Decided, _) => return true,
                (Ending::Stalled, events) => (scenario.requirement, events),
                (Ending::Failed, events) => (Requirement::Runs, events),
            };
            let run = self.replay(&root, &events).expect("the scenario has taken these steps");
            self.fail(requirement, run);
        }
        !self.parts.is_empty()
    }

    /// Records a run that ends in a violation, and continues briefly with the other properties.
    fn violate(&mut self, root: &World, events: &[Event]) -> Option<u32> {
        let run = self.replay(root, events);
        let is_new = |goal: &Goal| run.as_ref().is_some_and(|run| goal.is_reached(run.world()));
        let goals = self.goals(root.setup());
        let (Some(run), true) = (&run, goals.iter().any(is_new)) else { return self.search_original() };
        self.parts.retain(|(part, _)| matches!(part, Part::Exhaustive));
        self.parts.push_back((FOLLOW_UP, 0));
        for &property in properties(root.setup()) {
            if goals.contains(&Goal::Breaks(property)) && !judge(property, run.world()).holds() {
                self.fail(Requirement::of(property), run.clone());
            }
        }
        None
    }

    /// Records a run that ends in a fresh ballot without a decision. Returns `None` if the search must not go on.
    fn stall(&mut self, Counterexample { root, events, .. }: &Counterexample) -> Option<u32> {
        let proposer =
            events.iter().rev().find(|event| matches!(event, Event::Act(..))).and_then(Event::node);
        let has_decided =
            |run: &History| proposer.and_then(|id| run.world().node(id).script()?.decided()).is_some();
        let Some(run) = self.replay(root, events).filter(|run| !has_decided(run)) else {
            return self.search_original();
        };
        let requirement =
            if first_error(run.world()).is_some() { Requirement::Runs } else { Requirement::LaterProposer };
        self.fail(requirement, run);
        self.parts.front().map(|_| 0)
    }

    /// Starts the current search again on the student's own code, because it behaves differently without its history.
    fn search_original(&mut self) -> Option<u32> {
        assert!(!std::ptr::eq(self.searched.program(), self.config.program()), "a search has invented a run");
        self.searched = self.config.clone();
        None
    }

    /// Replays a run on the student's own code.
    fn replay(&self, root: &World, events: &[Event]) -> Option<History> {
        let setup = Setup::Script(root.setup().script()?.with_program_of(&self.config));
        let mut history = History::new(Rc::new(setup));
        events.iter().try_for_each(|event| history.act(event).map(drop)).ok().map(|()| history)
    }

    fn fail(&mut self, requirement: Requirement, run: History) {
        self.report.fail(requirement, run);
        if requirement == Requirement::Runs {
            self.parts.clear();
        }
    }
}

fn cluster(config: &Config, proposers: u8, acceptors: u8) -> Setup {
    Setup::Script(config.resized(proposers, acceptors))
}
