//! Prints a run that a search has found, and saves it on request.

use super::Exploration;
use crate::arguments::ExploreProtocol;
use crate::files;
use crate::outputs::{self, Output};
use anyhow::{Result, anyhow, ensure};
use paxoscope::lesson::record;
use paxoscope::scene::event_words;
use paxoscope::share::{Run, write_file, write_link};
use paxoscope::sim::{Event, History};
use paxoscope::text::say;

pub(super) fn check_outputs(options: &ExploreProtocol) -> Result<()> {
    let files =
        [options.json.as_deref().map(Output::Generated), options.lesson.as_deref().map(Output::Editable)];
    outputs::check(&files.into_iter().flatten().collect::<Vec<_>>(), &[options.protocol.as_ref()])
}

/// Appends the events to the run that the search started from, prints the result and writes the requested files.
pub(super) fn print_and_save(
    report: &Exploration,
    mut history: History,
    events: &[Event],
    goal: &str,
) -> Result<()> {
    let options = report.options;
    let terms = report.problem.terms;
    if events.is_empty() && history.world().steps() > 0 {
        report.line("The given run has already reached this at its current step");
    }
    for (event, step) in events.iter().zip(1..) {
        if options.trace {
            report.line(&format!("{step:>4}  {}", event_words(history.world(), terms, event)));
        }
        history.act(event)?;
    }
    let run = Run::of_line(&history, terms, None);
    match write_link(&run) {
        Ok(link) => report.line(&format!("link: {link}")),
        Err(_) => report.line("The run is too long for a link; save it with --json"),
    }
    if let Some(file) = &options.json {
        files::write(file, &write_file(&run))?;
    }
    if let Some(file) = &options.lesson {
        ensure!(run.setup.script().is_none(), say("lab-not-a-lesson", &[]));
        let title =
            format!("A counterexample for {} ({goal})", say(&format!("protocol-{}", run.setup.key()), &[]));
        let lesson = record(&title, &history, terms).map_err(|step| {
            anyhow!("a lesson cannot express step {step} of this run; save it with --json")
        })?;
        files::write_with_backup(file, &lesson)?;
    }
    Ok(())
}
