//! The network as a table, for whoever does not see the picture or would rather read.

use anyhow::{Result, ensure};

use crate::support::{DESKTOP, PHONE, visit};

/// The messages that the table lists, with what is said of them.
const LINES: &str = "[...document.querySelectorAll('.messages tbody tr')].map(row => \
                     [...row.cells].slice(0, 3).map(cell => cell.textContent.trim()).join(' '))";

#[tokio::test]
async fn table_says_and_does_what_the_picture_does_and_keeps_the_focus() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        page.key("a").await?;
        ensure!(page.holds("!document.querySelector('.canvas')").await?, "instead of the picture");
        assert_eq!(
            page.list(LINES).await?,
            ["prepare (1,A) A A₁", "prepare (1,A) A A₂", "prepare (1,A) A A₃"]
        );
        let network = page.region("Network").await?;
        let second = page.by_role_in(&network, "button", "Drop: prepare (1,A), A to A₂").await?;
        page.client.execute("arguments[0].focus()", vec![serde_json::to_value(&second)?]).await?;
        page.key("Enter").await?;
        page.says("prepare (1,A) from A to A₂ is lost.").await?;
        assert_eq!(page.focus().await?, "Drop: prepare (1,A), A to A₃", "the same with the next");
        page.key("Enter").await?;
        assert_eq!(page.focus().await?, "Drop: prepare (1,A), A to A₁");
        let deliver = page.by_role_in(&network, "button", "Deliver: prepare (1,A), A to A₁").await?;
        deliver.click().await?;
        page.says("A₁ receives prepare (1,A) from A.").await?;
        ensure!(
            page.holds("document.querySelector('.tables [data-changed=true]').textContent === '(1,A)'")
                .await?,
            "what has changed is marked"
        );
        // The steps are told in words, too.
        ensure!(page.holds("document.querySelector('.log [aria-current=step]')").await?, "the log is open");
        page.client.refresh().await?;
        page.wait_for(".tables").await?;
        page.click("button", "Table").await?;
        page.wait_for(".canvas").await?;
        Ok(())
    })
    .await
}

/// Rows that are laid out as lines are still rows to whoever hears them.
#[tokio::test]
async fn table_is_one_on_a_phone_too() -> Result<()> {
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
            assert_eq!(element.attr("role").await?.as_deref(), Some(role), "in every browser");
            assert_eq!(page.role_of(&element).await?, role);
        }
        page.resize(DESKTOP).await
    })
    .await
}

#[tokio::test]
async fn table_is_there_in_frames_and_before_a_hall() -> Result<()> {
    visit("#/", async |page| {
        page.open(&page.server.url("/?embed#/lesson/duel/2")).await?;
        page.click("button", "Table").await?;
        page.wait_for(".hall .tables").await?;
        for viewport in [DESKTOP, PHONE] {
            page.resize(viewport).await?;
            page.has_no_fault(&format!("a table in a frame, {} px wide", viewport.width)).await?;
        }
        page.resize(DESKTOP).await?;
        page.click("button", "Table").await?;
        page.wait_for(".hall .canvas").await?;
        page.open(&page.server.url("/?present#/lesson/duel/2")).await?;
        page.wait_for(".hall .canvas").await?;
        ensure!(
            page.holds("getComputedStyle(document.querySelector('.table-switch')).display === 'none'")
                .await?,
            "a hall sees the picture"
        );
        page.key("a").await?;
        page.wait_for(".hall .tables").await?;
        page.has_no_fault("a table before a hall").await
    })
    .await
}
