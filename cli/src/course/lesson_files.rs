//! Finds the lessons in a course folder and names them.

use super::diagnostic::{Diagnostic, Severity};
use anyhow::{Context, Result, ensure};
use paxoscope::share::OWN;
use std::path::Path;
use walkdir::{DirEntry, WalkDir};

#[derive(Clone, Debug)]
pub struct LessonFile {
    /// The path, for messages.
    pub name: String,
    /// The name in URLs.
    pub slug: String,
    pub source: String,
}

pub fn is_markdown(path: &Path) -> bool {
    path.extension().is_some_and(|found| ["md", "markdown"].iter().any(|it| found.eq_ignore_ascii_case(it)))
}

/// Returns the name in URLs of a lesson file, which may be given without its extension.
pub fn slug_of(name: &str) -> String {
    let stem = name.rsplit_once('.').filter(|_| is_markdown(Path::new(name))).map_or(name, |(stem, _)| stem);
    let is_plain = stem.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c));
    if is_plain { stem.to_owned() } else { slug::slugify(stem) }
}

/// Editors' backups and the author's drafts start with one of these characters.
fn is_hidden(entry: &DirEntry) -> bool {
    entry.depth() > 0 && entry.file_name().to_string_lossy().starts_with(['.', '_', '#'])
}

/// Reads the lessons, sorted so that `week2.md` comes before `week10.md`.
pub fn read(folder: &Path, diagnostics: &mut Vec<Diagnostic>) -> Result<Vec<LessonFile>> {
    ensure!(folder.is_dir(), "{} is not a folder", folder.display());
    let entries = WalkDir::new(folder).max_depth(2).sort_by(|a, b| {
        alphanumeric_sort::compare_os_str(
            a.file_name().to_ascii_lowercase(),
            b.file_name().to_ascii_lowercase(),
        )
    });
    let mut files: Vec<LessonFile> = Vec::new();
    for entry in entries.into_iter().filter_entry(|entry| !is_hidden(entry)) {
        let entry = match entry {
            Err(error) if error.depth() > 0 => continue,
            entry => entry.with_context(|| format!("cannot read {}", folder.display()))?,
        };
        if !is_markdown(entry.path()) || entry.path().is_dir() {
            continue;
        }
        let name = entry.path().display().to_string();
        let mut report =
            |severity, message: String| diagnostics.push(Diagnostic::new(severity, &name, message));
        let slug = slug_of(&entry.file_name().to_string_lossy());
        let source = crate::files::read(entry.path());
        let has_front_matter =
            source.as_ref().is_ok_and(|it| it.trim_start_matches('\u{feff}').trim_start().starts_with("---"));
        match source {
            _ if !has_front_matter && (entry.depth() > 1 || slug.eq_ignore_ascii_case("readme")) => {}
            _ if entry.depth() > 1 => report(
                Severity::Warning,
                "Lessons in subfolders are not published. Move it up, or start the subfolder's name with _."
                    .to_owned(),
            ),
            Err(error) => report(Severity::Error, format!("{error:#}")),
            Ok(_) if slug.is_empty() || slug == OWN => {
                report(
                    Severity::Error,
                    format!("\"{slug}\" can't be the name of a lesson. Rename the file."),
                );
            }
            Ok(source) => match files.iter().find(|other| other.slug == slug) {
                Some(other) => report(
                    Severity::Error,
                    format!("{} also has the address #/lesson/{slug}. Rename one of them.", other.name),
                ),
                None => files.push(LessonFile { name, slug, source }),
            },
        }
    }
    Ok(files)
}
