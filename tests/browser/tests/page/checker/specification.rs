//! The TLA+ specification beside the stage.

use anyhow::{Result, ensure};

use crate::checker::search::wait_for_verdict;
use crate::support::visit;

const HIGHLIGHTED: &str =
    "[...document.querySelectorAll('.spec-line[data-lit=true]')].map(line => line.textContent.trim())";

#[tokio::test]
async fn step_highlights_its_action_and_enabled_actions_can_be_taken() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.click_in("Space–time", "button", "Specification").await?;
        page.wait_until("document.querySelector('.spec-side [role=status]')?.textContent.startsWith('No step yet')").await?;
        page.key("ArrowRight").await?;
        page.wait_until(&format!("({HIGHLIGHTED})[0] === 'Phase1a(b) =='")).await?;
        page.evaluate("[...document.querySelectorAll('.spec-side button')].find(b => b.textContent.startsWith('Phase1b(')).click()")
            .await?;
        page.wait_until(&format!("({HIGHLIGHTED})[0] === 'Phase1b(a) =='")).await?;
        ensure!(
            page.holds(&format!("({HIGHLIGHTED}).some(line => line.includes('m.bal > maxBal[a]') && line.includes('> -1'))")).await?,
            "the conjunct should show its evaluated values"
        );
        page.check_light_and_dark("the specification").await
    })
    .await
}

#[tokio::test]
async fn forbidden_step_marks_its_conjunct_and_other_protocols_have_no_tab() -> Result<()> {
    // B proposes its own value although a promise reported another.
    visit("#/start/adoption-refused", async |page| {
        page.click_in("Space–time", "button", "Specification").await?;
        page.key("End").await?;
        for _ in 0..40 {
            if page.holds("document.querySelector('.spec-line[data-lit=true][data-broken=true]')").await? {
                break;
            }
            page.key("ArrowLeft").await?;
        }
        ensure!(
            page.holds("document.querySelector('.spec-line[data-lit=true][data-broken=true]')").await?,
            "no conjunct is marked"
        );
        page.wait_until(
            "document.querySelector('.spec-side [data-allowed=false]').textContent.includes('forbids')",
        )
        .await
    })
    .await?;
    visit("#/sandbox?protocol=multi-paxos", async |page| {
        ensure!(
            page.holds(
                "![...document.querySelectorAll('.tabs button')].some(b => b.textContent === 'Specification')"
            )
            .await?,
            "this protocol should have no Specification tab"
        );
        Ok(())
    })
    .await
}

/// TLC requires these exact file names. The page's own checker refutes the temporal assertion.
#[tokio::test]
async fn specification_is_saved_for_tlc_and_its_temporal_assertion_refuted() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.record_downloads().await?;
        page.click_in("Space–time", "button", "Specification").await?;
        for name in ["Paxos.tla", "MC.tla", "MC.cfg"] {
            page.click_in("Space–time", "button", name).await?;
            page.wait_until(&format!("made.at(-1) === '{name}'")).await?;
        }
        page.click_in("Space–time", "button", "Look for a behaviour that never decides").await?;
        wait_for_verdict(page, "Livelock: after 6 steps, a loop of 10 steps").await?;
        wait_for_verdict(page, "No loop is shorter.").await
    })
    .await
}
