//! Shrinks text that overflows a box of fixed size.

use crate::picture::decimal;
use web_sys::Element;
use yew::prelude::*;

/// The scales to try. Text that overflows at the last one scrolls.
const SCALES: [f32; 6] = [1.0, 0.95, 0.9, 0.85, 0.8, 0.75];

/// Sets the element's `--fit` property to the largest scale at which its children do not scroll, whenever `content` changes.
#[hook]
pub fn use_fitted_text<T: PartialEq + 'static>(content: T) -> NodeRef {
    let node = use_node_ref();
    use_effect_with((node.clone(), content), |(node, _)| {
        let Some(element) = node.cast::<Element>() else { return };
        let overflows = || {
            let mut children =
                std::iter::successors(element.first_element_child(), Element::next_element_sibling);
            children.any(|child| child.scroll_height() > child.client_height() + 1)
        };
        for scale in SCALES {
            let _ = element.set_attribute("style", &format!("--fit:{}", decimal(scale, 2)));
            if !overflows() {
                break;
            }
        }
    });
    node
}
