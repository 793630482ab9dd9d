//! The clock that plays a run.

use crate::ui::store::Dispatch;
use app::{AppState, Page, Playback};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The delay before the first step of playback, in milliseconds at normal speed.
const START_MS: u32 = 400;

/// Schedules one tick after each step during playback. No timer runs while playback is paused.
#[hook]
pub fn use_clock(state: &AppState, dispatch: &Dispatch) {
    let session = state.session();
    let is_playing = state.is_playing() && !state.waits_for_menu();
    let place = match &state.page {
        Page::Lesson(page) => page.stop,
        _ => 0,
    };
    let cursor = session.map(|session| session.history.cursor());
    let dispatch = dispatch.clone();
    let was_playing = use_mut_ref(|| false);
    let dwell_ms = if is_playing { state.dwell_ms() } else { 0 };
    let frame = state.flow();
    let start_ms = frame.map_or(state.at_speed(START_MS), |frame| frame.ms);
    use_effect_with((is_playing, cursor, place, dwell_ms, frame), move |&(is_playing, ..)| {
        // The user has already read the moment at which they press Play.
        let delay = if was_playing.replace(is_playing) { dwell_ms } else { start_ms };
        let timeout = is_playing.then(|| Timeout::new(delay, move || dispatch.dispatch(Playback::Tick)));
        move || drop(timeout)
    });
}

/// Whether this step followed the previous one too quickly to animate, as with a held key or fast playback. An
/// animation that the next step interrupts is only a blur, and costs frames.
#[hook]
pub fn use_rapid_steps(cursor: Option<sim::MomentId>) -> bool {
    const SOON_MS: f64 = 150.0;
    let last = use_mut_ref(|| (cursor, f64::NEG_INFINITY, false));
    let mut last = last.borrow_mut();
    if last.0 != cursor {
        let now = js_sys::Date::now();
        // Opening a run is no step, so the first one is animated however soon it follows.
        let step_time = if last.0.is_some() { now } else { f64::NEG_INFINITY };
        *last = (cursor, step_time, now - last.1 < SOON_MS);
    }
    last.2
}
