//! Builds the search as a WebAssembly module, and times it on an otherwise empty page in Chromium.

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context as _, Result};

use crate::process::{is_root, output, run};
use crate::workspace::Workspace;
use crate::{compile, system};

/// Calls the module repeatedly, because browsers optimise hot code. After a panic,
/// the page reports no time.
const SCRIPT: &str = "\
const module = new WebAssembly.Module(bytes);
let shortest = Infinity;
const end = performance.now() + 5000;
while (performance.now() < end) {
  const { main } = new WebAssembly.Instance(module, {}).exports;
  const start = performance.now();
  main(0, 0);
  shortest = Math.min(shortest, performance.now() - start);
}
document.body.textContent = `shortest ${shortest} ms`;";

/// A page that embeds the module, and the browser that opens it.
pub struct Module {
    page: PathBuf,
    browser: PathBuf,
}

impl Module {
    /// Builds the module with the given Cargo profile, and writes the page.
    pub fn build(workspace: &Workspace, profile: &str) -> Result<Self> {
        compile::wasm_target(workspace)?;
        let target = ["--target", "wasm32-unknown-unknown", "--bin", "in_browser"];
        let mut cargo = workspace.cargo(&["build", "--profile", profile, "-p", "paxoscope-benches"]);
        run(cargo.args(target))?;
        let folder = workspace.target.join("wasm32-unknown-unknown").join(profile);
        let file = folder.join("in_browser.wasm");
        let bytes = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
        let mut page = String::from("<!doctype html><body><script>const bytes = new Uint8Array([");
        for byte in bytes {
            write!(page, "{byte},")?;
        }
        write!(page, "]);\n{SCRIPT}</script>")?;
        let file = folder.join("in_browser.html");
        fs::write(&file, page).with_context(|| format!("cannot write {}", file.display()))?;
        Ok(Module { page: file, browser: system::CHROMIUM.require()? })
    }

    /// Repeats the search for five seconds and returns its shortest time, in seconds.
    pub fn shortest(&self, workspace: &Workspace) -> Result<f64> {
        let profile = workspace.target.join(format!("in-browser-{}", std::process::id()));
        let mut chromium = Command::new(&self.browser);
        chromium.args(["--headless=new", "--disable-gpu", "--no-first-run", "--dump-dom"]);
        chromium.args(["--disable-background-networking", "--disable-component-update", "--disable-sync"]);
        chromium.args(is_root().then_some("--no-sandbox"));
        chromium.arg(format!("--user-data-dir={}", profile.display()));
        let dom = output(chromium.arg(format!("file://{}", self.page.display())));
        fs::remove_dir_all(&profile).ok();
        let dom = dom.context("cannot run Chromium")?;
        let time = dom.split_once("shortest ").and_then(|(_, rest)| rest.split_once(" ms"));
        let time = time.and_then(|(time, _)| time.parse::<f64>().ok());
        time.map(|ms| ms / 1_000.0).with_context(|| format!("the search failed in Chromium: {dom:.2000}"))
    }
}
