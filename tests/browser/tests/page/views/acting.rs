//! Crashing, dropping and duelling with a real pointer: nothing moves, and nothing hides the run.

use anyhow::{Result, ensure};
use paxoscope::protocol::Setup;
use paxoscope_browser::Pointer;

use super::overview::{LAPTOP, press, wait_for_text};
use super::projector::PROJECTOR;
use crate::support::{PHONE, Visit, first_visit, sweep};

const SANDBOXES: [&str; 3] = ["numbers=plain", "protocol=textbook-multi-paxos", "protocol=raft&servers=5"];

async fn install_checks(page: &Visit) -> Result<()> {
    let source = include_str!("stage_faults.js").replace("export ", "");
    let script =
        format!("(() => {{ {source}; Object.assign(window, {{ stageFaults, stageControls }}); }})()");
    page.evaluate(&script).await.map(drop)
}

/// Clicks cards, buttons, messages and menus at random, and returns the faults.
async fn click_at_random(page: &Visit, query: &str, clicks: usize) -> Result<Vec<String>> {
    page.goto_route(&format!("#/sandbox?{query}")).await?;
    let mut faults = page.list("stageFaults(true)").await?;
    let mut seed = query.len();
    for _ in 0..clicks {
        let controls: Vec<[f64; 2]> = serde_json::from_value(page.evaluate("stageControls()").await?)?;
        seed = seed * 16807 % 2_147_483_647;
        let [x, y] = controls[seed % controls.len()];
        page.press_at(Pointer::Mouse, x, y).await?;
        page.settle().await?;
        faults.extend(page.list("stageFaults(false)").await?);
    }
    faults.dedup();
    Ok(faults.into_iter().map(|fault| format!("{query}: {fault}")).collect())
}

#[tokio::test]
async fn random_clicks_move_no_control_and_open_no_panel_in_chromium() -> Result<()> {
    let others = sweep(Setup::KEYS.into_iter(), 0).map(|key| format!("protocol={key}"));
    let queries: Vec<_> = SANDBOXES.map(String::from).into_iter().chain(others).collect();
    let screens = [("#/", LAPTOP), ("?present#/sandbox", PROJECTOR), ("#/", PHONE)];
    for (address, window) in sweep(screens, 0) {
        first_visit(address, async |page| {
            page.prefer_reduced_motion().await?;
            page.resize(window).await?;
            install_checks(page).await?;
            let mut faults = Vec::new();
            for query in &queries {
                faults.extend(click_at_random(page, query, 16).await?);
            }
            ensure!(faults.is_empty(), "{} px: {faults:#?}", window.width);
            page.evaluate("void (document.querySelector('.card').style.height = '300px')").await?;
            ensure!(!page.list("stageFaults(false)").await?.is_empty(), "a planted fault must be found");
            Ok(())
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
async fn leader_is_crashed_during_playback_and_the_logs_stay_in_view() -> Result<()> {
    first_visit("#/sandbox?protocol=raft&servers=3", async |page| {
        page.resize(LAPTOP).await?;
        page.keys(&["+", "+", "Space"]).await?;
        press(page, ".card[data-leader]").await?;
        press(page, ".menu [data-verb=crash]").await?;
        page.wait_for(".card[data-state=down]").await?;
        // A slow machine may need more than one election.
        page.wait_until(
            "/currentTerm = [2-9]/.test(document.querySelector('.card[data-leader]')?.textContent)",
        )
        .await?;
        ensure!(page.holds("document.querySelector('.card[data-face=log] + .pieces')").await?);
        press(page, ".card[data-leader]").await?;
        page.choose("Show state").await?;
        wait_for_text(page, ".inspector", "currentTerm").await
    })
    .await
}

#[tokio::test]
async fn time_settings_cover_nothing_and_keep_what_is_typed_during_playback() -> Result<()> {
    const COVERS_NOTHING: &str = "[...document.querySelectorAll('.card, .beside')].every(other => {
        const [a, b] = [other, document.querySelector('.clock-panel')].map(it => it.getBoundingClientRect());
        return a.right <= b.left || b.right <= a.left;
    })";
    first_visit("#/sandbox?protocol=raft", async |page| {
        page.resize(LAPTOP).await?;
        press(page, ".clock-face").await?;
        page.wait_until(COVERS_NOTHING).await?;
        page.transport("Play").await?;
        page.wait_until("!document.querySelector('.clock-panel')").await?;
        press(page, ".clock-face").await?;
        press(page, ".timing-exact summary").await?;
        press(page, ".timing-exact textarea").await?;
        page.keys(&["q", "q"]).await?;
        let place = page.eval_text("document.querySelector('.place').textContent").await?;
        page.wait_until(&format!("document.querySelector('.place').textContent !== '{place}'")).await?;
        ensure!(page.holds("document.querySelector('.timing-exact textarea').value.includes('qq')").await?);
        page.click("button", "Close the time settings").await?;
        page.wait_until("!document.querySelector('.clock-panel')").await
    })
    .await
}

#[tokio::test]
async fn name_that_is_being_typed_survives_a_step() -> Result<()> {
    first_visit("#/sandbox", async |page| {
        page.keys(&["1", "z"]).await?;
        page.click("button", "Runs").await?;
        press(page, ".run-name").await?;
        page.keys(&["a", "b", "PageDown", "c", "Enter"]).await?;
        wait_for_text(page, ".run-flag", "abc").await
    })
    .await
}

#[tokio::test]
async fn key_that_does_not_apply_says_so_in_a_presentation() -> Result<()> {
    first_visit("?present#/sandbox?protocol=raft", async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.key("Shift+p").await?;
        wait_for_text(page, ".key-hint p", "Shift P does not apply here").await?;
        ensure!(page.holds("document.querySelector('.key-hint p').offsetHeight > 0").await?);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn lesson_on_a_phone_shows_its_title_progress_and_conclusion() -> Result<()> {
    const IN_VIEW: &str =
        "['.lesson-bar', '.story .told'].map(part => document.querySelector(part).getBoundingClientRect())
        .every(box => box.top > -1 && box.bottom < innerHeight - 68)";
    first_visit("#/", async |page| {
        page.resize(PHONE).await?;
        page.goto_route("#/lesson/course-problem/0").await?;
        wait_for_text(page, ".lesson-bar", "The consensus problem0 / ").await?;
        page.key("End").await?;
        wait_for_text(page, ".story .told", "Takeaway").await?;
        page.wait_until(IN_VIEW).await
    })
    .await
}
