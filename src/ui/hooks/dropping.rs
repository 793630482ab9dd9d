//! Takes the files that are dropped on the page or pasted into it.

use crate::ui::platform::dropped::{Dropped, entries_with_folder, listed};
use crate::ui::platform::opening::{PictureUse, open_files, open_folders};
use crate::ui::platform::{dom, window};
use crate::ui::store::Dispatch;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, DragEvent};
use yew::prelude::*;

/// The pages on which a picture becomes a slide, or fills its place.
const PICTURE_TARGETS: &str = ".outline, .lecture-tile, main .missing-picture";

fn picture_use() -> PictureUse {
    if dom::find(PICTURE_TARGETS).is_some() { PictureUse::Slide } else { PictureUse::Mistake }
}

fn on_drag(event: &Event, dispatch: &Dispatch) {
    let data = event.dyn_ref().and_then(DragEvent::data_transfer);
    // Ignore text that is dragged within the page.
    let Some(data) = data.filter(|data| data.types().includes(&"Files".into(), 0)) else { return };
    event.prevent_default();
    if event.type_() != "drop" {
        return;
    }
    match entries_with_folder(&data) {
        Some(entries) => open_folders(entries, dispatch),
        None => open_files(listed(data.files()), picture_use(), dispatch),
    }
}

fn on_paste(event: &Event, dispatch: &Dispatch) {
    let Some(data) = event.dyn_ref().and_then(ClipboardEvent::clipboard_data) else { return };
    // Office programs copy text together with a picture of it.
    let is_text = data.types().includes(&"text/plain".into(), 0)
        && dom::is_within(event, "input, textarea, source-editor");
    let files = listed(data.files());
    if files.iter().any(Dropped::is_picture) && !is_text && picture_use() == PictureUse::Slide {
        open_files(files, PictureUse::Slide, dispatch);
    }
}

#[hook]
pub fn use_drop(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listeners = ["dragover", "drop"].map(|kind| {
            let dispatch = dispatch.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window(), kind, options, move |event| on_drag(event, &dispatch))
        });
        let paste = EventListener::new(&window(), "paste", move |event| on_paste(event, &dispatch));
        move || drop((listeners, paste))
    });
}
