//! `grade`: marks the files that students hand in. docs/commands.md describes the output.

mod inputs;
mod lab;
mod missed;
mod report;
mod roster;

use crate::arguments::Grade;
use crate::course::CourseFolder;
use crate::files;
use anstream::eprintln;
use anyhow::{Result, anyhow, ensure};
use paxoscope::app::homework::AnswerKey;
use std::path::Path;
use std::process::ExitCode;

pub fn run(options: &Grade) -> Result<ExitCode> {
    let key = answer_key(options.course.as_deref())?;
    if let Some(csv) = options.csv.as_deref().filter(|csv| *csv != "-") {
        check_destination(csv)?;
    }
    let found = inputs::read(&options.inputs, options.csv.as_deref());
    ensure!(!found.is_empty(), "there are no files to grade");
    let rows = roster::mark(&key, found);
    let verdicts = lab::check(rows.iter().filter_map(|row| Some(&row.work.as_ref()?.file)))?;
    if options.csv.as_deref().is_none_or(|csv| csv != "-") {
        files::write(
            "-".as_ref(),
            &(report::table(&key, &rows, &verdicts)? + &missed::summary(&key, &rows)),
        )?;
    }
    if let Some(csv) = &options.csv {
        files::write(csv, &report::csv(&key, &rows, &verdicts))?;
    }
    let problems = rows.iter().filter(|row| row.problem.is_some()).count();
    if problems > 0 {
        eprintln!("error: {problems} of {} files had a problem; their rows give the cause", rows.len());
    }
    Ok(u8::from(problems > 0).into())
}

fn answer_key(folder: Option<&Path>) -> Result<AnswerKey> {
    let course = folder.map(CourseFolder::read).transpose()?.map(|mut course| {
        course.play();
        course
    });
    if let Some(course) = course.as_ref().filter(|course| course.error_count() > 0) {
        course.diagnostics.iter().for_each(|diagnostic| eprintln!("{diagnostic}"));
        return Err(anyhow!("the course has errors, so nothing was graded"));
    }
    AnswerKey::new(course.as_ref().map(CourseFolder::syllabus))
        .map_err(|(slug, error)| anyhow!("{slug}: {}", error.message))
}

/// Refuses a CSV file that cannot be written, before the work begins, and one that would replace a submission.
fn check_destination(csv: &Path) -> Result<()> {
    let folder = csv.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    ensure!(
        folder.is_dir() && !csv.is_dir(),
        "cannot write {}: name a file in an existing folder",
        csv.display()
    );
    let is_submission = csv.is_file() && ["json", "zip"].iter().any(|it| inputs::has_extension(csv, it));
    ensure!(!is_submission, "--csv would replace {}", csv.display());
    Ok(())
}
