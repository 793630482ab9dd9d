//! The table view of the network, a text alternative to the stage.

use anyhow::{Result, ensure};

use crate::support::{DESKTOP, PHONE, visit};

/// The label, sender and recipient of each message in the table.
const LINES: &str = "[...document.querySelectorAll('.messages tbody tr')].map(row => \
                     [...row.cells].slice(0, 3).map(cell => cell.textContent.trim()).join(' '))";

#[tokio::test]
async fn table_offers_the_stage_actions_and_keeps_focus() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        page.key("a").await?;
        ensure!(
            page.holds("!document.querySelector('.canvas')").await?,
            "the table should replace the stage"
        );
        assert_eq!(
            page.list(LINES).await?,
            ["prepare (1,A) A A₁", "prepare (1,A) A A₂", "prepare (1,A) A A₃"]
        );
        let network = page.region("Network").await?;
        let second = page.by_role_in(&network, "button", "Drop: prepare (1,A), A to A₂").await?;
        page.client.execute("arguments[0].focus()", vec![serde_json::to_value(&second)?]).await?;
        page.key("Enter").await?;
        page.wait_for_status("prepare (1,A) from A to A₂ is lost.").await?;
        assert_eq!(
            page.focus().await?,
            "Drop: prepare (1,A), A to A₃",
            "the focus moves to the same button in the next row"
        );
        page.key("Enter").await?;
        assert_eq!(page.focus().await?, "Drop: prepare (1,A), A to A₁");
        let deliver = page.by_role_in(&network, "button", "Deliver: prepare (1,A), A to A₁").await?;
        deliver.click().await?;
        page.wait_for_status("A₁ receives prepare (1,A) from A.").await?;
        ensure!(
            page.holds("document.querySelector('.tables [data-changed=true]').textContent === '(1,A)'")
                .await?,
            "the changed cell should be marked"
        );
        // The table view also opens the log, which describes the steps in text.
        ensure!(page.holds("document.querySelector('.log [aria-current=step]')").await?, "the log is open");
        page.reload().await?;
        page.wait_for(".tables").await?;
        page.click("button", "Table").await?;
        page.wait_for(".canvas").await?;
        Ok(())
    })
    .await
}

/// Rows keep their table roles for screen readers, even when styled as lines of text.
#[tokio::test]
async fn table_keeps_its_roles_on_a_phone() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.resize(PHONE).await?;
        page.keys(&["1", "a"]).await?;
        for (selector, role) in [
            (".messages", "table"),
            (".messages tbody tr", "row"),
            (".messages td", "cell"),
            (".messages tbody th", "rowheader"),
        ] {
            let element = page.wait_for(selector).await?;
            assert_eq!(
                element.attr("role").await?.as_deref(),
                Some(role),
                "the role is explicit, so it holds in every browser"
            );
            assert_eq!(page.role_of(&element).await?, role);
        }
        page.resize(DESKTOP).await
    })
    .await
}

#[tokio::test]
async fn table_is_available_when_embedded_or_presenting() -> Result<()> {
    visit("#/", async |page| {
        page.open(&page.server.url("/?embed#/lesson/duel/2")).await?;
        page.click("button", "Table").await?;
        page.wait_for(".presentation .tables").await?;
        for viewport in [DESKTOP, PHONE] {
            page.resize(viewport).await?;
            page.check_accessibility(&format!("a table in a frame, {} px wide", viewport.width)).await?;
        }
        page.resize(DESKTOP).await?;
        page.click("button", "Table").await?;
        page.wait_for(".presentation .canvas").await?;
        page.open(&page.server.url("/?present#/lesson/duel/2")).await?;
        page.wait_for(".presentation .canvas").await?;
        ensure!(
            page.holds("getComputedStyle(document.querySelector('.table-switch')).display === 'none'")
                .await?,
            "presentation mode should hide the table button"
        );
        page.key("a").await?;
        page.wait_for(".presentation .tables").await?;
        page.check_accessibility("a table in presentation mode").await
    })
    .await
}
