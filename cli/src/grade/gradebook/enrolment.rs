//! Finds the student of the sheet who gets a file's marks. What the system says about the uploader comes before what the
//! student has typed.

use super::layout::Enrolled;
use crate::grade::Results;
use crate::grade::names::{Fit, LOST_LETTER, Name, normal_number};
use crate::grade::roster::{Row, indexed};
use crate::grade::uploader::System;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A student of the sheet, prepared for comparison.
struct Candidate<'a> {
    enrolled: &'a Enrolled,
    /// `None` if grading is anonymous, or if Excel has left too little of the name.
    name: Option<Name>,
    numbers: Vec<String>,
}

/// The students of the sheet. The indices keep the time linear in the size of the class.
struct Class<'a> {
    candidates: Vec<Candidate<'a>>,
    by_number: BTreeMap<String, Vec<usize>>,
    by_name: BTreeMap<Vec<String>, Vec<usize>>,
    by_id: BTreeMap<(System, String), Vec<usize>>,
    systems: BTreeSet<System>,
}

/// Similar names are looked for in this many files without a student. With more, the sheet is the wrong one.
const SUGGESTIONS_MAX: usize = 50;
const NO_MATCH: &str = "no student has this name or number";

/// Why a file is taken to be a student's, from the strongest reason to the weakest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    UploaderId,
    UploaderNameAndNumber,
    UploaderName,
    TypedNameAndNumber,
    TypedName,
}

type Found<'a> = Result<(&'a Candidate<'a>, Evidence), String>;

/// Marks the files for which two of the uploader, the name and the number are one student's, and no name is a classmate's.
pub fn confirm(students: &[Enrolled], rows: &mut [Row]) {
    let class = Class::new(students);
    for row in rows {
        row.is_confirmed = find(&class, row).is_ok_and(|(student, evidence)| {
            let agrees = if evidence == Evidence::UploaderId {
                student.has_number_of(row) || student.fit(&row.typed_name) >= Some(Fit::Respelled)
            } else {
                student.has_number_of(row) && !row.names_another()
            };
            agrees && named_classmate(&class, student, row).is_none()
        });
    }
}

/// Returns the index of each student's file, by their row in the sheet. Adds a problem to each file that fits badly.
pub fn assign(students: &[Enrolled], results: &mut Results) -> BTreeMap<usize, usize> {
    let Results { key, rows, verdicts, .. } = results;
    let class = Class::new(students);
    // The sheet may have numbers that students never see.
    let are_numbers_typed = rows.iter().any(|row| class.with_number_of(row).next().is_some());
    let current = rows.iter().enumerate().filter(|(_, row)| !row.is_replaced);
    let mut found: Vec<(usize, Found<'_>)> = current.map(|(index, row)| (index, find(&class, row))).collect();
    // Several files may lead to one student. Prefer one that is marked, that is surely theirs, and that is new.
    found.sort_by_cached_key(|(index, found)| {
        let row = &rows[*index];
        let time = row.work.as_ref().and_then(|work| work.time);
        (
            !row.is_current(),
            row.names_another(),
            found.as_ref().ok().map(|(student, evidence)| (*evidence, Reverse(student.fit(&row.typed_name)))),
            Reverse(time),
        )
    });
    let mut files = BTreeMap::new();
    let mut unmatched = 0;
    for (index, found) in found {
        if let Some((student, _)) = found.as_ref().ok().filter(|_| key.has_personal_test()) {
            let row = &mut rows[index];
            let remark = other_test_number(student, row);
            if are_numbers_typed { &mut row.problems } else { &mut row.notes }.extend(remark);
        }
        let problem = match found {
            Ok((student, evidence)) => match *files.entry(student.enrolled.row).or_insert(index) {
                first if first == index => doubt(&class, student, evidence, &rows[index]),
                first => {
                    if !rows[index].names_another() && rows[index].has_more_than(&rows[first], verdicts) {
                        let problem =
                            format!("another file has points that this one lacks: {}", rows[index].path);
                        rows[first].problems.push(problem);
                    }
                    Some(format!("not in the gradebook: that student's file is {}", rows[first].path))
                }
            },
            Err(problem) if problem == NO_MATCH && unmatched < SUGGESTIONS_MAX => {
                unmatched += 1;
                Some(format!("not in the gradebook: {problem}{}", suggestion(&class, &rows[index])))
            }
            Err(problem) => Some(format!("not in the gradebook: {problem}")),
        };
        if rows[index].is_current() {
            rows[index].problems.extend(problem);
        }
    }
    files
}

impl<'a> Candidate<'a> {
    fn new(enrolled: &'a Enrolled) -> Self {
        // A number may also be the first part of an email address.
        let forms = enrolled.numbers.iter().flat_map(|cell| [cell, cell.split('@').next().unwrap_or(cell)]);
        let name = Name::new(&enrolled.name);
        let is_lost = enrolled.name.contains(LOST_LETTER) && !name.has_two_words();
        Candidate {
            enrolled,
            name: (!enrolled.name.is_empty() && !is_lost).then_some(name),
            numbers: forms.map(normal_number).filter(|number| !number.is_empty()).collect(),
        }
    }

    fn has_lost_name(&self) -> bool {
        self.name.is_none() && !self.enrolled.name.is_empty()
    }

    fn could_be_called(&self, name: &Name) -> bool {
        self.name.as_ref().is_none_or(|own| own.resembles(name))
    }

    fn is_called(&self, name: &Name) -> bool {
        self.name.as_ref().is_some_and(|own| own.equals(name))
    }

    fn fit(&self, name: &Name) -> Option<Fit> {
        self.name.as_ref().map(|own| own.fit(name))
    }

    /// Whether the sheet has the kind of id that a file's name has.
    fn could_have_id_of(&self, row: &Row) -> bool {
        let ids = self.enrolled.id.as_ref().zip(row.uploader.as_ref());
        ids.is_some_and(|((system, _), uploader)| *system == uploader.system && uploader.name.is_some())
    }

    fn listed_number(&self) -> Option<&String> {
        self.numbers.iter().find(|number| number.chars().all(|c| c.is_ascii_digit()))
    }

    fn label(&self) -> String {
        self.enrolled.label()
    }

    fn has_number_of(&self, row: &Row) -> bool {
        self.numbers.contains(&row.typed_number)
    }
}

impl<'a> Class<'a> {
    fn new(students: &'a [Enrolled]) -> Self {
        let candidates: Vec<Candidate<'_>> = students.iter().map(Candidate::new).collect();
        Class {
            by_number: indexed(&candidates, |student| student.numbers.clone()),
            by_name: indexed(&candidates, |student| {
                student.name.as_ref().and_then(Name::key).map(<[_]>::to_vec)
            }),
            by_id: indexed(&candidates, |student| student.enrolled.id.clone()),
            systems: students.iter().filter_map(|student| Some(student.id.as_ref()?.0)).collect(),
            candidates,
        }
    }

    fn at<'s>(
        &'s self,
        indices: Option<&'s Vec<usize>>,
    ) -> impl Iterator<Item = &'s Candidate<'a>> + use<'s, 'a> {
        indices.into_iter().flatten().map(|&index| &self.candidates[index])
    }

    fn with_number_of<'s>(&'s self, row: &Row) -> impl Iterator<Item = &'s Candidate<'a>> + use<'s, 'a> {
        self.at(self.by_number.get(&row.typed_number))
    }

    fn called<'s>(&'s self, name: &Name) -> impl Iterator<Item = &'s Candidate<'a>> + use<'s, 'a> {
        self.at(name.key().and_then(|key| self.by_name.get(key)))
    }

    fn with_id_of<'s>(&'s self, row: &Row) -> impl Iterator<Item = &'s Candidate<'a>> + use<'s, 'a> {
        self.at(row
            .uploader
            .as_ref()
            .and_then(|uploader| self.by_id.get(&(uploader.system, uploader.id.clone()))))
    }
}

fn find<'a>(class: &'a Class<'a>, row: &Row) -> Found<'a> {
    let uploader_name = row.uploader_name();
    // The files of a group have the group's name and id, and that id may also be some student's.
    let is_plausible = |candidate: &Candidate<'_>| {
        uploader_name.as_ref().is_none_or(|name| candidate.could_be_called(name))
            || candidate.could_be_called(&row.typed_name)
            || candidate.has_number_of(row)
    };
    if let [found] = class.with_id_of(row).filter(|candidate| is_plausible(candidate)).collect::<Vec<_>>()[..]
    {
        return Ok((found, Evidence::UploaderId));
    }
    let is_listed_by_id = row
        .uploader
        .as_ref()
        .is_some_and(|uploader| uploader.name.is_some() && class.systems.contains(&uploader.system));
    let name = uploader_name.as_ref().unwrap_or(&row.typed_name);
    // Two tell that the name is ambiguous.
    let namesakes: Vec<_> = class.called(name).take(2).collect();
    if namesakes.is_empty()
        && let Some(owner) = class.with_number_of(row).find(|other| other.has_lost_name())
    {
        return Err(format!(
            "the number is that of {}, whose name is unreadable; use a fresh export",
            owner.label()
        ));
    }
    let by_number = |name: &Name| {
        // A similar name will do only if nobody has the very name.
        let fits = if namesakes.is_empty() { Candidate::could_be_called } else { Candidate::is_called };
        class.with_number_of(row).filter(|candidate| fits(candidate, name)).collect::<Vec<_>>()
    };
    if let Some([found]) = uploader_name.as_ref().map(by_number).as_deref() {
        check_best_fit(&class.candidates, found, row)?;
        return Ok((found, Evidence::UploaderNameAndNumber));
    }
    let number_owner = class.with_number_of(row).next();
    match (&namesakes[..], &by_number(&row.typed_name)[..]) {
        ([found], _) if uploader_name.is_some() && !is_listed_by_id => Ok((found, Evidence::UploaderName)),
        // A file's name may only look like Canvas's.
        (_, [found]) if uploader_name.is_none() || namesakes.is_empty() => {
            check_best_fit(&class.candidates, found, row)?;
            Ok((found, Evidence::TypedNameAndNumber))
        }
        _ if is_listed_by_id && let Some(owner) = class.with_id_of(row).next() => Err(format!(
            "the uploader's id has another name in the sheet, {}; use a fresh export",
            owner.label()
        )),
        // A student who has left the course must not get a namesake's row.
        _ if is_listed_by_id => {
            Err("no student has the uploader's id; the sheet may be another assignment's".to_owned())
        }
        ([found], _) if number_owner.is_none() => Ok((found, Evidence::TypedName)),
        ([_, _, ..], _) => Err("several students have this name".to_owned()),
        ([namesake], _) if let Some(owner) = number_owner => Err(format!(
            "the name and the number belong to different students: {} and {}",
            namesake.label(),
            owner.label()
        )),
        _ if let Some(owner) = number_owner => Err(mismatch(owner, "differs")),
        _ => Err(NO_MATCH.to_owned()),
    }
}

/// Guards against a mistyped number: the name must fit the number's owner better than it fits any classmate.
fn check_best_fit(candidates: &[Candidate<'_>], owner: &Candidate<'_>, row: &Row) -> Result<(), String> {
    let fits_anybody =
        |name: &Name| candidates.iter().any(|student| student.fit(name) > Some(Fit::Different));
    let uploader_name = row.uploader_name().filter(|name| owner.is_called(name) || fits_anybody(name));
    let name = uploader_name.as_ref().unwrap_or(&row.typed_name);
    let objection = match owner.fit(name) {
        None | Some(Fit::Equal) => return Ok(()),
        Some(Fit::Different) => "differs".to_owned(),
        // One system has written both names, so it would not add a word to only one.
        Some(Fit::Extended) if uploader_name.is_some() => "differs".to_owned(),
        Some(fit @ (Fit::Extended | Fit::Partial | Fit::Respelled)) => {
            let fits_too =
                |other: &Name| other.fit(name) >= fit || (fit < Fit::Respelled && other.shortens_to(name));
            let mut classmates = candidates.iter().filter(|other| other.enrolled.row != owner.enrolled.row);
            let Some(rival) = classmates.find(|other| other.name.as_ref().is_some_and(fits_too)) else {
                return Ok(());
            };
            format!("also fits {}", rival.label())
        }
    };
    Err(mismatch(owner, &objection))
}

fn mismatch(owner: &Candidate<'_>, objection: &str) -> String {
    format!("the number is that of {}, but the name {objection}; enter the total by hand", owner.label())
}

fn suggestion(class: &Class<'_>, row: &Row) -> String {
    const SUGGESTED_MAX: usize = 3;
    let name = row.uploader_name().unwrap_or_else(|| row.typed_name.clone());
    let similar =
        class.candidates.iter().filter(|other| other.name.is_some() && other.could_be_called(&name));
    let labels: Vec<String> = similar.take(SUGGESTED_MAX).map(Candidate::label).collect();
    if labels.is_empty() {
        String::new()
    } else {
        format!("; if it is {}, enter the total by hand", labels.join(" or "))
    }
}

/// Finds another student who has exactly the name that is typed into a student's file.
fn named_classmate<'a>(
    class: &'a Class<'a>,
    student: &Candidate<'_>,
    row: &Row,
) -> Option<&'a Candidate<'a>> {
    if student.is_called(&row.typed_name) {
        return None;
    }
    class.called(&row.typed_name).next()
}

/// Says why a file may not be the student's.
fn doubt(class: &Class<'_>, student: &Candidate<'_>, evidence: Evidence, row: &Row) -> Option<String> {
    if evidence != Evidence::UploaderId && student.could_have_id_of(row) {
        return Some(format!(
            "found only by number: {} has another id than the uploader. Is this the assignment's sheet?",
            student.label()
        ));
    }
    if student.has_number_of(row) {
        return None;
    }
    if let Some(owner) = class.with_number_of(row).next() {
        return Some(format!("the typed number is that of {}", owner.label()));
    }
    if let Some(owner) = named_classmate(class, student, row) {
        return Some(format!("the typed name is that of {}", owner.label()));
    }
    let listed = student.listed_number()?;
    if student.fit(&row.typed_name) == Some(Fit::Different) {
        return Some(format!("neither the typed name nor the number is that of {}", student.label()));
    }
    let is_by_name = matches!(evidence, Evidence::UploaderName | Evidence::TypedName);
    is_by_name.then(|| format!("found only by name: the number of {} is {listed}", student.label()))
}

/// A student who types another number gets another personal test.
fn other_test_number(student: &Candidate<'_>, row: &Row) -> Option<String> {
    let has_test = row.work.as_ref()?.marks.test.is_some();
    let listed = student.listed_number().filter(|_| has_test && !student.has_number_of(row))?;
    Some(format!("took the test under another number than the gradebook's {listed}"))
}
