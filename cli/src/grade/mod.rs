//! `grade`: marks the files that students hand in. docs/reference/grading.md describes the output.

mod basis;
mod duplicates;
mod output;
mod gradebook;
mod inputs;
mod lab;
mod missed;
mod names;
mod report;
mod roster;
mod uploader;
mod work;

use crate::arguments::Grade;
use crate::course::{Audience, CourseFolder, Weights};
use crate::files;
use crate::outputs::{self, Output};
use anstream::eprintln;
use anyhow::{Result, anyhow, ensure};
use app::homework::{AnswerKey, HandIn};
use basis::{Basis, Choice};
use gradebook::Gradebook;
use indicatif::{ProgressBar, ProgressStyle};
use inputs::Source;
use lab::{Programs, Verdicts};
use rayon::prelude::*;
use report::printable;
use roster::Row;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use work::Work;

/// The number of files that are in memory together, so that their tests can be generated on all cores.
const BATCH_SIZE: usize = 16;
/// A batch also ends at this many bytes, because a parsed file can take fifty times its size.
const BATCH_BYTES: usize = 1_000_000;

/// The marks of a class.
struct Results {
    key: AnswerKey,
    rows: Vec<Row>,
    verdicts: Verdicts,
    /// `None` if nobody has asked for totals.
    weights: Option<Weights>,
    /// What the lecturer must look at, besides the problems of single files.
    problems: Vec<String>,
}

impl Results {
    /// A file's weighted share of the points, from 0 to 1, even if the file does not count.
    fn share(&self, row: &Row) -> Option<f64> {
        Some(row.work.as_ref()?.share(&self.key, &self.verdicts, self.weights?))
    }
}

pub fn run(options: &Grade) -> Result<ExitCode> {
    let course = options.course.as_deref().map(read_course).transpose()?;
    let mut key = AnswerKey::new(course.as_ref().map(CourseFolder::syllabus))
        .map_err(|(slug, error)| anyhow!("{slug}: {}", error.message))?;
    // Checking the code can take long, so find every other mistake first.
    let choice = Choice::new(options, course.as_ref());
    choice.apply(&mut key)?;
    let gradebook = options
        .gradebook
        .as_deref()
        .map(|file| Gradebook::read(file, options.column.as_deref(), options.maximum))
        .transpose()?;
    let own_files = check_outputs(options, gradebook.as_ref())?;

    let mut programs = Programs::new()?;
    let mut rows = mark_files(&key, &options.inputs, &own_files, &mut programs)?;
    ensure!(!rows.is_empty(), "there are no files to grade");
    let basis = Basis { choice: &choice, key: &key, class: rows.iter().flat_map(|row| &row.work).collect() };
    let (mut warnings, mut problems) = (Vec::new(), Vec::new());
    if !basis.class.is_empty() {
        let doubts = basis.doubts();
        ensure!(
            doubts.is_empty(),
            "it is unclear what counts, so nothing was graded:\n- {}",
            doubts.join("\n- ")
        );
        (warnings, problems) = (basis.warnings(), basis.duplicates());
    }
    let mut summary = basis.summary();

    let verdicts = programs.check(options.time_limit.duration())?;
    if let Some(gradebook) = &gradebook {
        gradebook.confirm(&mut rows);
    }
    roster::review(&key, &mut rows, &verdicts);
    if choice.weights().is_some() {
        // It may come from the wrong browser, or from an earlier homework.
        for row in rows.iter_mut().filter(|row| row.work.as_ref().is_some_and(Work::is_empty)) {
            row.problems.push("has no answer to anything that counts".to_owned());
        }
    }
    let mut results = Results { key, rows, verdicts, weights: choice.weights(), problems };
    summary += &gradebook.map(|gradebook| gradebook.fill(&mut results)).transpose()?.unwrap_or_default();
    if let Some(csv) = &options.csv {
        output::save(csv, &results.csv(), &mut results.problems);
    }
    if options.csv.as_deref().is_none_or(|csv| csv != "-") {
        files::write(
            "-".as_ref(),
            &(results.table()? + &missed::summary(&results.key, &results.rows) + &summary),
        )?;
    } else {
        anstream::eprint!("{summary}");
    }
    Ok(conclude(&results, &warnings))
}

/// Refuses outputs that would destroy something. Returns the command's own files, which may lie among the submissions.
fn check_outputs<'a>(options: &'a Grade, gradebook: Option<&'a Gradebook>) -> Result<Vec<&'a Path>> {
    let csv = options.csv.as_deref().filter(|csv| *csv != "-");
    csv.map(output::check_destination).transpose()?;
    let written: Vec<&Path> = csv.into_iter().chain(gradebook.map(Gradebook::import_file)).collect();
    let inputs = options.inputs.iter().chain(&options.course).chain(&options.gradebook);
    outputs::check(
        &written.iter().copied().map(Output::Editable).collect::<Vec<_>>(),
        &inputs.map(PathBuf::as_path).collect::<Vec<_>>(),
    )?;
    Ok(written.into_iter().chain(options.gradebook.as_deref()).collect())
}

fn mark_files(
    key: &AnswerKey,
    inputs: &[PathBuf],
    own_files: &[&Path],
    programs: &mut Programs,
) -> Result<Vec<Row>> {
    let style = ProgressStyle::with_template("Marking files {wide_bar} {pos}/{len}, about {eta} left")?;
    let bar = ProgressBar::new(inputs::estimate_count(inputs) as u64).with_style(style);
    let mut rows = Vec::new();
    let mut mark = |batch: Vec<(Source, Result<HandIn>)>| {
        generate_tests(key, batch.iter().flat_map(|(_, file)| file));
        for (source, file) in batch {
            rows.push(Row::new(key, source, file, programs));
            bar.inc(1);
        }
    };
    let mut batch = Vec::new();
    inputs::read(inputs, own_files, &mut |source, file| {
        batch.push((source, file));
        let bytes: usize = batch.iter().map(|(source, _)| source.size).sum();
        if batch.len() == BATCH_SIZE || bytes >= BATCH_BYTES {
            mark(std::mem::take(&mut batch));
        }
    });
    mark(batch);
    bar.finish_and_clear();
    rows.into_iter().collect()
}

fn generate_tests<'a>(key: &AnswerKey, files: impl Iterator<Item = &'a HandIn>) {
    let of_course = files.filter(|file| file.course.as_deref() == key.course());
    let seeds: Vec<u32> = of_course.flat_map(|file| key.test_seeds(file)).collect();
    let tests = key.tests();
    seeds.into_par_iter().with_max_len(1).for_each(|seed| {
        tests.get_or_generate(seed);
    });
}

/// Prints the warnings and problems last, where they are seen.
fn conclude(results: &Results, warnings: &[String]) -> ExitCode {
    for warning in warnings {
        eprintln!("warning: {warning}");
    }
    for problem in &results.problems {
        eprintln!("error: {}", printable(problem));
    }
    let faulty = results.rows.iter().filter(|row| !row.problems.is_empty()).count();
    if faulty > 0 {
        eprintln!(
            "error: {faulty} of {} files had a problem and do not count; their rows give the cause",
            results.rows.len()
        );
    }
    if faulty == 0 && results.problems.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn read_course(folder: &Path) -> Result<CourseFolder> {
    let mut course = CourseFolder::read(folder)?;
    course.play();
    course.diagnostics.iter().for_each(|diagnostic| eprintln!("{diagnostic}"));
    ensure!(course.error_count() == 0, "the course has errors, so nothing was graded");
    Ok(course.edition(folder, Audience::Lecturer))
}
