//! The tour's hint, and the outline around the control that it describes.

use crate::ui::components::common::words::{button, localized, localized_attr};
use crate::ui::platform::beside::{KeepClear, put_around, put_beside};
use crate::ui::platform::{dom, window};
use crate::ui::store::{send, use_dispatch, use_language};
use app::{AppState, DuelHint, TourStop, ViewChange};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use scene::Size;
use std::cell::Cell;
use text::Label as _;
use web_sys::Element;
use yew::prelude::*;

const CONTENT: KeepClear = KeepClear {
    major: ".card, .pill:enabled, .menu, .banner button",
    minor: ".card-action[data-on-demand=false], .round-label, .chip, .round button:not([aria-disabled]), .table tr, .transport button, .notice > div",
};

/// Returns the selector of the control to press, in the picture or in the table.
fn selector(stop: TourStop) -> String {
    let verb = if matches!(stop, TourStop::Message(_)) { "deliver" } else { "drop" };
    match (stop.message(), stop.verb()) {
        (Some(id), _) => {
            format!(".pill[data-target=m{0}], .table [data-target=m{0}] [data-verb={verb}]", id.0)
        }
        (_, Some(verb)) => format!(".network .menu [data-verb={}]", verb.name()),
        _ => ".next-step".to_owned(),
    }
}

fn duel_selector(hint: DuelHint) -> &'static str {
    match hint {
        DuelHint::Prepare => ".card[data-target=n0] ~ [data-turn=start] button",
        DuelHint::Preempt => ".card[data-target=n1] ~ [data-turn=start] button",
        DuelHint::Propose => ".card[data-target=n0] ~ [data-turn=follow-up] button",
        DuelHint::DeliverPrepares | DuelHint::DeliverPromises | DuelHint::DeliverAccepts => {
            ".round .round-deliver"
        }
        DuelHint::DeliverRival | DuelHint::GoOn => ".round + .round .round-deliver",
    }
}

#[derive(PartialEq, Properties)]
pub struct TourProps {
    /// The selector of the control to press.
    control: String,
    text: String,
    size: Size,
}

impl TourProps {
    pub fn of(state: &AppState) -> Option<Self> {
        let in_duel = || state.duel_hint().map(|hint| (duel_selector(hint).to_owned(), hint.label()));
        let (control, text) = state.tour().map(|stop| (selector(stop), stop.label())).or_else(in_duel)?;
        Some(TourProps { control, text, size: state.stage_size })
    }
}

/// The current hint of the tour.
#[component]
pub fn TourHint(TourProps { control, text, size }: &TourProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let hint = use_node_ref();
    let frame = use_node_ref();
    let put = {
        let hint = hint.clone();
        let frame = frame.clone();
        let selector = control.clone();
        let has_focused = use_memo(control.clone(), |_| Cell::new(false));
        move || {
            let control = dom::find(&selector);
            if let (Some(control), Some(hint), Some(frame)) =
                (control, hint.cast::<Element>(), frame.cast::<Element>())
            {
                // Keyboard users can then complete the tour with Enter.
                if !has_focused.get() {
                    dom::focus_first(&selector);
                    has_focused.set(control.matches(":focus").unwrap_or(true));
                }
                put_around(&frame, &control);
                put_beside(&hint, &control, Some(CONTENT));
            }
        }
    };
    use_effect_with(
        (control.clone(), text.clone(), size.width.to_bits(), size.height.to_bits()),
        move |_| {
            put();
            // The control moves during animations, and when the window is resized or scrolled.
            let listeners = ["animationend", "transitionend", "resize", "scroll"].map(|kind| {
                let put = put.clone();
                let options = gloo_events::EventListenerOptions::run_in_capture_phase();
                EventListener::new_with_options(&window(), kind, options, move |_| put())
            });
            // The stage may be rendered after the hint.
            let retries = [0, 100, 500].map(|ms| Timeout::new(ms, put.clone()));
            move || drop((listeners, retries))
        },
    );
    html! {
        <aside class="tour" aria-label={localized_attr("tour-title")}>
            <div class="tour-frame" ref={frame} aria-hidden="true"></div>
            <div class="hint" ref={hint}>
                <p aria-live="polite">{ text }</p>
                { button("small", localized("tour-skip"), send(&dispatch, ViewChange::Tour(false))) }
            </div>
        </aside>
    }
}
