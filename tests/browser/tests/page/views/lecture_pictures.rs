//! A lecturer's own pictures, from the drop to another browser.

use anyhow::{Context, Result, ensure};

use super::overview::wait_for_text;
use crate::sharing::share::drop_file;
use crate::support::{Visit, first_visit};

/// Drops two pictures that are 10 and 2 px wide, and would run a script if they were documents.
const DROP: &str = "(() => {
    const dataTransfer = new DataTransfer();
    for (const width of [10, 2]) {
        const svg = `<svg xmlns='http://www.w3.org/2000/svg' width='${width}' height='5' onload='top.ran = true'/>`;
        dataTransfer.items.add(new File([svg], `slide${width}.svg`, { type: 'image/svg+xml' }));
    }
    window.dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
})()";
const ARE_SHOWN: &str = "[...document.querySelectorAll('.item-thumbnail img')].map(it => it.naturalWidth).join() === '2,10' && !window.ran";

async fn drop_pictures(page: &Visit) -> Result<()> {
    page.click("button", "New lecture").await?;
    page.evaluate(DROP).await?;
    page.wait_for("dialog input:focus").await?.send_keys("A map").await?;
    page.click("button", "Done").await?;
    page.wait_until(ARE_SHOWN).await
}

async fn download(page: &Visit, button: &str) -> Result<String> {
    page.evaluate("void (HTMLAnchorElement.prototype.click = () => {}, URL.createObjectURL = blob => (blob.text().then(text => window.file = text), ''))").await?;
    page.click("button", button).await?;
    page.wait_until("window.file").await?;
    Ok(page.evaluate("window.file").await?.as_str().context("no text")?.to_owned())
}

#[tokio::test]
async fn pictures_survive_a_reload_and_travel_in_the_file_but_not_the_link_in_chromium() -> Result<()> {
    let shared = std::sync::OnceLock::new();
    first_visit("#/lectures", async |page| {
        drop_pictures(page).await?;
        page.client.refresh().await?;
        page.wait_until(ARE_SHOWN).await?;
        page.click("button", "Share").await?;
        wait_for_text(page, "dialog", "A link cannot carry the pictures").await?;
        let link = page.evaluate("new URL(document.querySelector('#share-link').value).hash").await?;
        _ = shared.set((link.as_str().context("no link")?.to_owned(), download(page, "Download the Markdown file").await?));
        page.evaluate("void indexedDB.databases().then(([it]) => indexedDB.deleteDatabase(it.name).onsuccess = () => window.gone = true)").await?;
        page.wait_until("window.gone").await
    })
    .await?;
    let (link, file) = shared.get().context("nothing was shared")?;
    first_visit(&format!("{link}/1/0"), async |page| {
        wait_for_text(page, "main", "Missing picture (A map)").await?;
        drop_file(page, "week.md", file.as_str()).await?;
        page.wait_until(ARE_SHOWN).await
    })
    .await
}

#[tokio::test]
async fn full_storage_is_reported_and_the_backup_has_the_pictures_in_chromium() -> Result<()> {
    first_visit("#/lectures", async |page| {
        page.evaluate(
            "void (IDBFactory.prototype.open = () => { throw new DOMException('', 'QuotaExceededError'); })",
        )
        .await?;
        drop_pictures(page).await?;
        wait_for_text(page, ".unsaved", "storage is full").await?;
        ensure!(download(page, "Export a backup").await?.matches("data:image/svg+xml;base64,").count() == 2);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn pictures_that_fail_after_the_request_are_reported() -> Result<()> {
    // Adding a key twice fails as late as a full storage does.
    const FAIL_LATE: &str =
        "void (IDBObjectStore.prototype.put = function (blob) { return this.add(blob, 'same'); })";
    first_visit("#/lectures", async |page| {
        page.evaluate(FAIL_LATE).await?;
        page.click("button", "New lecture").await?;
        page.evaluate(DROP).await?;
        wait_for_text(page, ".unsaved", "pictures (2) are only in this tab").await
    })
    .await
}

#[tokio::test]
async fn import_into_full_storage_is_not_called_a_success_in_chromium() -> Result<()> {
    const BACKUP: &str = r#"{"paxoscope-backup": 1, "lectures": ["---\npaxoscope-lecture: 1\n---\n## A\n![a](data:image/png;base64,QUJD)"]}"#;
    first_visit("#/", async |page| {
        page.evaluate("void (IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); })").await?;
        drop_file(page, "backup.json", BACKUP).await?;
        wait_for_text(page, ".unsaved", "pictures (1) are only in this tab").await?;
        wait_for_text(page, ".bars", "Keep the file").await?;
        ensure!(!page.eval_text("document.querySelector('.notice').textContent").await?.contains("Imported"));
        Ok(())
    })
    .await
}

#[tokio::test]
async fn download_says_that_it_lacks_a_picture_in_chromium() -> Result<()> {
    first_visit("#/lectures", async |page| {
        let damaged =
            "---\npaxoscope-lecture: 1\ntitle: Week\n---\n## A\n![A map](data:image/png;base64,A)\n";
        drop_file(page, "week.md", damaged).await?;
        page.click("button", "Share").await?;
        ensure!(download(page, "Download the Markdown file").await?.contains("A map"));
        wait_for_text(page, "body", "The downloaded file lacks pictures").await
    })
    .await
}

#[tokio::test]
async fn unused_pictures_are_deleted_for_room_only_with_consent() -> Result<()> {
    const FILL: &str = "void (IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); },
        IDBObjectStore.prototype.delete = (real => function (key) { window.hasDeleted = true; return real.call(this, key); })
            (IDBObjectStore.prototype.delete))";
    const LECTURE: &str =
        "---\npaxoscope-lecture: 1\ntitle: Week\n---\n## A\n![a](data:image/png;base64,QUJD)\n";
    for consents in [false, true] {
        first_visit("#/lectures", async |page| {
            drop_pictures(page).await?;
            page.evaluate("localStorage.clear()").await?;
            page.open(&page.server.url("/#/lectures")).await?;
            page.evaluate(FILL).await?;
            page.evaluate(&format!("void (window.confirm = () => (window.wasAsked = true, {consents}))"))
                .await?;
            drop_file(page, "week.md", LECTURE).await?;
            page.wait_until("window.wasAsked && document.querySelector('.unsaved')").await?;
            assert_eq!(page.holds("window.hasDeleted").await?, consents);
            Ok(())
        })
        .await?;
    }
    Ok(())
}
