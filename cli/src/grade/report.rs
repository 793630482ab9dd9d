//! The results: a table for the terminal, and a spreadsheet.

use super::lab::Verdicts;
use super::roster::{Row, Work};
use anyhow::Result;
use paxoscope::app::exam;
use paxoscope::app::homework::{AnswerKey, Caveat, ItemMark};
use paxoscope::protocol::script::Stage;
use paxoscope::share::write_csv;
use std::io::Write;
use tabwriter::TabWriter;

/// The names of the main scores, each with its maximum.
fn headings(key: &AnswerKey) -> [(&'static str, usize); 4] {
    let items = key.lessons().iter().map(|lesson| lesson.items.len()).sum();
    [("Lessons", items), ("First try", items), ("Test", exam(1).len()), ("Lab", Stage::all().count())]
}

fn count<'a>(
    marks: impl IntoIterator<Item = &'a Option<ItemMark>>,
    counts: impl Fn(&ItemMark) -> bool,
) -> usize {
    marks.into_iter().flatten().filter(|mark| counts(mark)).count()
}

/// The scores under [`headings`]. A test that was not taken, and a lab without code, have none.
fn scores(Work { file, marks }: &Work, verdicts: &Verdicts<'_>) -> [Option<usize>; 4] {
    let stages: Vec<_> = Stage::all().filter_map(|stage| verdicts.of(file, stage)).collect();
    [
        Some(count(marks.lessons.iter().flatten(), |mark| mark.latest)),
        Some(count(marks.lessons.iter().flatten(), |mark| mark.first)),
        marks.test.as_ref().map(|test| test.iter().filter(|mark| **mark == Some(true)).count()),
        (!stages.is_empty()).then(|| stages.iter().filter(|verdict| verdict.is_pass()).count()),
    ]
}

/// What the lecturer should know about the scores.
fn notes(key: &AnswerKey, Work { file, marks }: &Work) -> String {
    let lessons = |caveat| {
        let lessons = key.lessons().iter().zip(&marks.lessons);
        let affected = lessons.filter(|(_, marks)| count(*marks, |mark| mark.caveat == Some(caveat)) > 0);
        affected.map(|(lesson, _)| lesson.slug).collect::<Vec<_>>()
    };
    let helped = Stage::all().filter(|&stage| file.code(stage).is_some_and(|code| code.solution_shown));
    let lists = [
        ("a run does not solve its task in", lessons(Caveat::FailedReplay)),
        ("answered an earlier wording of", lessons(Caveat::Reworded)),
        ("saw the lab's solution for", helped.map(Stage::key).collect()),
    ];
    let notes = lists
        .iter()
        .filter(|(_, names)| !names.is_empty())
        .map(|(what, names)| format!("{what} {}", names.join(", ")));
    let tests = match (&marks.test, marks.tests_taken) {
        (None, 1..) => Some("took a test that is not the one for this number".to_owned()),
        (Some(_), count @ 2..) => Some(format!("began {count} tests")),
        _ => None,
    };
    notes.chain(tests).collect::<Vec<_>>().join("; ")
}

/// Replaces the characters with which a student's text could move the cursor or reverse a row.
pub fn printable(text: &str) -> String {
    let is_unsafe =
        |c: char| c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.replace(is_unsafe, " ")
}

pub fn table(key: &AnswerKey, rows: &[Row], verdicts: &Verdicts<'_>) -> Result<String> {
    let (mut table, headings) = (TabWriter::new(Vec::new()), headings(key));
    writeln!(table, "Name\tNumber\t{}\tNotes", headings.map(|(name, _)| name).join("\t"))?;
    for Row { path, student, work, problem } in rows {
        let mut cells = student
            .as_ref()
            .map_or_else(|| vec!["-".to_owned(); 2], |it| vec![it.name.clone(), it.number.clone()]);
        let scores = work.as_ref().map(|work| scores(work, verdicts)).unwrap_or_default();
        cells.extend(
            scores
                .iter()
                .zip(headings)
                .map(|(score, (_, most))| score.map_or("-".to_owned(), |it| format!("{it}/{most}"))),
        );
        cells.push(match (problem, work) {
            (Some(problem), _) => format!("{path}: {problem}"),
            (None, work) => work.as_ref().map(|work| notes(key, work)).unwrap_or_default(),
        });
        writeln!(table, "{}", cells.iter().map(|cell| printable(cell)).collect::<Vec<_>>().join("\t"))?;
    }
    Ok(String::from_utf8(table.into_inner()?)?.lines().flat_map(|line| [line.trim_end(), "\n"]).collect())
}

/// Scores are bare numbers, because a spreadsheet reads 3/4 as a date.
pub fn csv(key: &AnswerKey, rows: &[Row], verdicts: &Verdicts<'_>) -> String {
    let lessons = key.lessons().iter().map(|lesson| (lesson.slug, lesson.items.len()));
    let out_of = |(name, most): (&str, usize)| format!("{name} (of {most})");
    let head: Vec<String> = (["Name", "Number"].into_iter().map(str::to_owned))
        .chain(headings(key).map(out_of))
        .chain(["Problem", "Notes", "File", "Created"].map(str::to_owned))
        .chain(Stage::all().map(|stage| format!("Lab: {}", stage.key())))
        .chain(lessons.map(out_of))
        .collect();
    let cells = |Row { path, student, work, problem }: &Row| {
        let student = student.clone().unwrap_or_default();
        let scores = work.as_ref().map(|work| scores(work, verdicts)).unwrap_or_default();
        let mut cells = vec![student.name, student.number];
        cells.extend(scores.map(|score| score.map(|it| it.to_string()).unwrap_or_default()));
        let notes = work.as_ref().map(|work| notes(key, work));
        cells.extend([problem.clone().unwrap_or_default(), notes.unwrap_or_default(), path.clone()]);
        if let Some(Work { file, marks }) = work {
            cells.push(file.created.clone());
            cells.extend(
                Stage::all().map(|stage| verdicts.of(file, stage).map_or("", |it| it.key()).to_owned()),
            );
            cells.extend(marks.lessons.iter().map(|marks| count(marks, |mark| mark.latest).to_string()));
        }
        cells.resize(head.len(), String::new());
        cells
    };
    write_csv([head.clone()].into_iter().chain(rows.iter().map(cells)))
}
