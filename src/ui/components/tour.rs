//! The tour's hint, and the outline around the control that it describes.

use super::words::{button, phrase, word};
use crate::app::{Action, TourStop};
use crate::scene::Size;
use crate::ui::platform::beside::{put_around, put_beside};
use crate::ui::platform::browser;
use crate::ui::store::{send, use_dispatch, use_language};
use gloo_events::EventListener;
use web_sys::Element;
use yew::prelude::*;

/// What must not be covered by a hint.
const CONTENT: &str = ".card, .pill:enabled, .menu, .chip, .caption, .round, .table tr, .transport";

/// What somebody is to press, in the picture or in the table.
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

#[derive(PartialEq, Properties)]
pub struct TourProps {
    pub stop: TourStop,
    pub size: Size,
}

/// The hint of the tour, if somebody is on it.
#[component]
pub fn TourHint(&TourProps { stop, size }: &TourProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let (hint, frame) = (use_node_ref(), use_node_ref());
    let put = {
        let (hint, frame) = (hint.clone(), frame.clone());
        move || {
            let about = browser::all(&selector(stop)).into_iter().next();
            if let (Some(about), Some(hint), Some(frame)) =
                (about, hint.cast::<Element>(), frame.cast::<Element>())
            {
                put_around(&frame, &about);
                put_beside(&hint, &about, CONTENT);
            }
        }
    };
    use_effect_with((stop, size.width.to_bits(), size.height.to_bits()), move |_| {
        put();
        // What is to be pressed flies to its place, and moves when the window does.
        let listeners = ["animationend", "transitionend", "resize", "scroll"].map(|kind| {
            let put = put.clone();
            let options = gloo_events::EventListenerOptions::run_in_capture_phase();
            EventListener::new_with_options(&browser::window(), kind, options, move |_| put())
        });
        move || drop(listeners)
    });
    // Whoever works by key goes through the whole tour with Enter.
    use_effect_with(stop, |stop| browser::focus_first(&selector(*stop)));
    html! {
        <aside class="tour" aria-label={phrase("tour-title")}>
            <div class="tour-frame" ref={frame} aria-hidden="true"></div>
            <div class="hint" ref={hint}>
                <p aria-live="polite">{ word(&format!("tour-{}", stop.key())) }</p>
                { button("small", word("tour-skip"), send(&dispatch, Action::Tour(false))) }
            </div>
        </aside>
    }
}
