//! The band below the diagram that answers *Why?*

use super::DiagramProps;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{icon_button, leaf, localized_attr};
use crate::ui::platform::dom;
use scene::Size;
use scene::diagram::Diagram;
use scene::picture::number as px;
use yew::prelude::*;

/// The text's size depends on the window and not on the diagram, whose size it changes.
const WIDTH_IN_EM: f32 = 60.0;
const HEIGHT_IN_EM: f32 = 29.0;
const TEXT_SIZE_MIN: f32 = 14.0;

/// The band is always there, so that a screen reader notices its text.
pub fn band(element: &NodeRef, props: &DiagramProps, diagram: &Diagram, window: Size, changes: Html) -> Html {
    let by_height = (window.height / HEIGHT_IN_EM).min(window.width / HEIGHT_IN_EM);
    let size = (window.width / WIDTH_IN_EM).max(by_height).max(TEXT_SIZE_MIN);
    // The button disappears with the answer, so the diagram takes its focus.
    let close = props.on_why.reform(|_| {
        dom::focus_first(".time-window");
        None
    });
    html! {
        <div class="diagram-answer" ref={element} style={format!("font-size:{}px", px(size))}>
            <div aria-live="polite">{ for diagram.explanation.iter().map(|text| leaf("p", "", text)) }</div>
            if diagram.explanation.is_some() {
                { changes }
                if !props.is_why_fixed {
                    { icon_button(localized_attr("why-close"), icon("close"), false, close) }
                }
            }
        </div>
    }
}
