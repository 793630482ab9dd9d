//! Turns a layout into shapes. Whatever has a fixed place comes first, then the arrows, which avoid it, and last the
//! notes, which avoid both.

mod arrows;
mod boxes;
mod canvas;
mod headings;
mod lanes;
mod quorums;

use super::Board;
use super::layout::Layout;
use super::plot::Place;
use crate::protocol::{Map, NodeId};
use crate::scene::Rect;
use arrows::Arrowhead;
use canvas::Canvas;

struct Pen<'a> {
    layout: &'a Layout<'a>,
    canvas: Canvas,
    /// The box of each stop that has one.
    boxes: Map<usize, Rect>,
    arrowheads: Map<(Place, NodeId), Arrowhead>,
}

pub(super) fn board(layout: &Layout<'_>) -> Board {
    let mut pen = Pen {
        layout,
        canvas: Canvas::new(layout.size(), layout.unit),
        boxes: Map::default(),
        arrowheads: Map::default(),
    };
    pen.lanes();
    pen.headings();
    // In a timed run it is the arrows that have fixed places.
    if layout.axis.is_some() {
        pen.arrows();
        pen.boxes();
    } else {
        pen.boxes();
        pen.arrows();
    }
    pen.quorums();
    pen.reasons();
    pen.ignored_replies();
    pen.canvas.finish()
}

impl Pen<'_> {
    /// Attributes the next shapes to a step.
    fn begin(&mut self, step: usize) {
        self.canvas.step = Some(step);
        self.canvas.is_unknown = self.layout.story.knowledge.is_some_and(|known| !known.knows_step(step));
    }
}
