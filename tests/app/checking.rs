//! Checking in the page: what is asked of the tools, what they report, and what becomes of the run.

use paxoscope::app::{Action, AppState, CheckAction, Page, Problem, Progress};
use paxoscope::check::{EXPERIMENTS, LOG_EXPERIMENTS};
use paxoscope::protocol::Setup;
use paxoscope::protocol::synod::Config;
use paxoscope::share::{Route, default_cluster, parse_packed, write_packed};
use paxoscope::tools::{
    Begun, Reply, Report, SearchState, WorkerRequest, begin, parse_reply, parse_request, write_report,
};

fn sandbox(key: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(Route::Sandbox(Setup::usual(key).expect("a construction"))));
    state.reduce(Action::Check(CheckAction::Open));
    state
}

pub fn act(state: &mut AppState, action: CheckAction) {
    state.reduce(Action::Check(action));
}

/// Lets the tools do what is asked of them, in slices of so many worlds; how often they reported on the way.
pub fn serve(state: &mut AppState, slice: u32) -> usize {
    let (id, request) = state.checker.waiting().expect("a search is wanted");
    let Begun::Job(mut job) = begin(&request) else { panic!("a search takes a while") };
    let mut reports = 0;
    loop {
        let goes_on = job.advance(slice);
        let said = job.report(5);
        let Some(Reply::Progress(of, report) | Reply::Done(of, report)) = parse_reply(&said) else {
            panic!("{said}")
        };
        assert_eq!(of, id);
        act(state, CheckAction::Report(id, report.into()));
        if !goes_on {
            return reports;
        }
        reports += 1;
    }
}

#[test]
fn what_is_found_becomes_a_branch_and_plays() {
    let mut state = sandbox("attempt-2");
    state.reduce(Action::Step);
    let before = state.session().expect("a run").history.len();
    act(&mut state, CheckAction::Begin { is_from_now: false });
    assert!(state.checker.is_searching());
    assert!(serve(&mut state, 10) > 2);
    assert!(!state.checker.is_searching());
    let finding = state.checker.finding.clone().expect("a finding");
    assert!(matches!(finding.state, SearchState::Found(_)));
    let (end, steps) = finding.end.expect("it leads somewhere");
    assert_eq!(steps, 6);
    let session = state.session().expect("a run");
    assert!(session.is_playing && session.history.position() == 0);
    assert!(session.history.len() > before, "nothing is lost");
    let view = state.finding().expect("words");
    assert!(view.title.starts_with("Violated in 6 steps (shortest run)"), "{}", view.title);
    assert_eq!((view.is_found, view.can_play), (Some(true), true));
    // It stops where it ends, and plays once more when it is asked to.
    for _ in 0..2 {
        while state.session().expect("a run").is_playing {
            state.reduce(Action::Tick);
        }
        assert_eq!(state.session().expect("a run").history.cursor(), end);
        act(&mut state, CheckAction::Play);
    }
    let session = state.session().expect("a run");
    assert!(session.is_playing && session.history.position() == 0);
    assert_eq!(session.history.line().len() - 1, 6);
}

/// Whoever stands where it is broken already is shown nothing more, and no run goes on by itself from there.
#[test]
fn what_is_there_already_does_not_play() {
    let mut state = sandbox("attempt-2");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 1_000);
    while state.session().expect("a run").is_playing {
        state.reduce(Action::Tick);
    }
    act(&mut state, CheckAction::Begin { is_from_now: true });
    serve(&mut state, 1_000);
    assert_eq!(state.checker.finding.as_ref().and_then(|finding| finding.end).map(|end| end.1), Some(0));
    assert!(!state.session().expect("a run").is_playing);
}

/// Otherwise the run would hold the same steps twice, and nobody could read it again.
#[test]
fn what_is_found_twice_is_there_once() {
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
fn it_goes_on_from_the_moment_that_is_looked_at() {
    let mut state = sandbox("attempt-2");
    state.reduce(Action::Step);
    act(&mut state, CheckAction::Begin { is_from_now: true });
    let at = state.session().expect("a run").history.cursor();
    serve(&mut state, 1_000);
    let finding = state.checker.finding.clone().expect("a finding");
    assert_eq!(finding.from, at);
    assert_eq!(finding.end.map(|(_, steps)| steps), Some(5));
}

#[test]
fn a_verdict_says_what_it_stands_on() {
    let mut state = sandbox("paxos");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 50);
    let view = state.finding().expect("words");
    assert!(view.title.starts_with("No violation found"), "{}", view.title);
    assert!(view.within.contains("proposals per node 1"), "{}", view.within);
    assert!(view.note.contains("64-bit"));
    assert_eq!(view.figures[0].0, "4");
    assert!(view.note.starts_with("Warning: no run chose a value."), "{}", view.note);
    act(&mut state, CheckAction::Bound("depth", "1".into()));
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 50);
    let view = state.finding().expect("words");
    assert!(view.title.starts_with("Stopped"), "{}", view.title);
}

#[test]
fn a_search_is_cancelled_and_its_late_words_are_not_heard() {
    let mut state = sandbox("attempt-2");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    let (id, _) = state.checker.waiting().expect("a search is wanted");
    let calls = state.checker.calls();
    act(&mut state, CheckAction::Cancel);
    assert_eq!((state.checker.is_searching(), state.checker.waiting()), (false, None));
    assert_eq!(state.checker.calls(), calls + 1, "the worker is ended");
    act(&mut state, CheckAction::Report(id, "complete\n1 1 1 1 1 1\n".into()));
    assert_eq!(state.checker.finding, None);
}

/// What a worker has taken it holds until it is ended; a small one is there for the next hint.
#[test]
fn a_worker_that_has_become_large_ends_with_its_search() {
    let report = |state, bytes| {
        let progress = paxoscope::check::Progress { bytes, ..Default::default() };
        write_report(&Report { state, progress, ms: 9, run: "" }).into()
    };
    for (most, is_ended) in [(1_u64 << 20, false), (100 << 20, true)] {
        let mut state = sandbox("attempt-2");
        act(&mut state, CheckAction::Begin { is_from_now: false });
        let (id, _) = state.checker.waiting().expect("a search is wanted");
        let calls = state.checker.calls();
        act(&mut state, CheckAction::Report(id, report(SearchState::Searching, most)));
        assert_eq!(state.checker.calls(), calls, "it is still searching");
        // What it was still to look at it needs no more, but the browser has not got it back.
        act(&mut state, CheckAction::Report(id, report(SearchState::Complete, 1)));
        assert!(!state.checker.is_searching() && state.finding().is_some());
        assert_eq!(state.checker.calls(), calls + u32::from(is_ended), "{most}");
    }
}

#[test]
fn without_a_worker_it_goes_on_here_and_without_the_module_it_says_so() {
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
fn each_search_tries_a_worker_again() {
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

/// Something is chosen in the end: a press finds the loop in which nothing ever is.
#[test]
fn a_temporal_assertion_is_refuted_by_a_loop() {
    let mut state = sandbox("synod");
    act(&mut state, CheckAction::Refute);
    serve(&mut state, 10_000);
    let view = state.finding().expect("words");
    assert_eq!(view.title, "Livelock: after 6 steps, a loop of 10 steps");
    assert!(view.note.ends_with("No loop is shorter."), "{}", view.note);
    act(&mut state, CheckAction::Bound("depth", "9".into()));
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 10_000);
    assert!(!state.finding().expect("words").note.contains("No loop is shorter"));
}

/// Numbers that become higher, failure detectors that err, memory that did not do: each is said where it is so.
#[test]
fn what_a_loop_means_is_said_of_the_construction_in_which_it_is() {
    let numbers = "returns to the same state with higher ballots";
    let detectors = "failure detectors suspect servers that have not failed";
    for (key, setting, memory, said, unsaid) in [
        ("pmmc", ("acceptors", "1"), "256", [numbers, "No loop is shorter."], detectors),
        ("multi-paxos", ("clients", "1"), "256", [numbers, detectors], "memory"),
        ("multi-paxos", ("clients", "1"), "1", [detectors, "reached its memory limit"], "No loop is shorter"),
        (
            "attempt-1",
            ("servers", "S1 wants a; S2 wants b; S3 wants c"),
            "256",
            ["returns to the same state, so", ""],
            numbers,
        ),
    ] {
        let mut setup = Setup::usual(key).expect("a construction");
        setup.cluster_mut().set(setting.0, setting.1).expect("a setting");
        let mut state = AppState::new(Progress::default());
        state.reduce(Action::Go(Route::Sandbox(setup)));
        act(&mut state, CheckAction::Look("livelock".into()));
        act(&mut state, CheckAction::Bound("memory", memory.into()));
        act(&mut state, CheckAction::Begin { is_from_now: false });
        serve(&mut state, 10_000);
        let view = state.finding().expect("words");
        assert!(view.title.starts_with("Livelock: after "), "{key}: {}", view.title);
        assert!(
            said.iter().all(|words| view.note.contains(words)) && !view.note.contains(unsaid),
            "{}",
            view.note
        );
    }
}

/// Nothing fails in a fair loop, so crashes are nothing within which there is none.
#[test]
fn that_there_is_no_livelock_is_said_within_depth_and_memory_only() {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(Route::Sandbox(Setup::Synod(Config::apart(1, 2, 0)))));
    act(&mut state, CheckAction::Look("livelock".into()));
    act(&mut state, CheckAction::Bound("crashes", "3".into()));
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 10_000);
    let view = state.finding().expect("words");
    assert_eq!(view.title, "Complete: there is no livelock here");
    assert_eq!(view.within, "Within: maximum steps 100, memory (MB) 256.");
}

#[test]
fn a_bad_bound_is_refused_and_the_old_one_stays() {
    let mut state = sandbox("attempt-2");
    for text in ["", "ten", "-1", "10", "1.5", "<b>9</b>"] {
        act(&mut state, CheckAction::Bound("crashes", text.into()));
        let Some(Problem::Refused(words)) = &state.problem else { panic!("{text}") };
        assert!(words.contains("up to 9"), "{words}");
        assert_eq!(state.checker.bounds.crashes, 0);
    }
    act(&mut state, CheckAction::Bound("crashes", "2".into()));
    assert_eq!((state.checker.bounds.crashes, &state.problem), (2, &None));
}

#[test]
fn what_is_found_for_a_run_that_was_left_is_opened_as_a_run_of_its_own() {
    let mut state = sandbox("attempt-2");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    state.reduce(Action::Go(Route::Sandbox(default_cluster())));
    serve(&mut state, 1_000);
    let Page::Sandbox(sandbox) = &state.page else { panic!("the sandbox") };
    assert_eq!(sandbox.session.history.world().setup().key(), "attempt-2");
    assert_eq!((sandbox.session.history.line().len() - 1, sandbox.session.is_playing), (6, true));
    state.reduce(Action::Undo);
}

/// A search goes to the tools as a packed run: what is switched off there must be off in it, too.
#[test]
fn a_rule_that_is_switched_off_is_off_in_the_search() {
    for experiment in EXPERIMENTS.iter().chain(&LOG_EXPERIMENTS) {
        let mut state = AppState::new(Progress::default());
        act(&mut state, CheckAction::Try(experiment.key));
        act(&mut state, CheckAction::Begin { is_from_now: false });
        let (_, request) = state.checker.waiting().expect("a search is wanted");
        let Some((_, Some(WorkerRequest::Check(check)))) = parse_request(&request) else {
            panic!("{request}")
        };
        let searched = parse_packed(check.run).expect("a run").setup;
        assert_eq!(Ok(&*searched), experiment.setup().as_ref(), "{}", experiment.key);
    }
}

/// With the rule that is off there it goes wrong, and without any it does not.
#[test]
fn what_the_page_finds_comes_of_the_rule_that_is_switched_off() {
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
        assert_eq!(state.finding().expect("words").title, title, "{key}");
    }
}

/// Every experiment on the page sets up its cluster and the search that shows what comes of it.
#[test]
fn an_experiment_is_one_click_from_its_search() {
    for experiment in EXPERIMENTS.iter().chain(&LOG_EXPERIMENTS) {
        let mut state = AppState::new(Progress::default());
        state.reduce(Action::Check(CheckAction::Try(experiment.key)));
        assert_eq!(state.problem, None, "{}", experiment.key);
        let session = state.session().expect("a run");
        let setup = experiment.setup().expect("a cluster");
        assert_eq!(**session.history.world().setup(), setup, "{}", experiment.key);
        assert!(state.checker.is_open);
        assert_eq!(state.checker.bounds, experiment.bounds(), "{}", experiment.key);
        let goal = experiment.goal().map(|goal| goal.write()).unwrap_or_default();
        assert_eq!(state.checker.goal, goal, "{}", experiment.key);
    }
}

#[test]
fn the_standard_check_opens_its_cluster_and_undo_returns() {
    let mut state = sandbox("paxos");
    state.reduce(Action::Step);
    let before = state.session().expect("a run").run();
    state.apply(paxoscope::app::Intent::CheckPreset);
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
    state.reduce(Action::Undo);
    assert_eq!(state.session().expect("a run").run(), before);
    assert_eq!(state.checker.bounds.timers, 0);
}

#[test]
fn a_random_counterexample_opens_on_its_own_cluster() {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(Route::Sandbox(crate::common::cases::setup("multi-paxos&executed=overwritten"))));
    act(&mut state, CheckAction::Open);
    let before = state.session().expect("a run").run();
    state.apply(paxoscope::app::Intent::CheckPreset);
    serve(&mut state, 10_000);
    let view = state.finding().expect("a verdict");
    assert_eq!((view.is_found, view.can_play), (Some(true), true), "{view:?}");
    assert!(!view.title.contains("hortest") && view.note.contains("a shorter run may exist"), "{view:?}");
    assert!(
        state.session().expect("a run").history.world().setup().quorums().expect("quorums").voters.len() > 3
    );
    // The first undo takes back the counterexample, and the second the cluster.
    state.reduce(Action::Undo);
    state.reduce(Action::Undo);
    assert_eq!(state.session().expect("a run").run(), before);
}

#[test]
fn the_overwritten_slot_is_found_from_its_opening() {
    let mut state = AppState::new(Progress::default());
    act(&mut state, CheckAction::Try("overwritten-slot"));
    assert!(state.session().expect("a run").history.world().steps() > 20);
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 10_000);
    assert_eq!(state.finding().expect("a verdict").is_found, Some(true));
}

#[test]
fn the_standard_check_does_not_depend_on_the_size_of_the_open_cluster() {
    let sampled = |query| paxoscope::check::Preset::of(&crate::common::cases::setup(query)).sampled;
    assert_eq!(sampled("multi-paxos"), sampled("multi-paxos&servers=5&clients=0"));
}
