//! Positions tour hints and glossary definitions beside an element. It only sets styles and triggers no render.

use super::{dom, geometry};
use crate::picture::number as px;
use crate::scene::{Rect, Size, beside};
use web_sys::Element;

/// Positions a note beside an element, clear of all elements that match a selector. The style is set directly in the
/// DOM, bypassing Yew, so moving a note renders nothing.
pub fn put_beside(note: &Element, anchor: &Element, clear_of: &str) {
    let around = geometry::rect_of(anchor);
    let own = geometry::rect_of(note);
    let obstacles: Vec<Rect> = dom::all(clear_of)
        .iter()
        .filter(|other| !anchor.contains(Some(other)))
        .map(geometry::rect_of)
        .collect();
    let at =
        beside(around, Size { width: own.width, height: own.height }, &obstacles, geometry::window_size());
    let _ =
        note.set_attribute("style", &format!("left:{}px;top:{}px;visibility:visible", px(at.x), px(at.y)));
}

/// Positions a frame around an element.
pub fn put_around(frame: &Element, anchor: &Element) {
    let Rect { x, y, width, height } = geometry::rect_of(anchor);
    let [x, y, width, height] = [x, y, width, height].map(px);
    let style = format!("left:{x}px;top:{y}px;width:{width}px;height:{height}px;visibility:visible");
    let _ = frame.set_attribute("style", &style);
}
