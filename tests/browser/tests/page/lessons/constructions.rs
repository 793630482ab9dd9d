//! The constructions: the way in, a repair, the reader's own run, and the fit of every slide.

use anyhow::{Result, ensure};
use paxoscope_browser::{Pointer, Viewport};

use crate::support::{PHONE, first_visit, sweep};

const DECKS: [&str; 5] = ["javed", "marshall", "helwer", "meling", "krishnamurthy"];

/// Whether a part of the slide is cut off.
const OVERFLOWS: &str =
    "[...document.querySelectorAll('.construction, .stage-row, .beat-protocol, .beat-recap')]
    .some(part => part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1)";

#[tokio::test]
async fn two_clicks_lead_to_a_picture_and_the_place_is_kept() -> Result<()> {
    first_visit("#/", async |page| {
        page.press_on(Pointer::Mouse, &page.wait_for(".tile[href='#/deck/helwer']").await?).await?;
        page.wait_for(".chapters").await?;
        page.check_light_and_dark("a deck").await?;
        page.click("link", "Start (8 stages)").await?;
        page.wait_for(".construction .diagram").await?;
        page.prefer_reduced_motion().await?;
        page.keys(&["PageDown", "PageDown", "PageDown"]).await?;
        page.wait_for_hash("#/build/helwer/2/0").await?;
        page.check_light_and_dark("a choice").await?;
        page.press_on(Pointer::Mouse, &page.wait_for(".repairs button:nth-child(2)").await?).await?;
        page.wait_for(".protocol-so-far [data-mark=added]").await?;
        page.goto_route("#/deck/helwer").await?;
        page.reload().await?;
        page.click("link", "Continue at “First value”").await?;
        page.wait_for(".repairs [data-right=true]").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn readers_failure_is_repaired_on_the_next_stage() -> Result<()> {
    first_visit("#/build/meling/1", async |page| {
        page.click("button", "Break it yourself").await?;
        page.key("ArrowRight").await?;
        page.click_on_stage(&page.card("server S₁").await?).await?;
        page.choose("Crash").await?;
        page.click("button", "Try this run on “Two servers”").await?;
        page.wait_until("document.querySelector('.attempt').textContent.startsWith('Repaired.')").await?;
        page.check_accessibility("a carried run").await?;
        page.click("button", "Back to the construction").await?;
        page.wait_for_hash("#/build/meling/1/0").await
    })
    .await
}

#[tokio::test]
async fn press_during_the_motion_finishes_it_and_stays_on_the_slide() -> Result<()> {
    first_visit("#/build/meling/31/0", async |page| {
        page.wait_for(".construction .diagram").await?;
        page.key("PageDown").await?;
        page.wait_for(".construction[data-playing]").await?;
        page.key("PageDown").await?;
        page.wait_for(".construction:not([data-playing])").await?;
        page.wait_for_hash("#/build/meling/31/1").await
    })
    .await
}

#[tokio::test]
async fn ladder_address_lists_melings_stages() -> Result<()> {
    first_visit("#/ladder", async |page| {
        page.click("link", "2. Two servers").await?;
        page.wait_until(
            "document.querySelector('.stage-row [aria-current]')?.textContent.trim() === 'Two servers'",
        )
        .await
    })
    .await
}

/// German has the longest lines.
#[tokio::test]
async fn every_german_slide_fits_a_projector() -> Result<()> {
    first_visit("#/constructions?lang=de", async |page| {
        page.set_viewport(Viewport { width: 1280, height: 720 }).await?;
        page.prefer_reduced_motion().await?;
        for deck in sweep(DECKS, 0) {
            page.open(&page.server.url(&format!("/?present&{deck}#/build/{deck}?lang=de"))).await?;
            page.wait_until(
                "document.documentElement.lang === 'de' && document.querySelector('.construction')",
            )
            .await?;
            let mut captions = Vec::new();
            loop {
                let caption = page.eval_text("document.querySelector('.beat-caption').textContent").await?;
                if captions.last() == Some(&caption) {
                    break;
                }
                ensure!(!page.holds(OVERFLOWS).await?, "{deck}: {caption}");
                captions.push(caption);
                page.key("PageDown").await?;
            }
            ensure!(captions.len() >= 10, "{deck} ends after {captions:?}");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn next_stays_in_view_on_a_phone() -> Result<()> {
    first_visit("#/build/meling/2", async |page| {
        page.set_viewport(PHONE).await?;
        page.wait_until("document.querySelector('.next-beat').getBoundingClientRect().bottom <= innerHeight")
            .await?;
        ensure!(
            page.holds("document.documentElement.scrollWidth <= innerWidth").await?,
            "the page is too wide"
        );
        page.press_on(Pointer::Finger, &page.wait_for(".next-beat").await?).await?;
        page.wait_for_hash("#/build/meling/2/1").await
    })
    .await
}
