//! What `static/old-browsers.js` does in a browser that lacks a feature. The tests remove the feature before it runs.

use anyhow::{Context, Result};
use app::article::Edition;
use paxoscope_browser::{PageServer, Session};
use paxoscope_site::Site;
use std::fs;
use std::path::PathBuf;
use tempfile::TempDir;

use crate::support::DESKTOP;

/// Writes the page with one article, and with a script that runs before the page's own.
fn page_after(script: &str) -> Result<TempDir> {
    let page =
        std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
    let mut edition = Edition::new(None);
    edition.slugs = vec!["duel"];
    let articles = edition.articles("duel")?.into_iter().map(|file| (file.path, file.html));
    let folder = TempDir::new()?;
    Site::read(&page)?.with_articles(&edition.home(), articles)?.write(folder.path())?;
    let file = folder.path().join("old-browsers.js");
    fs::write(&file, format!("{script};\n{}", fs::read_to_string(&file)?))?;
    Site::read(folder.path())?.write_single_file(folder.path())?;
    Ok(folder)
}

#[tokio::test]
async fn too_old_browser_gets_a_message_and_the_articles() -> Result<()> {
    let folder = page_after("CSS.supports = () => false")?;
    let server = PageServer::serve(folder.path()).await?;
    let session = Session::start().await?;
    let single_file = format!("file://{}/paxoscope.html", folder.path().display());
    for address in [single_file, server.url("/#/lesson/duel/3?lang=de")] {
        session.client.goto(&address).await?;
        session.wait_until("document.body.innerText.includes('cannot run the interactive version')").await?;
        assert_eq!(session.evaluate("document.querySelectorAll('main, .loading').length").await?, 0);
    }
    session.wait_for(".contents[lang=de] a[href='read/duel.de.html']").await?;
    session.wait_for(".too-old a").await?.click().await?;
    session.wait_until("location.pathname === '/read/duel.de.html'").await
}

#[tokio::test]
async fn menu_opens_and_closes_without_popovers() -> Result<()> {
    const IS_OPEN: &str = "getComputedStyle(document.querySelector('.run-to')).display !== 'none'";
    // A class that sets `display` overrides the browser's own rule for closed popovers, which an old browser lacks.
    const UNHIDE: &str = "void document.querySelector('.run-to').setAttribute('class', 'run-to button')";
    let folder = page_after("delete HTMLElement.prototype.popover")?;
    let server = PageServer::serve(folder.path()).await?;
    let session = Session::start().await?;
    session.resize(DESKTOP).await?;
    session.open(&server.url("/#/sandbox")).await?;
    session.evaluate(UNHIDE).await?;
    for closing_click in [".run-to > button", "[popovertarget=run-to]", ".transport"] {
        assert_eq!(session.evaluate(IS_OPEN).await?, false);
        session.evaluate("document.querySelector('[popovertarget=run-to]').click()").await?;
        assert_eq!(session.evaluate(IS_OPEN).await?, true);
        session.evaluate(&format!("document.querySelector('{closing_click}').click()")).await?;
    }
    assert_eq!(session.evaluate(IS_OPEN).await?, false);
    Ok(())
}
