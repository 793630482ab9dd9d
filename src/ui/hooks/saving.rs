//! Saves every kind of work, follows other tabs, and warns if the browser refuses.

use crate::ui::components::common::stored_picture::use_stored_pictures;
use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::platform::{pictures, saved, storage, url, window};
use crate::ui::store::{Dispatch, Store};
use app::{AppState, Transfer, Work};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use protocol::Set;
use protocol::saturating_u32;
use std::cell::RefCell;
use std::rc::Rc;
use text::say;
use wasm_bindgen::JsCast;
use web_sys::StorageEvent;
use yew::prelude::*;

pub const TAB_KEY: &str = "paxoscope.tab.1";
pub const TAB_LESSON_KEY: &str = "paxoscope.tab-lesson.1";

/// The delay between the last change and saving the runs, in milliseconds. Rapid steps postpone the save.
const SAVE_AFTER_MS: u32 = 400;

struct Saver {
    state: Store,
    dispatch: Dispatch,
    /// The kinds whose latest changes are not stored.
    refused: Set<Work>,
    is_tab_refused: bool,
    tab_version: String,
    timer: Option<Timeout>,
}

impl Saver {
    /// Saves the work that has changed, except for the runs. Returns whether those have.
    fn follow(&mut self, state: &Store) -> bool {
        let earlier = std::mem::replace(&mut self.state, state.clone());
        for kind in Work::all() {
            if !Rc::ptr_eq(state.seen_in_storage(kind), earlier.seen_in_storage(kind)) {
                saved::forget_written(kind);
            }
            if kind != Work::Runs && state.has_changed(kind, &earlier) {
                self.save(kind);
            }
        }
        let tab_version = state.tab_version();
        if tab_version != self.tab_version {
            self.tab_version = tab_version;
            self.save_tab();
        }
        self.report();
        state.has_changed(Work::Runs, &earlier)
    }

    /// The runs go first, because deleting them makes room for the rest.
    fn save_all(&mut self) {
        self.save(Work::Runs);
        self.save_tab();
        for kind in self.refused.clone() {
            self.save(kind);
        }
        self.report();
    }

    fn save(&mut self, kind: Work) {
        let state = &self.state;
        if saved::save(kind, &state.work(kind), state.seen_in_storage(kind)) || !state.has_work(kind) {
            self.refused.remove(&kind);
        } else {
            self.refused.insert(kind);
        }
    }

    fn save_tab(&mut self) {
        let has_steps = self.state.session().is_some_and(|session| !session.history.is_empty());
        let is_sandbox = self.state.page.shown_lesson().is_none();
        self.is_tab_refused =
            !saved::save_for_tab(TAB_KEY, &self.state.tab_state()) && has_steps && is_sandbox;
    }

    fn report(&self) {
        let runs = self.is_tab_refused.then_some(Work::Runs);
        let lectures = (unsaved_pictures(&self.state) > 0).then_some(Work::Lectures);
        let refused: Set<Work> = self.refused.iter().copied().chain(runs).chain(lectures).collect();
        let refused = Vec::from_iter(refused);
        // The notice of an import must be taken back even if the storage was full before.
        if refused != self.state.refused_work() || !refused.is_empty() && self.state.has_just_imported() {
            let dispatch = self.dispatch.clone();
            wasm_bindgen_futures::spawn_local(
                async move { dispatch.dispatch(Transfer::StorageRefused(refused)) },
            );
        }
    }
}

fn unsaved_pictures(state: &AppState) -> usize {
    pictures::count_unsaved(state.lectures.saved.text())
}

/// Saves work as soon as it changes. Runs take longer, so they wait for a pause, or until the page is hidden or left: some
/// browsers discard a hidden page without notice. A frame saves nothing.
#[hook]
pub fn use_saving(store: &Store, dispatch: &Dispatch) {
    use_stored_pictures();
    let saver = use_mut_ref(|| Saver {
        state: store.clone(),
        dispatch: dispatch.clone(),
        refused: Set::default(),
        is_tab_refused: false,
        tab_version: String::new(),
        timer: None,
    });
    let listening = Rc::clone(&saver);
    use_effect_with((), move |()| {
        let listeners = (!url::is_framed()).then(|| listen(&listening));
        move || drop(listeners)
    });
    let state = store.clone();
    use_effect(move || {
        if !url::is_framed() && saver.borrow_mut().follow(&state) {
            let is_playing = state.session().is_some_and(|session| session.is_playing);
            let later = Rc::clone(&saver);
            let timer =
                (!is_playing).then(|| Timeout::new(SAVE_AFTER_MS, move || later.borrow_mut().save_all()));
            saver.borrow_mut().timer = timer;
        }
    });
    let state = store.clone();
    use_effect_with((Rc::clone(&store.author.source), store.author.is_open), move |_| {
        if !url::is_framed() {
            saved::save_for_tab(TAB_LESSON_KEY, &state.custom_lesson_state());
        }
    });
}

fn listen(saver: &Rc<RefCell<Saver>>) -> [EventListener; 3] {
    // The address that opened the page may have changed the work already.
    for kind in Work::all().filter(|&kind| kind != Work::Runs) {
        let mut saver = saver.borrow_mut();
        if kind == Work::Progress || saver.state.has_work(kind) {
            saver.save(kind);
        }
    }
    let [on_leave, on_hide] = ["pagehide", "visibilitychange"].map(|event| {
        let saver = Rc::clone(saver);
        EventListener::new(&window(), event, move |_| {
            // Firefox can send these in the middle of a save, when the window closes.
            if let Ok(mut saver) = saver.try_borrow_mut() {
                saver.save_all();
            }
        })
    });
    let dispatch = saver.borrow().dispatch.clone();
    let on_storage = EventListener::new(&window(), "storage", move |event| {
        let key = event.dyn_ref().and_then(StorageEvent::key);
        if let Some(kind) =
            Work::all().find(|kind| kind.is_followed() && key == Some(storage::scoped(kind.key())))
        {
            dispatch.dispatch(Transfer::Stored(kind, saved::load(kind)));
        }
    });
    [on_leave, on_hide, on_storage]
}

/// Reads what other tabs have stored. A tab that the browser had frozen has missed their changes.
pub fn catch_up(dispatch: &Dispatch) {
    for kind in Work::all().filter(|kind| kind.is_followed()) {
        dispatch.dispatch(Transfer::Stored(kind, saved::load(kind)));
    }
}

/// Returns a callback that downloads the work of all tabs.
pub fn export_backup(dispatch: &Dispatch) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch
            .dispatch(Transfer::ExportBackup(Work::all().map(|kind| (kind, saved::load(kind))).collect()));
    })
}

/// Returns the warning about the work that the browser refuses to store. Once closed, it returns only for other work.
#[hook]
pub fn use_storage_warning(state: &AppState, dispatch: &Dispatch) -> Html {
    let dismissed = use_state_eq(Vec::new);
    let refused = state.refused_work().to_vec();
    // It would cover the slide, so it interrupts a presentation only for the work that is made there.
    let is_due = |kind: &Work| !state.presentation.is_on || matches!(kind, Work::Runs | Work::Votes);
    if !refused.iter().any(|kind| is_due(kind) && !dismissed.contains(kind)) {
        return Html::default();
    }
    let describe = |&kind: &Work| match unsaved_pictures(state) {
        count @ 1.. if kind == Work::Lectures => {
            say("pictures-not-stored", &[("count", saturating_u32(count).into())])
        }
        _ => say("work-not-stored", &[("work", <&str>::from(kind).into())]),
    };
    let sentences: Vec<String> = refused.iter().map(describe).chain([say("storage-full", &[])]).collect();
    let delete_runs = {
        let export = export_backup(dispatch);
        let dispatch = dispatch.clone();
        Callback::from(move |event| {
            export.emit(event);
            dispatch.dispatch(Transfer::DeleteRuns);
        })
    };
    html! {
        <div class="update unsaved" role="alert">
            <div>
                { leaf("p", "", sentences.join(" ")) }
                { button("solid small", localized("backup-export"), export_backup(dispatch)) }
                if state.has_earlier_runs() { { button("line small", localized("storage-delete-runs"), delete_runs) } }
                { button("line small", localized("command-close"), Callback::from(move |_| dismissed.set(refused.clone()))) }
            </div>
        </div>
    }
}

/// Loads state that this tab saved before a reload. Frames share the tab's storage, so they do not use it.
pub fn load_tab(key: &str) -> String {
    if url::is_framed() { String::new() } else { saved::load_for_tab(key) }
}
