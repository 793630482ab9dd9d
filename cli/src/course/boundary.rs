//! Keeps out the files that are in a course folder without being part of it: those that Git ignores, and links to elsewhere.

use super::paths::{composed, with_slashes};
use anyhow::{Context, Result};
use ignore::Match;
use ignore::gitignore::{Gitignore, GitignoreBuilder, gitconfig_excludes_path};
use paxoscope::share::peek_text;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, Mutex};

#[derive(Clone, Default)]
pub struct Boundary {
    /// The course folder, as a canonical path.
    folder: PathBuf,
    /// The outermost folder whose `.gitignore` applies.
    top: PathBuf,
    /// The repository's own list and the user's, which any `.gitignore` overrides.
    general: Vec<Gitignore>,
    /// The `.gitignore` of each folder that has been asked about.
    by_folder: Arc<Mutex<BTreeMap<PathBuf, Gitignore>>>,
}

impl Boundary {
    pub fn new(folder: &Path) -> Result<Self> {
        let folder = folder.canonicalize().with_context(|| format!("cannot read {}", folder.display()))?;
        let alone = Boundary { top: folder.clone(), folder: folder.clone(), ..Boundary::default() };
        let Some(root) = folder.ancestors().find(|parent| parent.join(".git").exists()) else {
            return Ok(alone);
        };
        let users = excludes_file(root).map(PathBuf::from).or_else(gitconfig_excludes_path);
        let lists = [PathBuf::from(".git/info/exclude")].into_iter().chain(users);
        let general = lists.map(|list| rules(root, list)).collect();
        let within = Boundary { top: root.to_owned(), general, ..alone.clone() };
        // A repository that ignores the whole course has no say in it.
        Ok(if within.ignoring_rule(&folder).is_some() { alone } else { within })
    }

    /// Says why a file is not part of the course, if it is not.
    pub fn withholds(&self, path: &str) -> Option<String> {
        let file = self.folder.join(path);
        let target = file.canonicalize().unwrap_or_else(|_| file.clone());
        if !target.starts_with(&self.folder) {
            return Some("a symbolic link leads out of the course folder. Copy what it points to".to_owned());
        }
        self.ignoring_rule(&file).or_else(|| self.ignoring_rule(&target))
    }

    /// Returns the real path of a file within the course folder, if symbolic links lead there from this one.
    pub fn link_target(&self, path: &str) -> Option<String> {
        let target = self.folder.join(path).canonicalize().ok()?;
        let inner = target.strip_prefix(&self.folder).ok()?;
        let is_link = |entry: &Path| self.folder.join(entry).is_symlink();
        Path::new(path).ancestors().any(is_link).then(|| with_slashes(inner))
    }

    /// Names the rule that ignores a path or one of its folders. No rule can bring back a file of an ignored folder.
    fn ignoring_rule(&self, path: &Path) -> Option<String> {
        let mut below_top = path.ancestors().take_while(|entry| *entry != self.top);
        below_top.find_map(|entry| self.own_rule(entry))
    }

    fn own_rule(&self, entry: &Path) -> Option<String> {
        let mut by_folder = self.by_folder.lock().expect("no thread panics with the lock");
        let folders = || entry.ancestors().skip(1).take_while(|folder| folder.starts_with(&self.top));
        for folder in folders() {
            by_folder.entry(folder.to_owned()).or_insert_with(|| rules(folder, ".gitignore"));
        }
        let is_folder = entry.is_dir();
        let nearest_first = folders().map(|folder| &by_folder[folder]).chain(&self.general);
        let name = composed(&entry.to_string_lossy());
        match nearest_first.map(|rules| rules.matched(&name, is_folder)).find(|found| !found.is_none())? {
            Match::Ignore(rule) if let Some(list) = rule.from().filter(|list| is_unreadable(list)) => {
                Some(format!("Git may ignore it, but {} cannot be read as UTF-8 text", list.display()))
            }
            Match::Ignore(rule) => Some(format!("Git ignores it, by the rule {}", rule.original())),
            Match::Whitelist(_) | Match::None => None,
        }
    }
}

/// Asks Git, if it is installed. The `ignore` crate reads neither a repository's own configuration nor included files.
fn excludes_file(root: &Path) -> Option<String> {
    let git = Command::new("git")
        .current_dir(root)
        .args(["config", "--path", "core.excludesFile"])
        .output()
        .ok()?;
    git.status.success().then(|| String::from_utf8_lossy(&git.stdout).trim_end().to_owned())
}

/// Reads a list of ignored files. Like Git, it skips an invalid line, and needs no particular encoding.
fn rules(folder: &Path, name: impl AsRef<Path>) -> Gitignore {
    let list = folder.join(name);
    let bytes = if is_unreadable(&list) { b"*".into() } else { std::fs::read(&list).unwrap_or_default() };
    let text = peek_text(&bytes);
    let mut builder = GitignoreBuilder::new(composed(&folder.to_string_lossy()));
    builder.case_insensitive(cfg!(any(windows, target_os = "macos"))).ok();
    for line in composed(&text).lines() {
        builder.add_line(Some(list.clone()), line).ok();
    }
    builder.build().unwrap_or_else(|_| Gitignore::empty())
}

/// In UTF-16 without a byte order mark, no rule would match.
fn is_unreadable(file: &Path) -> bool {
    file.is_file() && !std::fs::read(file).is_ok_and(|bytes| !peek_text(&bytes).contains('\0'))
}
