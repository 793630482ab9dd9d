//! The bar above the sandbox of *Break it yourself*.

use crate::app::construction::ConstructionAction;
use crate::app::{AppState, Navigation};
use crate::ui::components::common::words::{button, localized, localized_attr};
use crate::ui::store::{Dispatch, send};
use yew::prelude::*;

pub fn bar(dispatch: &Dispatch, state: &AppState) -> Html {
    let Some(view) = state.attempt() else { return Html::default() };
    html! {
        <section class="attempt" aria-label={localized_attr("beat-break")}>
            <p role="status">{ view.finding.as_ref().map_or_else(|| Html::from(&view.invitation), super::status) }</p>
            if let Some(label) = view.carry {
                <button type="button" class="solid" disabled={!view.has_steps} onclick={send(dispatch, ConstructionAction::Carry)}>{ label }</button>
            }
            { button("line", localized("attempt-back"), send(dispatch, Navigation::Return)) }
        </section>
    }
}
