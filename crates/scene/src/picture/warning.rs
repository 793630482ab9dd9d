//! The line below a picture of a violation. Without it, a counterexample on a slide would pass for the real protocol.

use crate::typesetting::Font;
use crate::{Anchor, Drawing, Ink, Part, Point, Shape, View, violation_cause};
use sim::History;
use text::Terms;

/// The height of a line, in pixels at unit 1.
const LINE: f32 = 17.0;

/// Returns the warning for a picture of a run's first steps.
pub(super) fn warning(history: &History, terms: Terms, steps: usize) -> Option<String> {
    let world = &history.at(steps.min(history.line().len() - 1)).world;
    violation_cause(&View { world, before: None, step: None, ..View::of(history, terms) })
}

pub(super) fn with_warning(drawing: Drawing, warning: Option<String>) -> Drawing {
    match warning {
        Some(warning) => with_lines(drawing, &warning, Ink::DownText),
        None => drawing,
    }
}

/// Adds a text below a drawing.
pub(super) fn with_lines(mut drawing: Drawing, text: &str, ink: Ink) -> Drawing {
    let line_height = LINE * drawing.unit;
    for line in Font::STAGE_BOLD.wrapped(text, drawing.size.width / drawing.unit - LINE) {
        drawing.size.height += line_height;
        let at = Point { x: drawing.size.width / 2.0, y: drawing.size.height };
        drawing.parts.push(Part::new(Shape::Text(at, Anchor::Middle, line), ink));
    }
    drawing.size.height += line_height / 2.0;
    drawing
}
