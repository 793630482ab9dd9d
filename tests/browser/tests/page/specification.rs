//! The TLA+ specification beside the stage.

use anyhow::{Result, ensure};

use crate::search::verdict_says;
use crate::support::visit;

const LIT: &str =
    "[...document.querySelectorAll('.spec-line[data-lit=true]')].map(line => line.textContent.trim())";

#[tokio::test]
async fn each_step_lights_its_action_and_enabled_actions_can_be_taken() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.click_in("Space–time", "button", "Specification").await?;
        page.wait_until("document.querySelector('.spec-side [role=status]')?.textContent.startsWith('No step yet')").await?;
        page.key("ArrowRight").await?;
        page.wait_until(&format!("({LIT})[0] === 'Phase1a(b) =='")).await?;
        page.evaluate("[...document.querySelectorAll('.spec-side button')].find(b => b.textContent.startsWith('Phase1b(')).click()")
            .await?;
        page.wait_until(&format!("({LIT})[0] === 'Phase1b(a) =='")).await?;
        ensure!(
            page.holds(&format!("({LIT}).some(line => line.includes('m.bal > maxBal[a]') && line.includes('> -1'))")).await?,
            "the conjunct says what it came to"
        );
        page.has_no_fault_in_light_and_dark("the specification").await
    })
    .await
}

#[tokio::test]
async fn forbidden_step_marks_its_conjunct_and_other_constructions_have_no_specification() -> Result<()> {
    // B sends its own value although it was told of another.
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
            "a tab without a page"
        );
        Ok(())
    })
    .await
}

/// TLC finds the files by their names. The temporal assertion is searched for here.
#[tokio::test]
async fn specification_is_saved_for_tlc_and_its_temporal_assertion_refuted() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.note_files().await?;
        page.click_in("Space–time", "button", "Specification").await?;
        for name in ["Paxos.tla", "MC.tla", "MC.cfg"] {
            page.click_in("Space–time", "button", name).await?;
            page.wait_until(&format!("made.at(-1) === '{name}'")).await?;
        }
        page.click_in("Space–time", "button", "Look for a behaviour that never decides").await?;
        verdict_says(page, "Livelock: after 6 steps, a loop of 10 steps").await?;
        verdict_says(page, "No loop is shorter.").await
    })
    .await
}
