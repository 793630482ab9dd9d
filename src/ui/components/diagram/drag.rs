//! Drags an arrival along its lane, and shows the replay meanwhile.
//!
//! The replay moves the columns. The destinations stay where they were when the drag began, or else they would slip away
//! from under the pointer.

use super::{DiagramProps, Reach, Sight, pointer_x};
use crate::ui::components::common::words::{flag, nothing};
use crate::ui::platform::document::set_root_attr;
use crate::ui::platform::window;
use crate::ui::store::{Dispatch, use_dispatch};
use gloo_events::{EventListener, EventListenerOptions};
use scene::Size;
use scene::diagram::Diagram;
use scene::picture::number as px;
use scene::what_if::{Destination, Landing};
use sim::MsgId;
use std::cell::RefCell;
use std::rc::Rc;
use text::say;
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// A shorter movement is a click.
const THRESHOLD: f32 = 8.0;

#[derive(Clone, PartialEq)]
struct Hover {
    destinations: Rc<[Destination]>,
    landing: Landing,
}

struct Preview {
    picture: Html,
    /// Both outcomes in one line.
    contrast: Option<String>,
}

#[derive(Clone)]
pub struct Drag {
    hover: UseStateHandle<Option<Hover>>,
    /// The replay, or the reason why it cannot be played.
    replay: Rc<Option<Result<Preview, String>>>,
    listeners: Rc<RefCell<Vec<EventListener>>>,
    sight: Rc<Sight>,
    reach: Reach,
    diagram: Rc<Diagram>,
    dispatch: Dispatch,
}

#[hook]
pub fn use_drag(props: &DiagramProps, diagram: &Rc<Diagram>, size: Size) -> Drag {
    let hover = use_state_eq(|| None::<Hover>);
    let listeners = use_mut_ref(Vec::new);
    use_effect_with(hover.is_some(), |is_dragging| {
        set_root_attr("data-dragging", is_dragging.then_some("true"));
        || set_root_attr("data-dragging", None)
    });
    let replay = use_memo(hover.as_ref().map(|hover| hover.landing.clone()), |landing| {
        let Some(Landing::Changed(change)) = landing else { return None };
        Some(props.sight.past.with(change).map(|past| {
            let contrast = past.contrast();
            let sight = Sight {
                first: past.timed_start(),
                why: None,
                past,
                leftovers: Vec::new(),
                settled: usize::MAX,
                ..props.sight.clone()
            };
            Preview { picture: sight.draw(size).1, contrast }
        }))
    });
    let dispatch = use_dispatch();
    let drag = Drag {
        hover,
        replay,
        listeners,
        sight: props.sight.clone().into(),
        reach: props.reach,
        diagram: Rc::clone(diagram),
        dispatch,
    };
    let outdated = drag.clone();
    use_effect_with(props.sight.past.clone(), |_| move || outdated.end());
    drag
}

impl Drag {
    pub fn preview(&self) -> Option<&Html> {
        let Some(Ok(preview)) = &*self.replay else { return None };
        Some(&preview.picture)
    }

    /// Returns the listener for a press on an arrival. A finger scrolls the diagram instead.
    pub fn grip(&self, message: MsgId) -> Option<Callback<PointerEvent>> {
        let drag = self.clone();
        let press = move |event: PointerEvent| {
            if event.button() == 0 && event.pointer_type() != "touch" {
                drag.begin(message, pointer_x(&event, &drag.diagram));
            }
        };
        (self.reach != Reach::Present).then(|| press.into())
    }

    fn begin(&self, message: MsgId, start: f32) {
        let destinations = RefCell::new(None::<Rc<[Destination]>>);
        let drag = self.clone();
        let follow = Rc::new(move |event: &Event| {
            let x = event.dyn_ref().map_or(start, |event| pointer_x(event, &drag.diagram));
            if (x - start).abs() > THRESHOLD {
                destinations
                    .borrow_mut()
                    .get_or_insert_with(|| drag.sight.past.destinations(message, &drag.diagram).into());
            }
            let hover = destinations.borrow().clone().map(|destinations| {
                let under_pointer = destinations
                    .iter()
                    .find(|place| x < place.until)
                    .filter(|_| (x - start).abs() > THRESHOLD);
                Hover {
                    landing: under_pointer.map_or(Landing::Unchanged, |place| place.landing.clone()),
                    destinations,
                }
            });
            drag.react(event, hover);
        });
        let listen = |kind| {
            let follow = Rc::clone(&follow);
            EventListener::new_with_options(
                &window(),
                kind,
                EventListenerOptions::run_in_capture_phase(),
                move |event| follow(event),
            )
        };
        self.listeners.replace(["pointermove", "pointerup", "pointercancel", "keydown"].map(listen).into());
    }

    fn react(&self, event: &Event, hover: Option<Hover>) {
        match event.type_().as_str() {
            "pointermove" => return self.hover.set(hover),
            "pointerup" if let Some(Hover { landing: Landing::Changed(change), .. }) = hover => {
                self.dispatch.dispatch(self.reach.ask(change));
            }
            // A key, such as Escape, only cancels the drag.
            "keydown" => event.stop_propagation(),
            _ => {}
        }
        self.end();
    }

    fn end(&self) {
        self.hover.set(None);
        self.listeners.take();
    }

    /// Marks the places where the message could arrive, and says what the one under the pointer leads to.
    pub fn guides(&self) -> Html {
        let Some(hover) = &*self.hover else { return nothing() };
        let is_open = |place: &&Destination| matches!(place.landing, Landing::Changed(_));
        let places: Vec<_> = hover.destinations.iter().filter(is_open).collect();
        let (message, is_refused) = match (&hover.landing, &*self.replay) {
            (Landing::Refused(reason), _) | (_, Some(Err(reason))) => (reason.clone(), true),
            (_, Some(Ok(Preview { contrast: Some(contrast), .. }))) => (contrast.clone(), false),
            _ => (say(if places.is_empty() { "pick-nowhere" } else { "pick-drag" }, &[]), false),
        };
        html! {
            <>
                for place in places {
                    <span class="diagram-place" data-current={flag(place.landing == hover.landing)} style={format!("left:{}px;top:{}px", px(place.mark.x), px(place.mark.y))} />
                }
                <p class="diagram-verdict" role="status" data-refused={flag(is_refused)}>{ message }</p>
            </>
        }
    }
}
