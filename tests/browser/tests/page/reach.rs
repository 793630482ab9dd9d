//! "Can this state happen?" and its problem sheet.

use anyhow::{Result, ensure};

use crate::overview::{has_text, press};
use crate::support::first_visit;

#[tokio::test]
async fn a_reachable_table_can_be_continued_by_hand() -> Result<()> {
    first_visit("#/reach", async |page| {
        press(page, "form .solid").await?;
        has_text(page, ".feedback h2", "Reachable").await?;
        ensure!(page.holds("location.hash === '#/reach/1:x,2:y,3:x'").await?);
        press(page, ".feedback .solid").await?;
        page.click_in("Network", "button", "P₃: Prepare 4").await?;
        assert_eq!(page.messages().await?.len(), 3);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_answer_key_links_to_the_same_verdict() -> Result<()> {
    first_visit("#/problems/3", async |page| {
        press(page, ".problems summary").await?;
        page.has_no_fault_in_light_and_dark("a problem sheet").await?;
        let verdict = page.words("document.querySelector('.problems b').textContent").await?;
        press(page, ".problems details a").await?;
        has_text(page, ".feedback h2", verdict.trim_end_matches(['.', ' '])).await
    })
    .await
}
