//! Draws the stage first. After a step, the other regions render the previous state for one more frame. Interacting
//! with those regions, or opening another run, updates them at once.

use super::focus::rescue;
use crate::ui::components::companion::reveal_step;
use crate::ui::platform::window;
use crate::ui::store::Store;
use app::AppState;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use yew::prelude::*;

/// The props of a page that shows a run.
#[derive(PartialEq, Properties)]
pub struct RunProps {
    pub state: Store,
    pub deferred: Store,
}

/// Returns the state, or the previous state after a step until the next frame has been painted.
#[hook]
pub fn use_deferred(state: &Store) -> Store {
    let painted = use_state_eq(|| state.clone());
    let shown = if is_step(&painted, state) { Store::clone(&painted) } else { state.clone() };
    use_effect_with(state.clone(), move |state| {
        let state = state.clone();
        let after_frame = Closure::once_into_js(move || {
            Timeout::new(0, move || painted.set(state)).forget();
        });
        let _ = window().request_animation_frame(after_frame.unchecked_ref());
    });
    use_effect_with((shown.session().map(|session| session.history.cursor()), shown.time.tab), |(_, tab)| {
        rescue();
        reveal_step(*tab);
    });
    shown
}

/// Whether the cursor moved within the same run. Another run is shown at once, because the old one's controls would not
/// apply to it.
fn is_step(before: &AppState, after: &AppState) -> bool {
    before.session().zip(after.session()).is_some_and(|(a, b)| {
        Rc::ptr_eq(a.history.world().setup(), b.history.world().setup())
            && a.history.cursor() != b.history.cursor()
    })
}
