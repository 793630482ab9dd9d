//! The model checker in the page: its requests to the worker, the reports, and their effect on the run.

use app::{
    AppState, CheckAction, Jump, Navigation, Page, Playback, Problem, Progress, Request, Route, Simulation,
};
use paxoscope::check::Experiment;
use paxoscope::protocol::Setup;
use paxoscope::protocol::synod::Config;
use paxoscope::share::{default_cluster, parse_packed, write_packed};
use tools::{Begun, Reply, SearchReport, SearchState, WorkerRequest, begin, parse_reply};

fn sandbox(key: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(Route::Sandbox(Setup::usual(key).expect("a protocol"))));
    state.handle(CheckAction::Open);
    state
}

pub fn act(state: &mut AppState, action: CheckAction) {
    state.handle(action);
}

/// Runs the pending search in slices of `slice` states. Returns the number of progress reports before the final one.
pub fn serve(state: &mut AppState, slice: u32) -> usize {
    let (id, request) = state.checker.waiting().expect("a pending search");
    let Begun::Job(mut job) = begin(&request) else { panic!("expected a search job") };
    let mut reports = 0;
    loop {
        let is_running = job.advance(slice);
        let reply = job.report(5);
        let Some(Reply::Progress(of, report) | Reply::Done(of, report)) = parse_reply(&reply) else {
            panic!("{reply}")
        };
        assert_eq!(of, id);
        act(state, CheckAction::Report(id, report.into()));
        if !is_running {
            return reports;
        }
        reports += 1;
    }
}

#[test]
fn counterexample_becomes_a_branch_and_plays() {
    let mut state = sandbox("attempt-2");
    state.handle(Playback::Step);
    let before = state.session().expect("a run").history.len();
    act(&mut state, CheckAction::Begin { is_from_now: false });
    assert!(state.checker.is_searching());
    assert!(serve(&mut state, 10) > 2);
    assert!(!state.checker.is_searching());
    let finding = state.checker.finding.clone().expect("a finding");
    assert!(matches!(finding.state, SearchState::Found(_)));
    let (end, steps) = finding.end.expect("a counterexample");
    assert_eq!(steps, 6);
    let session = state.session().expect("a run");
    assert!(session.is_playing && session.history.position() == 0);
    assert!(session.history.len() > before, "the existing run is kept");
    let view = state.finding().expect("a verdict");
    assert!(view.title.starts_with("Violated in 6 steps (shortest run)"), "{}", view.title);
    assert_eq!((view.is_found, view.can_play), (Some(true), true));
    // Playback stops at the end of the counterexample, and restarts on request.
    for _ in 0..2 {
        while state.session().expect("a run").is_playing {
            state.handle(Playback::Tick);
        }
        assert_eq!(state.session().expect("a run").history.cursor(), end);
        act(&mut state, CheckAction::Play);
    }
    let session = state.session().expect("a run");
    assert!(session.is_playing && session.history.position() == 0);
    assert_eq!(session.history.line().len() - 1, 6);
}

/// A search from a state that already violates a property finds an empty run, which must not start playback.
#[test]
fn empty_counterexample_does_not_play() {
    let mut state = sandbox("attempt-2");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 1_000);
    while state.session().expect("a run").is_playing {
        state.handle(Playback::Tick);
    }
    act(&mut state, CheckAction::Begin { is_from_now: true });
    serve(&mut state, 1_000);
    assert_eq!(state.checker.finding.as_ref().and_then(|finding| finding.end).map(|end| end.1), Some(0));
    assert!(!state.session().expect("a run").is_playing);
}

/// A run with the same branch twice could not be read back.
#[test]
fn repeated_counterexample_is_added_once() {
    let mut state = sandbox("attempt-2");
    for _ in 0..2 {
        act(&mut state, CheckAction::Begin { is_from_now: false });
        serve(&mut state, 1_000);
    }
    let session = state.session().expect("a run");
    assert_eq!(session.history.len(), 7);
    assert!(parse_packed(&write_packed(&session.run())).is_ok());
}

#[test]
fn search_can_start_from_the_current_moment() {
    let mut state = sandbox("attempt-2");
    state.handle(Playback::Step);
    act(&mut state, CheckAction::Begin { is_from_now: true });
    let at = state.session().expect("a run").history.cursor();
    serve(&mut state, 1_000);
    let finding = state.checker.finding.clone().expect("a finding");
    assert_eq!(finding.from, at);
    assert_eq!(finding.end.map(|(_, steps)| steps), Some(5));
}

#[test]
fn verdict_states_its_bounds_and_caveats() {
    let mut state = sandbox("two-phase-commit");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 50);
    let view = state.finding().expect("a verdict");
    assert!(view.title.starts_with("No violation found") && view.note.contains("64-bit"), "{view:?}");
    let mut state = sandbox("paxos");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 50);
    let view = state.finding().expect("a verdict");
    assert!(view.title.starts_with("Inconclusive"), "{}", view.title);
    assert!(view.within.contains("proposals per node 1"), "{}", view.within);
    assert!(view.note.contains("Raise the bound “time"), "{}", view.note);
    assert_eq!(view.figures[0].0, "4");
    assert!(view.note.starts_with("Warning: no run chose a value."), "{}", view.note);
    act(&mut state, CheckAction::Bound("depth", "1".into()));
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 50);
    let view = state.finding().expect("a verdict");
    assert!(view.title.starts_with("Stopped"), "{}", view.title);
}

#[test]
fn report_of_a_cancelled_search_is_ignored() {
    let mut state = sandbox("attempt-2");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    let (id, _) = state.checker.waiting().expect("a pending search");
    let calls = state.checker.calls();
    act(&mut state, CheckAction::Cancel);
    assert_eq!((state.checker.is_searching(), state.checker.waiting()), (false, None));
    assert_eq!(state.checker.calls(), calls + 1, "the worker is terminated");
    act(&mut state, CheckAction::Report(id, "complete\n1 1 1 1 1 1\n".into()));
    assert_eq!(state.checker.finding, None);
}

/// A worker holds its memory until it is terminated. A small worker is reused for the next hint.
#[test]
fn large_worker_is_terminated_after_its_search() {
    let report = |state, bytes| {
        let progress = paxoscope::check::SearchProgress { bytes, ..Default::default() };
        SearchReport { state, progress, ms: 9, coverage: None, sample: None, is_inaccurate: false }
            .write("")
            .into()
    };
    for (peak, is_ended) in [(1_u64 << 20, false), (100 << 20, true)] {
        let mut state = sandbox("attempt-2");
        act(&mut state, CheckAction::Begin { is_from_now: false });
        let (id, _) = state.checker.waiting().expect("a pending search");
        let calls = state.checker.calls();
        act(&mut state, CheckAction::Report(id, report(SearchState::Searching, peak)));
        assert_eq!(state.checker.calls(), calls, "the search is still running");
        // The search has freed its queue, but the memory has not returned to the browser.
        act(&mut state, CheckAction::Report(id, report(SearchState::Complete, 1)));
        assert!(!state.checker.is_searching() && state.finding().is_some());
        assert_eq!(state.checker.calls(), calls + u32::from(is_ended), "{peak}");
    }
}

#[test]
fn search_falls_back_to_the_page_thread_then_reports_failure() {
    let mut state = sandbox("attempt-2");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    act(&mut state, CheckAction::Lost);
    assert!(state.checker.is_here() && state.checker.is_searching());
    assert_eq!(state.problem, None);
    serve(&mut state, 100);
    assert!(state.finding().is_some());
    act(&mut state, CheckAction::Begin { is_from_now: false });
    act(&mut state, CheckAction::Lost);
    act(&mut state, CheckAction::Lost);
    assert_eq!(state.problem, Some(Problem::ToolsLost));
    assert!(!state.checker.is_searching());
}

#[test]
fn each_search_retries_the_worker() {
    let mut state = sandbox("attempt-2");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    act(&mut state, CheckAction::Lost);
    for end in [CheckAction::Cancel, CheckAction::Hint, CheckAction::Close] {
        let calls = state.checker.calls();
        act(&mut state, end);
        act(&mut state, CheckAction::Begin { is_from_now: false });
        assert!(!state.checker.is_here() && state.checker.calls() > calls);
        act(&mut state, CheckAction::Lost);
        assert!(state.checker.is_here() && state.checker.is_searching());
    }
}

/// "A value is eventually chosen" is refuted by a loop in which no value is chosen.
#[test]
fn temporal_assertion_is_refuted_by_a_loop() {
    let mut state = sandbox("synod");
    act(&mut state, CheckAction::Refute);
    serve(&mut state, 10_000);
    let view = state.finding().expect("a verdict");
    assert_eq!(view.title, "Livelock: after 6 steps, a loop of 10 steps");
    assert!(view.note.ends_with("No loop is shorter."), "{}", view.note);
    act(&mut state, CheckAction::Bound("depth", "9".into()));
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 10_000);
    assert!(!state.finding().expect("a verdict").note.contains("No loop is shorter"));
}

/// The note mentions rising ballots, false suspicions and the memory limit only where they apply.
#[test]
fn livelock_note_is_specific_to_the_protocol() {
    let ballots = "returns to the same state with higher ballots";
    let detectors = "failure detectors suspect servers that have not failed";
    for (key, setting, memory, present, absent) in [
        ("pmmc", ("acceptors", "1"), "256", [ballots, "No loop is shorter."], detectors),
        ("multi-paxos", ("clients", "1"), "256", [ballots, detectors], "memory"),
        ("multi-paxos", ("clients", "1"), "1", [detectors, "reached its memory limit"], "No loop is shorter"),
        (
            "attempt-1",
            ("servers", "S1 wants a; S2 wants b; S3 wants c"),
            "256",
            ["returns to the same state, so", ""],
            ballots,
        ),
    ] {
        let mut setup = Setup::usual(key).expect("a protocol");
        setup.cluster_mut().set(setting.0, setting.1).expect("a setting");
        let mut state = AppState::new(Progress::default());
        state.handle(Navigation::Go(Route::Sandbox(setup)));
        act(&mut state, CheckAction::Look("livelock".into()));
        act(&mut state, CheckAction::Bound("memory", memory.into()));
        act(&mut state, CheckAction::Begin { is_from_now: false });
        serve(&mut state, 10_000);
        let view = state.finding().expect("a verdict");
        assert!(view.title.starts_with("Livelock: after "), "{key}: {}", view.title);
        assert!(
            present.iter().all(|phrase| view.note.contains(phrase)) && !view.note.contains(absent),
            "{}",
            view.note
        );
    }
}

/// A fair loop contains no faults, so the crash bound does not limit the result.
#[test]
fn no_livelock_verdict_lists_only_depth_and_memory_bounds() {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(Route::Sandbox(Setup::Synod(Config::apart(1, 2, 0)))));
    act(&mut state, CheckAction::Look("livelock".into()));
    act(&mut state, CheckAction::Bound("crashes", "3".into()));
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 10_000);
    let view = state.finding().expect("a verdict");
    assert_eq!(view.title, "Complete: there is no livelock here");
    assert_eq!(view.within, "Within: maximum steps 100, memory (MB) 256.");
}

#[test]
fn invalid_bound_is_refused_and_the_old_value_stays() {
    let mut state = sandbox("attempt-2");
    for text in ["", "ten", "-1", "10", "1.5", "<b>9</b>"] {
        act(&mut state, CheckAction::Bound("crashes", text.into()));
        let message = state.problem.as_ref().expect(text).words();
        assert!(message.contains("up to 9"), "{message}");
        assert_eq!(state.checker.bounds.crashes, 0);
    }
    act(&mut state, CheckAction::Bound("crashes", "2".into()));
    assert_eq!((state.checker.bounds.crashes, &state.problem), (2, &None));
}

#[test]
fn counterexample_for_a_closed_run_opens_as_a_new_run() {
    let mut state = sandbox("attempt-2");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    state.handle(Navigation::Go(Route::Sandbox(default_cluster())));
    serve(&mut state, 1_000);
    let Page::Sandbox(sandbox) = &state.page else { panic!("the sandbox") };
    assert_eq!(sandbox.session.history.world().setup().key(), "attempt-2");
    assert_eq!((sandbox.session.history.line().len() - 1, sandbox.session.is_playing), (6, true));
    state.handle(Playback::Undo);
}

/// A search request carries a packed run, which must preserve the disabled rules.
#[test]
fn disabled_rule_is_disabled_in_the_search() {
    for experiment in Experiment::all() {
        let mut state = AppState::new(Progress::default());
        act(&mut state, CheckAction::Try(experiment.key));
        act(&mut state, CheckAction::Begin { is_from_now: false });
        let (_, request) = state.checker.waiting().expect("a pending search");
        let Some((_, Some(WorkerRequest::Check(check)))) = WorkerRequest::parse(&request) else {
            panic!("{request}")
        };
        let searched = parse_packed(check.run).expect("a run").setup;
        assert_eq!(Ok(&*searched), experiment.setup().as_ref(), "{}", experiment.key);
    }
}

/// Each unsafe experiment yields a violation, and the safe one yields none.
#[test]
fn experiment_verdict_follows_from_its_disabled_rule() {
    for (key, title) in [
        ("without-waiting", "Violated in 8 steps (shortest run)"),
        ("minority-quorums", "Violated in 10 steps (shortest run)"),
        ("without-promises", "Violated in 16 steps (shortest run)"),
        ("without-adopting", "Violated in 16 steps (shortest run)"),
        ("shared-numbers", "Violated in 16 steps (shortest run)"),
        ("shared-refused", "No violation found within these bounds"),
    ] {
        let mut state = AppState::new(Progress::default());
        act(&mut state, CheckAction::Try(key));
        act(&mut state, CheckAction::Begin { is_from_now: false });
        serve(&mut state, 10_000);
        assert_eq!(state.finding().expect("a verdict").title, title, "{key}");
    }
}

#[test]
fn experiment_sets_its_cluster_bounds_and_goal() {
    for experiment in Experiment::all() {
        let mut state = AppState::new(Progress::default());
        state.handle(CheckAction::Try(experiment.key));
        assert_eq!(state.problem, None, "{}", experiment.key);
        let session = state.session().expect("a run");
        let setup = experiment.setup().expect("a cluster");
        assert_eq!(**session.history.world().setup(), setup, "{}", experiment.key);
        assert!(state.checker.is_open);
        assert_eq!(state.checker.bounds, experiment.bounds(), "{}", experiment.key);
        let goal = experiment.goal().map_or_default(|goal| goal.write());
        assert_eq!(state.checker.goal, goal, "{}", experiment.key);
    }
}

#[test]
fn standard_check_opens_its_cluster_and_undo_restores_the_run_in_ci() {
    let mut state = sandbox("paxos");
    state.handle(Playback::Step);
    let before = state.session().expect("a run").run();
    state.handle(Request::StandardCheck);
    serve(&mut state, 10_000);
    let view = state.finding().expect("a verdict");
    assert!(
        view.note.contains(
            "not a proof.\nExhaustive part: Some runs chose a value for 1 slot. Some changed leader"
        ),
        "{}",
        view.note
    );
    assert_eq!(state.checker.bounds.timers, 2);
    state.handle(Playback::Undo);
    assert_eq!(state.session().expect("a run").run(), before);
    assert_eq!(state.checker.bounds.timers, 0);
}

#[test]
fn random_counterexample_opens_on_its_own_cluster_in_ci() {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(Route::Sandbox(crate::common::cases::setup(
        "multi-paxos&executed=overwritten",
    ))));
    act(&mut state, CheckAction::Open);
    let before = state.session().expect("a run").run();
    state.handle(Request::StandardCheck);
    serve(&mut state, 10_000);
    let view = state.finding().expect("a verdict");
    assert_eq!((view.is_found, view.can_play), (Some(true), true), "{view:?}");
    assert!(!view.title.contains("hortest") && view.note.contains("a shorter run may exist"), "{view:?}");
    assert!(
        state.session().expect("a run").history.world().setup().quorums().expect("quorums").voters.len() > 3
    );
    // The first undo removes the counterexample, and the second restores the cluster.
    state.handle(Playback::Undo);
    state.handle(Playback::Undo);
    assert_eq!(state.session().expect("a run").run(), before);
}

#[test]
fn overwritten_slot_is_found_from_the_experiments_opening_steps() {
    let mut state = AppState::new(Progress::default());
    act(&mut state, CheckAction::Try("overwritten-slot"));
    assert!(state.session().expect("a run").history.world().steps() > 20);
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 10_000);
    assert_eq!(state.finding().expect("a verdict").is_found, Some(true));
}

#[test]
fn standard_check_ignores_the_size_of_the_open_cluster() {
    let sampled = |query| paxoscope::check::Preset::of(&crate::common::cases::setup(query)).sampled;
    assert_eq!(sampled("multi-paxos"), sampled("multi-paxos&servers=5&clients=0"));
}

/// Moment ids depend on a run's other branches, so they mean nothing in the run that the counterexample opens in.
#[test]
fn counterexample_opens_separately_after_leaving_a_branched_run() {
    let mut state = sandbox("attempt-2");
    for action in vec![Request::Playback(Playback::Step); 12]
        .into_iter()
        .chain([Request::Jump(Jump::First), Request::Simulation(Simulation::Choose(2))])
    {
        state.handle(action);
    }
    act(&mut state, CheckAction::Begin { is_from_now: true });
    state.handle(Navigation::Arrive("#/sandbox?protocol=bank".into()));
    serve(&mut state, 10_000);
    let history = &state.session().expect("a run").history;
    assert_eq!((history.world().setup().key(), history.position()), ("attempt-2", 1));
    let finding = state.checker.finding.as_ref().expect("a finding");
    assert_eq!(finding.from, history.cursor());
    assert_eq!(finding.end.map(|(_, steps)| steps + 2), Some(history.line().len()));
}

#[test]
fn hint_that_arrives_after_leaving_the_challenge_is_ignored() {
    let mut state = AppState::new(Progress::default());
    act(&mut state, CheckAction::TakeUp("two-truths"));
    state.handle(Playback::Step);
    act(&mut state, CheckAction::Hint);
    state.handle(Navigation::Arrive("#/sandbox?protocol=bank".into()));
    serve(&mut state, 10_000);
    let session = state.session().expect("a run");
    assert_eq!((session.history.world().setup().key(), session.selection), ("bank", None));
}
