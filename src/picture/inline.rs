//! Pictures for articles, as `svg` elements that follow the page's theme.

use super::{Motif, Subject, svg, title};
use crate::scene::{Illustration, Owners, Size, Stretch};

/// An `svg` element in which all text is escaped.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct InlineSvg(String);

impl InlineSvg {
    pub fn stage(subject: Subject<'_>, at: usize, size: Size) -> Self {
        Self(svg::inline(
            &super::stage(subject, at, size),
            &Owners::default(),
            &title(subject, Motif::Stage(at)),
        ))
    }

    /// Draws the log grid or ballot table, if the protocol has one.
    pub fn table(subject: Subject<'_>, at: usize) -> Option<Self> {
        super::table(subject, at)
            .map(|(drawing, title)| Self(svg::inline(&drawing, &Owners::default(), &title)))
    }

    pub fn diagram(subject: Subject<'_>, stretch: Stretch) -> Self {
        let diagram = super::whole_diagram(subject, stretch);
        let owners = Owners::new(subject.history, &diagram);
        Self(svg::inline(
            &super::diagram_drawing(subject, &diagram),
            &owners,
            &title(subject, Motif::Diagram(stretch)),
        ))
    }

    pub fn illustration(figure: &Illustration) -> Self {
        Self(svg::inline(&figure.drawing.convert(), &Owners::default(), &figure.spoken))
    }

    pub fn markup(&self) -> &str {
        &self.0
    }
}

/// Pictures of what the page shows, which hides the outcome while a question is open.
#[cfg(feature = "ui")]
impl InlineSvg {
    pub fn view(view: &crate::scene::View<'_>, group: &crate::scene::StepGroup<'_>, size: Size) -> Self {
        Self(svg::inline(
            &super::stage_of(view, group, size),
            &Owners::default(),
            &crate::text::say("region-network", &[]),
        ))
    }

    pub fn chart(chart: &crate::scene::measurement::Chart<'_>) -> Self {
        Self(svg::inline(&chart.drawing(), &Owners::default(), &chart.title()))
    }

    pub fn grid(grid: &crate::scene::Grid) -> Self {
        Self(svg::inline(&grid.sketch(), &Owners::default(), &grid.kind.title()))
    }
}
