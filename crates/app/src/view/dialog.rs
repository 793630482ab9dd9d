//! Modal dialogs, and the export formats of the Share dialog.

use crate::Session;
use check::spec::TlcFile;
use lesson::share::{LinkTooLong, Run, write_link, write_packed};
use protocol::is_letter_or_digit;
use scene::picture::{Form, Wanted};
use tools::{Picture, WorkerRequest, Writing};

/// A modal dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialogKind {
    /// Keyboard shortcuts and a legend for the stage.
    Help,
    /// Sharing and export: links, files, pictures and traces.
    Share,
}

/// A file format for exporting a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportFormat {
    /// The run with all its branches, which can be imported again.
    Run,
    /// The current branch, for Apalache and Quint.
    Itf,
    /// The current branch with vector clocks, for `ShiViz`.
    ShiViz,
    /// The current branch as a list of events.
    Events,
    /// The cluster's specification, for TLC.
    Tlc(TlcFile),
    /// A lesson's source, which needs no conversion.
    Lesson,
    /// A picture.
    Picture(Wanted),
    /// A PNG image, which the page renders from the SVG.
    Png(Wanted),
}

impl ExportFormat {
    /// Returns the file name: the title with dashes in place of non-alphanumeric characters. TLC files have fixed
    /// names.
    pub fn file_name(self, title: &str) -> String {
        let extension = match self {
            ExportFormat::Tlc(file) => return file.name().to_owned(),
            ExportFormat::Run => "json",
            ExportFormat::Lesson => "md",
            ExportFormat::Itf => "itf.json",
            ExportFormat::ShiViz => "log",
            ExportFormat::Events => "events.json",
            ExportFormat::Picture(Wanted { form: Form::Svg, .. }) => "svg",
            ExportFormat::Picture(Wanted { form: Form::Mermaid, .. }) => "mmd",
            ExportFormat::Picture(_) => "tex",
            ExportFormat::Png(_) => "png",
        };
        let words = title.split(|c: char| !is_letter_or_digit(c)).filter(|word| !word.is_empty());
        let name = words.map(str::to_lowercase).collect::<Vec<_>>().join("-");
        format!("{}.{extension}", if name.is_empty() { "run" } else { &name })
    }

    /// Returns the worker request that converts a packed run to this format.
    pub(crate) fn request<'a>(self, title: &'a str, lanes: &'a str, run: &'a str) -> WorkerRequest<'a> {
        let draw = |wanted| WorkerRequest::Draw(Picture { wanted, lanes, title, run });
        match self {
            ExportFormat::Run | ExportFormat::Lesson => WorkerRequest::Write(Writing::File, run),
            ExportFormat::Itf => WorkerRequest::Write(Writing::Itf, run),
            ExportFormat::ShiViz => WorkerRequest::Write(Writing::ShiViz, run),
            ExportFormat::Events => WorkerRequest::Write(Writing::Events, run),
            ExportFormat::Tlc(file) => WorkerRequest::Write(Writing::Tlc(file), run),
            ExportFormat::Picture(wanted) => draw(wanted),
            ExportFormat::Png(wanted) => draw(Wanted { form: Form::Svg, ..wanted }),
        }
    }
}

impl Session {
    /// The run with all its branches, in serializable form.
    pub fn run(&self) -> Run {
        Run::of(&self.history, self.terms, Some(self.player.clone()))
    }

    /// The current branch only.
    fn line(&self) -> Run {
        Run::of_line(&self.history, self.terms, Some(self.player.clone()))
    }

    /// The link to the current branch, starting at `#`.
    pub fn link(&self) -> Result<String, LinkTooLong> {
        write_link(&self.line())
    }

    /// Packs the run for export: every branch for a run file, otherwise only the current one.
    pub(crate) fn packed(&self, format: ExportFormat) -> String {
        let capture = if format == ExportFormat::Run { Run::of } else { Run::of_line };
        write_packed(&capture(&self.history, self.terms, Some(self.player.clone())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn title_becomes_a_portable_file_name() {
        assert_eq!(ExportFormat::Run.file_name("Two proposers, one value"), "two-proposers-one-value.json");
        assert_eq!(ExportFormat::ShiViz.file_name("../../A₂ <b>"), "a₂-b.log");
        assert_eq!(ExportFormat::Itf.file_name("…"), "run.itf.json");
        assert_eq!(ExportFormat::Tlc(TlcFile::Configuration).file_name("Two proposers"), "MC.cfg");
    }
}
