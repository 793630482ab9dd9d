//! The manifest of the service worker: a name for the build, and a digest of every file.

use super::{INDEX, Site, digest, is_article};
use anyhow::Result;
use serde_json::json;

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
