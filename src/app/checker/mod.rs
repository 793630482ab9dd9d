//! The state of the model checker panel: goal, bounds and result.
//!
//! A counterexample is added to the run as a branch.

pub(crate) mod challenges;
pub(crate) mod finding;
pub(crate) mod preset;
pub(crate) mod random;

use super::worker::Worker;
use super::{Action, AppState, Challenge, Page, Problem, Sandbox, Session, TakenUp};
use crate::check::{Bounds, Coverage, Experiment, Finder, Goal, Limit, Progress, Property, properties};
use crate::protocol::Setup;
use crate::protocol::synod::Config;
use crate::scene::{Target, event_words};
use crate::share::{Route, Run, parse_packed, write_packed};
use crate::sim::{Event, MomentId};
use crate::text::say;
use crate::tools::{
    Check, Details, Report, SearchState, WorkerRequest, parse_details, parse_report, words_of_bounds,
    write_request,
};
use std::rc::Rc;

/// An action of the model checker panel, or an event from its worker.
#[derive(Clone, Debug, PartialEq)]
pub enum CheckAction {
    /// Opens the panel. A lesson moves to the sandbox first.
    Open,
    /// Closes the panel.
    Close,
    /// Sets a bound to the typed value.
    Bound(&'static str, String),
    /// Sets the goal, in the format of [`crate::check::Goal::write`]. An empty string checks all properties.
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
    details: Details,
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
    from: MomentId,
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
    pub progress: Progress,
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
        self.details.coverage
    }

    /// Whether a search is running.
    pub fn is_searching(&self) -> bool {
        self.search.is_some()
    }

    /// Stops the search and terminates the worker, which frees its memory immediately.
    fn stop(&mut self) {
        if self.search.take().is_some() {
            self.worker.restart();
        }
    }
}

impl AppState {
    /// The experiment that the sandbox was opened for, as long as its cluster is unchanged.
    pub fn experiment(&self) -> Option<&'static Experiment> {
        let setup = self.session()?.history.world().setup();
        self.checker.experiment.filter(|experiment| experiment.setup().is_ok_and(|it| it == **setup))
    }

    /// Handles a model checker action.
    pub(super) fn check(&mut self, action: &CheckAction) {
        match action {
            CheckAction::Open => self.open_checker(),
            CheckAction::Close => self.checker.is_open = false,
            CheckAction::Bound(key, text) => match self.checker.bounds.set(key, text) {
                Ok(()) => self.problem = None,
                Err(error) => self.problem = Some(Problem::Refused(words_of_bounds(&error).into())),
            },
            CheckAction::Look(goal) => self.checker.goal.clone_from(goal),
            CheckAction::Begin { is_from_now } => self.begin_check(*is_from_now, false),
            CheckAction::Hint => self.search_for_hint(),
            CheckAction::TakeUp(key) => self.start_challenge(key),
            CheckAction::Try(key) => self.try_experiment(key),
            CheckAction::Refute => self.refute(),
            CheckAction::Cancel => {
                self.checker.stop();
                self.checker.finding = None;
            }
            CheckAction::Report(id, text) => self.handle_report(*id, text),
            CheckAction::Refused(id, message) => {
                if self.checker.search.as_ref().is_some_and(|search| search.id == *id) {
                    self.checker.search = None;
                    self.checker.finding.take_if(|finding| finding.state == SearchState::Searching);
                    self.problem = Some(Problem::Refused(Rc::clone(message)));
                }
            }
            CheckAction::Lost => self.handle_checker_failure(),
            CheckAction::Other => {
                self.checker.stop();
                self.problem = Some(Problem::OtherTools);
            }
            CheckAction::Play => self.play_finding(),
        }
    }

    /// When the sandbox's cluster changes, sets bounds that exercise its rules and drops a goal that no longer applies.
    pub(super) fn fit_checker(&mut self) {
        let Page::Sandbox(sandbox) = &self.page else { return };
        let (setup, checker) = (sandbox.session.history.world().setup(), &mut self.checker);
        let before = match &checker.fitted {
            Some(fitted) if fitted.setup == *setup => return,
            Some(fitted) if fitted.after == checker.bounds => fitted.before,
            _ => checker.bounds,
        };
        checker.bounds = before.exercising(setup);
        checker.fitted = Some(Fitted { setup: Rc::clone(setup), before, after: checker.bounds });
        if super::goals(setup).iter().all(|(goal, _)| *goal != checker.goal) {
            checker.goal.clear();
        }
    }

    /// Returns the actions that continue a search until two values are chosen, if it stopped at an invariant such as
    /// P2c.
    pub fn search_continuation(&self) -> Option<Vec<Action>> {
        use Property::{Agreement, Consistency, OneValue, PromisesKept, SafeProposals, SlotAgreement};
        let (finding, history) = (self.checker.finding.as_ref()?, &self.session()?.history);
        // The bounds belong to the exhaustive part, and to its cluster.
        if self.checker.details.sample.is_some_and(|sample| sample.has_found) {
            return None;
        }
        let SearchState::Found(Goal::Breaks(SafeProposals | OneValue | PromisesKept)) = finding.state else {
            return None;
        };
        let goal = [Agreement, Consistency, SlotAgreement]
            .into_iter()
            .find(|goal| properties(&finding.setup).contains(goal))?;
        let (end, _) = finding.end.filter(|_| Rc::ptr_eq(history.world().setup(), &finding.setup))?;
        let look = Action::Check(CheckAction::Look(goal.key().to_owned()));
        (end.index() < history.len())
            .then(|| vec![look, Action::Travel(end), Action::Check(CheckAction::Begin { is_from_now: true })])
    }

    /// Opens a cluster at its initial state. Earlier steps on that cluster remain as branches.
    pub(super) fn start_over(&mut self, setup: Setup) {
        self.reduce(Action::Go(Route::Sandbox(setup)));
        self.reduce(Action::First);
        if let Some(session) = self.session_mut() {
            session.history.leave_line();
        }
    }

    /// Sets up a cluster with a rule switched off, and the search that finds the consequence.
    fn try_experiment(&mut self, key: &str) {
        let Some((experiment, setup)) = Experiment::named(key).and_then(|it| Some((it, it.setup().ok()?)))
        else {
            return;
        };
        self.start_over(setup);
        if let (Ok(opening), Some(session)) = (experiment.start(), self.session_mut()) {
            for event in opening.events() {
                session.history.act(event).expect("the opening has just been played");
            }
        }
        self.checker.is_open = true;
        self.checker.challenge = None;
        self.checker.experiment = Some(experiment);
        self.checker.bounds = experiment.bounds();
        self.checker.goal = experiment.goal().map(|goal| goal.write()).unwrap_or_default();
    }

    /// Searches a cluster of two proposers and one acceptor for a loop in which no value is ever chosen.
    fn refute(&mut self) {
        self.start_over(Setup::Synod(Config::apart(2, 1, 0)));
        self.checker.is_open = true;
        self.checker.challenge = None;
        self.checker.bounds = Bounds { depth: 1_000, ..Bounds::default() };
        self.checker.goal = Goal::Livelock(None).write();
        self.begin_check(false, false);
    }

    /// Opens the panel. A lesson moves to the sandbox first, so that the user can continue any run that is found.
    fn open_checker(&mut self) {
        match self.page {
            Page::Lesson(_) => self.reduce(Action::Explore),
            Page::Sandbox(_) => {}
            _ => self.reduce(Action::Go(super::first_sandbox())),
        }
        self.checker.is_open = true;
    }

    /// Searches for the challenge's goal within the remaining budget. A run that exceeds the bounds gets no hint.
    fn search_for_hint(&mut self) {
        if self.challenge_excess().is_some() {
            self.set_hint(Some(say("hint-nothing", &[])));
        } else if self.active_challenge().is_some() {
            self.begin_check(true, true);
        }
    }

    /// Starts a search with the panel's settings. A hint uses the challenge's settings and reveals only the first step.
    fn begin_check(&mut self, is_from_now: bool, is_hint: bool) {
        self.checker.stop();
        self.checker.worker.try_again();
        if !is_hint {
            self.checker.finding = None;
            self.checker.is_preset = false;
            self.checker.sought = Goal::parse(&self.checker.goal);
        }
        self.set_hint(None);
        self.problem = None;
        let has_opening = !is_from_now && self.return_to_opening();
        let Some(session) = self.session() else { return };
        let history = &session.history;
        let at = if is_from_now || has_opening { history.position() } else { 0 };
        let run = write_packed(&Run::of_line(history, session.terms, None));
        let (setup, from) = (Rc::clone(history.world().setup()), history.line()[at]);
        let challenge = self.active_challenge().map(|active| active.challenge);
        let (bounds, goal) = match challenge.filter(|_| is_hint) {
            Some(challenge) => (challenge.bounds(), challenge.goal),
            None => (self.checker.bounds, &*self.checker.goal),
        };
        let goals = goals_of(goal, &setup);
        let root = &history.moment(from).world;
        let is_whole = root.steps() == 0;
        let proves = challenge.filter(|challenge| is_whole && challenge.is_refuted_by(&bounds, &goals));
        let id = self.checker.last + 1;
        let check = Check { at, is_hint, bounds: &bounds.write(), goals: goal, run: &run };
        let request = write_request(id, &WorkerRequest::Check(check)).into();
        let is_brief = Finder::is_reduced(root, &bounds, &goals);
        let is_loop = goals.iter().any(|goal| matches!(goal, Goal::Livelock(_)));
        self.checker.last = id;
        self.checker.search =
            Some(Ongoing { id, request, setup, from, bounds, is_brief, is_loop, is_hint, proves });
    }

    /// Goes to the end of the experiment's prepared opening. Returns whether there is one.
    fn return_to_opening(&mut self) -> bool {
        let opening = self.experiment().filter(|it| it.has_opening()).and_then(|it| it.start().ok());
        let (Some(opening), Some(session)) = (opening, self.session_mut()) else { return false };
        let history = &mut session.history;
        let end = opening.events().try_fold(history.line()[0], |at, event| history.reach(at, event));
        end.map(|end| history.travel(end)).is_ok()
    }

    fn handle_report(&mut self, id: u32, text: &str) {
        let Some(mut search) = self.checker.search.clone().filter(|search| search.id == id) else { return };
        let Some(Report { state, progress, ms, run }) = parse_report(text) else { return };
        self.checker.worker.takes(progress.bytes);
        if state != SearchState::Searching {
            self.checker.search = None;
            self.checker.worker.rest();
        }
        if search.is_hint {
            if state != SearchState::Searching {
                self.handle_hint_report(&search, &state, run);
            }
            return;
        }
        if let Some(challenge) = search.proves.filter(|_| state == SearchState::Complete) {
            self.record_certificate(challenge);
        }
        self.checker.details = parse_details(text);
        if self.checker.details.sample.is_some_and(|sample| sample.has_found) {
            self.open_sampled_cluster(&mut search, run);
        }
        let end = if matches!(state, SearchState::Found(_)) { self.show_finding(&search, run) } else { None };
        let Ongoing { setup, from, bounds, is_brief, is_loop, .. } = search;
        self.checker.finding =
            Some(Finding { state, progress, ms, bounds, is_brief, is_loop, setup, from, end });
    }

    /// Adds the found run as a branch and plays it from where the search began. If the user has since opened another
    /// run, the found run opens separately.
    fn show_finding(&mut self, search: &Ongoing, run: &str) -> Option<(MomentId, usize)> {
        let run = parse_packed(run).ok()?;
        let is_same = |session: &Session| Rc::ptr_eq(session.history.world().setup(), &search.setup);
        if !self.session().is_some_and(is_same) {
            self.open_run(Sandbox::new(Session::of_run(&run).ok()?, None));
        }
        let events: Vec<_> = run.line().ok()?.into_iter().cloned().collect();
        let session = self.session_mut()?;
        session.history.remember();
        let start_step = session.history.moment(search.from).world.steps() as usize;
        let mut at = search.from;
        for event in events.get(start_step..)? {
            at = session.history.reach(at, event).ok()?;
        }
        session.history.travel(at);
        session.history.leave_line();
        session.play_from(search.from);
        // If the goal already holds, there is nothing to play.
        session.is_playing = at != search.from;
        Some((at, events.len() - start_step))
    }

    /// Whether the cursor is at the end of the found run, where playback stops.
    pub(super) fn is_at_finding(&self) -> bool {
        let Some(Finding { end: Some((end, _)), setup, .. }) = &self.checker.finding else { return false };
        // A lesson's moment ids refer to a different history.
        let Page::Sandbox(Sandbox { session: Session { history, .. }, .. }) = &self.page else {
            return false;
        };
        history.cursor() == *end && history.world().setup() == setup
    }

    /// Shows the first step of the found run as the hint, and selects its node or message.
    fn handle_hint_report(&mut self, search: &Ongoing, state: &SearchState, run: &str) {
        let Some(session) = self.session_mut() else { return };
        let moment = session.history.moment(search.from);
        let start_step = moment.world.steps() as usize;
        let run = parse_packed(run).ok();
        let events = run.as_ref().and_then(|run| run.line().ok()).unwrap_or_default();
        let hint = match (state, events.get(start_step)) {
            (SearchState::Found(_), Some(event)) => {
                let description = event_words(&moment.world, session.terms, event);
                let left = u32::try_from(events.len() - start_step - 1).unwrap_or(u32::MAX);
                session.selection = target_of(event);
                say("hint-next", &[("event", description.as_str().into()), ("left", left.into())])
            }
            (SearchState::Found(_), None) => say("hint-there", &[]),
            (SearchState::Stopped(_), _) => say("verdict-stopped-memory", &[]),
            _ => say("hint-nothing", &[]),
        };
        self.set_hint(Some(hint));
    }

    fn set_hint(&mut self, hint: Option<String>) {
        if let Some(active) = &mut self.checker.challenge {
            active.hint = hint;
        }
    }

    /// Completes a challenge whose goal was shown to be unreachable.
    fn record_certificate(&mut self, challenge: &'static Challenge) {
        self.record_solution(challenge, 0);
        if self.checker.challenge.as_ref().is_some_and(|active| active.challenge == challenge) {
            self.set_hint(Some(say("challenge-certificate", &[])));
        }
    }

    fn play_finding(&mut self) {
        let Some(Finding { from, end: Some((end, _)), .. }) = self.checker.finding.clone() else { return };
        if let Some(session) = self.session_mut().filter(|session| end.index() < session.history.len()) {
            session.history.remember();
            session.history.travel(end);
            session.play_from(from);
        }
    }

    /// Falls back to the page's thread if the worker fails. If that is already the case, reports an error.
    fn handle_checker_failure(&mut self) {
        let checker = &mut self.checker;
        if checker.worker.is_missing || checker.search.is_none() {
            checker.stop();
            self.problem = Some(Problem::ToolsLost);
        } else {
            checker.worker.lose();
        }
    }
}

/// Returns the search goals for `goal`, defaulting to every property.
fn goals_of(goal: &str, setup: &Setup) -> Vec<Goal> {
    let all = || properties(setup).iter().copied().map(Goal::Breaks).collect();
    Goal::parse(goal).map_or_else(all, |goal| vec![goal])
}

/// Returns the node or message on the stage that an event refers to.
fn target_of(event: &Event) -> Option<Target> {
    event.node().map(Target::Node).or_else(|| event.message().map(Target::Message))
}
