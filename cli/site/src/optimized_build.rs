//! Lets an unoptimized page switch to the optimized build of the same sources, without a reload.

use super::live_reload::BUILD_FILE;
use super::{INDEX, Site, attribute};
use anyhow::{Context, Result};
use serde_json::json;

const SCRIPT: &str = include_str!("../../../static/optimized-build.js");

/// The state of the build that follows an unoptimized page.
pub enum OptimizedBuild<T> {
    Pending,
    Ready(T),
    /// It was not requested, or it failed.
    Unavailable,
}

impl Site {
    /// Like [`Site::with_live_reload`], for an unoptimized page. Once the optimized build is ready, open pages run their
    /// workers on its module, and new visits get all of it.
    pub fn with_optimized_build(self, optimized: OptimizedBuild<Site>) -> Result<Self> {
        self.with_live_reload()?.awaiting(optimized)
    }

    /// Like [`Site::with_optimized_build`], for the page without the lab. `static/reload.js` knows it by its name.
    pub fn into_starter(self) -> Result<Self> {
        self.reloading_after("starter")?.awaiting(OptimizedBuild::Pending)
    }

    /// Adds the files that only an earlier page has. Its open tabs need them to start a worker.
    #[must_use]
    pub fn succeeding(self, mut earlier: Site) -> Self {
        earlier.0.extend(self.0);
        earlier
    }

    fn awaiting(self, optimized: OptimizedBuild<Site>) -> Result<Self> {
        let mut site = self;
        site.insert("optimized-build.js", SCRIPT);
        site.link_script("optimized-build.js")?;
        let report = match optimized {
            OptimizedBuild::Pending => json!({ "status": "pending" }),
            OptimizedBuild::Unavailable => json!({ "status": "unavailable" }),
            OptimizedBuild::Ready(page) => {
                // Both pages count as one build, so neither reloads. The first one's module stays for a visit that
                // is still loading.
                let page = page.reloading_after(site.text(BUILD_FILE)?)?;
                site.0.extend(page.0);
                json!({ "status": "ready", "bindings": site.link("modulepreload")?, "module": site.link("preload")? })
            }
        };
        site.insert("optimized-build.json", report.to_string());
        Ok(site)
    }

    /// The address of the `<link>` with this relation.
    fn link(&self, relation: &str) -> Result<&str> {
        let tag = self.text(INDEX)?.lines().find(|line| attribute(line, "rel") == Some(relation));
        tag.and_then(|tag| attribute(tag, "href")).with_context(|| format!("the page has no {relation} link"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn page(name: &str) -> Site {
        let index = format!(
            "<link rel=\"modulepreload\" href=\"{name}.js\" />\n<link rel=\"preload\" href=\"{name}.wasm\" />\n</head>"
        );
        Site::from_iter([(INDEX, index.as_bytes()), (&format!("{name}.wasm"), b"")])
    }

    #[test]
    fn optimized_page_replaces_the_quick_one_without_a_reload() -> Result<()> {
        let before = page("quick").with_optimized_build(OptimizedBuild::Pending)?;
        let after = page("quick").with_optimized_build(OptimizedBuild::Ready(page("fast")))?;
        assert_eq!(before.text(BUILD_FILE)?, after.text(BUILD_FILE)?);
        assert!(after.text(INDEX)?.contains(before.text(BUILD_FILE)?));
        assert_eq!([before.link("preload")?, after.link("preload")?], ["quick.wasm", "fast.wasm"]);
        assert!(after.text("optimized-build.json")?.contains("fast.wasm"));
        assert!(!after.text(INDEX)?.contains("optimized-build.js"));
        assert!(after.bytes("quick.wasm").is_ok());
        Ok(())
    }
}
