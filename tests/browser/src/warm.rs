//! Keeps the page's module compiled between the tests that share a Chromium.
//!
//! Starting a renderer process and compiling the module take longer than most tests. So all tabs of a site share one
//! process, and the first tab holds on to the module. V8 reuses its machine code for any module with the same bytes.
//! Each page still downloads the module and gets an instance and a memory of its own.

use std::{env, fs};

use anyhow::{Context, Result};
use serde_json::json;

use crate::server::page_folder;
use crate::{Browser, PageServer, Session};

const ARGUMENTS: &[&str] = &[
    // A site does not include the port, so all test servers belong to the same one.
    "--process-per-site",
    // Fewer processes exchange fewer messages.
    "--in-process-gpu",
    "--enable-features=NetworkServiceInProcess2",
    // A tab keeps its compositor when it loads another page.
    "--disable-features=RenderDocument",
    // Never write the module to the code cache. V8 would serialize it once for every page that has ever loaded it,
    // and the next page would wait for that, late in a run for longer than the driver's timeout.
    "--js-flags=--wasm-caching-threshold=2147483647",
];

/// Whether to keep the module in this browser. `--full` uses the regular Chromium, with its usual processes.
pub(crate) fn is_wanted(browser: Browser) -> bool {
    browser == Browser::Chromium && env::var_os("PAXOSCOPE_HEADLESS_SHELL").is_some()
}

impl Session {
    /// Starts Chromium, compiles the module in its first tab, and switches to a second one.
    pub(crate) async fn start_warm() -> Result<Self> {
        const COMPILE: &str = "const [address] = arguments;
            return WebAssembly.compileStreaming(fetch(address)).then(module => { window.kept = module; });";
        let mut session = Self::start_with(Browser::Chromium, ARGUMENTS).await?;
        let server = PageServer::start().await?;
        session.client.goto(&server.url("/speaker.html")).await?;
        session.client.execute(COMPILE, vec![json!(module_name()?)]).await?;
        session.driver.module_tab = Some(session.client.window().await?);
        session.replace_tabs().await?;
        Ok(session)
    }
}

fn module_name() -> Result<String> {
    let mut paths = fs::read_dir(page_folder()?)?.flatten().map(|entry| entry.path());
    let module = paths.find(|path| path.extension().is_some_and(|extension| extension == "wasm"));
    let name = module.as_ref().and_then(|path| path.file_name()).context("the page has no module")?;
    Ok(name.to_string_lossy().into_owned())
}
