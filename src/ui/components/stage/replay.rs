//! A small stage that plays a run automatically, for pages without a session.

use super::{Scene, contents};
use crate::picture::decimal;
use crate::scene::{self, GridWindow, Marks, Size, View};
use crate::sim::History;
use crate::text::Terms;
use crate::ui::components::common::words::{button, flag, localized};
use crate::ui::components::companion::grid::static_grid;
use crate::ui::platform::document;
use crate::ui::platform::geometry::SizeWatch;
use crate::ui::store::use_language;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties)]
pub struct ReplayProps {
    /// The replay advances to this history's cursor.
    pub history: Rc<History>,
    /// The step that is shown first.
    pub from: usize,
    pub step_ms: u32,
    /// Whether to add the ballot table, a description of the last step and a pause button.
    #[prop_or_default]
    pub has_details: bool,
    /// Whether to hide the chosen value.
    #[prop_or_default]
    pub is_secret: bool,
}

impl PartialEq for ReplayProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.history, &other.history)
            && (self.step_ms, self.has_details, self.is_secret)
                == (other.step_ms, other.has_details, other.is_secret)
    }
}

#[component]
pub fn Replay(props: &ReplayProps) -> Html {
    use_language();
    let (canvas, size) = (use_node_ref(), use_state_eq(|| Size { width: 600.0, height: 340.0 }));
    use_effect_with((canvas.clone(), size.setter()), |(canvas, size)| {
        let size = size.clone();
        let watch =
            canvas.cast::<Element>().and_then(|element| SizeWatch::new(&element, move |new| size.set(new)));
        move || drop(watch)
    });
    let (position, is_paused, end) =
        (use_state(|| props.from), use_state(|| false), props.history.position());
    let at = if document::prefers_reduced_motion() { end } else { end.min(*position) };
    let step_ms = props.step_ms;
    use_effect_with((at, at < end && !*is_paused), move |&(at, is_playing)| {
        position.set(at);
        let timeout = is_playing.then(|| Timeout::new(step_ms, move || position.set(at + 1)));
        move || drop(timeout)
    });
    let mut history = History::clone(&props.history);
    history.seek(at);
    let view = &View { is_secret: props.is_secret, ..View::at(&history, history.cursor(), Terms::Standard) };
    let (stage, safety) = (&scene::stage(view, *size), &scene::safety(view));
    let scene = Scene {
        history: &history,
        view,
        stage,
        safety,
        marks: Marks::default(),
        knowledge: None,
        has_actions: false,
    };
    let label = localized(if *is_paused { "replay-resume" } else { "replay-pause" });
    let pause = Callback::from(move |_| is_paused.set(!*is_paused));
    html! {
        <div class="replay">
            <div class="canvas" ref={canvas} inert=true style={format!("--u:{}", decimal(stage.unit, 3))}
                data-narrow={flag(stage.is_narrow)} data-flat={flag(stage.is_flat)}>{ contents(&scene) }</div>
            if props.has_details {
                { for scene::grid(&history, view, GridWindow::default()).map(static_grid) }
                <p class="replay-step">
                    if at < end { { button("line small", label, pause) } }
                    <b role="status" data-holds={flag(safety.choice_holds)}>if !props.is_secret { { &safety.chosen_words } }</b>
                    if at > props.from { <span>{ scene::step_panel(view).sentence }</span> }
                </p>
            }
        </div>
    }
}
