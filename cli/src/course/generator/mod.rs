//! Reads the configuration of the tools that a folder of notes was written for: Jekyll, mdBook and Obsidian. Each can be
//! configured in any subfolder, and then has a say about the files below it.

pub mod config;
mod date;
mod jekyll;
mod mdbook;
mod obsidian;
mod pattern;

use super::boundary::Boundary;
use super::front_matter::FrontMatter;
use super::lesson_files::LessonFile;
use super::paths::{composed, is_markdown, join};
use anyhow::{Context, Result};
use jekyll::Jekyll;
use mdbook::Book;
use obsidian::Vault;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// What those tools would publish. Paths are relative to the course folder, and a folder's is empty or ends with a slash.
#[derive(Clone, Default)]
pub struct Generator {
    pub title: Option<String>,
    pub description: Option<String>,
    /// The folder of the notes.
    pub source: String,
    /// The path that the old site had on its host.
    pub base_url: String,
    has_subfolders: bool,
    sites: Vec<Jekyll>,
    books: Vec<Book>,
    vaults: Vec<Vault>,
}

const UNREADABLE: &str =
    "a configuration may keep files private, so nothing is published until it can be read";

/// The subfolder in which GitHub Pages looks for a repository's site.
const PAGES_FOLDER: &str = "docs/";

impl Generator {
    /// Fails if a configuration cannot be read, because it may keep files private.
    pub fn detect(
        course: &Path,
        paths: &[String],
        boundary: &Boundary,
        has_subfolders: bool,
    ) -> Result<Self> {
        let mut generator = Generator { has_subfolders, ..Generator::default() };
        let subfolders = paths.iter().flat_map(|path| path.match_indices('/').map(|(at, _)| &path[..=at]));
        // A folder sorts before those within it.
        let folders: BTreeSet<&str> = subfolders.filter(|_| has_subfolders).chain([""]).collect();
        generator.vaults.extend(Vault::around(course).context(UNREADABLE)?);
        for folder in folders {
            // Themes and installed packages have configurations of their own, which need not be valid.
            let is_private = !folder.is_empty()
                && (generator.hides(folder).is_some()
                    || generator.excludes(folder).is_some()
                    || boundary.withholds(folder.trim_end_matches('/')).is_some());
            if !is_private {
                generator.read_folder(course, folder).context(UNREADABLE)?;
            }
        }
        if has_subfolders {
            generator.describe_site(course);
        }
        Ok(generator)
    }

    fn read_folder(&mut self, course: &Path, folder: &str) -> Result<()> {
        self.sites.extend(Jekyll::read(course, folder)?);
        self.books.extend(Book::read(course, folder)?);
        self.vaults.extend(Vault::within(course, folder)?);
        Ok(())
    }

    /// Takes the title and the addresses from the configuration at the top.
    fn describe_site(&mut self, course: &Path) {
        if let Some(book) = self.books.iter().find(|book| book.folder.is_empty()) {
            self.title.clone_from(&book.title);
            self.description.clone_from(&book.description);
            self.source.clone_from(&book.source);
        } else if let Some(site) = self.main_site() {
            let Jekyll { title, description, base_url, .. } = site.clone();
            self.title = title;
            self.description = description;
            self.base_url = base_url;
        }
        if self.source.is_empty() && course.join("src/SUMMARY.md").is_file() {
            "src/".clone_into(&mut self.source);
        }
    }

    /// The Jekyll site that stands for the whole course folder.
    fn main_site(&self) -> Option<&Jekyll> {
        self.sites.iter().find(|site| ["", PAGES_FOLDER].contains(&&*site.folder))
    }

    /// Says which name in a path hides it by its first character, if one does.
    pub fn hides(&self, path: &str) -> Option<String> {
        let path = &composed(path);
        let mut end = 0;
        path.split_inclusive('/').find_map(|name| {
            end += name.len();
            let is_revealed = || self.has_subfolders && self.sites.iter().any(|site| site.reveals(path, end));
            // GitBook keeps the pictures of its pages here.
            let is_upload = name == ".gitbook/" && path[end..].starts_with("assets/") && !is_markdown(path);
            let is_hidden = name.starts_with(['_', '#', '.']) && !is_revealed() && !is_upload;
            is_hidden
                .then(|| format!("the name {} starts with \"{}\"", name.trim_end_matches('/'), &name[..1]))
        })
    }

    /// Says which configuration excludes a file or folder, if one does.
    pub fn excludes(&self, path: &str) -> Option<String> {
        let by_obsidian = self.vaults.iter().find_map(|vault| vault.excludes(path));
        by_obsidian.or_else(|| self.sites.iter().find_map(|site| site.excludes(&composed(path))))
    }

    /// Says why a tool would keep a note private although it is not excluded, if one would.
    pub fn withholds(&self, file: &LessonFile, front_matter: &FrontMatter) -> Option<String> {
        self.sites.iter().find_map(|site| site.withholds(file, front_matter))
    }

    /// Says why a tool would never look at a file, if one would not.
    pub fn omits(&self, LessonFile { path, source_info, .. }: &LessonFile) -> Option<String> {
        let opts_in = source_info.metadata.get("publish").is_some_and(|value| value == "true");
        if !opts_in && let Some(why) = self.vaults.iter().find_map(|vault| vault.omits(path)) {
            return Some(why);
        }
        if let Some(book) = self.book_of(path) {
            return book.omits(path);
        }
        let path = composed(path);
        // A site that is configured in docs/ stands for the repository around it.
        let is_around = |site: &&Jekyll| {
            let parent = site
                .folder
                .strip_suffix(PAGES_FOLDER)
                .filter(|parent| parent.is_empty() || parent.ends_with('/'));
            path.starts_with(parent.unwrap_or(&site.folder))
        };
        let site = self.sites.iter().rfind(is_around)?;
        let is_outside = self.has_subfolders && !path.starts_with(&site.source);
        is_outside.then(|| format!("it is outside {}, the source of the Jekyll site", site.source))
    }

    /// Whether Jekyll would evaluate the Liquid tags in a file, which it does even in code.
    pub fn uses_liquid(&self, path: &str) -> bool {
        self.sites.iter().any(|site| composed(path).starts_with(&site.source))
    }

    /// The prefix of the lines that a code block hides, by its language, if a file is part of an mdBook.
    pub fn hidden_lines(&self, path: &str) -> Option<&BTreeMap<String, String>> {
        self.book_of(path).map(|book| &book.hidden_lines)
    }

    fn book_of(&self, path: &str) -> Option<&Book> {
        let is_in =
            |book: &&Book| path.starts_with(&book.folder) && (self.has_subfolders || book.source.is_empty());
        self.books.iter().rfind(is_in)
    }
}

/// Follows a relative path from a folder to another. Returns `None` if it leaves the course folder.
fn subfolder(folder: &str, path: &str) -> Option<String> {
    join(folder, path).map(|joined| if joined.is_empty() { joined } else { joined + "/" })
}
