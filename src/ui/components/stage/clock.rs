//! The stage's clock, and the panel with its settings.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::timing::TimingForm;
use crate::ui::components::common::words::{button, flag, icon_button, leaf, localized, localized_attr};
use crate::ui::hooks::reveal::send_and_reveal;
use crate::ui::store::{OpenRun, Store, send, use_dispatch};
use app::{ClockAction, MeasurementAction, Playback};
use gloo_timers::callback::Interval;
use scene::{FRAME_MS, Flow, Micros};
use std::rc::Rc;
use text::{milliseconds, say};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ClockProps {
    run: OpenRun,
    is_open: bool,
    host: Host,
    is_presented: bool,
    /// The time that is passing on the stage, which lags behind the state.
    pub flow: Option<Flow>,
}

/// The place of a run decides which buttons its clock has.
#[derive(Clone, Copy, PartialEq)]
pub enum Host {
    Lesson,
    Task,
    Sandbox,
    LectureSandbox,
}

impl ClockProps {
    /// Returns `None` if the run has no clock and cannot get one.
    pub fn of(state: &Store, flow: Option<Flow>) -> Option<Self> {
        let run = OpenRun::of(state).filter(|_| state.shown_time().is_some() || state.offers_time())?;
        let host = match state.page.shown_lesson() {
            Some(_) if state.task().is_some() => Host::Task,
            Some(_) => Host::Lesson,
            None if state.player().is_some() => Host::LectureSandbox,
            None => Host::Sandbox,
        };
        Some(ClockProps {
            run,
            is_open: state.is_clock_open(),
            host,
            is_presented: state.presentation.is_seen(),
            flow,
        })
    }
}

#[component]
pub fn Clock(props: &ClockProps) -> Html {
    let ClockProps { ref run, is_open, host, is_presented, flow } = *props;
    let dispatch = &use_dispatch();
    let time = use_running_time(flow);
    let world = run.session().history.world();
    let reading = time.map(|time| milliseconds(time.rounded_down().0));
    let name = reading.as_ref().map(|time| say("clock-label", &[("time", time.as_str().into())]));
    let play = if run.session().is_playing { "transport-pause" } else { "command-play" };
    // A new callback would render the form again in every frame, and undo what the user types in it.
    let on_change = {
        let dispatch = dispatch.clone();
        use_callback((), move |timing, ()| dispatch.dispatch(ClockAction::Set(Rc::new(timing))))
    };
    let wait = world.timing().map(|timing| timing.longest_timeout().rounded_up()).map(|duration| {
        let label = say("clock-wait", &[("time", milliseconds(duration.0).into())]);
        button("plain small", label, send(dispatch, ClockAction::Wait(duration)))
    });
    html! {
        <div class="clock" data-on={flag(reading.is_some())}>
            // A task has no Play, so this is how its time passes.
            if host == Host::Task { { wait } }
            else if reading.is_some() && is_presented {
                { button("plain small clock-play", localized(play), send(dispatch, Playback::Play)) }
            }
            <button type="button" class="plain small clock-face" aria-label={name} aria-expanded={flag(is_open)}
                onclick={send_and_reveal(dispatch, ClockAction::TogglePanel, ".clock-panel")}>
                { icon("fire") }{ reading.unwrap_or_else(|| say("clock-off", &[])) }
            </button>
            if let Some(timing) = world.timing().filter(|_| is_open) {
                <section class="clock-panel" aria-label={localized_attr("clock-panel")}>
                    <header>
                        { leaf("b", "", localized("clock-panel")) }
                        { icon_button(localized_attr("clock-close"), icon("close"), false, send(dispatch, ClockAction::TogglePanel)) }
                    </header>
                    <TimingForm setup={Rc::clone(world.setup())} timing={Rc::clone(timing)} {on_change} />
                    if matches!(host, Host::Sandbox | Host::LectureSandbox) {
                        <p class="actions">
                            if host == Host::Sandbox {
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
