//! Tests that the harness detects failures and cleans up after itself.

pub mod measure;

use std::time::Duration;

#[cfg(unix)]
use anyhow::Context;
use anyhow::Result;
use fantoccini::Locator;
use paxoscope_browser::{Browser, PageServer, Scheme, Session, Viewport};
use serde_json::json;

async fn open_home() -> Result<(PageServer, Session)> {
    let server = PageServer::start().await?;
    let session = Session::start().await?;
    session.open(&server.url("/")).await?;
    Ok((server, session))
}

/// Opens a blank page served without the content security policy, so it allows inline scripts and any request.
async fn open_blank_page() -> Result<(tempfile::TempDir, PageServer, Session)> {
    let folder = tempfile::tempdir()?;
    std::fs::write(folder.path().join("index.html"), "<!doctype html><title>Plain</title><body></body>")?;
    let server = PageServer::serve_with(folder.path(), &[("/plain", folder.path().to_owned())]).await?;
    let session = Session::start().await?;
    session.client.goto(&server.url("/plain/index.html")).await?;
    Ok((folder, server, session))
}

#[tokio::test]
async fn errors_of_every_kind_are_reported() -> Result<()> {
    let (_folder, _server, session) = open_blank_page().await?;
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    for (script, marker) in [
        ("console.error('told the console')", "told the console"),
        (
            "const s = document.createElement('script'); s.text = 'throw new Error(\"thrown\")'; document.body.append(s)",
            "thrown",
        ),
        (
            "const s = document.createElement('script'); s.text = 'Promise.reject(new Error(\"rejected\"))'; document.body.append(s)",
            "rejected",
        ),
    ] {
        session.client.execute(script, Vec::new()).await?;
        let errors = session.console_errors().await?;
        assert!(errors.iter().any(|error| error.contains(marker)), "{marker} is not in {errors:?}");
        assert_eq!(session.console_errors().await?, Vec::<String>::new(), "{marker} is reported only once");
    }
    Ok(())
}

#[tokio::test]
async fn cross_origin_requests_are_recorded() -> Result<()> {
    let (_folder, server, session) = open_blank_page().await?;
    let elsewhere = PageServer::start().await?;
    let url = elsewhere.url("/index.html");
    let script = "fetch(arguments[0], { mode: 'no-cors' }).finally(() => arguments[1]())";
    session.client.execute_async(script, vec![json!(url)]).await?;
    // WebKit lists a request only when it has ended, which can be after the promise has settled.
    if session.browser == Browser::WebKit {
        session.wait_until(&format!("performance.getEntriesByName('{url}').length")).await?;
    }
    assert_eq!(session.requests_outside(&server.origin).await?, [url]);
    Ok(())
}

#[tokio::test]
async fn keys_and_clicks_reach_the_page() -> Result<()> {
    // The real page would open its help dialog and cover the button.
    let (_folder, _server, session) = open_blank_page().await?;
    let script = "window.heard = [];
        addEventListener('keydown', event => heard.push((event.shiftKey && event.key.length > 1 ? 'Shift+' : '') + event.key));
        const button = document.createElement('button');
        button.setAttribute('aria-label', 'Deliver');
        button.textContent = '→';
        button.onclick = () => heard.push('click');
        document.body.append(button);";
    session.client.execute(script, Vec::new()).await?;
    for chord in ["ArrowRight", "d", "?", "Space", "Shift+Tab"] {
        session.press(chord).await?;
    }
    session.click("button", "Deliver").await?;
    let events = session.evaluate("heard.filter(one => one !== 'Shift+Shift')").await?;
    assert_eq!(events, json!(["ArrowRight", "d", "?", " ", "Shift+Tab", "click"]));
    let error = session.click("button", "Drop").await.unwrap_err().to_string();
    assert!(error.contains("no button named `Drop`") && error.contains("\"Deliver\""), "{error}");
    Ok(())
}

#[tokio::test]
async fn window_has_the_size_and_scheme_requested() -> Result<()> {
    let (_server, session) = open_home().await?;
    for viewport in [Viewport { width: 1440, height: 900 }, Viewport { width: 800, height: 600 }] {
        session.resize(viewport).await?;
    }
    session.prefer_reduced_motion().await?;
    for scheme in [Scheme::Dark, Scheme::Light] {
        session.prefer_scheme(scheme).await?;
        session
            .wait_until(&format!("matchMedia('(prefers-color-scheme: {})').matches", scheme.name()))
            .await?;
        session.wait_until("matchMedia('(prefers-reduced-motion: reduce)').matches").await?;
    }
    assert!(session.screenshot().await?.starts_with(b"\x89PNG"));
    Ok(())
}

#[tokio::test]
async fn pool_replaces_a_browser_that_has_quit_in_chromium() -> Result<()> {
    const DEADLINE: Duration = Duration::from_secs(90);
    let broken = Session::start().await?;
    broken.client.clone().close().await?;
    drop(broken);
    let session = tokio::time::timeout(DEADLINE, Session::start()).await??;
    assert_eq!(session.evaluate("6 * 7").await?, 42);
    Ok(())
}

#[tokio::test]
async fn accessibility_faults_are_detected() -> Result<()> {
    let (_server, session) = open_home().await?;
    session.client.execute("document.body.append(document.createElement('button'))", Vec::new()).await?;
    let violations = session.axe().await?;
    assert!(violations.iter().any(|violation| violation.rule == "button-name"), "{violations:?}");
    Ok(())
}

#[tokio::test]
async fn route_change_makes_no_requests() -> Result<()> {
    let (server, session) = open_home().await?;
    server.take_paths();
    session.goto_route("#/nowhere").await?;
    session.wait_until("location.hash === '#/nowhere'").await?;
    assert_eq!(server.take_paths(), Vec::<String>::new());
    session.client.find(Locator::Css("body")).await?;
    Ok(())
}

/// The browser must exit even if its session ends in a panic.
#[cfg(unix)]
#[tokio::test]
async fn no_browser_outlives_a_test_that_panics() -> Result<()> {
    let (sender, receiver) = tokio::sync::oneshot::channel();
    let test = tokio::spawn(async move {
        let session = Session::start().await.expect("the browser starts");
        sender.send(session.browser_process()).ok();
        panic!("this panic is part of the test");
    });
    let process = receiver.await?.context("the driver does not report the browser's process")?.to_string();
    assert!(test.await.is_err());
    let is_running = || {
        std::process::Command::new("kill").args(["-0", &process]).output().is_ok_and(|o| o.status.success())
    };
    for _ in 0..50 {
        if !is_running() {
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("process {process} is still running");
}
