//! `--gradebook`: fills the totals into a copy of the sheet that Moodle or Canvas has exported.

mod enrolment;
mod layout;
mod csv_file;

use super::Results;
use super::report::{points, printable};
use crate::course::Weights;
use crate::files;
use anyhow::{Context, Result, ensure};
use csv_file::CsvFile;
use layout::{Layout, Maximum};
use std::fmt::Write;
use std::path::{Path, PathBuf};

pub struct Gradebook {
    source: PathBuf,
    copy: PathBuf,
    sheet: CsvFile,
    layout: Layout,
    is_column_new: bool,
}

impl Gradebook {
    pub fn read(file: &Path, column: Option<&str>) -> Result<Self> {
        let mut sheet = CsvFile::read(file)?;
        let width = sheet.titles().len();
        let layout = Layout::of(&mut sheet, column)
            .with_context(|| format!("cannot use {} as a gradebook", file.display()))?;
        ensure!(
            !matches!(layout.maximum, Maximum::Given(most) if most <= 0.0),
            "\"{}\" is worth no points in {}; set its maximum, and export the sheet again",
            sheet.titles()[layout.column],
            file.display()
        );
        let is_column_new = sheet.titles().len() > width;
        let copy =
            file.with_file_name(format!("{}-graded.csv", file.file_stem().unwrap_or_default().display()));
        Ok(Gradebook { source: file.to_owned(), copy, sheet, layout, is_column_new })
    }

    pub fn files(&self) -> [&Path; 2] {
        [&self.source, &self.copy]
    }

    /// Writes the copy, and adds a problem to each row whose total is not in it. Returns a summary.
    pub fn fill(mut self, results: &mut Results) -> Result<String> {
        let Layout { column, maximum, .. } = self.layout;
        let weights = results.weights.map_or(0.0, Weights::sum);
        let most = if let Maximum::Given(most) = maximum { most } else { weights };
        let decimal_mark = if self.layout.has_decimal_comma { "," } else { "." };
        let cell = |value| points(value).replace('.', decimal_mark);
        if let Maximum::Ours(Some(row)) = maximum {
            self.sheet.rows[row][column] = cell(most);
        }
        let files = enrolment::assign(&self.layout.students, &mut results.rows);
        let mut filled = 0;
        let mut replaced = 0;
        let mut unusable = Vec::new();
        let mut absent = Vec::new();
        for student in &self.layout.students {
            let label =
                if student.name.is_empty() { &self.sheet.rows[student.row][0] } else { &student.name }
                    .clone();
            let grade = &mut self.sheet.rows[student.row][column];
            let Some(&index) = files.get(&student.row) else {
                absent.push(label);
                continue;
            };
            match results.share(&results.rows[index]) {
                None => unusable.push(label),
                Some(_) if grade.trim().eq_ignore_ascii_case("EX") => {
                    results.rows[index].notes.push("excused in the gradebook, which stays so".to_owned());
                }
                Some(share) => {
                    replaced += usize::from(!["", "-"].contains(&grade.trim()));
                    *grade = cell(share * most);
                    filled += 1;
                }
            }
        }
        files::write(&self.copy, &self.sheet.to_text()?)?;
        let mut summary = String::new();
        for (heading, names) in [("Handed in nothing", absent), ("Handed in no usable file", unusable)] {
            if !names.is_empty() {
                writeln!(summary, "\n{heading} ({}); their cells are unchanged:", names.len())?;
                names.iter().try_for_each(|name| writeln!(summary, "  {}", printable(name)))?;
            }
        }
        let title = printable(&self.sheet.titles()[column]);
        writeln!(
            summary,
            "\nWrote {}: {filled} of {} students have a total out of {} under \"{title}\".",
            self.copy.display(),
            self.layout.students.len(),
            points(most)
        )?;
        if self.is_column_new {
            writeln!(summary, "That column is new. To fill an existing one, name it with --column.")?;
        } else if replaced > 0 {
            writeln!(summary, "{replaced} of them had a grade there, which the copy replaces.")?;
        }
        let counted = results.rows.iter().enumerate().filter(|(_, row)| row.counts());
        let left_over = counted.filter(|(index, _)| !files.values().any(|used| used == index)).count();
        if left_over > 0 {
            writeln!(
                summary,
                "Marked files that are not in it: {left_over}. Check whether they belong to students listed above."
            )?;
        }
        writeln!(summary, "{}", self.layout.advice)?;
        Ok(summary)
    }
}
