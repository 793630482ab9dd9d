//! A node's full state in large type, for the audience of a presentation.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{flag, icon_button, leaf, localized_attr};
use crate::ui::store::{Dispatch, send};
use app::ViewChange;
use scene::{NodeLayout, Size, View};
use yew::prelude::*;

/// Renders the state on the side of the stage that does not have the node's card.
pub fn enlarged_state(dispatch: &Dispatch, view: &View<'_>, node: &NodeLayout, stage: Size) -> Html {
    let panel = scene::node_panel(view, node.card.node);
    let side = if node.rect.centre().x < stage.width / 2.0 { "right" } else { "left" };
    html! {
        <section class="enlarged" data-side={side} aria-label={localized_attr("region-inspector")} tabindex="0"
            onclick={|event: MouseEvent| event.stop_propagation()}>
            { icon_button(localized_attr("inspector-close"), icon("close"), false, send(dispatch, ViewChange::Select(None))) }
            { leaf("h2", "", &panel.title) }
            <dl>
                for field in &panel.fields {
                    <div data-changed={flag(field.is_changed)}>{ leaf("dt", "", &field.label) }{ leaf("dd", "", &field.value) }</div>
                }
            </dl>
            { leaf("p", "quiet", &panel.storage) }
        </section>
    }
}
