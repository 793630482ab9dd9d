//! Drags on the stage: a message to its receiver or away, and a line between nodes.
//!
//! A drag only sets attributes that Yew does not manage, so it renders nothing until it ends.

use crate::ui::hooks::keys::target_of;
use crate::ui::platform::{dom, geometry, window};
use app::Simulation;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use protocol::NodeSet;
use scene::picture::number as px;
use scene::{Point, StageLayout, Target, Verb};
use sim::MsgId;
use std::cell::RefCell;
use std::rc::Rc;
use text::say;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// A shorter movement is a click, in pixels.
const THRESHOLD: f32 = 8.0;
/// How long a released message remembers the place from which it travels on, in milliseconds.
const RELEASE_MS: u32 = 1500;

/// The listeners of the drag in progress.
pub type Listeners = Rc<RefCell<Vec<EventListener>>>;

enum Held {
    /// A message, and the list item around its token.
    Message(MsgId, Element),
    /// The line that is being drawn.
    Line(Element),
}

struct Drag {
    on_release: Callback<Simulation>,
    stage: Rc<StageLayout>,
    nodes: NodeSet,
    listeners: Listeners,
    held: Held,
    /// The stage's corner in the window.
    corner: Point,
    /// The pointer's way. It has one point until the pointer has passed the threshold.
    way: RefCell<Vec<Point>>,
}

/// Returns the stage's listener for a press. `nodes` are those of the cluster.
pub fn on_press(
    on_release: Callback<Simulation>,
    stage: &Rc<StageLayout>,
    nodes: NodeSet,
    listeners: &Listeners,
) -> Callback<PointerEvent> {
    let stage = Rc::clone(stage);
    let listeners = Rc::clone(listeners);
    Callback::from(move |event: PointerEvent| {
        let Some((canvas, held)) = grab(&event).filter(|_| event.button() == 0 && event.is_primary()) else {
            return;
        };
        let bounds = geometry::rect_of(&canvas);
        let corner = Point { x: bounds.x, y: bounds.y };
        let way = RefCell::new(vec![position(&event, corner)]);
        let stage = Rc::clone(&stage);
        let drag = Rc::new(Drag {
            on_release: on_release.clone(),
            stage,
            nodes,
            listeners: Rc::clone(&listeners),
            held,
            corner,
            way,
        });
        let listen = |kind| {
            let drag = Rc::clone(&drag);
            EventListener::new_with_options(
                &window(),
                kind,
                EventListenerOptions::run_in_capture_phase(),
                move |event| drag.react(event),
            )
        };
        listeners.replace(["pointermove", "pointerup", "pointercancel", "keydown"].map(listen).into());
    })
}

/// Returns the stage and what a press on it takes hold of. Cards and menus are not dragged.
fn grab(event: &PointerEvent) -> Option<(Element, Held)> {
    let element: Element = event.target()?.dyn_into().ok()?;
    let canvas = element.closest(".canvas").ok()??;
    let held = match target_of(&element) {
        _ if dom::is_within(event, ".menu, .enlarged, .card, .card-actions") => return None,
        Some(Target::Message(id)) => Held::Message(id, element.closest("li").ok()??),
        _ => Held::Line(canvas.query_selector(".stroke polyline").ok()??),
    };
    Some((canvas, held))
}

fn position(event: &PointerEvent, corner: Point) -> Point {
    #[expect(clippy::cast_precision_loss, reason = "screen coordinates are small")]
    Point { x: event.client_x() as f32 - corner.x, y: event.client_y() as f32 - corner.y }
}

fn set(element: &Element, name: &str, value: Option<&str>) {
    let _ = value.map_or_else(|| element.remove_attribute(name), |value| element.set_attribute(name, value));
}

impl Drag {
    fn react(&self, event: &Event) {
        let has_moved = self.way.borrow().len() > 1;
        match (event.type_().as_str(), event.dyn_ref::<PointerEvent>()) {
            (_, Some(pointer)) if !pointer.is_primary() => {}
            ("pointermove", Some(pointer)) => self.follow(position(pointer, self.corner)),
            ("pointerup", _) if has_moved => self.end(self.request()),
            // A key, such as Escape, only cancels the drag.
            ("keydown", _) if has_moved => {
                event.stop_propagation();
                self.end(None);
            }
            _ if has_moved => self.end(None),
            _ => drop(self.listeners.take()),
        }
    }

    fn follow(&self, at: Point) {
        let mut way = self.way.borrow_mut();
        if way.len() == 1 && (at.x - way[0].x).hypot(at.y - way[0].y) < THRESHOLD {
            return;
        }
        way.push(at);
        match &self.held {
            Held::Message(id, item) => {
                let verb = self.stage.release(*id, at).map(|(verb, _)| verb);
                let hint = verb
                    .map(|verb| say(if verb == Verb::Deliver { "offer-deliver" } else { "offer-drop" }, &[]));
                set(item, "style", Some(&format!("--held-x:{}px;--held-y:{}px", px(at.x), px(at.y))));
                set(item, "data-held", Some(verb.map_or("", Verb::name)));
                set(item, "data-hint", hint.as_deref());
            }
            Held::Line(line) => {
                let points: Vec<String> = way.iter().map(|at| format!("{},{}", px(at.x), px(at.y))).collect();
                set(line, "points", Some(&points.join(" ")));
            }
        }
    }

    fn request(&self) -> Option<Simulation> {
        let way = self.way.borrow();
        Some(match &self.held {
            Held::Message(id, _) => {
                let (verb, messages) = self.stage.release(*id, *way.last()?)?;
                Simulation::ApplyToAll(verb, messages)
            }
            Held::Line(_) => Simulation::Do(self.stage.partition_along(&way, self.nodes)?),
        })
    }

    fn end(&self, request: Option<Simulation>) {
        // The click that follows would select something, and would cut the step's motion short.
        let options = EventListenerOptions::run_in_capture_phase();
        let click = EventListener::new_with_options(&window(), "click", options, Event::stop_propagation);
        let on_release = self.on_release.clone();
        let (element, attributes) = match &self.held {
            Held::Message(_, item) => (item.clone(), &["data-held", "data-hint"][..]),
            Held::Line(line) => (line.clone(), &["points"][..]),
        };
        Timeout::new(0, move || {
            drop(click);
            let delay = if request.is_some() { RELEASE_MS } else { 0 };
            if let Some(request) = request {
                on_release.emit(request);
            }
            for name in attributes {
                set(&element, name, None);
            }
            Timeout::new(delay, move || {
                if !element.has_attribute("data-held") {
                    set(&element, "style", None);
                }
            })
            .forget();
        })
        .forget();
        self.listeners.take();
    }
}
