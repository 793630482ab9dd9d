//! The presenter's spotlight and pen.

use crate::ui::platform::{dom, geometry, window};
use app::{AppState, Pointer};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use scene::Rect;
use scene::picture::number as px;
use std::fmt::Display;
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// Renders the overlay for the pen and the spotlight. It is cleared after each step and when the view or its size
/// changes.
pub fn pointer_overlay(state: &AppState) -> Html {
    let moment = state.session().map(|session| session.history.cursor());
    match state.presentation.pointer {
        Pointer::Hand => Html::default(),
        Pointer::Spotlight => html! { <Spotlight /> },
        Pointer::Pen => {
            // Changing the key clears the drawing, which would no longer line up with the picture.
            let view = state.presentation.view.key();
            let width = px(state.stage_size.width);
            let drawing_key = format!("pen-{}-{view}-{width}", moment.map_or(0, |moment| moment.0));
            html! { <Pen key={drawing_key} /> }
        }
    }
}

#[component]
fn Spotlight() -> Html {
    // The spotlight also follows the focus, so that keyboard users can move it with Tab.
    let focused = || {
        let place =
            dom::focused().filter(|_| !dom::is_focus_lost()).map(|element| geometry::rect_of(&element));
        place.map(|place| light(px(place.x + place.width / 2.0), px(place.y + place.height / 2.0)))
    };
    let at = use_state(focused);
    let to_focus = at.clone();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "focusin", move |_| to_focus.set(focused()));
        move || drop(listener)
    });
    let onpointermove = {
        let at = at.clone();
        Callback::from(move |event: PointerEvent| at.set(Some(light(event.offset_x(), event.offset_y()))))
    };
    html! { <div class="spotlight" aria-hidden="true" style={(*at).clone()} {onpointermove}></div> }
}

/// Returns the style of a spotlight at this position.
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
            #[expect(clippy::cast_precision_loss, reason = "screen coordinates are small")]
            let at = (event.offset_x() as f32, event.offset_y() as f32);
            let mut all = (*strokes).clone();
            match all.last_mut() {
                Some(stroke) if !begins => stroke.push(at),
                _ => all.push(vec![at]),
            }
            strokes.set(all);
        })
    };
    // Keyboard users reach an element with Tab and outline it with Enter.
    use_effect_with((*strokes).clone(), {
        let strokes = strokes.clone();
        move |_| {
            let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
            let frame = move |event: &Event| {
                let is_enter = event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Enter");
                let Some(place) = dom::find(".middle :focus").filter(|_| is_enter) else { return };
                event.prevent_default();
                event.stop_propagation();
                let Rect { x, y, width, height } = geometry::rect_of(&place);
                let right = x + width;
                let bottom = y + height;
                let all = [(x, y), (right, y), (right, bottom), (x, bottom), (x, y)];
                strokes.set([&**strokes, &[all.to_vec()]].concat());
            };
            let listener = EventListener::new_with_options(&window(), "keydown", options, frame);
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

/// Formats a stroke's points. A single point is repeated, so that it draws a dot.
fn points(stroke: &[(f32, f32)]) -> String {
    let all = stroke.iter().chain(stroke.first().filter(|_| stroke.len() == 1));
    all.map(|(x, y)| format!("{},{}", px(*x), px(*y))).collect::<Vec<_>>().join(" ")
}
