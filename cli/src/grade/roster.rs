//! Decides whose work each file is, and which of a student's files counts.
//!
//! A student can type any name and number, so only a file of the same person may replace another. A file with a problem does not
//! count, and the lecturer is told.

use super::inputs::Source;
use super::lab::{Programs, Verdicts};
use super::names::{Fit, Name, normal_number};
use super::uploader::Uploader;
use super::work::{Work, shortened};
use crate::files::has_extension;
use anyhow::Result;
use app::homework::{AnswerKey, HandIn, Student};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A file's row in the results.
pub struct Row {
    pub path: String,
    pub uploader: Option<Uploader>,
    /// The student as typed into the file.
    pub student: Option<Student>,
    pub typed_name: Name,
    pub typed_number: String,
    /// Whether the gradebook shows whose file it is. Another name is then only a nickname, and another number a typo.
    pub is_confirmed: bool,
    /// `None` if the file could not be marked.
    pub work: Option<Work>,
    /// Whether a newer file replaces it. It is marked all the same, so that the lecturer can choose.
    pub is_replaced: bool,
    /// Why the file does not count.
    pub problems: Vec<String>,
    pub notes: Vec<String>,
}

impl Row {
    /// Marks a file, and adds its code to the programs to check.
    pub fn new(
        key: &AnswerKey,
        source: Source,
        file: Result<HandIn>,
        programs: &mut Programs,
    ) -> Result<Self> {
        let student = file.as_ref().ok().map(|file| file.student.clone());
        let Student { name, number, .. } = student.clone().unwrap_or_default();
        let mut row = Row {
            path: source.path,
            uploader: source.uploader,
            student,
            typed_name: Name::new(&name),
            typed_number: normal_number(&number),
            is_confirmed: false,
            work: None,
            is_replaced: false,
            problems: Vec::new(),
            notes: Vec::new(),
        };
        match file.map_err(|error| format!("{error:#}")).and_then(|file| of_course(key, file)) {
            Ok(file) => row.work = Some(Work::new(key, &file, programs)?),
            // A parser's error may quote much of the file.
            Err(problem) => row.problems.push(problem.chars().take(400).collect()),
        }
        Ok(row)
    }

    /// Whether the file is marked, and is the newest of its student.
    pub fn is_current(&self) -> bool {
        self.work.is_some() && !self.is_replaced
    }

    pub fn counts(&self) -> bool {
        self.work.is_some() && self.problems.is_empty()
    }

    pub fn has_more_than(&self, other: &Row, verdicts: &Verdicts) -> bool {
        self.work
            .as_ref()
            .zip(other.work.as_ref())
            .is_some_and(|(own, theirs)| own.has_more_than(theirs, verdicts))
    }

    pub fn uploader_name(&self) -> Option<Name> {
        self.uploader.as_ref()?.name.as_deref().map(Name::new)
    }

    /// Whether the file has another name in it than its uploader's.
    pub fn names_another(&self) -> bool {
        self.student.is_some()
            && !self.is_confirmed
            && self.uploader_name().is_some_and(|name| !name.resembles(&self.typed_name))
    }

    /// The name of the person who gets the marks.
    pub fn name(&self) -> Option<String> {
        let typed =
            self.student.as_ref().filter(|_| !self.names_another()).map(|student| student.name.clone());
        typed.or_else(|| self.uploader.as_ref().map(Uploader::label))
    }

    fn is_same_person(&self, other: &Row) -> bool {
        let has_same_number = self.typed_number == other.typed_number;
        let has_similar_name = || self.typed_name.resembles(&other.typed_name);
        let has_same_name = || self.typed_name.fit(&other.typed_name) >= Fit::Respelled;
        match (&self.uploader, &other.uploader) {
            // A classmate's file among a student's uploads does not replace their own.
            (Some(own), Some(theirs)) => own == theirs && (has_same_number || has_similar_name()),
            _ => has_same_number && has_same_name() && !self.names_another() && !other.names_another(),
        }
    }
}

fn of_course(key: &AnswerKey, file: HandIn) -> Result<HandIn, String> {
    match (file.course.as_deref(), key.course()) {
        (Some(theirs), None) => {
            Err(format!("from the course \"{}\"; name its folder with --course", shortened(theirs)))
        }
        (None, Some(ours)) => Err(format!("from a site without a course, not from \"{ours}\"")),
        (Some(theirs), Some(ours)) if theirs != ours => {
            Err(format!("from the course \"{}\", not \"{ours}\"", shortened(theirs)))
        }
        _ => Ok(file),
    }
}

/// Adds the problems and notes of all rows. It sorts the students by name, each with their newest file first, and then the
/// files of unknown origin.
pub fn review(key: &AnswerKey, rows: &mut Vec<Row>, verdicts: &Verdicts) {
    // Moodle stores a student's remark beside their file.
    let served: BTreeSet<Uploader> =
        rows.iter().filter(|row| row.is_current()).filter_map(|row| row.uploader.clone()).collect();
    let is_remark = |row: &Row| row.work.is_none() && row.path.contains("_assignsubmission_onlinetext");
    rows.retain(|row| {
        !is_remark(row) || row.uploader.as_ref().is_none_or(|uploader| !served.contains(uploader))
    });
    rows.sort_by_key(|row| Reverse(row.work.as_ref().and_then(|work| work.time)));
    for (index, related) in related_newer_rows(rows).into_iter().enumerate() {
        let (newer, rest) = rows.split_at_mut(index);
        let row = &mut rest[0];
        let Some(work) = &row.work else { continue };
        row.problems.extend(work.problems(key, verdicts));
        row.notes.extend(work.notes(key));
        if let Some(student) = row.student.as_ref().filter(|_| row.names_another()) {
            row.problems
                .push(format!("the file is in the name of {}, who is not its uploader", student.name));
        }
        if let Some(&newest) =
            related.iter().find(|&&other| newer[other].is_current() && newer[other].is_same_person(row))
        {
            replace(row, &mut newer[newest], verdicts);
            continue;
        }
        for other in related {
            compare_people(row, &mut newer[other]);
        }
    }
    flag_unreadable_versions(rows);
    rows.sort_by_cached_key(|row| (row.name().is_none(), row.name().map(slug::slugify)));
}

/// Lists the positions of the items that have each key.
pub fn indexed<T, Keys: IntoIterator<Item: Ord>>(
    items: &[T],
    keys: impl Fn(&T) -> Keys,
) -> BTreeMap<Keys::Item, Vec<usize>> {
    let mut index: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (position, item) in items.iter().enumerate() {
        for key in keys(item).into_iter().collect::<BTreeSet<_>>() {
            index.entry(key).or_default().push(position);
        }
    }
    index
}

/// What the files of two rows can have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Trait {
    Uploader(Uploader),
    Number(String),
    Content(u64),
}

/// For each row, returns the earlier ones that have its uploader, its number or its content.
fn related_newer_rows(rows: &[Row]) -> Vec<BTreeSet<usize>> {
    /// A whole class may share one file. Each copy is flagged once, so a few others are enough to compare it with.
    const COPIES_MAX: usize = 20;
    let traits = |row: &Row| {
        let Some(work) = &row.work else { return Vec::new() };
        let uploader = row.uploader.clone().map(Trait::Uploader);
        uploader
            .into_iter()
            .chain([Trait::Number(row.typed_number.clone()), Trait::Content(work.hash)])
            .collect()
    };
    let index = indexed(rows, traits);
    let related = |(position, row): (usize, &Row)| {
        let sharing = |shared: Trait| {
            let count = if matches!(shared, Trait::Content(_)) { COPIES_MAX } else { usize::MAX };
            index[&shared].iter().copied().take(count).take_while(move |&other| other < position)
        };
        traits(row).into_iter().flat_map(sharing).collect()
    };
    rows.iter().enumerate().map(related).collect()
}

/// A file that cannot be marked may be the one that its uploader meant.
fn flag_unreadable_versions(rows: &mut [Row]) {
    let may_be_work =
        |path: &str| ["json", "zip", "rar", "7z", "gz", "tar"].iter().any(|end| has_extension(path, end));
    let unmarked = rows.iter().filter(|row| row.work.is_none() && may_be_work(&row.path));
    let unmarked: Vec<(Uploader, String)> =
        unmarked.filter_map(|row| Some((row.uploader.clone()?, row.path.clone()))).collect();
    for (uploader, path) in unmarked {
        for row in rows.iter_mut().filter(|row| row.is_current() && row.uploader.as_ref() == Some(&uploader))
        {
            add_once(&mut row.problems, "its uploader has another file, which cannot be marked:", &path);
        }
    }
}

fn replace(older: &mut Row, newest: &mut Row, verdicts: &Verdicts) {
    let Some((old, new)) = older.work.as_ref().zip(newest.work.as_ref()) else { return };
    let why = match (old.hash == new.hash, older.typed_number == newest.typed_number) {
        (true, _) => "the same as",
        (false, true) if old.time == new.time => "the same student number as",
        (false, true) => "the same student number as the newer",
        (false, false) => "the same uploader as the newer",
    };
    older.problems.push(format!("duplicate: {why} {}", newest.path));
    older.is_replaced = true;
    if older.has_more_than(newest, verdicts) {
        add_once(&mut newest.problems, "an older file has points that this one lacks:", &older.path);
    }
}

/// Flags what the files of two people have in common.
fn compare_people(older: &mut Row, newer: &mut Row) {
    const COPY: &str = "duplicate: apart from the name and number, the same as";
    const NUMBER: &str = "the same student number is in the file of another person:";
    let hash = |row: &Row| row.work.as_ref().map(|work| work.hash);
    let kind = if hash(older) == hash(newer) {
        COPY
    } else if older.typed_number == newer.typed_number && newer.is_current() {
        NUMBER
    } else {
        return;
    };
    // Nobody can take a classmate's marks away by using their file or their number.
    let flag = |row: &mut Row, other: &Row, owns_number: bool| {
        let is_innocent = !row.names_another() && (other.names_another() || kind == NUMBER && owns_number);
        add_once(if is_innocent { &mut row.notes } else { &mut row.problems }, kind, &other.path);
    };
    let is_first_to_use_it = !newer.is_confirmed && !older.typed_name.equals(&newer.typed_name);
    flag(older, newer, older.is_confirmed || is_first_to_use_it);
    flag(newer, older, newer.is_confirmed);
}

/// Adds a remark about another file, unless there is one of its kind. A whole class may share one file.
fn add_once(remarks: &mut Vec<String>, kind: &str, path: &str) {
    if !remarks.iter().any(|remark| remark.starts_with(kind)) {
        remarks.push(format!("{kind} {path}"));
    }
}
