//! Recognizes the sheets that Moodle and Canvas export: where the students are, and where their totals go.
//!
//! The formats follow Canvas's `lib/gradebook_exporter.rb` and `lib/gradebook_importer.rb`, and Moodle's
//! `mod/assign/gradingtable.php`, `mod/assign/feedback/offline` and `grade/export`. Moodle translates its titles, so the
//! English and German ones are listed.

use super::csv_file::CsvFile;
use crate::grade::uploader::System;
use anyhow::{Context, Result, bail, ensure};
use std::collections::BTreeSet;

/// The title of a new column.
pub const DEFAULT_TITLE: &str = "Paxoscope";
pub const POINTS_POSSIBLE: &str = "Points Possible";

/// Canvas takes any column with one of these in its title for a total of its own.
const CANVAS_TOTALS: [&str; 9] = [
    "Current Score",
    "Current Points",
    "Current Grade",
    "Final Score",
    "Final Points",
    "Final Grade",
    "Override Score",
    "Override Grade",
    "Override Status",
];

/// A student's row in the sheet.
pub struct Enrolled {
    pub row: usize,
    /// Empty if grading is anonymous.
    pub name: String,
    /// The id that also appears in the names of uploaded files.
    pub id: Option<(System, String)>,
    /// The cells that could hold the student number.
    pub numbers: Vec<String>,
    /// What the sheet says that the student has handed in.
    pub submission: Option<Submission>,
    /// Why the importer would skip the student's grade.
    pub obstacle: Option<&'static str>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Submission {
    /// The student has uploaded a file, but has not submitted it.
    Draft,
    Submitted,
}

impl Enrolled {
    pub fn label(&self) -> String {
        format!("{} (row {} of the sheet)", self.name, self.row + 1)
    }
}

pub struct Layout {
    pub students: Vec<Enrolled>,
    /// The column for the totals.
    pub column: usize,
    /// The columns of the file to import: ours, and those that the importer needs to place a total.
    pub imported: Vec<usize>,
    pub maximum: Maximum,
    /// Whether the importer expects a row with the maximum.
    pub needs_points_row: bool,
    pub has_decimal_comma: bool,
    /// What the lecturer must know to import the sheet.
    pub advice: String,
}

/// The points for full marks.
#[derive(Clone, Copy)]
pub enum Maximum {
    Given(f64),
    /// The import creates the assignment, with the maximum that we write.
    Ours,
    Unknown,
}

impl Layout {
    /// Finds the column with this title, or else the one that is named after Paxoscope. A column is added if there is none.
    pub fn of(sheet: &mut CsvFile, title: Option<&str>) -> Result<Self> {
        if let (Some(0), Some(id)) = (sheet.find(&["Student", "LastName"]), sheet.find(&["ID"])) {
            canvas(sheet, id, title)
        } else if let Some(0) = sheet.find(&["Identifier", "ID"]) {
            moodle_worksheet(sheet, title)
        } else if let (Some(first), Some(last)) =
            (sheet.find(&["First name", "Vorname"]), sheet.find(&["Last name", "Surname", "Nachname"]))
        {
            moodle_gradebook(sheet, [first, last], title)
        } else {
            bail!(
                "its first row is not that of a Canvas gradebook, a Moodle grading worksheet or a Moodle gradebook \
                 in English or German"
            )
        }
    }
}

fn canvas(sheet: &mut CsvFile, id: usize, title: Option<&str>) -> Result<Layout> {
    let section = sheet.find(&["Section"]).filter(|&section| section > id);
    let section = section.context("Canvas needs the column \"Section\"; export a fresh sheet")?;
    // An assignment's title ends with its id, as in "Homework 1 (4711)".
    let is_assignment = |title: &str| split_suffix(title).is_some_and(|(_, id)| id.parse::<u64>().is_ok());
    let assignments: Vec<usize> =
        (section + 1..sheet.titles().len()).filter(|&index| is_assignment(&sheet.titles()[index])).collect();
    let column = choose_or_add(sheet, &assignments, title)?;
    let points_row = sheet.rows.iter().find(|row| row[0].trim() == POINTS_POSSIBLE);
    let maximum = points_row.map_or("", |row| &row[column]);
    let is_total = CANVAS_TOTALS.iter().any(|total| sheet.titles()[column].contains(total));
    ensure!(
        !is_total && !maximum.contains("read only"),
        "Canvas takes the column for one of its own totals; rename the assignment, or choose another --column"
    );
    let rows = sheet.rows.iter().enumerate().skip(1).filter(|(_, row)| !row[id].trim().is_empty());
    let students = rows.map(|(index, row)| Enrolled {
        row: index,
        name: row[..id].join(", "),
        id: Some((System::Canvas, row[id].trim().to_owned())),
        numbers: row[id + 1..section].to_vec(),
        submission: None,
        obstacle: row[column]
            .trim()
            .eq_ignore_ascii_case("N/A")
            .then_some("Canvas says N/A, so the assignment is not theirs or is still anonymous"),
    });
    Ok(Layout {
        // Canvas lists the account behind its Student View.
        students: students.filter(|student| student.name != "Student, Test").collect(),
        column,
        imported: (0..=section).chain([column]).collect(),
        maximum: if assignments.contains(&column) {
            number(maximum).map_or(Maximum::Unknown, Maximum::Given)
        } else {
            Maximum::Ours
        },
        needs_points_row: true,
        has_decimal_comma: points_row.into_iter().flatten().any(|cell| has_decimal_comma(cell)),
        advice: "Import it in Canvas under Grades > Import.".to_owned(),
    })
}

fn moodle_worksheet(sheet: &CsvFile, title: Option<&str>) -> Result<Layout> {
    let column = sheet.find(&["Grade", "Bewertung"]).context("it has no column \"Grade\"")?;
    ensure!(
        title.is_none_or(|title| sheet.find(&[title]) == Some(column)),
        "a grading worksheet has only one column for grades, so leave out --column"
    );
    ensure!(
        sheet.find(&["Scale", "Skala"]).is_none(),
        "the assignment is graded on a scale; set its grade type to Point"
    );
    let maximum_column = sheet.find(&["Maximum grade", "Bestwertung"]);
    let mut maxima = sheet.rows[1..].iter().filter_map(|row| Some(&row[maximum_column?]));
    let maximum = maxima.next();
    ensure!(
        maxima.all(|other| number(other) == maximum.and_then(|cell| number(cell))),
        "its rows have different maxima; download a fresh worksheet"
    );
    let name = sheet.find(&["Full name", "Vollständiger Name"]);
    let status = sheet.find(&["Status"]);
    let identity = 1..status.unwrap_or(column);
    let changeable = sheet.find(&["Grade can be changed", "Bewertung kann geändert werden"]);
    let modified = sheet.find(&["Last modified (grade)", "Zuletzt geändert (Bewertung)"]);
    let modified =
        modified.context("Moodle needs the column \"Last modified (grade)\"; download a fresh worksheet")?;
    let says = |row: &[String], column: Option<usize>, starts: &[&str]| {
        column.is_some_and(|column| starts.iter().any(|start| row[column].trim().starts_with(start)))
    };
    let submission = |row: &[String]| {
        if says(row, status, &["Submitted", "Zur Bewertung abgegeben"]) {
            Some(Submission::Submitted)
        } else {
            says(row, status, &["Draft", "Entwurf", "Reopened", "Erneut geöffnet"])
                .then_some(Submission::Draft)
        }
    };
    let students = sheet.rows.iter().enumerate().skip(1).map(|(index, row)| Enrolled {
        row: index,
        name: name.map_or_default(|name| row[name].clone()),
        // The identifier is "Participant 123".
        id: Some((System::Moodle, row[0].chars().filter(char::is_ascii_digit).collect())),
        numbers: row[identity.clone()].to_vec(),
        submission: submission(row),
        obstacle: says(row, changeable, &["No", "Nein"])
            .then_some("Moodle says that the grade cannot be changed")
            .or(number(&row[0])
                .map(|_| "Moodle needs the identifier as it exported it, as in \"Participant 12\"")),
    });
    Ok(Layout {
        students: students.collect(),
        column,
        imported: (0..identity.end.min(column)).chain([column, modified]).collect(),
        maximum: maximum.and_then(|cell| number(cell)).map_or(Maximum::Unknown, Maximum::Given),
        needs_points_row: false,
        has_decimal_comma: maximum.is_some_and(|cell| has_decimal_comma(cell)),
        advice: "Upload it in the assignment under \"Upload grading worksheet\".".to_owned(),
    })
}

fn moodle_gradebook(sheet: &mut CsvFile, [first, last]: [usize; 2], title: Option<&str>) -> Result<Layout> {
    let titles = sheet.titles();
    let has_points =
        |title: &str| split_suffix(title).is_some_and(|(_, kind)| ["Real", "Punkte"].contains(&kind));
    let is_total = |title: &str| [" total (", " gesamt (", "Summe "].iter().any(|word| title.contains(word));
    let grades: Vec<usize> = (0..titles.len()).filter(|&index| has_points(&titles[index])).collect();
    let items: Vec<usize> = grades.iter().copied().filter(|&index| !is_total(&titles[index])).collect();
    // By this time, Moodle notices grades that have changed since the export.
    let exported = sheet.find(&["Last downloaded from this course", "Zuletzt aus diesem Kurs geladen"]);
    // Every grade's title ends with its kind, as in "Essay (Percentage)".
    let identity: Vec<usize> = (0..grades.first().copied().or(exported).unwrap_or(titles.len()))
        .filter(|&index| split_suffix(&titles[index]).is_none())
        .collect();
    let column = choose_or_add(sheet, &items, title)?;
    let key = identifying_column(sheet).context(
        "Moodle needs an intact column of email addresses, ID numbers or usernames; export a fresh sheet",
    )?;
    let students = sheet.rows.iter().enumerate().skip(1).map(|(index, row)| Enrolled {
        row: index,
        name: format!("{} {}", row[first], row[last]),
        id: None,
        numbers: identity.iter().map(|&column| row[column].clone()).collect(),
        submission: None,
        obstacle: None,
    });
    Ok(Layout {
        students: students.collect(),
        column,
        imported: identity.into_iter().chain([column]).chain(exported).collect(),
        maximum: Maximum::Unknown,
        needs_points_row: false,
        has_decimal_comma: false,
        advice: format!(
            "Import it in Moodle under Grades > Import > CSV file. Map \"{}\" and this one column.",
            sheet.titles()[key].trim()
        ),
    })
}

/// Finds a column by which Moodle can tell all students apart. Its import uses only one, and stops at the first row that fails.
fn identifying_column(sheet: &CsvFile) -> Option<usize> {
    const TITLES: [[&str; 2]; 3] =
        [["Email address", "E-Mail-Adresse"], ["ID number", "ID-Nummer"], ["Username", "Anmeldename"]];
    let students = &sheet.rows[1..];
    TITLES.iter().filter_map(|titles| sheet.find(titles)).find(|&column| {
        let cells = students.iter().map(|row| row[column].trim());
        let intact = cells.filter(|cell| !cell.is_empty() && !is_damaged(cell));
        intact.map(str::to_lowercase).collect::<BTreeSet<_>>().len() == students.len()
    })
}

/// Chooses among the columns for grades. Without a title, it takes the one that is named after Paxoscope.
fn choose_or_add(sheet: &mut CsvFile, columns: &[usize], title: Option<&str>) -> Result<usize> {
    let wanted = title.unwrap_or(DEFAULT_TITLE).trim();
    let title_of = |index: usize| sheet.titles()[index].trim();
    let having = |test: &dyn Fn(usize) -> bool| -> Vec<usize> {
        columns.iter().copied().filter(|&index| test(index)).collect()
    };
    let mut found = having(&|index| is_called(title_of(index), wanted));
    if found.is_empty() && title.is_none() {
        found = having(&|index| title_of(index).to_lowercase().contains(&wanted.to_lowercase()));
    }
    match found[..] {
        [index] => Ok(index),
        [] => {
            ensure!(
                sheet.find(&[wanted]).is_none(),
                "the column \"{wanted}\" is not an assignment's; export a fresh sheet, or choose another --column"
            );
            Ok(sheet.add_column(wanted))
        }
        _ => {
            let titles: Vec<&str> = found.iter().map(|&index| title_of(index)).collect();
            bail!("several columns fit; choose one with --column: {}", titles.join(", "))
        }
    }
}

/// Whether a column's title is a name, apart from what the system adds.
pub fn is_called(title: &str, name: &str) -> bool {
    let bare = split_suffix(title).map_or(title, |(bare, _)| bare);
    // Moodle writes "Assignment: Homework 1 (Real)".
    let forms = [title, bare, bare.split_once(": ").map_or(bare, |(_, name)| name)];
    forms.map(str::to_lowercase).contains(&name.to_lowercase())
}

/// Splits `Title (suffix)`.
fn split_suffix(title: &str) -> Option<(&str, &str)> {
    title.trim_end().strip_suffix(')')?.rsplit_once(" (")
}

/// Reads a number whose last dot or comma is the decimal mark, as Canvas does.
pub fn number(cell: &str) -> Option<f64> {
    let (whole, fraction) = cell.trim().rsplit_once(['.', ',']).unwrap_or((cell.trim(), "0"));
    format!("{}.{fraction}", whole.replace(['.', ','], ""))
        .parse()
        .ok()
        .filter(|_| whole.ends_with(|c: char| c.is_ascii_digit()))
}

fn has_decimal_comma(cell: &str) -> bool {
    number(cell).is_some() && cell.rfind(',') > cell.rfind('.')
}

/// Whether Excel has shortened a long number, as in `2.02612E+11`, or has written an error such as `#N/A`.
fn is_damaged(cell: &str) -> bool {
    let is_rounded = cell.contains("E+") && number(cell).is_some();
    is_rounded || cell.starts_with('#')
}
