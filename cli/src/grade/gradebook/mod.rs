//! `--gradebook`: fills the totals into a copy of the sheet that Moodle or Canvas has exported.

mod layout;
mod sheet;

use super::Results;
use super::names::{Name, normal_number};
use super::report::{points, printable};
use super::roster::Row;
use crate::course::Weights;
use crate::files;
use anyhow::{Context, Result};
use layout::{Enrolled, Layout, Maximum};
use sheet::Sheet;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::{Path, PathBuf};

pub struct Gradebook {
    source: PathBuf,
    copy: PathBuf,
    sheet: Sheet,
    layout: Layout,
}

/// A student of the sheet, prepared for comparison.
struct Candidate<'a> {
    enrolled: &'a Enrolled,
    /// `None` if grading is anonymous.
    name: Option<Name>,
    numbers: Vec<String>,
}

impl Gradebook {
    pub fn read(file: &Path, column: Option<&str>) -> Result<Self> {
        let mut sheet = Sheet::read(file)?;
        let layout = Layout::of(&mut sheet, column)
            .with_context(|| format!("cannot use {} as a gradebook", file.display()))?;
        let copy =
            file.with_file_name(format!("{}-graded.csv", file.file_stem().unwrap_or_default().display()));
        Ok(Gradebook { source: file.to_owned(), copy, sheet, layout })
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
        let files = assign(&self.layout.students, &mut results.rows);
        let mut filled = 0;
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
        writeln!(summary, "{}", self.layout.advice)?;
        Ok(summary)
    }
}

/// Returns the index of each student's file, by their row in the sheet.
fn assign(students: &[Enrolled], rows: &mut [Row]) -> BTreeMap<usize, usize> {
    let candidates: Vec<Candidate<'_>> = students.iter().map(Candidate::new).collect();
    // A student may have several files. Prefer one that is marked, that is in their name, and that is new.
    let mut order: Vec<usize> = (0..rows.len()).filter(|&index| !rows[index].is_replaced).collect();
    order.sort_by_cached_key(|&index| {
        let row = &rows[index];
        let time = row.work.as_ref().and_then(|work| work.time);
        (!row.counts(), row.uploader.is_none(), row.names_another(), std::cmp::Reverse(time))
    });
    let mut files = BTreeMap::new();
    for index in order {
        let problem = match find(&candidates, &rows[index]) {
            Ok(student) => match *files.entry(student.row).or_insert(index) {
                first if first == index => continue,
                first => format!("{} is from the same student", rows[first].path),
            },
            Err(problem) => problem.to_owned(),
        };
        if rows[index].counts() {
            rows[index].problems.push(format!("not in the gradebook: {problem}"));
        }
    }
    files
}

impl<'a> Candidate<'a> {
    fn new(enrolled: &'a Enrolled) -> Self {
        // A number may also be the first part of an email address.
        let forms = enrolled.numbers.iter().flat_map(|cell| [cell, cell.split('@').next().unwrap_or(cell)]);
        Candidate {
            enrolled,
            name: (!enrolled.name.is_empty()).then(|| Name::new(&enrolled.name)),
            numbers: forms.map(normal_number).filter(|number| !number.is_empty()).collect(),
        }
    }

    fn could_be_called(&self, name: &Name) -> bool {
        self.name.as_ref().is_none_or(|own| own.resembles(name))
    }
}

/// Finds the student who gets a file's marks. What the system says about the uploader comes before what the student has typed.
fn find<'a>(candidates: &[Candidate<'a>], row: &Row) -> Result<&'a Enrolled, &'static str> {
    let having = |test: &dyn Fn(&Candidate<'_>) -> bool| -> Vec<&Candidate<'a>> {
        candidates.iter().filter(|it| test(it)).collect()
    };
    let has_number = |candidate: &Candidate<'_>| candidate.numbers.contains(&row.typed_number);
    let uploader_name = row.uploader_name();
    if let Some(uploader) = &row.uploader {
        let id = Some((uploader.system, uploader.id.clone()));
        // The files of a group have the group's name and id, and that id may also be some student's.
        let is_plausible = |it: &Candidate<'_>| {
            uploader_name
                .as_ref()
                .is_none_or(|name| it.could_be_called(name) || it.could_be_called(&row.typed_name))
        };
        if let [found] = having(&|it| it.enrolled.id == id && is_plausible(it))[..] {
            return Ok(found.enrolled);
        }
    }
    let name = uploader_name.as_ref().unwrap_or(&row.typed_name);
    if let [found] = having(&|it| has_number(it) && it.could_be_called(name))[..] {
        return Ok(found.enrolled);
    }
    match having(&|it| it.name.as_ref().is_some_and(|own| own.equals(name)))[..] {
        // A typed name is enough only if the typed number is nobody else's.
        [found] if uploader_name.is_some() || having(&has_number).is_empty() => Ok(found.enrolled),
        [_, _, ..] => Err("several students have this name"),
        _ if candidates.iter().any(has_number) => Err("the name and the number belong to different students"),
        _ => Err("no student has this name or number"),
    }
}
