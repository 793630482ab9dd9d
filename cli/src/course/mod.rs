//! Course folders: Markdown lessons, their pictures, the lab's starting code and `course.toml`. docs/writing-lessons.md describes them.

mod diagnostic;
mod lab;
mod lesson_files;
mod preview;
mod references;
mod settings;
mod template;

pub use preview::preview;
pub use template::create;

use anyhow::{Result, ensure};
use diagnostic::{Diagnostic, Severity};
use lesson_files::LessonFile;
use paxoscope::lesson::{self, Syllabus};
use paxoscope_site::Site;
use references::Resolver;
use settings::Settings;
use std::collections::BTreeMap;
use std::path::Path;

/// The contents of a course folder.
#[derive(Clone, Default)]
pub struct CourseFolder {
    /// The lessons, sorted by file name.
    pub files: Vec<LessonFile>,
    pub diagnostics: Vec<Diagnostic>,
    /// The course as the page needs it, but without the sources and diagnostics above.
    syllabus: Syllabus,
    /// The pictures that lessons show, by their name on the site.
    pictures: BTreeMap<String, Vec<u8>>,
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
        let files = lesson_files::read(folder, &mut diagnostics)?;
        let settings = Settings::read(folder)?;
        ensure!(
            settings.exists() || !files.is_empty(),
            "{0} has no {1} and no lessons; create them with `paxoscope new {0}`",
            folder.display(),
            settings::FILE
        );
        let slugs: Vec<&str> = files.iter().map(|file| file.slug.as_str()).collect();
        let mut syllabus = settings.syllabus(&slugs, &mut diagnostics);
        syllabus.lab = lab::read(folder, &mut diagnostics);
        Ok(CourseFolder { files, diagnostics, syllabus, pictures: BTreeMap::new() })
    }

    fn resolve_references(&mut self, folder: &Path) {
        let mut resolver = Resolver::new(folder, &self.files);
        for file in &self.files {
            self.diagnostics.extend(resolver.resolve(file));
        }
        (self.syllabus.addresses, self.pictures) = (resolver.addresses, resolver.pictures);
    }

    /// Plays every lesson and adds its errors and warnings. Returns the slugs of the lessons that fail.
    pub fn play(&mut self) -> Vec<String> {
        let mut failed = Vec::new();
        for LessonFile { name, slug, source } in &self.files {
            let errors =
                lesson::parse(slug, source).map_or_else(|error| vec![error], |it| lesson::examine(&it).1);
            if !errors.is_empty() {
                failed.push(slug.clone());
            }
            for (severity, found) in
                [(Severity::Warning, lesson::warnings(source)), (Severity::Error, errors)]
            {
                let diagnostic = |it: lesson::LessonError| {
                    Diagnostic::new(severity, name, it.message).at(it.line, it.column)
                };
                self.diagnostics.extend(found.into_iter().map(diagnostic));
            }
        }
        failed
    }

    pub fn error_count(&self) -> usize {
        self.diagnostics.iter().filter(|it| it.severity == Severity::Error).count()
    }

    /// The course as the page receives it.
    pub fn syllabus(&self) -> Syllabus {
        let mut syllabus = self.syllabus.clone();
        syllabus.sources = self.files.iter().map(|file| (file.slug.clone(), file.source.clone())).collect();
        syllabus
    }

    /// Turns the page into this course's site.
    pub fn add_to(&self, page: Site) -> Result<Site> {
        let pictures = self.pictures.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice()));
        page.with_course(&serde_json::to_value(self.syllabus())?, pictures)
    }
}

#[cfg(test)]
mod tests;
