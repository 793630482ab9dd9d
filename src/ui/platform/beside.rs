//! Positions menus, tour hints and glossary definitions beside an element. It only sets styles and triggers no render.

use super::{dom, geometry};
use scene::picture::number as px;
use scene::stage::popover::{Axis, Obstacle, next_to};
use scene::{Rect, Size};
use web_sys::Element;

/// The selectors of the elements that a note should not cover.
#[derive(Clone, Copy)]
pub struct KeepClear {
    pub major: &'static str,
    pub minor: &'static str,
}

/// Positions a note next to an element. The style is set directly in the DOM, bypassing Yew, so moving a note renders
/// nothing.
pub fn put_beside(note: &Element, anchor: &Element, keep_clear: Option<KeepClear>) {
    let rects = |selector| {
        let others = dom::all(selector).into_iter().filter(|other| !anchor.contains(Some(other)));
        others.map(|other| geometry::rect_of(&other))
    };
    let weighed = |KeepClear { major, minor }| {
        rects(major).map(Obstacle::major).chain(rects(minor).map(Obstacle::minor))
    };
    let obstacles: Vec<Obstacle> = keep_clear.into_iter().flat_map(weighed).collect();
    let subject = geometry::rect_of(anchor);
    put_at(note, next_to(subject, outer_size(note), Axis::Vertical, &obstacles, geometry::window_size()));
}

pub fn outer_size(element: &Element) -> Size {
    let Rect { width, height, .. } = geometry::rect_of(element);
    Size { width, height }
}

/// Shows an element with its top left corner at that of a rectangle.
pub fn put_at(element: &Element, Rect { x, y, .. }: Rect) {
    let _ = element.set_attribute("style", &format!("left:{}px;top:{}px;visibility:visible", px(x), px(y)));
}

/// Positions a frame around an element.
pub fn put_around(frame: &Element, anchor: &Element) {
    let Rect { x, y, width, height } = geometry::rect_of(anchor);
    let [x, y, width, height] = [x, y, width, height].map(px);
    let style = format!("left:{x}px;top:{y}px;width:{width}px;height:{height}px;visibility:visible");
    let _ = frame.set_attribute("style", &style);
}
