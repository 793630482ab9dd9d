//! Keeps the URL and the application state synchronized.

use super::focus::leave_field;
use crate::app::{Action, AppState, LocaleSource, Problem, redirect};
use crate::share::{language_of, repaired};
use crate::ui::platform::browser;
use crate::ui::store::Dispatch;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// How long after a step the address follows, in milliseconds, with all steps until then. Browsers refuse to change it too often
/// (Chromium 200 times in ten seconds, Safari 100 times in thirty), and whoever holds a key down would be left at an old one.
const ADDRESS_AFTER_MS: u32 = 400;

/// The page that the address asks for, on arrival and whenever it changes.
pub fn arrival(mut act: impl FnMut(Action)) {
    let hash = browser::hash();
    if let Some(tag) = language_of(&repaired(&hash)) {
        act(Action::Speak(tag.to_owned(), LocaleSource::Link));
    }
    act(Action::Arrive(hash));
}

/// Goes where the address leads, and has it follow. A page that is told apart from the one before gets an entry of its own in the
/// browser's history.
#[hook]
pub fn use_address(state: &AppState, page: (&'static str, String), dispatch: &Dispatch) {
    // The address as the page knows it.
    let known = use_mut_ref(browser::hash);
    let (dispatch, heard) = (dispatch.clone(), Rc::clone(&known));
    use_effect_with((), move |()| {
        let listener = EventListener::new(&browser::window(), "hashchange", move |_| {
            leave_field();
            heard.replace(browser::hash());
            arrival(|action| dispatch.dispatch(action));
        });
        move || drop(listener)
    });
    let last = use_mut_ref(|| page.clone());
    // The address that is to follow; empty for none.
    let next = use_mut_ref(String::new);
    let has_failed = state.problem.as_ref().is_some_and(Problem::is_about_address);
    use_effect_with((state.address(), has_failed), move |(shown, has_failed): &(String, bool)| {
        let is_new_page = last.replace(page.clone()) != page;
        // An invalid address stays in the address bar, where it can be corrected.
        let hash = if *has_failed || is_new_page { String::new() } else { shown.clone() };
        let (is_late, is_waiting) = (!hash.is_empty(), !next.replace(hash).is_empty());
        if is_new_page {
            follow(&known, shown, true);
        } else if is_late && !is_waiting {
            let late = move || {
                let hash = next.take();
                if !hash.is_empty() {
                    follow(&known, &hash, false);
                }
            };
            Timeout::new(ADDRESS_AFTER_MS, late).forget();
        }
    });
}

/// Has the address say what is shown. Who has gone elsewhere meanwhile, by a link or the back button, goes there, even if the page
/// has not heard of it yet: a busy machine says so late.
fn follow(known: &RefCell<String>, hash: &str, is_new_page: bool) {
    if *known.borrow() == browser::hash() {
        // A redirect is replaced, or the Back button would lead forward again.
        browser::show_hash(hash, is_new_page && redirect(&browser::hash()).is_none());
        known.replace(browser::hash());
    }
}
