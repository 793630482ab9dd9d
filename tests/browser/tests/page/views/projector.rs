//! The layout on a small projector and on a phone.

use anyhow::{Result, ensure};
use paxoscope_browser::{Pointer, Viewport};
use serde_json::json;

use super::overview::{LAPTOP, press, wait_for_text};
use crate::support::{PHONE, Visit, first_visit};

pub const PROJECTOR: Viewport = Viewport { width: 1280, height: 720 };
const STAGE_SIZE: &str =
    "(stage => `${stage.clientWidth} × ${stage.clientHeight}`)(document.querySelector('.canvas'))";

/// Steps through the open lesson, and returns the distinct sizes of the stage. Fails unless a question is answered.
async fn stage_sizes(page: &Visit, presses: usize) -> Result<Vec<String>> {
    let (mut sizes, mut has_feedback) = (Vec::new(), false);
    for _ in 0..presses {
        // A node's view shares the room with the runs that could be true.
        if !page.holds("document.querySelector('.possible-runs')").await? {
            sizes.push(page.eval_text(STAGE_SIZE).await?);
        }
        has_feedback |= page.holds("document.querySelector('.explanation')").await?;
        // Outside a presentation, a question must be answered or skipped.
        let is_asked =
            page.holds("/your answer/.test(document.querySelector('.next-step')?.textContent)").await?;
        page.key(if is_asked { "0" } else { "PageDown" }).await?;
    }
    ensure!(has_feedback, "these steps have no question");
    sizes.dedup();
    Ok(sizes)
}

#[tokio::test]
async fn stage_keeps_its_size_through_questions() -> Result<()> {
    first_visit("#/lesson/course-adoption/17", async |page| {
        page.grant_storage().await?;
        page.resize(LAPTOP).await?;
        assert_eq!(stage_sizes(page, 6).await?.len(), 1, "in the default layout");
        page.resize(PROJECTOR).await?;
        page.goto_route("#/lesson/course-adoption/17").await?;
        page.key("f").await?;
        assert_eq!(stage_sizes(page, 5).await?.len(), 1, "in a presentation");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn log_lesson_has_20_px_text() -> Result<()> {
    const MEASURE: &str = "['.card', '.presentation-story'].map(it => parseFloat(getComputedStyle(document.querySelector(it)).fontSize))";
    first_visit("#/lesson/pmmc-store/3", async |page| {
        page.resize(PROJECTOR).await?;
        page.key("f").await?;
        let [card, story]: [f64; 2] = serde_json::from_value(page.evaluate(MEASURE).await?)?;
        ensure!(card >= 20.0 && story >= 20.0, "{card} px, {story} px");
        ensure!(!page.holds("document.querySelector('.refusal')").await?, "the winning leader has a tag");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn long_commands_get_fewer_slots_in_rows_of_the_same_size() -> Result<()> {
    /// S₁ gets withdrawal1 to withdrawal5 chosen.
    const RUN: &str = "#/run/1pKf5YiTEXTBOOKbMULTIbPAXOSkwRZAhqaU9mHeAA-yJnHEFgL4grVAB9kTOOILAX1BWqAD7ImccQWAvyCtUAH2RM44gsBf0FaoAvd2l0aGRyYXdhbDVBWqA";
    const ROW: &str = "document.querySelector('.card[data-face=log]').style.cssText";
    first_visit(RUN, async |page| {
        page.resize(PROJECTOR).await?;
        page.keys(&["f", "Home"]).await?;
        let empty_row = page.eval_text(ROW).await?;
        page.key("End").await?;
        wait_for_text(page, ".card[data-face=log] + .pieces", "5").await?;
        wait_for_text(page, ".surroundings", "slot …").await?;
        assert_eq!(page.eval_text(ROW).await?, empty_row, "the rows must not move");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn toolbar_costs_and_full_state_appear_only_on_request() -> Result<()> {
    const TOOLS: &str =
        "[...document.querySelectorAll('.presentation-tools button')].map(button => button.title)";
    const TOOLS_OPACITY: &str = "getComputedStyle(document.querySelector('.presentation-tools')).opacity";
    first_visit("#/sandbox?protocol=multi-paxos", async |page| {
        page.resize(PROJECTOR).await?;
        page.key("f").await?;
        let tools = page.list(TOOLS).await?;
        page.keys(&["1", "Shift+End"]).await?;
        wait_for_text(page, ".chips", "m1 chosen in slot 1").await?;
        assert_eq!(page.list(TOOLS).await?, tools, "no step may move the buttons");
        page.wait_until(&format!("{TOOLS_OPACITY} === '0' && !document.querySelector('.counters')")).await?;
        page.key("y").await?;
        wait_for_text(page, ".counters", "One request served").await?;
        press(page, ".card[data-role=server]").await?;
        assert_eq!(page.evaluate(TOOLS_OPACITY).await?, json!("1"));
        ensure!(!page.holds("document.querySelector('.enlarged')").await?, "the state covers the stage");
        page.choose("Show state").await?;
        wait_for_text(page, ".enlarged", "slot 1: m1 (ballot 1)").await?;
        page.check_light_and_dark("an enlarged node").await
    })
    .await
}

#[tokio::test]
async fn round_bar_folds_older_rounds_and_stays_off_the_stage() -> Result<()> {
    const FITS: &str = "(bar => bar.scrollWidth <= bar.clientWidth
        && (([own, stage]) => own.bottom <= stage.top || own.top >= stage.bottom)
            ([bar, document.querySelector('.canvas')].map(part => part.getBoundingClientRect())))(document.querySelector('.rounds'))";
    first_visit("#/lesson/course-crashes/25", async |page| {
        page.key("e").await?;
        for viewport in [LAPTOP, PHONE] {
            page.resize(viewport).await?;
            ensure!(page.holds(FITS).await?, "at {} px", viewport.width);
        }
        let before = page.messages().await?;
        press(page, ".round-more:not([aria-disabled])").await?;
        press(page, ".round:has(.round-more:not([aria-disabled])) .round-deliver").await?;
        ensure!(page.messages().await? != before, "an older round was not delivered");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn phone_scrolls_to_the_feedback_and_to_the_named_table() -> Result<()> {
    let is_in_view = |selector: &str| {
        format!(
            "(box => box && box.top >= 0 && box.bottom <= document.querySelector('.transport').getBoundingClientRect().top)
            (document.querySelector('{selector}')?.getBoundingClientRect())"
        )
    };
    first_visit("#/lesson/course-adoption/20", async |page| {
        page.resize(PHONE).await?;
        page.press_on(Pointer::Finger, &page.wait_for(".quiz button").await?).await?;
        page.wait_until(&is_in_view(".explanation:last-child")).await?;
        page.key("PageDown").await?;
        page.wait_for(".possible-runs").await?;
        page.key("PageDown").await?;
        page.wait_until(&is_in_view(".grid table")).await
    })
    .await
}
