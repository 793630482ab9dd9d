//! Fetches our lectures, and the pictures of the user's own.

use crate::ui::components::common::stored_picture::StoredPicture;
use crate::ui::platform::pictures::Limit;
use crate::ui::platform::{network, pictures};
use crate::ui::store::Dispatch;
use app::AppState;
use app::lecture::LectureAction;
use lesson::is_lecture;
use lesson::pictures::names;
use protocol::Set;
use yew::prelude::*;

#[hook]
pub fn use_lecture_files(state: &AppState, dispatch: &Dispatch) {
    let pending = Set::from_iter(state.lectures.pending(state.context()));
    // A file stays pending after its download, for as long as its lessons have not arrived.
    let requested = use_mut_ref(Set::default).replace(pending.clone());
    for path in pending {
        if !requested.contains(&path) {
            let dispatch = dispatch.clone();
            wasm_bindgen_futures::spawn_local(async move {
                // Some hosts answer every unknown path with a page.
                let source = network::get_text(&path).await.ok().filter(|text| is_lecture(text));
                dispatch.dispatch(LectureAction::Fetched(path, source.map(Into::into)));
            });
        }
    }
}

/// Loads the open lecture's pictures ahead of their slides. A browser does not wait for them when it prints.
#[hook]
pub fn use_lecture_pictures(state: &AppState) -> Html {
    let source = state.lectures.open(state.context()).map_or("", |lecture| &lecture.source);
    let wanted: Vec<String> = names(source).map(|(_, name)| name.to_owned()).collect();
    use_effect_with(wanted.clone(), |wanted| {
        if !wanted.is_empty() {
            wasm_bindgen_futures::spawn_local(pictures::load());
        }
    });
    html! { if !wanted.is_empty() { <div hidden=true>for name in wanted { <StoredPicture {name} description="" /> }</div> } }
}

/// Gives the saved lectures their own copies of the course's pictures. They then outlast the course, and travel in a backup.
#[hook]
pub fn use_copies_of_course_pictures(state: &AppState, dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with(pictures::of_course(state.lectures.saved.text()), move |paths| {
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
