//! Marks each file, and finds those that are for another course or repeat a student.

use super::inputs::Found;
use paxoscope::app::homework::{AnswerKey, HandIn, Marks, Student};
use std::cmp::Reverse;

/// A file's row in the results.
pub struct Row {
    pub path: String,
    pub student: Option<Student>,
    /// `None` if the file could not be marked.
    pub work: Option<Work>,
    /// Why the file does not count. A duplicate is marked all the same, so that the lecturer can choose.
    pub problem: Option<String>,
}

pub struct Work {
    pub file: HandIn,
    pub marks: Marks,
}

/// Returns a row for each file: the students by name, each with their newest file first, and then the unreadable files.
pub fn mark(key: &AnswerKey, found: Vec<Found>) -> Vec<Row> {
    let mut rows: Vec<Row> = found.into_iter().map(|found| row(key, found)).collect();
    rows.sort_by_cached_key(|row| Reverse(row.work.as_ref().map(|work| work.file.created.clone())));
    for index in 0..rows.len() {
        if let Some(problem) = rows[..index].iter().find_map(|earlier| duplicate(&rows[index], earlier)) {
            rows[index].problem = Some(problem);
        }
    }
    rows.sort_by_cached_key(|row| {
        (row.student.is_none(), row.student.as_ref().map(|it| slug::slugify(&it.name)))
    });
    rows
}

fn row(key: &AnswerKey, Found { name: path, file }: Found) -> Row {
    let file = match file {
        Ok(file) => file,
        Err(error) => return Row { path, student: None, work: None, problem: Some(format!("{error:#}")) },
    };
    let problem = match (file.course.as_deref(), key.course()) {
        (Some(theirs), None) => Some(format!("from the course \"{theirs}\"; name its folder with --course")),
        (None, Some(ours)) => Some(format!("from a site without a course, not from \"{ours}\"")),
        (Some(theirs), Some(ours)) if theirs != ours => {
            Some(format!("from the course \"{theirs}\", not \"{ours}\""))
        }
        _ => None,
    };
    let student = Some(file.student.clone());
    Row { path, student, work: problem.is_none().then(|| Work { marks: key.mark(&file), file }), problem }
}

/// Explains why a file repeats one that is at least as new, if it does.
fn duplicate(row: &Row, earlier: &Row) -> Option<String> {
    let (file, other) = (&row.work.as_ref()?.file, &earlier.work.as_ref()?.file);
    let why = match (file.student.id() == other.student.id(), file.is_copy_of(other)) {
        (true, true) => "the same as",
        (true, false) if file.created == other.created => "the same student number as",
        (true, false) => "the same student number as the newer",
        (false, true) => "apart from the name and number, the same as",
        (false, false) => return None,
    };
    Some(format!("duplicate: {why} {}", earlier.path))
}
