//! The state of the model checker panel: goal, bounds and result.
//!
//! A counterexample is added to the run as a branch.

pub(crate) mod challenges;
pub(super) mod cluster;
mod experiments;
pub(crate) mod finding;
mod hints;
pub(crate) mod preset;
pub(crate) mod random;
mod search;

use super::sandbox::guided_duel::new_sandbox;
use super::worker::Worker;
use super::{Challenge, Effect, Navigation, Page, Problem, TakenUp};
use check::{Bounds, Coverage, Experiment, Goal, Limit, SearchProgress};
use protocol::Setup;
use sim::{History, MomentId};
use std::rc::Rc;
use tools::{Sample, SearchReport, SearchState};

/// An action of the model checker panel, or an event from its worker.
#[derive(Clone, Debug, PartialEq)]
pub enum CheckAction {
    /// Opens the panel. A lesson moves to the sandbox first.
    Open,
    /// Closes the panel.
    Close,
    /// Sets a bound to the typed value.
    Bound(&'static str, String),
    /// Sets the goal, in the format of [`check::Goal::write`]. An empty string checks all properties.
    Look(String),
    /// Starts a search from the initial state or from the current moment.
    Begin {
        /// Whether to start from the current moment.
        is_from_now: bool,
    },
    /// Cancels the search.
    Cancel,
    /// A progress report or result from the search with this id.
    Report(u32, Rc<str>),
    /// The search with this id failed, with this error message.
    Refused(u32, Rc<str>),
    /// The worker failed to start or has stopped.
    Lost,
    /// The worker belongs to a different build.
    Other,
    /// Plays the run that was found, from the moment where the search began.
    Play,
    /// Starts the challenge with this key.
    TakeUp(&'static str),
    /// Sets up the cluster and search of the experiment with this key, which switches a rule off.
    Try(&'static str),
    /// Requests a hint for the next step of the challenge.
    Hint,
    /// Searches for a run that refutes the specification's temporal assertion `Decides`, in the smallest cluster that
    /// has one.
    Refute,
}

/// The model checker's state. It runs one search at a time.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    /// Whether the panel is shown.
    pub is_open: bool,
    /// The bounds of the next search.
    pub bounds: Bounds,
    /// The goal of the next search, or an empty string for all properties.
    pub goal: String,
    /// The progress or result of the last search.
    pub finding: Option<Finding>,
    /// The most recently started challenge.
    pub challenge: Option<TakenUp>,
    search: Option<Ongoing>,
    last: u32,
    worker: Worker,
    fitted: Option<Fitted>,
    experiment: Option<&'static Experiment>,
    is_preset: bool,
    /// The goal of the last search, unless it checked all properties.
    sought: Option<Goal>,
    report: Option<SearchReport>,
}

/// The last adjustment of the bounds to suit a cluster.
#[derive(Clone, Debug)]
struct Fitted {
    setup: Rc<Setup>,
    before: Bounds,
    after: Bounds,
}

/// A running search.
#[derive(Clone, Debug)]
struct Ongoing {
    id: u32,
    request: Rc<str>,
    setup: Rc<Setup>,
    /// The moment at which the search started. It is valid only in that run, and the user may have opened another.
    from: MomentId,
    /// The number of steps before `from`.
    start_step: usize,
    bounds: Bounds,
    is_brief: bool,
    is_loop: bool,
    is_hint: bool,
    /// The challenge that is proved impossible if the search finds nothing.
    proves: Option<&'static Challenge>,
}

/// The progress or result of a search.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// Whether the search is running, and otherwise how it ended.
    pub state: SearchState,
    /// The search statistics so far.
    pub progress: SearchProgress,
    /// The elapsed time, in milliseconds.
    pub ms: u32,
    /// The bounds that the search used.
    pub bounds: Bounds,
    /// Whether the search was reduced, merging states that are equivalent for the goal.
    pub is_brief: bool,
    /// Whether the search was for a livelock, in which case only the depth and memory bounds apply.
    pub is_loop: bool,
    /// The cluster that was searched.
    pub setup: Rc<Setup>,
    /// The moment from which the search started.
    pub from: MomentId,
    /// The last moment of the run that was found, and the run's length in steps.
    pub end: Option<(MomentId, usize)>,
}

impl Finding {
    /// The limit that stopped the search, if any.
    pub fn limit(&self) -> Option<Limit> {
        if let SearchState::Stopped(limit) = self.state { Some(limit) } else { None }
    }
}

impl Checker {
    /// The pending worker request and its id.
    pub fn waiting(&self) -> Option<(u32, Rc<str>)> {
        self.search.as_ref().map(|search| (search.id, Rc::clone(&search.request)))
    }

    /// The number of worker restarts.
    pub fn calls(&self) -> u32 {
        self.worker.calls
    }

    /// Whether the search runs on the page's thread because no worker is available.
    pub fn is_here(&self) -> bool {
        self.worker.is_missing
    }

    /// Whether the last search was the standard check.
    pub fn is_preset(&self) -> bool {
        self.is_preset
    }

    /// The coverage of the last search.
    pub fn coverage(&self) -> Option<Coverage> {
        self.report.as_ref()?.coverage
    }

    /// The random part of the latest standard check.
    fn sample(&self) -> Option<Sample> {
        self.report.as_ref()?.sample
    }

    /// Whether a search is running.
    pub fn is_searching(&self) -> bool {
        self.search.is_some()
    }

    /// Returns to earlier settings and results. A search that has begun since is stopped.
    pub(super) fn restore(&mut self, earlier: &Checker) {
        if self.last != earlier.last {
            self.stop();
            self.finding = earlier.finding.clone().filter(|_| !earlier.is_searching());
            self.report.clone_from(&earlier.report);
        }
        let Checker { finding, search, last, worker, report, .. } = std::mem::take(self);
        *self = Checker { finding, search, last, worker, report, ..earlier.clone() };
    }

    /// Stops the search and terminates the worker, which frees its memory immediately.
    fn stop(&mut self) {
        if self.search.take().is_some() {
            self.worker.restart();
        }
    }

    /// The page is borrowed, because a run that is found becomes a branch of its history.
    pub(super) fn update(&mut self, action: CheckAction, page: &mut Page) -> Vec<Effect> {
        match action {
            CheckAction::Open => return Vec::from_iter(self.open(page)),
            CheckAction::Close => self.is_open = false,
            CheckAction::Bound(key, text) => {
                let error = self.bounds.set(key, &text).err();
                return vec![error.map(Problem::Bounds).map_or(Effect::DismissError, Effect::Fail)];
            }
            CheckAction::Look(goal) => self.goal = goal,
            CheckAction::Begin { is_from_now } => {
                page.with_session(|session| self.begin(session, is_from_now, false));
                return vec![Effect::DismissError];
            }
            CheckAction::Hint => {
                return Vec::from_iter(page.session_mut().and_then(|run| self.search_for_hint(run)));
            }
            CheckAction::TakeUp(key) => return Vec::from_iter(self.start_challenge(key)),
            CheckAction::Try(key) => return Vec::from_iter(self.try_experiment(key)),
            CheckAction::Refute => return self.refute(),
            CheckAction::Cancel => {
                self.stop();
                self.finding = None;
            }
            CheckAction::Report(id, text) => return self.handle_report(id, &text, page),
            CheckAction::Refused(id, message) => {
                if self.search.take_if(|search| search.id == id).is_some() {
                    self.finding.take_if(|finding| finding.state == SearchState::Searching);
                    return vec![Effect::Fail(Problem::Refused(message.to_string()))];
                }
            }
            // The search falls back to the page's thread, unless it is there already.
            CheckAction::Lost if self.is_searching() && !self.worker.is_missing => self.worker.lose(),
            CheckAction::Lost => {
                self.stop();
                return vec![Effect::Fail(Problem::ToolsLost)];
            }
            CheckAction::Other => {
                self.stop();
                return vec![Effect::Fail(Problem::OtherTools)];
            }
            CheckAction::Play => page.with_session(|session| self.play_finding(session)),
        }
        Vec::new()
    }

    /// Follows the sandbox's cluster. Returns the solution if the user has reached a challenge's goal by hand.
    pub(super) fn follow(&mut self, page: &Page) -> Option<Effect> {
        if let Page::Sandbox(sandbox) = page {
            self.fit(sandbox.session.history.world().setup());
        }
        self.challenge_in(page.session()?)?.solution()
    }

    /// When the sandbox's cluster changes, sets bounds that exercise its rules and drops a goal that no longer applies.
    fn fit(&mut self, setup: &Rc<Setup>) {
        let before = match &self.fitted {
            Some(fitted) if fitted.setup == *setup => return,
            Some(fitted) if fitted.after == self.bounds => fitted.before,
            _ => self.bounds,
        };
        self.bounds = before.exercising(setup);
        self.fitted = Some(Fitted { setup: Rc::clone(setup), before, after: self.bounds });
        if super::goals(setup).iter().all(|(goal, _)| *goal != self.goal) {
            self.goal.clear();
        }
    }

    /// Opens the panel. A lesson moves to the sandbox first, so that the user can continue any run that is found.
    fn open(&mut self, page: &Page) -> Option<Effect> {
        self.is_open = true;
        match page {
            Page::Lesson(_) => Some(Effect::request(Navigation::Explore)),
            Page::Sandbox(_) => None,
            Page::Section(_) => Some(Effect::go(new_sandbox())),
        }
    }

    /// Opens a run in the sandbox, beside the panel. Bounds that are set afterwards stay.
    fn start_over(&mut self, opening: History) -> Effect {
        self.fit(opening.world().setup());
        self.is_open = true;
        self.challenge = None;
        Effect::StartOver(Box::new(opening))
    }
}
