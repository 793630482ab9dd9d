//! Prepares the lessons of a course folder for the site, and gives them names and an order.

use super::diagnostic::{Diagnostic, Severity};
use super::paths::{folder_of, is_index};
use super::selection::Selection;
use super::signs::{self, Sign};
use super::{dialects, directives, hidden};
use alphanumeric_sort::compare_str;
use paxoscope::lesson::{CourseFile, LENGTH_MAX, SourceInfo, parse};
use paxoscope::share::OWN;
use std::cmp::Ordering;

#[derive(Clone, Debug, Default)]
pub struct LessonFile {
    /// The path, for messages.
    pub name: String,
    /// The path in the course folder.
    pub path: String,
    /// The name in URLs.
    pub slug: String,
    pub source: String,
    pub source_info: SourceInfo,
    pub listing: CourseFile,
    /// The pictures that a lecture's file contains. `source` has their names instead.
    pub pictures: paxoscope::lesson::pictures::Pictures,
    pub signs: Vec<Sign>,
    /// Whether `course.toml` says that it is published despite any signs.
    pub is_declared_public: bool,
}

impl LessonFile {
    pub fn set_source(&mut self, source: String) {
        (self.source_info, self.source) = (SourceInfo::read(&source), source);
    }

    /// The file's address on the site.
    pub fn address(&self) -> String {
        format!("#/{}/{}", if self.source_info.is_lecture { "lecture" } else { "lesson" }, self.slug)
    }

    /// Orders files by folder. A folder's front page comes first, and `week2.md` before `week10.md`.
    fn compare(&self, other: &Self) -> Ordering {
        let rank = |file: &Self| {
            let number = ["nav-order", "weight", "order"]
                .iter()
                .find_map(|key| file.source_info.metadata.get(*key)?.parse().ok());
            let is_movable = file.source_info.is_note || file.path.contains('/');
            (!(is_movable && is_index(&file.path)), number.filter(|_| is_movable).unwrap_or(i64::MAX))
        };
        let [a, b] = [self, other].map(|file| file.path.to_ascii_lowercase());
        compare_str(folder_of(&a), folder_of(&b))
            .then(rank(self).cmp(&rank(other)))
            .then_with(|| compare_str(&a, &b))
    }
}

/// Reads the lessons among `paths` in their order, and names every Markdown file that is left out.
pub fn read(
    selection: &Selection<'_>,
    paths: &[String],
    diagnostics: &mut Vec<Diagnostic>,
) -> Vec<LessonFile> {
    let mut files = Vec::new();
    for path in paths.iter().filter(|path| selection.is_candidate(path)) {
        match selection.file(path, diagnostics).and_then(|file| prepared(file, selection, diagnostics)) {
            Ok(file) => files.push(file),
            Err(diagnostic) => diagnostics.push(diagnostic),
        }
    }
    let mut files = with_unique_slugs(files, diagnostics);
    let position = |file: &LessonFile| selection.entry(&file.path).map_or(usize::MAX, |entry| entry.offset);
    files.sort_by(|a, b| position(a).cmp(&position(b)).then_with(|| a.compare(b)));
    files
}

/// Removes a file's hidden text, and turns the syntax of other tools into ours. Fails for a note that does not open.
fn prepared(
    mut file: LessonFile,
    selection: &Selection<'_>,
    diagnostics: &mut Vec<Diagnostic>,
) -> Result<LessonFile, Diagnostic> {
    let is_note = file.source_info.is_note;
    let generator = selection.generator;
    // One unreadable note does not stop the others.
    let ensure_opens =
        |file: &LessonFile| match (is_note && !file.source_info.is_lecture)
            .then(|| parse(&file.slug, &file.source))
        {
            Some(Err(error)) => Err(Diagnostic::left_out(Severity::Warning, &file.name, &error.message)
                .at(error.line, error.column)),
            _ => Ok(()),
        };
    if file.source.len() > LENGTH_MAX {
        // The parser refuses it, so no time is spent on it.
        return ensure_opens(&file).map(|()| file);
    }
    let (front_matter, body) = SourceInfo::split(&file.source);
    file.source = front_matter + &body;
    file.signs.extend(signs::conditional_comments(&file.source));
    // The comments of a slide show that it is one, but a note within a comment is no sign.
    let slide_notes = signs::speaker_notes(&file);
    hidden::remove(&mut file, generator, diagnostics);
    let lines: Vec<&str> = file.source.lines().collect();
    let remains = |sign: &Sign| lines.get(sign.line - 1).is_some_and(|line| line.contains(':'));
    file.signs.extend(slide_notes.into_iter().filter(remains));
    directives::expand(&mut file, generator, diagnostics);
    file.signs.sort();
    file.signs.dedup_by_key(|sign| sign.line);
    if is_note {
        let (front_matter, body) = SourceInfo::split(&file.source);
        file.set_source(front_matter + &dialects::rewrite(&body));
    }
    ensure_opens(&file).map(|()| file)
}

/// Lessons at the top level keep their addresses. Any other file whose address is taken gets a number.
fn with_unique_slugs(mut files: Vec<LessonFile>, diagnostics: &mut Vec<Diagnostic>) -> Vec<LessonFile> {
    files.sort_by_key(|file| (file.path.contains('/'), file.source_info.is_note));
    let mut kept: Vec<LessonFile> = Vec::new();
    for mut file in files {
        let slug = file.slug.clone();
        let owner = |slug: &str| kept.iter().find(|other| other.slug == slug);
        let problem = match owner(&slug) {
            Some(other) => {
                format!("{} also has the address #/lesson/{slug}. Rename one of them.", other.name)
            }
            None if slug.is_empty() || slug == OWN => {
                format!("\"{slug}\" can't be the name of a lesson. Rename the file.")
            }
            None => {
                kept.push(file);
                continue;
            }
        };
        if file.source_info.is_note || file.path.contains('/') {
            file.slug = (2..=u32::MAX)
                .map(|number| format!("{slug}-{number}"))
                .find(|numbered| owner(numbered).is_none())
                .expect("a free number");
            let message = format!("{problem} Until then, this one is at #/lesson/{}.", file.slug);
            diagnostics.push(Diagnostic::new(Severity::Warning, &file.name, message));
            kept.push(file);
        } else {
            diagnostics.push(Diagnostic::new(Severity::Error, &file.name, problem));
        }
    }
    kept
}
