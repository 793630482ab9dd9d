//! Parses imported files.

use lesson::share::{FileError, LinkError, Run, TraceError, parse_file, parse_itf, parse_link, repaired};

/// An error from importing a run.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("{}", self.words())]
pub enum Unreadable {
    /// The text is an invalid link.
    Link(LinkError),
    /// The text is an invalid run file.
    File(FileError),
    /// The text is an invalid trace.
    Trace(TraceError),
}

impl Unreadable {
    /// The localized error message.
    pub fn words(&self) -> String {
        match self {
            Unreadable::Link(error) => error.words(),
            Unreadable::File(error) => error.words(),
            Unreadable::Trace(error) => error.words(),
        }
    }
}

/// Imports a run from a run file, a trace or a link.
pub fn read_run(text: &str) -> Result<Run, Unreadable> {
    let start = text.trim_start();
    let link = start.find("#/run/").or_else(|| start.find("#%2Frun%2F")).filter(|_| !start.starts_with('{'));
    if let Some(at) = link {
        let address = repaired(&start[at..]);
        let without_parameters = address.split('?').next().unwrap_or_default();
        return parse_link(without_parameters).map_err(Unreadable::Link);
    }
    parse_file(text).or_else(|error| match parse_itf(text) {
        Ok(run) => Ok(run),
        // The text is not a trace, so the run file error is more informative.
        Err(TraceError::NotItf | TraceError::NotJson(_) | TraceError::TooLarge(_)) => {
            Err(Unreadable::File(error))
        }
        Err(trace) => Err(Unreadable::Trace(trace)),
    })
}
