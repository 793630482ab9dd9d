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

/// What has to do with searches.
#[derive(Clone, Debug, PartialEq)]
pub enum CheckAction {
    /// Show the panel; from a lesson, in the sandbox.
    Open,
    /// Show it no more.
    Close,
    /// Set a bound to what was typed.
    Bound(&'static str, String),
    /// Look for this goal, as [`crate::check::Goal::write`] has it; empty for all properties.
    Look(String),
    /// Begin, from the start of the run or from the moment that is looked at.
    Begin {
        /// Whether from the moment that is looked at.
        is_from_now: bool,
    },
    /// End the search.
    Cancel,
    /// The search reports.
    Report(u32, Rc<str>),
    /// It can't be done, and why.
    Refused(u32, Rc<str>),
    /// The tools did not start, or have stopped.
    Lost,
    /// They are of another build.
    Other,
    /// Play what was found, from where the search began.
    Play,
    /// Take up the challenge with this key.
    TakeUp(&'static str),
    /// Switch a rule off: set up the experiment with this key, and its search.
    Try(&'static str),
    /// Ask for the next step of the challenge.
    Hint,
    /// Look for a run that refutes the specification's temporal assertion Decides, in the smallest cluster that has one.
    Refute,
}

/// The searches of a visit: one at a time.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    /// Whether the panel is shown.
    pub is_open: bool,
    /// The bounds of the next search.
    pub bounds: Bounds,
    /// What the next one looks for; empty for all properties.
    pub goal: String,
    /// How the last search stands or ended.
    pub finding: Option<Finding>,
    /// The challenge that was taken up last.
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

/// How the bounds were last raised to suit a cluster.
#[derive(Clone, Debug)]
struct Fitted {
    setup: Rc<Setup>,
    before: Bounds,
    after: Bounds,
}

/// A search that is under way.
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
    /// The challenge that is impossible if nothing is found.
    proves: Option<&'static Challenge>,
}

/// How a search stands or ended.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// How it stands.
    pub state: SearchState,
    /// How far it has come.
    pub progress: Progress,
    /// How long it has taken, in milliseconds.
    pub ms: u32,
    /// Its bounds.
    pub bounds: Bounds,
    /// Whether the search was reduced, merging states that are equivalent for the goal.
    pub is_brief: bool,
    /// Whether a livelock was looked for: only the bounds on the search itself count there.
    pub is_loop: bool,
    /// The cluster that was searched.
    pub setup: Rc<Setup>,
    /// Where it began.
    pub from: MomentId,
    /// Where what was found ends, and after how many steps.
    pub end: Option<(MomentId, usize)>,
}

impl Finding {
    /// Whether a bound stopped it.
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

    /// Whether the search runs on the page's own thread, since no worker can be had.
    pub fn is_here(&self) -> bool {
        self.worker.is_missing
    }

    /// Whether the last search was the standard check.
    pub fn is_preset(&self) -> bool {
        self.is_preset
    }

    /// How far the runs of the last search got.
    pub fn coverage(&self) -> Option<Coverage> {
        self.details.coverage
    }

    /// Whether a search is under way.
    pub fn is_searching(&self) -> bool {
        self.search.is_some()
    }

    /// Ends the search, and with it the worker: its memory is given back at once.
    fn stop(&mut self) {
        if self.search.take().is_some() {
            self.worker.call_anew();
        }
    }
}

impl AppState {
    /// The experiment that the sandbox was opened for, as long as its cluster is unchanged.
    pub fn experiment(&self) -> Option<&'static Experiment> {
        let setup = self.session()?.history.world().setup();
        self.checker.experiment.filter(|experiment| experiment.setup().is_ok_and(|it| it == **setup))
    }

    /// Does what has to do with searches.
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
            CheckAction::Hint => self.look_for_hint(),
            CheckAction::TakeUp(key) => self.take_up_challenge(key),
            CheckAction::Try(key) => self.try_experiment(key),
            CheckAction::Refute => self.refute(),
            CheckAction::Cancel => {
                self.checker.stop();
                self.checker.finding = None;
            }
            CheckAction::Report(id, text) => self.hear_report(*id, text),
            CheckAction::Refused(id, words) => {
                if self.checker.search.as_ref().is_some_and(|search| search.id == *id) {
                    self.checker.search = None;
                    self.checker.finding.take_if(|finding| finding.state == SearchState::Searching);
                    self.problem = Some(Problem::Refused(Rc::clone(words)));
                }
            }
            CheckAction::Lost => self.lose_checker(),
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

    /// If the search stopped at an invariant such as P2c, the actions that continue it until two values are chosen.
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

    /// Opens a cluster at its start. What was done there before stays, beside the line.
    pub(super) fn start_over(&mut self, setup: Setup) {
        self.reduce(Action::Go(Route::Sandbox(setup)));
        self.reduce(Action::First);
        if let Some(session) = self.session_mut() {
            session.history.leave_line();
        }
    }

    /// Sets up a cluster with a rule switched off, and the search that finds what comes of it.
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

    /// Has two proposers and one acceptor searched for a loop in which nothing is ever chosen.
    fn refute(&mut self) {
        self.start_over(Setup::Synod(Config::apart(2, 1, 0)));
        self.checker.is_open = true;
        self.checker.challenge = None;
        self.checker.bounds = Bounds { depth: 1_000, ..Bounds::default() };
        self.checker.goal = Goal::Livelock(None).write();
        self.begin_check(false, false);
    }

    /// A lesson's step is explored in the sandbox, so that it can be gone on with whatever is found.
    fn open_checker(&mut self) {
        match self.page {
            Page::Lesson(_) => self.reduce(Action::Explore),
            Page::Sandbox(_) => {}
            _ => self.reduce(Action::Go(super::first_sandbox())),
        }
        self.checker.is_open = true;
    }

    /// Looks on for the challenge's goal within what its bounds leave. A run that has gone beyond them leads nowhere.
    fn look_for_hint(&mut self) {
        if self.challenge_excess().is_some() {
            self.tell_hint(Some(say("hint-nothing", &[])));
        } else if self.taken_up().is_some() {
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
        self.tell_hint(None);
        self.problem = None;
        let has_opening = !is_from_now && self.return_to_opening();
        let Some(session) = self.session() else { return };
        let history = &session.history;
        let at = if is_from_now || has_opening { history.position() } else { 0 };
        let run = write_packed(&Run::of_line(history, session.terms, None));
        let (setup, from) = (Rc::clone(history.world().setup()), history.line()[at]);
        let challenge = self.taken_up().map(|taken_up| taken_up.challenge);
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

    fn hear_report(&mut self, id: u32, text: &str) {
        let Some(mut search) = self.checker.search.clone().filter(|search| search.id == id) else { return };
        let Some(Report { state, progress, ms, run }) = parse_report(text) else { return };
        self.checker.worker.takes(progress.bytes);
        if state != SearchState::Searching {
            self.checker.search = None;
            self.checker.worker.rest();
        }
        if search.is_hint {
            if state != SearchState::Searching {
                self.hear_hint(&search, &state, run);
            }
            return;
        }
        if let Some(challenge) = search.proves.filter(|_| state == SearchState::Complete) {
            self.note_certificate(challenge);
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

    /// Adds what was found to the run as a branch, and plays it from where the search began. If another run is looked at by now,
    /// it is opened as a run of its own.
    fn show_finding(&mut self, search: &Ongoing, run: &str) -> Option<(MomentId, usize)> {
        let run = parse_packed(run).ok()?;
        let is_same = |session: &Session| Rc::ptr_eq(session.history.world().setup(), &search.setup);
        if !self.session().is_some_and(is_same) {
            self.open_run(Sandbox::new(Session::of_run(&run).ok()?, None));
        }
        let events: Vec<_> = run.line().ok()?.into_iter().cloned().collect();
        let session = self.session_mut()?;
        session.history.remember();
        let begun = session.history.moment(search.from).world.steps() as usize;
        let mut at = search.from;
        for event in events.get(begun..)? {
            at = session.history.reach(at, event).ok()?;
        }
        session.history.travel(at);
        session.history.leave_line();
        session.play_from(search.from);
        // Where it is so already there is nothing to play.
        session.is_playing = at != search.from;
        Some((at, events.len() - begun))
    }

    /// Whether the run stands where what was found ends: there it stops playing.
    pub(super) fn is_at_finding(&self) -> bool {
        let Some(Finding { end: Some((end, _)), setup, .. }) = &self.checker.finding else { return false };
        // Moments of a lesson are numbered by its own history.
        let Page::Sandbox(Sandbox { session: Session { history, .. }, .. }) = &self.page else {
            return false;
        };
        history.cursor() == *end && history.world().setup() == setup
    }

    /// The first step of what was found becomes the hint, and what it is about is selected.
    fn hear_hint(&mut self, search: &Ongoing, state: &SearchState, run: &str) {
        let Some(session) = self.session_mut() else { return };
        let moment = session.history.moment(search.from);
        let begun = moment.world.steps() as usize;
        let run = parse_packed(run).ok();
        let events = run.as_ref().and_then(|run| run.line().ok()).unwrap_or_default();
        let hint = match (state, events.get(begun)) {
            (SearchState::Found(_), Some(event)) => {
                let words = event_words(&moment.world, session.terms, event);
                let left = u32::try_from(events.len() - begun - 1).unwrap_or(u32::MAX);
                session.selection = target_of(event);
                say("hint-next", &[("event", words.as_str().into()), ("left", left.into())])
            }
            (SearchState::Found(_), None) => say("hint-there", &[]),
            (SearchState::Stopped(_), _) => say("verdict-stopped-memory", &[]),
            _ => say("hint-nothing", &[]),
        };
        self.tell_hint(Some(hint));
    }

    fn tell_hint(&mut self, hint: Option<String>) {
        if let Some(taken_up) = &mut self.checker.challenge {
            taken_up.hint = hint;
        }
    }

    /// Completes a challenge whose goal was shown to be unreachable.
    fn note_certificate(&mut self, challenge: &'static Challenge) {
        self.note_solved(challenge, 0);
        if self.checker.challenge.as_ref().is_some_and(|taken_up| taken_up.challenge == challenge) {
            self.tell_hint(Some(say("challenge-certificate", &[])));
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

    /// Without a worker the search goes on here; without the module it can't.
    fn lose_checker(&mut self) {
        let checker = &mut self.checker;
        if checker.worker.is_missing || checker.search.is_none() {
            checker.stop();
            self.problem = Some(Problem::ToolsLost);
        } else {
            checker.worker.lose();
        }
    }
}

/// The search goals for `goal`, defaulting to every property.
fn goals_of(goal: &str, setup: &Setup) -> Vec<Goal> {
    let all = || properties(setup).iter().copied().map(Goal::Breaks).collect();
    Goal::parse(goal).map_or_else(all, |goal| vec![goal])
}

/// What an event is about, if that stands on the stage.
fn target_of(event: &Event) -> Option<Target> {
    event.node().map(Target::Node).or_else(|| event.message().map(Target::Message))
}
