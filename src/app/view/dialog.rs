//! Sheets over the page, and what one can do in the sheet Share.

use crate::app::Session;
use crate::check::spec::TlcFile;
use crate::picture::{Form, Wanted};
use crate::protocol::is_letter_or_digit;
use crate::share::{LinkTooLong, Run, write_link, write_packed};
use crate::tools::{Picture, WorkerRequest, Writing};

/// A sheet over the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialogKind {
    /// The keys, and how to read the stage.
    Help,
    /// Links, files, pictures, traces.
    Share,
}

/// A file in which a run is taken away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportFormat {
    /// The run with all its branches: what this page opens again.
    Run,
    /// The line, for Apalache and Quint.
    Itf,
    /// The line with vector clocks, for `ShiViz`.
    ShiViz,
    /// The line, event by event.
    Events,
    /// The specification of its cluster, for TLC.
    Tlc(TlcFile),
    /// A lesson's file, which is here already.
    Lesson,
    /// A picture.
    Picture(Wanted),
    /// A picture in pixels, which the page draws from the SVG.
    Png(Wanted),
}

impl ExportFormat {
    /// The file's name: letters and digits of the title stay, all else becomes a dash. Those for TLC have names already.
    pub fn file_name(self, title: &str) -> String {
        let end = match self {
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
        format!("{}.{end}", if name.is_empty() { "run" } else { &name })
    }

    /// What the tools are asked for: a packed run as this file.
    pub(crate) fn request<'a>(self, title: &'a str, lanes: &'a str, run: &'a str) -> WorkerRequest<'a> {
        let draw = |wanted| WorkerRequest::Draw(Picture { wanted, lanes, title, run });
        match self {
            ExportFormat::Run | ExportFormat::Lesson => WorkerRequest::Write(Writing::File, run),
            ExportFormat::Itf => WorkerRequest::Write(Writing::Itf, run),
            ExportFormat::ShiViz => WorkerRequest::Write(Writing::ShiViz, run),
            ExportFormat::Events => WorkerRequest::Write(Writing::Events, run),
            ExportFormat::Tlc(file) => WorkerRequest::Write(Writing::Tlc(file), run),
            ExportFormat::Picture(wanted) => draw(wanted),
            ExportFormat::Png(wanted) => draw(Wanted { form: Form::Drawn, ..wanted }),
        }
    }
}

impl Session {
    /// The run with all its branches, as it is carried.
    pub fn run(&self) -> Run {
        Run::of(&self.history, self.terms, Some(self.player.clone()))
    }

    /// The line only.
    fn line(&self) -> Run {
        Run::of_line(&self.history, self.terms, Some(self.player.clone()))
    }

    /// The link to the line, from `#` on.
    pub fn link(&self) -> Result<String, LinkTooLong> {
        write_link(&self.line())
    }

    /// What is packed of the run for a file: all of it for one that is opened here again, or else the line.
    pub(crate) fn packed(&self, parcel: ExportFormat) -> String {
        write_packed(&if parcel == ExportFormat::Run { self.run() } else { self.line() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_becomes_the_name_of_a_file_anywhere() {
        assert_eq!(ExportFormat::Run.file_name("Two proposers, one value"), "two-proposers-one-value.json");
        assert_eq!(ExportFormat::ShiViz.file_name("../../A₂ <b>"), "a₂-b.log");
        assert_eq!(ExportFormat::Itf.file_name("…"), "run.itf.json");
        assert_eq!(ExportFormat::Tlc(TlcFile::Configuration).file_name("Two proposers"), "MC.cfg");
    }
}
