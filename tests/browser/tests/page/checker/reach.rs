//! "Can this state happen?" and its problem sheet.

use anyhow::{Result, ensure};

use crate::support::first_visit;
use crate::views::overview::{press, wait_for_text};

#[tokio::test]
async fn reachable_table_can_be_continued_by_hand() -> Result<()> {
    first_visit("#/reach", async |page| {
        press(page, "form .solid").await?;
        wait_for_text(page, ".feedback h2", "Reachable").await?;
        ensure!(page.holds("location.hash === '#/reach/1:x,2:y,3:x'").await?);
        press(page, ".feedback .solid").await?;
        page.click_in("Network", "button", "P₃: Prepare 4").await?;
        assert_eq!(page.messages().await?.len(), 3);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn table_of_logs_gets_a_verdict_and_an_address() -> Result<()> {
    first_visit("#/logs", async |page| {
        press(page, "form .solid").await?;
        wait_for_text(page, ".feedback h2", "Reachable").await?;
        ensure!(page.holds("location.hash === '#/logs/1:x,1:y,-/1:x,2:z,2:w/-,2:z,-'").await?);
        page.check_light_and_dark("a table of logs").await
    })
    .await
}

#[tokio::test]
async fn answer_key_links_to_the_same_verdict() -> Result<()> {
    first_visit("#/problems/3", async |page| {
        press(page, ".problems summary").await?;
        page.check_light_and_dark("a problem sheet").await?;
        let verdict = page.eval_text("document.querySelector('.problems b').textContent").await?;
        press(page, ".problems details a").await?;
        wait_for_text(page, ".feedback h2", verdict.trim_end_matches(['.', ' '])).await
    })
    .await
}
