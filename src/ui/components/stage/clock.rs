//! The stage's clock, and the panel with its settings.

use crate::app::{ClockAction, MeasurementAction, Page};
use crate::text::{milliseconds, say};
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::timing::TimingForm;
use crate::ui::components::common::words::{button, flag, localized, localized_attr, nothing};
use crate::ui::store::{Store, send, use_dispatch};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ClockProps {
    pub state: Store,
    /// The state on the stage, which lags behind while time passes.
    pub shown: Store,
}

#[component]
pub fn Clock(ClockProps { state, shown }: &ClockProps) -> Html {
    let dispatch = &use_dispatch();
    let Some(world) = state.session().map(|session| session.history.world()) else { return nothing() };
    if world.time().is_none() && !state.offers_time() {
        return nothing();
    }
    let reading = shown.shown_time().map(|time| milliseconds(time.rounded_down().0));
    let name = reading.as_ref().map(|time| say("clock-label", &[("time", time.as_str().into())]));
    let is_open = state.is_clock_open();
    let is_sandbox = matches!(state.page, Page::Sandbox(_));
    let on_change = {
        let dispatch = dispatch.clone();
        Callback::from(move |timing| dispatch.dispatch(ClockAction::Set(Rc::new(timing))))
    };
    let wait = world.timing().map(|timing| timing.longest_timeout().rounded_up()).map(|duration| {
        let label = say("clock-wait", &[("time", milliseconds(duration.0).into())]);
        button("line small", label, send(dispatch, ClockAction::Wait(duration)))
    });
    html! {
        <div class="clock" data-on={flag(reading.is_some())}>
            // A task has no Play, so this is how its time passes.
            if state.task().is_some() { { wait } }
            <button type="button" class="line small clock-face" aria-label={name} aria-expanded={flag(is_open)}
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
