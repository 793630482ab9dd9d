//! `cargo xtask test`: runs the stages in order and counts their results. Nothing is retried.

mod browser;
mod install;
mod stages;
mod tally;

use crate::arguments::Test;
use crate::missing::Missing;
use crate::process::{Background, run_with_lines};
use crate::workspace::Workspace;
use crate::{page, tools};
use anyhow::{Result, anyhow, bail};
use stages::{STAGES, Stage, When};
use std::fmt::Write as _;
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::thread::{self, JoinHandle};
use std::time::Instant;
use tally::{Failures, Tally};

/// The state that the stages share.
struct Suite<'a> {
    workspace: &'a Workspace,
    options: &'a Test,
    /// Whether a missing tool is an error.
    is_strict: bool,
    /// The build of the page. It keeps only one core busy, so it runs beside the first stages.
    page: Option<JoinHandle<Result<PathBuf>>>,
    /// The result of that build, once a stage has waited for it.
    built_page: Option<Result<PathBuf>>,
    /// Whether Chromium's tests run beside the host tests. They often wait for the page, which leaves processor time unused.
    overlaps: bool,
    /// Chromium's tests, if they were started before their stage.
    chromium: Option<Background>,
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
            page: None,
            built_page: None,
            overlaps: false,
            chromium: None,
            tally: Tally::default(),
            failures: Failures::default(),
            skipped: Vec::new(),
        }
    }

    /// Runs `cargo test` and counts its tests.
    fn count(&mut self, tests: &mut Command) -> Result<()> {
        run_with_lines(tests, |line| self.read(line))
    }

    fn read(&mut self, line: &str) {
        self.tally.read(line);
        self.failures.read(line);
    }

    /// Waits until the page is built, and returns its folder.
    fn wait_for_page(&mut self) -> Result<PathBuf> {
        if let Some(build) = self.page.take() {
            let built = build.join().expect("the build does not panic");
            self.built_page = Some(built.and_then(|folder| {
                page::add_articles(stages::tested_command(self.workspace)?, &folder, &folder)?;
                Ok(folder)
            }));
        }
        self.built_page
            .as_ref()
            .expect("the suite starts the build")
            .as_ref()
            .cloned()
            .map_err(|error| anyhow!("{error:#}"))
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
        // Host tests that one stage filters out run in another. Browser tests do not.
        if stage.is_browser {
            tally.skipped += tally.filtered;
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

#[expect(clippy::disallowed_methods, reason = "durations are only reported")]
pub fn run(workspace: &Workspace, options: &Test) -> Result<ExitCode> {
    if options.list {
        for stage in STAGES {
            let note = match stage.when {
                When::Always => "",
                When::Full => " (--full)",
                When::Named => " (--only)",
            };
            println!("{:<12} {}{note}", stage.name, stage.title);
        }
        return Ok(ExitCode::SUCCESS);
    }
    let stages = selected(options)?;
    let is_ci = std::env::var("CI").is_ok_and(|value| !["", "0", "false"].contains(&&*value.to_lowercase()));
    let mut suite = Suite::new(workspace, options, is_ci);
    if stages.iter().any(|stage| stage.name == "page") {
        tools::wasm_target(workspace)?;
        let (workspace, profile) = (workspace.clone(), options.build.profile());
        suite.page = Some(thread::spawn(move || page::build_for_browsers(&workspace, profile)));
    }
    // With `--full`, the host tests alone keep every core busy for a long time.
    suite.overlaps =
        !options.full && stages.iter().any(|it| it.name == "chromium" && !is_skipped(it, options));
    let (mut total, mut table) = (Tally::default(), String::new());
    for stage in stages {
        let start = Instant::now();
        let has_started = stage.name == "chromium" && suite.chromium.is_some();
        let tally = if is_skipped(stage, options) || (total.failed > 0 && !options.keep_going && !has_started)
        {
            Tally { skipped: 1, ..Tally::default() }
        } else {
            suite.run_stage(stage)
        };
        writeln!(table, "{:<12} {:>5} s  {tally}", stage.name, start.elapsed().as_secs())?;
        total.add(&tally);
    }
    // A build that is still running would print after the summary.
    drop(suite.page.take().map(JoinHandle::join));
    println!("\n{table}\n{}{}{total}", suite.failures.text, suite.skipped_report());
    Ok(if total.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns the stages named by `--only` with their prerequisites, or else the default ones.
fn selected(options: &Test) -> Result<Vec<&'static Stage>> {
    let mut names = Vec::new();
    for name in &options.only {
        let name = if name == "rival" { "baseline" } else { name }; // its released name
        let Some(stage) = STAGES.iter().find(|stage| stage.name == name) else {
            bail!("unknown stage `{name}`; see `cargo xtask test --list`");
        };
        names.push(stage.name);
        names.extend(stage.needs);
    }
    let is_selected = |stage: &&Stage| {
        if names.is_empty() { stage.when != When::Named } else { names.contains(&stage.name) }
    };
    Ok(STAGES.iter().filter(is_selected).collect())
}

fn is_skipped(stage: &Stage, options: &Test) -> bool {
    (stage.is_browser && options.no_browser)
        || (stage.when == When::Full && !options.full && options.only.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(options: &Test) -> Vec<&'static str> {
        let stages = selected(options).expect("known stages").into_iter();
        stages.filter(|stage| !is_skipped(stage, options)).map(|stage| stage.name).collect()
    }

    fn only(name: &str) -> Test {
        Test { only: vec![name.into()], ..Test::default() }
    }

    #[test]
    fn flags_select_the_stages() {
        assert_eq!(names(&Test { full: true, ..Test::default() }).last(), Some(&"install"));
        assert_eq!(names(&Test::default()).last(), Some(&"firefox"));
        assert_eq!(names(&Test { no_browser: true, ..Test::default() }).last(), Some(&"page"));
        assert_eq!(names(&only("webkit")), ["page", "webkit"]);
        assert_eq!(names(&only("browsers")), ["browsers"]);
        assert_eq!(names(&only("rival")), ["baseline"]);
        assert!(selected(&only("nonsense")).is_err());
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
