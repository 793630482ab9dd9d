//! The space–time diagram in a natively scrolling window.
//!
//! Only the visible steps are rendered. The window follows the current moment until the user scrolls.

use crate::app::{Playback, Request, TimeChange, ViewChange};
use crate::picture::{decimal, number as px};
use crate::scene::{
    self, Drawing, Ink, Lane, Marks, Metrics, Offer, Owners, Piece, Shape, Size, Target, TimeAxis,
};
use crate::text::say;
use crate::ui::components::common::drawing::{drawing, label_above};
use crate::ui::components::common::offers::{buttons, menu};
use crate::ui::components::common::words::{flag, localized_attr};
use crate::ui::hooks::size::use_size;
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, send, slot_attribute, target_attribute, use_dispatch, use_language};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

pub fn in_pieces(drawing: Drawing) -> Vec<Rc<Piece>> {
    scene::pieces(drawing.parts).into_iter().map(Rc::new).collect()
}

#[derive(PartialEq, Properties)]
pub struct TimelineProps {
    pub lanes: Vec<Lane>,
    pub size: Size,
    pub pieces: Vec<Rc<Piece>>,
    pub owners: Owners,
    pub metrics: Metrics,
    /// In a timed run, the axis that replaces the steps. It fills the window, and follows the cursor instead of scrolling.
    pub axis: Option<TimeAxis>,
    pub now: usize,
    pub length: usize,
    /// The first visible step.
    pub first: usize,
    /// Whether to skip the animation, because the cursor moved back or the run has just begun.
    pub is_still: bool,
    pub marks: Marks,
    /// The offers for the target that was selected in the diagram.
    pub offers: Vec<Offer>,
}

impl TimelineProps {
    fn menu_target(&self) -> Option<Target> {
        self.marks.selected.filter(|_| !self.offers.is_empty())
    }

    fn x(&self, step: usize) -> f32 {
        self.axis.as_ref().map_or_else(|| self.metrics.x(step), |axis| axis.x(step))
    }

    fn step_at(&self, x: f32) -> usize {
        step_at(self.metrics, self.axis.as_ref(), x)
    }
}

fn step_at(metrics: Metrics, axis: Option<&TimeAxis>, x: f32) -> usize {
    axis.map_or_else(|| metrics.step_at(x), |axis| axis.step_at(x))
}

/// The diagram in its scrolling window.
#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let window = use_size(|size| Request::Time(TimeChange::Resize(size)));
    let metrics = props.metrics;
    // The scroll offset, whether set by the code or the user. It is cached because reading it would force a layout.
    let scrolled = use_mut_ref(|| 0);
    // The first visible step that the code last scrolled to.
    let placed = use_mut_ref(|| 0);
    use_effect_with((props.first, metrics.column.to_bits()), {
        let window = window.clone();
        let scrolled = scrolled.clone();
        let first = props.first;
        let placed = placed.clone();
        move |_| {
            placed.replace(first);
            let mut scrolled = scrolled.borrow_mut();
            // Keep the user's scroll position, even if it lies between two steps.
            if metrics.first_at(*scrolled) != first
                && let Some(window) = window.cast::<Element>()
            {
                *scrolled = metrics.scrolled_to(first);
                window.set_scroll_left(*scrolled);
            }
        }
    });
    // On a small screen, the menu can open behind the playback bar or below the window's edge.
    use_effect_with(props.menu_target(), |target| {
        if target.is_some() {
            dom::reveal(".time-menu .menu");
        }
    });
    let onscroll = {
        let dispatch = dispatch.clone();
        let first = props.first;
        Callback::from(move |event: Event| {
            let Some(window) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
                return;
            };
            let left = window.scroll_left();
            // Any position that we did not set comes from the user, unless the diagram has shrunk and we are about to
            // scroll. On a busy machine, the browser draws before that scroll.
            if (left - *scrolled.borrow()).abs() <= 1 || *placed.borrow() != first {
                return;
            }
            *scrolled.borrow_mut() = left;
            let step = metrics.first_at(left);
            if step != first {
                dispatch.dispatch(Request::Time(TimeChange::Look(step)));
            }
        })
    };
    let size = props.size;
    let now = shifted(props.x(props.now));
    // Messages in flight end slightly after the current moment and must not be dimmed.
    let edge = props.x(props.now) + metrics.column.min(26.0) * 0.8 + 4.0;
    let veil = shifted(edge);
    let travel = travel(&dispatch, props);
    let label = say(
        "time-diagram-label",
        &[("at", props.now.to_string().into()), ("last", props.length.to_string().into())],
    );
    // Leave room to scroll to the last page, so that the next steps are visible when they come.
    let width = format!(
        "max({}px,100% + {}px)",
        px(size.width + if props.axis.is_some() { 0.0 } else { 64.0 }),
        metrics.scrolled_to(props.first)
    );
    html! {
        <div class="time-window" ref={window} {onscroll} tabindex="0" role="group" aria-label={label}>
            <div class="time-sheet" style={format!("--u:{};width:{width};height:{}px", decimal(metrics.unit, 3), px(size.height))}>
                <ul class="lane-names" style={format!("--ems:{}", decimal(Lane::widest_name(&props.lanes), 2))} aria-label={localized_attr("time-lanes")}>
                    for (index, lane) in props.lanes.iter().enumerate() {
                        { lane_name(&dispatch, lane, metrics.y(index), props.marks) }
                    }
                </ul>
                <div class="time-plot" data-still={props.is_still.then_some("true")} onclick={travel}>
                    { drawing(&dispatch, &props.pieces, &props.owners, props.marks) }
                    <div class="veil" style={veil}></div>
                    { above_veil(props, edge) }
                    <div class="now" style={now}></div>
                    { pending_menu(props) }
                </div>
            </div>
        </div>
    }
}

/// Renders the labels of sent messages again above the veil that dims later steps, so that they remain readable.
fn above_veil(props: &TimelineProps, edge: f32) -> Html {
    let metrics = props.metrics;
    let parts = props.pieces.iter().flat_map(|piece| &piece.parts);
    let covered = parts.filter(|part| {
        part.ink == Ink::Label
            && !part.is_unknown
            && matches!(&part.shape, Shape::Text(at, _, text)
                if props.step_at(at.x) <= props.now && at.x + metrics.width_of(text) > edge)
    });
    covered.map(label_above).collect()
}

/// Renders the menu of the selected message, at the open end of its line.
fn pending_menu(props: &TimelineProps) -> Html {
    /// The height of a menu with two rows, and its distance from the line.
    const HEIGHT: f32 = 110.0;
    let Some(target) = props.menu_target() else {
        return Html::default();
    };
    let line = props.pieces.iter().flat_map(|piece| &piece.parts).find_map(|part| match part.shape {
        Shape::Line(start, tip) if part.target == Some(target) => Some((start, tip)),
        _ => None,
    });
    let Some((start, tip)) = line else { return Html::default() };
    let room_above = tip.y;
    let room_below = props.size.height - tip.y;
    // Beyond the tip, the menu neither hides the line nor opens under the pointer.
    let fits_either_way = room_above.min(room_below) >= HEIGHT;
    let is_above = if fits_either_way { tip.y < start.y } else { room_above > room_below };
    html! {
        <div class="time-menu" data-above={flag(is_above)} style={format!("--x:{}px;--y:{}px", px(tip.x), px(tip.y))}>
            { menu(None, target, &[], buttons(&props.offers, "")) }
        </div>
    }
}

/// Returns a style that shifts an element to the right.
pub fn shifted(by: f32) -> String {
    format!("transform:translateX({}px)", px(by))
}

/// Returns the click handler that goes to the moment under the pointer.
fn travel(
    dispatch: &Dispatch,
    &TimelineProps { metrics, length, ref axis, .. }: &TimelineProps,
) -> Callback<MouseEvent> {
    let axis = axis.clone();
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let plot = target.and_then(|element| element.closest(".time-plot").ok().flatten());
        let Some(plot) = plot else { return };
        let place = plot.get_bounding_client_rect();
        // The style sheets magnify the diagram on very large screens.
        let scale = f64::from(plot.client_width()) / place.width();
        #[expect(clippy::cast_possible_truncation, reason = "screen coordinates are small")]
        let x = ((f64::from(event.client_x()) - place.left()) * scale) as f32;
        dispatch.dispatch(Playback::TravelTo(step_at(metrics, axis.as_ref(), x).min(length)));
    })
}

fn lane_name(dispatch: &Dispatch, lane: &Lane, y: f32, marks: Marks) -> Html {
    let target = Target::Node(lane.node);
    html! {
        <li key={lane.node.0}>
            <button type="button" class="lane-name" style={format!("top:{}px", px(y))} data-target={target_attribute(target)}
                data-lit={flag(marks.lights(target))} data-owner={lane.owner.map(slot_attribute)}
                aria-pressed={flag(marks.selects(target))} title={lane.name.clone()}
                onclick={send(dispatch, ViewChange::Select(Some(target)))}>{ &lane.name }</button>
        </li>
    }
}
