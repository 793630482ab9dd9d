//! `--gradebook`: writes the totals as a file that Moodle or Canvas imports. It holds no other marks, because they may have
//! changed since the sheet was exported.

mod csv_file;
mod enrolment;
mod layout;

use super::names::LOST_LETTER;
use super::report::{points, printable};
use super::roster::Row;
use super::{Results, output};
use crate::course::Weights;
use anyhow::{Context, Result, bail, ensure};
use csv_file::CsvFile;
use layout::{DEFAULT_TITLE, Enrolled, Layout, Maximum, POINTS_POSSIBLE, Submission, is_called, number};
use std::fmt::Write;
use std::path::{Path, PathBuf};

pub struct Gradebook {
    import_file: PathBuf,
    sheet: CsvFile,
    layout: Layout,
    /// `None` if the import creates the assignment, which is then worth the sum of the weights.
    maximum: Option<f64>,
    is_column_new: bool,
    /// Whether the user has chosen the column. Otherwise its marks may be those of another homework.
    is_column_named: bool,
}

/// What became of the students and the files.
#[derive(Default)]
struct Tally {
    /// The rows to import.
    entries: Vec<Vec<String>>,
    /// The number of students who have their total already.
    unchanged: usize,
    /// The existing marks that differ from the new totals, each with its student.
    changes: Vec<String>,
    absent: Vec<String>,
    /// The students whose file does not count, each with the reason.
    doubtful: Vec<String>,
    /// The marked files that belong to no student.
    left_over: usize,
}

/// Combines what the sheet says with `--maximum`.
fn settle(in_sheet: Maximum, option: Option<f64>) -> Result<Option<f64>> {
    match (in_sheet, option) {
        (Maximum::Given(most), _) => {
            ensure!(most > 0.0, "it is worth no points; set its maximum, and export the sheet again");
            let agrees = option.is_none_or(|option| points(option) == points(most));
            ensure!(agrees, "its maximum is {}, so leave out --maximum", points(most));
            Ok(Some(most))
        }
        (Maximum::Unknown, None) => bail!("its maximum is unknown; give it with --maximum"),
        _ => Ok(option),
    }
}

impl Gradebook {
    pub fn read(file: &Path, column: Option<&str>, maximum: Option<f64>) -> Result<Self> {
        let mut sheet = CsvFile::read(file)?;
        let width = sheet.titles().len();
        let layout = Layout::of(&mut sheet, column)
            .with_context(|| format!("cannot use {} as a gradebook", file.display()))?;
        let maximum = settle(layout.maximum, maximum).with_context(|| {
            format!("cannot fill \"{}\" in {}", sheet.titles()[layout.column], file.display())
        })?;
        let name = format!("{}-graded.csv", file.file_stem().unwrap_or_default().display());
        Ok(Gradebook {
            import_file: file.with_file_name(name),
            is_column_new: sheet.titles().len() > width,
            is_column_named: column.is_some(),
            sheet,
            layout,
            maximum,
        })
    }

    pub fn import_file(&self) -> &Path {
        &self.import_file
    }

    pub fn confirm(&self, rows: &mut [Row]) {
        enrolment::confirm(&self.layout.students, rows);
    }

    /// Writes the file to import, and adds a problem for each total that is not in it. Returns a summary.
    pub fn fill(self, results: &mut Results) -> Result<String> {
        let most = self.maximum.or(results.weights.map(Weights::sum)).unwrap_or_default();
        let tally = self.tally(results, most);
        let mut summary = tally.lists()?;
        if !self.is_column_named && self.has_foreign_marks(&tally) {
            results.problems.push(format!(
                "\"{title}\" has other marks already, which may be those of an earlier homework, so no file to import was \
                 written. Name the right column with --column, or confirm this one with --column \"{title}\"",
                title = self.title()
            ));
        } else if let Some(file) =
            output::save(&self.import_file, &self.text(&tally, most)?, &mut results.problems)
        {
            summary += &self.instructions(&tally, &file, most)?;
        }
        Ok(summary)
    }

    /// Whether the column may be another homework's. In a worksheet, or a column that is just called Paxoscope, other
    /// students' marks are ours.
    fn has_foreign_marks(&self, tally: &Tally) -> bool {
        let has_mark =
            |student: &&Enrolled| number(&self.sheet.rows[student.row][self.layout.column]).is_some();
        let has_unexplained_marks = self.layout.students.iter().filter(has_mark).count() > tally.unchanged;
        let mentions_us = self.title().to_lowercase().contains(&DEFAULT_TITLE.to_lowercase());
        !tally.changes.is_empty()
            || has_unexplained_marks && mentions_us && !is_called(self.title(), DEFAULT_TITLE)
    }

    fn title(&self) -> &str {
        self.sheet.titles()[self.layout.column].trim()
    }

    fn cell(&self, value: f64) -> String {
        points(value).replace('.', if self.layout.has_decimal_comma { "," } else { "." })
    }

    fn label(&self, student: &Enrolled) -> String {
        match &*student.name {
            "" => self.sheet.rows[student.row][0].clone(),
            name if name.contains(LOST_LETTER) => student.label(),
            name => name.to_owned(),
        }
    }

    fn tally(&self, results: &mut Results, most: f64) -> Tally {
        let files = enrolment::assign(&self.layout.students, results);
        let marked = results.rows.iter().filter(|row| row.is_current()).count();
        let assigned = files.values().filter(|&&index| results.rows[index].is_current()).count();
        let mut tally = Tally { left_over: marked - assigned, ..Tally::default() };
        for student in &self.layout.students {
            let label = self.label(student);
            let Some(&index) = files.get(&student.row) else {
                if student.submission == Some(Submission::Submitted) {
                    let problem =
                        format!("Moodle says that {label} has submitted, but no file was matched to them");
                    results.problems.push(problem);
                } else {
                    tally.absent.push(label);
                }
                continue;
            };
            let mut entry = self.sheet.rows[student.row].clone();
            let total = results.share(&results.rows[index]).map(|share| self.cell(share * most));
            let (file, old) = (&mut results.rows[index], entry[self.layout.column].trim());
            if student.submission == Some(Submission::Draft) {
                file.problems.push("Moodle lists it as a draft or as reopened, not as submitted".to_owned());
            }
            file.problems
                .extend(student.obstacle.map(|why| format!("the import would skip its total: {why}")));
            match total {
                _ if old.eq_ignore_ascii_case("EX") => file.notes.push("excused in the gradebook".to_owned()),
                Some(total) if file.counts() && number(old) == number(&total) => tally.unchanged += 1,
                Some(total) if file.counts() => {
                    if !["", "-"].contains(&old) {
                        tally.changes.push(format!("{label}: {old} to {total}"));
                    }
                    entry[self.layout.column] = total;
                    tally.entries.push(entry);
                }
                _ => {
                    let total = total.map_or_default(|total| format!(" (would be {total})"));
                    tally.doubtful.push(format!("{label}{total}: {}", file.problems.join("; ")));
                }
            }
        }
        tally
    }

    fn text(&self, tally: &Tally, most: f64) -> Result<String> {
        let mut points_row = vec![String::new(); self.sheet.titles().len()];
        points_row[0] = format!("    {POINTS_POSSIBLE}");
        points_row[self.layout.column] = self.cell(most);
        let head =
            [&self.sheet.rows[0]].into_iter().chain(self.layout.needs_points_row.then_some(&points_row));
        let narrow =
            |row: &Vec<String>| self.layout.imported.iter().map(|&column| row[column].clone()).collect();
        self.sheet.write_like(&head.chain(&tally.entries).map(narrow).collect::<Vec<_>>())
    }

    fn instructions(&self, tally: &Tally, file: &Path, most: f64) -> Result<String> {
        let mut text = format!(
            "\nWrote {}: {} of {} students get a total out of {} under \"{}\".\n",
            file.display(),
            tally.entries.len(),
            self.layout.students.len(),
            points(most),
            printable(self.title())
        );
        if tally.unchanged > 0 {
            writeln!(text, "Students who have their total already: {}.", tally.unchanged)?;
        }
        if self.is_column_new {
            writeln!(text, "That column is new. To fill an existing one, name it with --column.")?;
        }
        if tally.left_over > 0 {
            writeln!(
                text,
                "Marked files that are not in it: {}. Check whether they belong to students without a total.",
                tally.left_over
            )?;
        }
        Ok(text + &self.layout.advice + "\n")
    }
}

impl Tally {
    fn lists(&self) -> Result<String> {
        // A file that is left over may belong to one of these students.
        let absence =
            if self.left_over > 0 { "Handed in nothing that could be matched" } else { "Handed in nothing" };
        let mut text = String::new();
        for (heading, lines) in [
            (absence, &self.absent),
            ("No mark, so check and enter it by hand", &self.doubtful),
            ("Existing marks that would change", &self.changes),
        ] {
            if !lines.is_empty() {
                writeln!(text, "\n{heading} ({}):", lines.len())?;
                lines.iter().try_for_each(|line| writeln!(text, "  {}", printable(line)))?;
            }
        }
        Ok(text)
    }
}
