//! Highlights the thread from a step back to its causes.

use super::Pen;
use super::canvas::point;
use crate::Moment;
use crate::diagram::DiagramInk;
use crate::diagram::focus::Thread;
use crate::diagram::plot::Stop;

/// How far the highlight of a box reaches beyond its outline, apart from the width of its stroke.
const HALO: f32 = 0.5;

impl Pen<'_> {
    pub(super) fn thread(&mut self, Thread { causes: thread, glow }: &Thread) {
        let ink = DiagramInk::Thread(*glow);
        let layout = self.layout;
        let plot = &layout.plot;
        self.begin_at(thread.steps.last().copied().unwrap_or_default(), Moment::Consequence);
        self.canvas.highlight(|message| thread.messages.contains(&message), ink);
        let stops: Vec<&Stop> = plot.stops.iter().filter(|stop| plot.is_cause(stop, thread)).collect();
        let places = |step| {
            stops
                .iter()
                .filter(move |stop| stop.step == step)
                .filter_map(|stop| Some((stop.node, layout.edges(stop)?)))
        };
        // A step that receives a message and starts a round has two stops.
        let within_steps = thread.steps.iter().map(|&step| (step, step));
        for (earlier, later) in thread.waits.iter().copied().chain(within_steps) {
            let Some(((node, (_, from)), (_, (to, _)))) =
                places(earlier).next().zip(places(later).next_back())
            else {
                continue;
            };
            if let Some(y) = layout.rows.y(node).filter(|_| from < to) {
                self.canvas.line(point(from, y), point(to, y), ink);
            }
        }
        let boxes = self.boxes.iter().filter(|&(&index, _)| plot.is_cause(&plot.stops[index], thread));
        for (_, rect) in boxes {
            self.canvas.rect(rect.inset(-HALO), 5.0, ink);
        }
    }
}
