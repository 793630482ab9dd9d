//! Worker requests: sending them, applying the responses, and recovering from failures.

use paxoscope::app::{
    Action, AppState, DialogKind, ExportFormat, Page, Problem, Progress, RunsAction, ToolsAction,
    first_sandbox, merge_runs,
};
use paxoscope::check::spec::TlcFile;
use paxoscope::picture::{Form, Motif, Theme, Wanted};
use paxoscope::share::{Route, parse_route, write_file, write_route};
use paxoscope::sim::MomentId;
use paxoscope::tools::{Reply, answer, parse_reply};
use std::rc::Rc;

/// A sandbox after two steps.
fn sandbox() -> AppState {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(first_sandbox()));
    state.reduce(Action::Choose(1));
    state.reduce(Action::Step);
    state
}

fn tools(state: &mut AppState, action: ToolsAction) {
    state.reduce(Action::Tools(action));
}

fn take(state: &mut AppState, parcel: ExportFormat) {
    tools(state, ToolsAction::Take(parcel, Rc::from("Two proposers")));
}

/// The worker, without a browser: everything that waits is answered. How many errands there were.
fn work(state: &mut AppState) -> usize {
    let waiting = state.errands.waiting().to_vec();
    for request in &waiting {
        let reply = answer(&request.request).expect("an answer");
        let (id, said) = match parse_reply(&reply) {
            Some(Reply::Done(id, text)) => (id, Ok(Rc::from(text))),
            Some(Reply::Failed(id, words)) => (id, Err(Rc::from(words))),
            other => panic!("{other:?}"),
        };
        assert_eq!(id, request.id);
        tools(state, ToolsAction::Reply(id, said));
    }
    waiting.len()
}

fn place(state: &AppState) -> (usize, MomentId) {
    let history = &state.session().expect("a run").history;
    (history.len(), history.cursor())
}

#[test]
fn a_code_is_asked_for_once_and_is_that_of_its_link() {
    let mut state = sandbox();
    let (link, other): (Rc<str>, Rc<str>) = (Rc::from("https://x.example/#/run/1"), Rc::from("another"));
    tools(&mut state, ToolsAction::Code(Rc::clone(&link)));
    tools(&mut state, ToolsAction::Code(Rc::clone(&link)));
    assert_eq!(state.errands.words().as_deref(), Some("Generating the QR code…"));
    assert!(state.errands.code(&link).is_none());
    assert_eq!(work(&mut state), 1);
    assert!(state.errands.code(&link).is_some() && state.errands.code(&other).is_none());
    assert_eq!(state.errands.words(), None);
    tools(&mut state, ToolsAction::Code(link));
    assert_eq!(work(&mut state), 0, "it is here already");
    // The link has changed before its code was drawn: only the new one is wanted.
    tools(&mut state, ToolsAction::Code(Rc::from("third")));
    tools(&mut state, ToolsAction::Code(Rc::clone(&other)));
    assert_eq!(work(&mut state), 1);
    assert!(state.errands.code(&other).is_some());
}

#[test]
fn files_are_prepared_and_given_away_once() {
    let mut state = sandbox();
    let before = place(&state);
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
    for (parcel, ..) in formats {
        take(&mut state, parcel);
    }
    assert_eq!(state.errands.words().as_deref(), Some("Preparing “two-proposers.mmd”…"));
    assert_eq!(work(&mut state), formats.len());
    assert_eq!(state.errands.finished().len(), formats.len());
    for (finished, (parcel, name, start)) in state.errands.finished().iter().zip(formats) {
        assert_eq!((finished.parcel, finished.name.as_str()), (parcel, name));
        assert!(finished.text.starts_with(start), "{name}: {}", finished.text);
    }
    let session = state.session().expect("a run");
    assert_eq!(*state.errands.finished()[0].text, *write_file(&session.run()));
    let second = state.errands.finished()[1].id;
    tools(&mut state, ToolsAction::Offered(second));
    assert_eq!(state.errands.finished().len(), formats.len() - 2);
    assert_eq!((place(&state), state.problem.clone()), (before, None));
}

#[test]
fn a_run_that_is_brought_is_opened_and_undo_brings_back_the_one_before() {
    let mut state = sandbox();
    take(&mut state, ExportFormat::Run);
    work(&mut state);
    let file = Rc::clone(&state.errands.finished()[0].text);
    let kept = place(&state);
    state.reduce(Action::Step);
    state.reduce(Action::Step);
    let before = place(&state);
    state.reduce(Action::Toggle(DialogKind::Share));
    state.reduce(Action::OpenText(file));
    assert_eq!(place(&state), before, "nothing changes until it is read");
    assert_eq!(state.errands.words().as_deref(), Some("Reading the file…"));
    work(&mut state);
    assert_eq!((place(&state), state.sheet, state.problem.clone()), (kept, None, None));
    state.reduce(Action::Undo);
    assert_eq!(place(&state), before);
}

#[test]
fn what_is_no_run_is_refused_in_a_sentence_and_the_run_stays() {
    let mut state = sandbox();
    let before = place(&state);
    state.reduce(Action::OpenText(Rc::from("<html>")));
    work(&mut state);
    let problem = state.problem.clone().expect("it is refused");
    assert!(
        matches!(problem, Problem::Refused(_)) && problem.words().starts_with("The file is not valid JSON")
    );
    assert!(!problem.can_be_tried_again());
    assert_eq!(place(&state), before);
    state.reduce(Action::Close);
    assert_eq!(state.problem, None);
}

#[test]
fn the_loss_of_the_tools_is_said_and_they_can_be_called_again() {
    let mut state = sandbox();
    let before = place(&state);
    take(&mut state, ExportFormat::Itf);
    tools(&mut state, ToolsAction::Lost);
    let problem = state.problem.clone().expect("it is said");
    assert_eq!(problem, Problem::ToolsLost);
    assert!(problem.can_be_tried_again() && problem.words().contains("has stopped"));
    assert_eq!((place(&state), work(&mut state), state.errands.words()), (before, 0, None));
    // Neither a pointer that moves nor the clock puts it aside.
    state.reduce(Action::Highlight(None));
    let calls = state.errands.calls();
    tools(&mut state, ToolsAction::Again);
    assert_eq!((state.problem.clone(), state.errands.calls()), (None, calls + 1));
    assert_eq!(work(&mut state), 1, "what was wanted still is");
    assert_eq!(state.errands.finished().len(), 1);
}

#[test]
fn whoever_goes_on_without_the_tools_is_not_surprised_later() {
    for goes_on in [Action::Close, Action::Step] {
        let mut state = sandbox();
        state.reduce(Action::OpenText(Rc::from("#/run/1Hmee6YOAAA")));
        tools(&mut state, ToolsAction::Lost);
        state.reduce(goes_on);
        assert_eq!(state.problem, None);
        let calls = state.errands.calls();
        take(&mut state, ExportFormat::Itf);
        assert_eq!(state.errands.calls(), calls + 1, "asking for anything calls them again");
        assert_eq!(work(&mut state), 1, "the run that was brought is not opened any more");
    }
    // Asked for again while the loss is said, it is done once; the code beside the link is still in sight.
    let mut state = sandbox();
    tools(&mut state, ToolsAction::Code(Rc::from("link")));
    take(&mut state, ExportFormat::Itf);
    tools(&mut state, ToolsAction::Lost);
    take(&mut state, ExportFormat::Itf);
    assert_eq!((work(&mut state), state.errands.finished().len()), (2, 1));
}

#[test]
fn tools_of_another_build_are_not_believed() {
    let mut state = sandbox();
    take(&mut state, ExportFormat::Itf);
    tools(&mut state, ToolsAction::Other);
    let problem = state.problem.clone().expect("it is said");
    assert!(problem == Problem::OtherTools && problem.words().contains("Reload"));
    // An answer that nobody waits for changes nothing.
    tools(&mut state, ToolsAction::Reply(1, Ok(Rc::from("text"))));
    tools(&mut state, ToolsAction::Reply(99, Ok(Rc::from("text"))));
    assert!(state.errands.finished().is_empty());
    state.reduce(Action::OpenText(Rc::from("x")));
    let id = state.errands.waiting()[0].id;
    tools(&mut state, ToolsAction::Reply(id, Ok(Rc::from("no run"))));
    assert_eq!(state.problem, Some(Problem::OtherTools));
}

/// The file has it already, and the browser keeps one run for each cluster: that is one's own.
#[test]
fn a_file_that_is_only_looked_at_is_not_kept() {
    let mut friend = sandbox();
    friend.reduce(Action::Step);
    let start = friend.session().expect("a run").history.line()[0];
    friend.reduce(Action::Runs(RunsAction::Name(start, "before all".to_owned())));
    let file: Rc<str> = write_file(&friend.session().expect("a run").run()).into();
    let own = sandbox();
    let (kept, at_own) = (own.to_save(), place(&own));
    let at_home = AppState::new(Progress::default());
    for (mut state, otherwise) in [(own, kept), (at_home, None)] {
        state.reduce(Action::OpenText(Rc::clone(&file)));
        work(&mut state);
        assert_eq!(place(&state), place(&friend));
        state.reduce(Action::Back);
        assert_eq!(state.to_save(), otherwise);
        let mut renamed = state.clone();
        renamed.reduce(Action::Runs(RunsAction::Name(start, "at first".to_owned())));
        state.reduce(Action::Choose(1));
        for state in [renamed, state] {
            let mut later = AppState::new(Progress::default());
            later.take_up(&state.to_save().expect("now it is a run of one's own"));
            later.reduce(Action::Go(first_sandbox()));
            assert!(place(&later) == place(&state) && place(&later) != at_own);
        }
    }
}

/// Somebody's file, of the same cluster as one's own run.
#[test]
fn a_file_that_was_gone_on_with_costs_nobody_their_own_run() {
    let file: Rc<str> = write_file(&sandbox().session().expect("a run").run()).into();
    for goes_home in [false, true] {
        let mut state = sandbox();
        let here = state.session().expect("a run").history.cursor();
        state.reduce(Action::Runs(RunsAction::Name(here, "mine".to_owned())));
        if goes_home {
            state.reduce(Action::Go(Route::Home));
        }
        state.reduce(Action::OpenText(Rc::clone(&file)));
        work(&mut state);
        state.reduce(Action::Step);
        let mut later = AppState::new(Progress::default());
        later.take_up(&state.to_save().expect("two runs"));
        later.reduce(Action::Go(first_sandbox()));
        assert_eq!(later.session().expect("a run").history.names().next(), Some((here, "mine")));
        // In this tab, too, once somebody comes back.
        state.reduce(Action::Go(Route::Home));
        state.reduce(Action::Go(first_sandbox()));
        assert_eq!(state.session().expect("a run").history.names().next(), Some((here, "mine")));
    }
}

/// Earlier versions of the page kept runs as files.
#[test]
fn a_run_that_an_earlier_version_kept_is_taken_up() {
    let before = sandbox();
    let session = before.session().expect("a run");
    let saved = format!("{}\n{}", write_route(&first_sandbox()), write_file(&session.run()));
    let mut state = AppState::new(Progress::default());
    state.take_up(&saved);
    assert_eq!((state.kept.latest_run(), state.errands.words()), (None, None));
    assert_eq!(work(&mut state), 1);
    assert_eq!(state.kept.latest_run().map(|(_, steps)| steps), Some(2));
    state.reduce(Action::Go(first_sandbox()));
    assert_eq!(place(&state), place(&before));
    // It is kept packed from now on, beside what comes after it, whether anybody looks at it or not.
    let mut state = AppState::new(Progress::default());
    state.take_up(&saved);
    work(&mut state);
    state.reduce(Action::Go(parse_route("#/sandbox?acceptors=5").expect("a cluster")));
    state.reduce(Action::Choose(1));
    let kept = merge_runs(&state.to_save().expect("two runs"), &saved);
    let mut later = AppState::new(Progress::default());
    later.take_up(&kept);
    later.reduce(Action::Go(first_sandbox()));
    assert_eq!(place(&later), place(&before));
    // Without tools, and if it can't be read, the visit begins as any other.
    for fails in [true, false] {
        let mut state = AppState::new(Progress::default());
        state.take_up("#/sandbox\n{}");
        if fails {
            tools(&mut state, ToolsAction::Lost);
        } else {
            work(&mut state);
        }
        assert!(state.problem.is_none() && matches!(state.page, Page::Home));
    }
}

#[test]
fn without_a_run_there_is_nothing_to_take_away() {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(Route::Home));
    take(&mut state, ExportFormat::Run);
    assert_eq!(work(&mut state), 0);
}
