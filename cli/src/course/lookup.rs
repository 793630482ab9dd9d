//! Finds the file that a link means, by the rules of Markdown, Jekyll, mdBook and Obsidian.

use super::lesson_files::LessonFile;
use super::paths::{folded, folder_of, is_index, is_markdown, join, stem};
use super::privacy::Privacy;
use std::collections::{BTreeMap, BTreeSet};

pub struct Lookup<'a> {
    privacy: &'a Privacy,
    /// Each name by which a file is known, folded, with its path. A file's own path comes before any other name.
    names: Vec<(String, &'a str)>,
    /// The folder in which Jekyll serves each note that has a permalink, by the note's path.
    served_in: BTreeMap<&'a str, &'a str>,
    /// The subfolders that have notes but publish none. Their other files probably belong to those notes.
    unpublished_folders: BTreeSet<String>,
}

impl<'a> Lookup<'a> {
    pub fn new(paths: &'a [String], lessons: &'a [LessonFile], privacy: &'a Privacy) -> Self {
        let pages = || paths.iter().filter(|path| is_markdown(path));
        let mut names: Vec<(String, &str)> = pages().map(|path| (folded(stem(path)), &**path)).collect();
        names
            .extend(paths.iter().filter(|path| !is_markdown(path)).map(|path| (folded(stem(path)), &**path)));
        for LessonFile { path, source_info, .. } in lessons {
            let listed =
                ["permalink", "aliases", "alias"].iter().filter_map(|key| source_info.metadata.get(*key));
            let mut others: Vec<String> =
                listed.flat_map(|list| list.split("; ")).map(str::to_owned).collect();
            // Jekyll serves `_notes/a.md` at `/notes/a`, and `_posts/2024-01-31-a.md` at `/2024/01/31/a`.
            others.extend(path.strip_prefix('_').map(str::to_owned));
            others.extend(path.strip_prefix("_posts/").map(|name| name.replacen('-', "/", 3)));
            if is_index(path) {
                others.extend([folder_of(path).to_owned(), format!("{}/index", folder_of(path))]);
            }
            names.extend(others.iter().map(|name| (folded(stem(name.trim_matches('/'))), &**path)));
        }
        let notes =
            pages().filter(|path| ![".excalidraw.md", "/README.md"].iter().any(|end| path.ends_with(end)));
        let mut unpublished_folders: BTreeSet<String> =
            notes.map(|path| format!("{}/", folder_of(path))).collect();
        unpublished_folders.retain(|folder| !lessons.iter().any(|lesson| lesson.path.starts_with(folder)));
        let served_in = |lesson: &'a LessonFile| {
            let permalink = lesson.source_info.metadata.get("permalink")?;
            Some((lesson.path.as_str(), folder_of(permalink.trim_start_matches('/'))))
        };
        Lookup {
            privacy,
            names,
            served_in: lessons.iter().filter_map(served_in).collect(),
            unpublished_folders,
        }
    }

    /// Whether a file would be published if it were found, but should be only if a lesson gives its whole path.
    fn needs_whole_path(&self, path: &str) -> bool {
        !is_markdown(path)
            && self.unpublished_folders.iter().any(|folder| path.starts_with(folder))
            && self.privacy.withholds(path).is_none()
    }

    /// Returns the paths that a destination may stand for: from the linking file, its permalink, and the root.
    pub fn candidates(&self, from: &str, to: &str) -> Vec<String> {
        let generator = &self.privacy.generator;
        let rooted = to.strip_prefix(&generator.base_url).filter(|rest| rest.starts_with('/')).unwrap_or(to);
        let relative = join(folder_of(from), to).filter(|_| !to.starts_with('/'));
        // A site that serves `a.md` at `a/` writes `../b/` for its neighbour.
        let pretty = join(stem(from), to)
            .filter(|_| to.starts_with("../") && (from.contains('/') || to.ends_with('/')));
        let served =
            self.served_in.get(from).filter(|_| !to.starts_with('/')).and_then(|folder| join(folder, to));
        let served = served.and_then(|path| join(&generator.source, &path));
        [relative, served, join(&generator.source, rooted), join("", rooted), pretty]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Finds a file by its path, or else by the end of its path, as Obsidian does.
    pub fn find(&self, from: &str, to: &str) -> Option<&'a str> {
        let at = |path: String| {
            let name = folded(stem(&path));
            self.names
                .iter()
                .filter(|(other, _)| *other == name)
                .min_by_key(|(_, other)| stem(other) != stem(&path))
        };
        let by_end = || {
            let end = format!("/{}", folded(stem(to)));
            let matching =
                self.names.iter().filter(|(name, path)| name.ends_with(&end) && !self.needs_whole_path(path));
            matching.min_by_key(|(name, path)| {
                (self.privacy.withholds(path).is_some(), !path.starts_with(folder_of(from)), name.len())
            })
        };
        self.candidates(from, to).into_iter().find_map(at).or_else(by_end).map(|(_, path)| *path)
    }
}
