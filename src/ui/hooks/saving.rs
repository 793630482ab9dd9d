//! Saves runs and imports files that are dropped on the page.

use crate::app::{AppState, AuthorAction, Problem, Request, ViewChange};
use crate::ui::components::common::words::{button, localized};
use crate::ui::platform::files::read_file;
use crate::ui::platform::{saved, url, window};
use crate::ui::store::{Dispatch, Store, send};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::DragEvent;
use yew::prelude::*;

/// The delay between the last change and saving the run, in milliseconds. Rapid steps postpone the save.
const SAVE_AFTER_MS: u32 = 400;

/// Saves the run shortly after it changes, and when the page is hidden or left, because some browsers discard a hidden
/// page without notice. During playback, only hiding or leaving the page saves it. A storage failure is reported once.
#[hook]
pub fn use_saving(store: &UseReducerHandle<Store>, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| Rc::new((**store).clone()));
    *latest.borrow_mut() = Rc::new((**store).clone());
    // The runs that were stored when the page opened have already been loaded.
    let last = use_mut_ref(|| saved::load_runs().unwrap_or_default());
    let has_refused = use_mut_ref(|| false);
    let save = {
        let (latest, dispatch) = (latest.clone(), dispatch.clone());
        move || {
            if url::is_framed() {
                return;
            }
            let store = Rc::clone(&latest.borrow());
            let Some(runs) = store.0.to_save() else { return };
            // Firefox dispatches other events while it writes to storage, so this closure may be re-entered.
            let before = last.borrow().clone();
            let is_saved = saved::save_runs(&runs, &before);
            if is_saved {
                last.replace(runs);
            } else if !has_refused.replace(true) {
                dispatch.dispatch(ViewChange::ShowError(Problem::NotKept));
            }
        }
    };
    let stamp = store.0.session().map(|session| {
        let history = &session.history;
        (session.is_playing, history.len(), history.cursor(), history.line().len(), history.undo_count())
    });
    use_effect_with(stamp, {
        let save = save.clone();
        move |stamp| {
            let is_at_rest = stamp.is_none_or(|(is_playing, ..)| !is_playing);
            let timeout = is_at_rest.then(|| Timeout::new(SAVE_AFTER_MS, save));
            move || drop(timeout)
        }
    });
    use_effect_with((), move |()| {
        let listeners = ["pagehide", "visibilitychange"].map(|kind| {
            let save = save.clone();
            EventListener::new(&window(), kind, move |_| save())
        });
        move || drop(listeners)
    });
}

/// Opens a file that is dropped on the page.
#[hook]
pub fn use_drop(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listeners = ["dragover", "drop"].map(|kind| {
            let dispatch = dispatch.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window(), kind, options, move |event| {
                let files =
                    event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer).and_then(|data| {
                        // Ignore text that is dragged within the page.
                        data.types().includes(&"Files".into(), 0).then(|| data.files())
                    });
                let Some(files) = files else { return };
                event.prevent_default();
                if let Some(file) = files.and_then(|files| files.get(0))
                    && event.type_() == "drop"
                {
                    read_file(&file, &dispatch);
                }
            })
        });
        move || drop(listeners)
    });
}

/// Stores the lesson drafts. Returns a warning for as long as the browser refuses them.
#[hook]
pub fn use_drafts(state: &AppState, dispatch: &Dispatch) -> Html {
    let is_refused = use_state_eq(|| false);
    let set_refused = is_refused.setter();
    use_effect_with(Rc::clone(&state.author.kept), move |drafts| {
        set_refused.set(!saved::save_drafts(drafts) && !drafts.is_empty());
    });
    html! {
        if *is_refused {
            <div class="update unsaved" role="alert">
                <div>
                    <p>{ localized("draft-not-stored") }</p>
                    { button("solid small", localized("draft-download"), send(dispatch, Request::Author(AuthorAction::Save))) }
                </div>
            </div>
        }
    }
}

const TAB_KEY: &str = "paxoscope.tab.1";

/// Loads the state that this tab saved before a reload. Frames share the tab's storage, so they do not use it.
pub fn load_tab() -> String {
    if url::is_framed() { String::new() } else { saved::load_for_tab(TAB_KEY) }
}

pub fn save_tab(text: &str) {
    if !url::is_framed() {
        saved::save_for_tab(TAB_KEY, text);
    }
}
