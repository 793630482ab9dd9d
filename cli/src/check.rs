//! `check`: judges students' programs as the lab does. docs/reference/grading.md describes the output.

use crate::arguments::Check;
use crate::sandbox::{self, Stop};
use anyhow::{Context, Result, anyhow, bail, ensure};
use paxoscope::check::lab::{CodeCheck, Exhaustive, Grade, LabReport, Requirement, Status};
use paxoscope::protocol::Setup;
use paxoscope::protocol::script::{Config, LabStage};
use paxoscope::scene::lab::{coverage, failure_view, requirement_text};
use paxoscope::share::{Run, write_link};
use paxoscope::text::{Terms, say, script_error, script_warnings};
use serde::{Deserialize, Serialize};
use std::ffi::OsStr;
use std::fmt::Write;
use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

/// The grade of a file that cannot be read or parsed.
const INVALID: &str = "invalid";

#[derive(Default, Serialize, Deserialize)]
pub struct Checked {
    file: String,
    pub verdict: String,
    /// Why there are no verdicts, or not all of them.
    error: Option<String>,
    stage: Option<LabStage>,
    warnings: Vec<String>,
    checks: Vec<Verdict>,
    covered: Option<Covered>,
}

#[derive(Serialize, Deserialize)]
struct Verdict {
    name: String,
    status: String,
    message: String,
    #[serde(flatten)]
    failure: Option<Failure>,
}

#[derive(Serialize, Deserialize)]
struct Failure {
    step: usize,
    explanation: String,
    lines: Vec<u32>,
    /// `None` if the code is too long for a link.
    link: Option<String>,
}

#[derive(Serialize, Deserialize)]
struct Covered {
    /// `None` unless the exhaustive search was completed.
    exhaustive_states: Option<u64>,
    /// `None` unless the ballot search was completed.
    ballot_states: Option<u64>,
    random_runs: u64,
    progress_runs: u32,
    script_calls: u64,
    summary: Vec<String>,
}

pub fn run(options: &Check) -> Result<ExitCode> {
    if options.sandboxed {
        return run_as_child(options);
    }
    let mut results = Vec::new();
    for file in &options.files {
        let result = check_in_child(file, options.stage, &options.site, options.time_limit.duration())?;
        let mut checked = result.unwrap_or_else(|stop| Checked {
            verdict: Grade::Error.key().to_owned(),
            error: Some(stop.to_string()),
            stage: Some(options.stage.unwrap_or_default()),
            ..Checked::default()
        });
        checked.file = file.display().to_string();
        if !options.json {
            print(&checked)?;
        }
        results.push(checked);
    }
    if options.json {
        crate::files::write("-".as_ref(), &(serde_json::to_string_pretty(&results)? + "\n"))?;
    }
    let has = |is_kind: fn(&str) -> bool| results.iter().any(|result| is_kind(&result.verdict));
    Ok(if has(|verdict| verdict == INVALID) {
        1
    } else if has(|verdict| verdict != Grade::Safe.key()) {
        3
    } else {
        0
    }
    .into())
}

/// Checks a file in a child process. Even reading it must happen there, because that replays a run.
pub fn check_in_child(
    file: &Path,
    stage: Option<LabStage>,
    site: &str,
    time_limit: Duration,
) -> Result<Result<Checked, Stop>> {
    let options =
        stage.map(|stage| format!("--stage={}", stage.key())).into_iter().chain([format!("--site={site}")]);
    let options: Vec<String> = options.collect();
    let arguments: Vec<&OsStr> =
        options.iter().map(OsStr::new).chain([OsStr::new("--"), file.as_os_str()]).collect();
    let output = sandbox::check(&arguments, time_limit)?;
    Ok(output.and_then(|json| serde_json::from_slice(&json).map_err(|_| Stop::Crash)))
}

fn run_as_child(options: &Check) -> Result<ExitCode> {
    sandbox::enter(options.time_limit.duration());
    let checked = check(&options.files[0], options).unwrap_or_else(|error| Checked {
        verdict: INVALID.to_owned(),
        error: Some(format!("{error:#}")),
        ..Checked::default()
    });
    crate::files::write("-".as_ref(), &serde_json::to_string(&checked)?)?;
    Ok(ExitCode::SUCCESS)
}

/// Reads the code from a source file, or from a run that contains it.
fn read(file: &Path, stage: Option<LabStage>) -> Result<Setup> {
    let name = file.to_string_lossy();
    ensure!(
        file.extension().is_none_or(|extension| !extension.eq_ignore_ascii_case("md")),
        "this command checks Rhai code; use `paxoscope lessons` for a lesson"
    );
    let is_link = name.contains("#/run/") && !file.exists();
    let mut source = if is_link { name.into_owned() } else { crate::files::read(file)? };
    let text = source.trim();
    if text.starts_with('{') && text.contains("\"paxoscope\"")
        || text.contains("#/run/") && !text.contains(char::is_whitespace)
    {
        let run = tools::read_run(text).map_err(|error| anyhow!(error.words()))?;
        // The run's own stage is ignored, or a student could choose to have handlers supplied.
        run.setup.script().context("the run contains no code")?.program().source().clone_into(&mut source);
    }
    Ok(Setup::Script(Config::new(&source, stage.unwrap_or_default())))
}

fn check(file: &Path, options: &Check) -> Result<Checked> {
    let setup = read(file, options.stage)?;
    let (program, check) = setup
        .script()
        .map(Config::program)
        .zip(CodeCheck::new(&setup))
        .context("the cluster runs no code")?;
    if let Some(error) = program.error().filter(|error| error.is_syntax()) {
        bail!(script_error(error));
    }
    let report = check.run();
    let mut warnings = script_warnings(program);
    let fits = |stage: &LabStage| Config::new(program.source(), *stage).program().error().is_none();
    if options.stage.is_none() && program.error().is_some() && LabStage::all().any(|stage| fits(&stage)) {
        warnings
            .push("If the file is from one of the lab's earlier stages, name it with --stage.".to_owned());
    }
    Ok(Checked {
        file: String::new(),
        verdict: report.grade().context("the check has not ended")?.key().to_owned(),
        error: report.is_too_slow.then(|| say("lab-too-slow", &[])),
        stage: Some(program.stage()),
        warnings,
        checks: report
            .verdicts
            .iter()
            .map(|(requirement, status)| verdict(*requirement, status, &options.site))
            .collect(),
        covered: Some(covered(&report, program.calls())),
    })
}

fn verdict(requirement: Requirement, status: &Status, site: &str) -> Verdict {
    let mut message = requirement_text(requirement);
    let mut failure = None;
    if let Status::Failed(history) = status {
        let view = failure_view(requirement, history);
        let mut history = history.clone();
        history.seek(view.step);
        let site = site.split('#').next().unwrap_or_default();
        let link = write_link(&Run::of_line(&history, Terms::Standard, None))
            .ok()
            .map(|link| format!("{site}{link}"));
        message = view.headline;
        failure = Some(Failure { step: view.step, explanation: view.sentence, lines: view.lines, link });
    }
    Verdict { name: requirement.key().to_owned(), status: status.key().to_owned(), message, failure }
}

fn covered(report: &LabReport, script_calls: u64) -> Covered {
    Covered {
        exhaustive_states: if let Exhaustive::Complete { states } = report.exhaustive {
            Some(states)
        } else {
            None
        },
        ballot_states: report.ballots.filter(|search| !search.is_abandoned).map(|search| search.states),
        random_runs: report.runs,
        progress_runs: report.scenarios,
        script_calls,
        summary: coverage(report),
    }
}

fn print(checked: &Checked) -> Result<()> {
    if checked.verdict == INVALID {
        anstream::eprintln!("error: {}: {}", checked.file, checked.error.as_deref().unwrap_or_default());
    }
    let mut text = format!("{}: {}\n", checked.file, checked.verdict);
    for note in checked.warnings.iter().chain(checked.error.iter().filter(|_| checked.verdict != INVALID)) {
        writeln!(text, "  note     {note}")?;
    }
    for Verdict { status, message, failure, .. } in &checked.checks {
        writeln!(text, "  {status:<8} {message}")?;
        if let Some(Failure { step, explanation, link, .. }) = failure {
            let place = if *step == 0 { String::new() } else { format!("Step {step}: ") };
            writeln!(text, "{:11}{place}{explanation}", "")?;
            writeln!(text, "{:11}{}", "", link.as_deref().unwrap_or("The run is too long for a link."))?;
        }
    }
    let has_pass = checked.checks.iter().any(|check| check.status == Status::<()>::Passed.key());
    for sentence in checked.covered.iter().filter(|_| has_pass).flat_map(|coverage| &coverage.summary) {
        writeln!(text, "  covered  {sentence}")?;
    }
    crate::files::write("-".as_ref(), &text)
}
