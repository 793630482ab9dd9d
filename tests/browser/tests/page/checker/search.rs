//! Running the search in a worker, which stops immediately on cancel, or on the main thread if no worker can start.

use anyhow::{Context, Result, ensure};
use serde_json::json;

use crate::support::{Visit, visit};

/// A cluster whose search takes longer than any test.
pub const ENDLESS: &str = "#/sandbox?proposers=foo:1,bar:2,baz:3&acceptors=5&learners=3";

const NO_WORKERS: &str = "window.RealWorker = Worker;
    window.Worker = class { constructor() { throw new Error('no workers'); } };";

/// Waits until the verdict contains `text`.
pub async fn wait_for_verdict(page: &Visit, text: &str) -> Result<()> {
    let verdict = "document.querySelector('.verdict')?.textContent";
    page.wait_until(&format!("{verdict}?.includes({})", json!(text))).await
}

/// Starts the endless search and waits for its first progress report.
async fn start_search(page: &Visit) -> Result<()> {
    page.key("k").await?;
    page.click("button", "Check from the start").await?;
    wait_for_verdict(page, "states per second").await
}

/// Sets a bound, so that the next search ends soon.
pub async fn set_bound(page: &Visit, name: &str, limit: &str) -> Result<()> {
    page.fill(name, limit).await?;
    page.key("Tab").await
}

async fn wait_for_thread_notice(page: &Visit, is_main_thread: bool) -> Result<()> {
    let has_notice = "document.querySelector('.check').textContent.includes('on the main thread')";
    page.wait_until(&format!("{has_notice} === {is_main_thread}")).await
}

#[tokio::test]
async fn search_runs_in_a_worker_that_cancel_terminates() -> Result<()> {
    visit(ENDLESS, async |page| {
        page.record_workers("").await?;
        start_search(page).await?;
        // The page stays responsive during the search.
        page.key("ArrowRight").await?;
        page.wait_for_status("A prepares").await?;
        ensure!(
            page.holds("workers.length === 1 && !workers[0].isEnded").await?,
            "expected one running worker"
        );
        page.click("button", "Cancel").await?;
        page.wait_until("document.querySelector('.verdict').textContent === ''").await?;
        page.wait_until("workers[0].isEnded").await?;
        page.by_role("button", "From here").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn search_stops_at_the_memory_limit() -> Result<()> {
    visit(ENDLESS, async |page| {
        page.key("k").await?;
        set_bound(page, "memory (MB)", "4").await?;
        page.click("button", "Check from the start").await?;
        wait_for_verdict(page, "Stopped at the memory limit").await?;
        wait_for_verdict(page, "so this is not a proof").await
    })
    .await
}

#[tokio::test]
async fn search_falls_back_to_the_main_thread_with_a_notice() -> Result<()> {
    visit("#/sandbox?protocol=attempt-2", async |page| {
        page.client.execute(NO_WORKERS, Vec::new()).await?;
        page.key("k").await?;
        page.click("button", "Check from the start").await?;
        wait_for_verdict(page, "Violated in 6 steps (shortest run)").await?;
        wait_for_thread_notice(page, true).await
    })
    .await
}

/// Counts the turns of a timer in which the page reads the clock, until it has an idle one.
///
/// A running search reads the clock in every slice, and always has a timer pending for the next. Browsers fire that timer
/// before a later, longer one, so no turn is idle during a search, however slow the machine is.
const WATCH_CLOCK: &str = "const { Date } = window, now = Date.now;
    let isRead = false;
    Date.now = () => (isRead = true, now());
    window.busyTurns = 0;
    window.isIdle = false;
    const watch = () => window.setTimeout(() => {
        window.isIdle = !isRead;
        if (window.isIdle) return void (Date.now = now);
        window.busyTurns += 1;
        isRead = false;
        watch();
    }, 10);
    watch();";

/// On the main thread the module outlives a search, so it must stop on request and be reusable.
#[tokio::test]
async fn main_thread_search_can_be_cancelled_and_restarted() -> Result<()> {
    visit(ENDLESS, async |page| {
        page.client.execute(NO_WORKERS, Vec::new()).await?;
        start_search(page).await?;
        page.client.execute(WATCH_CLOCK, Vec::new()).await?;
        page.wait_until("window.isIdle || window.busyTurns >= 20").await?;
        ensure!(page.holds("!window.isIdle").await?, "a running search should read the clock");
        page.click("button", "Cancel").await?;
        page.wait_until("document.querySelector('.verdict').textContent === ''").await?;
        page.wait_until("window.isIdle").await.context("the cancelled search is still running")?;
        set_bound(page, "maximum steps", "5").await?;
        page.click("button", "Check from the start").await?;
        wait_for_verdict(page, "Stopped at the step limit").await?;
        page.client.execute(WATCH_CLOCK, Vec::new()).await?;
        page.wait_until("window.isIdle").await.context("the cancelled search has resumed")?;
        // Once workers are available again, the next search uses one.
        page.client.execute("window.Worker = RealWorker", Vec::new()).await?;
        page.click("button", "Check from the start").await?;
        wait_for_thread_notice(page, false).await?;
        wait_for_verdict(page, "Stopped at the step limit").await
    })
    .await
}

#[tokio::test]
async fn crashed_search_is_reported_and_can_be_restarted() -> Result<()> {
    visit(ENDLESS, async |page| {
        page.record_workers("").await?;
        start_search(page).await?;
        wait_for_thread_notice(page, false).await?;
        page.client.execute("workers[0].dispatchEvent(new Event('error'))", Vec::new()).await?;
        page.wait_for_alert("has stopped").await?;
        page.wait_until("workers[0].isEnded").await?;
        page.click("button", "Check from the start").await?;
        wait_for_verdict(page, "states per second").await?;
        page.click("button", "Cancel").await
    })
    .await
}
