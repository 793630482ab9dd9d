//! `cargo xtask test`: runs the stages in order and counts their results. Nothing is retried.

use crate::arguments::Test;
use crate::process::run_and_hear;
use crate::stages::{STAGES, Stage};
use crate::workspace::Workspace;
use crate::{page, tools};
use anyhow::{Result, bail};
use std::fmt::{self, Write as _};
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::thread::{self, JoinHandle};
use std::time::Instant;

/// What a stage works with.
pub struct Suite<'a> {
    pub workspace: &'a Workspace,
    pub options: &'a Test,
    /// The build of the page. It keeps only one core busy, so it runs beside the first stages.
    pub page: Option<JoinHandle<Result<PathBuf>>>,
    tally: Tally,
}

impl Suite<'_> {
    /// Runs `cargo test` and counts its tests.
    pub fn count(&mut self, tests: &mut Command) -> Result<()> {
        run_and_hear(tests, |line| self.tally.read(line))
    }

    /// Counts a check that this machine cannot run.
    pub fn skip(&mut self, reason: &str) {
        println!("Skipped: {reason}");
        self.tally.skipped += 1;
    }
}

/// Counts of tests. A stage without tests counts as one.
#[derive(Default, PartialEq)]
struct Tally {
    passed: usize,
    failed: usize,
    skipped: usize,
    filtered: usize,
}

impl Tally {
    /// Adds the counts in a summary line of `cargo test`.
    fn read(&mut self, line: &str) {
        let Some(summary) = line.strip_prefix("test result: ") else { return };
        let count = |label| {
            let (before, _) = summary.split_once(label).unwrap_or_default();
            before.split_whitespace().last().and_then(|count| count.parse().ok()).unwrap_or(0)
        };
        self.add(&Tally {
            passed: count("passed"),
            failed: count("failed"),
            skipped: count("ignored"),
            filtered: count("filtered"),
        });
    }

    fn add(&mut self, other: &Tally) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
        self.filtered += other.filtered;
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed, {} skipped", self.passed, self.failed, self.skipped)
    }
}

#[expect(clippy::disallowed_methods, reason = "durations are only reported")]
pub fn run(workspace: &Workspace, options: &Test) -> Result<ExitCode> {
    if options.list {
        for stage in STAGES {
            println!(
                "{:<10} {}{}",
                stage.name,
                stage.title,
                if stage.is_full_only { " (--full)" } else { "" }
            );
        }
        return Ok(ExitCode::SUCCESS);
    }
    let stages = selected(options)?;
    let mut suite = Suite { workspace, options, page: None, tally: Tally::default() };
    if stages.iter().any(|stage| stage.name == "page") {
        tools::wasm_target(workspace)?;
        let (workspace, profile) = (workspace.clone(), options.build.profile());
        suite.page = Some(thread::spawn(move || page::build_for_browsers(&workspace, profile)));
    }
    let (mut total, mut table) = (Tally::default(), String::new());
    for stage in stages {
        let start = Instant::now();
        let tally = if is_skipped(stage, options) || (total.failed > 0 && !options.keep_going) {
            Tally { skipped: 1, ..Tally::default() }
        } else {
            run_stage(stage, &mut suite)
        };
        writeln!(table, "{:<10} {:>5} s  {tally}", stage.name, start.elapsed().as_secs())?;
        total.add(&tally);
    }
    // A build that is still running would print after the summary.
    drop(suite.page.map(JoinHandle::join));
    println!("\n{table}\n{total}");
    Ok(if total.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn run_stage(stage: &Stage, suite: &mut Suite) -> Tally {
    println!("\n── {}: {}", stage.name, stage.title);
    let result = (stage.run)(suite);
    let mut tally = std::mem::take(&mut suite.tally);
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

/// All stages, or those named by `--only` with their prerequisites.
fn selected(options: &Test) -> Result<Vec<&'static Stage>> {
    let mut names = Vec::new();
    for name in &options.only {
        let Some(stage) = STAGES.iter().find(|stage| stage.name == name) else {
            bail!("unknown stage `{name}`; see `cargo xtask test --list`");
        };
        names.push(stage.name);
        names.extend(stage.needs);
    }
    Ok(STAGES.iter().filter(|stage| names.is_empty() || names.contains(&stage.name)).collect())
}

fn is_skipped(stage: &Stage, options: &Test) -> bool {
    (stage.is_browser && options.no_browser)
        || (stage.is_full_only && !options.full && options.only.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(options: &Test) -> Vec<&'static str> {
        let stages = selected(options).expect("known stages").into_iter();
        stages.filter(|stage| !is_skipped(stage, options)).map(|stage| stage.name).collect()
    }

    #[test]
    fn flags_decide_what_runs() {
        assert_eq!(names(&Test { full: true, ..Test::default() }).len(), STAGES.len());
        assert_eq!(names(&Test::default()).last(), Some(&"firefox"));
        assert_eq!(names(&Test { no_browser: true, ..Test::default() }).last(), Some(&"page"));
        assert_eq!(
            names(&Test { only: vec!["webkit".into()], ..Test::default() }),
            ["tools", "page", "browsers", "webkit"]
        );
        assert!(selected(&Test { only: vec!["nonsense".into()], ..Test::default() }).is_err());
    }

    #[test]
    fn ignored_tests_count_as_skipped() {
        let mut tally = Tally::default();
        tally.read(
            "test result: FAILED. 12 passed; 1 failed; 2 ignored; 0 measured; 7 filtered out; finished in 1s",
        );
        tally.read("test 3 passed");
        assert_eq!((tally.to_string(), tally.filtered), ("12 passed, 1 failed, 2 skipped".to_owned(), 7));
    }
}
