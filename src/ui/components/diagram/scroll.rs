//! Scrolls the diagram by whole rounds. The window scrolls natively over an empty track, while the picture stays in place
//! and is drawn from another step. So the window's edge never cuts a label.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{icon_button, localized_attr};
use scene::diagram::Page;
use web_sys::Element;
use yew::prelude::*;

const PIXELS_PER_STEP: usize = 24;

/// The buttons in the upper corners, which also show that there is more.
pub fn pager(scrollback: usize, first: Option<usize>, on_turn: &Callback<Page>) -> Html {
    let first = first.unwrap_or(scrollback).min(scrollback);
    let button = |key: &'static str, glyph, page: Page| {
        let turn = on_turn.reform(move |_| page);
        html! { <span class={key}>{ icon_button(localized_attr(key), icon(glyph), false, turn) }</span> }
    };
    html! {
        <>
            if first > 0 { { button("diagram-earlier", "back", Page::Earlier) } }
            if first < scrollback { { button("diagram-later", "step", Page::Later) } }
        </>
    }
}

/// Returns how much wider the track is than the window, and the window's listener.
#[hook]
pub fn use_scroll(
    window: &NodeRef,
    scrollback: usize,
    first: Option<usize>,
    on_scroll: &Callback<Option<usize>>,
) -> (usize, Callback<Event>) {
    // Reading the position from the window would force a layout.
    let scrolled_to = use_mut_ref(|| 0);
    use_effect_with(first.unwrap_or(scrollback).min(scrollback), {
        let window = window.clone();
        let scrolled_to = scrolled_to.clone();
        move |&step| {
            if scrolled_to.replace(step) != step
                && let Some(window) = window.cast::<Element>()
            {
                window.set_scroll_left(i32::try_from(step * PIXELS_PER_STEP).unwrap_or(i32::MAX));
            }
        }
    });
    let on_scroll = on_scroll.clone();
    let listener = Callback::from(move |event: Event| {
        let left = usize::try_from(event.target_unchecked_into::<Element>().scroll_left()).unwrap_or(0);
        let step = (left + PIXELS_PER_STEP / 2) / PIXELS_PER_STEP;
        if scrolled_to.replace(step) != step {
            on_scroll.emit((step < scrollback).then_some(step));
        }
    });
    (scrollback * PIXELS_PER_STEP, listener)
}
