//! Lets an unoptimized page switch to the workers that are built after it, without a reload.

use super::live_reload::BUILD_FILE;
use super::{Site, WORKER_TAG};
use anyhow::Result;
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
    /// Makes the open tabs of a page with live reload follow its worker. Once the optimized build is ready, they run its
    /// worker, and new visits get all of it.
    pub fn with_optimized_build(self, optimized: OptimizedBuild<Site>) -> Result<Self> {
        let mut site = self;
        site.insert("optimized-build.js", SCRIPT);
        site.link_script("optimized-build.js")?;
        let status = match optimized {
            OptimizedBuild::Pending => "pending",
            OptimizedBuild::Unavailable => "unavailable",
            OptimizedBuild::Ready(page) => {
                // Both pages count as one build, so neither reloads. The first one's modules stay for a visit that
                // is still loading.
                let page = page.reloading_after(site.text(BUILD_FILE)?)?;
                site.0.extend(page.0);
                "ready"
            }
        };
        let report = json!({ "status": status, "worker": site.index_line(WORKER_TAG) });
        site.insert("optimized-build.json", report.to_string());
        Ok(site)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::INDEX;

    fn page(name: &str) -> Site {
        let index = format!("{WORKER_TAG} data-module=\"{name}.wasm\" />\n</head>");
        Site::from_iter([(INDEX, index.as_bytes()), (&format!("{name}.wasm"), b"")])
    }

    #[test]
    fn optimized_page_replaces_the_quick_one_without_a_reload() -> Result<()> {
        let quick = page("quick").with_live_reload()?;
        let before = quick.clone().with_optimized_build(OptimizedBuild::Pending)?;
        let after = quick.with_optimized_build(OptimizedBuild::Ready(page("fast")))?;
        assert_eq!(before.text(BUILD_FILE)?, after.text(BUILD_FILE)?);
        assert!(after.text(INDEX)?.contains(before.text(BUILD_FILE)?));
        assert!(before.text("optimized-build.json")?.contains("quick.wasm"));
        assert!(after.text("optimized-build.json")?.contains("fast.wasm"));
        assert!(!after.text(INDEX)?.contains("optimized-build.js"));
        assert!(after.bytes("quick.wasm").is_ok());
        Ok(())
    }
}
