//! Tracks whether the presenter is using the pointer.

use crate::ui::platform::{document, window};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The time after the pointer's last movement at which it counts as idle, in milliseconds.
const IDLE_MS: u32 = 3000;

/// Sets the root's `data-pointing` attribute while the pointer moves or touches, and for a short time afterwards.
#[hook]
pub fn use_pointer_activity() {
    use_effect_with((), |()| {
        let idle = Rc::new(Cell::new(None));
        let listeners = ["pointermove", "pointerdown"].map(|kind| {
            let idle = Rc::clone(&idle);
            EventListener::new(&window(), kind, move |_| {
                document::set_root_attr("data-pointing", Some("true"));
                idle.set(Some(Timeout::new(IDLE_MS, || document::set_root_attr("data-pointing", None))));
            })
        });
        move || {
            drop((listeners, idle));
            document::set_root_attr("data-pointing", None);
        }
    });
}
