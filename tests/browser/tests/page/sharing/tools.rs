//! The worker that exports and reads files.

use anyhow::{Result, ensure};
use paxoscope_browser::{PageServer, Session};
use serde_json::json;

use crate::support::{Visit, visit};

/// The text of the dialog's error message.
const DIALOG_ERROR: &str = "document.querySelector('dialog [role=alert]')?.textContent";

/// Waits until the dialog's error message contains `text`.
async fn wait_for_dialog_error(page: &Visit, text: &str) -> Result<()> {
    page.wait_until(&format!("{DIALOG_ERROR}?.includes({})", json!(text))).await
}

async fn make_a_run(page: &Visit) -> Result<()> {
    page.keys(&["1", "ArrowRight", "ArrowRight"]).await?;
    page.wait_for_status("A₂ receives prepare (1,A) from A.").await
}

#[tokio::test]
async fn worker_starts_on_first_use_and_shares_the_module() -> Result<()> {
    for path in ["/", "/any/sub/path/"] {
        let (server, session) = (PageServer::start().await?, Session::start().await?);
        session.open(&server.url(&format!("{path}#/sandbox"))).await?;
        let first = server.take_paths();
        ensure!(!first.iter().any(|requested| requested.contains("worker")), "{first:?}");
        session.press("l").await?;
        session.wait_for(".qr-dark").await?;
        let then = server.take_paths();
        ensure!(then.contains(&format!("{path}worker.js")), "{then:?}");
        ensure!(!then.iter().any(|requested| requested.contains(".wasm")), "{then:?}");
        assert_eq!(session.console_errors().await?, Vec::<String>::new());
        assert_eq!(session.requests_outside(&server.origin).await?, Vec::<String>::new());
    }
    Ok(())
}

#[tokio::test]
async fn crashed_worker_is_reported_and_restarted() -> Result<()> {
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.record_workers("").await?;
        page.record_downloads().await?;
        page.key("l").await?;
        page.wait_for(".qr-dark").await?;
        // Simulate a worker that stops receiving messages and then crashes.
        page.client.execute("workers[0].postMessage = () => {}", Vec::new()).await?;
        page.click("button", "ShiViz").await?;
        page.wait_until("/Preparing “.*[.]log”/.test(document.querySelector('.preparing').textContent)")
            .await?;
        page.client.execute("workers[0].dispatchEvent(new Event('error'))", Vec::new()).await?;
        wait_for_dialog_error(page, "has stopped").await?;
        // The other buttons still work, because each one restarts the worker.
        page.click("button", "JSON events").await?;
        page.wait_until("made.length === 1 && made[0].endsWith('.events.json') && workers.length === 2")
            .await?;
        page.wait_until(&format!("{DIALOG_ERROR} === ''")).await?;
        page.wait_until("document.querySelector('.preparing').textContent === ''").await
    })
    .await
}
