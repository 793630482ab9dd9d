//! *Build Paxos step by step*: the way in, a repair, the reader's own run, and the fit of every slide.

use anyhow::{Result, ensure};
use paxoscope_browser::{Pointer, Viewport};

use crate::support::visit;

const DECKS: [&str; 5] = ["javed", "marshall", "helwer", "meling", "krishnamurthy"];

/// Presses Page Down until the address stays, and lists the slides on which something is cut off or folded.
const OVERFLOWS: &str = "(async () => {
    const frame = () => new Promise(requestAnimationFrame);
    const overflows = part => part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1;
    const faults = [];
    let slides = 0;
    for (let last; last !== location.hash; slides++) {
        last = location.hash;
        const parts = document.querySelectorAll('.construction, .stage-row, .beat-protocol, .beat-recap');
        if ([...parts].some(overflows) || document.querySelector('.board-earlier')) faults.push(last);
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
        for (let waited = 0; waited < 40 && last === location.hash; waited++) await frame();
        await frame();
    }
    return slides < 10 ? `only ${slides} slides` : faults.join(' ');
})()";

#[tokio::test]
async fn two_clicks_lead_to_a_picture_and_the_place_is_kept() -> Result<()> {
    visit("#/", async |page| {
        page.click("link", "Build Paxos step by step").await?;
        page.wait_for(".constructions").await?;
        page.check_light_and_dark("the choice of decks").await?;
        page.press_on(Pointer::Mouse, &page.wait_for(".tile[href^='#/build/helwer']").await?).await?;
        page.wait_for(".construction .board").await?;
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
    visit("#/build/meling/1", async |page| {
        page.click("button", "Break it yourself").await?;
        page.click("button", "Send m1").await?;
        page.click_on_stage(&page.card("S₁").await?).await?;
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
async fn ladder_address_lists_melings_stages() -> Result<()> {
    visit("#/ladder", async |page| {
        page.click("link", "2. Two servers").await?;
        page.wait_until("document.querySelector('.stage-row [aria-current]')?.textContent === 'Two servers'")
            .await
    })
    .await
}

#[tokio::test]
async fn every_slide_fits_a_projector_in_both_languages() -> Result<()> {
    visit("#/constructions", async |page| {
        page.set_viewport(Viewport { width: 1280, height: 720 }).await?;
        for language in ["en", "de"] {
            for deck in DECKS {
                page.goto_route(&format!("#/build/{deck}/0/0?lang={language}")).await?;
                page.wait_until(&format!("document.documentElement.lang === '{language}'")).await?;
                page.wait_for(".construction").await?;
                if page.holds("!document.documentElement.dataset.hall").await? {
                    page.key("f").await?;
                    page.wait_for("[data-hall]").await?;
                }
                let faults = page.eval_text(OVERFLOWS).await?;
                ensure!(faults.is_empty(), "{deck} in {language}: {faults}");
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn next_stays_in_view_on_a_phone() -> Result<()> {
    visit("#/build/meling/2", async |page| {
        page.set_viewport(Viewport { width: 390, height: 844 }).await?;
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
