//! The worker that exports and reads files.

use anyhow::{Result, ensure};
use paxoscope_browser::{PageServer, Session};
use serde_json::json;

use crate::support::{Visit, visit};

/// What the sheet says has gone wrong.
const REFUSAL: &str = "document.querySelector('dialog [role=alert]')?.textContent";

/// Waits until the sheet says that something went wrong.
async fn refuses(page: &Visit, words: &str) -> Result<()> {
    page.wait_until(&format!("{REFUSAL}?.includes({})", json!(words))).await
}

async fn make_a_run(page: &Visit) -> Result<()> {
    page.keys(&["1", "ArrowRight", "ArrowRight"]).await?;
    page.says("A₂ receives prepare (1,A) from A.").await
}

#[tokio::test]
async fn worker_starts_on_first_use_and_shares_the_module() -> Result<()> {
    for path in ["/", "/any/sub/path/"] {
        let (server, session) = (PageServer::start().await?, Session::start().await?);
        session.open(&server.url(&format!("{path}#/sandbox"))).await?;
        let first = server.take_paths();
        ensure!(!first.iter().any(|asked| asked.contains("worker")), "{first:?}");
        session.press("l").await?;
        session.wait_for(".qr-dark").await?;
        let then = server.take_paths();
        ensure!(then.contains(&format!("{path}worker.js")), "{then:?}");
        ensure!(!then.iter().any(|asked| asked.contains(".wasm")), "{then:?}");
        assert_eq!(session.console_errors().await?, Vec::<String>::new());
        assert_eq!(session.requests_outside(&server.origin).await?, Vec::<String>::new());
    }
    Ok(())
}

#[tokio::test]
async fn tools_that_stop_are_said_and_started_anew() -> Result<()> {
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.note_workers("").await?;
        page.note_files().await?;
        page.key("l").await?;
        page.wait_for(".qr-dark").await?;
        // A worker that hears nothing any more, and then is gone.
        page.client.execute("workers[0].postMessage = () => {}", Vec::new()).await?;
        page.click("button", "ShiViz").await?;
        page.wait_until("/Preparing “.*[.]log”/.test(document.querySelector('.preparing').textContent)")
            .await?;
        page.client.execute("workers[0].dispatchEvent(new Event('error'))", Vec::new()).await?;
        refuses(page, "has stopped").await?;
        // The other buttons still work: each of them starts the tools.
        page.click("button", "JSON events").await?;
        page.wait_until("made.length === 1 && made[0].endsWith('.events.json') && workers.length === 2")
            .await?;
        page.wait_until(&format!("{REFUSAL} === ''")).await?;
        page.wait_until("document.querySelector('.preparing').textContent === ''").await
    })
    .await
}
