//! `explore spec`: searches every state of the TLA+ specification.

use super::{Ending, counts, progress_bar};
use crate::arguments::ExploreSpec;
use anstream::println;
use anyhow::{Context as _, Result, anyhow};
use paxoscope::check::spec::{
    Action, Broken, Constants, ConstantsError, SpecOptions, SpecReport, TlcFile, explore_spec_with_progress,
};
use std::fs;
use std::path::Path;
use std::time::Instant;

pub(super) fn run(arguments: &ExploreSpec) -> Result<Ending> {
    let ExploreSpec { acceptors, values, ballots, states, symmetry, broken, .. } = *arguments;
    let constants = Constants { acceptors, values, ballots };
    let options =
        SpecOptions { constants, symmetry, broken: broken.unwrap_or(Broken::Nothing), states_max: states };
    match &arguments.tlc {
        Some(folder) => write_model(&options, folder),
        None => spec(&options, arguments.trace),
    }
}

/// Writes the specification and model files for TLC.
fn write_model(options: &SpecOptions, folder: &Path) -> Result<Ending> {
    options.constants.check().map_err(|error| constants_error(&error))?;
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    for part in TlcFile::ALL {
        let text = part.text_with_bugs(&options.constants, options.symmetry, &[options.broken]);
        crate::files::write_with_backup(&folder.join(part.name()), &text)?;
    }
    println!("{}: run TLC there with `-deadlock MC`", folder.display());
    Ok(Ending::Nothing)
}

#[expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]
fn spec(options: &SpecOptions, trace: bool) -> Result<Ending> {
    let started = Instant::now();
    let bar = progress_bar("states");
    let report = explore_spec_with_progress(options, move |states| bar.set_position(states))
        .map_err(|error| constants_error(&error))?;
    let seconds = started.elapsed().as_secs_f64();
    let SpecReport { distinct, generated, depth, bytes, trace: found, is_stopped } = report;
    if is_stopped {
        println!("stopped at {} states: this is not a proof", options.states_max);
    }
    if let Some(actions) = &found {
        println!("Consistency is violated after {} steps", actions.len());
        if trace {
            actions
                .iter()
                .zip(1..)
                .for_each(|(action, step)| println!("{step:>4}  {}", action_label(action)));
        }
    }
    if options.broken == Broken::VotesBelowPromise && found.is_none() {
        // A promise's report is derived from the votes, which here may be newer than the promise (`spec/shape.rs`).
        println!("counts omitted: unlike in TLC, promises here also report later votes");
        return Ok(if is_stopped { Ending::Stopped } else { Ending::Nothing });
    }
    println!("{:.1} bytes per state", to_f64(bytes) / to_f64(distinct));
    println!("{}", counts(distinct, generated, depth, seconds));
    Ok(match found {
        Some(_) => Ending::Found,
        None if is_stopped => Ending::Stopped,
        None => Ending::Nothing,
    })
}

#[expect(clippy::cast_precision_loss, reason = "printed with one digit")]
fn to_f64(number: u64) -> f64 {
    number as f64
}

fn constants_error(error: &ConstantsError) -> anyhow::Error {
    match error {
        ConstantsError::Nothing(what) => anyhow!("the number of {what} must be at least 1"),
        ConstantsError::Crowded(what, most) => anyhow!("at most {most} {what} can be searched"),
        ConstantsError::TooLarge(bits) => {
            anyhow!("a state of this size needs {bits} bits, which exceeds the limit of 128")
        }
    }
}

fn action_label(action: &Action) -> String {
    match action {
        Action::Phase1a { ballot } => format!("Phase1a({ballot})"),
        Action::Phase1b { acceptor, ballot } => format!("Phase1b(a{}) for {ballot}", acceptor + 1),
        Action::Phase2a { ballot, value } => format!("Phase2a({ballot}, v{})", value + 1),
        Action::Phase2b { acceptor, ballot } => format!("Phase2b(a{}) for {ballot}", acceptor + 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stopped_search_is_inconclusive() {
        let ending_with = |states_max, broken| {
            let constants = Constants { acceptors: 3, values: 2, ballots: 2 };
            spec(&SpecOptions { constants, symmetry: false, broken, states_max }, true)
                .expect("the search starts")
        };
        assert_eq!(ending_with(100, Broken::Nothing), Ending::Stopped);
        assert_eq!(ending_with(10_000, Broken::Nothing), Ending::Nothing);
        assert_eq!(ending_with(10_000, Broken::FreeChoice), Ending::Found);
    }
}
