//! Decides which Markdown files of a course folder are published. In doubt a file is left out, and the reason is given.
//!
//! `privacy.rs` judges a file's path, with the help of other tools' configurations. This module adds what the text says.
//! `hidden/` then removes the text that those tools would not show.

use super::diagnostic::{Diagnostic, Severity};
use super::front_matter::FrontMatter;
use super::generator::Generator;
use super::lesson_files::LessonFile;
use super::paths::{file_name_of, folded, is_index, is_markdown, slug_of, split, stem};
use super::privacy::{Privacy, private_target};
use super::settings::{self, Settings};
use super::signs;
use super::summary::{self, SummaryEntry};
use anyhow::{Context, Result};
use paxoscope::lesson::is_lecture;
use paxoscope::lesson::pictures::{Pictures, unbundle};
use paxoscope::lesson::{CourseFile, SourceInfo};
use paxoscope::share::{decode_text, peek_text};
use std::io::ErrorKind;
use std::path::Path;

pub struct Selection<'a> {
    folder: &'a Path,
    pub settings: &'a Settings,
    pub generator: &'a Generator,
    privacy: &'a Privacy,
    summary_path: String,
    /// The table of contents, or nothing.
    summary: Vec<SummaryEntry>,
}

/// Why a file is left out.
enum Reason {
    /// The author has asked for it.
    Intended(String),
    /// The author may not expect it.
    Doubtful(String),
}

impl<'a> Selection<'a> {
    /// Fails if there is a table of contents that cannot be read.
    pub fn new(
        folder: &'a Path,
        paths: &[String],
        settings: &'a Settings,
        privacy: &'a Privacy,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Result<Self> {
        let generator = &privacy.generator;
        let summary_path = [&generator.source, summary::FILE].concat();
        let text = paths.contains(&summary_path).then(|| crate::files::read(&folder.join(&summary_path)));
        let text = text.transpose().context("the table of contents says which notes are published")?;
        let text = text.filter(|text| SourceInfo::read(text).is_note).unwrap_or_default();
        let summary = summary::parse(&text, &generator.source);
        let selection = Selection { folder, settings, generator, privacy, summary_path, summary };
        let is_missing = |entry: &&SummaryEntry| paths.iter().all(|path| folded(path) != folded(&entry.path));
        for entry in selection.summary.iter().filter(is_missing) {
            let message = format!("There is no file {}. Correct or remove this entry.", entry.path);
            let name = selection.name(&selection.summary_path);
            diagnostics
                .push(Diagnostic::new(Severity::Warning, &name, message).at_offset(&text, entry.offset));
        }
        for path in paths.iter().filter(|path| folder.join(path).is_dir()) {
            let why = "it is a symbolic link to a folder";
            diagnostics.push(Diagnostic::left_out(Severity::Note, &selection.name(path), why));
        }
        Ok(selection)
    }

    /// Whether a file could be a lesson.
    pub fn is_candidate(&self, path: &str) -> bool {
        is_markdown(path) && (self.summary.is_empty() || path != self.summary_path)
    }

    /// A file's entry in the table of contents.
    pub fn entry(&self, path: &str) -> Option<&SummaryEntry> {
        let path = folded(path);
        self.summary.iter().find(|entry| folded(&entry.path) == path)
    }

    fn name(&self, path: &str) -> String {
        self.folder.join(path).display().to_string()
    }

    /// Reads a file, or says why it is left out.
    pub fn file(&self, path: &str, diagnostics: &mut Vec<Diagnostic>) -> Result<LessonFile, Diagnostic> {
        let name = self.name(path);
        let left_out = |reason| match reason {
            Reason::Intended(why) => Diagnostic::left_out(Severity::Note, &name, &why),
            Reason::Doubtful(why) => Diagnostic::left_out(Severity::Warning, &name, &why),
        };
        self.check_path(path).map_err(left_out)?;
        let bytes = crate::files::read_bytes(&self.folder.join(path))
            .map_err(|error| left_out(Reason::Doubtful(format!("{error:#}"))))?;
        // Even in another encoding, a file shows whether it is private, and whether it is a note.
        let decoded = decode_text(&bytes);
        let source = peek_text(&bytes);
        let (source, pictures) =
            if is_lecture(&source) { unbundle(&source) } else { (source, Pictures::new()) };
        let front_matter = FrontMatter::read(&source);
        let inner = path.strip_prefix(&self.generator.source).unwrap_or(path);
        let mut file = LessonFile {
            name: name.clone(),
            path: path.to_owned(),
            slug: slug_of(inner),
            listing: self.listing(path, inner),
            pictures,
            signs: signs::unknown_keys(&source),
            is_declared_public: self.settings.declares_public(path),
            ..LessonFile::default()
        };
        file.set_source(source);
        let salvaged = front_matter.salvage(&file.source);
        file.source_info.is_note |= salvaged.is_some();
        self.check_front_matter(&file, &front_matter).map_err(left_out)?;
        self.check_listed(&file).map_err(left_out)?;
        diagnostics.extend(self.check_link_target(&file, &front_matter).map_err(left_out)?);
        match decoded {
            Err(error) if file.source_info.is_note => {
                return Err(left_out(Reason::Doubtful(error.to_string())));
            }
            Err(error) => {
                return Err(Diagnostic::new(Severity::Error, &name, format!("cannot read {name}: {error}")));
            }
            Ok(_) => {}
        }
        if let Some((source, error)) = salvaged {
            file.set_source(source);
            diagnostics.extend(error.map(|error| {
                let cause = error.message.trim_end_matches('.');
                let message = format!("{cause}. The file has no script, so it is published as a plain note.");
                Diagnostic::new(Severity::Warning, &name, message).at(error.line, error.column)
            }));
        }
        Ok(file)
    }

    fn check_path(&self, path: &str) -> Result<(), Reason> {
        if let Some(why) = self.privacy.withholds(path) {
            return Err(Reason::Intended(why));
        }
        if path.contains('/') && !self.settings.has_subfolders() {
            return Err(Reason::Doubtful(format!(
                "it is in a subfolder. Set subfolders = true in {}, or start the subfolder's name with _",
                settings::FILE
            )));
        }
        // Reading a pipe would never end.
        match self.folder.join(path).metadata() {
            Ok(metadata) if metadata.is_file() => Ok(()),
            Err(error) if error.kind() != ErrorKind::NotFound => {
                Err(Reason::Doubtful(format!("it cannot be read: {error}")))
            }
            _ => Err(Reason::Doubtful("it is not a file, or is a link to nothing".to_owned())),
        }
    }

    fn check_front_matter(&self, file: &LessonFile, front_matter: &FrontMatter) -> Result<(), Reason> {
        if file.source_info.metadata.contains_key("excalidraw-plugin") {
            return Err(Reason::Intended(
                "it is a drawing. Export it as SVG, and show that in a note".to_owned(),
            ));
        }
        let flag = front_matter.privacy_flag(&file.source, &file.source_info);
        let flagged = flag.map(|flag| format!("its front matter says {flag}"));
        let why = flagged.or_else(|| self.generator.withholds(file, front_matter));
        why.map_or(Ok(()), |why| Err(Reason::Intended(why)))
    }

    /// A symbolic link must not publish a file that is private under its own name. A link is also the usual way to bring in a
    /// file that is merely unlisted, such as a README, so that gets only a warning.
    fn check_link_target(
        &self,
        link: &LessonFile,
        front_matter: &FrontMatter,
    ) -> Result<Option<Diagnostic>, Reason> {
        let Some(path) = self.privacy.boundary.link_target(&link.path) else { return Ok(None) };
        let target = LessonFile { slug: slug_of(&path), path, ..link.clone() };
        if let Some(why) = self.generator.withholds(&target, front_matter) {
            return Err(Reason::Doubtful(private_target(&target.path, &why)));
        }
        let is_left_out = self.check_path(&target.path).is_err() || self.check_listed(&target).is_err();
        let message =
            format!("This symbolic link publishes the text of {}, which is otherwise left out.", target.path);
        Ok(is_left_out.then(|| Diagnostic::new(Severity::Warning, &link.name, message)))
    }

    /// Checks the files that are published only if a list names them.
    fn check_listed(&self, file: &LessonFile) -> Result<(), Reason> {
        let LessonFile { path, source_info, .. } = file;
        if self.entry(path).is_some() || self.settings.lists(file) {
            return Ok(());
        }
        let remedy = format!("To publish it, add it to order in {}", settings::FILE);
        if source_info.is_note && stem(path).eq_ignore_ascii_case("readme") && source_info.metadata.is_empty()
        {
            return Err(Reason::Intended(format!("a README describes the folder. {remedy}")));
        }
        if !self.summary.is_empty() && (source_info.is_note || path.contains('/')) {
            let why = format!("{} does not list it. Add it there, or start its name with _", summary::FILE);
            return Err(Reason::Doubtful(why));
        }
        match self.generator.omits(file) {
            Some(why) if source_info.is_note && !self.settings.lists_folder_of(file) => {
                Err(Reason::Doubtful(format!("{why}. {remedy}")))
            }
            _ => Ok(()),
        }
    }

    /// Returns a file's default title and chapter. `inner` is its path within the folder of the notes.
    fn listing(&self, path: &str, inner: &str) -> CourseFile {
        let (folder, file) = split(inner);
        let entry = self.entry(path);
        let name = if is_index(file) && !folder.is_empty() { file_name_of(folder) } else { stem(file) };
        let folders = || folder.split('/').map(heading).collect::<Vec<_>>().join(" › ");
        CourseFile {
            name: entry.map_or(name, |entry| &entry.title).to_owned(),
            chapter: entry
                .map(|entry| entry.chapter.clone())
                .filter(|chapter| !chapter.is_empty())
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
