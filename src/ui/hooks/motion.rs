//! Plays a step's transition. The stage changes once the messages have arrived, and the rest of the page after that.
//!
//! The reducer is never delayed: keys, the transport and the live region always work on the actual state.

use super::playback::use_rapid_steps;
use crate::ui::platform::{document, window};
use crate::ui::store::Store;
use app::{AppState, commands};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use lesson::construction::Picture;
use protocol::saturating_u32;
use scene::{Flow, MotionPhase, PhaseKind, Transition};
use sim::MsgId;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// The highest speed exponent at which steps are animated.
const SPEED_MAX: i8 = 2;

/// The motion on the page, as a context.
#[derive(Clone, PartialEq)]
pub struct Motion {
    /// The actual state, which may be ahead of the one shown.
    pub actual: Store,
    /// The stage takes its state from here. As a prop, it could arrive a frame later than its phase.
    pub shown: Store,
    pub phase: Option<PhaseKind>,
    /// Set during [`PhaseKind::Travel`].
    pub travel: Option<Travel>,
    /// Whether the state shown lies between two waves, where the user cannot act.
    pub is_waypoint: bool,
    /// In a timed run, the time that is passing on the screen.
    pub flow: Option<Flow>,
}

/// The messages that are travelling, and the state once they have arrived.
#[derive(Clone, PartialEq)]
pub struct Travel {
    pub messages: Vec<MsgId>,
    pub next: Store,
}

/// The transition that leads to the actual state.
struct Playing {
    /// Counts the transitions, so that each restarts the phases.
    serial: u32,
    transition: Transition,
    earlier: Store,
    /// The states after each wave but the last, by position.
    waypoints: Vec<(usize, Store)>,
}

impl Playing {
    fn new(serial: u32, earlier: Store, actual: &Store, is_still: bool) -> Self {
        let transition = if is_still { Transition::default() } else { actual.transition_from(&earlier) };
        let arrivals: Vec<_> =
            transition.phases.iter().filter(|phase| phase.kind == PhaseKind::Arrive).collect();
        let waypoint = |phase: &&MotionPhase| {
            (phase.end, Store(Rc::new(actual.on_the_way_from(&earlier, phase.start, phase.end))))
        };
        let is_actual = |phase: &MotionPhase| {
            actual.shown_history().is_some_and(|history| history.position() == phase.end)
        };
        let waypoints = arrivals.iter().filter(|phase| !is_actual(phase)).map(waypoint).collect();
        Playing { serial, transition, earlier, waypoints }
    }

    fn state_at(&self, position: usize, actual: &Store) -> Store {
        if self.transition.phases.first().is_some_and(|first| first.start == position) {
            return self.earlier.clone();
        }
        self.waypoints.iter().find(|(at, _)| *at == position).map_or(actual, |(_, state)| state).clone()
    }
}

/// Returns the state for the page to show, the motion, and an element that must be rendered because it times the phases.
#[hook]
pub fn use_motion(actual: &Store) -> (Store, Motion, Html) {
    let is_rapid = use_rapid_steps(actual.session().map(|session| session.history.cursor()));
    let previous = use_mut_ref(|| actual.clone()).replace(actual.clone());
    let playing = use_mut_ref(|| Playing::new(0, actual.clone(), actual, true));
    let mut playing = playing.borrow_mut();
    if place(&previous) != place(actual) {
        // A timed run that plays has frames instead of transitions.
        let is_still = is_rapid || !can_animate(actual) || previous.flow().is_some();
        // A beat may follow another run.
        let earlier = actual.before_beat_slide().map_or(previous, |state| Store(Rc::new(state)));
        *playing = Playing::new(playing.serial.wrapping_add(1), earlier, actual, is_still);
    }
    let phases = use_phases(playing.serial, &playing.transition, actual.at_speed(1000));
    let phase = phases.current.as_ref();
    use_interruption(phase.map(|phase| Interruption {
        finish: phases.finish.clone(),
        is_long: phase.flow.is_some() && actual.presentation.is_on || actual.beat().is_some(),
    }));
    let shown = phase.map_or_else(|| actual.clone(), |phase| playing.state_at(phase.shown(), actual));
    let told = phase.map_or_else(|| actual.clone(), |phase| playing.state_at(phase.told(), actual));
    let travel = phase
        .filter(|phase| phase.kind == PhaseKind::Travel)
        .map(|phase| Travel { messages: phase.messages.clone(), next: playing.state_at(phase.end, actual) });
    let is_waypoint = playing.waypoints.iter().any(|(_, state)| *state == shown);
    let timed = phase.and_then(|phase| phase.flow).map(|flow| Flow { ms: actual.at_speed(flow.ms), ..flow });
    let phase = phase.map(|phase| phase.kind).filter(|_| timed.is_none());
    let motion = Motion {
        actual: actual.clone(),
        shown,
        phase,
        travel,
        is_waypoint,
        flow: timed.or_else(|| actual.flow()),
    };
    (told, motion, phases.clock)
}

/// How to end the motion that is playing.
struct Interruption {
    finish: Callback<()>,
    /// A wait or a beat plays for seconds, and shows its result only at the end. Stepping on would skip that result.
    is_long: bool,
}

fn is_step_key(event: &Event) -> bool {
    let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return false };
    commands().iter().any(|command| command.id == "step" && command.keys.contains(&event.key().as_str()))
}

/// Lets a key or a click finish the motion. The listeners stay installed, because an effect may run after the next key.
#[hook]
fn use_interruption(interruption: Option<Interruption>) {
    let latest = use_mut_ref(|| None);
    latest.replace(interruption);
    use_effect_with((), move |()| {
        let listen = |kind, interrupt: fn(Callback<()>)| {
            let latest = Rc::clone(&latest);
            let capture = EventListenerOptions::run_in_capture_phase();
            EventListener::new_with_options(&window(), kind, capture, move |event| {
                if let Some(Interruption { finish, is_long }) = latest.take() {
                    if is_long && is_step_key(event) {
                        event.stop_immediate_propagation();
                    }
                    interrupt(finish);
                }
            })
        };
        let on_key = listen("keydown", |finish| finish.emit(()));
        // A click is aimed at what is on the screen, so its handler runs first.
        let on_click = listen("click", |finish| {
            Timeout::new(0, move || finish.emit(())).forget();
        });
        move || drop((on_key, on_click))
    });
}

/// Identifies the run, its moment and the lesson's stop. Any other change to the state leaves the motion running.
fn place(state: &AppState) -> impl PartialEq + use<> {
    let moment = state
        .session()
        .map(|session| (Rc::as_ptr(session.history.world().setup()), session.history.cursor()));
    (moment, state.page.lesson().map(|page| page.stop), state.observer())
}

fn can_animate(state: &AppState) -> bool {
    let has_stage = match state.beat() {
        Some(beat) => beat.picture != Picture::Diagram,
        None => state.diagram_place() != app::DiagramPlace::Alone,
    };
    has_stage
        && !state.progress.reads_tables
        && state.speed <= SPEED_MAX
        && !document::prefers_reduced_motion()
}

/// Plays a diagram's new steps one after the other. Returns the time that this takes in milliseconds, and the element that
/// times it, for as long as it lasts.
#[hook]
pub fn use_sequence(state: &AppState, waves: usize) -> Option<(u32, Html)> {
    const WAVE_MS: u32 = 550;
    const SEQUENCE_MAX_MS: u32 = 5_500;
    let is_rapid = use_rapid_steps(state.session().map(|session| session.history.cursor()));
    let is_finished = use_memo(place(state), |_| Cell::new(is_rapid || document::prefers_reduced_motion()));
    let update = use_force_update();
    let is_playing = waves > 0 && !is_finished.get();
    let finish = Callback::from(move |()| {
        is_finished.set(true);
        update.force_update();
    });
    use_interruption(is_playing.then(|| Interruption { finish: finish.clone(), is_long: true }));
    let ms = (WAVE_MS * saturating_u32(waves)).min(SEQUENCE_MAX_MS);
    is_playing.then(|| (ms, clock(&state.address(), ms, &finish)))
}

/// An invisible element whose CSS animation ends after some time, and so stays in step with the picture.
fn clock(key: &str, ms: u32, on_end: &Callback<()>) -> Html {
    let style = format!("animation-delay:{ms}ms");
    html! { <i class="motion-clock" {key} {style} onanimationend={on_end.reform(|_| ())} /> }
}

/// The progress through a transition.
pub struct Phases {
    /// `None` once the transition is over.
    pub current: Option<MotionPhase>,
    /// The element that times the phase.
    pub clock: Html,
    /// Ends the transition at once.
    pub finish: Callback<()>,
}

/// Steps through a transition's phases, starting again whenever `serial` changes. `second_ms` is the length of a second at
/// the current speed.
#[hook]
pub fn use_phases(serial: u32, transition: &Transition, second_ms: u32) -> Phases {
    let progress = use_state_eq(|| (serial, 0));
    let index = if progress.0 == serial { progress.1 } else { 0 };
    let go_to = |index: usize| {
        let progress = progress.setter();
        Callback::from(move |()| progress.set((serial, index)))
    };
    let current = transition.phases.get(index).cloned();
    let clock = current.as_ref().map(|phase| {
        clock(&format!("{serial}.{index}"), phase.duration_ms() * second_ms / 1000, &go_to(index + 1))
    });
    Phases { current, clock: html! { <>{ for clock }</> }, finish: go_to(usize::MAX) }
}

/// Returns the style that gives a stage's CSS animations the durations of the phases.
pub fn phase_style(second_ms: u32) -> String {
    let duration = |kind: PhaseKind| format!("--{}:{}ms", kind.key(), kind.duration_ms() * second_ms / 1000);
    [PhaseKind::Travel, PhaseKind::Arrive, PhaseKind::Adopt, PhaseKind::Reply].map(duration).join(";")
}
