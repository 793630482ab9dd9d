//! The switch from the unoptimized page of `cargo xtask serve` to the build that follows it.

use super::search::{ENDLESS, set_bound, wait_for_verdict};
use crate::support::{Visit, visit_folder};
use anyhow::{Context, Result, ensure};
use paxoscope_site::{OptimizedBuild, Site};
use std::path::PathBuf;

/// Records whether each worker is started on the optimized module.
const RECORD_STARTS: &str = "window.starts = [];
    const { prototype } = window.Worker, post = prototype.postMessage;
    prototype.postMessage = function (message) {
        if (Array.isArray(message)) window.starts.push(message === window.optimizedModule ? 'optimized' : 'own');
        post.call(this, message);
    };";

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
    let publish = |optimized| site.clone().with_optimized_build(optimized)?.write(folder.path());
    publish(OptimizedBuild::Pending)?;
    visit_folder(folder.path(), ENDLESS, async |page| {
        page.client.execute(RECORD_STARTS, Vec::new()).await?;
        page.key("k").await?;
        act(page, &|| publish(OptimizedBuild::Ready(site.clone()))).await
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
        page.wait_until("window.optimizedModule !== undefined").await?;
        page.click("button", "Check from the start").await?;
        page.wait_until("window.starts.join() === 'own,optimized'").await?;
        wait_for_verdict(page, "Stopped at the step limit").await
    })
    .await
}

#[tokio::test]
async fn starter_page_reloads_only_for_the_lab() -> Result<()> {
    /// Counts the page's requests for the current build's name. A reload removes the counter.
    const COUNT_POLLS: &str = "window.polls = 0;
        const { fetch } = window;
        window.fetch = (address) => {
            if (address === 'build.txt') window.polls += 1;
            return fetch(address);
        };";
    let site = built_site()?;
    let folder = tempfile::tempdir()?;
    site.clone().into_starter()?.write(folder.path())?;
    visit_folder(folder.path(), ENDLESS, async |page| {
        site.clone().with_optimized_build(OptimizedBuild::Pending)?.write(folder.path())?;
        page.client.execute(COUNT_POLLS, Vec::new()).await?;
        page.wait_until("window.polls >= 3").await?;
        // The tested module has the lab, so this stands in for the starter's notice.
        page.client.execute("document.body.classList.add('awaits-lab')", Vec::new()).await?;
        page.wait_until("window.polls === undefined && document.querySelector('.card')").await
    })
    .await
}
