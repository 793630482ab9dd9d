//! Builds the page: `cargo build`, wasm-bindgen, and the assets that `index.html` lists for Trunk.

use super::{CONTENT_SECURITY_POLICY, INDEX, Site, attribute, digest};
use anyhow::{Context, Result, bail};
use paxoscope_compile::Compilation;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

pub use super::module::Module;
pub use paxoscope_compile::{Profile, TARGET, has_target};

/// The files and folders that the page is built from.
pub const SOURCES: [&str; 7] = ["src", "static", "build", "build.rs", INDEX, "Cargo.toml", "Cargo.lock"];

/// Builds the page of the repository at `root`, with `target` as Cargo's target directory.
pub fn build(root: &Path, target: &Path, profile: Profile) -> Result<Site> {
    let compiled = Compilation::new(root, target, profile)?.run()?;
    Module::bind(&compiled, profile)?.site(root)
}

impl Module {
    /// Combines the module with the assets of the repository at `root`.
    pub fn site(&self, root: &Path) -> Result<Site> {
        let mut site = Site::default();
        let bindings = site.insert_hashed("js", &self.bindings);
        let module = site.insert_hashed("wasm", &self.binary);
        let length = self.binary.len();

        let mut index = String::new();
        let mut styles = String::new();
        let read =
            |path: &Path| fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()));
        for line in read(&root.join(INDEX))?.lines() {
            let path = root.join(attribute(line, "href").unwrap_or_default());
            match attribute(line, "data-trunk rel") {
                None => writeln!(index, "{line}")?,
                Some("css") => styles += &read(&path)?,
                Some("copy-file" | "copy-dir") => site.copy(&path, path.parent().unwrap_or(root))?,
                Some("rust") => {}
                Some(other) => bail!("{INDEX}: unsupported asset type `{other}`"),
            }
        }
        let styles = site.insert_hashed("css", styles.as_bytes());
        let head = format!(
            r#"<meta http-equiv="Content-Security-Policy" content="{CONTENT_SECURITY_POLICY}" />
    <link rel="stylesheet" href="{styles}" />
    <link rel="modulepreload" href="{bindings}" />
    <link rel="preload" href="{module}" as="fetch" crossorigin fetchpriority="low" data-size="{length}" />
    <title>"#
        );
        site.insert(INDEX, index.replacen("<title>", &head, 1));
        site.with_offline_cache()
    }
}

impl Site {
    /// Adds a file under a name that changes with its contents, and returns that name.
    fn insert_hashed(&mut self, extension: &str, contents: &[u8]) -> String {
        let name = format!("paxoscope-{}.{extension}", digest(contents));
        self.insert(&name, contents);
        name
    }
}
