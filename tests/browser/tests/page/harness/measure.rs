//! Tests the measurements on pages that are deliberately busy, idle or slow.

use std::time::Duration;

use anyhow::Result;
use paxoscope_browser::measure::{self, Start};
use paxoscope_browser::{PageServer, Session};

const START: Start = Start { route: "#/", steps: &[] };

/// Serves a page that only runs `script`, and starts a browser to measure it.
async fn serve_script(script: &str) -> Result<(tempfile::TempDir, PageServer, Session)> {
    let folder = tempfile::tempdir()?;
    // The content security policy forbids inline scripts.
    let page = "<!doctype html><title>Made up</title><main>x</main><script src=\"made_up.js\"></script>";
    std::fs::write(folder.path().join("index.html"), page)?;
    std::fs::write(folder.path().join("made_up.js"), script)?;
    let server = PageServer::serve(folder.path()).await?;
    Ok((folder, server, measure::start_session(true).await?))
}

#[tokio::test]
async fn busy_page_measures_as_busy_in_chromium() -> Result<()> {
    let script =
        "const work = ms => { const end = performance.now() + ms; while (performance.now() < end); };
        setInterval(() => { work(40); document.body.style.paddingTop = `${Math.random() * 50}px`; }, 100);
        const frame = () => { requestAnimationFrame(frame); }; frame();";
    let (_folder, server, session) = serve_script(script).await?;
    let found = measure::activity(&session, &server, START, Duration::from_secs(2)).await?;
    assert!(found.busy_ms > 100.0 && found.frames_requested > 10.0 && found.layouts > 2.0, "{found:?}");
    Ok(())
}

#[tokio::test]
async fn idle_page_measures_as_idle_in_chromium() -> Result<()> {
    let (_folder, server, session) = serve_script("").await?;
    let found = measure::activity(&session, &server, START, Duration::from_secs(2)).await?;
    assert!(found.frames_requested == 0.0 && found.layouts == 0.0 && found.animations == 0, "{found:?}");
    Ok(())
}

#[tokio::test]
async fn slow_key_handler_raises_measured_latency_in_chromium() -> Result<()> {
    let script = "addEventListener('keydown', () => { const end = performance.now() + 40; while (performance.now() < end); });";
    let (_folder, server, session) = serve_script(script).await?;
    let found = measure::latency(&session, &server, START, &["ArrowRight"], (5, Duration::ZERO)).await?;
    assert!(found.first.median_ms >= 40.0 && found.second.median_ms >= found.first.median_ms, "{found:?}");
    Ok(())
}
