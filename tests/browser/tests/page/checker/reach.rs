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
async fn pasted_table_fills_every_field_and_is_shown_as_read() -> Result<()> {
    const PASTE: &str = r#"(() => {
        const paste = new ClipboardEvent("paste", { bubbles: true, cancelable: true, clipboardData: new DataTransfer() });
        paste.clipboardData.setData("text/plain", "S1\t1\t2\nS2\t1\t2\nS3\t2\t2\n");
        return !document.querySelector(".votes input").dispatchEvent(paste);
    })()"#;
    first_visit("#/raft-logs", async |page| {
        ensure!(page.holds(PASTE).await?, "the form handles the paste itself");
        press(page, "form .solid").await?;
        wait_for_text(page, ".feedback h2", "Unreachable").await?;
        let rows =
            page.list("[...document.querySelectorAll('.as-read tr')].map(row => row.textContent)").await?;
        assert_eq!(rows, ["S₁12", "S₂12", "S₃22"]);
        Ok(())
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
