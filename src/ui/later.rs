//! What may follow a step one picture after the stage: the diagram, and lists and words beside it. The eye is on the stage; so a
//! step is seen sooner, by the time that all the rest takes. What moves in the diagram catches up at once (`static/start.js`).

use super::browser;
use super::focus::rescue;
use super::kept::use_kept;
use super::memo::{memo, part};
use super::spacetime::reveal_step;
use super::store::{Dispatch, use_dispatch};
use super::work::use_work;
use crate::app::{AppState, Session};
use crate::sim::MomentId;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use yew::functional::Hook;
use yew::prelude::*;

/// A part of the page that is drawn from all that the page knows.
type Region = fn(&Dispatch, &AppState) -> Html;

/// Equal while it is the same state.
#[derive(Clone)]
struct Sight {
    state: Rc<AppState>,
    region: Region,
}

impl PartialEq for Sight {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

/// Draws a region: at once what somebody does there, and a step after the next picture.
pub fn later(key: &str, state: &Rc<AppState>, region: Region) -> Html {
    part(key, Sight { state: Rc::clone(state), region }, |context, sight| use_later(sight).run(context))
}

/// Does something when the next picture of the page has been drawn.
fn after_picture(work: impl FnOnce() + 'static) {
    let work = Closure::once_into_js(move || {
        Timeout::new(0, work).forget();
    });
    let _ = browser::window().request_animation_frame(work.unchecked_ref());
}

fn moment(state: &AppState) -> Option<MomentId> {
    state.session().map(|session| session.history.cursor())
}

/// Whether the second is another moment of the same run. Another run is shown at once, everywhere: who presses what is left of
/// the last one would ask for what this one has not.
fn is_step(before: &AppState, after: &AppState) -> bool {
    let is_same = |(a, b): (&Session, &Session)| {
        Rc::ptr_eq(a.history.world().setup(), b.history.world().setup())
            && a.history.cursor() != b.history.cursor()
    };
    before.session().zip(after.session()).is_some_and(is_same)
}

#[hook]
fn use_later(sight: &Sight) -> Html {
    // All as it was when the last picture was drawn.
    let before = use_kept(|| Rc::clone(&sight.state));
    let state = Rc::clone(if is_step(&before, &sight.state) { &before } else { &sight.state });
    use_work(sight.clone(), move |sight| {
        let state = Rc::clone(&sight.state);
        after_picture(move || before.set(state));
    });
    use_work((moment(&state), state.time.tab), |(_, tab)| {
        rescue();
        reveal_step(*tab);
    });
    memo(0, (Sight { state, region: sight.region }, use_dispatch()), |(sight, dispatch)| {
        (sight.region)(dispatch, &sight.state)
    })
}
