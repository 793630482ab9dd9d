//! The sizes and positions of elements.

use super::window;
use scene::{Rect, Size};
use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver, ResizeObserverEntry};

/// Returns the size of an element's content.
pub fn size_of(element: &Element) -> Size {
    #[expect(clippy::cast_precision_loss, reason = "screens are smaller than 2^24 pixels")]
    Size { width: element.client_width() as f32, height: element.client_height() as f32 }
}

/// Returns an element's bounds relative to the viewport.
pub fn rect_of(element: &Element) -> Rect {
    let rect = element.get_bounding_client_rect();
    #[expect(clippy::cast_possible_truncation, reason = "viewport coordinates are small")]
    let [x, y, width, height] = [rect.x(), rect.y(), rect.width(), rect.height()].map(|length| length as f32);
    Rect { x, y, width, height }
}

/// Returns the size of the viewport.
pub fn window_size() -> Size {
    let root = window().document().and_then(|document| document.document_element());
    root.map_or(Size { width: 0.0, height: 0.0 }, |root| size_of(&root))
}

/// A resize observer that calls back whenever an element changes size, until it is dropped.
pub struct SizeWatch {
    observer: ResizeObserver,
    _callback: Closure<dyn FnMut(js_sys::Array)>,
}

impl SizeWatch {
    /// Starts observing an element.
    pub fn new(element: &Element, mut on_size: impl FnMut(Size) + 'static) -> Option<Self> {
        let callback = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            let entry = entries.get(0).unchecked_into::<ResizeObserverEntry>();
            on_size(size_of(&entry.target()));
        });
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(SizeWatch { observer, _callback: callback })
    }
}

impl Drop for SizeWatch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
