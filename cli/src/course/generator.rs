//! Reads the configuration of the tool that a folder of notes was written for: mdBook, Jekyll or Obsidian.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::SystemTime;
use yaml_rust2::{Yaml, YamlLoader};

/// What that tool would publish. Paths are relative to the course folder.
#[derive(Clone, Default)]
pub struct Generator {
    pub title: Option<String>,
    pub description: Option<String>,
    /// The folder of the notes, with its final slash, or an empty string.
    pub source: String,
    /// The path that the old site had on its host.
    pub base_url: String,
    /// The folders that are published although their names start with `_`.
    pub collections: Vec<String>,
    /// The prefix of the lines that a code block hides, by its language.
    pub hidden_lines: BTreeMap<String, String>,
    /// Patterns of the files and folders that are not published, each with the file that says so.
    excluded: Vec<(glob::Pattern, &'static str)>,
    /// Jekyll's defaults for `published`, with the files and folders that each applies to.
    published: Vec<(glob::Pattern, bool)>,
    /// Posts with a later date than this are not published yet.
    now: Option<SystemTime>,
}

const JEKYLL: &str = "_config.yml";
const OBSIDIAN_TEMPLATES: &str = ".obsidian/templates.json";

impl Generator {
    pub fn detect(folder: &Path) -> Self {
        let read = |name| crate::files::read(&folder.join(name)).ok();
        let mut generator = if let Some(text) = read("book.toml") {
            Self::mdbook(&text.parse().unwrap_or_default())
        } else if let Some(text) = read(JEKYLL).or_else(|| read("_config.yaml")) {
            Self::jekyll(YamlLoader::load_from_str(&text).unwrap_or_default().first().unwrap_or(&Yaml::Null))
        } else {
            Generator::default()
        };
        if generator.source.is_empty() && folder.join("src/SUMMARY.md").is_file() {
            "src/".clone_into(&mut generator.source);
        }
        let templates: serde_json::Value =
            read(OBSIDIAN_TEMPLATES).and_then(|it| it.parse().ok()).unwrap_or_default();
        generator.exclude(templates["folder"].as_str(), OBSIDIAN_TEMPLATES);
        generator
    }

    fn mdbook(config: &toml::Table) -> Self {
        let text = |key| Some(config.get("book")?.get(key)?.as_str()?.to_owned());
        let source = text("src").unwrap_or_else(|| "src".to_owned());
        let source =
            source.split('/').filter(|it| !["", "."].contains(it)).flat_map(|it| [it, "/"]).collect();
        let prefixes =
            || config.get("output")?.get("html")?.get("code")?.get("hidelines")?.clone().try_into().ok();
        let mut hidden_lines: BTreeMap<String, String> = prefixes().unwrap_or_default();
        hidden_lines.insert("rust".to_owned(), "#".to_owned());
        Generator {
            title: text("title"),
            description: text("description"),
            source,
            hidden_lines,
            ..Generator::default()
        }
    }

    #[expect(clippy::disallowed_methods, reason = "Jekyll holds back posts by the date of the build")]
    fn jekyll(config: &Yaml) -> Self {
        let text = |key: &str| config[key].as_str().map(str::to_owned);
        let collections = config["collections"].as_hash().into_iter().flatten();
        let published = collections
            .filter(|(_, it)| it["output"].as_bool() == Some(true))
            .filter_map(|(name, _)| name.as_str());
        let mut generator = Generator {
            title: text("title"),
            description: text("description"),
            base_url: text("baseurl").unwrap_or_default().trim_end_matches('/').to_owned(),
            collections: published.chain(["posts"]).map(|name| format!("_{name}")).collect(),
            published: config["defaults"]
                .as_vec()
                .into_iter()
                .flatten()
                .filter_map(published_default)
                .collect(),
            now: (config["future"].as_bool() != Some(true)).then(SystemTime::now),
            ..Generator::default()
        };
        let listed = config["exclude"].as_vec().into_iter().flatten().filter_map(Yaml::as_str);
        generator.exclude(listed.chain(["vendor"]), JEKYLL);
        generator
    }

    fn exclude<'a>(&mut self, patterns: impl IntoIterator<Item = &'a str>, file: &'static str) {
        self.excluded.extend(patterns.into_iter().filter_map(pattern).map(|it| (it, file)));
    }

    /// Returns the configuration file that excludes a path or one of its folders.
    pub fn excluded_by(&self, path: &str) -> Option<&'static str> {
        self.excluded.iter().find(|(pattern, _)| covers(pattern, path)).map(|it| it.1)
    }

    /// Says why Jekyll would hold back a file with this front matter, if it would.
    pub fn withholds(&self, path: &str, metadata: &BTreeMap<String, String>) -> Option<String> {
        let scopes = self.published.iter().filter(|(pattern, _)| covers(pattern, path));
        let default = scopes.max_by_key(|(pattern, _)| pattern.as_str().len());
        if default.is_some_and(|(_, is_published)| !is_published) && !metadata.contains_key("published") {
            return Some(format!("the defaults in {JEKYLL} say published: false"));
        }
        let name = path.strip_prefix("_posts/")?.rsplit('/').next()?;
        let date = metadata.get("date").map_or(name, String::as_str).get(.."2024-01-31".len())?;
        let time = humantime::parse_rfc3339(&format!("{date}T00:00:00Z")).ok()?;
        (time > self.now?).then(|| format!("its date, {date}, is in the future"))
    }
}

/// Reads an entry of Jekyll's `defaults`, if it sets `published`.
fn published_default(entry: &Yaml) -> Option<(glob::Pattern, bool)> {
    let scope = |key: &str| entry["scope"][key].as_str().filter(|it| !it.is_empty());
    let collection =
        scope("type").map(|name| if name == "pages" { "[!_]*".to_owned() } else { format!("_{name}") });
    let path = scope("path").or(collection.as_deref()).unwrap_or("*");
    Some((pattern(path)?, entry["values"]["published"].as_bool()?))
}

fn pattern(text: &str) -> Option<glob::Pattern> {
    glob::Pattern::new(text.trim_start_matches("./").trim_matches('/')).ok()
}

/// Whether a pattern matches a path or one of its folders.
fn covers(pattern: &glob::Pattern, path: &str) -> bool {
    path.match_indices('/').map(|(at, _)| &path[..at]).chain([path]).any(|it| pattern.matches(it))
}
