//! The switch from the unoptimized page of `cargo xtask serve` to the build that follows it.

use super::search::{ENDLESS, set_bound, wait_for_verdict};
use crate::support::{Visit, visit_folder};
use anyhow::{Context, Result, ensure};
use paxoscope_site::{OptimizedBuild, Site};
use std::path::PathBuf;

/// Records the bindings on which each worker is started.
const RECORD_STARTS: &str = "window.starts = [];
    const { prototype } = window.Worker, post = prototype.postMessage;
    prototype.postMessage = function (message) {
        if (Array.isArray(message)) window.starts.push(message[0].includes('?fast') ? 'optimized' : 'own');
        post.call(this, message);
    };";

/// Returns the site with its index edited.
fn edited(site: &Site, edit: impl Fn(&str) -> String) -> Site {
    let index = site.files().find(|(name, _)| *name == "index.html").expect("a site has an index");
    let text = edit(&String::from_utf8_lossy(index.1));
    site.files().chain([(index.0, text.as_bytes())]).collect()
}

fn built_site() -> Result<Site> {
    let built = std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask ci`")?;
    Site::read(&built)?.without_offline_cache()
}

/// Visits a page whose optimized build is pending. `act` gets the function that finishes the build.
async fn visit_quick_page(
    act: impl AsyncFnOnce(&Visit, &dyn Fn() -> Result<()>) -> Result<()>,
) -> Result<()> {
    let site = built_site()?;
    let folder = tempfile::tempdir()?;
    let fast = edited(&site, |index| index.replace(".js\" data-module", ".js?fast\" data-module"));
    let publish =
        |optimized| site.clone().with_live_reload()?.with_optimized_build(optimized)?.write(folder.path());
    publish(OptimizedBuild::Pending)?;
    visit_folder(folder.path(), ENDLESS, async |page| {
        page.client.execute(RECORD_STARTS, Vec::new()).await?;
        page.key("k").await?;
        act(page, &|| publish(OptimizedBuild::Ready(fast.clone()))).await
    })
    .await
}

async fn wait_for_notice(page: &Visit, text: &str) -> Result<()> {
    page.wait_until(&format!("document.querySelector('.slow-check')?.textContent.includes('{text}')")).await
}

#[tokio::test]
async fn running_check_continues_and_the_next_one_switches() -> Result<()> {
    visit_quick_page(async |page, finish_build| {
        page.click("button", "Check from the start").await?;
        wait_for_notice(page, "still being built").await?;
        finish_build()?;
        wait_for_notice(page, "is ready").await?;
        assert_eq!(page.list("window.starts").await?, ["own"]);
        page.click("button", "Cancel").await?;
        page.click("button", "Check from the start").await?;
        wait_for_verdict(page, "states per second").await?;
        assert_eq!(page.list("window.starts").await?, ["own", "optimized"]);
        ensure!(page.holds("!document.querySelector('.slow-check')").await?, "a fast check has a notice");
        page.click("button", "Cancel").await
    })
    .await
}

#[tokio::test]
async fn idle_worker_is_replaced() -> Result<()> {
    visit_quick_page(async |page, finish_build| {
        set_bound(page, "maximum steps", "3").await?;
        page.click("button", "Check from the start").await?;
        wait_for_verdict(page, "Stopped at the step limit").await?;
        finish_build()?;
        page.wait_until("performance.getEntriesByType('resource').some(it => it.name.includes('?fast'))")
            .await?;
        page.settle().await?;
        page.click("button", "Check from the start").await?;
        page.wait_until("window.starts.join() === 'own,optimized'").await?;
        wait_for_verdict(page, "Stopped at the step limit").await
    })
    .await
}

#[tokio::test]
async fn page_opens_before_its_worker_is_built() -> Result<()> {
    let site = built_site()?.with_live_reload()?;
    let without_worker = edited(&site, |index| index.replace("<meta name=\"worker\"", "<meta name=\"none\""));
    let folder = tempfile::tempdir()?;
    without_worker.with_optimized_build(OptimizedBuild::Pending)?.write(folder.path())?;
    visit_folder(folder.path(), "#/sandbox", async |page| {
        page.evaluate("void (window.isSamePage = true, location.hash = '#/lab/promise')").await?;
        page.wait_until("document.querySelector('.downloading').textContent.includes('still being built')")
            .await?;
        site.with_optimized_build(OptimizedBuild::Pending)?.write(folder.path())?;
        page.wait_until("window.isSamePage && document.querySelector('source-editor')").await
    })
    .await
}
