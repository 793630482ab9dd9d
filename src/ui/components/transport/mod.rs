//! The playback toolbar: step, play, speed, the scrubber and a preview of the next event.

pub mod run_to;

use super::common::icons::icon;
use super::common::words::{button, icon_button, localized, localized_attr};
use crate::ui::store::{Dispatch, send, slot_attribute, use_dispatch, use_language};
use app::{AppState, Goal, Jump, Navigation, Page, Playback, Quiz, Request, Session, is_enabled};
use protocol::{Map, Setup};
use run_to::run_to_menu;
use scene::picture::{decimal, number};
use scene::{Tick, Timeline};
use std::rc::Rc;
use text::{Arg, Terms, say};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Builds the scrubber's timeline: the stops of a lesson while on its path, and otherwise the steps of the run. Also
/// returns the owner of each tick.
fn timeline(state: &AppState, session: &Session) -> (Timeline, Vec<Option<usize>>) {
    let history = &session.history;
    let timeline = scene::timeline(&session.history, session.terms);
    let owners =
        timeline.ticks.iter().map(|tick| scene::arrival_owner(history, history.line()[tick.at])).collect();
    let timeline = match &state.page {
        Page::Lesson(page) if page.follows_script() => {
            timeline.rescaled(page.stop, page.played.last_stop(), |events| page.stop_after(events))
        }
        _ => timeline,
    };
    (timeline, owners)
}

#[derive(PartialEq, Properties)]
pub struct TransportProps {
    /// The steps and their owners. A node does not know how many steps the run has, so its view has none.
    timeline: Option<(Timeline, Vec<Option<usize>>)>,
    setup: Rc<Setup>,
    terms: Terms,
    is_playing: bool,
    speed: i8,
    /// The label of the main button, once the user has left a lesson's script.
    way_back: Option<String>,
    can_undo: bool,
    can_redo: bool,
    /// The description of the next step.
    next: String,
}

impl TransportProps {
    pub fn of(state: &AppState) -> Option<Self> {
        let session = state.session()?;
        Some(TransportProps {
            timeline: state.observer().is_none().then(|| timeline(state, session)),
            setup: Rc::clone(session.history.world().setup()),
            terms: session.terms,
            is_playing: session.is_playing,
            speed: state.speed,
            way_back: state.is_off_script().then(|| state.return_label()),
            can_undo: is_enabled(state, "undo"),
            can_redo: is_enabled(state, "redo"),
            next: state.next_words(),
        })
    }
}

/// The playback toolbar.
#[component]
pub fn Transport(props: &TransportProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    html! {
        <footer>
            <div class="transport" role="toolbar" aria-label={localized_attr("region-transport")}>
                { buttons(dispatch, props) }
                <input type="checkbox" class="more" aria-label={localized_attr("transport-more")} title={localized_attr("transport-more")} />
                if let Some((timeline, owners)) = &props.timeline { { scrubber(dispatch, timeline, owners) } } else { <div class="scrubber-gap"></div> }
                <div class="next">
                    { icon_button(localized_attr("command-undo"), icon("undo"), !props.can_undo, send(dispatch, Playback::Undo)) }
                    { icon_button(localized_attr("command-redo"), icon("redo"), !props.can_redo, send(dispatch, Playback::Redo)) }
                    { icon_button(localized_attr("command-guess"), icon("help"), false, send(dispatch, Quiz::TogglePrediction)) }
                    { props.way_back.as_ref().map(|label| button("solid way-back", label.as_str(), send(dispatch, Navigation::Return))) }
                    <button type="button" class="next-step" onclick={send(dispatch, Playback::Step)}>
                        <span class="quiet">{ localized("next-label") }</span>{ " " }<b>{ &props.next }</b><kbd aria-hidden="true">{ "→" }</kbd>
                    </button>
                </div>
            </div>
        </footer>
    }
}

fn buttons(dispatch: &Dispatch, props: &TransportProps) -> Html {
    let button = |name: &'static str, id: &'static str, action: Request| {
        icon_button(localized_attr(&format!("command-{id}")), icon(name), false, send(dispatch, action))
    };
    let (play_icon, play_label) =
        if props.is_playing { ("pause", "transport-pause") } else { ("play", "command-play") };
    html! {
        <div class="buttons">
            { button("first", "first", Jump::First.into()) }
            { button("back", "back", Jump::Back.into()) }
            <button type="button" class="play" aria-label={say(play_label, &[])} title={say(play_label, &[])}
                onclick={send(dispatch, Playback::Play)}>{ icon(play_icon) }</button>
            { button("step", "step", Playback::Step.into()) }
            { button("last", "last", Jump::Last.into()) }
            if props.timeline.is_some() {
                { button("decide", "decide", Playback::RunTo(Goal::Decision).into()) }
                { run_to_menu(dispatch, &props.setup, props.terms) }
            }
            <span class="speed" role="group" aria-label={localized_attr("speed-label")}>
                <button type="button" class="icon" aria-label={localized_attr("command-slower")} onclick={send(dispatch, Playback::Slower)}>{ "−" }</button>
                <output>{ speed_label(props.speed) }</output>
                <button type="button" class="icon" aria-label={localized_attr("command-faster")} onclick={send(dispatch, Playback::Faster)}>{ "+" }</button>
            </span>
        </div>
    }
}

fn speed_label(speed: i8) -> String {
    if speed < 0 { format!("1/{}×", 1 << -speed) } else { format!("{}×", 1 << speed) }
}

/// Renders the scrubber: a slider for pointer and keyboard, with the steps and branches drawn behind it.
fn scrubber(dispatch: &Dispatch, timeline: &Timeline, owners: &[Option<usize>]) -> Html {
    let forks = dispatch.clone();
    let dispatch = dispatch.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let input = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
        if let Some(place) = input.and_then(|input| input.value().parse().ok()) {
            dispatch.dispatch(Jump::Seek(place));
        }
    });
    let at = timeline.position;
    let last = timeline.length;
    let args = [("at", Arg::from(at.to_string())), ("last", Arg::from(last.to_string()))];
    html! {
        <div class="scrubber">
            <i class="done" aria-hidden="true" style={format!("transform:scaleX({})", decimal(share(at, last), 3))}></i>
            <Track length={timeline.length} ticks={timeline.ticks.clone()} owners={owners.to_vec()} />
            <input type="range" min="0" max={last.to_string()} value={at.to_string()} {oninput}
                aria-label={localized_attr("scrubber-label")} aria-valuetext={say("scrubber-place", &args)} />
            for fork in &timeline.forks {
                <button type="button" class="fork" style={percent(fork.at, last)}
                    aria-label={fork.label.clone()} title={fork.label.clone()} key={fork.at}
                    onclick={send(&forks, Playback::Travel(fork.to))}></button>
            }
            for flag in &timeline.flags {
                <button type="button" class="flag" style={percent(flag.at, last)}
                    aria-label={flag.label.clone()} title={flag.label.clone()} key={format!("f{}", flag.at)}
                    onclick={send(&forks, Playback::Travel(flag.to))}>{ icon("flag") }</button>
            }
            <span class="place">{ format!("{at} / {last}") }</span>
        </div>
    }
}

/// Returns the style that positions a marker on the scrubber.
fn percent(at: usize, of: usize) -> String {
    format!("left:{}%", number(share(at, of) * 100.0))
}

fn share(at: usize, of: usize) -> f32 {
    #[expect(clippy::cast_precision_loss, reason = "used only for screen positions")]
    let share = at as f32 / of.max(1) as f32;
    share
}

/// The track is rescaled only when the run has grown by about one part in this many, which is too little to see.
const SCALES: usize = 500;

#[derive(PartialEq, Properties)]
pub struct TrackProps {
    pub length: usize,
    pub ticks: Vec<Tick>,
    pub owners: Vec<Option<usize>>,
}

/// The ticks behind the slider. Each kind and colour is one path, because hundreds of elements would cost more than the rest of a
/// step. Ticks are positioned by step and the picture is scaled, so that a new step leaves earlier ticks unchanged.
#[component]
fn Track(TrackProps { length, ticks, owners }: &TrackProps) -> Html {
    let mut paths: Map<_, String> = Map::default();
    for (tick, &owner) in ticks.iter().zip(owners) {
        paths.get_or_insert((tick.kind, owner), String::new()).extend(["M", &tick.at.to_string(), " 16v12"]);
    }
    let width = length.max(&1).next_multiple_of(length / SCALES + 1);
    html! {
        <svg class="track" aria-hidden="true" viewBox={format!("0 0 {width} 44")} preserveAspectRatio="none" width="100%" height="44">
            for (&(kind, owner), d) in paths.iter() {
                <path class="tick" data-kind={kind} data-owner={owner.map(slot_attribute)} d={d.clone()} />
            }
        </svg>
    }
}
