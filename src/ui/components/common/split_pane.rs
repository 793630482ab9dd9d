//! A pane on the left of the page, whose edge can be dragged or moved with the arrow keys.

use super::words::localized_attr;
use crate::ui::platform::{saved, storage, window};
use std::ops::RangeInclusive;
use web_sys::Element;
use yew::prelude::*;

/// Widths are percentages of the window.
const DEFAULT_WIDTH: f64 = 50.0;
const WIDTHS: RangeInclusive<f64> = 25.0..=75.0;
const KEY_STEP: f64 = 5.0;

#[derive(PartialEq, Properties)]
pub struct SplitPaneProps {
    pub label: AttrValue,
    pub children: Html,
}

#[component]
pub fn SplitPane(SplitPaneProps { label, children }: &SplitPaneProps) -> Html {
    let width = use_state_eq(|| {
        storage::get(saved::EDITOR_WIDTH_KEY)
            .parse()
            .ok()
            .filter(|percent| WIDTHS.contains(percent))
            .unwrap_or(DEFAULT_WIDTH)
    });
    let current = *width;
    let setter = width.setter();
    let resize = Callback::from(move |width: f64| {
        let width = width.clamp(*WIDTHS.start(), *WIDTHS.end());
        storage::replace(saved::EDITOR_WIDTH_KEY, &format!("{width:.1}"));
        setter.set(width);
    });
    let onpointerdown = |event: PointerEvent| {
        event.prevent_default();
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    };
    let drag = resize.clone();
    let onpointermove = move |event: PointerEvent| {
        if event.target_unchecked_into::<Element>().has_pointer_capture(event.pointer_id())
            && let Some(total) = window().inner_width().ok().and_then(|width| width.as_f64())
        {
            drag.emit(100.0 * f64::from(event.client_x()) / total);
        }
    };
    let nudge = resize.clone();
    let onkeydown = move |event: KeyboardEvent| match &*event.key() {
        "ArrowLeft" => nudge.emit(current - KEY_STEP),
        "ArrowRight" => nudge.emit(current + KEY_STEP),
        "Home" => nudge.emit(*WIDTHS.start()),
        "End" => nudge.emit(*WIDTHS.end()),
        _ => {}
    };
    html! {
        <section class="split-pane" aria-label={label} style={format!("--width:{current:.1}vw")}>
            { children.clone() }
            <div class="splitter" role="separator" tabindex="0" aria-orientation="vertical" aria-label={localized_attr("editor-width")}
                aria-valuemin={WIDTHS.start().to_string()} aria-valuemax={WIDTHS.end().to_string()} aria-valuenow={format!("{current:.0}")}
                {onpointerdown} {onpointermove} {onkeydown} ondblclick={resize.reform(|_| DEFAULT_WIDTH)}></div>
        </section>
    }
}
