//! Draws each operation of a client as a bar from its request to its reply.

use super::Pen;
use super::canvas::{LINE_HEIGHT, point};
use crate::Rect;
use crate::causes::{Causes, Why};
use crate::diagram::operations::{End, Operation};
use crate::diagram::{DiagramInk, Tone};
use crate::typesetting::{Font, count};
use check::{Property, Verdict, first_violation, judge, properties};

/// A narrower bar lies entirely in steps that are left out.
const WIDTH_MIN: f32 = 6.0;
/// The distance between the places that a bar's text tries.
const SLIDE: f32 = 8.0;

pub(super) struct Bar {
    rect: Rect,
    text: String,
    tone: Tone,
    step: usize,
    why: Why,
}

impl Pen<'_> {
    pub(super) fn bars(&mut self) -> Vec<Bar> {
        let layout = self.layout;
        let impossible = self.impossible_results();
        let mut bars = Vec::new();
        for operation in &layout.operations {
            let Some(rect) = self.bar_rect(operation) else { continue };
            let colour = || layout.wording.colour(&operation.command);
            let step = operation.end.unwrap_or(operation.start).step;
            let (ink, tone, why) = match operation.end {
                None => (DiagramInk::Waiting, Tone::Ink, Why::Step(step)),
                Some(end) if impossible.contains(&end.step) => {
                    (DiagramInk::Frame(Tone::Bad), Tone::Bad, Why::Violation)
                }
                Some(_) => (DiagramInk::Result(colour()), Tone::OnValue, Why::Step(step)),
            };
            let text = layout.wording.operation(operation);
            self.begin(step);
            self.canvas.bar(rect, ink, &text);
            bars.push(Bar { rect, text, tone, step, why });
        }
        bars
    }

    /// The steps in which clients get results that no single server could have given.
    fn impossible_results(&self) -> Vec<usize> {
        let story = self.layout.story;
        if !story.is_secret && first_violation(story.history.world()) == Some(Property::ClientsAgree) {
            return Causes::of_violation(story.history).steps.into_iter().collect();
        }
        self.impossible_operation().into_iter().collect()
    }

    /// The step that ends the operation whose result no order explains.
    fn impossible_operation(&self) -> Option<usize> {
        let view = &self.layout.wording.view;
        if view.is_secret || !properties(view.setup()).contains(&Property::Linearizable) {
            return None;
        }
        let Verdict::NoOrder(index) = judge(Property::Linearizable, view.world) else { return None };
        Some(view.world.ledger().calls.get(index)?.answer.as_ref()?.1 as usize)
    }

    fn bar_rect(&self, operation: &Operation) -> Option<Rect> {
        let layout = self.layout;
        let x = |end: End| {
            let edges = end.stop.and_then(|stop| layout.edges(&layout.plot.stops[stop]));
            edges.map_or_else(|| layout.x_of_column(end.column), |(left, _)| left)
        };
        let starts_before_plot = operation.start.step == layout.plot.start;
        let left = if starts_before_plot { layout.ruler.left } else { x(operation.start) };
        let right = operation.end.map_or(layout.ruler.right - 2.0, x);
        let centre = point(f32::midpoint(left, right), layout.rows.y(operation.client)?);
        (right - left >= WIDTH_MIN).then(|| Rect::around(centre, right - left, layout.rows.box_height()))
    }

    /// Writes the texts where no arrow crosses their bars. Returns the bars that have no such place.
    pub(super) fn texts_in_bars(&mut self, bars: Vec<Bar>) -> Vec<Bar> {
        let rects: Vec<Rect> = bars.iter().map(|bar| bar.rect).collect();
        let mut unlabelled = Vec::new();
        for bar in bars {
            self.begin(bar.step);
            self.ask(bar.why, bar.rect, &bar.text);
            let width = Font::STAGE_BOLD.width(&bar.text);
            let slack = (bar.rect.width - width) / 2.0 - SLIDE / 2.0;
            let offsets = (0..).map(|index| count(index) * SLIDE).take_while(|&offset| offset <= slack);
            let middle = Rect::around(bar.rect.centre(), width, LINE_HEIGHT);
            let spots = offsets
                .flat_map(|offset| [-offset, offset])
                .map(|offset| Rect { x: middle.x + offset, ..middle });
            match self.canvas.placer.place_among(spots) {
                Some(spot) => self.canvas.text(spot.centre(), &bar.text, Font::STAGE_BOLD, bar.tone),
                None => unlabelled.push(bar),
            }
        }
        self.canvas.placer.occupy(rects);
        unlabelled
    }

    pub(super) fn texts_beside_bars(&mut self, bars: Vec<Bar>) {
        for bar in bars {
            self.begin(bar.step);
            let tone = if bar.tone == Tone::Bad { Tone::Bad } else { Tone::Ink };
            self.canvas.note(bar.rect, &bar.text, Font::STAGE_BOLD, tone);
        }
    }
}
