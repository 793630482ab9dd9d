//! Automatic playback: the duel and the random scheduler.

use anyhow::{Result, ensure};

use crate::support::{Visit, visit};

const LENGTH: &str = "Number(document.querySelector('input[type=range]').max)";

#[tokio::test]
async fn duel_autoplays_without_choosing_a_value() -> Result<()> {
    visit("#/lesson/duel/0", async |page| {
        page.click_in("Lesson", "button", "Keep duelling").await?;
        page.keys(&["+", "+", "+"]).await?;
        let transport = page.by_role("toolbar", "Transport").await?;
        ensure!(transport.text().await?.contains("8×"), "{}", transport.text().await?);
        page.wait_until(&format!("{LENGTH} >= 40")).await?;
        page.shows("Network", "nothing chosen yet").await?;
        page.key("Space").await?;
        page.by_role("button", "Play").await?;
        let length = page.evaluate(LENGTH).await?;
        let proposer = page.card("proposer A").await?;
        page.key("ArrowLeft").await?;
        page.key("ArrowRight").await?;
        assert_eq!(page.evaluate(LENGTH).await?, length, "playback has paused");
        assert_eq!(page.card("proposer A").await?, proposer);
        page.key("r").await?;
        page.wait_for_hash("#/lesson/duel/0").await?;
        page.wait_for_status("Nothing has happened yet").await
    })
    .await
}

#[tokio::test]
async fn playback_pauses_at_a_question() -> Result<()> {
    visit("#/lesson/two-proposers/16", async |page| {
        page.keys(&["+", "+", "+", "Space"]).await?;
        page.wait_until("document.querySelector('.quiz button:not([aria-disabled])')").await?;
        page.wait_until("document.querySelector('.play').ariaLabel === 'Play'").await?;
        page.wait_for_hash("#/lesson/two-proposers/20").await?;
        page.keys(&["2", "Space"]).await?;
        page.wait_until("Number(location.hash.split('/').pop()) > 21").await
    })
    .await
}

/// Runs 25 steps with the given scheduler and seed, and returns the status after each.
async fn play_with_seed(page: &Visit, scheduler: &str, seed: &str) -> Result<Vec<String>> {
    // Clear the storage, or the page would restore the previous run.
    page.open(&page.server.url("/#/")).await?;
    page.evaluate("localStorage.clear()").await?;
    page.open(&page.server.url("/#/sandbox?eager=yes")).await?;
    page.in_menu("button", "Details").await?;
    let select = page.by_role("combobox", "Scheduler").await?;
    select.select_by_label(scheduler).await?;
    page.settle().await?;
    page.fill("Seed", seed).await?;
    page.key("Tab").await?;
    page.wait_until("document.querySelector('.next-step')").await?;
    page.client.execute("document.activeElement.blur()", Vec::new()).await?;
    let mut statuses = Vec::new();
    for _ in 0..25 {
        page.key("n").await?;
        statuses.push(page.status().await?);
    }
    Ok(statuses)
}

#[tokio::test]
async fn random_scheduler_repeats_a_run_from_its_seed() -> Result<()> {
    visit("#/", async |page| {
        let scheduler = "Random: anything can fail";
        let first = play_with_seed(page, scheduler, "7").await?;
        assert_eq!(play_with_seed(page, scheduler, "7").await?, first);
        assert_ne!(play_with_seed(page, scheduler, "8").await?, first, "different seeds give different runs");
        Ok(())
    })
    .await
}
