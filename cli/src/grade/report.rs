//! The results: a table for the terminal, and a spreadsheet.

use super::Results;
use super::roster::Row;
use super::uploader::Uploader;
use super::work::{columns, count};
use anyhow::Result;
use paxoscope::protocol::script::LabStage;
use paxoscope::share::write_csv;
use std::io::Write;
use tabwriter::TabWriter;

/// Replaces the characters with which a student's text could move the cursor or reverse a row.
pub fn printable(text: &str) -> String {
    let is_unsafe =
        |c: char| c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.replace(is_unsafe, " ")
}

/// Writes points with at most two decimals. A half is rounded up.
pub fn points(value: f64) -> String {
    format!("{:.2}", (value * 100.0).round() / 100.0).trim_end_matches('0').trim_end_matches('.').to_owned()
}

impl Results {
    fn scores(&self, row: &Row) -> [Option<usize>; 4] {
        row.work.as_ref().map_or_default(|work| work.scores(&self.verdicts))
    }

    /// The total, if the course has weights.
    fn total(&self, row: &Row) -> Option<String> {
        Some(points(self.share(row)? * self.weights?.sum()))
    }

    /// A file's notes. One that does not count has its total here, where no formula picks it up.
    fn notes(&self, row: &Row) -> Vec<String> {
        let total = self.total(row).filter(|_| !row.counts());
        row.notes.iter().cloned().chain(total.map(|total| format!("its total would be {total}"))).collect()
    }

    pub fn table(&self) -> Result<String> {
        let mut table = TabWriter::new(Vec::new());
        let columns = columns(&self.key);
        let names: Vec<&str> =
            columns.iter().map(|column| column.name).chain(self.weights.map(|_| "Total")).collect();
        writeln!(table, "Name\tNumber\t{}\tNotes", names.join("\t"))?;
        for row in &self.rows {
            let mut cells = vec![row.name(), row.student.as_ref().map(|student| student.number.clone())];
            for (score, column) in self.scores(row).into_iter().zip(&columns) {
                cells.push(score.map(|score| format!("{score}/{}", column.most)));
            }
            if let Some(weights) = self.weights {
                cells.push(
                    self.total(row)
                        .filter(|_| row.counts())
                        .map(|total| format!("{total}/{}", points(weights.sum()))),
                );
            }
            let remarks = [&row.problems[..], &self.notes(row)].concat().join("; ");
            cells.push(Some(if row.problems.is_empty() {
                remarks
            } else {
                format!("{}: {remarks}", row.path)
            }));
            let cells: Vec<String> =
                cells.iter().map(|cell| printable(cell.as_deref().unwrap_or("-"))).collect();
            writeln!(table, "{}", cells.join("\t"))?;
        }
        Ok(String::from_utf8(table.into_inner()?)?.lines().flat_map(|line| [line.trim_end(), "\n"]).collect())
    }

    /// Scores are bare numbers, because a spreadsheet reads 3/4 as a date.
    pub fn csv(&self) -> String {
        let out_of = |name: &str, most: usize| format!("{name} (of {most})");
        let mut head = vec!["Name".to_owned(), "Number".to_owned()];
        head.extend(columns(&self.key).map(|column| out_of(column.name, column.most)));
        head.extend(["Problem", "Notes", "File", "Created"].map(str::to_owned));
        head.extend(LabStage::all().map(|stage| format!("Lab: {}", stage.key())));
        head.extend(self.key.lessons().iter().map(|lesson| out_of(lesson.slug, lesson.items.len())));
        let details_end = head.len();
        head.extend(["Uploader", "Counts"].map(str::to_owned));
        head.extend(self.weights.map(|weights| format!("Total (of {})", points(weights.sum()))));
        let cells = |row: &Row| {
            let number = row.student.as_ref().map(|student| student.number.clone());
            let mut cells = vec![row.name().unwrap_or_default(), number.unwrap_or_default()];
            cells.extend(self.scores(row).map(|score| score.map_or_default(|points| points.to_string())));
            cells.extend([row.problems.join("; "), self.notes(row).join("; "), row.path.clone()]);
            if let Some(work) = &row.work {
                cells.push(work.created.clone());
                let verdict =
                    |stage| work.verdict(stage, &self.verdicts).map_or("", |found| found.key()).to_owned();
                cells.extend(LabStage::all().map(verdict));
                cells.extend(
                    work.marks.lessons.iter().map(|marks| count(marks, |mark| mark.latest).to_string()),
                );
            }
            cells.resize(details_end, String::new());
            cells.push(row.uploader.as_ref().map_or_default(Uploader::label));
            cells.push(if row.counts() { "yes" } else { "no" }.to_owned());
            cells.extend(self.weights.map(|_| self.total(row).filter(|_| row.counts()).unwrap_or_default()));
            cells
        };
        write_csv([head].into_iter().chain(self.rows.iter().map(cells)))
    }
}
