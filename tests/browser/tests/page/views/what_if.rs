//! "What if…" on a projector, and the other pages that a lecture may lead to.

use anyhow::{Result, ensure};

use super::overview::{press, wait_for_text};
use super::projector::PROJECTOR;
use crate::support::{PHONE, first_visit};

#[tokio::test]
async fn slide_is_three_clicks_from_an_answer_and_escape_returns() -> Result<()> {
    const SLIDE: &str = "#/lesson/two-proposers/45";
    first_visit(&format!("?present{SLIDE}"), async |page| {
        page.resize(PROJECTOR).await?;
        page.click("button", "What if…").await?;
        page.click("button", "Turn off a rule").await?;
        page.check_accessibility("the options").await?;
        press(page, ".what-if-options button").await?;
        wait_for_text(page, ".what-if-outcome[data-holds=false]", "Agreement").await?;
        page.wait_for_hash("#/what-if/adoption=own/lesson/two-proposers/45").await?;
        page.check_light_and_dark("an answer").await?;
        page.key("PageDown").await?;
        wait_for_text(page, ".presentation-band", "although a promise reports").await?;
        page.key("Escape").await?;
        page.wait_for_hash(SLIDE).await?;
        page.wait_for(".presentation").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn lost_disk_leads_with_the_run_that_it_breaks() -> Result<()> {
    first_visit("#/what-if/wipe=2,12/lesson/paxos-run/13", async |page| {
        wait_for_text(page, ".what-if-lead", "Unsafe: the search found a run").await?;
        wait_for_text(page, ".what-if-outcome[data-holds=false]", "Agreement").await?;
        page.check_light_and_dark("a run that the search found").await?;
        page.click("button", "Show the replay").await?;
        wait_for_text(page, ".what-if-conclusion", "the outcome is the same").await
    })
    .await
}

#[tokio::test]
async fn heading_removes_one_of_two_changes() -> Result<()> {
    first_visit("#/what-if/keep-promise=no+reboot=3,15/lesson/two-proposers/45", async |page| {
        wait_for_text(page, ".what-if-outcome[data-holds=false]", "is switched off").await?;
        page.click("button", "Remove the change: “Promise on stable storage” were off").await?;
        page.wait_for_hash("#/what-if/reboot=3,15/lesson/two-proposers/45").await?;
        wait_for_text(page, ".what-if-conclusion", "the outcome is the same").await?;
        page.wait_until("document.activeElement.closest('h1')").await
    })
    .await
}

#[tokio::test]
async fn back_button_closes_the_list_and_never_reopens_an_answer() -> Result<()> {
    first_visit("#/glossary", async |page| {
        // WebKit's Back skips the entries that a script adds without a click.
        page.click("link", "Sandbox").await?;
        page.wait_for(".card").await?;
        page.keys(&["1", "Shift+d", "Shift+w"]).await?;
        wait_for_text(page, ".what-if h1", "What if").await?;
        page.client.back().await?;
        wait_for_text(page, ".place", "4 / 4").await?;
        for _ in 0..2 {
            page.keys(&["Shift+w"]).await?;
            page.click("button", "Resize the cluster or a quorum").await?;
            page.click("button", "acceptors (now 3): 5").await?;
            page.keys(&["Escape"]).await?;
            wait_for_text(page, ".place", "4 / 4").await?;
        }
        page.client.back().await?;
        wait_for_text(page, "main h1", "Glossary").await
    })
    .await
}

#[tokio::test]
async fn forward_button_after_a_closed_detour_keeps_the_step() -> Result<()> {
    first_visit("#/lesson/duel/20", async |page| {
        page.keys(&["Shift+w"]).await?;
        page.wait_for(".what-if").await?;
        page.keys(&["Escape", "ArrowRight"]).await?;
        page.wait_until("location.hash.endsWith('/21')").await?;
        page.evaluate(
            "window.moves = 0, addEventListener('popstate', () => window.moves++), history.forward()",
        )
        .await?;
        page.wait_until("moves == 2 && location.hash.endsWith('/21')").await?;
        wait_for_text(page, ".place", "21 / ").await
    })
    .await
}

#[tokio::test]
async fn back_button_returns_to_the_original_run() -> Result<()> {
    first_visit("#/sandbox", async |page| {
        page.keys(&["1", "Shift+d", "Shift+w"]).await?;
        page.click("button", "Resize the cluster or a quorum").await?;
        page.click("button", "acceptors (now 3): 5").await?;
        page.click("button", "Carry on by hand").await?;
        wait_for_text(page, ".place", "6 / ").await?;
        page.client.back().await?;
        wait_for_text(page, ".place", "4 / 4").await
    })
    .await
}

#[tokio::test]
async fn comparison_is_presented_with_all_its_buttons() -> Result<()> {
    const CLIPPED: &str = "[...document.querySelectorAll('.compare :is(button, a)')].filter(it => it.getBoundingClientRect().bottom > innerHeight)
        .concat([...document.querySelectorAll('.compare-sides')].filter(it => it.scrollHeight > it.clientHeight + 2)).map(it => it.textContent)";
    first_visit("?present#/compare", async |page| {
        page.resize(PROJECTOR).await?;
        for place in ["old-entry/12?lang=de", "learning/7?lang=de", "who-leads/9?lang=en"] {
            page.goto_route(&format!("#/compare/{place}")).await?;
            assert_eq!(page.list(CLIPPED).await?, [""; 0], "{place}");
        }
        ensure!(!page.holds("document.querySelector('.banner')").await?, "the banner is shown");
        page.key("PageDown").await?;
        page.wait_for_hash("#/compare/learning/0?lang=en").await
    })
    .await
}

#[tokio::test]
async fn phone_shows_a_question_with_its_logs() -> Result<()> {
    const BOTH_IN_VIEW: &str = "['.canvas', '.question .quiz'].map(it => document.querySelector(it).getBoundingClientRect())
        .every(box => box.top >= 0 && box.right <= innerWidth && box.bottom <= document.querySelector('.transport').getBoundingClientRect().top)";
    first_visit("#/lesson/course-raft-repair", async |page| {
        page.resize(PHONE).await?;
        while !page.holds("document.querySelector('.question .quiz')").await? {
            page.key("PageDown").await?;
        }
        page.wait_until(BOTH_IN_VIEW).await
    })
    .await
}
