//! Paths within a course folder. They are relative to it, and have forward slashes.

use super::diagnostic::{Diagnostic, Severity};
use anyhow::{Context, Result, ensure};
use paxoscope_site::built_files;
use std::collections::BTreeSet;
use std::path::Path;
use unicode_normalization::UnicodeNormalization;
use walkdir::{DirEntry, WalkDir};

/// Lists the files in a folder, except those of other tools and of a site that `dist` has written there. A link to a folder
/// counts as a file.
pub fn list(folder: &Path, diagnostics: &mut Vec<Diagnostic>) -> Result<Vec<String>> {
    ensure!(folder.is_dir(), "{} is not a folder", folder.display());
    let is_ours = |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        let is_hidden = name.starts_with('.') && name != ".gitbook";
        entry.depth() == 0 || !(is_hidden || ["node_modules", "_site"].contains(&&*name))
    };
    let mut paths = Vec::new();
    let mut built = BTreeSet::new();
    for entry in WalkDir::new(folder).sort_by_file_name().into_iter().filter_entry(is_ours) {
        let entry = match entry {
            Err(error) if error.depth() > 0 => {
                let name = error.path().unwrap_or(folder).display().to_string();
                let cause = error.io_error().map_or_default(ToString::to_string);
                let message = format!("This folder cannot be read, so its lessons are missing: {cause}.");
                diagnostics.push(Diagnostic::new(Severity::Warning, &name, message));
                continue;
            }
            entry => entry.with_context(|| format!("cannot read {}", folder.display()))?,
        };
        let path = with_slashes(entry.path().strip_prefix(folder)?);
        if entry.file_type().is_dir() {
            built.extend(built_files(entry.path()).iter().filter_map(|name| join(&path, name)));
        } else if entry.depth() > 0 && !built.contains(&path) {
            paths.push(path);
        }
    }
    Ok(paths)
}

pub fn with_slashes(path: &Path) -> String {
    path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
}

/// Writes an accented letter as one character (NFC). macOS often stores it as two in a file's name, and editors as one.
pub fn composed(text: &str) -> String {
    text.nfc().collect()
}

/// Splits a path into its folder, which may be empty, and its file name.
pub fn split(path: &str) -> (&str, &str) {
    path.rsplit_once('/').unwrap_or(("", path))
}

/// The folder of a path, which may be empty.
pub fn folder_of(path: &str) -> &str {
    let (folder, _) = split(path);
    folder
}

/// The last name in a path.
pub fn file_name_of(path: &str) -> &str {
    let (_, name) = split(path);
    name
}

/// The extension in lower case, or an empty string.
pub fn extension(path: &str) -> String {
    Path::new(path).extension().unwrap_or_default().to_string_lossy().to_lowercase()
}

pub fn is_markdown(path: &str) -> bool {
    ["md", "markdown"].contains(&&*extension(path))
}

/// Removes the extension of a Markdown file or a web page.
pub fn stem(path: &str) -> &str {
    let is_page = is_markdown(path) || ["html", "htm"].contains(&&*extension(path));
    path.rsplit_once('.').filter(|_| is_page).map_or(path, |(stem, _)| stem)
}

/// Whether a file is its folder's front page.
pub fn is_index(path: &str) -> bool {
    ["readme", "index"].contains(&&*stem(file_name_of(path)).to_lowercase())
}

/// Follows a relative path from a folder. Returns `None` if it leaves the course folder.
pub fn join(folder: &str, path: &str) -> Option<String> {
    let mut names = Vec::new();
    for name in folder.split('/').chain(path.split(['/', '\\'])) {
        match name {
            "" | "." => {}
            ".." => _ = names.pop()?,
            name => names.push(name),
        }
    }
    Some(names.join("/"))
}

/// Whether a name in `course.toml` means this file or one of its folders. A note's extension may be left out.
pub fn covers(name: &str, path: &str) -> bool {
    let Some(name) = join("", name.trim()).filter(|_| !name.trim().is_empty()) else { return false };
    let [name, path] = [&*name, path].map(folded);
    name.is_empty() || name == path || name == stem(&path) || path.starts_with(&format!("{name}/"))
}

/// Makes paths equal that are the same file on Windows or macOS.
pub fn folded(path: &str) -> String {
    path.nfc().flat_map(char::to_lowercase).collect()
}

/// Returns the name in URLs of a lesson file, which may be given without its extension. Routes are read in lower case.
pub fn slug_of(path: &str) -> String {
    let (folder, _) = split(path);
    let path = if is_index(path) && !folder.is_empty() { folder } else { stem(path) };
    let is_plain = path.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c));
    if is_plain && folder.is_empty() { path.to_ascii_lowercase() } else { slug::slugify(path) }
}
