//! Crashing and restarting nodes.

use anyhow::{Result, ensure};
use paxoscope_browser::Pointer;

use crate::support::visit;

const SANDBOX: &str = "#/sandbox";

#[tokio::test]
async fn crashed_acceptor_loses_messages_but_keeps_its_promise() -> Result<()> {
    visit(SANDBOX, async |page| {
        page.keys(&["1", "ArrowRight", "2"]).await?;
        let before = page.card("acceptor A₁").await?;
        assert_eq!(before, "acceptor A₁: promised = (1,A), voted = none");
        page.click_on_stage(&before).await?;
        page.choose("Crash").await?;
        page.wait_for_status("A₁ crashes. Messages it has sent stay in flight.").await?;
        // The crash marker in the diagram has an accessible name that explains it.
        let marker = page.wait_for("[data-ink=crash]:has(title)").await?;
        assert_eq!(
            page.name_of(&marker).await?,
            "A₁ crashes. Kept: promised = (1,A), voted = none. Lost: none"
        );
        assert_eq!(page.card("acceptor A₁").await?, "acceptor A₁: down");
        assert!(page.messages().await?.contains(&"promise (1,A), A₁ to A".to_owned()));
        page.click_on_stage("prepare (2,B), B to A₁").await?;
        page.choose("Deliver").await?;
        page.wait_for_status("prepare (2,B) reaches A₁, which is down, and is lost.").await?;
        page.click_on_stage("acceptor A₁: down").await?;
        page.choose("Restart").await?;
        page.wait_for_status("A₁ restarts from its stable storage.").await?;
        assert_eq!(page.card("acceptor A₁").await?, before);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn c_key_crashes_and_restarts_the_focused_node() -> Result<()> {
    visit(SANDBOX, async |page| {
        page.keys(&["1", "ArrowRight"]).await?;
        let before = page.card("acceptor A₁").await?;
        page.click_on_stage(&before).await?;
        page.key("c").await?;
        page.wait_for_status("A₁ crashes.").await?;
        let network = page.region("Network").await?;
        let card = page.by_role_in(&network, "button", "acceptor A₁: down").await?;
        let text = card.prop("innerText").await?.unwrap_or_default();
        ensure!(text.contains("down"), "the card shows `{text}`");
        page.key("c").await?;
        page.wait_for_status("A₁ restarts from its stable storage.").await?;
        assert_eq!(page.card("acceptor A₁").await?, before);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn crashed_proposer_loses_its_volatile_state() -> Result<()> {
    visit(SANDBOX, async |page| {
        page.keys(&["1", "ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight"]).await?;
        let before = page.card("proposer A").await?;
        ensure!(before.contains("state = preparing, promises = 1/2"), "{before}");
        page.click_on_stage(&before).await?;
        page.shows("Inspector", "Survives a crash").await?;
        page.choose("Crash").await?;
        page.wait_for_status("A crashes.").await?;
        page.shows("Inspector", "down").await?;
        page.click_in("Inspector", "button", "Restart").await?;
        page.wait_for_status("A restarts from its stable storage.").await?;
        let after = page.card("proposer A").await?;
        ensure!(after.contains("state = idle, promises = 0/2"), "{after}");
        // Close the menu, which may cover the messages.
        page.key("Escape").await?;
        // The restarted proposer has forgotten the ballot of the promises still in flight.
        page.click_on_stage("promise (1,A), A₂ to A").await?;
        page.choose("Deliver").await?;
        page.wait_for_status("A ignores a promise for (1,A)").await
    })
    .await
}

#[tokio::test]
async fn inspector_buttons_crash_and_restart_a_node() -> Result<()> {
    visit(SANDBOX, async |page| {
        let name = page.card("learner L").await?;
        page.click_on_stage(&name).await?;
        for (verb, expected) in [("Crash", "L crashes."), ("Restart", "L restarts.")] {
            let inspector = page.region("Inspector").await?;
            let button = page.by_role_in(&inspector, "button", verb).await?;
            page.press_on(Pointer::Mouse, &button).await?;
            page.wait_for_status(expected).await?;
        }
        Ok(())
    })
    .await
}
