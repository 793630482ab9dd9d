//! The files that an Obsidian vault sets aside: its templates, its *Excluded files* and the folders that Publish leaves out.

use super::{config, subfolder};
use crate::course::paths::{composed, folded, stem, with_slashes};
use anyhow::{Context, Result};
use regex_lite::{Regex, RegexBuilder};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;

const USUAL_CONFIG_FOLDER: &str = ".obsidian";
const APP: &str = "app.json";
const PUBLISH: &str = "publish.json";
/// The settings that name private folders, each with its file.
const PRIVATE_FOLDERS: [(&str, &str); 3] = [
    ("templates.json", "folder"),
    ("plugins/templater-obsidian/data.json", "templates_folder"),
    (PUBLISH, "excluded"),
];
/// The settings of the core plugins that have a single note as their `template`.
const TEMPLATE_USERS: [&str; 3] = ["daily-notes.json", "note-composer.json", "zk-prefixer.json"];

#[derive(Clone, Default)]
pub struct Vault {
    /// The vault's folder, if it is within the course folder.
    folder: String,
    /// The course folder's path in the vault, if the vault is around it.
    course: String,
    /// Each filter with the file that has it.
    filters: Vec<(Filter, String)>,
    /// The folders that Publish selects, if the author has named any, each with the file that names it.
    included: Vec<(Filter, String)>,
}

#[derive(Clone)]
enum Filter {
    Prefix(String),
    Expression(Regex),
}

impl Filter {
    /// Reads an entry of *Excluded files*.
    fn new(entry: &str, file: &str) -> Result<Self> {
        let Some(expression) = entry.strip_prefix('/').and_then(|rest| rest.strip_suffix('/')) else {
            return Ok(Filter::Prefix(folded(entry)));
        };
        // The library ignores only the case of ASCII letters, which must stay as they are for the sake of `\D`.
        let lower = |c: char| if c.is_ascii() { c.to_string() } else { c.to_lowercase().to_string() };
        let expression: String = composed(expression).chars().map(lower).collect();
        let built = RegexBuilder::new(&expression).case_insensitive(true).build();
        built.map(Filter::Expression).with_context(|| {
            format!("cannot read {entry} in {file}; simplify it in Obsidian, under Excluded files")
        })
    }

    /// Matches a folder's files, or a single file.
    fn of_path(path: &str) -> Option<Self> {
        subfolder("", &folded(path)).filter(|path| !path.is_empty()).map(Filter::Prefix)
    }

    fn matches(&self, path: &str) -> bool {
        match self {
            // The slash lets an entry that was meant as a folder name a single file.
            Filter::Prefix(prefix) => (folded(path) + "/").starts_with(prefix),
            Filter::Expression(expression) => expression.is_match(&folded(path)),
        }
    }
}

impl Vault {
    pub fn within(course: &Path, folder: &str) -> Result<Option<Self>> {
        let root = course.join(folder);
        is_vault(&root).then(|| Ok(Vault { folder: folder.to_owned(), ..Vault::read(&root)? })).transpose()
    }

    /// Reads the vaults that the course folder is a part of. A rule against the whole course has no say in it.
    pub fn around(course: &Path) -> Result<Vec<Self>> {
        let course = course.canonicalize()?;
        let read = |root: &Path| {
            let course = with_slashes(course.strip_prefix(root)?) + "/";
            let mut filters = Vault::read(root)?.filters;
            filters.retain(|(filter, _)| !filter.matches(&course));
            Ok(Vault { course, filters, ..Vault::default() })
        };
        course.ancestors().skip(1).filter(|folder| is_vault(folder)).map(read).collect()
    }

    fn read(root: &Path) -> Result<Self> {
        let mut vault = Vault::default();
        for folder in config_folders(root) {
            let path = root.join(&folder);
            path.read_dir().with_context(|| format!("cannot read {}", path.display()))?;
            vault.add_settings(root, &folder)?;
        }
        Ok(vault)
    }

    fn add_settings(&mut self, root: &Path, config_folder: &str) -> Result<()> {
        // Returns each entry of a setting with the path of its file.
        let setting = |name: &str, key: &str| -> Result<Vec<(String, String)>> {
            let file = format!("{config_folder}/{name}");
            Ok(entries(root, &file, key)?.into_iter().map(|entry| (entry, file.clone())).collect())
        };
        let by_path = |(path, file): (String, String)| Some((Filter::of_path(&path)?, file));
        self.included.extend(setting(PUBLISH, "included")?.into_iter().filter_map(by_path));
        for (name, key) in PRIVATE_FOLDERS {
            self.filters.extend(setting(name, key)?.into_iter().filter_map(by_path));
        }
        for name in TEMPLATE_USERS {
            for (note, file) in setting(name, "template")? {
                self.filters.extend(by_path((format!("{}.md", stem(&note)), file)));
            }
        }
        for (entry, file) in setting(APP, "userIgnoreFilters")? {
            self.filters.push((Filter::new(&entry, &file)?, file));
        }
        Ok(())
    }

    pub fn excludes(&self, path: &str) -> Option<String> {
        let inner = [&self.course, path.strip_prefix(&self.folder)?].concat();
        let (_, file) = self.filters.iter().find(|(filter, _)| filter.matches(&inner))?;
        Some(format!("{}{file} excludes it", self.folder))
    }

    /// Says that Publish selects other folders than a note's, if it does.
    pub fn omits(&self, path: &str) -> Option<String> {
        let inner = path.strip_prefix(&self.folder).filter(|inner| inner.contains('/'))?;
        let (_, file) = self.included.first()?;
        let is_selected = self.included.iter().any(|(folder, _)| folder.matches(inner));
        (!is_selected).then(|| format!("{}{file} includes only other folders", self.folder))
    }
}

fn is_vault(folder: &Path) -> bool {
    !config_folders(folder).is_empty()
}

/// Lists a vault's folders of settings. *Override config folder* lets each device have its own, under any hidden name.
fn config_folders(root: &Path) -> BTreeSet<String> {
    let is_config = |name: &String| {
        let folder = root.join(name);
        let has_usual_name = name.starts_with(USUAL_CONFIG_FOLDER) && !folder.is_file();
        let has_usual_files = || [APP, "appearance.json"].iter().all(|file| folder.join(file).is_file());
        has_usual_name || name.starts_with('.') && has_usual_files()
    };
    let entries = root.read_dir().into_iter().flatten().flatten();
    let listed = entries.map(|entry| entry.file_name().display().to_string());
    // A folder around the course may let us enter it, but not list it.
    let usual = root.join(USUAL_CONFIG_FOLDER).is_dir().then(|| USUAL_CONFIG_FOLDER.to_owned());
    listed.filter(is_config).chain(usual).collect()
}

/// Reads a setting that is a text or a list of texts.
fn entries(root: &Path, file: &str, key: &str) -> Result<Vec<String>> {
    let path = root.join(file);
    // A file in a folder that we may not enter would otherwise seem to be missing.
    path.try_exists().with_context(|| format!("cannot read {}", path.display()))?;
    let settings = config::read(&path)?.unwrap_or_default();
    let values = match &settings[key] {
        Value::Null => &[],
        Value::Array(values) => &values[..],
        value => std::slice::from_ref(value),
    };
    let texts: Option<Vec<&str>> = values.iter().map(|value| value.as_str().map(str::trim)).collect();
    let texts = texts.with_context(|| format!("{key} in {file} must be a list of paths"))?;
    Ok(texts.into_iter().filter(|text| !text.is_empty()).map(str::to_owned).collect())
}
