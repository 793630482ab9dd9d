//! Offline use, and updating from one build to the next.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use paxoscope_browser::{PageServer, SUB_PATH, Session};
use serde_json::json;
use tempfile::TempDir;

use crate::support::{DESKTOP, PHONE};

/// A temporary copy of the built page, which a test can modify to simulate a new build.
struct Build(TempDir);

impl Build {
    fn copied() -> Result<Self> {
        let page =
            std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
        let folder = TempDir::new()?;
        copy(&page, folder.path())?;
        Ok(Self(folder))
    }

    fn folder(&self) -> &Path {
        self.0.path()
    }

    /// Simulates a new build by changing `index.html` and the speaker window's style sheet. Returns the new build ID.
    fn rebuild(&self) -> Result<String> {
        let index = self.read("index.html")?;
        let old = index.split_once("name=\"build\" content=\"").and_then(|(_, rest)| rest.split_once('"'));
        let old = old.context("the page has no build ID")?.0;
        let new = digest(old);
        let worker = self.read("offline.js")?.replacen(old, &new, 1);
        fs::write(self.folder().join("offline.js"), worker)?;
        self.change("index.html", &index.replacen(old, &new, 1))?;
        self.change("speaker.css", &format!("/* {new} */"))?;
        Ok(new)
    }

    /// Writes a file and updates its digest in the service worker's file list.
    fn change(&self, name: &str, text: &str) -> Result<()> {
        let line = |text: &str| format!("\"{name}\":\"{}\"", digest(text));
        let (worker, before) = (self.read("offline.js")?, line(&self.read(name)?));
        ensure!(worker.contains(&before), "{before} is not in the list");
        fs::write(self.folder().join("offline.js"), worker.replacen(&before, &line(text), 1))?;
        Ok(fs::write(self.folder().join(name), text)?)
    }

    fn read(&self, name: &str) -> Result<String> {
        fs::read_to_string(self.folder().join(name)).with_context(|| name.to_owned())
    }
}

/// Returns the first 16 hex digits of the text's SHA-256, which is enough to distinguish files.
fn digest(text: &str) -> String {
    let hash = hmac_sha256::Hash::hash(text.as_ref());
    format!("{:016x}", hash[..8].iter().fold(0, |all: u64, byte| all << 8 | u64::from(*byte)))
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy(&entry.path(), &target)?;
        } else {
            fs::copy(entry.path(), target)?;
        }
    }
    Ok(())
}

pub async fn wait_for_offline_state(session: &Session, state: &str) -> Result<()> {
    session.wait_until(&format!("document.documentElement.dataset.offline === '{state}'")).await
}

/// Opens the page and reloads it, because the page is cached only on a second visit.
async fn open_twice(session: &Session, address: &str) -> Result<()> {
    session.open(address).await?;
    wait_for_offline_state(session, "offer").await?;
    session.reload_document().await
}

async fn wait_for_build(session: &Session, build: &str) -> Result<()> {
    session.wait_until(&format!("document.querySelector('meta[name=build]')?.content === '{build}'")).await?;
    // Firefox logs an error for a download that the next step interrupts.
    session.wait_for_downloads().await
}

/// Fetches a URL from the open page. Returns the body, or `nothing` if the request fails.
async fn fetch_text(session: &Session, address: &str) -> Result<String> {
    let script = "const done = arguments[1];
        fetch(arguments[0]).then(answer => answer.text()).then(done, () => done('nothing'))";
    let text = session.client.execute_async(script, vec![json!(address)]).await?;
    Ok(text.as_str().unwrap_or_default().to_owned())
}

#[tokio::test]
async fn page_works_offline_after_a_second_visit() -> Result<()> {
    let mut server = PageServer::start().await?;
    let session = Session::start().await?;
    session.resize(DESKTOP).await?;
    open_twice(&session, &server.url(SUB_PATH)).await?;
    wait_for_offline_state(&session, "ready").await?;
    session.wait_until("navigator.serviceWorker.controller").await?;
    let strays: Vec<_> = server.take_paths().into_iter().filter(|path| !path.starts_with(SUB_PATH)).collect();
    assert!(strays.is_empty(), "{strays:?}");
    server.stop().await?;
    assert_eq!(fetch_text(&session, "/nothing").await?, "nothing", "the network is gone");

    // The open page can navigate to a lesson that it has not shown before.
    session.goto_route("#/lesson/two-proposers/3").await?;
    session.wait_until("document.querySelectorAll('.card').length > 2").await?;
    session.reload().await?;
    session.wait_until("document.querySelectorAll('.card').length > 2").await?;
    session.press("ArrowRight").await?;
    session.wait_until("location.hash === '#/lesson/two-proposers/4'").await?;
    // The tools worker also loads from the cache.
    session.press("l").await?;
    session.wait_until("document.querySelector('.share-body svg path')").await?;
    session.press("Escape").await?;
    // So does a lecture, which the page fetches only when it is opened.
    session.goto_route("#/lectures/raft").await?;
    session.wait_for(".item-row").await?;
    session.press("?").await?;
    session.wait_until("document.querySelector('.about').innerText.includes('Available offline.')").await
}

#[tokio::test]
async fn new_build_waits_for_confirmation_and_keeps_the_run() -> Result<()> {
    let build = Build::copied()?;
    let server = PageServer::serve(build.folder()).await?;
    let session = Session::start().await?;
    session.resize(DESKTOP).await?;
    open_twice(&session, &server.url("/#/sandbox")).await?;
    wait_for_offline_state(&session, "ready").await?;
    let old = session.evaluate("document.querySelector('meta[name=build]').content").await?;
    let old = old.as_str().context("the build ID is not a string")?;
    let new = build.rebuild()?;

    // A returning visitor gets the complete old build and is offered the update.
    session.reload().await?;
    wait_for_build(&session, old).await?;
    session.press("1").await?;
    session.press("ArrowRight").await?;
    wait_for_offline_state(&session, "update").await?;
    ensure!(
        !fetch_text(&session, "speaker.css").await?.contains(&new),
        "a page of the old build gets files of the new one"
    );
    for viewport in [DESKTOP, PHONE] {
        session.resize(viewport).await?;
        session.check_accessibility(&format!("{} px wide", viewport.width)).await?;
    }
    session.resize(DESKTOP).await?;
    let status = session.evaluate("document.querySelector('p[role=status]').textContent").await?;
    assert_ne!(status, json!("Nothing has happened yet."));

    // Updating in a second window leaves the first on the old build.
    let first = session.client.window().await?;
    let second = session.client.new_window(true).await?.handle;
    session.client.switch_to_window(second).await?;
    session.client.goto(&server.url("/")).await?;
    wait_for_build(&session, old).await?;
    wait_for_offline_state(&session, "update").await?;
    session.click("button", "Update").await?;
    wait_for_build(&session, &new).await?;
    ensure!(
        fetch_text(&session, "speaker.css").await?.contains(&new),
        "a page of the new build gets files of the old one"
    );
    session.client.close_window().await?;
    session.client.switch_to_window(first).await?;
    wait_for_build(&session, old).await?;
    ensure!(
        !fetch_text(&session, "speaker.css").await?.contains(&new),
        "updating the second window changed the first"
    );

    session.click("button", "Update").await?;
    wait_for_build(&session, &new).await?;
    let has_same_status = format!("document.querySelector('p[role=status]')?.textContent === {status}");
    session.wait_until(&has_same_status).await.context("the run is lost")?;
    wait_for_offline_state(&session, "ready").await?;
    // The old build is deleted once no window uses it.
    let list_caches = "const done = arguments[0]; caches.keys().then(names => done(names.filter(name => !name.endsWith(' pages'))))";
    for _ in 0..50 {
        let caches = session.client.execute_async(list_caches, Vec::new()).await?;
        if caches.as_array().is_some_and(|caches| caches.len() == 1 && caches[0].to_string().contains(&new)) {
            assert_eq!(session.console_errors().await?, Vec::<String>::new());
            return Ok(());
        }
        session.settle().await?;
    }
    anyhow::bail!("the old build is still cached")
}

#[tokio::test]
async fn mismatched_files_are_not_cached() -> Result<()> {
    let build = Build::copied()?;
    // Simulate a host in the middle of a deployment.
    fs::write(build.folder().join("speaker.css"), "/* of another build */")?;
    let server = PageServer::serve(build.folder()).await?;
    let session = Session::start().await?;
    open_twice(&session, &server.url("/")).await?;
    wait_for_offline_state(&session, "filling").await?;
    wait_for_offline_state(&session, "failed").await?;
    session.wait_until("document.body.innerText.includes('could not be saved for offline use')").await?;
    session.reload().await?;
    assert_eq!(session.evaluate("navigator.serviceWorker.controller").await?, json!(null));
    Ok(())
}

#[tokio::test]
async fn worker_without_a_build_clears_caches_and_unregisters() -> Result<()> {
    let build = Build::copied()?;
    let server = PageServer::serve(build.folder()).await?;
    let session = Session::start().await?;
    open_twice(&session, &server.url("/")).await?;
    wait_for_offline_state(&session, "ready").await?;
    fs::write(build.folder().join("offline.js"), include_str!("../../../../../static/offline.js"))?;
    fs::write(build.folder().join("index.html"), "<!doctype html><title>Something else</title>")?;
    session.reload_document().await?;
    session.wait_until("document.title === 'Something else'").await?;
    let count_remaining = "const done = arguments[0];
        Promise.all([caches.keys(), navigator.serviceWorker.getRegistrations()]).then(all => done(all.flat().length))";
    // The cleanup may still be running when the new page appears.
    for _ in 0..100 {
        if session.client.execute_async(count_remaining, Vec::new()).await? == json!(0) {
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    anyhow::bail!("a cache or service worker remains")
}

/// Asks Chromium for installability errors, which cover the manifest, the icons and the service worker.
#[tokio::test]
async fn page_is_installable_in_chromium() -> Result<()> {
    let session = Session::start().await?;
    let server = PageServer::start().await?;
    open_twice(&session, &server.url("/")).await?;
    wait_for_offline_state(&session, "ready").await?;
    let response = session.devtools("Page.getInstallabilityErrors", json!({})).await?;
    assert_eq!(response["installabilityErrors"], json!([]));
    let manifest = session.devtools("Page.getAppManifest", json!({})).await?;
    assert_eq!(manifest["errors"], json!([]));
    ensure!(manifest["url"].as_str().is_some_and(|url| url.ends_with("/manifest.json")), "{manifest}");
    Ok(())
}

/// Only Chromium exposes the data saver setting.
#[tokio::test]
async fn data_saver_requires_consent_to_cache_in_chromium() -> Result<()> {
    let session = Session::start().await?;
    let server = PageServer::start().await?;
    let source = "Object.defineProperty(Navigator.prototype, 'connection', { value: { saveData: true } })";
    session.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await?;
    open_twice(&session, &server.url("/")).await?;
    wait_for_offline_state(&session, "offer").await?;
    // The offer comes before the page is live and takes keys.
    session.wait_until("document.querySelector('main')").await?;
    session.settle().await?;
    session.press("?").await?;
    session.click("button", "Save for offline use (3 MB)").await?;
    wait_for_offline_state(&session, "ready").await
}

#[tokio::test]
async fn embedded_page_is_not_cached() -> Result<()> {
    let server = PageServer::start().await?;
    let session = Session::start().await?;
    session.open(&server.url("/")).await?;
    let script = "const frame = document.createElement('iframe');
        frame.src = './?embed#/lesson/duel/0';
        document.body.replaceChildren(frame)";
    session.client.execute(script, Vec::new()).await?;
    let inside = "document.querySelector('iframe').contentDocument";
    session.wait_until(&format!("{inside}?.querySelector('.presentation')")).await?;
    assert_eq!(
        session.evaluate(&format!("{inside}.documentElement.dataset.offline ?? null")).await?,
        json!(null)
    );
    Ok(())
}
