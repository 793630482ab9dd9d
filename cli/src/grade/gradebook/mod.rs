//! `--gradebook`: fills the totals into a copy of the sheet that Moodle or Canvas has exported.

mod enrolment;
mod layout;
mod csv_file;

use super::names::LOST_LETTER;
use super::report::{points, printable};
use super::roster::Row;
use super::{Results, output};
use crate::course::Weights;
use anyhow::{Context, Result, bail, ensure};
use csv_file::CsvFile;
use layout::{Layout, Maximum, Submission, number};
use std::fmt::Write;
use std::path::{Path, PathBuf};

pub struct Gradebook {
    source: PathBuf,
    copy: PathBuf,
    sheet: CsvFile,
    layout: Layout,
    is_column_new: bool,
    /// Whether the user has chosen the column. Otherwise its marks may be those of another homework.
    is_column_named: bool,
}

/// What became of the students and the files.
#[derive(Default)]
struct Tally {
    filled: usize,
    /// The existing marks that differ from the new totals, each with its student.
    changes: Vec<String>,
    absent: Vec<String>,
    unusable: Vec<String>,
    /// The marked files that belong to no student.
    left_over: usize,
}

/// Combines what the sheet says with `--maximum`.
fn settle(in_sheet: Maximum, option: Option<f64>) -> Result<Maximum> {
    match (in_sheet, option) {
        (Maximum::Given(most), _) => {
            ensure!(most > 0.0, "it is worth no points; set its maximum, and export the sheet again");
            let agrees = option.is_none_or(|option| points(option) == points(most));
            ensure!(agrees, "its maximum is {}, so leave out --maximum", points(most));
            Ok(in_sheet)
        }
        (_, Some(most)) => Ok(Maximum::Given(most)),
        (Maximum::Missing, None) => {
            bail!("its maximum is unknown; export a fresh sheet, or give it with --maximum")
        }
        (Maximum::Ours | Maximum::NotExported, None) => Ok(in_sheet),
    }
}

impl Gradebook {
    pub fn read(file: &Path, column: Option<&str>, maximum: Option<f64>) -> Result<Self> {
        let mut sheet = CsvFile::read(file)?;
        let width = sheet.titles().len();
        let mut layout = Layout::of(&mut sheet, column)
            .with_context(|| format!("cannot use {} as a gradebook", file.display()))?;
        layout.maximum = settle(layout.maximum, maximum).with_context(|| {
            format!("cannot fill \"{}\" in {}", sheet.titles()[layout.column], file.display())
        })?;
        let is_column_new = sheet.titles().len() > width;
        let copy =
            file.with_file_name(format!("{}-graded.csv", file.file_stem().unwrap_or_default().display()));
        Ok(Gradebook {
            source: file.to_owned(),
            copy,
            sheet,
            layout,
            is_column_new,
            is_column_named: column.is_some(),
        })
    }

    pub fn files(&self) -> [&Path; 2] {
        [&self.source, &self.copy]
    }

    pub fn confirm(&self, rows: &mut [Row]) {
        enrolment::confirm(&self.layout.students, rows);
    }

    /// Writes the copy, and adds a problem for each total that will not reach the gradebook. Returns a summary.
    pub fn fill(mut self, results: &mut Results) -> Result<String> {
        let weights = results.weights.map_or(0.0, Weights::sum);
        let most = if let Maximum::Given(most) = self.layout.maximum { most } else { weights };
        if matches!(self.layout.maximum, Maximum::NotExported) {
            results.problems.push(format!(
                "this kind of sheet does not state the maximum, so totals out of {} may be wrong; give it with --maximum",
                points(most)
            ));
        }
        results.problems.extend(self.layout.obstacle.map(|why| format!("the totals will not import: {why}")));
        let tally = self.enter_totals(results, most);
        if !tally.changes.is_empty() && !self.is_column_named {
            results.problems.push(format!(
                "\"{title}\" has other marks already, which may be those of an earlier homework. Name the right column \
                 with --column, or replace them with --column \"{title}\"",
                title = self.sheet.titles()[self.layout.column].trim()
            ));
        }
        let written = output::save(&self.copy, &self.sheet.to_text()?, &mut results.problems);
        written.map_or(Ok(String::new()), |copy| self.summary(&tally, &copy, most))
    }

    fn enter_totals(&mut self, results: &mut Results, most: f64) -> Tally {
        let column = self.layout.column;
        let decimal_mark = if self.layout.has_decimal_comma { "," } else { "." };
        let cell = |value| points(value).replace('.', decimal_mark);
        if let Some(row) =
            self.layout.points_row.filter(|&row| self.sheet.rows[row][column].trim().is_empty())
        {
            self.sheet.rows[row][column] = cell(most);
        }
        let files = enrolment::assign(&self.layout.students, &mut results.rows);
        let counted = results.rows.iter().filter(|row| row.counts()).count();
        let assigned = files.values().filter(|&&index| results.rows[index].counts()).count();
        let mut tally = Tally { left_over: counted - assigned, ..Tally::default() };
        for student in &self.layout.students {
            let label = match &*student.name {
                "" => self.sheet.rows[student.row][0].clone(),
                name if name.contains(LOST_LETTER) => student.label(),
                name => name.to_owned(),
            };
            let grade = &mut self.sheet.rows[student.row][column];
            let Some(&index) = files.get(&student.row) else {
                if student.submission == Some(Submission::Submitted) {
                    results.problems.push(format!(
                        "Moodle says that {label} has submitted, but no file was matched to them"
                    ));
                } else {
                    tally.absent.push(label);
                }
                continue;
            };
            if student.submission == Some(Submission::Draft) {
                results.rows[index]
                    .notes
                    .push("Moodle lists it as a draft that was not submitted".to_owned());
            }
            match results.share(&results.rows[index]) {
                None => tally.unusable.push(label),
                Some(_) if grade.trim().eq_ignore_ascii_case("EX") => {
                    results.rows[index].notes.push("excused in the gradebook, which stays so".to_owned());
                }
                Some(_) if let Some(why) = student.obstacle => {
                    results.rows[index]
                        .problems
                        .push(format!("the import would skip this total, so the cell is unchanged: {why}"));
                }
                Some(share) => {
                    let total = cell(share * most);
                    let is_change = !["", "-"].contains(&grade.trim()) && number(grade) != number(&total);
                    if is_change {
                        tally.changes.push(format!("{label}: {} to {total}", grade.trim()));
                    }
                    if !is_change || self.is_column_named {
                        *grade = total;
                        tally.filled += 1;
                    }
                }
            }
        }
        tally
    }

    fn summary(&self, tally: &Tally, copy: &Path, most: f64) -> Result<String> {
        let &Tally { filled, ref changes, ref absent, ref unusable, left_over } = tally;
        let mut summary = String::new();
        // A file that is left over may belong to one of these students.
        let absence =
            if left_over > 0 { "Handed in nothing that could be matched" } else { "Handed in nothing" };
        for (heading, names) in [(absence, absent), ("Handed in no usable file", unusable)] {
            if !names.is_empty() {
                writeln!(summary, "\n{heading} ({}); their cells are unchanged:", names.len())?;
                names.iter().try_for_each(|name| writeln!(summary, "  {}", printable(name)))?;
            }
        }
        if !changes.is_empty() {
            let fate =
                if self.is_column_named { "the copy replaces them" } else { "the copy keeps the old ones" };
            writeln!(summary, "\nExisting marks that would change ({}); {fate}:", changes.len())?;
            changes.iter().try_for_each(|change| writeln!(summary, "  {}", printable(change)))?;
        }
        let title = printable(&self.sheet.titles()[self.layout.column]);
        writeln!(
            summary,
            "\nWrote {}: {filled} of {} students have a total out of {} under \"{title}\".",
            copy.display(),
            self.layout.students.len(),
            points(most)
        )?;
        if self.is_column_new {
            writeln!(summary, "That column is new. To fill an existing one, name it with --column.")?;
        }
        if left_over > 0 {
            writeln!(
                summary,
                "Marked files that are not in it: {left_over}. Check whether they belong to students without a total."
            )?;
        }
        writeln!(summary, "{}", self.layout.advice)?;
        Ok(summary)
    }
}
