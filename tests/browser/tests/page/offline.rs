//! The page without a network, and from one build to the next.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use paxoscope_browser::{Browser, PageServer, SUB_PATH, Session};
use serde_json::json;
use sha2::{Digest as _, Sha256};
use tempfile::TempDir;

use crate::support::{DESKTOP, PHONE};

/// The page as it was built, in a folder of its own, where it can be built anew.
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

    /// Another build, with another page and another style for the speaker's window. Returns its name.
    fn renew(&self) -> Result<String> {
        let index = self.read("index.html")?;
        let old = index.split_once("name=\"build\" content=\"").and_then(|(_, rest)| rest.split_once('"'));
        let old = old.context("the page does not say its build")?.0;
        let new = digest(old);
        let worker = self.read("offline.js")?.replacen(old, &new, 1);
        fs::write(self.folder().join("offline.js"), worker)?;
        self.change("index.html", &index.replacen(old, &new, 1))?;
        self.change("speaker.css", &format!("/* {new} */"))?;
        Ok(new)
    }

    /// Writes a file, and its digest into the list.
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

/// The first 16 digits of a text's SHA-256: so much tells files apart.
fn digest(text: &str) -> String {
    let hash = Sha256::digest(text);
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

async fn becomes(session: &Session, state: &str) -> Result<()> {
    session.wait_until(&format!("document.documentElement.dataset.offline === '{state}'")).await
}

/// Opens the page, and comes back to it: only then it is kept.
async fn open_twice(session: &Session, address: &str) -> Result<()> {
    session.open(address).await?;
    becomes(session, "offer").await?;
    reload(session).await
}

async fn is_of(session: &Session, build: &str) -> Result<()> {
    session.wait_until(&format!("document.querySelector('meta[name=build]')?.content === '{build}'")).await?;
    session.wait_until("document.querySelector('main')").await?;
    session.settle().await
}

/// Loads the page anew as a person does. The driver's own command passes over the worker in Firefox.
async fn reload(session: &Session) -> Result<()> {
    session.evaluate("void (window.isOld = true, setTimeout(() => location.reload()))").await?;
    session.wait_until("!window.isOld && document.readyState === 'complete'").await
}

/// What an address of the page holds, for the page that is open.
async fn fetched(session: &Session, address: &str) -> Result<String> {
    let script = "const done = arguments[1];
        fetch(arguments[0]).then(answer => answer.text()).then(done, () => done('nothing'))";
    let text = session.client.execute_async(script, vec![json!(address)]).await?;
    Ok(text.as_str().unwrap_or_default().to_owned())
}

#[tokio::test]
async fn page_works_without_a_network_once_somebody_has_come_back() -> Result<()> {
    let mut server = PageServer::start().await?;
    let session = Session::start().await?;
    session.resize(DESKTOP).await?;
    open_twice(&session, &server.url(SUB_PATH)).await?;
    becomes(&session, "ready").await?;
    session.wait_until("navigator.serviceWorker.controller").await?;
    let strays: Vec<_> = server.take_paths().into_iter().filter(|path| !path.starts_with(SUB_PATH)).collect();
    assert!(strays.is_empty(), "{strays:?}");
    server.stop().await?;
    assert_eq!(fetched(&session, "/nothing").await?, "nothing", "the network is gone");

    // The page that is open goes on, to a lesson that it has never shown.
    session.goto_route("#/lesson/two-proposers/3").await?;
    session.wait_until("document.querySelectorAll('.card').length > 2").await?;
    reload(&session).await?;
    session.wait_until("document.querySelectorAll('.card').length > 2").await?;
    session.press("ArrowRight").await?;
    session.wait_until("location.hash === '#/lesson/two-proposers/4'").await?;
    // The tools come from where the page comes from.
    session.press("l").await?;
    session.wait_until("document.querySelector('.share-body svg path')").await?;
    session.press("Escape").await?;
    session.press("?").await?;
    session.wait_until("document.querySelector('.about').innerText.includes('Available offline.')").await
}

#[tokio::test]
async fn new_build_waits_until_it_is_wanted_and_the_run_survives_it() -> Result<()> {
    let build = Build::copied()?;
    let server = PageServer::serve(build.folder()).await?;
    let session = Session::start().await?;
    session.resize(DESKTOP).await?;
    open_twice(&session, &server.url("/#/sandbox")).await?;
    becomes(&session, "ready").await?;
    let old = session.evaluate("document.querySelector('meta[name=build]').content").await?;
    let old = old.as_str().context("a build has a name")?;
    let new = build.renew()?;

    // Whoever comes back has the old build, whole, and hears of the new one.
    reload(&session).await?;
    is_of(&session, old).await?;
    session.press("1").await?;
    session.press("ArrowRight").await?;
    becomes(&session, "update").await?;
    ensure!(
        !fetched(&session, "speaker.css").await?.contains(&new),
        "a page of the old build gets files of the new one"
    );
    for viewport in [DESKTOP, PHONE] {
        session.resize(viewport).await?;
        session.has_no_fault(&format!("{} px wide", viewport.width)).await?;
    }
    session.resize(DESKTOP).await?;
    let said = session.evaluate("document.querySelector('p[role=status]').textContent").await?;
    assert_ne!(said, json!("Nothing has happened yet."));

    // Another window goes on to the new build. This one stays what it is.
    let first = session.client.window().await?;
    let second = session.client.new_window(true).await?.handle;
    session.client.switch_to_window(second).await?;
    session.client.goto(&server.url("/")).await?;
    is_of(&session, old).await?;
    becomes(&session, "update").await?;
    session.click("button", "Update").await?;
    is_of(&session, &new).await?;
    ensure!(
        fetched(&session, "speaker.css").await?.contains(&new),
        "a page of the new build gets files of the old one"
    );
    session.client.close_window().await?;
    session.client.switch_to_window(first).await?;
    is_of(&session, old).await?;
    ensure!(!fetched(&session, "speaker.css").await?.contains(&new), "the other window has changed this one");

    session.click("button", "Update").await?;
    is_of(&session, &new).await?;
    let is_said = format!("document.querySelector('p[role=status]')?.textContent === {said}");
    session.wait_until(&is_said).await.context("the run is lost")?;
    becomes(&session, "ready").await?;
    // The old build goes when nobody has it open any more.
    let counted = "const done = arguments[0]; caches.keys().then(names => done(names.filter(name => !name.endsWith(' pages'))))";
    for _ in 0..50 {
        let kept = session.client.execute_async(counted, Vec::new()).await?;
        if kept.as_array().is_some_and(|kept| kept.len() == 1 && kept[0].to_string().contains(&new)) {
            assert_eq!(session.console_errors().await?, Vec::<String>::new());
            return Ok(());
        }
        session.settle().await?;
    }
    anyhow::bail!("the old build is still there")
}

#[tokio::test]
async fn files_that_do_not_belong_together_are_not_kept() -> Result<()> {
    let build = Build::copied()?;
    // A host that is just being given another build.
    fs::write(build.folder().join("speaker.css"), "/* of another build */")?;
    let server = PageServer::serve(build.folder()).await?;
    let session = Session::start().await?;
    open_twice(&session, &server.url("/")).await?;
    becomes(&session, "filling").await?;
    becomes(&session, "failed").await?;
    session.wait_until("document.body.innerText.includes('could not be saved for offline use')").await?;
    reload(&session).await?;
    session.wait_until("document.querySelector('main')").await?;
    assert_eq!(session.evaluate("navigator.serviceWorker.controller").await?, json!(null));
    Ok(())
}

#[tokio::test]
async fn worker_without_a_build_takes_away_what_was_kept_and_itself() -> Result<()> {
    let build = Build::copied()?;
    let server = PageServer::serve(build.folder()).await?;
    let session = Session::start().await?;
    open_twice(&session, &server.url("/")).await?;
    becomes(&session, "ready").await?;
    fs::write(build.folder().join("offline.js"), include_str!("../../../../static/offline.js"))?;
    fs::write(build.folder().join("index.html"), "<!doctype html><title>Something else</title>")?;
    reload(&session).await?;
    session.wait_until("document.title === 'Something else'").await?;
    let left = "const done = arguments[0];
        Promise.all([caches.keys(), navigator.serviceWorker.getRegistrations()]).then(all => done(all.flat().length))";
    // It may still be at it when the new page is there.
    for _ in 0..100 {
        if session.client.execute_async(left, Vec::new()).await? == json!(0) {
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    anyhow::bail!("something is still kept")
}

/// Chromium is asked what keeps it from installing the page: its manifest, its icons and its worker are as they must be.
#[tokio::test]
async fn browser_would_install_the_page_in_chromium() -> Result<()> {
    let session = Session::start().await?;
    if session.browser != Browser::Chromium {
        return Ok(());
    }
    let server = PageServer::start().await?;
    open_twice(&session, &server.url("/")).await?;
    becomes(&session, "ready").await?;
    let answer = session.devtools("Page.getInstallabilityErrors", json!({})).await?;
    assert_eq!(answer["installabilityErrors"], json!([]));
    let manifest = session.devtools("Page.getAppManifest", json!({})).await?;
    assert_eq!(manifest["errors"], json!([]));
    ensure!(manifest["url"].as_str().is_some_and(|url| url.ends_with("/manifest.json")), "{manifest}");
    Ok(())
}

/// Only Chromium says that somebody counts bytes.
#[tokio::test]
async fn who_counts_bytes_is_asked_first_in_chromium() -> Result<()> {
    let session = Session::start().await?;
    if session.browser != Browser::Chromium {
        return Ok(());
    }
    let server = PageServer::start().await?;
    let source = "Object.defineProperty(Navigator.prototype, 'connection', { value: { saveData: true } })";
    session.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await?;
    open_twice(&session, &server.url("/")).await?;
    becomes(&session, "offer").await?;
    session.press("?").await?;
    session.click("button", "Save for offline use (1 MB)").await?;
    becomes(&session, "ready").await
}

#[tokio::test]
async fn frame_keeps_nothing() -> Result<()> {
    let server = PageServer::start().await?;
    let session = Session::start().await?;
    session.open(&server.url("/")).await?;
    let script = "const frame = document.createElement('iframe');
        frame.src = './?embed#/lesson/duel/0';
        document.body.replaceChildren(frame)";
    session.client.execute(script, Vec::new()).await?;
    let inside = "document.querySelector('iframe').contentDocument";
    session.wait_until(&format!("{inside}?.querySelector('.hall')")).await?;
    assert_eq!(
        session.evaluate(&format!("{inside}.documentElement.dataset.offline ?? null")).await?,
        json!(null)
    );
    Ok(())
}
