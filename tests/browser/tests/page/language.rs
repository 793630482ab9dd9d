//! Another language: chosen in the middle of things, kept in the link and between visits.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use paxoscope_browser::{PageServer, Session};

use crate::support::{DESKTOP, PHONE, Visit, visit};

/// Chooses a language in the banner.
async fn choose(page: &Visit, tag: &str) -> Result<()> {
    page.evaluate(&format!(
        "(() => {{ const list = document.querySelector('.languages select'); list.value = '{tag}';
            list.dispatchEvent(new Event('change', {{ bubbles: true }})); }})()"
    ))
    .await?;
    speaks(page, tag).await
}

async fn speaks(page: &Visit, tag: &str) -> Result<()> {
    page.wait_until(&format!("document.documentElement.lang === '{tag}'")).await
}

#[tokio::test]
async fn lesson_goes_on_in_the_language_that_is_chosen() -> Result<()> {
    visit("#/lesson/duel/15", async |page| {
        page.key("ArrowRight").await?;
        page.shows("Lesson", "A enters phase 2").await?;
        let cards = "[...document.querySelectorAll('.card .card-text')].map(text => text.textContent)
            .filter(text => /\\d/.test(text))";
        let before = page.list(cards).await?;
        choose(page, "de").await?;
        page.is_at("#/lesson/duel/16?lang=de").await?;
        page.wait_until(
            "document.querySelector('.lesson')?.textContent.includes('Das Accept von A geht los')",
        )
        .await?;
        ensure!(page.list(cards).await? == before, "the run is the same");
        page.transport("Schritt").await.or(page.key("ArrowRight").await)?;
        page.is_at("#/lesson/duel/17?lang=de").await?;
        choose(page, "en").await?;
        page.is_at("#/lesson/duel/17?lang=en").await?;
        page.shows("Lesson", "A enters phase 2").await
    })
    .await
}

#[tokio::test]
async fn language_stays_when_the_page_is_loaded_anew_and_in_its_links() -> Result<()> {
    visit("#/", async |page| {
        ensure!(page.holds("document.documentElement.lang === 'en'").await?, "the browser's own language");
        ensure!(page.holds("location.hash === '' || location.hash === '#/'").await?, "nobody has chosen");
        choose(page, "de").await?;
        page.is_at("#/?lang=de").await?;
        // A link of the page leads on, with one entry in the history, and the language goes with it.
        let entries = page.evaluate("history.length").await?;
        page.evaluate("document.querySelector('.starts a').click()").await?;
        page.is_at("#/lesson/course-problem/0?lang=de").await?;
        ensure!(
            page.evaluate("history.length").await?
                == serde_json::Value::from(entries.as_u64().map(|n| n + 1)),
            "one entry"
        );
        page.open(&page.server.url("/")).await?;
        speaks(page, "de").await?;
        page.wait_for(".home h1").await?;
        ensure!(
            page.words("document.querySelector('h1').textContent").await? == "Paxos, Nachricht für Nachricht"
        );
        page.open(&page.server.url("/?again#/lesson/duel/3?lang=en")).await?;
        page.shows("Lesson", "A prepares ballot (8,A)").await
    })
    .await
}

#[tokio::test]
async fn link_opens_in_its_language_and_so_do_the_links_made_there() -> Result<()> {
    visit("#/start/pmmc-large?lang=de", async |page| {
        speaks(page, "de").await?;
        page.shows("Lektion", "Alle fünf Acceptoren haben L0 gewählt.").await?;
        page.key("l").await?;
        page.wait_until("document.querySelector('dialog input[readonly]')?.value.endsWith('lang=de')").await
    })
    .await
}

/// All texts are translated, so this patches the module's index to say that one is not.
#[tokio::test]
async fn what_is_not_translated_is_shown_in_english_and_says_so() -> Result<()> {
    let folder =
        std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
    let copy = tempfile::tempdir()?;
    let [translated, untranslated] =
        ["de", "en"].map(|tag| format!("fünf Acceptoren und ein Speicher.\t{tag}").into_bytes());
    for file in fs::read_dir(folder)? {
        let file = file?;
        let Ok(mut bytes) = fs::read(file.path()) else { continue };
        if let Some(at) = bytes.windows(translated.len()).position(|window| window == translated) {
            bytes[at..at + translated.len()].copy_from_slice(&untranslated);
        }
        fs::write(copy.path().join(file.file_name()), bytes)?;
    }
    let server = PageServer::serve(copy.path()).await?;
    let session = Session::start().await?;
    session.open(&server.url("/#/start/pmmc-large?lang=de")).await?;
    session.wait_for(".lesson .told[lang=en]").await?;
    session
        .wait_until(
            "document.querySelector('.lesson').textContent.includes('Diesen Text gibt es bisher nur auf Englisch.')",
        )
        .await?;
    let title = session.evaluate("document.querySelector('.lesson h2:not([lang])').textContent").await?;
    ensure!(title == "Siebzehn Knoten", "what the catalogue says of it is German: {title}");
    Ok(())
}

#[tokio::test]
async fn tools_and_sandbox_speak_it_too() -> Result<()> {
    visit("#/sandbox?protocol=attempt-2&lang=de", async |page| {
        speaks(page, "de").await?;
        page.wait_for(".sandbox").await?;
        page.evaluate("void (location.hash = '#/own/nonsense')").await?;
        page.alerts("Dieser Link enthält keine Lektion").await
    })
    .await
}

#[tokio::test]
async fn german_has_no_accessibility_fault() -> Result<()> {
    for route in
        ["#/?lang=de", "#/lesson/two-proposers/20?lang=de", "#/sandbox?lang=de", "#/start/pmmc-large?lang=de"]
    {
        visit(route, async |page| {
            speaks(page, "de").await?;
            for viewport in [DESKTOP, PHONE] {
                page.resize(viewport).await?;
                page.has_no_fault(&format!("{route}, {} px wide", viewport.width)).await?;
            }
            Ok(())
        })
        .await?;
    }
    Ok(())
}

/// No language of the page is written from right to left yet. One that is must leave pictures and notation as they are.
#[tokio::test]
async fn notation_and_pictures_run_from_left_to_right_in_every_language() -> Result<()> {
    visit("#/lesson/two-proposers/20", async |page| {
        page.evaluate("void (document.documentElement.dir = 'rtl')").await?;
        page.settle().await?;
        let turned = "[...document.querySelectorAll('code, kbd, pre, svg, .canvas, .card, .pill, .row-label, input[type=range]')]
            .filter(element => getComputedStyle(element).direction !== 'ltr').map(element => element.outerHTML.slice(0, 80))";
        let turned = page.list(turned).await?;
        ensure!(turned.is_empty(), "turned around: {turned:#?}");
        ensure!(page.holds("getComputedStyle(document.querySelector('.lesson p')).direction === 'rtl'").await?, "prose is");
        Ok(())
    })
    .await
}
