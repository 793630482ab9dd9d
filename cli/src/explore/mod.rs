//! `explore`: searches the schedules of a protocol exhaustively or at random, or every state of the specification.

mod keep;
mod problem;
mod spec;

use crate::arguments::{Explore, ExploreProtocol, Model};
use anstream::{eprintln, println};
use anyhow::{Result, bail};
use app::{ballot_failure_words, preset_words, random_failure_words, random_pass_words, random_search_words};
use indicatif::{ProgressBar, ProgressStyle};
use paxoscope::check::{
    BallotSearch, Bounds, Counterexample, Finder, Goal, Limit, Outcome, Property, RandomSearch, Search,
    SearchProgress, Shortage, StandardCheck, Verdict, Violation, judge,
};
use paxoscope::protocol::Setup;
use paxoscope::scene::{changed_rules, clock_assumption, coverage_words, untried_faults};
use paxoscope::sim::{Event, History, World};
use paxoscope::text::{grouped, say};
use problem::{Problem, is_plain};
use std::process::ExitCode;
use std::rc::Rc;
use std::time::Instant;

/// The outcome of a search, and the exit code. Errors use 1 and 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Ending {
    /// No goal is reachable within the bounds.
    Nothing = 0,
    /// A goal was reached.
    Found = 3,
    /// The search reached its memory or depth limit, or its bounds let nothing be decided, so the result is unknown.
    Stopped = 4,
}

/// Prints the verdict of a protocol search.
struct Exploration<'a> {
    options: &'a ExploreProtocol,
    problem: Problem,
}

pub fn run(options: &Explore) -> Result<ExitCode> {
    let ending = match &options.model {
        Some(Model::Spec(arguments)) => spec::run(arguments),
        None => protocol(options.protocol.as_ref().expect("clap requires a protocol")),
    };
    ending.map(|ending| ExitCode::from(ending as u8))
}

fn protocol(options: &ExploreProtocol) -> Result<Ending> {
    keep::check_outputs(options)?;
    let report = Exploration { options, problem: Problem::of(options)? };
    let ending = if options.random { report.random() } else { report.exhaustive() }?;
    let is_unchecked = |goal: &Goal| match goal {
        Goal::Breaks(property) => judge(*property, report.root()) == Verdict::Unchecked,
        _ => false,
    };
    let ending = if ending == Ending::Nothing && report.problem.goals.iter().any(is_unchecked) {
        eprintln!("{}", say("unchecked-history", &[]));
        Ending::Stopped
    } else {
        ending
    };
    if ending != Ending::Found && (options.json.is_some() || options.lesson.is_some()) {
        eprintln!("No run was found, so no file was written.");
    }
    Ok(ending)
}

/// Returns a progress counter that is drawn on standard error, if that is a terminal. It disappears when dropped.
fn progress_bar(unit: &str) -> ProgressBar {
    let style =
        ProgressStyle::with_template(&format!("{{spinner}} {{human_pos}} {unit} in {{elapsed}} {{msg}}"));
    ProgressBar::new_spinner().with_style(style.expect("a valid template"))
}

impl Exploration<'_> {
    /// Prints a line unless it is empty. Uses standard error if an output file is written to standard output.
    fn line(&self, text: &str) {
        let is_stdout_taken =
            [&self.options.json, &self.options.lesson].into_iter().flatten().any(|file| file == "-");
        match text {
            "" => {}
            _ if is_stdout_taken => eprintln!("{text}"),
            _ => println!("{text}"),
        }
    }

    fn root(&self) -> &World {
        self.problem.start.world()
    }

    fn random_search(&self, default_runs: u64) -> RandomSearch {
        let Problem { sampled, sampled_goals, .. } = &self.problem;
        let seed = self.options.seed.unwrap_or(RandomSearch::SEED);
        let runs = self.options.runs.unwrap_or(default_runs);
        let variants = self.problem.preset.as_ref().map_or(&[][..], |preset| &preset.variants);
        RandomSearch::new(sampled.clone(), sampled_goals, seed, runs)
            .with_progress_checks()
            .with_variants(variants, sampled_goals)
    }

    #[expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]
    fn random(&self) -> Result<Ending> {
        let clusters: Vec<Setup> =
            self.problem.sampled.iter().map(|root| Setup::clone(root.setup())).collect();
        self.line(&random_search_words(&clusters));
        self.line(&changed_rules(self.root().setup()));
        self.line(&clock_assumption(self.root().setup()));
        let started = Instant::now();
        let bar = progress_bar("runs");
        let mut search = self.random_search(RandomSearch::RUNS);
        while !search.advance(1_000) {
            bar.set_position(search.progress().runs);
        }
        drop(bar);
        let seconds = started.elapsed().as_secs_f64();
        let ending = self.random_verdict(&search)?;
        let seed = self.options.seed.unwrap_or(RandomSearch::SEED);
        let progress = search.progress();
        self.line(&format!(
            "seed {seed} runs {} steps {} seconds {seconds:.3}",
            progress.runs, progress.steps
        ));
        Ok(ending)
    }

    fn random_verdict(&self, search: &RandomSearch) -> Result<Ending> {
        let Some(found) = search.counterexample() else {
            self.line(&random_pass_words(search.progress().runs));
            return Ok(Ending::Nothing);
        };
        self.counterexample(found, "random search", random_failure_words)
    }

    fn counterexample(
        &self,
        Counterexample { root, events, violation, .. }: &Counterexample,
        search: &str,
        describe: fn(&Violation, &Setup) -> String,
    ) -> Result<Ending> {
        let name = match violation {
            Violation::Goal(goal) => goal.write(),
            Violation::Invariant(invariant) => invariant.key().to_owned(),
            Violation::Stall => "stall".to_owned(),
            Violation::NoProgress => "no-progress".to_owned(),
        };
        self.line(&format!("{name} in {} steps ({search})", events.len()));
        if !events.is_empty() {
            self.line(&describe(violation, root.setup()));
        }
        let start = if root == self.root() {
            self.problem.start.clone()
        } else {
            History::new(Rc::clone(root.setup()))
        };
        keep::print_and_save(self, start, events, &name)?;
        if let Violation::Goal(goal) = violation {
            self.advise(goal, root.setup());
        }
        Ok(Ending::Found)
    }

    fn exhaustive(&self) -> Result<Ending> {
        let (mut ending, counts) = self.search()?;
        if ending != Ending::Found && is_plain(self.options) {
            match self.standard_check()? {
                Ending::Nothing if ending == Ending::Stopped => self.line(
                    "The standard check passed, but the first search did not decide. To run the check alone, use --preset",
                ),
                standard => ending = standard,
            }
        }
        self.line(&counts);
        Ok(ending)
    }

    /// Runs the standard check with the same settings.
    fn standard_check(&self) -> Result<Ending> {
        self.line("\nSome bugs need more than these bounds, so the standard check follows. To skip it, give --bounds.");
        let options = ExploreProtocol { preset: true, symmetry: false, ..self.options.clone() };
        match Problem::of(&options) {
            Ok(problem) => Ok(Exploration { options: &options, problem }.search()?.0),
            Err(error) => {
                self.line(&format!("inconclusive: the standard check cannot start: {error}"));
                Ok(Ending::Stopped)
            }
        }
    }

    /// Runs the exhaustive search, followed by the other parts if this is a standard check. Also returns its counts.
    #[expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]
    fn search(&self) -> Result<(Ending, String)> {
        let started = Instant::now();
        let finder = self.finder()?;
        let by_ballot = self.problem.preset.as_ref().map_or(&[][..], |preset| &preset.by_ballot);
        let mut check = StandardCheck::new(finder, self.random_search(StandardCheck::RUNS))
            .with_ballot_search(BallotSearch::new(by_ballot, &self.problem.sampled_goals));
        let bar = progress_bar("states");
        while !check.advance(1_000) {
            bar.set_position(check.exhaustive().progress().states);
            let runs = check.random().progress().runs;
            bar.set_message(if runs > 0 { format!("and {runs} random runs") } else { String::new() });
        }
        drop(bar);
        let seconds = started.elapsed().as_secs_f64();
        let mut ending = self.exhaustive_verdict(check.exhaustive())?;
        if let Some(found) = check.counterexample().filter(|_| check.random().counterexample().is_none()) {
            ending = self.counterexample(found, "ballot search", ballot_failure_words)?;
        } else if ending != Ending::Found && !self.problem.sampled.is_empty() {
            if !by_ballot.is_empty() {
                self.line(&say(
                    "ballots-pass",
                    &[("states", grouped(check.ballot_coverage().states).into())],
                ));
            }
            let random = self.random_verdict(check.random())?;
            ending = if random == Ending::Found { random } else { ending };
        }
        let SearchProgress { states, generated, depth, .. } = check.exhaustive().progress();
        Ok((ending, counts(states, generated, depth, seconds)))
    }

    /// Prints a description of the exhaustive search and creates it.
    fn finder(&self) -> Result<Finder> {
        let Problem { bounds, goals, preset, .. } = &self.problem;
        let root = self.root();
        self.line(&preset.as_ref().map_or_default(preset_words));
        self.line(&changed_rules(root.setup()));
        self.line(&clock_assumption(root.setup()));
        if bounds.partitions > 0 && !Bounds::can_split(root.setup()) {
            self.line(&format!("partitions are not tried: more than {} nodes", Bounds::SPLIT_MAX));
        }
        if self.options.symmetry && !Finder::is_reduced(root, bounds, goals) {
            bail!("`--symmetry` supports safety goals only, not `stuck`, `livelock` or `non-blocking`");
        }
        Ok(if self.options.symmetry || self.options.preset {
            Finder::new(root.clone(), *bounds, goals.clone())
        } else {
            Finder::Whole(Box::new(Search::new(root.clone(), *bounds, goals.clone())))
        })
    }

    fn exhaustive_verdict(&self, finder: &Finder) -> Result<Ending> {
        let Problem { bounds, goals, sampled, .. } = &self.problem;
        // A livelock search injects no faults and does not bound proposals.
        let is_loop = goals.iter().any(|goal| matches!(goal, Goal::Livelock(_)));
        let within =
            if is_loop { format!("depth={} memory={}", bounds.depth, bounds.memory) } else { bounds.write() };
        self.line(&format!("within {within}"));
        let coverage = finder.coverage().filter(|_| sampled.is_empty());
        let shortage = coverage.and_then(|covered| covered.shortage(self.root(), bounds, goals));
        let (ending, verdict) = match finder.outcome() {
            Some(Outcome::Found(goal, events)) => return self.found(goal, events, finder.progress()),
            Some(Outcome::Complete) if let Some(shortage) = shortage => {
                let advice = advice(shortage, bounds);
                (Ending::Stopped, format!("inconclusive: nothing can be decided within the bounds; {advice}"))
            }
            Some(Outcome::Complete) => {
                (Ending::Nothing, "complete: nothing found within the bounds".to_owned())
            }
            Some(Outcome::Stopped(Limit::Depth)) => {
                (Ending::Stopped, format!("stopped at depth {}: this is not a proof", bounds.depth))
            }
            Some(Outcome::Stopped(Limit::Memory)) => {
                (Ending::Stopped, format!("stopped at {} MB: this is not a proof", bounds.memory))
            }
            None => (Ending::Stopped, "unfinished: nothing found so far".to_owned()),
        };
        if let Some(coverage) = finder.coverage() {
            self.line(&coverage_words(&coverage, self.root().setup()));
            let is_out_of_memory = finder.outcome() == Some(&Outcome::Stopped(Limit::Memory));
            if !self.options.preset
                && !is_plain(self.options)
                && self.root().steps() == 0
                && (!coverage.is_adequate() || is_out_of_memory)
            {
                self.line("For a cluster and bounds that suit this protocol, use --preset");
            }
            self.line(&untried_faults(bounds));
        }
        self.line(&if sampled.is_empty() { verdict } else { format!("exhaustive part {verdict}") });
        Ok(ending)
    }

    /// Suggests a goal that shows the resulting disagreement, because an unsafe proposal is only its first symptom.
    fn advise(&self, goal: &Goal, setup: &Setup) {
        if *goal != Goal::Breaks(Property::SafeProposals) {
            return;
        }
        self.line(if Property::Agreement.applies_to(setup) {
            "To continue until two values are chosen, use --goal agreement"
        } else {
            "To continue until two nodes execute different commands, use --goal servers-agree"
        });
    }

    fn found(&self, goal: &Goal, events: &[Event], progress: SearchProgress) -> Result<Ending> {
        // If the search was incomplete, there may be a shorter loop.
        let is_incomplete = progress.frontier > 0 || progress.depth >= self.problem.bounds.depth;
        self.line(&found_message(goal, events.len(), is_incomplete));
        keep::print_and_save(self, self.problem.start.clone(), events, &goal.write())?;
        if !RandomSearch::admits(self.root(), events) {
            self.line(&say("verdict-inaccurate", &[]));
            self.line("To search with accurate timeouts only, use --random");
        }
        self.advise(goal, self.root().setup());
        Ok(Ending::Found)
    }
}

/// Formats the machine-readable last line, with the same counts and terms as TLC.
fn counts(distinct: u64, generated: u64, depth: u32, seconds: f64) -> String {
    format!("distinct {distinct} generated {generated} depth {depth} seconds {seconds:.3}")
}

fn found_message(goal: &Goal, steps: usize, is_incomplete: bool) -> String {
    match goal {
        Goal::Livelock(Some(before)) => {
            let rest = if is_incomplete {
                "the shortest within `depth` and `memory`; a larger search may find a shorter one"
            } else {
                "and none is shorter"
            };
            format!("livelock: after {before} steps, a loop of {} steps, {rest}", steps - *before as usize)
        }
        _ => format!("{} in {steps} steps (shortest run)", goal.write()),
    }
}

/// Says what would let a search decide something.
fn advice(shortage: Shortage, bounds: &Bounds) -> String {
    let Shortage::Bound(key) = shortage else {
        return "no proposer wants a value and no client has a request".to_owned();
    };
    let higher = format!("{key}={}", bounds.get(key).unwrap_or(0) + 1);
    if Bounds::parse(&higher).is_ok() {
        format!("raise `{key}`, for example with --bounds {higher}")
    } else {
        format!("`{key}` is at its maximum, so try --random")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn last_line_is_machine_readable() {
        assert_eq!(counts(3921, 18_734, 17, 0.0123), "distinct 3921 generated 18734 depth 17 seconds 0.012");
    }

    #[test]
    fn stopped_search_is_inconclusive() {
        let ending_with = |bounds: &str| {
            let protocol = "synod".to_owned();
            let bounds = bounds.to_owned();
            super::protocol(&ExploreProtocol { protocol, bounds, trace: true, ..ExploreProtocol::default() })
                .expect("the search starts")
        };
        assert_eq!(ending_with("proposals=3 drops=3 memory=1"), Ending::Stopped);
        assert_eq!(ending_with("depth=3"), Ending::Stopped);
    }
}
