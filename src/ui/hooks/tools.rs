//! Dispatches worker requests and delivers the resulting files. The page reports a failure and keeps running.

use crate::app::{Action, AppState, CheckAction, ExportFormat, Intent, ToolsAction};
use crate::text::say;
use crate::tools::Reply;
use crate::ui::components::words::word;
use crate::ui::platform::files::{download, download_png};
use crate::ui::platform::worker::{Requests, WorkerEvent, use_worker};
use crate::ui::store::Dispatch;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// Has the tools do what is wanted, and gives the browser the files that have come. Searches have a worker of their own:
/// they take long, and are ended by ending their worker.
#[hook]
pub fn use_tools(state: &AppState, dispatch: &Dispatch) {
    let errands = &state.errands;
    let waiting = errands.waiting().iter().map(|waiting| (waiting.id, Rc::clone(&waiting.request)));
    let requests = Requests {
        pending: waiting.collect(),
        generation: errands.calls(),
        on_main_thread: false,
        is_search: false,
    };
    let to_files = dispatch.clone();
    use_worker(requests, move |event| {
        to_files.dispatch(Action::Tools(match event {
            WorkerEvent::Reply(Reply::Done(id, text)) => ToolsAction::Reply(id, Ok(text.into())),
            WorkerEvent::Reply(Reply::Failed(id, words)) => ToolsAction::Reply(id, Err(words.into())),
            WorkerEvent::Crashed(_) => ToolsAction::Lost,
            WorkerEvent::Reply(_) | WorkerEvent::Unavailable => return,
        }));
    });
    use_effect_with(state.import_progress(), {
        let dispatch = dispatch.clone();
        move |progress| {
            let next = progress.map(|_| Timeout::new(0, move || dispatch.dispatch(Intent::ContinueImport)));
            move || drop(next)
        }
    });
    let checker = &state.checker;
    let requests = Requests {
        pending: checker.waiting().into_iter().collect(),
        generation: checker.calls(),
        on_main_thread: checker.is_here(),
        is_search: true,
    };
    let to_checker = dispatch.clone();
    use_worker(requests, move |event| {
        to_checker.dispatch(Action::Check(match event {
            WorkerEvent::Reply(Reply::Done(id, report) | Reply::Progress(id, report)) => {
                CheckAction::Report(id, report.into())
            }
            WorkerEvent::Reply(Reply::Failed(id, words)) => CheckAction::Refused(id, words.into()),
            WorkerEvent::Crashed(id) => CheckAction::Refused(id, say("problem-tools-lost", &[]).into()),
            WorkerEvent::Unavailable => CheckAction::Lost,
            WorkerEvent::Reply(Reply::Ready(_)) => return,
        }));
    });
    use_effect_with(errands.finished().last().map(|finished| finished.id), {
        let (finished, dispatch) = (errands.finished().to_vec(), dispatch.clone());
        move |last: &Option<u32>| {
            for file in finished {
                match file.parcel {
                    ExportFormat::Png(_) => download_png(dispatch.clone(), file.name, &file.text),
                    _ => download(&file.name, &file.text),
                }
            }
            if let Some(last) = *last {
                dispatch.dispatch(Action::Tools(ToolsAction::Offered(last)));
            }
        }
    });
}

/// A button that calls the tools again.
pub fn again_button(dispatch: &Dispatch) -> Html {
    crate::ui::components::words::button(
        "line",
        word("tools-again"),
        crate::ui::store::send(dispatch, Action::Tools(ToolsAction::Again)),
    )
}

/// Says that a file is being read or written. An open dialog says so itself.
pub fn busy_note(state: &AppState) -> Html {
    html! { <p class="fetching" aria-live="polite">{ state.errands.words().filter(|_| state.sheet.is_none()) }</p> }
}
