//! The parts that the page downloads once it is live: content, other languages and the worker.

use anyhow::{Context, Result};
use paxoscope_browser::{PageServer, Session};
use paxoscope_site::Site;
use std::fs;
use std::path::PathBuf;
use tempfile::TempDir;

const LESSON: &str = "/#/lesson/course-adoption/0";
const NOTICE: &str =
    "[...document.querySelectorAll('.problem, .downloading')].map(it => it.textContent).join('')";
/// Delays all downloads until `release()`.
const HOLD: &str = "void ((real, released) => window.fetch = (...request) => released.then(() => real(...request)))\
    (fetch, new Promise(release => window.release = release))";
const DISCONNECT: &str =
    "void (window.realFetch = fetch, window.fetch = () => Promise.reject(new TypeError()))";

/// A host that lacks the worker, and every pack except those with some given files.
struct PartialHost {
    site: Site,
    folder: TempDir,
    server: PageServer,
    session: Session,
}

impl PartialHost {
    async fn with(prefixes: &[&str]) -> Result<Self> {
        let built =
            std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask ci`")?;
        let site = Site::read(&built)?.without_articles()?.without_offline_cache()?;
        let folder = TempDir::new()?;
        site.write(folder.path())?;
        let is_wanted = |path: &str| prefixes.iter().any(|prefix| path.starts_with(prefix));
        for (pack, paths) in site.packs() {
            if !paths.as_array().into_iter().flatten().filter_map(|path| path.as_str()).any(is_wanted) {
                fs::remove_file(folder.path().join(pack))?;
            }
        }
        for file in site.worker_files() {
            fs::remove_file(folder.path().join(file))?;
        }
        let (server, session) = (PageServer::serve(folder.path()).await?, Session::start().await?);
        Ok(PartialHost { site, folder, server, session })
    }

    async fn at_lesson() -> Result<Self> {
        let host = PartialHost::with(&["lessons/course-adoption.md"]).await?;
        host.session.open(&host.server.url(LESSON)).await?;
        Ok(host)
    }

    fn restore(&self) -> Result<()> {
        self.site.files().try_for_each(|(name, bytes)| Ok(fs::write(self.folder.path().join(name), bytes)?))
    }

    async fn wait_for_notice(&self, text: &str) -> Result<()> {
        self.session.wait_until(&format!("{NOTICE}.includes('{text}')")).await
    }

    async fn step(&self) -> Result<()> {
        self.session.press("ArrowRight").await?;
        self.session.wait_until("location.hash.includes('course-adoption/1')").await
    }
}

#[tokio::test]
async fn lesson_needs_neither_the_worker_nor_other_content() -> Result<()> {
    let host = PartialHost::at_lesson().await?;
    host.step().await?;
    assert_eq!(host.session.evaluate(NOTICE).await?, "");
    Ok(())
}

#[tokio::test]
async fn home_page_needs_only_the_answers() -> Result<()> {
    let host = PartialHost::with(&["answers/basics.en.md"]).await?;
    host.session.open(&host.server.url("/")).await?;
    host.session.wait_until("document.querySelectorAll('.question-list li').length === 5").await
}

#[tokio::test]
async fn failed_part_is_reported_and_can_be_retried() -> Result<()> {
    for (action, result) in [
        ("location.hash = '#/lesson/pmmc-store/0'", "location.hash.includes('pmmc-store')"),
        ("location.hash += '?lang=de'", "document.documentElement.lang === 'de'"),
        ("location.hash = '#/lab/promise'", "document.querySelector('source-editor')"),
    ] {
        let host = PartialHost::at_lesson().await?;
        let title = host.session.client.title().await?;
        host.session.evaluate(DISCONNECT).await?;
        host.session.evaluate(&format!("void ({action})")).await?;
        host.wait_for_notice("did not load").await?;
        assert_eq!(host.session.client.title().await?, title);
        host.step().await?;
        host.restore()?;
        host.session.evaluate("void (window.fetch = realFetch)").await?;
        host.session.click("button", "Try again").await?;
        host.session
            .wait_until(&format!("{result} && document.title !== {title:?} && {NOTICE} === ''"))
            .await?;
    }
    Ok(())
}

#[tokio::test]
async fn menu_shows_a_language_only_once_it_has_loaded() -> Result<()> {
    const MENU: &str = "document.querySelector('.languages select')";
    let host = PartialHost::at_lesson().await?;
    host.session.evaluate(DISCONNECT).await?;
    let choose =
        format!("void ({MENU}.value = 'de', {MENU}.dispatchEvent(new Event('change', {{ bubbles: true }})))");
    host.session.evaluate(&choose).await?;
    host.wait_for_notice("did not load").await?;
    assert_eq!(host.session.evaluate(&format!("{MENU}.value")).await?, "en");
    host.restore()?;
    host.session.evaluate("void (window.fetch = realFetch)").await?;
    host.session.click("button", "Try again").await?;
    host.session.wait_until(&format!("{MENU}.value === 'de'")).await
}

#[tokio::test]
async fn page_stays_usable_while_the_next_one_loads() -> Result<()> {
    let host = PartialHost::at_lesson().await?;
    host.restore()?;
    host.session.evaluate(HOLD).await?;
    host.session.evaluate("void (location.hash = '#/lesson/pmmc-store/0')").await?;
    host.wait_for_notice("Loading").await?;
    host.step().await?;
    host.session.evaluate("release()").await?;
    host.session.wait_until(&format!("location.hash.includes('pmmc-store/0') && {NOTICE} === ''")).await
}

#[tokio::test]
async fn going_back_ends_the_wait() -> Result<()> {
    let host = PartialHost::at_lesson().await?;
    host.session.evaluate(HOLD).await?;
    host.session.evaluate("void (location.hash = '#/lab/promise')").await?;
    host.wait_for_notice("Loading").await?;
    host.session.client.back().await?;
    host.session.wait_until(&format!("{NOTICE} === ''")).await
}

#[tokio::test]
async fn link_works_again_after_its_failure_is_dismissed() -> Result<()> {
    let host = PartialHost::at_lesson().await?;
    host.session.evaluate("void (location.hash = '#/lab/promise')").await?;
    host.wait_for_notice("has been updated").await?;
    host.session.evaluate("document.querySelector('.bars .problem .icon').click()").await?;
    host.session.wait_until("location.hash.includes('course-adoption')").await?;
    host.restore()?;
    host.session.evaluate("void (location.hash = '#/lab/promise')").await?;
    host.session.wait_for("source-editor").await.map(drop)
}

#[tokio::test]
async fn request_for_the_worker_goes_on_after_a_retry() -> Result<()> {
    let host = PartialHost::at_lesson().await?;
    host.session.evaluate(DISCONNECT).await?;
    host.session.press("l").await?;
    host.wait_for_notice("did not load").await?;
    host.restore()?;
    host.session.evaluate("void (window.fetch = realFetch)").await?;
    host.session.click("button", "Try again").await?;
    host.session.wait_for(".qr-dark").await.map(drop)
}

#[tokio::test]
async fn search_ends_when_its_failed_download_is_dismissed() -> Result<()> {
    const VERDICT: &str = "document.querySelector('.verdict')?.textContent";
    let host = PartialHost::with(&[""]).await?;
    host.session.open(&host.server.url("/#/sandbox?protocol=attempt-2")).await?;
    host.session.press("k").await?;
    host.session.click("button", "Check from the start").await?;
    host.wait_for_notice("has been updated").await?;
    host.session.evaluate("document.querySelector('.bars .problem .icon').click()").await?;
    host.session.wait_until(&format!("!{VERDICT}?.includes('Searching') && {NOTICE} === ''")).await?;
    host.restore()?;
    host.session.click("button", "Check from the start").await?;
    host.session.wait_until(&format!("{VERDICT}?.includes('Violated in 6 steps')")).await
}

#[tokio::test]
async fn part_that_a_deployment_has_removed_asks_for_a_reload() -> Result<()> {
    let host = PartialHost::at_lesson().await?;
    host.session.evaluate("void (location.hash = '#/lab/promise')").await?;
    host.wait_for_notice("has been updated").await?;
    // This gives the address back to the lesson.
    host.step().await?;
    host.restore()?;
    host.session.click("button", "Reload").await?;
    host.session.wait_for("source-editor").await.map(drop)
}

#[tokio::test]
async fn missing_first_lesson_is_reported() -> Result<()> {
    let host = PartialHost::with(&[]).await?;
    host.session.client.goto(&host.server.url(LESSON)).await?;
    host.session.wait_for(".loading[data-failed]").await?;
    host.restore()?;
    host.session.click("button", "Try again").await?;
    host.session.wait_for("main .card").await.map(drop)
}
