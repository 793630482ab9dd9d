//! The page as one file, opened without a server.

use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use paxoscope::share::write_file;
use paxoscope_browser::Session;

use crate::lessons::author::TEA;
use crate::sharing::share::{CAPTURE_DOWNLOADS, drop_file, same_run};
use crate::support::DESKTOP;
use crate::views::presentation::other_window;

/// A browser session and the path of the single-file build.
struct SingleFile {
    session: Session,
    file: PathBuf,
}

impl SingleFile {
    async fn start() -> Result<Self> {
        let folder =
            std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
        let file = folder.join("paxoscope.html");
        ensure!(file.is_file(), "{} does not exist", file.display());
        let session = Session::start().await?;
        session.resize(DESKTOP).await?;
        Ok(Self { session, file })
    }

    async fn open(&self, hash: &str) -> Result<()> {
        self.session.client.goto("about:blank").await?;
        self.session.client.goto(&format!("file://{}{hash}", self.file.display())).await?;
        self.session.wait_until("document.querySelectorAll('.card').length > 2").await?;
        // The keyboard listener is attached after the first render.
        self.session.settle().await
    }
}

#[tokio::test]
async fn single_file_opens_lessons_sharing_and_the_checker() -> Result<()> {
    let page = SingleFile::start().await?;
    let session = &page.session;
    page.open("#/lesson/duel/2").await?;
    session.press("PageDown").await?;
    session.wait_until("location.hash === '#/lesson/duel/3'").await?;
    session.press("l").await?;
    session.wait_until("document.querySelector('.share-body svg path')").await?;
    let has_warning =
        "document.querySelector('.share-body').textContent.includes('works only on this computer')";
    ensure!(session.evaluate(has_warning).await? == true, "the dialog should warn that the link is local");
    page.open("#/sandbox?protocol=attempt-2").await?;
    session.press("k").await?;
    let check = session.by_role("button", "Check from the start").await?;
    check.click().await?;
    session
        .wait_until("document.querySelector('.verdict')?.textContent.includes('Violated in 6 steps')")
        .await?;
    ensure!(
        session.evaluate("document.body.textContent.includes('main thread')").await? == false,
        "the search should run in a worker"
    );
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    Ok(())
}

#[tokio::test]
async fn single_file_supports_german_and_saves_runs() -> Result<()> {
    let page = SingleFile::start().await?;
    let session = &page.session;
    page.open("#/lesson/duel/2?lang=de").await?;
    session
        .wait_until(
            "document.querySelector(':is(.lesson, .story) h2')?.textContent === 'A bereitet Ballot (8,A) vor'",
        )
        .await?;
    page.open("#/sandbox?lang=en").await?;
    session.client.execute(CAPTURE_DOWNLOADS, Vec::new()).await?;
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
async fn single_file_supports_import_specification_editor_and_printing() -> Result<()> {
    let page = SingleFile::start().await?;
    let session = &page.session;
    let status = "document.querySelector('p[role=status]').textContent";
    page.open("#/sandbox").await?;
    drop_file(session, "run.json", write_file(&same_run().run())).await?;
    session.wait_until(&format!("{status}.includes('A₂ receives prepare (1,A) from A.')")).await?;
    // Opening another run re-renders the regions.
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
    session.wait_until("document.querySelector('source-editor').value?.includes('```run')").await?;
    drop_file(session, "tea.md", TEA).await?;
    session
        .wait_until("document.querySelector(':is(.lesson, .story) h2')?.textContent === 'Is there tea?'")
        .await?;
    page.open("#/lesson/duel/2").await?;
    // On a busy machine, the previous lesson stays on screen briefly.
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
async fn single_file_has_a_speakers_window_that_stays_in_sync() -> Result<()> {
    let page = SingleFile::start().await?;
    let session = &page.session;
    page.open("#/lesson/duel/2").await?;
    let main_window = session.client.window().await?;
    session.press("s").await?;
    let speaker = other_window(session, &main_window).await?;
    let wait_for_position = async |expected: &str| {
        session.wait_until(&format!("document.getElementById('place')?.textContent === '{expected}'")).await
    };
    session.client.switch_to_window(speaker.clone()).await?;
    wait_for_position("2 / 63").await?;
    session.press("PageDown").await?;
    wait_for_position("3 / 63").await?;
    session.client.switch_to_window(main_window.clone()).await?;
    session.wait_until("location.hash === '#/lesson/duel/3'").await?;
    session.reload().await?;
    session.wait_until("document.querySelectorAll('.card').length > 2").await?;
    session.press("PageDown").await?;
    session.client.switch_to_window(speaker).await?;
    wait_for_position("4 / 63").await?;
    session.client.close_window().await?;
    session.client.switch_to_window(main_window).await?;
    Ok(())
}

#[tokio::test]
async fn single_file_opens_its_licences_from_the_help_dialog() -> Result<()> {
    let page = SingleFile::start().await?;
    let session = &page.session;
    page.open("#/sandbox").await?;
    session.press("?").await?;
    session.wait_until("document.querySelector('.about a')").await?;
    let follow = "const link = document.querySelector('.about a');
        link.onclick = event => event.preventDefault();
        link.click();
        fetch(link.href).then(response => response.text()).then(arguments[0]);";
    let text = session.client.execute_async(follow, Vec::new()).await?;
    let text = text.as_str().context("the link should lead to text")?;
    assert_eq!(
        text.trim(),
        include_str!("../../../../../static/licenses.txt").trim_start_matches('\u{feff}').trim()
    );
    Ok(())
}

#[tokio::test]
async fn single_file_has_the_lectures() -> Result<()> {
    let page = SingleFile::start().await?;
    page.open("#/lesson/duel/2").await?;
    page.session.goto_route("#/lecture/raft").await?;
    page.session.click("button", "Next slide").await?;
    page.session.wait_until("location.hash === '#/lecture/raft/1/0'").await
}
