//! Decides which Markdown files of a course folder are lessons, and gives them names and an order.

use super::diagnostic::{Diagnostic, Severity};
use super::generator::Generator;
use super::paths::{folded, is_index, is_markdown, slug_of, split, stem};
use super::settings::{self, Settings};
use super::summary::{self, SummaryEntry};
use super::{dialects, directives};
use alphanumeric_sort::compare_str;
use paxoscope::lesson::{CourseFile, Manuscript, parse};
use paxoscope::share::OWN;
use std::cmp::Ordering;
use std::path::Path;

#[derive(Clone, Debug, Default)]
pub struct LessonFile {
    /// The path, for messages.
    pub name: String,
    /// The path in the course folder.
    pub path: String,
    /// The name in URLs.
    pub slug: String,
    pub source: String,
    pub manuscript: Manuscript,
    pub listing: CourseFile,
}

impl LessonFile {
    pub fn set_source(&mut self, source: String) {
        (self.manuscript, self.source) = (Manuscript::read(&source), source);
    }

    /// The entry of the front matter that keeps the file private, if any.
    fn privacy_flag(&self) -> Option<String> {
        const NO: [&str; 2] = ["false", "no"];
        const YES: [&str; 2] = ["true", "yes"];
        [("publish", NO), ("published", NO), ("draft", YES), ("private", YES)].into_iter().find_map(
            |(key, words)| {
                let value = self.manuscript.metadata.get(key)?;
                words.contains(&&*value.to_lowercase()).then(|| format!("{key}: {value}"))
            },
        )
    }

    /// Orders files by folder. A folder's front page comes first, and `week2.md` before `week10.md`.
    fn compare(&self, other: &Self) -> Ordering {
        let rank = |file: &Self| {
            let number = ["nav-order", "weight", "order"]
                .iter()
                .find_map(|key| file.manuscript.metadata.get(*key)?.parse().ok());
            let is_movable = file.manuscript.is_note || file.path.contains('/');
            (!(is_movable && is_index(&file.path)), number.filter(|_| is_movable).unwrap_or(i64::MAX))
        };
        let [a, b] = [self, other].map(|file| file.path.to_ascii_lowercase());
        compare_str(split(&a).0, split(&b).0)
            .then(rank(self).cmp(&rank(other)))
            .then_with(|| compare_str(&a, &b))
    }
}

struct Reader<'a> {
    folder: &'a Path,
    settings: &'a Settings,
    generator: &'a Generator,
    /// The table of contents, or nothing.
    summary: Vec<SummaryEntry>,
}

/// Reads the lessons among `paths` in their order, and names every Markdown file that is left out.
pub fn read(
    folder: &Path,
    paths: &[String],
    settings: &Settings,
    generator: &Generator,
    diagnostics: &mut Vec<Diagnostic>,
) -> Vec<LessonFile> {
    let summary_path = [&generator.source, summary::FILE].concat();
    let text = crate::files::read(&folder.join(&summary_path)).ok();
    let text = text
        .filter(|text| paths.contains(&summary_path) && Manuscript::read(text).is_note)
        .unwrap_or_default();
    let reader = Reader { folder, settings, generator, summary: summary::parse(&text, &generator.source) };
    for entry in
        reader.summary.iter().filter(|entry| paths.iter().all(|path| folded(path) != folded(&entry.path)))
    {
        let message = format!("There is no file {}. Correct or remove this entry.", entry.path);
        diagnostics.push(
            Diagnostic::new(Severity::Warning, &reader.name(&summary_path), message)
                .at_offset(&text, entry.offset),
        );
    }
    let mut files = Vec::new();
    for path in
        paths.iter().filter(|path| is_markdown(path) && (reader.summary.is_empty() || **path != summary_path))
    {
        match reader.file(path) {
            Ok(mut file) => {
                if file.manuscript.is_note || settings.has_subfolders() {
                    file.set_source(directives::expand(&file, generator, diagnostics));
                }
                if file.manuscript.is_note {
                    file.set_source(dialects::rewrite(&file.source, generator));
                }
                files.push(file);
            }
            Err(diagnostic) => diagnostics.push(diagnostic),
        }
    }
    let mut files = with_unique_slugs(files, diagnostics);
    let position = |file: &LessonFile| reader.entry(&file.path).map_or(usize::MAX, |entry| entry.offset);
    files.sort_by(|a, b| position(a).cmp(&position(b)).then_with(|| a.compare(b)));
    files
}

impl Reader<'_> {
    fn name(&self, path: &str) -> String {
        self.folder.join(path).display().to_string()
    }

    fn entry(&self, path: &str) -> Option<&SummaryEntry> {
        let path = folded(path);
        self.summary.iter().find(|entry| folded(&entry.path) == path)
    }

    /// Reads a file, or says why it is left out.
    fn file(&self, path: &str) -> Result<LessonFile, Diagnostic> {
        let name = self.name(path);
        let left_out =
            |severity, why: &str| Diagnostic::new(severity, &name, format!("Not published: {why}."));
        let is_hidden = |name: &&str| {
            name.starts_with(['_', '#']) && self.generator.collections.iter().all(|it| it != name)
        };
        if let Some(hidden) = path.split('/').find(is_hidden) {
            return Err(left_out(Severity::Note, &format!("the name {hidden} starts with {}", &hidden[..1])));
        }
        if path.contains('/') && !self.settings.has_subfolders() {
            let why = format!(
                "it is in a subfolder. Set subfolders = true in {}, or start the subfolder's name with _",
                settings::FILE
            );
            return Err(left_out(Severity::Warning, &why));
        }
        if let Some(config) = self.generator.excluded_by(path) {
            return Err(left_out(Severity::Note, &format!("{config} excludes it")));
        }
        let inner = path.strip_prefix(&self.generator.source).unwrap_or(path);
        let mut file = LessonFile {
            name: name.clone(),
            path: path.to_owned(),
            slug: slug_of(inner),
            listing: self.listing(path, inner),
            ..LessonFile::default()
        };
        let source = crate::files::read(&self.folder.join(path));
        file.set_source(source.as_ref().cloned().unwrap_or_default());
        let (is_note, is_listed) =
            (file.manuscript.is_note, self.entry(path).is_some() || self.settings.lists(&file));
        // Without `subfolders`, these keys have always been ignored in a lesson.
        if let Some(flag) = file.privacy_flag().filter(|_| is_note || self.settings.has_subfolders()) {
            return Err(left_out(Severity::Note, &format!("its front matter says {flag}")));
        }
        let is_drawing = file.manuscript.metadata.contains_key("excalidraw-plugin");
        let drawing =
            is_drawing.then(|| "it is a drawing. Export it as SVG, and show that in a note".to_owned());
        if let Some(why) = self.generator.withholds(path, &file.manuscript.metadata).or(drawing) {
            return Err(left_out(Severity::Note, &why));
        }
        if !is_listed
            && is_note
            && stem(path).eq_ignore_ascii_case("readme")
            && file.manuscript.metadata.is_empty()
        {
            return Err(left_out(
                Severity::Note,
                &format!(
                    "a README describes the folder. To publish it, add it to order in {}",
                    settings::FILE
                ),
            ));
        }
        if !is_listed && !self.summary.is_empty() && (is_note || path.contains('/')) {
            return Err(left_out(
                Severity::Warning,
                &format!("{} does not list it. Add it there, or start its name with _", summary::FILE),
            ));
        }
        source.map_err(|error| Diagnostic::new(Severity::Error, &name, format!("{error:#}")))?;
        // One unreadable note does not stop the others.
        match is_note.then(|| parse(&file.slug, &file.source).err()).flatten() {
            Some(error) => Err(left_out(Severity::Warning, &error.message).at(error.line, error.column)),
            None => Ok(file),
        }
    }

    /// Returns a file's default title and chapter. `inner` is its path within the folder of the notes.
    fn listing(&self, path: &str, inner: &str) -> CourseFile {
        let ((folder, file), entry) = (split(inner), self.entry(path));
        let name = if is_index(file) && !folder.is_empty() { split(folder).1 } else { stem(file) };
        let folders = || folder.split('/').map(heading).collect::<Vec<_>>().join(" › ");
        CourseFile {
            name: entry.map_or(name, |entry| &entry.title).to_owned(),
            chapter: entry
                .map(|entry| entry.chapter.clone())
                .filter(|it| !it.is_empty())
                .unwrap_or_else(folders),
            ..CourseFile::default()
        }
    }
}

/// Turns a folder's name, such as `_lecture_notes`, into a heading.
fn heading(folder: &str) -> String {
    let words = folder.replace('_', " ");
    let mut letters = words.trim().chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// Lessons at the top level keep their addresses. Any other file whose address is taken gets a number.
fn with_unique_slugs(mut files: Vec<LessonFile>, diagnostics: &mut Vec<Diagnostic>) -> Vec<LessonFile> {
    files.sort_by_key(|file| (file.path.contains('/'), file.manuscript.is_note));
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
        if file.manuscript.is_note || file.path.contains('/') {
            file.slug = (2..=u32::MAX)
                .map(|number| format!("{slug}-{number}"))
                .find(|it| owner(it).is_none())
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
