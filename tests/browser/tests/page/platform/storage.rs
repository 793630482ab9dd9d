//! Browser storage: data from earlier releases, full storage, and backups.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::lessons::author::TEA;
use crate::sharing::share::{CAPTURE_DOWNLOADS, drop_file, saved};
use crate::support::{Visit, first_visit};

async fn wait_for_text(page: &Visit, text: &str) -> Result<()> {
    page.wait_until(&format!("document.body.innerText.includes({})", json!(text))).await
}

#[tokio::test]
async fn draft_of_an_earlier_release_is_inherited_and_left_unchanged() -> Result<()> {
    first_visit("#/", async |page| {
        page.evaluate(&format!("localStorage.setItem('paxoscope.lesson.1', {})", json!(TEA))).await?;
        page.reload().await?;
        wait_for_text(page, "Continue editing: Tea").await?;
        page.click("button", "Continue editing: Tea").await?;
        page.wait_until("document.querySelector('source-editor')?.value").await?;
        page.evaluate("document.querySelector('source-editor').focus()").await?;
        page.keys(&["Control+Home", "ArrowDown", "End", "m"]).await?;
        page.goto_route("#/").await?;
        page.reload().await?;
        wait_for_text(page, "Continue editing: Team").await?;
        let stored = page
            .evaluate("['', '@/'].map(scope => localStorage.getItem('paxoscope.lesson.1' + scope))")
            .await?;
        assert_eq!(stored, json!([TEA, TEA.replacen("Tea", "Team", 1)]));
        Ok(())
    })
    .await
}

#[tokio::test]
async fn unsaved_progress_is_reported_and_a_backup_restores_it() -> Result<()> {
    const REFUSE: &str = "Storage.prototype.setItem = () => { throw new Error('full'); };
        Object.defineProperty(navigator, 'storage', { value: { persist: async () => window.hasAsked = true } })";
    first_visit("#/lesson/one-proposer/0", async |page| {
        page.client.execute(&[CAPTURE_DOWNLOADS, REFUSE].concat(), Vec::new()).await?;
        page.key("End").await?;
        wait_for_text(page, "Your progress is not saved").await?;
        ensure!(page.holds("window.hasAsked === true").await?, "the page should ask for persistent storage");
        page.click("button", "Export a backup").await?;
        let (name, backup) = saved(page, 1).await?;
        page.goto_route("#/deck/marshall").await?;
        page.reload().await?;
        page.wait_until(
            "document.querySelector('.chapters') && !document.querySelector('[data-reading=done]')",
        )
        .await?;
        drop_file(page, &name, backup).await?;
        wait_for_text(page, "Imported your progress in 1 lesson.").await?;
        page.reload().await?;
        page.wait_for("[data-reading=done]").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn safaris_refusal_to_keep_work_is_reported_once_in_chromium() -> Result<()> {
    const SAFARI: &str = "Object.defineProperty(navigator, 'userAgent', { value: 'AppleWebKit/605 Safari/605' });
        navigator.storage.persist = async () => { setTimeout(() => window.hasAsked = true, 200); return false; }";
    const COVERS_NOTHING: &str = "['.banner', '.expiry-warning', 'main']
        .map(part => document.querySelector(part).getBoundingClientRect())
        .every((box, index, boxes) => index === 0 || box.top >= boxes[index - 1].bottom)";
    const IS_QUIET: &str = "!document.body.innerText.includes('may erase')";
    first_visit("#/lesson/one-proposer/0", async |page| {
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": SAFARI })).await?;
        page.reload().await?;
        ensure!(page.holds(IS_QUIET).await?, "there is no work yet");
        page.client.execute(CAPTURE_DOWNLOADS, Vec::new()).await?;
        page.key("End").await?;
        wait_for_text(page, "may erase").await?;
        ensure!(page.holds(COVERS_NOTHING).await?, "the warning should have a row of its own");
        page.click("button", "Export a backup").await?;
        let (_, backup) = saved(page, 1).await?;
        ensure!(backup.contains("one-proposer"));
        page.wait_until(IS_QUIET).await?;
        page.wait_for(".next-step:focus").await?;
        page.reload().await?;
        page.wait_until("window.hasAsked").await?;
        ensure!(page.holds(IS_QUIET).await?, "the warning came twice");
        Ok(())
    })
    .await
}
