//! Other windows: the embedding page, popups and dialogs.

use super::saved::{load_for_tab, save_for_tab};
use super::url::is_file;
use super::window;
use gloo_timers::callback::Timeout;
use js_sys::Promise;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{MessageEvent, Window};

/// Returns the embedding window, if this page is in a frame.
pub fn parent_window() -> Option<Window> {
    let parent = window().parent().ok().flatten()?;
    (parent != window()).then_some(parent)
}

/// Whether a message comes from the same origin. Local files have no origin, but only another file on the same disk can
/// embed or open one.
pub fn is_same_origin(event: &MessageEvent) -> bool {
    window().location().origin().is_ok_and(|origin| origin == event.origin()) || is_file()
}

/// Returns the name of the channel between this page and its speaker window. The name survives a reload.
pub fn channel_name() -> String {
    const KEY: &str = "paxoscope.channel";
    let mut name = load_for_tab(KEY);
    if name.is_empty() {
        let number = js_sys::Math::random().to_bits() ^ js_sys::Date::now().to_bits();
        name = format!("paxoscope-{number:x}");
        save_for_tab(KEY, &name);
    }
    name
}

/// Opens a popup window, or brings it to the front if it is already open.
pub fn open_window(address: String, name: &'static str) {
    in_own_task(move || {
        let _ = window().open_with_url_and_target_and_features(&address, name, "popup,width=900,height=700");
    });
}

/// Asks a question in the browser's dialog.
pub async fn confirm(question: &str) -> bool {
    let answer = Promise::new(&mut |resolve, _| {
        let question = question.to_owned();
        in_own_task(move || {
            let is_agreed = window().confirm_with_message(&question) == Ok(true);
            let _ = resolve.call1(&JsValue::NULL, &is_agreed.into());
        });
    });
    JsFuture::from(answer).await == Ok(JsValue::TRUE)
}

/// Firefox goes on resolving promises while it opens a window. Inside a future or a render, that would enter the queue
/// of futures a second time, and stop it for good.
fn in_own_task(open: impl FnOnce() + 'static) {
    Timeout::new(0, open).forget();
}
