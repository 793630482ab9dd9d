//! Worker requests: sending them, applying the responses, and recovering from failures.

use app::{
    AppState, DialogKind, ExportFormat, Jump, Navigation, Page, Playback, Problem, Progress, Request, Route,
    RunsAction, Section, Simulation, ToolsAction, Transfer, ViewChange, first_sandbox, merge_changed,
};
use paxoscope::check::spec::TlcFile;
use paxoscope::picture::{Form, Motif, Subject, Theme, Wanted, export_grid};
use paxoscope::share::write_file;
use paxoscope::sim::MomentId;
use std::rc::Rc;
use tools::{Reply, answer, parse_reply};

/// Returns a sandbox after two steps.
fn sandbox() -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(first_sandbox()));
    state.handle(Simulation::Choose(1));
    state.handle(Playback::Step);
    state
}

fn tools(state: &mut AppState, action: ToolsAction) {
    state.handle(action);
}

fn export(state: &mut AppState, format: ExportFormat) {
    tools(state, ToolsAction::Take(format, Rc::from("Two proposers")));
}

/// Answers all pending requests, as the worker would. Returns their number.
pub(super) fn work(state: &mut AppState) -> usize {
    let waiting = state.requests.waiting().to_vec();
    for request in &waiting {
        let reply = answer(&request.request).expect("an answer");
        let (id, result) = match parse_reply(&reply) {
            Some(Reply::Done(id, text)) => (id, Ok(Rc::from(text))),
            Some(Reply::Failed(id, message)) => (id, Err(Rc::from(message))),
            other => panic!("{other:?}"),
        };
        assert_eq!(id, request.id);
        tools(state, ToolsAction::Reply(id, result));
    }
    waiting.len()
}

fn position(state: &AppState) -> (usize, MomentId) {
    let history = &state.session().expect("a run").history;
    (history.len(), history.cursor())
}

#[test]
fn qr_code_is_requested_once_and_matches_its_link() {
    let mut state = sandbox();
    let (link, other): (Rc<str>, Rc<str>) = (Rc::from("https://x.example/#/run/1"), Rc::from("another"));
    tools(&mut state, ToolsAction::Code(Rc::clone(&link)));
    tools(&mut state, ToolsAction::Code(Rc::clone(&link)));
    assert_eq!(state.requests.words().as_deref(), Some("Generating the QR code…"));
    assert!(state.requests.code(&link).is_none());
    assert_eq!(work(&mut state), 1);
    assert!(state.requests.code(&link).is_some() && state.requests.code(&other).is_none());
    assert_eq!(state.requests.words(), None);
    tools(&mut state, ToolsAction::Code(link));
    assert_eq!(work(&mut state), 0, "the code is cached");
    // If the link changes before its code is generated, only the new code is requested.
    tools(&mut state, ToolsAction::Code(Rc::from("third")));
    tools(&mut state, ToolsAction::Code(Rc::clone(&other)));
    assert_eq!(work(&mut state), 1);
    assert!(state.requests.code(&other).is_some());
}

#[test]
fn exports_are_prepared_and_offered_once() {
    let mut state = sandbox();
    let before = position(&state);
    let wanted = Wanted { motif: Motif::Stage(1), form: Form::Svg, theme: Theme::Light };
    let formats = [
        (ExportFormat::Run, "two-proposers.json", "{\n  \"paxoscope\": 1,"),
        (ExportFormat::Itf, "two-proposers.itf.json", "{"),
        (ExportFormat::ShiViz, "two-proposers.log", "(?<host>"),
        (ExportFormat::Events, "two-proposers.events.json", "{"),
        (
            ExportFormat::Tlc(TlcFile::Specification),
            "Paxos.tla",
            "------------------------------- MODULE Paxos",
        ),
        (ExportFormat::Tlc(TlcFile::Model), "MC.tla", "---- MODULE MC ----\nEXTENDS Paxos, TLC\n"),
        (ExportFormat::Tlc(TlcFile::Configuration), "MC.cfg", "SPECIFICATION Spec\n"),
        (ExportFormat::Picture(wanted), "two-proposers.svg", "<svg"),
        (ExportFormat::Png(wanted), "two-proposers.png", "<svg"),
        (ExportFormat::Picture(Wanted { form: Form::Mermaid, ..wanted }), "two-proposers.mmd", ""),
    ];
    for (format, ..) in formats {
        export(&mut state, format);
    }
    assert_eq!(state.requests.words().as_deref(), Some("Preparing “two-proposers.mmd”…"));
    assert_eq!(work(&mut state), formats.len());
    assert_eq!(state.requests.finished().len(), formats.len());
    for (finished, (format, name, start)) in state.requests.finished().iter().zip(formats) {
        assert_eq!((finished.format, finished.name.as_str()), (Some(format), name));
        assert!(finished.text.starts_with(start), "{name}: {}", finished.text);
    }
    let session = state.session().expect("a run");
    assert_eq!(*state.requests.finished()[0].text, *write_file(&session.run()));
    let second = state.requests.finished()[1].id;
    tools(&mut state, ToolsAction::Offered(second));
    assert_eq!(state.requests.finished().len(), formats.len() - 2);
    assert_eq!((position(&state), state.problem.clone()), (before, None));
}

#[test]
fn imported_run_opens_and_undo_restores_the_previous_run() {
    let mut state = sandbox();
    export(&mut state, ExportFormat::Run);
    work(&mut state);
    let file = Rc::clone(&state.requests.finished()[0].text);
    let exported = position(&state);
    state.handle(Playback::Step);
    state.handle(Playback::Step);
    let before = position(&state);
    state.handle(ViewChange::ToggleDialog(DialogKind::Share));
    state.handle(Transfer::Import(file));
    assert_eq!(position(&state), before, "nothing changes until the file is read");
    assert_eq!(state.requests.words().as_deref(), Some("Reading the file…"));
    work(&mut state);
    assert_eq!((position(&state), state.dialog, state.problem.clone()), (exported, None, None));
    state.handle(Playback::Undo);
    assert_eq!(position(&state), before);
}

#[test]
fn invalid_file_is_reported_and_the_run_stays() {
    let mut state = sandbox();
    let before = position(&state);
    state.handle(Transfer::Import(Rc::from("<html>")));
    work(&mut state);
    let problem = state.problem.clone().expect("a problem");
    assert!(
        matches!(problem, Problem::Refused(_)) && problem.words().starts_with("The file is not valid JSON")
    );
    assert!(!problem.can_be_tried_again());
    assert_eq!(position(&state), before);
    state.handle(ViewChange::Close);
    assert_eq!(state.problem, None);
}

#[test]
fn lost_worker_is_reported_and_can_be_retried() {
    let mut state = sandbox();
    let before = position(&state);
    export(&mut state, ExportFormat::Itf);
    tools(&mut state, ToolsAction::Lost);
    let problem = state.problem.clone().expect("a problem");
    assert_eq!(problem, Problem::ToolsLost);
    assert!(problem.can_be_tried_again() && problem.words().contains("has stopped"));
    assert_eq!((position(&state), work(&mut state), state.requests.words()), (before, 0, None));
    // Moving the pointer does not dismiss the problem.
    state.handle(ViewChange::Highlight(None));
    let calls = state.requests.calls();
    tools(&mut state, ToolsAction::Again);
    assert_eq!((state.problem.clone(), state.requests.calls()), (None, calls + 1));
    assert_eq!(work(&mut state), 1, "the request is sent again");
    assert_eq!(state.requests.finished().len(), 1);
}

#[test]
fn continuing_after_a_lost_worker_discards_its_requests() {
    for next_action in [Request::View(ViewChange::Close), Request::Playback(Playback::Step)] {
        let mut state = sandbox();
        state.handle(Transfer::Import(Rc::from("#/run/1Hmee6YOAAA")));
        tools(&mut state, ToolsAction::Lost);
        state.handle(next_action);
        assert_eq!(state.problem, None);
        let calls = state.requests.calls();
        export(&mut state, ExportFormat::Itf);
        assert_eq!(state.requests.calls(), calls + 1, "a new request restarts the worker");
        assert_eq!(work(&mut state), 1, "the import is discarded");
    }
    // An export that is repeated while the problem is shown runs once. The QR code is still visible, so its request is
    // kept.
    let mut state = sandbox();
    tools(&mut state, ToolsAction::Code(Rc::from("link")));
    export(&mut state, ExportFormat::Itf);
    tools(&mut state, ToolsAction::Lost);
    export(&mut state, ExportFormat::Itf);
    assert_eq!((work(&mut state), state.requests.finished().len()), (2, 1));
}

#[test]
fn worker_of_another_build_is_rejected() {
    let mut state = sandbox();
    export(&mut state, ExportFormat::Itf);
    tools(&mut state, ToolsAction::Other);
    let problem = state.problem.clone().expect("a problem");
    assert!(problem == Problem::OtherTools && problem.words().contains("Reload"));
    // A reply to no pending request changes nothing.
    tools(&mut state, ToolsAction::Reply(1, Ok(Rc::from("text"))));
    tools(&mut state, ToolsAction::Reply(99, Ok(Rc::from("text"))));
    assert!(state.requests.finished().is_empty());
    state.handle(Transfer::Import(Rc::from("x")));
    let id = state.requests.waiting()[0].id;
    tools(&mut state, ToolsAction::Reply(id, Ok(Rc::from("no run"))));
    assert_eq!(state.problem, Some(Problem::OtherTools));
}

/// The file already holds the run, and storing it would displace the user's own run of that cluster.
#[test]
fn unmodified_imported_run_is_not_stored() {
    let mut friend = sandbox();
    friend.handle(Playback::Step);
    let start = friend.session().expect("a run").history.line()[0];
    friend.handle(RunsAction::Name(start, "before all".to_owned()));
    let file: Rc<str> = write_file(&friend.session().expect("a run").run()).into();
    let own = sandbox();
    let (stored, at_own) = (own.to_save(), position(&own));
    let at_home = AppState::new(Progress::default());
    for (mut state, expected) in [(own, stored), (at_home, None)] {
        state.handle(Transfer::Import(Rc::clone(&file)));
        work(&mut state);
        assert_eq!(position(&state), position(&friend));
        state.handle(Jump::Back);
        assert_eq!(state.to_save(), expected);
        let mut renamed = state.clone();
        renamed.handle(RunsAction::Name(start, "at first".to_owned()));
        state.handle(Simulation::Choose(1));
        for state in [renamed, state] {
            let mut later = AppState::new(Progress::default());
            later.take_up(&state.to_save().expect("a modified run is stored"));
            later.handle(Navigation::Go(first_sandbox()));
            assert!(position(&later) == position(&state) && position(&later) != at_own);
        }
    }
}

/// The imported file has the same cluster as the user's own run.
#[test]
fn continuing_an_imported_run_keeps_the_users_own_run() {
    let file: Rc<str> = write_file(&sandbox().session().expect("a run").run()).into();
    for goes_home in [false, true] {
        let mut state = sandbox();
        let here = state.session().expect("a run").history.cursor();
        state.handle(RunsAction::Name(here, "mine".to_owned()));
        if goes_home {
            state.handle(Navigation::Go(Route::HOME));
        }
        state.handle(Transfer::Import(Rc::clone(&file)));
        work(&mut state);
        state.handle(Playback::Step);
        let mut later = AppState::new(Progress::default());
        later.take_up(&state.to_save().expect("two runs"));
        later.handle(Navigation::Go(first_sandbox()));
        assert_eq!(later.session().expect("a run").history.names().next(), Some((here, "mine")));
        // The same tab also shows the user's run after navigating back.
        state.handle(Navigation::Go(Route::HOME));
        state.handle(Navigation::Go(first_sandbox()));
        assert_eq!(state.session().expect("a run").history.names().next(), Some((here, "mine")));
    }
}

/// Earlier versions of the page stored runs in the file format.
#[test]
fn run_stored_by_an_earlier_version_is_restored() {
    let before = sandbox();
    let session = before.session().expect("a run");
    let saved = format!("{}\n{}", first_sandbox(), write_file(&session.run()));
    let mut state = AppState::new(Progress::default());
    state.take_up(&saved);
    assert_eq!((state.kept.latest_run(), state.requests.words()), (None, None));
    assert_eq!(work(&mut state), 1);
    assert_eq!(state.kept.latest_run().map(|(_, steps)| steps), Some(2));
    state.handle(Navigation::Go(first_sandbox()));
    assert_eq!(position(&state), position(&before));
    // The run is stored again in packed form, beside later runs, even if it is never opened.
    let mut state = AppState::new(Progress::default());
    state.take_up(&saved);
    work(&mut state);
    state.handle(Navigation::Go("#/sandbox?acceptors=5".parse::<Route>().expect("a cluster")));
    state.handle(Simulation::Choose(1));
    let stored = merge_changed(&state.to_save().expect("two runs"), "", &saved);
    let mut later = AppState::new(Progress::default());
    later.take_up(&stored);
    later.handle(Navigation::Go(first_sandbox()));
    assert_eq!(position(&later), position(&before));
    // If the worker fails or the run is unreadable, the visit starts normally.
    for fails in [true, false] {
        let mut state = AppState::new(Progress::default());
        state.take_up("#/sandbox\n{}");
        if fails {
            tools(&mut state, ToolsAction::Lost);
        } else {
            work(&mut state);
        }
        assert!(state.problem.is_none() && matches!(state.page, Page::Section(Section::Front)));
    }
}

#[test]
fn export_without_a_run_does_nothing() {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(Route::HOME));
    export(&mut state, ExportFormat::Run);
    assert_eq!(work(&mut state), 0);
}

#[test]
fn worker_exports_the_grid_at_the_current_step() {
    let mut state = sandbox();
    state.handle(Playback::Step);
    state.handle(Jump::Back);
    let wanted = Wanted { motif: Motif::Stage(0), form: Form::Svg, theme: Theme::Light };
    state.handle(Transfer::ExportGrid(ExportFormat::Picture(wanted), Rc::from("T")));
    assert_eq!(work(&mut state), 1);
    let session = state.session().expect("a run");
    let subject =
        Subject { history: &session.history, terms: session.terms, lanes: &session.lanes, title: "T" };
    let at = |step| export_grid(subject, step, Form::Svg, Theme::Light).expect("a grid");
    assert_ne!(at(2), at(3));
    assert_eq!(*state.requests.finished()[0].text, *at(2));
}
