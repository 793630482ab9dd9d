//! Starts searches and handles their reports.

use super::{CheckAction, Finding, Ongoing};
use crate::{Checker, Effect, Page, Playback, Request, Sandbox, Session};
use check::{Finder, Goal, Property, properties};
use lesson::share::{Run, parse_packed, write_packed};
use protocol::Setup;
use sim::{Event, MomentId};
use std::rc::Rc;
use tools::{Check, SearchReport, SearchState, WorkerRequest};

impl Checker {
    /// Starts a search with the panel's settings. A hint uses the challenge's settings and reveals only the first step.
    pub(super) fn begin(&mut self, session: &mut Session, is_from_now: bool, is_hint: bool) {
        self.stop();
        self.worker.try_again();
        if !is_hint {
            self.finding = None;
            self.is_preset = false;
            self.sought = Goal::parse(&self.goal);
        }
        self.set_hint(None);

        let has_opening = !is_from_now && self.return_to_opening(session);
        let history = &session.history;
        let at = if is_from_now || has_opening { history.position() } else { 0 };
        let run = write_packed(&Run::of_line(history, session.terms, None));
        let setup = Rc::clone(history.world().setup());
        let from = history.line()[at];
        let challenge = self.challenge_in(session).map(|run| run.taken_up.challenge);
        let (bounds, goal) = match challenge.filter(|_| is_hint) {
            Some(challenge) => (challenge.bounds(), challenge.goal),
            None => (self.bounds, &*self.goal),
        };
        let goals = goals_of(goal, &setup);
        let root = &history.moment(from).world;
        let is_whole = root.steps() == 0;
        let proves = challenge.filter(|challenge| is_whole && challenge.is_refuted_by(&bounds, &goals));
        let id = self.last + 1;
        let check = Check { at, is_hint, bounds: &bounds.write(), goals: goal, run: &run };
        let request = WorkerRequest::Check(check).write(id).into();
        let is_brief = Finder::is_reduced(root, &bounds, &goals);
        let is_loop = goals.iter().any(|goal| matches!(goal, Goal::Livelock(_)));
        self.last = id;
        self.search = Some(Ongoing {
            id,
            request,
            setup,
            from,
            start_step: at,
            bounds,
            is_brief,
            is_loop,
            is_hint,
            proves,
        });
    }

    pub(super) fn handle_report(&mut self, id: u32, text: &str, page: &mut Page) -> Vec<Effect> {
        let Some(mut search) = self.search.clone().filter(|search| search.id == id) else {
            return Vec::new();
        };
        let Some((report, run)) = SearchReport::parse(text) else { return Vec::new() };
        let SearchReport { state, progress, ms, .. } = report.clone();
        self.worker.takes(progress.bytes);
        if state != SearchState::Searching {
            self.search = None;
            self.worker.rest();
        }
        if search.is_hint {
            if state != SearchState::Searching {
                self.handle_hint_report(&search, &state, run, page);
            }
            return Vec::new();
        }
        let is_proof =
            state == SearchState::Complete && report.coverage.is_some_and(|coverage| coverage.is_adequate());
        let mut effects =
            Vec::from_iter(search.proves.filter(|_| is_proof).map(|challenge| self.certify(challenge)));
        let is_sampled = report.sample.is_some_and(|sample| sample.has_found);
        self.report = Some(report);
        let mut end = None;
        if matches!(state, SearchState::Found(_))
            && let Ok(run) = parse_packed(run)
        {
            let is_same = |session: &&mut Session| Rc::ptr_eq(session.history.world().setup(), &search.setup);
            if is_sampled {
                let mut sandbox = search.move_to_cluster_of(&run, page);
                end = search.show_finding(&run, &mut sandbox.session);
                effects.extend(Effect::show_run(sandbox));
            } else if let Some(session) = page.session_mut().filter(is_same) {
                end = search.show_finding(&run, session);
            } else if let Ok(mut session) = Session::of_run(&run) {
                // The user has opened another run since.
                end = search.show_finding(&run, &mut session);
                effects.push(Effect::OpenRun(Box::new(Sandbox::new(session, None))));
            }
        }
        let Ongoing { setup, from, bounds, is_brief, is_loop, .. } = search;
        self.finding = Some(Finding { state, progress, ms, bounds, is_brief, is_loop, setup, from, end });
        effects
    }

    /// Whether the cursor is at the end of the found run, where playback stops.
    pub(crate) fn is_at_finding(&self, page: &Page) -> bool {
        let Some(Finding { end: Some((end, _)), setup, .. }) = &self.finding else { return false };
        // A lesson's moment ids refer to a different history.
        let Page::Sandbox(Sandbox { session: Session { history, .. }, .. }) = page else {
            return false;
        };
        history.cursor() == *end && history.world().setup() == setup
    }

    pub(super) fn play_finding(&self, session: &mut Session) {
        let Some(Finding { from, end: Some((end, _)), setup, .. }) = self.finding.clone() else {
            return;
        };
        if *session.history.world().setup() == setup && end.index() < session.history.len() {
            session.history.remember();
            session.history.travel(end);
            session.play_from(from);
        }
    }

    /// Returns the requests that continue a search until two values are chosen, if it stopped at an invariant such as
    /// P2c.
    pub fn continuation(&self, session: &Session) -> Option<Vec<Request>> {
        use Property::{Agreement, Consistency, OneValue, PromisesKept, SafeProposals, SlotAgreement};
        let finding = self.finding.as_ref()?;
        let history = &session.history;
        // The bounds belong to the exhaustive part, and to its cluster.
        if self.sample().is_some_and(|sample| sample.has_found) {
            return None;
        }
        let SearchState::Found(Goal::Breaks(SafeProposals | OneValue | PromisesKept)) = finding.state else {
            return None;
        };
        let goal = [Agreement, Consistency, SlotAgreement]
            .into_iter()
            .find(|goal| properties(&finding.setup).contains(goal))?;
        let (end, _) = finding.end.filter(|_| Rc::ptr_eq(history.world().setup(), &finding.setup))?;
        let look = Request::Check(CheckAction::Look(goal.key().to_owned()));
        (end.index() < history.len()).then(|| {
            vec![look, Playback::Travel(end).into(), Request::Check(CheckAction::Begin { is_from_now: true })]
        })
    }
}

/// Returns the search goals for `goal`, defaulting to every property.
fn goals_of(goal: &str, setup: &Setup) -> Vec<Goal> {
    let all = || properties(setup).iter().copied().map(Goal::Breaks).collect();
    Goal::parse(goal).map_or_else(all, |goal| vec![goal])
}

impl Ongoing {
    /// Returns a sandbox with the cluster in which the random part found this run, to replace the preset's.
    fn move_to_cluster_of(&mut self, run: &Run, page: &Page) -> Sandbox {
        let mut sandbox = Sandbox::imported(Session::new(Rc::clone(&run.setup), run.terms));
        // Undo skips the preset's cluster and returns to the user's run.
        if let Page::Sandbox(preset) = page
            && Rc::ptr_eq(preset.session.history.world().setup(), &self.setup)
        {
            sandbox.previous.clone_from(&preset.previous);
        }
        self.setup = Rc::clone(&run.setup);
        self.start_step = 0;
        sandbox
    }

    /// Adds the found run as a branch and plays it from where the search began. Returns its end and its length.
    fn show_finding(&mut self, run: &Run, session: &mut Session) -> Option<(MomentId, usize)> {
        let events: Vec<_> = run.line().ok()?.into_iter().cloned().collect();

        session.history.remember();
        let (opening, found) = events.split_at_checked(self.start_step)?;
        let root = session.history.line()[0];
        let mut play = |from, events: &[Event]| {
            events.iter().try_fold(from, |at, event| session.history.reach(at, event))
        };
        self.from = play(root, opening).ok()?;
        let at = play(self.from, found).ok()?;
        session.history.travel(at);
        session.history.leave_line();
        session.play_from(self.from);
        // If the goal already holds, there is nothing to play.
        session.is_playing = at != self.from;
        Some((at, found.len()))
    }
}
