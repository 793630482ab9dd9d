//! Pictures for articles, as `svg` elements that follow the page's theme.

use super::{Motif, Subject, svg, title};
use crate::{Illustration, Size, Stretch};

/// An `svg` element in which all text is escaped.
#[derive(Clone, Debug, PartialEq)]
pub struct InlineSvg(String);

impl InlineSvg {
    pub fn stage(subject: Subject<'_>, at: usize, size: Size) -> Self {
        Self(svg::inline(&super::stage(subject, at, size), &title(subject, Motif::Stage(at))))
    }

    /// Draws the log grid or ballot table, if the protocol has one.
    pub fn table(subject: Subject<'_>, at: usize) -> Option<Self> {
        super::table(subject, at).map(|(drawing, title)| Self(svg::inline(&drawing, &title)))
    }

    pub fn diagram(subject: Subject<'_>, stretch: Stretch) -> Self {
        Self(svg::inline(&super::diagram(subject, stretch), &title(subject, Motif::Diagram(stretch))))
    }

    pub fn illustration(figure: &Illustration) -> Self {
        Self(svg::inline(&figure.drawing, &figure.description))
    }

    pub fn markup(&self) -> &str {
        &self.0
    }
}

/// Pictures of what the page shows, which hides the outcome while a question is open.
impl InlineSvg {
    pub fn view(view: &crate::View<'_>, group: &crate::StepGroup<'_>, size: Size) -> Self {
        Self(svg::inline(&super::stage_of(view, group, size), &text::say("region-network", &[])))
    }

    /// The shapes of the steps after `settled` are marked, so that the style sheet can animate them.
    pub fn animated_diagram(
        diagram: &crate::diagram::Diagram,
        entrances: &crate::diagram::Entrances,
    ) -> Self {
        Self(svg::animated(&diagram.drawing, &text::say("time-diagram", &[]), entrances))
    }

    /// Draws a diagram for print, with its answer to *Why?* below it.
    pub fn explained_diagram(diagram: crate::diagram::Diagram) -> Self {
        let drawing = match &diagram.explanation {
            Some(text) => super::with_lines(diagram.drawing, text, crate::Ink::CardText),
            None => diagram.drawing,
        };
        Self(svg::inline(&drawing, &text::say("time-diagram", &[])))
    }

    pub fn chart(chart: &crate::measurement::Chart<'_>) -> Self {
        Self(svg::inline(&chart.drawing(), &chart.title()))
    }

    pub fn grid(grid: &crate::Grid) -> Self {
        let lines = match grid.rows.len() {
            ..=4 => 3,
            5..=6 => 2,
            _ => 1,
        };
        Self(svg::inline(&grid.sketch(crate::GridFit::Tight(lines)), &grid.kind.title()))
    }
}
