//! Course folders: Markdown lessons, their pictures, the lab's starting code and `course.toml`.
//! docs/reference/courses.md describes them.

mod boundary;
mod diagnostic;
mod dialects;
mod directives;
mod front_matter;
mod generator;
mod hidden;
mod inventory;
mod lab;
mod lesson_files;
mod lookup;
mod paths;
mod pictures;
mod preview;
mod privacy;
mod references;
mod selection;
mod settings;
mod signs;
mod summary;
mod template;
mod weights;

pub use diagnostic::suggestion;
pub use paths::slug_of;
pub use preview::preview;
pub use settings::{FILE as SETTINGS_FILE, LEARN_PAXOS};
pub use template::create;
pub use weights::Weights;

use anyhow::{Result, ensure};
use app::lecture::LectureChecker;
use boundary::Boundary;
use diagnostic::{Diagnostic, Severity};
use generator::Generator;
use lesson_files::LessonFile;
use lookup::Lookup;
use paxoscope::lesson::public::{SpeakerNotes, has_speaker_notes};
use paxoscope::lesson::{self, CourseFile, SourceInfo, Syllabus};
use paxoscope::share::public_source;
use paxoscope_site::Site;
use privacy::Privacy;
use references::Resolver;
use selection::Selection;
use settings::Settings;
use signs::Configuration;
use std::collections::BTreeMap;
use std::path::Path;

/// The contents of a course folder.
#[derive(Clone, Default)]
pub struct CourseFolder {
    /// The lessons and lectures, in the order that the folder gives them.
    pub files: Vec<LessonFile>,
    pub diagnostics: Vec<Diagnostic>,
    /// `None` if `course.toml` sets none.
    pub weights: Option<Weights>,
    /// The lessons that count towards a grade, if `course.toml` names them.
    pub graded: Option<Vec<String>>,
    /// The course as the page needs it, but without the sources and diagnostics above.
    syllabus: Syllabus,
    /// The pictures that lessons show, by their name on the site.
    pictures: BTreeMap<String, Vec<u8>>,
    /// All files in the folder.
    paths: Vec<String>,
    privacy: Privacy,
    /// Those of other generators.
    configurations: Vec<Configuration>,
    /// What students get.
    speaker_notes: SpeakerNotes,
    /// Whether `course.toml` has a mistake that may concern what is private.
    has_doubtful_settings: bool,
}

/// Whom an edition of a course is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    /// They also get the speaker notes, and the files with signs.
    Lecturer,
    Students,
}

impl CourseFolder {
    /// Reads a folder and resolves its settings, links and pictures. The lessons are not played.
    pub fn read(folder: &Path) -> Result<Self> {
        let mut course = CourseFolder::list(folder)?;
        course.resolve_references(folder);
        Ok(course)
    }

    fn list(folder: &Path) -> Result<Self> {
        let mut diagnostics = Vec::new();
        let paths = paths::list(folder, &mut diagnostics)?;
        let settings = Settings::read(folder, &mut diagnostics)?;
        settings.check_names(&paths, &mut diagnostics);
        let has_doubtful_settings =
            diagnostics.iter().any(|diagnostic| diagnostic.severity == Severity::Error);
        let boundary = Boundary::new(folder)?;
        let generator = Generator::detect(folder, &paths, &boundary, settings.has_subfolders())?;
        let privacy = Privacy { boundary, generator, listed: settings.private_names() };
        let selection = Selection::new(folder, &paths, &settings, &privacy, &mut diagnostics)?;
        let files = lesson_files::read(&selection, &paths, &mut diagnostics);
        ensure!(
            settings.exists() || !files.is_empty(),
            "{0} has no {1} and no lessons; create them with `paxoscope new {0}`",
            folder.display(),
            settings::FILE
        );
        let mut syllabus = settings.syllabus(&files, &mut diagnostics);
        syllabus.lab = lab::read(folder, &privacy, &mut diagnostics);
        Ok(CourseFolder {
            configurations: signs::configurations(folder, &files),
            speaker_notes: settings.speaker_notes(),
            has_doubtful_settings,
            files,
            diagnostics,
            weights: settings.weights(),
            graded: settings.graded(),
            syllabus,
            pictures: BTreeMap::new(),
            paths,
            privacy,
        })
    }

    fn resolve_references(&mut self, folder: &Path) {
        let lookup = Lookup::new(&self.paths, &self.files, &self.privacy);
        let mut resolver = Resolver::new(folder, &self.files, lookup, &self.privacy);
        let mut listings = BTreeMap::new();
        for file in &self.files {
            let listing = CourseFile { destinations: resolver.resolve(file), ..file.listing.clone() };
            listings.insert(file.slug.clone(), listing);
        }
        let Resolver { diagnostics, addresses, pictures, .. } = resolver;
        self.diagnostics.extend(diagnostics);
        self.syllabus.files = listings;
        self.syllabus.addresses = addresses;
        self.pictures = pictures;
    }

    /// Plays every lesson and lecture, and adds their errors and warnings. Returns the slugs of the lessons that fail.
    pub fn play(&mut self) -> Vec<String> {
        let mut failed = Vec::new();
        for LessonFile { name, slug, source, .. } in
            self.files.iter().filter(|file| !file.source_info.is_lecture)
        {
            let errors = lesson::parse(slug, source).map_or_else(
                |error| vec![error],
                |parsed| {
                    let (_, failures) = lesson::examine(&parsed);
                    failures
                },
            );
            if !errors.is_empty() {
                failed.push(slug.clone());
            }
            self.diagnostics.extend(diagnostics_of(name, source, errors));
        }
        self.check_lectures();
        failed
    }

    /// Plays every lecture and adds its errors. Returns a line about each of the others.
    pub fn check_lectures(&mut self) -> Vec<String> {
        let mut checker = None;
        let mut lines = Vec::new();
        for file in self.files.iter().filter(|file| file.source_info.is_lecture) {
            let checker = checker.get_or_insert_with(|| LectureChecker::new(Some(self.syllabus())));
            let result = checker.check(&file.source);
            lines.extend(result.iter().map(|length| format!("{}: {length}\n", file.name)));
            self.diagnostics.extend(diagnostics_of(
                &file.name,
                &file.source,
                result.err().unwrap_or_default(),
            ));
        }
        lines
    }

    /// Returns the course without what this audience must not see. A picture goes with the text that shows it.
    pub fn edition(&self, folder: &Path, audience: Audience) -> Self {
        let is_for_students = audience == Audience::Students;
        let notes = if is_for_students { self.speaker_notes } else { SpeakerNotes::Included };
        let mut edition = self.clone();
        if is_for_students {
            let is_withheld = |file: &mut LessonFile| self.has_doubtful_settings || self.is_undecided(file);
            for file in edition.files.extract_if(.., is_withheld) {
                edition.syllabus.order.retain(|slug| *slug != file.slug);
            }
            // Warnings name private files.
            edition.syllabus.diagnostics.clear();
        }
        for file in &mut edition.files {
            file.listing.lacks_notes = notes == SpeakerNotes::Omitted && has_speaker_notes(&file.source);
            // The other front matter stays known, because links may use a file's aliases.
            file.source = pictures::without_embedded_metadata(&public_source(&file.source, notes));
            file.source_info.references = SourceInfo::read(&file.source).references;
        }
        edition.resolve_references(folder);
        edition.diagnostics.clone_from(&self.diagnostics);
        edition
    }

    pub fn error_count(&self) -> usize {
        self.diagnostics.iter().filter(|diagnostic| diagnostic.severity == Severity::Error).count()
    }

    /// The course as the page receives it. Call this on an [edition](Self::edition).
    pub fn syllabus(&self) -> Syllabus {
        let mut syllabus = self.syllabus.clone();
        syllabus.sources = self.files.iter().map(|file| (file.slug.clone(), file.source.clone())).collect();
        let is_lecture = |slug: &mut String| {
            self.files.iter().any(|file| file.slug == *slug && file.source_info.is_lecture)
        };
        let lectures = syllabus.order.extract_if(.., is_lecture);
        syllabus.lectures = lectures.filter_map(|slug| syllabus.sources.remove_entry(&slug)).collect();
        syllabus
    }

    /// Turns the page into this course's site.
    pub fn add_to(&self, page: Site) -> Result<Site> {
        let pictures = self.pictures.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice()));
        page.with_course(&serde_json::to_value(self.syllabus())?, pictures)
    }
}

/// Returns a file's warnings, and then these errors.
fn diagnostics_of(name: &str, source: &str, errors: Vec<lesson::LessonError>) -> Vec<Diagnostic> {
    let with = |severity| {
        move |found: lesson::LessonError| {
            Diagnostic::new(severity, name, found.message).at(found.line, found.column)
        }
    };
    let warnings = lesson::warnings(source).into_iter().map(with(Severity::Warning));
    warnings.chain(errors.into_iter().map(with(Severity::Error))).collect()
}

#[cfg(test)]
mod notes_tests;
#[cfg(test)]
mod privacy_tests;
#[cfg(test)]
mod tests;
