//! Saves runs, drafts and progress.

use crate::app::Alert;
use crate::app::{
    AppState, AuthorAction, CourseAction, LabAction, LabRecord, Page, Problem, Progress, Scores, Transfer,
    ViewChange, eviction_notice,
};
use crate::ui::components::common::words::{button, localized};
use crate::ui::platform::{saved, storage, url, window};
use crate::ui::store::{Dispatch, Store, send};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::StorageEvent;
use yew::prelude::*;

/// The delay between the last change and saving the run, in milliseconds. Rapid steps postpone the save.
const SAVE_AFTER_MS: u32 = 400;

/// Saves the run shortly after it changes, and when the page is hidden or left, because some browsers discard a hidden
/// page without notice. During playback, only hiding or leaving the page saves it. A storage failure is reported once.
#[hook]
pub fn use_saving(store: &Store, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| Rc::new(store.clone()));
    *latest.borrow_mut() = Rc::new(store.clone());
    let has_refused = use_mut_ref(|| false);
    let warn = use_warning(store.0.presentation().is_on, dispatch);
    let save = {
        let latest = latest.clone();
        let dispatch = dispatch.clone();
        move || {
            if url::is_framed() {
                return;
            }
            let store = Rc::clone(&latest.borrow());
            let Some(runs) = store.0.to_save() else { return };
            let before = saved::RUNS.read();
            if !saved::RUNS.save(&runs) {
                if !has_refused.replace(true) {
                    // This cannot wait for a presentation to end: closing the tab would lose the run.
                    dispatch.dispatch(ViewChange::ShowError(Problem::NotKept));
                }
            } else if let Some(notice) = eviction_notice(&before, &saved::RUNS.read()) {
                warn.emit(Alert::Warning(notice).into());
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

/// Returns a callback that shows a warning. During a presentation, the latest one waits for the end, because the error
/// bar would move the controls under the lecturer's pointer.
#[hook]
fn use_warning(is_presenting: bool, dispatch: &Dispatch) -> Callback<Problem> {
    let pending = use_state(|| None);
    let setter = pending.setter();
    let dispatch = dispatch.clone();
    let due = if is_presenting { None } else { (*pending).clone() };
    use_effect_with(due, move |due| {
        if let Some(problem) = due.clone() {
            pending.set(None);
            dispatch.dispatch(ViewChange::ShowError(problem));
        }
    });
    Callback::from(move |problem| setter.set(Some(problem)))
}

/// Stores the drafts, the lab's code, progress and scores. Returns a warning for as long as the browser refuses them.
#[hook]
pub fn use_records(state: &AppState, dispatch: &Dispatch) -> Html {
    let is_code_refused = use_lab_record(state, dispatch);
    let [drafts, progress, scores, is_dismissed] =
        [use_state_eq(|| false), use_state_eq(|| false), use_state_eq(|| false), use_state_eq(|| false)];
    let is_refused = drafts.setter();
    use_effect_with(Rc::clone(&state.author.kept), move |drafts| {
        is_refused.set(!saved::DRAFTS.save(drafts) && !drafts.is_empty());
    });
    let is_refused = progress.setter();
    use_effect_with(state.progress.clone(), move |progress| {
        is_refused.set(!saved::PROGRESS.save(&progress.to_json()) && has_results(progress));
    });
    let is_refused = scores.setter();
    use_effect_with(Rc::clone(state.scores()), move |scores| {
        is_refused.set(**scores != Scores::default() && !saved::SCORES.save(&scores.to_json()));
    });
    use_effect_with(dispatch.clone(), |dispatch| {
        let dispatch = dispatch.clone();
        let listener = on_change(&saved::SCORES, move || {
            dispatch.dispatch(CourseAction::Stored(Scores::from_json(&saved::SCORES.load())));
        });
        move || drop(listener)
    });
    use_retraction(state, *drafts || *progress || *scores || is_code_refused, dispatch);
    let dismiss = is_dismissed.setter();
    let dismiss = Callback::from(move |_| dismiss.set(true));
    html! {
        if *drafts {
            <div class="update unsaved" role="alert">
                <div>
                    <p>{ localized("draft-not-stored") }</p>
                    { button("solid small", localized("draft-download"), send(dispatch, AuthorAction::Save)) }
                </div>
            </div>
        } else if is_code_refused && state.lab_stage().is_some() && !*is_dismissed {
            <div class="update unsaved" role="alert">
                <div>
                    <p>{ localized("lab-not-stored") }</p>
                    { button("solid small", localized("lab-download"), send(dispatch, LabAction::Download)) }
                    { button("line small", localized("command-close"), dismiss) }
                </div>
            </div>
        } else if (*progress || *scores) && !*is_dismissed && !url::is_framed() {
            <div class="update unsaved" role="alert">
                <div>
                    <p>{ localized("progress-not-stored") }</p>
                    { button("solid small", localized("backup-export"), export_backup(dispatch)) }
                    { button("line small", localized("command-close"), dismiss) }
                </div>
            </div>
        }
    }
}

/// Keeps the page from saying that an import has succeeded while the browser refuses to store it.
#[hook]
pub fn use_retraction(state: &AppState, is_refused: bool, dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with(state.notice().filter(|_| is_refused).map(str::to_owned), move |notice| {
        if notice.is_some() {
            dispatch.dispatch(Transfer::StorageRefused);
        }
    });
}

/// Stores the work in the lab, and follows other tabs so as not to overwrite their edits. Returns whether the browser
/// refuses to store the code.
#[hook]
fn use_lab_record(state: &AppState, dispatch: &Dispatch) -> bool {
    let is_refused = use_state_eq(|| false);
    // The records from other tabs that are still to be rendered. Storing one again could undo a newer edit.
    let received = use_mut_ref(Vec::<LabRecord>::new);
    let set_refused = is_refused.setter();
    let pending = Rc::clone(&received);
    use_effect_with(Rc::clone(state.lab().record()), move |record| {
        let mut pending = pending.borrow_mut();
        if let Some(at) = pending.iter().position(|queued| *queued == **record) {
            pending.drain(..=at);
        } else if **record != LabRecord::default() {
            pending.clear();
            set_refused.set(!saved::LAB.save(&record.to_json()) && record.has_code());
        }
    });
    use_effect_with(dispatch.clone(), move |dispatch| {
        let dispatch = dispatch.clone();
        let listener = on_change(&saved::LAB, move || {
            let record = LabRecord::from_json(&saved::LAB.load());
            received.borrow_mut().push(record.clone());
            dispatch.dispatch(LabAction::Load(record));
        });
        move || drop(listener)
    });
    *is_refused
}

/// Listens for another tab's changes to a stored value.
pub fn on_change(slot: &'static storage::Slot, react: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "storage", move |event| {
        if event.dyn_ref().and_then(StorageEvent::key).is_some_and(|key| slot.has_key(&key)) {
            react();
        }
    })
}

pub fn has_results(progress: &Progress) -> bool {
    progress.lessons.values().any(|reached| reached.is_done) || !progress.solved.is_empty()
}

/// Returns a callback that downloads all drafts and progress.
pub fn export_backup(dispatch: &Dispatch) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| dispatch.dispatch(Transfer::ExportBackup(Rc::new(saved::stored_backup()))))
}

pub const TAB_KEY: &str = "paxoscope.tab.1";
pub const TAB_LESSON_KEY: &str = "paxoscope.tab-lesson.1";

/// Loads state that this tab saved before a reload. Frames share the tab's storage, so they do not use it.
pub fn load_tab(key: &str) -> String {
    if url::is_framed() { String::new() } else { saved::load_for_tab(key) }
}

/// The tab's state is saved whenever this changes.
#[derive(PartialEq)]
enum TabVersion {
    Text(String),
    /// The step of a playing sandbox. It is rounded, because a long run takes too long to write after every step.
    Playing(usize),
}

impl TabVersion {
    fn of(state: &AppState) -> Self {
        const EXACT_STEPS: usize = 200;
        match &state.page {
            Page::Sandbox(sandbox) if sandbox.session.is_playing => {
                let step = sandbox.session.history.position();
                let interval = (step / EXACT_STEPS + 1).next_power_of_two();
                TabVersion::Playing(step.next_multiple_of(interval))
            }
            _ => TabVersion::Text(state.tab_state()),
        }
    }
}

/// Saves the state that survives a reload of this tab.
#[hook]
pub fn use_tab_state(state: &Store) {
    let save = |key, text: &str| {
        if !url::is_framed() {
            saved::save_for_tab(key, text);
        }
    };
    let latest = state.clone();
    use_effect_with(TabVersion::of(state), move |version| match version {
        TabVersion::Text(text) => save(TAB_KEY, text),
        TabVersion::Playing(_) => save(TAB_KEY, &latest.tab_state()),
    });
    let latest = state.clone();
    use_effect_with((Rc::clone(&state.author.source), state.author.is_open), move |_| {
        save(TAB_LESSON_KEY, &latest.custom_lesson_state());
    });
}
