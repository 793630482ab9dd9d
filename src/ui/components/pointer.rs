//! The presenter's spotlight and pen.

use crate::app::{AppState, Pointer};
use crate::picture::number as px;
use crate::scene::Rect;
use crate::ui::platform::browser;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::fmt::Display;
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// The overlay for the pen and the spotlight. It is cleared after each step
/// and when the view or its size changes.
pub fn ink(state: &AppState) -> Html {
    let moment = state.session().map(|session| session.history.cursor());
    match state.hall.pointer {
        Pointer::Hand => Html::default(),
        Pointer::Spotlight => html! { <Spotlight /> },
        Pointer::Pen => {
            // What was drawn would stand beside what it was about.
            let (view, width) = (state.hall.view.key(), px(state.stage_size.width));
            let sheet = format!("pen-{}-{view}-{width}", moment.map_or(0, |moment| moment.0));
            html! { <Pen key={sheet} /> }
        }
    }
}

#[component]
fn Spotlight() -> Html {
    // What has the focus is lit too: whoever works by key moves the light with Tab.
    let focused = || {
        let place = browser::focused()
            .filter(|_| !browser::is_focus_lost())
            .map(|element| browser::rect_of(&element));
        place.map(|place| light(px(place.x + place.width / 2.0), px(place.y + place.height / 2.0)))
    };
    let at = use_state(focused);
    let to_focus = at.clone();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&browser::window(), "focusin", move |_| to_focus.set(focused()));
        move || drop(listener)
    });
    let onpointermove = {
        let at = at.clone();
        Callback::from(move |event: PointerEvent| at.set(Some(light(event.offset_x(), event.offset_y()))))
    };
    html! { <div class="spotlight" aria-hidden="true" style={(*at).clone()} {onpointermove}></div> }
}

/// The style of a spotlight at this place.
fn light(x: impl Display, y: impl Display) -> String {
    format!("--x:{x}px;--y:{y}px")
}

#[component]
fn Pen() -> Html {
    let strokes = use_state(Vec::<Vec<(f32, f32)>>::new);
    let draw = |begins: bool| {
        let strokes = strokes.clone();
        Callback::from(move |event: PointerEvent| {
            if event.buttons() == 0 {
                return;
            }
            #[expect(clippy::cast_precision_loss, reason = "a place on a screen")]
            let at = (event.offset_x() as f32, event.offset_y() as f32);
            let mut all = (*strokes).clone();
            match all.last_mut() {
                Some(stroke) if !begins => stroke.push(at),
                _ => all.push(vec![at]),
            }
            strokes.set(all);
        })
    };
    // Whoever works by key reaches a thing by Tab, and frames it by Enter.
    use_effect_with((*strokes).clone(), {
        let strokes = strokes.clone();
        move |_| {
            let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
            let frame = move |event: &Event| {
                let is_enter = event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Enter");
                let Some(place) = browser::find(".middle :focus").filter(|_| is_enter) else { return };
                event.prevent_default();
                event.stop_propagation();
                let Rect { x, y, width, height } = browser::rect_of(&place);
                let (right, bottom) = (x + width, y + height);
                let all = [(x, y), (right, y), (right, bottom), (x, bottom), (x, y)];
                strokes.set([&**strokes, &[all.to_vec()]].concat());
            };
            let listener = EventListener::new_with_options(&browser::window(), "keydown", options, frame);
            move || drop(listener)
        }
    });
    html! {
        <svg class="pen" aria-hidden="true" onpointerdown={draw(true)} onpointermove={draw(false)}>
            for stroke in strokes.iter() {
                <polyline points={points(stroke)} />
            }
        </svg>
    }
}

/// A dot is a stroke, too: its point stands twice.
fn points(stroke: &[(f32, f32)]) -> String {
    let all = stroke.iter().chain(stroke.first().filter(|_| stroke.len() == 1));
    all.map(|(x, y)| format!("{},{}", px(*x), px(*y))).collect::<Vec<_>>().join(" ")
}
