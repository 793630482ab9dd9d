//! Keeps the modules of the page and its worker compiled between the tests that share a Chromium.
//!
//! Starting a renderer process and compiling the modules take longer than most tests. So all tabs of a site share one
//! process, and the first tab holds on to them. V8 reuses its machine code for any module with the same bytes.
//! Each page still downloads the modules, and gets an instance and a memory of its own.

use std::path::Path;
use std::{env, fs};

use anyhow::Result;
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

/// Whether to keep the modules in this browser. `--full` uses the regular Chromium, with its usual processes.
pub(crate) fn is_wanted(browser: Browser) -> bool {
    browser == Browser::Chromium && env::var_os("PAXOSCOPE_HEADLESS_SHELL").is_some()
}

impl Session {
    /// Starts Chromium, compiles the modules in its first tab, and switches to a second one.
    pub(crate) async fn start_warm() -> Result<Self> {
        const COMPILE: &str = "const [addresses] = arguments;
            const modules = addresses.map(address => WebAssembly.compileStreaming(fetch(address)));
            return Promise.all(modules).then(compiled => { window.kept = compiled; });";
        let mut session = Self::start_with(Browser::Chromium, ARGUMENTS).await?;
        let server = PageServer::start().await?;
        session.client.goto(&server.url("/speaker.html")).await?;
        session.client.execute(COMPILE, vec![json!(module_names()?)]).await?;
        session.driver.module_tab = Some(session.client.window().await?);
        session.replace_tabs().await?;
        Ok(session)
    }
}

fn module_names() -> Result<Vec<String>> {
    let names =
        fs::read_dir(page_folder()?)?.flatten().filter_map(|entry| entry.file_name().into_string().ok());
    Ok(names
        .filter(|name| Path::new(name).extension().is_some_and(|extension| extension == "wasm"))
        .collect())
}
