//! Builds the page: `cargo build`, wasm-bindgen, and the assets that `index.html` lists for Trunk.

use super::{CONTENT_SECURITY_POLICY, INDEX, Site, WORKER_TAG, attribute, digest};
use anyhow::{Context, Result, bail};
use paxoscope_compile::Compilation;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::thread;

pub use super::module::Module;
pub use paxoscope_compile::{Profile, Program, TARGET, has_target};

/// The files and folders that the page is built from.
pub const SOURCES: [&str; 8] =
    ["src", "crates", "static", "build", "build.rs", INDEX, "Cargo.toml", "Cargo.lock"];

/// Builds the page of the repository at `root`, with `target` as Cargo's target directory.
pub fn build(root: &Path, target: &Path, profile: Profile) -> Result<Site> {
    assemble(root, &Compilation::new(root, target, profile, &Program::BOTH)?.run()?, profile)
}

/// Makes the site from the compiled modules in a folder.
pub fn assemble(root: &Path, folder: &Path, profile: Profile) -> Result<Site> {
    let [page, worker] = bind_both(folder, profile)?;
    page.site(root)?.with_worker(&worker)?.with_offline_cache()
}

/// Returns the page's module and the worker's.
pub fn bind_both(folder: &Path, profile: Profile) -> Result<[Module; 2]> {
    thread::scope(|scope| {
        let worker = scope.spawn(|| Module::bind(folder, Program::Worker, profile));
        Ok([Module::bind(folder, Program::Page, profile)?, worker.join().expect("binding does not panic")?])
    })
}

impl Module {
    /// Combines the page's module with the assets of the repository at `root`. The site has no worker yet.
    pub fn site(&self, root: &Path) -> Result<Site> {
        let mut site = Site::default();
        let bindings = site.insert_hashed("js", &self.bindings);
        let module = site.insert_hashed("wasm", &self.binary);
        let length = self.binary.len();

        let mut index = String::new();
        let mut styles = String::new();
        let mut content = Site::default();
        let read =
            |path: &Path| fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()));
        for line in read(&root.join(INDEX))?.lines() {
            let path = root.join(attribute(line, "href").unwrap_or_default());
            match attribute(line, "data-trunk rel") {
                // These are the addresses that Trunk gives the worker.
                None if line.contains(WORKER_TAG) => {}
                None => writeln!(index, "{line}")?,
                Some("css") => styles += &read(&path)?,
                Some("copy-dir") if line.contains("data-packed") => {
                    content.copy(&path, &root.join("static"))?;
                }
                Some("copy-file" | "copy-dir") => site.copy(&path, path.parent().unwrap_or(root))?,
                Some("rust") => {}
                Some(other) => bail!("{INDEX}: unsupported asset type `{other}`"),
            }
        }
        let styles = site.insert_hashed("css", styles.as_bytes());
        let packs = site.insert_packs(&content)?;
        let head = format!(
            r#"<meta http-equiv="Content-Security-Policy" content="{CONTENT_SECURITY_POLICY}" />
    <link rel="stylesheet" href="{styles}" />
    <link rel="modulepreload" href="{bindings}" />
    <link rel="preload" href="{module}" as="fetch" crossorigin fetchpriority="low" data-size="{length}" />
    {packs}
    <title>"#
        );
        site.insert(INDEX, index.replacen("<title>", &head, 1));
        Ok(site)
    }
}

impl Site {
    /// Adds the worker's module, which the page downloads once it is live.
    pub fn with_worker(mut self, worker: &Module) -> Result<Self> {
        let bindings = self.insert_hashed("js", &worker.bindings);
        let module = self.insert_hashed("wasm", &worker.binary);
        let tag =
            format!("{WORKER_TAG} data-bindings=\"{bindings}\" data-module=\"{module}\" />\n    <title>");
        let index = self.text(INDEX)?.replacen("<title>", &tag, 1);
        self.insert(INDEX, index);
        Ok(self)
    }

    /// Adds a file under a name that changes with its contents, and returns that name.
    pub(super) fn insert_hashed(&mut self, extension: &str, contents: &[u8]) -> String {
        let name = format!("paxoscope-{}.{extension}", digest(contents));
        self.insert(&name, contents);
        name
    }
}
