//! The first screen has few controls, and they stay where the user is working.

use anyhow::{Result, ensure};

use super::overview::{LAPTOP, press, wait_for_text};
use crate::support::{PHONE, first_visit};

/// The visible controls, apart from nodes, messages, lanes, the answers to a duel and the links within the text.
const CONTROLS: &str = "[...document.querySelectorAll('button, a, input, select, summary')]
    .filter(control => control.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
    .filter(control => !control.closest('.card, .pill, .diagram, .duel-answers, .skips, .told'))
    .map(control => control.ariaLabel ?? control.textContent)";

#[tokio::test]
async fn lesson_and_sandbox_show_few_controls() -> Result<()> {
    first_visit("#/", async |page| {
        page.resize(LAPTOP).await?;
        for (route, most) in
            [("#/lesson/duel/12", 18), ("#/sandbox", 28), ("#/sandbox?protocol=textbook-multi-paxos", 28)]
        {
            page.goto_route(route).await?;
            page.key("n").await?;
            let controls = page.list(CONTROLS).await?;
            ensure!((10..=most).contains(&controls.len()), "{route}: {controls:?}");
        }
        page.wait_until("[...document.fonts].filter(font => font.status === 'loaded').length === 2").await
    })
    .await
}

#[tokio::test]
async fn enter_alone_follows_the_tour_of_the_duel() -> Result<()> {
    first_visit("#/", async |page| {
        page.click("button", "Run a duel by hand").await?;
        page.wait_for(".hint").await?;
        let moves = [
            "P₁: Prepare 1",
            "P₁: Deliver all",
            "P₁: Deliver all",
            "P₂: Prepare 2",
            "P₂: Deliver all",
            "P₁: Propose x",
            "P₁: Deliver all",
        ];
        for name in moves {
            page.wait_until(&format!("document.activeElement.ariaLabel === '{name}'")).await?;
            page.key("Enter").await?;
        }
        wait_for_text(page, ".hint", "refused ballot 1").await?;
        // The hint keeps clear of the banner, once it has slid into place.
        page.wait_until(
            "document.querySelector('.hint').getBoundingClientRect().top
                >= document.querySelector('.new-run').getBoundingClientRect().bottom",
        )
        .await?;
        page.click("button", "New run").await?;
        wait_for_text(page, ".place", "0 / 0").await
    })
    .await
}

#[tokio::test]
async fn focus_stays_on_a_card_whose_button_is_used_up() -> Result<()> {
    first_visit("#/sandbox", async |page| {
        page.keys(&["1", "Shift+d", "Shift+d"]).await?;
        page.evaluate("document.querySelector('[data-turn=follow-up] button').focus()").await?;
        page.key("Enter").await?;
        page.wait_until("document.activeElement.matches('.card[data-target=n0]')").await
    })
    .await
}

#[tokio::test]
async fn task_on_a_phone_keeps_its_stage_and_controls_in_view() -> Result<()> {
    const BOXES: &str = "['.told', '.canvas', '.rounds', '.task-card'].map(part => document.querySelector(part).getBoundingClientRect())";
    first_visit("#/", async |page| {
        page.resize(PHONE).await?;
        page.goto_route("#/lesson/course-phases/10").await?;
        page.wait_for(".task-card").await?;
        page.wait_until(&format!("{BOXES}.every(box => box.top > -1 && box.bottom < innerHeight - 68)"))
            .await?;
        let tops = format!("{BOXES}.map(box => Math.round(box.top))");
        let before = page.evaluate(&tops).await?;
        press(page, ".card-action[data-on-demand=false]").await?;
        assert_eq!(page.evaluate(&tops).await?, before);
        Ok(())
    })
    .await
}
