//! Turns a layout into shapes. Whatever has a fixed place comes first, then the arrows, which avoid it, and last the
//! notes, which avoid both.

mod arrows;
mod badge;
mod bars;
mod boxes;
mod canvas;
mod headings;
mod lanes;
mod leases;
mod quorums;
mod remarks;
mod samples;
mod thread;

pub(super) use samples::sample;

use super::Diagram;
use super::focus::Thread;
use super::layout::Layout;
use super::plot::Place;
use crate::{Entrance, Moment, Rect};
use arrows::{Arrowhead, OpenEnd};
use canvas::{Canvas, point};
use protocol::{Map, NodeId};

struct Pen<'a> {
    layout: &'a Layout<'a>,
    canvas: Canvas,
    /// The box of each stop that has one.
    boxes: Map<usize, Rect>,
    arrowheads: Map<(Place, NodeId), Arrowhead>,
    open_ends: Vec<OpenEnd>,
}

pub(super) fn diagram(layout: &Layout<'_>, threads: &[Thread]) -> Diagram {
    let mut pen = Pen {
        layout,
        canvas: Canvas::new(layout.size(), layout.unit),
        boxes: Map::default(),
        arrowheads: Map::default(),
        open_ends: Vec::new(),
    };
    let bands = pen.leases();
    pen.lanes();
    let late_labels = pen.headings();
    let bars = pen.bars();
    pen.boxes();
    pen.arrows();
    pen.headings_in_time();
    let unlabelled_bars = pen.texts_in_bars(bars);
    pen.questions();
    // From here on, text goes between the lanes.
    for (_, y) in layout.rows.iter() {
        pen.canvas.placer.draw_line(point(layout.ruler.left, y), point(layout.ruler.right, y));
    }
    pen.quorums();
    pen.texts_beside_bars(unlabelled_bars);
    pen.reasons();
    pen.highest_reports();
    pen.ticks();
    pen.remarks(|_, stop| remarks::uncounted(stop));
    pen.late_labels(late_labels);
    pen.open_ends();
    pen.ignored_replies();
    pen.names_of_bands(bands);
    pen.remarks(Pen::gloss);
    for thread in threads {
        pen.thread(thread);
    }
    pen.canvas.finish()
}

impl Pen<'_> {
    /// Attributes the next shapes to the node's action in a step.
    fn begin(&mut self, step: usize) {
        self.begin_at(step, Moment::Action);
    }

    fn begin_at(&mut self, step: usize, moment: Moment) {
        self.canvas.entrance = Some(Entrance { step, moment });
    }
}
