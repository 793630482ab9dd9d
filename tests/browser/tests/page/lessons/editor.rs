//! The lesson editor, used with the keyboard.

use anyhow::{Result, ensure};

use super::author::{TEA, wait_for_own_lesson};
use crate::sharing::share::drop_file;
use crate::support::{SLOW_RENDERING, Visit, first_visit};

const EDITOR: &str = "document.querySelector('source-editor')";

async fn wait_for_message(page: &Visit, text: &str) -> Result<()> {
    page.wait_until(&format!("document.querySelector('.own-mistake')?.textContent.includes('{text}')")).await
}

async fn wait_for_line(page: &Visit, class: &str, text: &str) -> Result<()> {
    page.wait_until(&format!("{EDITOR}?.shadowRoot?.querySelector('.{class}')?.textContent === '{text}'"))
        .await
}

async fn type_text(page: &Visit, text: &str) -> Result<()> {
    for character in text.chars() {
        page.press(&character.to_string()).await?;
    }
    page.settle().await
}

#[tokio::test]
async fn recording_is_edited_reloaded_and_linked() -> Result<()> {
    first_visit("#/sandbox", async |page| {
        page.keys(&["ArrowRight", "ArrowRight", "l"]).await?;
        page.click("button", "Record as a lesson").await?;
        wait_for_message(page, "The lesson runs without errors").await?;
        wait_for_line(page, "current-line", "## What happened").await?;
        page.check_accessibility("the editor").await?;
        page.key("PageDown").await?;
        wait_for_line(page, "current-line", "A prepares 1").await?;

        // The letters are also shortcuts of the page, which the editor must keep to itself.
        page.click("button", "Add text here").await?;
        page.wait_until(&format!("document.activeElement === {EDITOR}")).await?;
        type_text(page, "ask kindly").await?;
        page.wait_until("document.querySelector('.story .told').textContent === 'ask kindly'").await?;
        wait_for_own_lesson(page, 1).await?;
        page.keys(&["Control+Home", "ArrowDown", "End"]).await?;
        type_text(page, " 2").await?;
        wait_for_own_lesson(page, 0).await?;

        page.click("button", "Link").await?;
        let link = page.wait_for(".own-link").await?.prop("value").await?.unwrap_or_default();
        page.wait_until(&format!("{}.includes(location.hash.split('/')[2])", serde_json::json!(link)))
            .await?;
        page.reload().await?;
        page.wait_until(&format!("{EDITOR}?.value?.includes('ask kindly')")).await?;
        page.open(&page.server.url("/#/")).await?;
        page.open(&link).await?;
        page.wait_until("document.querySelector('.trail b')?.textContent.endsWith(' 2')").await
    })
    .await
}

#[tokio::test]
async fn dropped_mistake_is_selected_and_an_insertion_can_be_undone() -> Result<()> {
    first_visit("#/", async |page| {
        drop_file(page, "tea.md", TEA.replace("A prepares", "A prepars")).await?;
        wait_for_line(page, "error-line", "A prepars 1").await?;
        ensure!(page.holds("document.querySelectorAll('.card').length > 3").await?, "the stage is missing");
        type_text(page, "A prepares 1").await?;
        wait_for_message(page, "without errors").await?;
        page.click("button", "Add a question here").await?;
        page.wait_for(".question .quiz").await?;
        page.key("Control+z").await?;
        page.wait_until(&format!("!document.querySelector('.quiz') && !{EDITOR}.value.includes('```ask')"))
            .await
    })
    .await
}

#[tokio::test]
async fn dropped_mistake_keeps_the_focus_if_the_editor_is_already_loaded() -> Result<()> {
    const LOAD_EDITOR: &str = "void document.head.append(
        Object.assign(document.createElement('script'), { type: 'module', src: 'editor.js' }))";
    first_visit("#/", async |page| {
        page.evaluate(LOAD_EDITOR).await?;
        page.wait_until("customElements.get('source-editor') !== undefined").await?;
        page.client.execute(SLOW_RENDERING, Vec::new()).await?;
        drop_file(page, "tea.md", TEA.replace("A prepares", "A prepars")).await?;
        wait_for_line(page, "error-line", "A prepars 1").await?;
        type_text(page, "A prepares 1").await?;
        wait_for_message(page, "without errors").await
    })
    .await
}

#[tokio::test]
async fn dropped_mistake_is_reported_during_a_presentation_and_the_slide_stays() -> Result<()> {
    first_visit("?present#/lesson/duel/2", async |page| {
        let step = page.status().await?;
        drop_file(page, "tea.md", TEA.replace("A prepares", "A prepars")).await?;
        page.wait_for_alert("prepars").await?;
        // WebKit's `innerText` drops the line breaks that this style shows.
        let alert = page.eval_text("document.querySelector('.problem p').textContent").await?;
        assert_eq!(alert.lines().next(), Some("The lesson has an error, so it was not opened."));
        page.wait_until("getComputedStyle(document.querySelector('.problem p')).whiteSpace === 'pre-line'")
            .await?;
        assert_eq!(page.status().await?, step);
        page.wait_for_hash("#/lesson/duel/2").await
    })
    .await
}

#[tokio::test]
async fn editor_takes_half_the_window_and_keeps_a_new_width() -> Result<()> {
    let has_width = |percent| {
        format!(
            "Math.round(100 * document.querySelector('.split-pane')?.offsetWidth / innerWidth) === {percent}"
        )
    };
    first_visit("#/", async |page| {
        drop_file(page, "tea.md", TEA).await?;
        wait_for_own_lesson(page, 0).await?;
        page.click("button", "Edit the lesson").await?;
        page.wait_until(&has_width(50)).await?;
        page.evaluate("document.querySelector('.splitter').focus()").await?;
        page.keys(&["ArrowRight", "ArrowRight"]).await?;
        wait_for_own_lesson(page, 0).await?;
        page.reload().await?;
        page.wait_until(&has_width(60)).await
    })
    .await
}
