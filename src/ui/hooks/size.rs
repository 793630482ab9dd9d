//! Reports an element's size to the reducer.

use crate::ui::platform::geometry::{self, SizeWatch};
use crate::ui::store::use_dispatch;
use app::Request;
use scene::Size;
use web_sys::Element;
use yew::prelude::*;

/// Returns a reference for the element, and sends a request whenever that element's size changes.
#[hook]
pub fn use_size(request: fn(Size) -> Request) -> NodeRef {
    let dispatch = use_dispatch();
    use_size_callback(move |size| dispatch.dispatch(request(size)))
}

#[hook]
pub fn use_size_callback<F>(on_size: F) -> NodeRef
where
    F: Fn(Size) + 'static,
{
    let node = use_node_ref();
    use_effect_with(node.clone(), move |node| {
        let watch = node.cast::<Element>().and_then(|element| {
            on_size(geometry::size_of(&element));
            SizeWatch::new(&element, on_size)
        });
        move || drop(watch)
    });
    node
}
