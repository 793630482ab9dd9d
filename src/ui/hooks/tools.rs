//! Dispatches worker requests and delivers the resulting files. The page reports a failure and keeps running.

use crate::ui::components::common::words::localized;
use crate::ui::platform::files::{download_png, download_with_pictures};
use crate::ui::platform::worker::{Requests, WorkerEvent, use_worker};
use crate::ui::store::Dispatch;
use app::{
    AppState, CheckAction, ExportFormat, LabAction, MeasurementAction, NodeViewAction, Request, ToolsAction,
    Transfer, WhatIfAction,
};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use text::say;
use tools::Reply;
use yew::prelude::*;

/// Sends pending requests to the workers and downloads the finished files. Searches have their own worker, because they
/// take long and are cancelled by terminating it.
#[hook]
pub fn use_tools(state: &AppState, dispatch: &Dispatch) {
    let queue = &state.requests;
    let waiting = queue.waiting().iter().map(|waiting| (waiting.id, Rc::clone(&waiting.request)));
    let requests = Requests { pending: waiting.collect(), generation: queue.calls(), on_main_thread: false };
    let to_files = dispatch.clone();
    use_worker(requests, move |event| {
        to_files.dispatch(Request::Tools(match event {
            WorkerEvent::Reply(Reply::Done(id, text)) => ToolsAction::Reply(id, Ok(text.into())),
            WorkerEvent::Reply(Reply::Failed(id, message)) => ToolsAction::Reply(id, Err(message.into())),
            WorkerEvent::Crashed(_) => ToolsAction::Lost,
            WorkerEvent::Reply(_) | WorkerEvent::Unavailable => return,
        }));
    });
    use_effect_with(state.requests.import_progress(), {
        let dispatch = dispatch.clone();
        move |progress| {
            let next = progress.map(|_| Timeout::new(0, move || dispatch.dispatch(Transfer::ContinueImport)));
            move || drop(next)
        }
    });
    let checker = &state.checker;
    let requests = Requests {
        pending: checker.waiting().into_iter().collect(),
        generation: checker.calls(),
        on_main_thread: checker.is_here(),
    };
    let to_checker = dispatch.clone();
    use_worker(requests, move |event| {
        to_checker.dispatch(Request::Check(match event {
            WorkerEvent::Reply(Reply::Done(id, report) | Reply::Progress(id, report)) => {
                CheckAction::Report(id, report.into())
            }
            WorkerEvent::Reply(Reply::Failed(id, message)) => CheckAction::Refused(id, message.into()),
            WorkerEvent::Crashed(id) => CheckAction::Refused(id, say("problem-tools-lost", &[]).into()),
            WorkerEvent::Unavailable => CheckAction::Lost,
            WorkerEvent::Reply(Reply::Ready) => return,
        }));
    });
    let requests = Requests {
        pending: state.lab.request().into_iter().collect(),
        generation: state.lab.worker_generation(),
        on_main_thread: false,
    };
    use_lab_watchdog(state, dispatch);
    use_measurement_worker(state, dispatch);
    let search = &state.what_if.search;
    use_search_worker(search.request(), search.generation, dispatch, |id, reply| {
        WhatIfAction::Searched(id, reply).into()
    });
    use_search_worker(state.possible_runs_request(), 0, dispatch, |id, reply| {
        NodeViewAction::Searched(id, reply).into()
    });
    let to_lab = dispatch.clone();
    use_worker(requests, move |event| {
        to_lab.dispatch(match event {
            WorkerEvent::Reply(Reply::Done(id, report) | Reply::Progress(id, report)) => {
                LabAction::Report(id, report.into())
            }
            WorkerEvent::Reply(Reply::Failed(id, message)) => LabAction::Refused(id, message.into()),
            WorkerEvent::Crashed(id) => LabAction::Refused(id, say("problem-tools-lost", &[]).into()),
            WorkerEvent::Reply(Reply::Ready) | WorkerEvent::Unavailable => return,
        });
    });
    use_effect_with(queue.finished().last().map(|finished| finished.id), {
        let finished = queue.finished().to_vec();
        let dispatch = dispatch.clone();
        move |last: &Option<u32>| {
            for file in finished {
                match file.format {
                    Some(ExportFormat::Png(_)) => download_png(dispatch.clone(), file.name, &file.text),
                    _ => download_with_pictures(dispatch.clone(), file.name, &file.text),
                }
            }
            if let Some(last) = *last {
                dispatch.dispatch(Request::Tools(ToolsAction::Offered(last)));
            }
        }
    });
}

/// Plays the runs of a measurement in a worker of its own, which is cancelled by replacing it.
#[hook]
fn use_measurement_worker(state: &AppState, dispatch: &Dispatch) {
    let requests = Requests {
        pending: state.measuring.request().into_iter().collect(),
        generation: state.measuring.generation,
        on_main_thread: false,
    };
    let dispatch = dispatch.clone();
    use_worker(requests, move |event| {
        dispatch.dispatch(match event {
            WorkerEvent::Reply(Reply::Done(id, report) | Reply::Progress(id, report)) => {
                MeasurementAction::Report(id, report.into())
            }
            WorkerEvent::Reply(Reply::Failed(id, message)) => MeasurementAction::Failed(id, message.into()),
            WorkerEvent::Crashed(id) => MeasurementAction::Failed(id, say("problem-tools-lost", &[]).into()),
            WorkerEvent::Reply(Reply::Ready) | WorkerEvent::Unavailable => return,
        });
    });
}

/// Makes the request that hands a search its reply, or its error message.
type Answer = fn(u32, Result<Rc<str>, Rc<str>>) -> Request;

/// Runs a search that has one reply, in a worker of its own. A new generation replaces that worker.
#[hook]
fn use_search_worker(request: Option<(u32, Rc<str>)>, generation: u32, dispatch: &Dispatch, answer: Answer) {
    let requests = Requests { pending: request.into_iter().collect(), generation, on_main_thread: false };
    let dispatch = dispatch.clone();
    use_worker(requests, move |event| {
        dispatch.dispatch(match event {
            WorkerEvent::Reply(Reply::Done(id, report)) => answer(id, Ok(report.into())),
            WorkerEvent::Reply(Reply::Failed(id, message)) => answer(id, Err(message.into())),
            WorkerEvent::Crashed(id) => answer(id, Err(say("problem-tools-lost", &[]).into())),
            WorkerEvent::Reply(Reply::Ready | Reply::Progress(..)) | WorkerEvent::Unavailable => return,
        });
    });
}

/// Ends a check of the student's code whose worker has stopped reporting. It normally reports ten times a second.
#[hook]
fn use_lab_watchdog(state: &AppState, dispatch: &Dispatch) {
    const SILENCE_MS: u32 = 60_000;
    let dispatch = dispatch.clone();
    let id = state.lab.request().map(|(id, _)| id);
    use_effect_with((id, state.lab.report_count()), move |&(id, _)| {
        let give_up = |id| move || dispatch.dispatch(LabAction::Refused(id, say("lab-too-slow", &[]).into()));
        let timeout = id.map(|id| Timeout::new(SILENCE_MS, give_up(id)));
        move || drop(timeout)
    });
}

/// Renders a button that restarts the worker.
pub fn retry_button(dispatch: &Dispatch) -> Html {
    crate::ui::components::common::words::button(
        "line",
        localized("tools-again"),
        crate::ui::store::send(dispatch, Request::Tools(ToolsAction::Again)),
    )
}

/// Renders a status message while a file is being read or written. An open dialog shows its own.
pub fn busy_note(state: &AppState) -> Html {
    html! { <p class="fetching" aria-live="polite">{ state.requests.words().filter(|_| state.dialog.is_none()) }</p> }
}
