//! `lessons`: runs lessons without a browser.

use crate::arguments::Lessons;
use crate::course::CourseFolder;
use anstream::println;
use anyhow::Result;
use app::lecture::LectureChecker;
use app::warnings_of;
use paxoscope::lesson::{is_lecture, lesson_sources, parse, pictures, references, report, scenario_sources};
use percent_encoding::percent_decode_str;
use std::path::Path;
use std::process::ExitCode;

/// Checks lessons, or lists the scenes they cover. Incomplete coverage is not a failure.
pub fn run(options: &Lessons) -> Result<ExitCode> {
    if options.coverage {
        print(&report::coverage().text);
        return Ok(ExitCode::SUCCESS);
    }
    let report = if options.files.is_empty() { check_built_in() } else { check_files(options)? };
    print(&report.text);
    Ok(if report.holds { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn check_built_in() -> report::LessonReport {
    let lessons = in_folder("lessons", &lesson_sources(), report::check);
    let scenarios = in_folder("starts", &scenario_sources(), report::check_starts);
    join_reports(&lessons, &scenarios)
}

/// Joins two reports. Programs read the last line, which is normally the lesson summary. If a scenario fails, the
/// scenario summary comes last, so that the output never ends by reporting success.
fn join_reports(lessons: &report::LessonReport, scenarios: &report::LessonReport) -> report::LessonReport {
    let (first, last) = if scenarios.holds { (scenarios, lessons) } else { (lessons, scenarios) };
    report::LessonReport { text: format!("{}\n{}", first.text, last.text), holds: first.holds && last.holds }
}

/// Checks built-in files, reporting them under their paths in the repository.
fn in_folder(
    folder: &str,
    built_in: &[(&str, &str)],
    check: fn(&[(&str, &str)]) -> report::LessonReport,
) -> report::LessonReport {
    let sources: Vec<(String, &str)> =
        built_in.iter().map(|&(slug, source)| (format!("static/{folder}/{slug}.md"), source)).collect();
    let named: Vec<(&str, &str)> = sources.iter().map(|(name, source)| (name.as_str(), *source)).collect();
    check(&named)
}

fn check_files(options: &Lessons) -> Result<report::LessonReport> {
    let mut sources = Vec::new();
    let mut notes = Vec::new();
    let mut errors = 0;
    for path in &options.files {
        if path.is_dir() {
            let mut course = CourseFolder::read(path)?;
            notes.extend(course.check_lectures());
            errors += course.error_count();
            notes.extend(course.diagnostics.iter().map(|diagnostic| format!("{diagnostic}\n")));
            notes.extend(course.signs().map(|signs| format!("warning: `dist` will stop here:\n{signs}\n")));
            sources.extend(
                course
                    .files
                    .into_iter()
                    .filter(|file| !file.source_info.is_lecture)
                    .map(|file| (file.name, file.source)),
            );
        } else {
            sources.push((path.display().to_string(), crate::files::read(path)?));
        }
    }
    let has_only_lectures = !sources.is_empty() && sources.iter().all(|(_, source)| is_lecture(source));
    let mut faulty_lectures = 0;
    for (name, source) in sources.extract_if(.., |(_, source)| is_lecture(source)) {
        let (source, bundled) = pictures::unbundle(&source);
        notes.extend(missing_pictures(&name, &source, &bundled));
        notes.extend(warnings(&name, &source));
        match LectureChecker::new(None).check(&source) {
            Ok(length) => notes.push(format!("{name}: {length}\n")),
            Err(errors) => {
                faulty_lectures += 1;
                notes.extend(errors.iter().map(|error| format!("{name}:{error}\n")));
            }
        }
    }
    let named: Vec<(&str, &str)> =
        sources.iter().map(|(name, source)| (name.as_str(), source.as_str())).collect();
    let report = report::check(&named);
    notes.extend(named.iter().flat_map(|(name, source)| warnings(name, source)));
    // Programs read the last line, so it must not report success if a picture or a setting is wrong.
    let verdict = match errors {
        0 if faulty_lectures > 0 => format!("\nLectures with errors: {faulty_lectures}."),
        0 => String::new(),
        1 => "\nThe course folder has 1 other error.".to_owned(),
        _ => format!("\nThe course folder has {errors} other errors."),
    };
    Ok(report::LessonReport {
        text: notes.concat() + if has_only_lectures { "" } else { &report.text } + &verdict,
        holds: report.holds && errors == 0 && faulty_lectures == 0,
    })
}

/// Warns about each picture that is neither in a lecture's file nor beside it.
fn missing_pictures(name: &str, source: &str, bundled: &pictures::Pictures) -> Vec<String> {
    let is_missing = |to: &String| {
        let path = percent_decode_str(to).decode_utf8_lossy();
        !to.contains("://") && !bundled.contains_key(to) && !Path::new(name).with_file_name(&*path).exists()
    };
    let used = references(source).into_iter().filter(|reference| reference.is_picture);
    used.filter(|picture| is_missing(&picture.to))
        .map(|picture| {
            format!("{name}:{}: warning: the picture {} is missing\n", picture.place.line, picture.to)
        })
        .collect()
}

/// Returns the warnings that the page shows for a lesson. Built-in lessons skip them, because they break rules
/// deliberately and explain it.
fn warnings(name: &str, source: &str) -> Vec<String> {
    let lesson = parse(name, source).ok();
    let warnings = lesson.map_or_default(|lesson| warnings_of(&lesson.setup));
    let line_warnings = paxoscope::lesson::warnings(source)
        .into_iter()
        .map(|warning| format!("{name}:{}:{}: warning: {}\n", warning.line, warning.column, warning.message));
    line_warnings.chain(warnings.iter().map(|warning| format!("{name}: {warning}\n"))).collect()
}

fn print(text: &str) {
    println!("{}", text.trim_end());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_picture_that_is_nowhere_is_missing() {
        let lecture = concat!(env!("CARGO_MANIFEST_DIR"), "/week.md");
        let source = "![a](../docs/images/time.png)\n\n![b](nowhere.png) ![c](https://example.org/c.png)";
        let warnings = missing_pictures(lecture, source, &pictures::Pictures::new());
        assert_eq!(warnings, [format!("{lecture}:3: warning: the picture nowhere.png is missing\n")]);
    }

    #[test]
    fn lesson_summary_is_last_unless_a_scenario_fails() {
        let of = |text: &str, holds| report::LessonReport { text: text.to_owned(), holds };
        for (lessons, scenarios, last) in [
            (true, true, "lessons"),
            (false, true, "lessons"),
            (true, false, "starts"),
            (false, false, "starts"),
        ] {
            let report = join_reports(&of("a.md:1: no\nlessons", lessons), &of("starts", scenarios));
            assert_eq!((report.text.lines().last(), report.holds), (Some(last), lessons && scenarios));
        }
    }
}
