//! `lessons`: runs lessons without a browser.

use crate::arguments::Lessons;
use anstream::println;
use anyhow::Result;
use paxoscope::app::warnings_of;
use paxoscope::lesson::{BUILT_IN, BUILT_IN_STARTS, parse, report};
use std::process::ExitCode;

/// Checks lessons, or lists the scenes they cover. Incomplete coverage is not a failure.
pub fn run(options: &Lessons) -> Result<ExitCode> {
    if options.coverage {
        print(&report::coverage().text);
        return Ok(ExitCode::SUCCESS);
    }
    let report = if options.files.is_empty() { built_in() } else { given(options)? };
    print(&report.text);
    Ok(if report.holds { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn built_in() -> report::Report {
    let lessons = in_folder("lessons", BUILT_IN, report::check);
    let starts = in_folder("starts", BUILT_IN_STARTS, report::check_starts);
    together(&lessons, &starts)
}

/// Programs read the last line, normally the lesson summary. If only a scenario fails, its summary comes last: the output
/// must not end by reporting success.
fn together(lessons: &report::Report, starts: &report::Report) -> report::Report {
    let (first, last) = if starts.holds { (starts, lessons) } else { (lessons, starts) };
    report::Report { text: format!("{}\n{}", first.text, last.text), holds: first.holds && last.holds }
}

/// Checks built-in files under the names that they have in the repository.
fn in_folder(
    folder: &str,
    built_in: &[(&str, &str)],
    check: fn(&[(&str, &str)]) -> report::Report,
) -> report::Report {
    let sources: Vec<(String, &str)> =
        built_in.iter().map(|&(slug, source)| (format!("static/{folder}/{slug}.md"), source)).collect();
    let named: Vec<(&str, &str)> = sources.iter().map(|(name, source)| (name.as_str(), *source)).collect();
    check(&named)
}

fn given(options: &Lessons) -> Result<report::Report> {
    let mut sources: Vec<(String, String)> = Vec::new();
    for file in &options.files {
        let source = crate::files::read(file)?;
        sources.push((file.display().to_string(), source));
    }
    let named: Vec<(&str, &str)> =
        sources.iter().map(|(name, source)| (name.as_str(), source.as_str())).collect();
    let report = report::check(&named);
    let warnings: String = named.iter().flat_map(|(name, source)| warnings(name, source)).collect();
    Ok(report::Report { text: warnings + &report.text, ..report })
}

/// The page's warnings for this lesson. The built-in ones break rules on purpose, and say so.
fn warnings(name: &str, source: &str) -> Vec<String> {
    let lesson = parse(name, source).ok();
    let warnings = lesson.map(|lesson| warnings_of(&lesson.setup)).unwrap_or_default();
    let of_lines = paxoscope::lesson::warnings(source)
        .into_iter()
        .map(|it| format!("{name}:{}:{}: warning: {}\n", it.line, it.column, it.message));
    of_lines.chain(warnings.iter().map(|words| format!("{name}: {words}\n"))).collect()
}

fn print(text: &str) {
    println!("{}", text.trim_end());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_line_is_of_the_lessons_unless_only_a_start_fails() {
        let of = |text: &str, holds| report::Report { text: text.to_owned(), holds };
        for (lessons, starts, last) in [
            (true, true, "lessons"),
            (false, true, "lessons"),
            (true, false, "starts"),
            (false, false, "starts"),
        ] {
            let report = together(&of("a.md:1: no\nlessons", lessons), &of("starts", starts));
            assert_eq!((report.text.lines().last(), report.holds), (Some(last), lessons && starts));
        }
    }
}
