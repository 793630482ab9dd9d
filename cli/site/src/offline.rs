//! The manifest of the service worker: a name for the build, and a digest of every file.

use super::{INDEX, Site, digest, is_article};
use anyhow::Result;
use serde_json::{Value, json};
use std::fs;
use std::path::{Component, Path};

pub(super) const WORKER: &str = "offline.js";
const WORKER_SOURCE: &str = include_str!("../../../static/offline.js");
pub(super) const BUILD_TAG: &str = "<meta name=\"build\"";

impl Site {
    /// Makes browsers keep the page for offline use.
    pub fn with_offline_cache(mut self) -> Result<Self> {
        self.0.remove(WORKER);
        let name = digest(self.digests().to_string().as_bytes());
        let index =
            self.text(INDEX)?.replacen("<title>", &format!("{BUILD_TAG} content=\"{name}\" />\n<title>"), 1);
        self.insert(INDEX, index);
        // Browsers do not keep the articles. They are listed so that the next build can remove them.
        let articles: Vec<&String> = self.0.keys().filter(|name| is_article(name)).collect();
        let manifest = json!({ "name": name, "files": self.digests(), "articles": articles });
        self.insert(WORKER, format!("self.build={manifest};\n{WORKER_SOURCE}"));
        Ok(self)
    }

    /// Makes browsers drop their offline copy, which would hide whatever is served at the same address next.
    pub fn without_offline_cache(mut self) -> Result<Self> {
        let index: String =
            self.text(INDEX)?.split_inclusive('\n').filter(|line| !line.contains(BUILD_TAG)).collect();
        self.insert(INDEX, index);
        self.insert(WORKER, WORKER_SOURCE);
        Ok(self)
    }
}

/// The files of the build in a folder, according to its manifest.
pub(super) fn listed_files(folder: &Path) -> Vec<String> {
    let worker = fs::read_to_string(folder.join(WORKER)).unwrap_or_default();
    let manifest =
        worker.lines().next().unwrap_or_default().trim_start_matches("self.build=").trim_end_matches(';');
    let manifest: Value = serde_json::from_str(manifest).unwrap_or_default();
    let is_inside =
        |name: &&str| Path::new(name).components().all(|part| matches!(part, Component::Normal(_)));
    let files = manifest["files"].as_object().into_iter().flat_map(|files| files.keys()).map(String::as_str);
    let articles = manifest["articles"].as_array().into_iter().flatten().filter_map(Value::as_str);
    files.chain(articles).filter(is_inside).map(str::to_owned).collect()
}
