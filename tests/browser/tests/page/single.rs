//! The page as one file, opened without a server.

use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use paxoscope::share::write_file;
use paxoscope_browser::Session;

use crate::author::TEA;
use crate::presentation::other_window;
use crate::share::{CATCH, drop_file, same_run};
use crate::support::DESKTOP;

/// A browser that opens the file at these routes.
struct Opened {
    session: Session,
    file: PathBuf,
}

impl Opened {
    async fn start() -> Result<Self> {
        let folder =
            std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
        let file = folder.join("paxoscope.html");
        ensure!(file.is_file(), "{} is not there", file.display());
        let session = Session::start().await?;
        session.resize(DESKTOP).await?;
        Ok(Self { session, file })
    }

    async fn at(&self, hash: &str) -> Result<()> {
        self.session.client.goto("about:blank").await?;
        self.session.client.goto(&format!("file://{}{hash}", self.file.display())).await?;
        self.session.wait_until("document.querySelectorAll('.card').length > 2").await?;
        // The keyboard listener is attached after the first render.
        self.session.settle().await
    }
}

#[tokio::test]
async fn single_file_opens_by_itself_with_lessons_pictures_and_the_checker() -> Result<()> {
    let page = Opened::start().await?;
    let session = &page.session;
    page.at("#/lesson/duel/2").await?;
    session.press("PageDown").await?;
    session.wait_until("location.hash === '#/lesson/duel/3'").await?;
    session.press("l").await?;
    session.wait_until("document.querySelector('.share-body svg path')").await?;
    let is_told = "document.querySelector('.share-body').textContent.includes('works only on this computer')";
    ensure!(session.evaluate(is_told).await? == true, "others can't open a link to this computer");
    page.at("#/sandbox?protocol=attempt-2").await?;
    session.press("k").await?;
    let check = session.by_role("button", "Check from the start").await?;
    check.click().await?;
    session
        .wait_until("document.querySelector('.verdict')?.textContent.includes('Violated in 6 steps')")
        .await?;
    ensure!(
        session.evaluate("document.body.textContent.includes('main thread')").await? == false,
        "the search has a worker of its own"
    );
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    Ok(())
}

#[tokio::test]
async fn single_file_speaks_german_and_saves_and_opens_runs() -> Result<()> {
    let page = Opened::start().await?;
    let session = &page.session;
    page.at("#/lesson/duel/2?lang=de").await?;
    session
        .wait_until(
            "document.querySelector(':is(.lesson, .story) h2')?.textContent === 'A eröffnet mit (8,A)'",
        )
        .await?;
    page.at("#/sandbox?lang=en").await?;
    session.client.execute(CATCH, Vec::new()).await?;
    for key in ["1", "ArrowRight", "ArrowRight", "l"] {
        session.press(key).await?;
    }
    for (count, button) in [(1, "Save the run"), (2, "Download")] {
        session.click("button", button).await?;
        session.wait_until(&format!("saved.length === {count}")).await?;
    }
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    Ok(())
}

#[tokio::test]
async fn single_file_takes_in_files_and_specifies_writes_and_prints() -> Result<()> {
    let page = Opened::start().await?;
    let session = &page.session;
    let is_heard = "document.querySelector('p[role=status]').textContent";
    page.at("#/sandbox").await?;
    drop_file(session, "run.json", write_file(&same_run().run())).await?;
    session.wait_until(&format!("{is_heard}.includes('A₂ receives prepare (1,A) from A.')")).await?;
    // With another run the regions are drawn anew.
    session.settle().await?;
    session.wait_for(".tabs summary").await?.click().await?;
    session.click("button", "Specification").await?;
    session
        .wait_until("document.querySelector('.spec-line[data-lit=true]')?.textContent.includes('Phase1b(a)')")
        .await?;
    session.press("l").await?;
    session.click("button", "Record as a lesson").await?;
    session
        .wait_until("document.querySelector('.own-mistake')?.textContent.includes('runs without errors')")
        .await?;
    drop_file(session, "tea.md", TEA).await?;
    session
        .wait_until("document.querySelector(':is(.lesson, .story) h2')?.textContent === 'Is there tea?'")
        .await?;
    page.at("#/lesson/duel/2").await?;
    // On a busy machine the lesson before it stands there for a moment longer.
    session
        .wait_until(
            "(title => title && title.textContent !== 'Is there tea?')(document.querySelector(':is(.lesson, .story) h2'))",
        )
        .await?;
    let sheets = session.print_lesson().await?;
    ensure!(sheets >= 5, "{sheets} sheets");
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    Ok(())
}

#[tokio::test]
async fn single_file_has_a_speakers_window_that_stays_in_step() -> Result<()> {
    let page = Opened::start().await?;
    let session = &page.session;
    page.at("#/lesson/duel/2").await?;
    let hall = session.client.window().await?;
    session.press("s").await?;
    let speaker = other_window(session, &hall).await?;
    let is_at = async |words: &str| {
        session.wait_until(&format!("document.getElementById('place')?.textContent === '{words}'")).await
    };
    session.client.switch_to_window(speaker.clone()).await?;
    is_at("2 / 63").await?;
    session.press("PageDown").await?;
    is_at("3 / 63").await?;
    session.client.switch_to_window(hall.clone()).await?;
    session.wait_until("location.hash === '#/lesson/duel/3'").await?;
    session.client.refresh().await?;
    session.wait_until("document.querySelectorAll('.card').length > 2").await?;
    session.press("PageDown").await?;
    session.client.switch_to_window(speaker).await?;
    is_at("4 / 63").await?;
    session.client.close_window().await?;
    session.client.switch_to_window(hall).await?;
    Ok(())
}
