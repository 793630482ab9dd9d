//! Saves runs and imports files that are dropped on the page.

use crate::app::{Action, AppState, AuthorAction, Problem};
use crate::ui::components::words::{button, word};
use crate::ui::platform::browser;
use crate::ui::platform::files::read_file;
use crate::ui::store::{Dispatch, Store, send};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::DragEvent;
use yew::prelude::*;

/// How long after the last change the run is kept, in milliseconds: while steps come fast, it waits.
const SAVE_AFTER_MS: u32 = 400;

/// Keeps the run a moment after it has changed, and when the page is left or hidden: some browsers end a hidden one without
/// a word. While it plays it is in motion, and only that counts. If the browser refuses, that is said once.
#[hook]
pub fn use_saving(store: &UseReducerHandle<Store>, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| Rc::new((**store).clone()));
    *latest.borrow_mut() = Rc::new((**store).clone());
    // What was there when the page was opened has been taken up.
    let last = use_mut_ref(|| browser::load_runs().unwrap_or_default());
    let has_refused = use_mut_ref(|| false);
    let save = {
        let (latest, dispatch) = (latest.clone(), dispatch.clone());
        move || {
            if browser::is_framed() {
                return;
            }
            let store = Rc::clone(&latest.borrow());
            let Some(runs) = store.0.to_save() else { return };
            // Firefox lets other events happen while it keeps something, and one of them may lead here again.
            let before = last.borrow().clone();
            let is_kept = browser::save_runs(&runs, &before);
            if is_kept {
                last.replace(runs);
            } else if !has_refused.replace(true) {
                dispatch.dispatch(Action::Fail(Problem::NotKept));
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
            EventListener::new(&browser::window(), kind, move |_| save())
        });
        move || drop(listeners)
    });
}

/// A run that is dropped on the page is opened.
#[hook]
pub fn use_drop(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listeners = ["dragover", "drop"].map(|kind| {
            let dispatch = dispatch.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&browser::window(), kind, options, move |event| {
                let files =
                    event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer).and_then(|data| {
                        // Text that is dragged about within the page is none of ours.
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
        set_refused.set(!browser::save_drafts(drafts) && !drafts.is_empty());
    });
    html! {
        if *is_refused {
            <div class="update unsaved" role="alert">
                <div>
                    <p>{ word("draft-not-stored") }</p>
                    { button("solid small", word("draft-download"), send(dispatch, Action::Author(AuthorAction::Save))) }
                </div>
            </div>
        }
    }
}

const TAB_KEY: &str = "paxoscope.tab.1";

/// What this tab kept before it was reloaded. Frames share a tab's storage, so they keep nothing.
pub fn load_tab() -> String {
    if browser::is_framed() { String::new() } else { browser::load_of_tab(TAB_KEY) }
}

pub fn save_tab(text: &str) {
    if !browser::is_framed() {
        browser::save_for_tab(TAB_KEY, text);
    }
}
