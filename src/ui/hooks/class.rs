//! Connects a lecturer's page to the relay, and keeps the counts through a reload.

use super::saving::load_tab;
use crate::app::{AppState, ClassAction};
use crate::ui::platform::{network, saved, url};
use crate::ui::store::Dispatch;
use gloo_timers::callback::Interval;
use std::rc::Rc;
use yew::prelude::*;

const CLASS_KEY: &str = "paxoscope.class.1";
const UPDATE_INTERVAL_MS: u32 = 700;

/// Returns the action that starts the class, if `static/class/lecture.js` has given this tab a key. A static site has no
/// such page, so it never contacts a server.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the time is a positive integer")]
pub fn class_start() -> Option<ClassAction> {
    let address = url::address_without_hash();
    let key = load_tab(&format!("paxoscope.class-key@{}/", address.rsplit_once('/')?.0));
    (!key.is_empty()).then(|| ClassAction::Start {
        key,
        saved: load_tab(CLASS_KEY),
        now: js_sys::Date::now() as u64,
    })
}

/// Sends the update at once when it changes, and repeats it to collect the votes.
#[hook]
pub fn use_class(state: &AppState, dispatch: &Dispatch) {
    let (last_reply, dispatch) = (use_mut_ref(|| None), dispatch.clone());
    use_effect_with(state.class().map(|class| class.update()), move |update| {
        last_reply.take();
        let repeater = update.clone().map(|update| {
            let send = move || {
                let (update, last_reply, dispatch) =
                    (update.clone(), Rc::clone(&last_reply), dispatch.clone());
                wasm_bindgen_futures::spawn_local(async move {
                    let reply = network::post_json("relay/lecture", &update).await;
                    let action =
                        reply.map_or_else(ClassAction::Failure, |text| ClassAction::Reply(text.into()));
                    // Every action renders the page.
                    if last_reply.replace(Some(action.clone())).as_ref() != Some(&action) {
                        dispatch.0.dispatch(action.into());
                    }
                });
            };
            send();
            Interval::new(UPDATE_INTERVAL_MS, send)
        });
        move || drop(repeater)
    });
    use_effect_with(state.class().cloned(), |class| {
        if let Some(class) = class {
            saved::save_for_tab(CLASS_KEY, &class.saved());
        }
    });
}
