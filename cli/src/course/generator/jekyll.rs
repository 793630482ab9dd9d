//! Decides which files Jekyll 4 would publish. Where we differ, we publish less. `cargo xtask test --only jekyll` compares the two.

use super::config::{self, is_false, is_true};
use super::pattern::{Pattern, with_folders};
use super::{date, subfolder};
use crate::course::front_matter::FrontMatter;
use crate::course::lesson_files::LessonFile;
use crate::course::paths::{composed, file_name_of, folder_of, split};
use anyhow::{Context, Result, bail, ensure};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use regex_lite::Regex;
use serde_json::Value;
use std::path::Path;
use std::sync::LazyLock;

/// Jekyll reads the first of these that exists.
const FILES: [&str; 3] = ["_config.yml", "_config.yaml", "_config.toml"];
const ALWAYS_EXCLUDED: [&str; 3] = ["gemfiles", "node_modules", "vendor/"];
const POSTS: &str = "posts";

/// A site. `folder` and `source` are relative to the course folder, and all other paths to `source`. All are [`composed`].
#[derive(Clone)]
pub struct Jekyll {
    /// The folder of the configuration.
    pub folder: String,
    /// The folder of the pages.
    pub source: String,
    pub title: Option<String>,
    pub description: Option<String>,
    pub base_url: String,
    config_file: String,
    exclude: Vec<Pattern>,
    include: Vec<String>,
    /// The folder of the collections.
    collections_folder: String,
    /// The names of the collections that are published.
    collections: Vec<String>,
    defaults: Vec<Defaults>,
    /// Documents with a later date than this are not published yet.
    now: Option<Timestamp>,
    zone: TimeZone,
}

/// An entry of `defaults`.
#[derive(Clone)]
struct Defaults {
    path: String,
    /// `pages`, or the name of a collection.
    kind: Option<String>,
    values: Value,
}

impl Jekyll {
    pub fn read(course: &Path, folder: &str) -> Result<Option<Self>> {
        for name in FILES {
            let config_file = [folder, name].concat();
            let file = course.join(&config_file);
            if let Some(config) = config::read(&file)? {
                let site = Jekyll::new(&config, &composed(folder), config_file);
                return site.map(Some).with_context(|| format!("cannot read {}", file.display()));
            }
        }
        Ok(None)
    }

    fn new(config: &Value, folder: &str, config_file: String) -> Result<Self> {
        let text = |key: &str| config::text(&config[key]);
        let folder_setting = |key: &str, from: &str| {
            subfolder(from, &text(key).unwrap_or_default())
                .with_context(|| format!("{key} is outside the course folder"))
        };
        let include = paths(config, "include")?;
        let mut exclude = paths(config, "exclude")?;
        exclude.extend(ALWAYS_EXCLUDED.map(str::to_owned));
        exclude.retain(|path| !include.contains(path));
        let source = folder_setting("source", folder)?;
        // The built site has a copy of every Markdown file without front matter.
        let destination = text("destination").and_then(|path| subfolder(folder, &path));
        let destination = destination.as_deref().and_then(|path| path.strip_prefix(&source));
        exclude.extend(destination.filter(|path| !path.is_empty()).map(str::to_owned));
        let collections = config["collections"].as_object().into_iter().flatten();
        let published =
            collections.filter(|(_, settings)| is_true(&settings["output"])).map(|(name, _)| composed(name));
        let zone = text("timezone").map_or_else(TimeZone::system, |name| date::zone_named(&name));
        let build_time = text("time").and_then(|time| date::parse(&time, &zone));
        let now = build_time.map_or_else(Timestamp::now, |time| time.min(Timestamp::now()));
        Ok(Jekyll {
            folder: folder.to_owned(),
            source,
            title: text("title"),
            description: text("description"),
            base_url: text("baseurl").unwrap_or_default().trim_end_matches('/').to_owned(),
            config_file,
            exclude: exclude.iter().map(|path| Pattern::new(path)).collect(),
            include,
            collections_folder: folder_setting("collections_dir", "")?,
            collections: published.collect(),
            defaults: defaults(&config["defaults"])?,
            now: (!is_true(&config["future"])).then_some(now),
            zone,
        })
    }

    /// Whether the site has the file or folder `path[..end]` although its name starts with `_`.
    pub fn reveals(&self, path: &str, end: usize) -> bool {
        let Some(entry) = path[..end].strip_prefix(&self.source) else { return false };
        let inner = &path[self.source.len()..];
        self.collection_at(entry).is_some() || name_of(entry) != "_drafts" && self.includes(inner, entry)
    }

    /// The name of the published collection that a folder holds. Posts can be in any folder.
    fn collection_at<'a>(&self, folder: &'a str) -> Option<&'a str> {
        let (parent, name) = split(folder.strip_prefix(&self.collections_folder)?.strip_suffix('/')?);
        let name = name.strip_prefix('_')?;
        (name == POSTS || parent.is_empty() && self.collections.iter().any(|other| other == name))
            .then_some(name)
    }

    fn collection_of<'a>(&self, path: &'a str) -> Option<&'a str> {
        with_folders(path).find_map(|folder| self.collection_at(folder))
    }

    /// Whether `include` names a file, or `entry`, which is the file or one of its folders. Wildcards are not followed, because
    /// they could reveal more than was meant.
    fn includes(&self, file: &str, entry: &str) -> bool {
        let names_it = |listed: &String| {
            listed == file
                || listed == name_of(entry)
                || *listed == entry && folder_of(entry.trim_end_matches('/')).is_empty()
        };
        self.collection_of(file).is_none() && self.include.iter().any(names_it)
    }

    /// Says that the configuration excludes a file or a folder, if it does.
    pub fn excludes(&self, path: &str) -> Option<String> {
        let inner = path.strip_prefix(&self.source)?;
        // Within the collections' folder, Jekyll also matches paths from there.
        let in_collections =
            inner.strip_prefix(&self.collections_folder).filter(|_| self.collection_of(inner).is_some());
        let mut entries = with_folders(inner).chain(in_collections.into_iter().flat_map(with_folders));
        let is_excluded = |entry: &str| {
            self.exclude.iter().any(|pattern| pattern.matches(entry)) && !self.includes(inner, entry)
        };
        entries.any(is_excluded).then(|| format!("{} excludes it", self.config_file))
    }

    /// Says why Jekyll would not publish a file that is not excluded, if it would not.
    pub fn withholds(&self, file: &LessonFile, front_matter: &FrontMatter) -> Option<String> {
        let path = composed(&file.path);
        let path = path.strip_prefix(&self.source)?;
        for entry in with_folders(path).filter(|entry| !self.includes(path, entry)) {
            let name = name_of(entry);
            let is_special = name.starts_with(['_', '~']) && self.collection_at(entry).is_none();
            if is_special || name.ends_with(['~', '.']) {
                return Some(format!("Jekyll skips the name {name}"));
            }
        }
        match front_matter.values.get("published") {
            Some(value) if is_false(value) => {
                return Some("its front matter does not say published: true".to_owned());
            }
            None if self.default(path, "published").is_some_and(is_false) => {
                return Some(format!("the defaults in {} say published: false", self.config_file));
            }
            _ => {}
        }
        self.withholds_by_date(path, file, front_matter)
    }

    /// Only the documents of a collection have a date.
    fn withholds_by_date(&self, path: &str, file: &LessonFile, front_matter: &FrontMatter) -> Option<String> {
        static DATED_NAME: LazyLock<Regex> =
            LazyLock::new(|| Regex::new(r"^(\d{2,4}-\d{1,2}-\d{1,2})-").expect("a valid expression"));
        let collection = self.collection_of(path)?;
        let in_name = DATED_NAME.captures(name_of(path)).map(|found| found[1].to_owned());
        if collection == POSTS && in_name.is_none() {
            return Some("the name of a post must start with its date, as in 2024-01-31-news.md".to_owned());
        }
        let now = self.now?;
        let stated = front_matter.values.get("date").or_else(|| self.default(path, "date"));
        let jekylls = stated.map(|date| config::text(date).unwrap_or_else(|| date.to_string())).or(in_name);
        // If the front matter is not valid YAML, only our own parser finds the date in it.
        let ours = file.source_info.metadata.get("date").cloned();
        [jekylls, ours].into_iter().flatten().find_map(|written| match date::parse(&written, &self.zone) {
            Some(time) => (time > now).then(|| format!("its date, {written}, is in the future")),
            None => {
                Some(format!("its date, {written}, may be in the future. Write it as in 2024-01-31 14:00"))
            }
        })
    }

    fn within_collections<'a>(&self, path: &'a str) -> &'a str {
        path.strip_prefix(&self.collections_folder).unwrap_or(path)
    }

    /// A file's default for a key. The longest path wins, then an entry with a type, and then the last one.
    fn default(&self, path: &str, key: &str) -> Option<&Value> {
        let collection = self.collection_of(path);
        let applies = |entry: &&Defaults| {
            let Some(value) = entry.values.get(key) else { return false };
            let scope = Pattern::new(self.within_collections(&entry.path));
            let path = self.within_collections(path);
            // Our reading of wildcards is not exact, so it errs towards keeping a file private.
            let is_within = if is_true(value) {
                !entry.path.contains('{') && !entry.path.starts_with("./") && scope.covers_strictly(path)
            } else {
                scope.covers(path)
            };
            is_within && entry.kind.as_ref().is_none_or(|kind| kind == collection.unwrap_or("pages"))
        };
        let rank =
            |entry: &&Defaults| (entry.path.trim_start_matches('/').chars().count(), entry.kind.is_some());
        self.defaults.iter().filter(applies).max_by_key(rank).map(|entry| &entry.values[key])
    }
}

/// The last name in the path of a file or a folder.
fn name_of(entry: &str) -> &str {
    file_name_of(entry.trim_end_matches('/'))
}

/// Reads `exclude` or `include`.
fn paths(config: &Value, key: &str) -> Result<Vec<String>> {
    let paths = match &config[key] {
        Value::Null => Some(Vec::new()),
        Value::Array(items) => items.iter().filter(|item| !item.is_null()).map(config::text).collect(),
        _ => None,
    };
    paths.with_context(|| format!("{key} must be a list of paths, as in {key}: [drafts, solutions]"))
}

fn defaults(list: &Value) -> Result<Vec<Defaults>> {
    const ADVICE: &str = "defaults must be a list of entries with a scope and values";
    // Jekyll skips an entry of another shape, but its author may rely on it.
    let matters = |value: &Value| value.to_string().contains("\"published\"");
    let entries = match list {
        Value::Array(entries) => entries,
        other if matters(other) => bail!(ADVICE),
        _ => return Ok(Vec::new()),
    };
    let mut defaults = Vec::new();
    for entry in entries {
        ensure!(entry["values"].is_object() || !matters(entry), ADVICE);
        let scope = |key: &str| config::text(&entry["scope"][key]).filter(|text| !text.is_empty());
        let plural = |kind: String| if ["page", "post"].contains(&&*kind) { kind + "s" } else { kind };
        defaults.push(Defaults {
            path: scope("path").unwrap_or_default(),
            kind: scope("type").map(plural),
            values: entry["values"].clone(),
        });
    }
    Ok(defaults)
}
