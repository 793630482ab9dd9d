//! What a node can do by itself, from the menu beside it.

use anyhow::Result;

use crate::support::visit;

#[tokio::test]
async fn proposer_prepares_again_and_its_timer_fires_by_click() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        page.click_on_stage(&page.card("proposer A").await?).await?;
        page.choose("Prepare again, (3,A)").await?;
        page.says("A prepares again, with the higher ballot (3,A)").await?;
        page.click_on_stage(&page.card("proposer A").await?).await?;
        page.choose("Fire").await?;
        page.says("A times out and prepares again, with ballot (5,A)").await
    })
    .await
}
