//! The menu of goals that playback can run to.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{localized, localized_attr};
use crate::ui::store::{Dispatch, send};
use app::{Goal, Playback};
use protocol::Setup;
use text::{Terms, say};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// Renders the "run to" button and its menu. The menu is a native popover, so it needs no state.
pub fn run_to_menu(dispatch: &Dispatch, setup: &Setup, terms: Terms) -> Html {
    let submit = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let form: Element = event.target_unchecked_into();
            let field = form.query_selector("input").ok().flatten();
            if let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
                dispatch.dispatch(Playback::RunToTyped(field.value()));
            }
            let menu = form.closest("[popover]").ok().flatten();
            if let Some(menu) = menu.and_then(|menu| menu.dyn_into::<HtmlElement>().ok()) {
                // The menu must be open, because its form was submitted.
                let _ = menu.hide_popover();
            }
        })
    };
    let label = say("run-to", &[]);
    html! {
        <>
            <button type="button" class="icon" popovertarget="run-to" aria-label={label.clone()} title={label.clone()}>
                { icon("menu") }
            </button>
            <div id="run-to" class="run-to" popover="auto" role="group" aria-label={label}>
                for (goal, label) in Goal::choices(setup, terms) {
                    <button type="button" popovertarget="run-to" popovertargetaction="hide"
                        onclick={send(dispatch, Playback::RunTo(goal))}>{ label }</button>
                }
                <form onsubmit={submit}>
                    <label>{ localized("goal-predicate") }
                        <input type="text" maxlength="80" required={true} placeholder={localized_attr("goal-predicate-hint")} autocomplete="off" spellcheck="false" />
                    </label>
                    <button type="submit" class="line small">{ localized("goal-go") }</button>
                </form>
            </div>
        </>
    }
}
