//! Timed runs on the stage, and the page with a thousand of them.

use anyhow::Result;
use paxoscope_browser::Viewport;

use super::overview::{press, wait_for_text};
use crate::support::first_visit;

#[tokio::test]
async fn clock_turns_time_on_and_play_moves_it() -> Result<()> {
    first_visit("#/sandbox", async |page| {
        page.click("button", "Time").await?;
        page.click("button", "Three continents").await?;
        page.check_light_and_dark("the clock's panel").await?;
        page.key("Escape").await?;
        page.wait_until("!document.querySelector('.clock-panel')").await?;
        page.transport("Play").await?;
        page.wait_until("parseFloat(document.querySelector('.clock-face').textContent) > 0").await
    })
    .await
}

#[tokio::test]
async fn presented_clock_panel_grows_with_the_screen_and_covers_no_node_in_chromium() -> Result<()> {
    const FULL_HD: Viewport = Viewport { width: 1920, height: 1080 };
    const IS_LEGIBLE: &str = "[...document.querySelectorAll('.clock-panel :is(label, button, select)')]
        .every(control => parseFloat(getComputedStyle(control).fontSize) >= 19)";
    const IS_CLEAR: &str = "[...document.querySelectorAll('.card')].every(card =>
        card.getBoundingClientRect().right <= document.querySelector('.clock-panel').getBoundingClientRect().left)";
    for protocol in ["synod", "raft"] {
        first_visit(&format!("?present#/sandbox?protocol={protocol}"), async |page| {
            page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
            page.resize(FULL_HD).await?;
            page.click_on_stage("Time").await?;
            page.wait_for(".clock-panel label").await?;
            page.wait_until(IS_LEGIBLE).await?;
            page.wait_until(IS_CLEAR).await
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
async fn slowest_of_a_thousand_runs_opens_on_the_stage() -> Result<()> {
    first_visit("#/sandbox", async |page| {
        page.click("button", "Time").await?;
        page.click("button", "Run 1,000 times").await?;
        wait_for_text(page, ".measurement-settings > [role=status]", "All runs are played").await?;
        page.check_light_and_dark("a thousand runs").await?;
        let slowest =
            page.eval_text("document.querySelector('td:nth-of-type(3) .watch').textContent").await?;
        press(page, "td:nth-of-type(3) .watch").await?;
        page.wait_for(".clock-face").await?;
        page.key("End").await?;
        wait_for_text(page, ".clock-face", &slowest).await
    })
    .await
}

#[tokio::test]
async fn clock_runs_during_a_slides_wait_and_page_down_only_finishes_it() -> Result<()> {
    first_visit("?present#/lesson/time-election-timeout", async |page| {
        page.wait_for(".clock-face").await?;
        page.client.execute(super::motion::FREEZE, Vec::new()).await?;
        page.press("PageDown").await?;
        // The first phase lasts until the heartbeat.
        page.wait_until("parseFloat(document.querySelector('.clock-face').textContent) === 50").await?;
        page.press("PageDown").await?;
        page.wait_until("parseFloat(document.querySelector('.clock-face').textContent) === 70").await?;
        assert_eq!(page.eval_text("location.hash").await?, "#/lesson/time-election-timeout/1");
        Ok(())
    })
    .await
}
