//! Fetches our lectures, and stores the user's own.

use super::saving::{export_backup, on_change, use_retraction};
use crate::app::AppState;
use crate::app::lecture::LectureAction;
use crate::lesson::is_lecture;
use crate::lesson::pictures::names;
use crate::protocol::saturating_u32;
use crate::text::say;
use crate::ui::components::common::stored_picture::{StoredPicture, use_stored_pictures};
use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::platform::pictures::Limit;
use crate::ui::platform::{network, pictures, saved};
use crate::ui::store::Dispatch;
use std::collections::BTreeSet;
use yew::prelude::*;

#[hook]
pub fn use_lecture_files(state: &AppState, dispatch: &Dispatch) {
    let in_flight = use_mut_ref(BTreeSet::new);
    for path in state.lectures().pending(state.context()) {
        if in_flight.borrow_mut().insert(path.clone()) {
            let in_flight = in_flight.clone();
            let dispatch = dispatch.clone();
            wasm_bindgen_futures::spawn_local(async move {
                // Some hosts answer every unknown path with a page.
                let source = network::get_text(&path).await.ok().filter(|text| is_lecture(text));
                in_flight.borrow_mut().remove(&path);
                dispatch.dispatch(LectureAction::Fetched(path, source.map(Into::into)));
            });
        }
    }
}

/// Loads the open lecture's pictures ahead of their slides. A browser does not wait for them when it prints.
#[hook]
pub fn use_lecture_pictures(state: &AppState) -> Html {
    let source = state.lectures().open(state.context()).map_or("", |lecture| &lecture.source);
    let wanted: Vec<String> = names(source).map(|(_, name)| name.to_owned()).collect();
    use_effect_with(wanted.clone(), |wanted| {
        if !wanted.is_empty() {
            wasm_bindgen_futures::spawn_local(pictures::load());
        }
    });
    html! { if !wanted.is_empty() { <div hidden=true>for name in wanted { <StoredPicture {name} description="" /> }</div> } }
}

pub fn stored_lectures() -> LectureAction {
    LectureAction::Stored(saved::LECTURES.read().into(), None)
}

/// Gives the saved lectures their own copies of the course's pictures. They then outlast the course, and travel in a backup.
#[hook]
fn use_copies_of_course_pictures(state: &AppState, dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with(pictures::of_course(state.lectures().saved.text()), move |paths| {
        let paths = paths.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let fetched = pictures::fetch_from_course(&paths).await;
            let blobs = fetched.iter().map(|(picture, blob)| (picture.name.clone(), blob.clone())).collect();
            if !fetched.is_empty() && pictures::add(blobs, Limit::Enforced).await.is_ok() {
                // An unsaved copy would be gone after a reload, whereas the course's picture stays.
                let copies = fetched.into_iter().map(|(picture, _)| picture);
                let saved = copies.filter(|copy| pictures::count_unsaved(&copy.name) == 0);
                dispatch.dispatch(LectureAction::Adopt(saved.collect()));
            }
        });
    });
}

/// Stores every change, and follows those of other tabs. Returns a warning for as long as the browser refuses.
#[hook]
pub fn use_saved_lectures(state: &AppState, dispatch: &Dispatch) -> Html {
    let is_refused = use_state_eq(|| false);
    let set_refused = is_refused.setter();
    use_effect_with((state.lectures().saved.clone(), dispatch.clone()), move |(lectures, dispatch)| {
        if lectures.is_stored() {
            return set_refused.set(false);
        }
        let merged = lectures.merged(&saved::LECTURES.read());
        if saved::LECTURES.save(&merged) {
            dispatch.dispatch(LectureAction::Stored(merged, Some(lectures.clone())));
        } else {
            set_refused.set(true);
        }
    });
    let listening = dispatch.clone();
    use_memo((), |()| on_change(&saved::LECTURES, move || listening.dispatch(stored_lectures())));
    use_stored_pictures();
    use_copies_of_course_pictures(state, dispatch);
    let unsaved = pictures::count_unsaved(state.lectures().saved.text());
    use_retraction(state, *is_refused || unsaved > 0, dispatch);
    let warning = if *is_refused {
        localized("lecture-not-stored")
    } else {
        say("pictures-not-stored", &[("count", saturating_u32(unsaved).into())]).into()
    };
    html! {
        if *is_refused || unsaved > 0 && !state.presentation().is_on {
            <div class="update unsaved unsaved-lecture" role="alert">
                <div>
                    { leaf("p", "", warning) }
                    { button("solid small", localized("backup-export"), export_backup(dispatch)) }
                </div>
            </div>
        }
    }
}
