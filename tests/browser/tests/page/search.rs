//! Who searches: a worker, which ends at once when it is told so; or, where there is none, the page's own thread.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::support::{Visit, visit};

/// A cluster whose search takes longer than any test.
const ENDLESS: &str = "#/sandbox?proposers=foo:1,bar:2,baz:3&acceptors=5&learners=3";

const NO_WORKERS: &str = "window.RealWorker = Worker;
    window.Worker = class { constructor() { throw new Error('no workers'); } };";

/// Waits until the verdict says something.
pub async fn verdict_says(page: &Visit, words: &str) -> Result<()> {
    let verdict = "document.querySelector('.verdict')?.textContent";
    page.wait_until(&format!("{verdict}?.includes({})", json!(words))).await
}

/// Begins the endless search, and waits until it has said how far it is.
async fn begin(page: &Visit) -> Result<()> {
    page.key("k").await?;
    page.click("button", "Check from the start").await?;
    verdict_says(page, "states per second").await
}

/// Sets a bound, so that the next search ends soon.
async fn set_bound(page: &Visit, name: &str, most: &str) -> Result<()> {
    page.fill(name, most).await?;
    page.key("Tab").await
}

async fn says_where(page: &Visit, is_here: bool) -> Result<()> {
    let says = "document.querySelector('.check').textContent.includes('on the main thread')";
    page.wait_until(&format!("{says} === {is_here}")).await
}

#[tokio::test]
async fn search_goes_on_beside_the_page_and_cancelling_ends_its_worker() -> Result<()> {
    visit(ENDLESS, async |page| {
        page.note_workers("").await?;
        begin(page).await?;
        // The page is not waiting for it.
        page.key("ArrowRight").await?;
        page.says("A prepares").await?;
        ensure!(page.holds("workers.length === 1 && !workers[0].isEnded").await?, "one worker searches");
        page.click("button", "Cancel").await?;
        page.wait_until("document.querySelector('.verdict').textContent === ''").await?;
        page.wait_until("workers[0].isEnded").await?;
        page.by_role("button", "From here").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn search_ends_when_its_memory_is_used_up() -> Result<()> {
    visit(ENDLESS, async |page| {
        page.key("k").await?;
        set_bound(page, "memory (MB)", "4").await?;
        page.click("button", "Check from the start").await?;
        verdict_says(page, "Stopped at the memory limit").await?;
        verdict_says(page, "so this is not a proof").await
    })
    .await
}

#[tokio::test]
async fn without_a_worker_the_search_runs_on_the_page_and_says_so() -> Result<()> {
    visit("#/sandbox?protocol=attempt-2", async |page| {
        page.client.execute(NO_WORKERS, Vec::new()).await?;
        page.key("k").await?;
        page.click("button", "Check from the start").await?;
        verdict_says(page, "Violated in 6 steps (shortest run)").await?;
        says_where(page, true).await
    })
    .await
}

/// The module stays there, so it must be told to stop, and be found again.
#[tokio::test]
async fn without_a_worker_a_search_is_cancelled_and_the_next_one_begins() -> Result<()> {
    visit(ENDLESS, async |page| {
        page.client.execute(NO_WORKERS, Vec::new()).await?;
        begin(page).await?;
        page.click("button", "Cancel").await?;
        page.wait_until("document.querySelector('.verdict').textContent === ''").await?;
        set_bound(page, "maximum steps", "5").await?;
        page.click("button", "Check from the start").await?;
        verdict_says(page, "Stopped at the step limit").await?;
// A running search reads the clock in every slice.
page.evaluate("void (window.readings = 0, window.Date.now = (now => () => (window.readings++, now()))(window.Date.now))").await?;
page.settle().await?;
ensure!(page.holds("window.readings < 3").await?, "the cancelled search goes on");
        // Workers can be had again: so the next search has one.
        page.client.execute("window.Worker = RealWorker", Vec::new()).await?;
        page.click("button", "Check from the start").await?;
        says_where(page, false).await?;
        verdict_says(page, "Stopped at the step limit").await
    })
    .await
}

#[tokio::test]
async fn crashed_search_is_reported_and_can_be_started_again() -> Result<()> {
    visit(ENDLESS, async |page| {
        page.note_workers("").await?;
        begin(page).await?;
        says_where(page, false).await?;
        page.client.execute("workers[0].dispatchEvent(new Event('error'))", Vec::new()).await?;
        page.alerts("has stopped").await?;
        page.wait_until("workers[0].isEnded").await?;
        page.click("button", "Check from the start").await?;
        verdict_says(page, "states per second").await?;
        page.click("button", "Cancel").await
    })
    .await
}
