//! Connects a lecturer's page to the relay, and shares the class with the browser's other tabs and later visits.

use super::saving::load_tab;
use crate::ui::platform::storage::{self, scoped};
use crate::ui::platform::{dom, network, saved, system, url, window};
use crate::ui::store::Dispatch;
use app::{AppState, ClassAction, ClassVisit};
use gloo_events::EventListener;
use gloo_timers::callback::Interval;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::StorageEvent;
use yew::prelude::*;

/// Holds the lecturer's key and room, the lecture's questions and counts, and the tab that leads.
const CLASS_KEY: &str = "paxoscope.class.2";
/// Holds the class for one tab, in earlier releases and when local storage is full.
const TAB_CLASS_KEY: &str = "paxoscope.class.1";
/// The leader changes this entry when it closes, so that another tab takes over.
const VACANCY_KEY: &str = "paxoscope.class-vacancy";
const UPDATE_INTERVAL_MS: u32 = 700;

/// Returns the action that starts the class, if `static/class/lecture.js` has given this tab a key, or if the server has a
/// relay. A static site has neither, so it never contacts a server.
pub fn class_start() -> Option<ClassAction> {
    let address = url::address_without_hash();
    let (site, _) = address.rsplit_once('/')?;
    let non_empty = |text: String| (!text.is_empty()).then_some(text);
    let key = non_empty(load_tab(&format!("paxoscope.class-key@{site}/")));
    let has_relay = dom::find("meta[name=paxoscope-relay]").is_some();
    (key.is_some() || has_relay).then(|| {
        ClassAction::Start(ClassVisit {
            key,
            pass: non_empty(storage::get(&format!("paxoscope.class-pass@{site}/"))),
            saved: non_empty(storage::get(&scoped(CLASS_KEY))).unwrap_or_else(|| load_tab(TAB_CLASS_KEY)),
            now: now(),
            tab: u32::from_le_bytes(system::random_bytes()),
            is_in_background: is_hidden(),
        })
    })
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the time is a positive integer")]
fn now() -> u64 {
    js_sys::Date::now() as u64
}

fn is_hidden() -> bool {
    window().document().is_some_and(|document| document.hidden())
}

/// Runs the class, if there is one.
#[hook]
pub fn use_class(state: &AppState, dispatch: &Dispatch) {
    use_relay(state, dispatch);
    let leading = state.class().filter(|class| class.is_leader());
    use_effect_with(leading.cloned(), |class| {
        if let Some(text) = class.as_ref().map(|class| class.saved(now()))
            && !storage::replace(&scoped(CLASS_KEY), &text)
        {
            saved::save_for_tab(TAB_CLASS_KEY, &text);
        }
    });
    use_effect_with(leading.is_some(), |is_leader| {
        let resign = |_: &Event| _ = storage::replace(&scoped(VACANCY_KEY), &now().to_string());
        let listener = is_leader.then(|| EventListener::new(&window(), "pagehide", resign));
        move || drop(listener)
    });
    let dispatch = dispatch.clone();
    use_effect_with(state.class().is_some(), move |has_class| {
        let listeners = has_class.then(|| follow_tabs(&dispatch));
        move || drop(listeners)
    });
}

/// Copies what the leader stores, and takes over when the lecturer turns to this tab or the leader closes.
fn follow_tabs(dispatch: &Dispatch) -> [EventListener; 3] {
    let listen = |kind: &'static str, react: fn(&Dispatch, &Event)| {
        let dispatch = dispatch.clone();
        EventListener::new(&window(), kind, move |event| react(&dispatch, event))
    };
    [
        listen("focus", |dispatch, _| lead(dispatch)),
        listen("visibilitychange", |dispatch, _| {
            if !is_hidden() {
                lead(dispatch);
            }
        }),
        listen("storage", |dispatch, event| {
            let Some(event) = event.dyn_ref::<StorageEvent>() else { return };
            if event.key() == Some(scoped(CLASS_KEY)) {
                dispatch.dispatch(ClassAction::Stored(event.new_value().unwrap_or_default().into()));
            } else if event.key() == Some(scoped(VACANCY_KEY)) {
                lead(dispatch);
            }
        }),
    ]
}

fn lead(dispatch: &Dispatch) {
    // A tab that the browser had frozen has missed the leader's changes.
    dispatch.dispatch(ClassAction::Stored(storage::get(&scoped(CLASS_KEY)).into()));
    dispatch.dispatch(ClassAction::Lead);
}

/// Sends the update at once when it changes, and repeats it to collect the votes.
#[hook]
fn use_relay(state: &AppState, dispatch: &Dispatch) {
    let last_reply = use_mut_ref(|| None);
    let dispatch = dispatch.clone();
    let update = state.class().filter(|class| class.is_leader()).map(|class| class.relay_update());
    use_effect_with(update, move |update| {
        last_reply.take();
        let repeater = update.clone().map(|update| {
            let send = move || {
                let update = update.clone();
                let last_reply = Rc::clone(&last_reply);
                let dispatch = dispatch.clone();
                wasm_bindgen_futures::spawn_local(async move {
                    let reply = network::post_json("relay/lecture", &update).await;
                    let action =
                        reply.map_or_else(ClassAction::Failure, |text| ClassAction::Reply(text.into()));
                    // Every action renders the page.
                    if last_reply.replace(Some(action.clone())).as_ref() != Some(&action) {
                        dispatch.dispatch(action);
                    }
                });
            };
            send();
            Interval::new(UPDATE_INTERVAL_MS, send)
        });
        move || drop(repeater)
    });
}
