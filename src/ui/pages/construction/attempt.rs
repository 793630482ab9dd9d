//! The bar above the sandbox of *Break it yourself*.

use crate::ui::components::common::words::{button, localized, localized_attr};
use crate::ui::platform::dom;
use crate::ui::store::{send, use_dispatch};
use app::Navigation;
use app::construction::{AttemptView, ConstructionAction};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct AttemptProps {
    pub view: AttemptView,
}

#[component]
pub fn AttemptBar(AttemptProps { view }: &AttemptProps) -> Html {
    let dispatch = &use_dispatch();
    // A phone may have scrolled past it.
    use_effect_with(view.carry.clone(), |_| dom::reveal(".attempt"));
    // The button stays in place for the next stage, where the second half of a double click would hit it.
    let carry = send(dispatch, ConstructionAction::Carry);
    let carry = Callback::from(move |click: MouseEvent| {
        if click.detail() < 2 {
            carry.emit(click);
        }
    });
    html! {
        <section class="attempt" aria-label={localized_attr("beat-break")}>
            <p role="status">{ view.finding.as_ref().map_or_else(|| Html::from(&view.invitation), super::status) }</p>
            if let Some(label) = &view.carry {
                <button type="button" class="solid" disabled={!view.has_steps} onclick={carry}>{ label }</button>
            }
            { button("line", localized("attempt-back"), send(dispatch, Navigation::Return)) }
        </section>
    }
}
