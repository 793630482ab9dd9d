//! `cargo xtask test` and `cargo xtask ci`: runs the stages in order and counts their results. Nothing is retried.

mod browser;
mod host;
mod install;
mod pages;
mod planted;
mod seeds;
mod stages;
mod systems;
mod tally;

use crate::arguments::{Ci, Test};
use crate::compile;
use crate::consent::{Caller, is_ci};
use crate::missing::Missing;
use crate::process::{Running, run_with_lines};
use crate::workspace::Workspace;
use anyhow::{Result, bail, ensure};
use seeds::Seeds;
use stages::{STAGES, Stage, Tier};
use std::fmt::Write as _;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::thread::JoinHandle;
use std::time::Instant;
use tally::{Failures, Tally};

pub use seeds::SAMPLES;

/// The state that the stages share.
struct Suite<'a> {
    workspace: &'a Workspace,
    options: &'a Test,
    /// Whether a missing tool is an error.
    is_strict: bool,
    seeds: Seeds,
    /// The build of the current tier's page, which yields its folder.
    build: Option<JoinHandle<Result<PathBuf>>>,
    /// The host tests that run beside the other stages.
    slow_tests: Option<Result<Running>>,
    /// The counts of the current stage.
    tally: Tally,
    failures: Failures,
    /// The checks that were skipped, each with the tool that it needs.
    skipped: Vec<(&'static str, Missing)>,
}

impl<'a> Suite<'a> {
    fn new(workspace: &'a Workspace, options: &'a Test, is_ci: bool) -> Self {
        Suite {
            workspace,
            options,
            is_strict: is_ci || options.full,
            seeds: Seeds::fixed(options),
            build: None,
            slow_tests: None,
            tally: Tally::default(),
            failures: Failures::default(),
            skipped: Vec::new(),
        }
    }

    /// Runs `cargo test` and counts its tests.
    fn count(&mut self, tests: &mut Command) -> Result<()> {
        run_with_lines(tests, |line| self.read(line))
    }

    /// Like [`Suite::count`], but with `--keep-going` the stage continues after failed tests.
    fn count_part(&mut self, tests: &mut Command) -> Result<()> {
        let failed_before = self.tally.failed;
        let result = self.count(tests);
        if self.options.keep_going && self.tally.failed > failed_before { Ok(()) } else { result }
    }

    /// Fails unless the stage has passed as many tests as it names, so that a renamed test is not left out.
    fn require_each(&self, names: &[&str]) -> Result<()> {
        let found = self.tally.passed;
        ensure!(found == names.len(), "the stage lists {} tests, but {found} match", names.len());
        Ok(())
    }

    fn read(&mut self, line: &str) {
        self.tally.read(line);
        self.failures.read(line);
    }

    /// Turns a [`Missing`] error into `None` and records `check` as skipped, unless the run is strict.
    fn unless_missing<T>(&mut self, check: &'static str, result: Result<T>) -> Result<Option<T>> {
        let missing = match result {
            Ok(value) => return Ok(Some(value)),
            Err(error) if self.is_strict => return Err(error),
            Err(error) => error.downcast::<Missing>()?,
        };
        println!("Skipped {check}: {missing}");
        self.tally.skipped += 1;
        if !self.skipped.iter().any(|(name, _)| *name == check) {
            self.skipped.push((check, missing));
        }
        Ok(None)
    }

    fn run_stage(&mut self, stage: &Stage) -> Tally {
        println!("\n── {}: {}", stage.name, stage.title);
        let result = (stage.run)(self);
        let result = self.unless_missing(stage.name, result);
        let mut tally = std::mem::take(&mut self.tally);
        if let Err(error) = result {
            eprintln!("\n{} failed: {error:#}", stage.name);
            tally.failed = tally.failed.max(1);
        } else if tally == Tally::default() {
            tally.passed = 1;
        }
        tally
    }

    /// Lists the checks that lacked a tool, with the command that enables each.
    fn skipped_report(&self) -> String {
        let line = |(check, Missing { tool, remedy }): &_| format!("  {check} needs {tool}: {remedy}\n");
        let lines: String = self.skipped.iter().map(line).collect();
        if lines.is_empty() { lines } else { format!("Skipped because a tool is missing:\n{lines}\n") }
    }
}

/// `cargo xtask test`.
pub fn test(workspace: &Workspace, options: &Test) -> Result<ExitCode> {
    run(Suite::new(workspace, options, is_ci()), Tier::Test..=Tier::Test)
}

/// `cargo xtask ci`.
pub fn ci(workspace: &Workspace, options: &Ci) -> Result<ExitCode> {
    let first = if options.skip_test { Tier::Ci } else { Tier::Test };
    let seeds = Seeds::of_commit(workspace, &options.test);
    run(Suite { seeds, ..Suite::new(workspace, &options.test, true) }, first..=Tier::Ci)
}

#[expect(clippy::disallowed_methods, reason = "durations are only reported")]
fn run(mut suite: Suite, tiers: RangeInclusive<Tier>) -> Result<ExitCode> {
    let options = suite.options;
    if options.list {
        for stage in STAGES {
            println!("{:<12} {} ({})", stage.name, stage.title, stage.tier.command());
        }
        return Ok(ExitCode::SUCCESS);
    }
    let stages = selected(options, tiers)?;
    prepare(&suite, &stages)?;
    let mut total = Tally::default();
    let mut table = String::new();
    let may_continue = |total: &Tally| total.failed == 0 || options.keep_going;
    for tier in stages.chunk_by(|a, b| a.tier == b.tier) {
        if may_continue(&total) {
            tier.iter().filter_map(|stage| stage.start).for_each(|start| start(&mut suite));
        }
        for stage in tier {
            if !may_continue(&total) {
                writeln!(table, "{:<21} not run", stage.name)?;
                continue;
            }
            let start = Instant::now();
            let tally = suite.run_stage(stage);
            writeln!(table, "{:<12} {:>5} s  {tally}", stage.name, start.elapsed().as_secs())?;
            total.add(&tally);
        }
    }
    // A program that is still running would print after the summary.
    suite.slow_tests = None;
    if let Some(build) = suite.build.take() {
        println!("Waiting for the page's build to end…");
        drop(build.join());
    }
    if stages.iter().any(|stage| ["unit", "unit-slow"].contains(&stage.name)) {
        writeln!(table, "{}", suite.seeds)?;
    }
    println!("\n{table}\n{}{}{total}", suite.failures.text, suite.skipped_report());
    Ok(if total.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Says what will run, and asks any questions while the user is still watching.
fn prepare(suite: &Suite, stages: &[&Stage]) -> Result<()> {
    let names: Vec<&str> = stages.iter().map(|stage| stage.name).collect();
    println!("Stages: {}.", names.join(", "));
    if suite.options.only.is_empty() && stages.iter().all(|stage| stage.tier == Tier::Test) {
        println!("The first run takes about 20 minutes on two cores, most of it compiling.");
    }
    if Caller::detect() == Caller::Terminal {
        for package in stages.iter().flat_map(|stage| stage.packages) {
            // The stage reports a program that is still missing.
            package.require().ok();
        }
    }
    // A build in the background and a stage must not both install the target.
    if stages.iter().any(|stage| stage.start.is_some()) {
        compile::wasm_target(suite.workspace)?;
    }
    Ok(())
}

/// Returns the stages named by `--only`, or else those of the tiers, with their prerequisites.
fn selected(options: &Test, tiers: RangeInclusive<Tier>) -> Result<Vec<&'static Stage>> {
    let mut wanted: Vec<&Stage> = options.only.iter().map(|name| named(name)).collect::<Result<_>>()?;
    // `--only unit` means all host tests.
    if wanted.iter().any(|stage| stage.name == "unit") {
        wanted.push(named("unit-slow")?);
    }
    if wanted.is_empty() {
        let tiers = if options.full { Tier::Test..=Tier::Full } else { tiers };
        wanted.extend(STAGES.iter().filter(|stage| tiers.contains(&stage.tier)));
        // A filter may name any browser test, and some need the published page.
        if !options.filter.is_empty() {
            wanted.extend([named("chromium")?, named("firefox")?]);
        }
    }
    let is_needed = |stage: &&Stage| {
        wanted.iter().any(|other| other.name == stage.name || other.needs == Some(stage.name))
    };
    let is_allowed = |stage: &&Stage| !(stage.is_browser && options.no_browser);
    Ok(STAGES.iter().filter(is_needed).filter(is_allowed).collect())
}

fn named(name: &str) -> Result<&'static Stage> {
    let Some(stage) = STAGES.iter().find(|stage| stage.name == name) else {
        bail!("unknown stage `{name}`; see `cargo xtask test --list`");
    };
    Ok(stage)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names_in(tier: Tier, options: &Test) -> Vec<&'static str> {
        selected(options, tier..=tier).expect("known stages").iter().map(|stage| stage.name).collect()
    }

    fn names(options: &Test) -> Vec<&'static str> {
        names_in(Tier::Test, options)
    }

    fn only(name: &str) -> Test {
        Test { only: vec![name.into()], ..Test::default() }
    }

    #[test]
    fn flags_select_the_stages() {
        assert_eq!(names(&Test::default()), ["unit", "lessons", "quick-page", "journeys"]);
        assert_eq!(names(&Test { full: true, ..Test::default() }).len(), STAGES.len() - 2);
        assert_eq!(names(&Test { no_browser: true, ..Test::default() }).last(), Some(&"quick-page"));
        let filtered = Test { filter: vec!["offline".into()], ..Test::default() };
        assert!(names(&filtered).ends_with(&["page", "chromium", "firefox"]));
        assert_eq!(names(&only("webkit")), ["page", "webkit"]);
        assert_eq!(names(&only("unit")), ["unit", "unit-slow"]);
        assert_eq!(names(&only("browsers")), ["browsers"]);
        assert!(named("nonsense").is_err());
    }

    #[test]
    fn ci_adds_the_lints_and_the_browser_suite() {
        let expected = "format licenses lint-js lint lint-wasm page chromium firefox unit-slow";
        assert_eq!(names_in(Tier::Ci, &Test::default()).join(" "), expected);
    }

    #[test]
    fn github_workflow_runs_every_stage_of_ci() {
        let workflow = include_str!("../../../../.github/workflows/test.yml");
        let named = workflow.split("--only ").skip(1).filter_map(|rest| rest.split_whitespace().next());
        let options = Test { only: named.map(str::to_owned).collect(), ..Test::default() };
        let mut missing = names_in(Tier::Ci, &Test::default());
        missing.retain(|name| !names(&options).contains(name));
        assert_eq!(missing, [""; 0]);
    }

    /// Returns the tally and the report of a run that has one stage.
    fn outcome(run: fn(&mut Suite) -> Result<()>, options: &Test, is_ci: bool) -> (String, String) {
        let workspace = Workspace { root: ".".into(), target: ".".into(), tools: ".".into() };
        let mut suite = Suite::new(&workspace, options, is_ci);
        let tally = suite.run_stage(&Stage { name: "lint-js", run, ..STAGES[0] });
        (tally.to_string(), suite.skipped_report())
    }

    fn lacks_npm(_: &mut Suite) -> Result<()> {
        Err(Missing { tool: "npm", remedy: "sudo apt-get install npm".into() }.into())
    }

    #[test]
    fn missing_tool_skips_the_stage_and_names_the_remedy() {
        let (tally, report) = outcome(lacks_npm, &Test::default(), false);
        assert_eq!(tally, "0 passed, 0 failed, 1 skipped");
        assert!(report.contains("lint-js needs npm: sudo apt-get install npm"), "{report}");
    }

    #[test]
    fn missing_tool_fails_in_ci_and_with_full() {
        let failed = ("0 passed, 1 failed, 0 skipped".to_owned(), String::new());
        assert_eq!(outcome(lacks_npm, &Test::default(), true), failed);
        assert_eq!(outcome(lacks_npm, &Test { full: true, ..Test::default() }, false), failed);
    }

    #[test]
    fn other_errors_are_never_skipped() {
        let (tally, _) = outcome(|_| bail!("ESLint found a problem"), &Test::default(), false);
        assert_eq!(tally, "0 passed, 1 failed, 0 skipped");
    }
}
