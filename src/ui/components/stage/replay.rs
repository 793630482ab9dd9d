//! A small stage that plays a run automatically, for pages without a session.

use super::token::Movement;
use super::{Scene, contents, gestures};
use crate::ui::components::common::node_names::with_node_names;
use crate::ui::components::common::words::{button, flag, localized};
use crate::ui::hooks::keys::target_of;
use crate::ui::hooks::motion::{phase_style, use_phases};
use crate::ui::platform::document;
use crate::ui::platform::geometry::SizeWatch;
use crate::ui::store::use_language;
use app::Simulation;
use gloo_timers::callback::Timeout;
use protocol::NodeSet;
use scene::picture::decimal;
use scene::{Medium, PhaseKind, Size, StageLayout, StepGroup, Target, Transition, Verb, View};
use sim::{Event, History, MsgId};
use std::cell::RefCell;
use std::cmp::Ordering;
use std::rc::Rc;
use text::Terms;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties)]
pub struct ReplayProps {
    /// The replay advances to this history's cursor.
    pub history: Rc<History>,
    /// The step that is shown first.
    pub from: usize,
    /// The pause after each wave of steps, in milliseconds.
    pub rest_ms: u32,
    /// Whether to add a description of the last step and a pause button.
    #[prop_or_default]
    pub has_details: bool,
    /// Whether to hide the chosen value.
    #[prop_or_default]
    pub is_secret: bool,
    /// Receives the position whose state is shown.
    #[prop_or_default]
    pub on_shown: Callback<usize>,
    /// If set, the user can deliver and drop messages, and this receives those events.
    #[prop_or_default]
    pub on_move: Option<Callback<Vec<Event>>>,
}

impl PartialEq for ReplayProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.history, &other.history)
            && (self.rest_ms, self.has_details, self.is_secret)
                == (other.rest_ms, other.has_details, other.is_secret)
    }
}

#[component]
pub fn Replay(props: &ReplayProps) -> Html {
    use_language();
    let canvas = use_node_ref();
    let size = use_state_eq(|| Size { width: 600.0, height: 340.0 });
    use_effect_with((canvas.clone(), size.setter()), |(canvas, size)| {
        let size = size.clone();
        let watch =
            canvas.cast::<Element>().and_then(|element| SizeWatch::new(&element, move |new| size.set(new)));
        move || drop(watch)
    });
    let is_paused = use_state(|| false);
    let Playhead { wave: (start, end), serial } = use_playhead(props, *is_paused);
    let at = |position| {
        let mut history = History::clone(&props.history);
        history.seek(position);
        history
    };
    let before = at(start);
    let after = at(end);
    let transition =
        if start < end { Transition::of(&StepGroup::since(&after, start)) } else { Transition::default() };
    let phases = use_phases(serial, &transition, 1000);
    let travelling = phases.current.as_ref().filter(|phase| phase.kind == PhaseKind::Travel);
    let history = if travelling.is_some() { &before } else { &after };
    let on_shown = props.on_shown.clone();
    use_effect_with(phases.current.as_ref().map_or(end, scene::MotionPhase::told), move |position| {
        on_shown.emit(*position);
    });
    // The steps before an exercise are only its setting, and are not highlighted.
    let is_setting = (props.has_details || props.is_secret) && history.position() == props.from;
    let group =
        if is_setting { StepGroup::since(history, props.from) } else { last_wave(history, props.from) };
    let view_of = |history| View {
        is_secret: props.is_secret,
        ..View::at(history, History::cursor(history), Terms::Standard)
    };
    let view =
        &if is_setting { View { step: None, before: None, ..view_of(history) } } else { view_of(history) };
    let earlier = use_earlier_stage(history.position(), *size);
    let mut stage = match &earlier.borrow().before {
        Some(before) => before.followed_by(view, &group, Medium::Picture),
        None => StageLayout::new(view, &group, *size, Medium::Picture),
    };
    earlier.borrow_mut().now = Some(stage.clone());
    if let Some(phase) = travelling {
        let next = stage.followed_by(&view_of(&after), &StepGroup::since(&after, start), Medium::Picture);
        stage = stage.travelling(&next, &phase.messages);
    }
    let stage = &Rc::new(stage);
    let drag = use_mut_ref(Vec::new);
    let on_move = props.on_move.as_ref();
    let onpointerdown =
        on_move.map(|on_move| gestures::on_press(on_move.reform(dragged), stage, NodeSet::default(), &drag));
    let onclick = on_move.map(|on_move| on_token(on_move, stage, |_: &MouseEvent| Some(Event::Deliver)));
    let onkeydown = on_move.map(|on_move| {
        on_token(on_move, stage, |key: &KeyboardEvent| {
            ["x", "Delete"].contains(&key.key().as_str()).then_some(Event::Drop)
        })
    });
    let safety = &scene::safety(view);
    let phase = phases.current.as_ref().map(|phase| phase.kind);
    let scene = Scene { movement: phase.map(Movement::Step), ..Scene::passive(stage, safety) };
    let label = localized(if *is_paused { "replay-resume" } else { "replay-pause" });
    let pause = Callback::from(move |_| is_paused.set(!*is_paused));
    html! {
        <div class="replay" data-phase={phase.map(PhaseKind::key)} style={phase_style(1000)}>
            <div class="canvas" ref={canvas} inert={on_move.is_none()} {onpointerdown} {onclick} {onkeydown} style={format!("--u:{}", decimal(stage.unit, 3))}
                data-narrow={flag(stage.is_narrow)} data-flat={flag(stage.is_flat)}>{ contents(&scene) }</div>
            if props.has_details {
                <p class="replay-step">
                    if end < props.history.position() { { button("line small", label, pause) } }
                    <b role="status" data-holds={flag(safety.choice_holds)}>{ &safety.chosen_words }</b>
                    if history.position() > props.from { <span>{ with_node_names(scene::caption(view, &group, scene::SENTENCES_MAX, &|_| true)) }</span> }
                </p>
            }
            { phases.clock }
        </div>
    }
}

fn dragged(simulation: Simulation) -> Vec<Event> {
    let Simulation::ApplyToAll(verb, messages) = simulation else { return Vec::new() };
    messages.into_iter().map(if verb == Verb::Deliver { Event::Deliver } else { Event::Drop }).collect()
}

/// What happens to a message.
type Fate = fn(MsgId) -> Event;

/// Returns a listener that acts on the messages of the token under a click or a key.
fn on_token<E: AsRef<web_sys::Event> + 'static>(
    on_move: &Callback<Vec<Event>>,
    stage: &Rc<StageLayout>,
    fate: fn(&E) -> Option<Fate>,
) -> Callback<E> {
    let stage = Rc::clone(stage);
    let events = move |event: E| {
        let target = target_of(&event.as_ref().target()?.dyn_into().ok()?)?;
        let token = stage.tokens.iter().find(|token| Target::Message(token.id) == target)?;
        Some(token.stands_for.iter().copied().map(fate(&event)?).collect())
    };
    let on_move = on_move.clone();
    Callback::from(move |event| events(event).map_or((), |events| on_move.emit(events)))
}

/// The stage at one position, and the one that was shown before it.
#[derive(Default)]
struct Stages {
    position: usize,
    now: Option<StageLayout>,
    before: Option<StageLayout>,
}

#[hook]
fn use_earlier_stage(position: usize, size: Size) -> Rc<RefCell<Stages>> {
    let cell = use_mut_ref(Stages::default);
    let last = cell.take();
    let before = match last.position.cmp(&position) {
        Ordering::Less => last.now,
        Ordering::Equal => last.before,
        Ordering::Greater => None,
    };
    cell.replace(Stages { position, now: None, before: before.filter(|stage| stage.size == size) });
    cell
}

/// Returns the wave that leads to a history's cursor, in a replay that starts at position `from`.
fn last_wave(history: &History, from: usize) -> StepGroup<'_> {
    StepGroup::since(history, from).waves().pop().unwrap_or_else(|| StepGroup::last(history))
}

/// The wave that a replay shows.
#[derive(Clone, Copy, PartialEq)]
struct Playhead {
    /// The positions before and after the wave.
    wave: (usize, usize),
    /// The number of waves played.
    serial: u32,
}

/// Moves on to the next wave once the current one has been animated and read. If the run grows, the replay skips to its
/// previous end, so that it never lags behind the user's clicks.
#[hook]
fn use_playhead(props: &ReplayProps, is_paused: bool) -> Playhead {
    let from = props.from;
    let last = props.history.position();
    let playhead = use_state(|| Playhead { wave: (from, from), serial: 0 });
    let previous_last = use_mut_ref(|| last);
    let history = Rc::clone(&props.history);
    let rest_ms = props.rest_ms;
    let current = *playhead;
    use_effect_with((current, last, is_paused), move |_| {
        let previous_last = previous_last.replace(last);
        let (start, delay) = match previous_last.cmp(&last) {
            Ordering::Less => (previous_last, 0),
            Ordering::Greater => (from, 0),
            Ordering::Equal => {
                let mut shown = History::clone(&history);
                shown.seek(current.wave.1);
                (
                    current.wave.1,
                    Transition::of(&StepGroup::since(&shown, current.wave.0)).duration_ms() + rest_ms,
                )
            }
        };
        let next = StepGroup::since(&history, start).waves().first().map(|wave| (wave.start(), wave.end()));
        let advance =
            |wave| Timeout::new(delay, move || playhead.set(Playhead { wave, serial: current.serial + 1 }));
        let timeout = next.filter(|_| !is_paused && !document::prefers_reduced_motion()).map(advance);
        move || drop(timeout)
    });
    if document::prefers_reduced_motion() || current.wave.1 > last {
        Playhead { wave: (last, last), ..current }
    } else {
        current
    }
}
