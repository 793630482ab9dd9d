//! Exports pictures for slides as SVG, TikZ or Mermaid.
//!
//! A `Drawing` consists of shapes, each tagged with its meaning (`Ink`). The page styles them with CSS, and this module
//! with the table in `paint.rs`.
//!
//! The page and `paxoscope export` both call [`export`] and get identical bytes. A picture has its own size and depends
//! only on the run and the options. Its coordinates use only arithmetic and square roots, which give the same result on
//! every platform.

pub mod inline;
mod latex;
mod mermaid;
mod number;
mod paint;
mod palette;
mod svg;
mod tikz;
mod warning;

pub use latex::latex;
pub use mermaid::mermaid_warning;
pub use number::{decimal, number};
pub use palette::{Palette, Theme};
pub use svg::{FONTS, svg};
use tikz::Fit;

use crate::causes::Why;
use crate::diagram::{self, Diagram, Story, Window};
use crate::measurement::{Chart, question};
use crate::{
    Anchor, Drawing, Grid, GridWindow, Ink, Lanes, Medium, Part, Point, Shape, Size, StageLayout, StepGroup,
    Stretch, View, grid, safety,
};
use sim::{Distribution, History, Measurement};
use text::{Arg, Terms, say};
use warning::{warning, with_lines, with_warning};

/// The run to export, with its display settings.
#[derive(Clone, Copy)]
pub struct Subject<'a> {
    /// The run. [`Motif`] selects the steps to draw.
    pub history: &'a History,
    /// The terminology for labels.
    pub terms: Terms,
    /// The order of the diagram's lanes, and the hidden nodes.
    pub lanes: &'a Lanes,
    /// The run's title, which may be empty.
    pub title: &'a str,
}

/// The export options.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Wanted {
    /// The picture's content.
    pub motif: Motif,
    /// The output format.
    pub form: Form,
    /// The colour theme.
    pub theme: Theme,
}

/// The content of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Motif {
    /// The stage after this many steps of the current branch, clamped to the branch's length.
    Stage(usize),
    /// The space–time diagram of a range of steps.
    Diagram(Stretch),
}

/// The output format of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Form {
    /// Scalable Vector Graphics.
    Svg,
    /// SVG without the embedded font.
    Drawn,
    /// A `tikzpicture` for inclusion in another document.
    Tikz,
    /// A complete LaTeX document that contains only the picture.
    TikzDocument,
    /// A Mermaid `sequenceDiagram`. For [`Motif::Stage`], it shows the steps that led to that state.
    Mermaid,
}

/// The size of an exported stage, in CSS pixels. It matches a slide.
pub const STAGE_SIZE: Size = Size { width: 960.0, height: 540.0 };

/// The size of the diagram in an exported explanation. With its sentences, it fills a slide.
const EXPLANATION_SIZE: Size = Size { width: 1280.0, height: 560.0 };

/// The space for the summary below an exported stage.
const SUMMARY_HEIGHT: f32 = 36.0;

/// Renders a picture in the requested format.
pub fn export(subject: Subject<'_>, wanted: Wanted) -> String {
    let title = title(subject, wanted.motif);
    let as_mermaid = |stretch| mermaid::mermaid(subject, stretch, wanted.theme, &title);
    let drawing = match (wanted.motif, wanted.form) {
        (Motif::Stage(at), Form::Mermaid) => return as_mermaid(Stretch { from: 0, to: at }),
        (Motif::Diagram(stretch), Form::Mermaid) => return as_mermaid(stretch),
        (Motif::Stage(at), _) => stage(subject, at, STAGE_SIZE),
        (Motif::Diagram(stretch), _) => diagram(subject, stretch),
    };
    render(&drawing, wanted, &title)
}

/// Renders the log grid or ballot table after `at` steps, with up to 12 slots or ballots. Returns `None` if the
/// protocol has neither, or if the format is Mermaid.
pub fn export_grid(subject: Subject<'_>, at: usize, form: Form, theme: Theme) -> Option<String> {
    let (drawing, title) = table(subject, at).filter(|_| form != Form::Mermaid)?;
    Some(render(&drawing, Wanted { motif: Motif::Stage(at), form, theme }, &title))
}

/// Renders the diagram after `at` steps, with the thread that answers a question and the answer below it. Without a
/// question, it explains the violation or the latest step. Returns `None` if there is nothing to explain, or if the format
/// is Mermaid.
pub fn export_explanation(
    subject: Subject<'_>,
    at: usize,
    why: Option<Why>,
    form: Form,
    theme: Theme,
) -> Option<String> {
    let mut history = subject.history.clone();
    history.seek(at);
    let why = why.or_else(|| Why::at_cursor(&history)).filter(|_| form != Form::Mermaid)?;
    let story = Story { why: Some(why), ..Story::new(&history, subject.terms, subject.lanes) };
    let diagram = Diagram::new(&story, Window::new(EXPLANATION_SIZE, diagram::Form::Full));
    let drawing = with_lines(diagram.drawing, &diagram.explanation?, Ink::CardText);
    let drawing = with_warning(drawing, warning(&history, subject.terms, at));
    let motif = Motif::Diagram(Stretch { from: 0, to: history.position() });
    Some(render(&drawing, Wanted { motif, form, theme }, &title(subject, motif)))
}

fn stage(subject: Subject<'_>, at: usize, size: Size) -> Drawing {
    let mut history = subject.history.clone();
    history.seek(at);
    let view = View { hidden: subject.lanes.hidden(), ..View::of(&history, subject.terms) };
    with_warning(stage_of(&view, &StepGroup::last(&history), size), warning(&history, subject.terms, at))
}

fn stage_of(view: &View<'_>, group: &StepGroup<'_>, size: Size) -> Drawing {
    let size = Size { height: size.height - SUMMARY_HEIGHT, ..size };
    with_summary(StageLayout::new(view, group, size, Medium::Picture).drawing(), view)
}

/// Draws the log grid or ballot table, and returns it with its title.
fn table(subject: Subject<'_>, at: usize) -> Option<(Drawing, String)> {
    let mut history = subject.history.clone();
    history.seek(at);
    let view = View { hidden: subject.lanes.hidden(), ..View::of(&history, subject.terms) };
    let grid = whole_grid(&history, &view)?;
    let drawing = with_warning(grid.sketch(crate::GridFit::Roomy), warning(&history, subject.terms, at));
    Some((drawing, format!("{}: {}", grid.kind.title(), subject.title)))
}

/// The smallest table that has every slot or ballot, up to 12.
fn whole_grid(history: &History, view: &View<'_>) -> Option<Grid> {
    let of_length =
        |length| grid(history, view, GridWindow { length: Some(length), ..GridWindow::default() });
    let whole = (4..12).filter_map(of_length).find(|grid| grid.earlier.or(grid.later).is_none());
    whole.or_else(|| of_length(12))
}

fn render(drawing: &Drawing, wanted: Wanted, title: &str) -> String {
    let palette = Palette::new(wanted.theme);
    match wanted.form {
        Form::Svg => svg(drawing, palette, title),
        Form::Drawn => svg(drawing, palette, title).replacen(FONTS, "", 1),
        Form::Tikz | Form::Mermaid => tikz::picture(drawing, palette, Fit::Inline),
        Form::TikzDocument => tikz::picture(drawing, palette, Fit::Document),
    }
}

/// Adds a summary of the leaders and chosen values below the stage.
fn with_summary(mut drawing: Drawing, view: &View<'_>) -> Drawing {
    let safety = safety(view);
    drawing.size.height += SUMMARY_HEIGHT;
    let at = Point { x: drawing.size.width / 2.0, y: drawing.size.height - 12.0 };
    let shown = [safety.leaders_words.unwrap_or_default(), safety.chosen_words];
    let shown: Vec<String> = shown.into_iter().filter(|text| !text.is_empty()).collect();
    let text =
        crate::typesetting::Font::STAGE_BOLD.truncated(&shown.join(" · "), drawing.size.width / drawing.unit);
    let summary = Shape::Text(at, Anchor::Middle, text);
    let ink = match (safety.chosen.is_empty(), safety.choice_holds) {
        (true, _) => Ink::Quiet,
        (false, true) => Ink::CardName,
        (false, false) => Ink::DownText,
    };
    drawing.parts.push(Part::new(summary, ink));
    drawing
}

fn title(subject: Subject<'_>, motif: Motif) -> String {
    let end = subject.history.line().len() - 1;
    let name = if subject.title.is_empty() { say("picture-untitled", &[]) } else { subject.title.to_owned() };
    let number = |at: usize| Arg::from(at.min(end).to_string());
    match motif {
        Motif::Stage(at) => say("picture-stage", &[("run", name.into()), ("at", number(at))]),
        Motif::Diagram(Stretch { from, to }) => {
            say("picture-diagram", &[("run", name.into()), ("from", number(from)), ("to", number(to))])
        }
    }
}

fn diagram(Subject { history, terms, lanes, .. }: Subject<'_>, stretch: Stretch) -> Drawing {
    let diagram = Diagram::figure(&Story::new(history, terms, lanes), stretch);
    with_warning(diagram.drawing, warning(history, terms, stretch.to))
}

/// Draws the curves of a measurement as an SVG file.
pub fn export_chart(measurement: &Measurement, results: &[Distribution], theme: Theme) -> String {
    let drawing = Chart::new(measurement, results, STAGE_SIZE).drawing();
    svg(&drawing, Palette::new(theme), &question(measurement))
}
