//! Opening and exporting long runs.

use crate::common::runs::scheduled_events;
use app::{AppState, ExportFormat, Problem, Progress, Request, ToolsAction, Transfer};
use paxoscope::share::{FILE_MAX, Run, can_reopen_itf, parse_cluster, parse_itf, write_file, write_itf};
use paxoscope::sim::{History, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;
use tools::{Reply, answer, parse_reply};

fn run(steps: usize) -> Run {
    let setup = Rc::new(parse_cluster("protocol=multi-paxos&clients=3&requests=9999").expect("a cluster"));
    let mut history = History::new(Rc::clone(&setup));
    for event in scheduled_events(&setup, &Schedule::InOrder, steps) {
        history.act(&event).expect("an enabled event");
    }
    Run::of_line(&history, Terms::Standard, None)
}

fn serve(state: &mut AppState, action: Request) {
    state.handle(action);
    let reply = answer(&state.requests.waiting()[0].request).expect("a reply");
    let Some(Reply::Done(id, text)) = parse_reply(&reply) else { panic!("{reply}") };
    state.handle(ToolsAction::Reply(id, Ok(text.into())));
}

#[test]
fn long_run_opens_in_slices_and_shows_progress() {
    let (run, mut state) = (run(12_000), AppState::new(Progress::default()));
    serve(&mut state, Request::Transfer(Transfer::Import(write_file(&run).into())));
    for status in ["Replaying the run … 40%", "Replaying the run … 80%"] {
        assert_eq!(state.requests.words().as_deref(), Some(status));
        state.handle(Transfer::ContinueImport);
    }
    assert_eq!(state.requests.import_progress(), None);
    assert_eq!(state.session().expect("a run").run().events, run.events);
}

#[test]
fn trace_that_cannot_be_reopened_is_saved_with_a_warning() {
    let (short, long) = (run(100), run(2_000));
    assert!(can_reopen_itf(&short) && parse_itf(&write_itf(&short)).is_ok());
    assert!(!can_reopen_itf(&long));
    let mut state = AppState::new(Progress::default());
    serve(&mut state, Request::Transfer(Transfer::Import(write_file(&long).into())));
    serve(&mut state, Request::Tools(ToolsAction::Take(ExportFormat::Itf, "run".into())));
    assert!(state.requests.finished()[0].text.len() > FILE_MAX);
    assert_eq!(state.problem, Some(Problem::LargeTrace));
}
