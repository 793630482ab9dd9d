//! The stage's clock, and the panel with its settings.

use crate::app::{ClockAction, MeasurementAction, Page, Playback};
use crate::scene::{FRAME_MS, Flow, Micros};
use crate::text::{milliseconds, say};
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::timing::TimingForm;
use crate::ui::components::common::words::{button, flag, localized, localized_attr, nothing};
use crate::ui::store::{Store, send, use_dispatch};
use gloo_timers::callback::Interval;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ClockProps {
    pub state: Store,
    /// The time that is passing on the stage, which lags behind the state.
    pub flow: Option<Flow>,
}

#[component]
pub fn Clock(ClockProps { state, flow }: &ClockProps) -> Html {
    let dispatch = &use_dispatch();
    let time = use_running_time(*flow);
    let Some(world) = state.session().map(|session| session.history.world()) else { return nothing() };
    if world.time().is_none() && !state.offers_time() {
        return nothing();
    }
    let reading = time.map(|time| milliseconds(time.rounded_down().0));
    let name = reading.as_ref().map(|time| say("clock-label", &[("time", time.as_str().into())]));
    let is_open = state.is_clock_open();
    let is_sandbox = matches!(state.page, Page::Sandbox(_));
    let is_playing = state.session().is_some_and(|session| session.is_playing);
    let play = if is_playing { "transport-pause" } else { "command-play" };
    let on_change = {
        let dispatch = dispatch.clone();
        Callback::from(move |timing| dispatch.dispatch(ClockAction::Set(Rc::new(timing))))
    };
    let wait = world.timing().map(|timing| timing.longest_timeout().rounded_up()).map(|duration| {
        let label = say("clock-wait", &[("time", milliseconds(duration.0).into())]);
        button("plain small", label, send(dispatch, ClockAction::Wait(duration)))
    });
    html! {
        <div class="clock" data-on={flag(reading.is_some())}>
            // A task has no Play, so this is how its time passes.
            if state.task().is_some() { { wait } }
            else if reading.is_some() && state.presentation().is_seen() {
                { button("plain small clock-play", localized(play), send(dispatch, Playback::Play)) }
            }
            <button type="button" class="plain small clock-face" aria-label={name} aria-expanded={flag(is_open)}
                onclick={send(dispatch, ClockAction::TogglePanel)}>
                { icon("fire") }{ reading.unwrap_or_else(|| say("clock-off", &[])) }
            </button>
            if let Some(timing) = world.timing().filter(|_| is_open) {
                <section class="clock-panel" aria-label={localized_attr("clock-panel")}>
                    <TimingForm setup={Rc::clone(world.setup())} timing={Rc::clone(timing)} {on_change} />
                    if is_sandbox {
                        <p class="actions">
                            if state.player().is_none() {
                                { button("solid small", localized("measure-run"), send(dispatch, MeasurementAction::Open)) }
                            }
                            { button("line small", localized("clock-turn-off"), send(dispatch, ClockAction::TurnOff)) }
                        </p>
                    }
                </section>
            }
        </div>
    }
}

/// Returns the time on the clock. A lesson's flow can last for seconds, so the clock runs on within it.
#[hook]
fn use_running_time(flow: Option<Flow>) -> Option<Micros> {
    let started_ms = use_memo(flow, |_| js_sys::Date::now());
    let render = use_force_update();
    use_effect_with(flow, move |flow| {
        let is_long = flow.is_some_and(|flow| flow.ms > FRAME_MS);
        let ticks = is_long.then(|| Interval::new(FRAME_MS, move || render.force_update()));
        move || drop(ticks)
    });
    let flow = flow?;
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the cast saturates")]
    let elapsed_ms = (js_sys::Date::now() - *started_ms) as u32;
    let length = flow.until.0.saturating_sub(flow.from.0);
    let passed = length * u64::from(elapsed_ms.min(flow.ms)) / u64::from(flow.ms.max(1));
    Some(Micros(flow.from.0 + passed))
}
