//! `explore`: searches every schedule of a protocol, or every state of the specification.

use paxoscope::app::{loopless, preset_words};
use paxoscope::check::{
    Bounds, BoundsError, Coverage, Finder, Goal, Limit, Outcome, Preset, Progress, Property, Search,
    properties,
};
use paxoscope::scene::{changed_rules, coverage_words, event_words, untried_faults};
use std::fs;
use std::path::Path;
use std::process::ExitCode;
use std::rc::Rc;
use std::time::Instant;

use anstream::println;
use anyhow::{Context as _, Result, anyhow, bail};
use indicatif::{ProgressBar, ProgressStyle};
use paxoscope::check::spec::{
    Action, Broken, Constants, ConstantsError, SpecOptions, SpecReport, TlcFile, explore_spec_with_progress,
};
use paxoscope::protocol::Setup;
use paxoscope::share::parse_cluster;
use paxoscope::sim::{Event, World};
use paxoscope::text::Terms;

use crate::arguments::{Explore, ExploreProtocol, ExploreSpec, Model};

/// The outcome of a search, and the exit code. Errors use 1 and 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Ending {
    /// No goal is reachable within the bounds.
    Nothing = 0,
    /// A goal was reached.
    Found = 3,
    /// The search reached its memory or depth limit, so the result is unknown.
    Stopped = 4,
}

pub fn run(options: &Explore) -> Result<ExitCode> {
    let ending = match &options.model {
        Some(Model::Spec(arguments)) => {
            let ExploreSpec { acceptors, values, ballots, states, symmetry, broken, .. } = *arguments;
            let constants = Constants { acceptors, values, ballots };
            let options = SpecOptions {
                constants,
                symmetry,
                broken: broken.unwrap_or(Broken::Nothing),
                states_max: states,
            };
            match &arguments.tlc {
                Some(folder) => write_model(&options, folder),
                None => spec(&options, arguments.trace),
            }
        }
        None => worlds(options.protocol.as_ref().expect("clap requires a protocol")),
    };
    ending.map(|ending| ExitCode::from(ending as u8))
}

/// Counts states on standard error, if that is a terminal. It disappears when dropped.
fn progress_bar() -> ProgressBar {
    let style = ProgressStyle::with_template("{spinner} {human_pos} states in {elapsed}");
    ProgressBar::new_spinner().with_style(style.expect("a valid template"))
}

fn search(mut finder: Finder) -> (Option<Coverage>, (Outcome, Progress)) {
    let bar = progress_bar();
    while finder.advance(10_000).is_none() {
        bar.set_position(finder.progress().states);
    }
    (finder.coverage(), finder.run())
}

/// Writes what TLC needs.
fn write_model(options: &SpecOptions, folder: &Path) -> Result<Ending> {
    options.constants.check().map_err(|error| refused(&error))?;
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
    let begun = Instant::now();
    let bar = progress_bar();
    let report = explore_spec_with_progress(options, move |states| bar.set_position(states))
        .map_err(|error| refused(&error))?;
    let seconds = begun.elapsed().as_secs_f64();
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
                .for_each(|(action, step)| println!("{step:>4}  {}", action_words(action)));
        }
    }
    if options.broken == Broken::VotesBelowPromise && found.is_none() {
        // A promise's report is derived from the votes, which here may be newer than the promise (`spec/shape.rs`).
        println!("counts omitted: unlike in TLC, promises here also report later votes");
        return Ok(if is_stopped { Ending::Stopped } else { Ending::Nothing });
    }
    println!("{:.1} bytes per state", exact(bytes) / exact(distinct));
    println!("{}", counts(distinct, generated, depth, seconds));
    Ok(match found {
        Some(_) => Ending::Found,
        None if is_stopped => Ending::Stopped,
        None => Ending::Nothing,
    })
}

#[expect(clippy::cast_precision_loss, reason = "printed with one digit")]
fn exact(number: u64) -> f64 {
    number as f64
}

fn refused(error: &ConstantsError) -> anyhow::Error {
    match error {
        ConstantsError::Nothing(what) => anyhow!("the number of {what} must be at least 1"),
        ConstantsError::Crowded(what, most) => anyhow!("at most {most} {what} can be searched"),
        ConstantsError::TooLarge(bits) => {
            anyhow!("a state of this size needs {bits} bits, which exceeds the limit of 128")
        }
    }
}

fn action_words(action: &Action) -> String {
    match action {
        Action::Phase1a { ballot } => format!("Phase1a({ballot})"),
        Action::Phase1b { acceptor, ballot } => format!("Phase1b(a{}) for {ballot}", acceptor + 1),
        Action::Phase2a { ballot, value } => format!("Phase2a({ballot}, v{})", value + 1),
        Action::Phase2b { acceptor, ballot } => format!("Phase2b(a{}) for {ballot}", acceptor + 1),
    }
}

/// The state to start from, the bounds and the goals. Explicit options override the preset.
fn problem(options: &ExploreProtocol) -> Result<(World, Bounds, Vec<Goal>)> {
    if !Setup::KEYS.contains(&options.protocol.as_str()) {
        bail!("unknown protocol `{}`; use one of: {}", options.protocol, Setup::KEYS.join(", "));
    }
    // Settings use the URL syntax, as in `export sandbox:…`.
    let settings = options.settings.iter().map(|(key, value)| format!("&{key}={value}"));
    let query = format!("protocol={}{}", options.protocol, settings.collect::<String>());
    let setup = parse_cluster(&query).map_err(|error| anyhow!("{}", error.words()))?;
    let bounds = |base: Bounds| {
        Bounds::parse(&format!("{} {}", base.write(), options.bounds)).map_err(|error| bad_bound(&error))
    };
    if !options.preset {
        let (bounds, goals) = (bounds(Bounds::default().exercising(&setup))?, goals(&options.goals, &setup)?);
        return Ok((World::new(Rc::new(setup)), bounds, goals));
    }
    let mut preset = Preset::of(&setup);
    if setup.apart().is_some() {
        preset.setup = setup;
    } else {
        for (key, value) in setup.cluster().settings() {
            if options.settings.iter().any(|(given, _)| given == key) {
                preset.setup.cluster_mut().set(key, &value)?;
            }
        }
    }
    preset.bounds = bounds(preset.bounds)?;
    let names = if options.goals.is_empty() {
        preset.goal.iter().map(Goal::write).collect()
    } else {
        options.goals.clone()
    };
    let goals = goals(&names, &preset.setup)?;
    preset.goal = goals.first().filter(|_| names.len() == 1).cloned();
    let start = preset.start().context("the preset's first steps are not possible with these settings")?;
    println!("{}", preset_words(&preset));
    Ok((World::clone(start.world()), preset.bounds, goals))
}

#[expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]
fn worlds(options: &ExploreProtocol) -> Result<Ending> {
    let (world, bounds, goals) = problem(options)?;
    let setup = world.setup();
    print_caveat(&changed_rules(setup));
    if bounds.partitions > 0 && !Bounds::can_split(setup) {
        println!("partitions are not tried: more than {} nodes", Bounds::SPLIT_MAX);
    }
    if options.symmetry && !Finder::is_reduced(&world, &bounds, &goals) {
        bail!("`--symmetry` supports safety goals only, not `stuck`, `livelock` or `non-blocking`");
    }
    // In a livelock nothing fails, and proposals are unbounded.
    let is_loop = goals.iter().any(|goal| matches!(goal, Goal::Livelock(_)));
    let within =
        if is_loop { format!("depth={} memory={}", bounds.depth, bounds.memory) } else { bounds.write() };
    let begun = Instant::now();
    let (coverage, (outcome, progress)) = if options.symmetry || options.preset {
        search(Finder::new(world.clone(), bounds, goals))
    } else {
        search(Finder::Whole(Box::new(Search::new(world.clone(), bounds, goals))))
    };
    let seconds = begun.elapsed().as_secs_f64();
    println!("within {within}");
    let ending = match outcome {
        Outcome::Found(..) => Ending::Found,
        Outcome::Stopped(_) => Ending::Stopped,
        Outcome::Complete => Ending::Nothing,
    };
    if let Some(coverage) = coverage.filter(|_| ending != Ending::Found) {
        print_caveat(&coverage_words(&coverage, setup));
        if !options.preset && (!coverage.is_adequate() || outcome == Outcome::Stopped(Limit::Memory)) {
            println!("For a cluster and bounds that suit this protocol, use --preset");
        }
        print_caveat(&untried_faults(&bounds));
    }
    match outcome {
        Outcome::Found(goal, events) => {
            // If the search was incomplete, there may be a shorter loop.
            let is_cut = progress.frontier > 0 || progress.depth >= bounds.depth;
            println!("{}", found_words(&goal, events.len(), is_cut));
            if options.trace {
                print_events(world.clone(), Terms::usual(setup), &events);
            }
            if goal == Goal::Breaks(Property::SafeProposals) {
                let agreement = if Property::Agreement.applies_to(world.setup()) {
                    Property::Agreement
                } else {
                    Property::SlotAgreement
                };
                println!("To continue until two values are chosen, use --goal {}", agreement.key());
            }
        }
        Outcome::Complete => println!("complete: nothing found within the bounds"),
        Outcome::Stopped(Limit::Depth) => println!("stopped at depth {}: this is not a proof", bounds.depth),
        Outcome::Stopped(Limit::Memory) => println!("stopped at {} MB: this is not a proof", bounds.memory),
    }
    let Progress { states, generated, depth, .. } = progress;
    println!("{}", counts(states, generated, depth, seconds));
    Ok(ending)
}

/// The named goals, or else a violation of any property.
fn goals(names: &[String], setup: &Setup) -> Result<Vec<Goal>> {
    let all = properties(setup);
    if names.is_empty() {
        return Ok(all.iter().copied().map(Goal::Breaks).collect());
    }
    let known = all.iter().map(|property| property.key()).collect::<Vec<_>>().join(", ");
    let parse = |name: &String| match Goal::parse(name) {
        Some(goal) if goal.fits(setup) => Ok(goal),
        Some(Goal::Livelock(_)) => bail!("{}", loopless(setup).unwrap_or_default()),
        Some(_) => {
            bail!("`{name}` does not apply to this {} cluster; its properties are: {known}", setup.key())
        }
        None => bail!("unknown goal `{name}`; use chosen, stuck, livelock or one of: {known}"),
    };
    names.iter().map(parse).collect()
}

fn print_caveat(sentence: &str) {
    if !sentence.is_empty() {
        println!("{sentence}");
    }
}

/// The last line, which programs read: TLC's counts, in TLC's words.
fn counts(distinct: u64, generated: u64, depth: u32, seconds: f64) -> String {
    format!("distinct {distinct} generated {generated} depth {depth} seconds {seconds:.3}")
}

fn found_words(goal: &Goal, steps: usize, is_cut: bool) -> String {
    match goal {
        Goal::Livelock(Some(before)) => {
            let rest = if is_cut {
                "the shortest within `depth` and `memory`; a larger search may find a shorter one"
            } else {
                "and none is shorter"
            };
            format!("livelock: after {before} steps, a loop of {} steps, {rest}", steps - *before as usize)
        }
        _ => format!("{} in {steps} steps (shortest run)", goal.write()),
    }
}

fn bad_bound(error: &BoundsError) -> anyhow::Error {
    match error {
        BoundsError::Unknown(key) => {
            let keys: Vec<&str> = Bounds::KEYS.iter().map(|(key, _)| *key).collect();
            anyhow!("unknown bound `{key}`; use one of: {}", keys.join(", "))
        }
        BoundsError::Bad(key, text, most) => {
            anyhow!("`{key}` must be an integer from 0 to {most}, not `{text}`")
        }
    }
}

fn print_events(mut world: World, terms: Terms, events: &[Event]) {
    for (event, step) in events.iter().zip(1..) {
        println!("{step:>4}  {}", event_words(&world, terms, event));
        // The search has already applied this event.
        let _ = world.apply(event);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn last_line_is_one_that_programs_can_read() {
        assert_eq!(counts(3921, 18_734, 17, 0.0123), "distinct 3921 generated 18734 depth 17 seconds 0.012");
    }

    #[test]
    fn a_search_that_was_stopped_proves_nothing() {
        let ends = |states_max, broken| {
            let constants = Constants { acceptors: 3, values: 2, ballots: 2 };
            spec(&SpecOptions { constants, symmetry: false, broken, states_max }, true)
                .expect("it is searched")
        };
        assert_eq!(ends(100, Broken::Nothing), Ending::Stopped);
        assert_eq!(ends(10_000, Broken::Nothing), Ending::Nothing);
        assert_eq!(ends(10_000, Broken::FreeChoice), Ending::Found);
        let ends = |bounds: &str| {
            let (protocol, bounds) = ("synod".to_owned(), bounds.to_owned());
            worlds(&ExploreProtocol { protocol, bounds, trace: true, ..ExploreProtocol::default() })
                .expect("it is searched")
        };
        assert_eq!(ends("proposals=3 drops=3 memory=1"), Ending::Stopped);
        assert_eq!(ends("depth=3"), Ending::Stopped);
    }
}
