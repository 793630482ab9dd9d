//! Keeps the URL and the application state synchronized.

use super::focus::leave_field;
use crate::ui::platform::{dom, url, window};
use crate::ui::store::Dispatch;
use crate::ui::titles::HistoryEntry;
use app::{AppState, LocaleSource, Navigation, PreferenceChange, Problem, Request, Route, WhatIfAction};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use lesson::share::{language_of, repaired};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The delay before the URL is updated after a step, in milliseconds. Later steps share the update. Browsers limit URL
/// changes (Chromium to 200 in ten seconds, Safari to 100 in thirty), so holding a key down would otherwise leave a
/// stale URL.
const ADDRESS_AFTER_MS: u32 = 400;

/// Dispatches the requests that open the current URL, on page load and whenever the URL changes.
pub fn open_current_url(mut act: impl FnMut(Request)) {
    let hash = url::hash();
    if let Some(tag) = language_of(&repaired(&hash)) {
        act(PreferenceChange::Language(tag.to_owned(), LocaleSource::Link).into());
    }
    act(Navigation::Arrive(hash).into());
}

/// Navigates when the URL changes, and updates the URL when the state changes. Each new page gets its own entry in the
/// browser's history.
///
/// The entry is made while rendering. On a slow device, Yew handles further input before it runs the effects, which
/// would then miss a page.
#[hook]
pub fn use_address(state: &AppState, entry: HistoryEntry, dispatch: &Dispatch) {
    let place = Place {
        entry,
        address: state.address(),
        has_failed: state.problem.as_ref().is_some_and(Problem::is_about_address),
    };
    let bar = use_mut_ref(|| AddressBar::new(&place));
    let render = use_force_update();
    let listening = (Rc::clone(&bar), dispatch.clone());
    use_effect_with((), move |()| {
        let listeners = listen(listening.0, listening.1, render);
        move || drop(listeners)
    });
    let was_stale = bar.borrow().is_stale;
    bar.borrow_mut().show(place);
    if bar.borrow().is_stale && !was_stale {
        Timeout::new(ADDRESS_AFTER_MS, move || bar.borrow_mut().flush()).forget();
    }
}

fn listen(
    bar: Rc<RefCell<AddressBar>>,
    dispatch: Dispatch,
    render: UseForceUpdateHandle,
) -> [EventListener; 3] {
    let on_traversal = {
        let bar = Rc::clone(&bar);
        let dispatch = dispatch.clone();
        move |_: &Event| {
            let ended = bar.borrow_mut().end_detour();
            match ended {
                Detour::Open(_) => dispatch.dispatch(WhatIfAction::Leave),
                Detour::Closing(_) => render.force_update(),
                Detour::None | Detour::Closed => {}
            }
        }
    };
    let on_click = {
        let bar = Rc::clone(&bar);
        // Once the browser has followed the link, Back would lead to a stale address.
        move |event: &Event| {
            if dom::is_within(event, "a[href]") {
                bar.borrow_mut().flush();
            }
        }
    };
    let on_change = move |_: &Event| {
        let is_arrival = bar.borrow_mut().arrive();
        if is_arrival {
            leave_field();
            open_current_url(|action| dispatch.dispatch(action));
        }
    };
    [
        EventListener::new(&window(), "popstate", on_traversal),
        EventListener::new(&window(), "hashchange", on_change),
        EventListener::new(&window(), "click", on_click),
    ]
}

#[derive(Clone, PartialEq)]
struct Place {
    entry: HistoryEntry,
    address: String,
    /// An invalid address stays in the address bar, where it can be corrected.
    has_failed: bool,
}

/// *What if…* has an entry above its page's for as long as it is open, so that Back closes it and never reopens it.
#[derive(Default)]
enum Detour {
    #[default]
    None,
    Open(Place),
    /// The browser is on its way back to this place, and no entry may be written until it is there.
    Closing(Place),
    /// Its entry is the next one. A page cannot remove that, so Forward turns round there.
    Closed,
}

struct AddressBar {
    place: Place,
    /// The last URL fragment that the page has seen.
    known: String,
    /// Whether the URL has yet to catch up with the place.
    is_stale: bool,
    /// Whether the URL has changed since the last render, so that the browser has made the entry.
    has_arrived: bool,

    detour: Detour,
    /// Marks the entry of the latest detour.
    detour_id: f64,
}

impl AddressBar {
    fn new(place: &Place) -> Self {
        // The first render finds the address changed, and writes it.
        let place = Place { address: String::new(), ..place.clone() };
        AddressBar {
            place,
            known: url::hash(),
            is_stale: false,
            has_arrived: false,
            detour: Detour::None,
            detour_id: 0.0,
        }
    }

    fn show(&mut self, place: Place) {
        let has_entry = std::mem::take(&mut self.has_arrived);
        if place == self.place || matches!(self.detour, Detour::Closing(_)) {
            return;
        }
        let left = std::mem::replace(&mut self.place, place);
        self.is_stale = left.entry == self.place.entry;
        if self.is_stale || self.has_user_navigated() {
            return;
        }
        if self.place.entry == HistoryEntry::WhatIf && !has_entry {
            url::show_hash(&left.address, false);
            let beneath = Place { address: url::hash(), ..left };
            self.detour_id = js_sys::Math::random();
            if url::push_detour(&self.place.address, self.detour_id) {
                self.detour = Detour::Open(beneath);
            }
        } else {
            // A redirect replaces its history entry, because the Back button would otherwise lead forward again.
            let is_redirect = url::hash().parse().is_ok_and(|current: Route| current.is_redirect());
            url::show_hash(
                &self.place.address,
                !has_entry && !is_redirect && left.entry != HistoryEntry::WhatIf,
            );
            self.detour = match std::mem::take(&mut self.detour) {
                Detour::Open(beneath) if beneath.entry == self.place.entry && url::go_back() => {
                    Detour::Closing(beneath)
                }
                // The browser's Back has closed it.
                Detour::Closed if left.entry == HistoryEntry::WhatIf => Detour::Closed,
                _ => Detour::None,
            };
        }
        self.known = url::hash();
    }

    fn flush(&mut self) {
        if std::mem::take(&mut self.is_stale) && !self.place.has_failed && !self.has_user_navigated() {
            url::show_hash(&self.place.address, false);
            self.known = url::hash();
        }
    }

    /// On a busy machine, the `hashchange` event for a link or the Back button may not have arrived yet.
    fn has_user_navigated(&self) -> bool {
        self.known != url::hash()
    }

    /// Forgets the detour when the browser moves to another entry. Returns it if that is the one beneath it.
    fn end_detour(&mut self) -> Detour {
        let detour = std::mem::take(&mut self.detour);
        match &detour {
            Detour::Open(beneath) | Detour::Closing(beneath) if beneath.address == url::hash() => {
                self.detour = Detour::Closed;
                self.known = url::hash();
                self.place.address = url::hash();
                detour
            }
            Detour::Closed if url::is_at_detour(self.detour_id) && url::go_back() => {
                self.detour = Detour::Closing(Place { address: self.known.clone(), ..self.place.clone() });
                Detour::None
            }
            _ => Detour::None,
        }
    }

    /// Notes a change of the URL. Returns whether the page must open it.
    fn arrive(&mut self) -> bool {
        let is_arrival = self.has_user_navigated() && !matches!(self.detour, Detour::Closing(_));
        if is_arrival {
            self.known = url::hash();
            self.has_arrived = true;
            // The new page may wait for a download. Its address must not be overwritten meanwhile.
            self.is_stale = false;
        }
        is_arrival
    }
}
