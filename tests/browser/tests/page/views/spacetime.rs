//! The space–time diagram: rendering, interaction and scrolling.

use anyhow::{Result, ensure};
use paxoscope_browser::Viewport;

use super::projector::PROJECTOR;
use crate::support::{PHONE, Visit, first_visit, visit};

const LINES: &str = "document.querySelectorAll('.diagram-handles polyline')";
const NOW: &str = "Number(document.querySelector('.time-window').ariaLabel.match(/[0-9]+/)[0])";

async fn open_menu_of_pending(page: &Visit, index: usize) -> Result<()> {
    let tip = format!("document.querySelectorAll('.diagram-live[data-target]')[{index}]");
    page.wait_until(&tip).await?;
    page.evaluate(&format!("{tip}.dispatchEvent(new MouseEvent('contextmenu', {{ bubbles: true }}))"))
        .await?;
    page.wait_for(".diagram .menu").await?;
    page.settle().await
}

#[tokio::test]
async fn diagram_ends_at_the_current_step_and_leads_to_an_earlier_one() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.keys(&["1", "ArrowRight", "ArrowRight", "ArrowRight"]).await?;
        page.wait_until(&format!("{LINES}.length === 6")).await?;
        super::overview::press(page, ".diagram-handle[data-target=m0]").await?;
        page.click_in("Space–time", "button", "Go to this step").await?;
        page.wait_until(&format!("{NOW} === 2 && {LINES}.length === 4")).await?;
        page.key("Control+z").await?;
        page.wait_until(&format!("{NOW} === 4")).await
    })
    .await
}

/// The linked run contains every kind of event that the diagram can show.
#[tokio::test]
async fn diagram_has_a_marker_for_every_event_kind() -> Result<()> {
    visit("#/run/1dwhS6YPSRgIAgMDPB2FEQEjMzIuZm3QrMzM26duFO3Cm", async |page| {
        page.key("Home").await?;
        let mut missing = vec![
            "request",
            "reply",
            "held",
            "lost",
            "timer",
            "crash",
            "restart",
            "lane-down",
            "promise",
            "accepted",
            "chosen",
        ];
        for _ in 0..40 {
            page.key("ArrowRight").await?;
            let drawn =
                page.list("[...document.querySelectorAll('[data-ink]')].map(it => it.dataset.ink)").await?;
            missing.retain(|marker| drawn.iter().all(|ink| ink != marker));
        }
        assert_eq!(missing, [""; 0]);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn pending_message_can_be_dropped_or_duplicated_in_the_diagram() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        open_menu_of_pending(page, 1).await?;
        assert_eq!(page.evaluate("document.querySelectorAll('.canvas .menu').length").await?, 0);
        page.click_in("Space–time", "button", "Drop").await?;
        page.wait_for_status("prepare (1,A) from A to A₂ is lost.").await?;
        page.wait_for("[data-ink=lost]").await?;
        open_menu_of_pending(page, 0).await?;
        page.key("u").await?;
        page.wait_for_status("is duplicated").await?;
        page.wait_until(&format!("{LINES}.length === 4")).await
    })
    .await
}

#[tokio::test]
async fn hover_highlights_a_message_in_every_view() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        let pill = page.wait_for(".pill[data-target=m1]").await?;
        page.hover(&pill).await?;
        page.wait_until("document.querySelectorAll('[data-target=m1][data-lit=true]').length === 3").await?;
        let row = page.wait_for(".row.message[data-target=m2]").await?;
        page.hover(&row).await?;
        page.wait_until("document.querySelectorAll('[data-target=m2][data-lit=true]').length === 3").await?;
        ensure!(!page.holds("document.querySelector('[data-target=m1][data-lit=true]')").await?);
        let arrow = page.wait_for(".diagram-live[data-target=m2]").await?;
        page.hover(&page.wait_for("header a").await?).await?;
        page.wait_until("!document.querySelector('[data-lit=true]')").await?;
        page.hover(&arrow).await?;
        page.wait_until("document.querySelectorAll('[data-target=m2][data-lit=true]').length === 3").await?;
        // Focus highlights in the same way.
        page.evaluate("document.querySelector('.pill[data-target=m0]').focus()").await?;
        page.wait_until("document.querySelectorAll('[data-target=m0][data-lit=true]').length === 3").await?;
        // The log highlights a message that has been delivered.
        page.keys(&["ArrowRight"]).await?;
        page.click_in("Space–time", "button", "Log").await?;
        let row = page.wait_for(".log li[data-target=m0]").await?;
        page.hover(&row).await?;
        page.wait_until("document.querySelector('.log li[data-target=m0]').dataset.lit === 'true'").await?;
        // A held message is still in flight, so hovering over its log entry also highlights it on the stage and in the
        // list.
        page.click_on_stage("prepare (1,A), A to A₂").await?;
        page.key("h").await?;
        let row = page.wait_for(".log li[data-target=m1]").await?;
        page.hover(&row).await?;
        page.wait_until("document.querySelectorAll(':is(.pill, .row, .log li)[data-target=m1][data-lit=true]').length === 3").await?;
        // Hovering over a message on the stage highlights the step that sent it.
        page.hover(&page.wait_for(".pill[data-target=m1]").await?).await?;
        page.wait_until("document.querySelector('.log li[data-lit=true] .log-at')?.textContent === '1'").await
    })
    .await
}

#[tokio::test]
async fn log_lists_every_step_and_jumps_on_click() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.keys(&["1", "ArrowRight", "ArrowRight"]).await?;
        page.click_in("Space–time", "button", "Log").await?;
        let rows =
            page.list("[...document.querySelectorAll('.log button')].map(row => row.textContent)").await?;
        assert_eq!(rows.len(), 3);
        ensure!(rows[0].starts_with("1A prepares (1,A)"), "{rows:?}");
        page.evaluate("document.querySelectorAll('.log button')[0].click()").await?;
        page.wait_for_status("A prepares (1,A)").await?;
        page.wait_until("document.querySelector('.log [aria-current]')?.textContent.startsWith('1A ')").await
    })
    .await
}

#[tokio::test]
async fn diagram_supports_lane_changes_zoom_and_collapsing() -> Result<()> {
    const NAMES: &str = "[...document.querySelectorAll('.lane-name')].map(name => name.ariaLabel)";
    const LENGTH: &str = "document.querySelector('.diagram-handles polyline').getBBox().width";
    visit("#/sandbox", async |page| {
        page.keys(&["1", "ArrowRight"]).await?;
        assert_eq!(page.list(NAMES).await?, ["A", "A₁", "A₂", "A₃", "L", "B"]);
        page.evaluate("document.querySelector('.popover summary').click()").await?;
        page.click_in("Space–time", "button", "Move B up").await?;
        page.evaluate("document.querySelectorAll('.lane-list input')[2].click()").await?;
        page.settle().await?;
        assert_eq!(page.list(NAMES).await?, ["A", "A₁", "A₃", "B", "L"]);
        page.evaluate("document.querySelector('.popover summary').click()").await?;
        let narrow = page.evaluate(LENGTH).await?.as_f64();
        page.click_in("Space–time", "button", "Wider steps").await?;
        ensure!(page.evaluate(LENGTH).await?.as_f64() > narrow);
        page.key("g").await?;
        ensure!(!page.holds("document.querySelector('.diagram')").await?);
        page.key("g").await?;
        page.wait_for(".diagram").await?;
        Ok(())
    })
    .await
}

const LEFT: &str = "document.querySelector('.time-window').scrollLeft";
const IS_NOW_VISIBLE: &str =
    "document.querySelector('.diagram') && !document.querySelector('.diagram-later')";

/// Plays 400 steps of a duel between two proposers.
async fn duel(page: &Visit) -> Result<()> {
    page.click("button", "Keep duelling").await?;
    page.key("Space").await?;
    let many = "for (let step = 0; step < 400; step++)
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }))";
    page.evaluate(&format!("(() => {{ {many} }})()")).await?;
    // WebKit returns before the page has rendered the steps.
    page.wait_until(&format!("{LEFT} > 8000")).await?;
    page.settle().await
}

#[tokio::test]
async fn diagram_follows_a_long_run_until_the_user_scrolls() -> Result<()> {
    visit("#/sandbox", async |page| {
        duel(page).await?;
        page.wait_until(IS_NOW_VISIBLE).await?;
        // Only the visible part is drawn. All 400 steps would have more than 300 messages.
        let drawn = page.evaluate(&format!("{LINES}.length")).await?;
        ensure!(drawn.as_u64().is_some_and(|drawn| (3..120).contains(&drawn)), "{drawn} messages are drawn");
        // This is a whole number of steps, to which a late render would round the position.
        page.evaluate("document.querySelector('.time-window').scrollLeft = 312").await?;
        page.wait_until("document.querySelector('.time-tools [aria-pressed]').ariaPressed === 'false'")
            .await?;
        page.key("ArrowRight").await?;
        ensure!(
            page.holds(&format!("Math.abs({LEFT} - 312) < 2")).await?,
            "the diagram should stay where the user scrolled it"
        );
        page.click_in("Space–time", "button", "Follow").await?;
        page.wait_until(IS_NOW_VISIBLE).await
    })
    .await
}

/// When a step is slow, the page renders before the diagram has scrolled. If the diagram has shrunk, the browser then
/// scrolls it, which must not count as user input. The test speeds up the clock so that every step is slow.
#[tokio::test]
async fn diagram_follows_the_run_on_a_slow_machine() -> Result<()> {
    const SLOW: &str = "(() => {
        const { Date } = window, [now, later] = [Date.now, setTimeout];
        let late = 0;
        Date.now = () => now() + (late += 20);
        window.setTimeout = (act, wait, ...rest) => later(act, wait || 80, ...rest);
    })()";
    visit("#/sandbox", async |page| {
        duel(page).await?;
        page.wait_until(IS_NOW_VISIBLE).await?;
        page.evaluate(SLOW).await?;
        for (key, left) in [("Home", "=== 0"), ("End", "> 8000"), ("Home", "=== 0")] {
            page.press(key).await?;
            page.wait_until(&format!("{LEFT} {left}")).await?;
            page.settle().await?;
            ensure!(page.holds(&format!("{LEFT} {left}")).await?, "after {key}");
            ensure!(
                page.holds("document.querySelector('.time-tools [aria-pressed]').ariaPressed === 'true'")
                    .await?,
                "the diagram stopped following after {key}"
            );
        }
        Ok(())
    })
    .await
}

/// The arrow keys always step the run, so scrolling uses Shift with the page keys.
#[tokio::test]
async fn focused_diagram_scrolls_with_the_keyboard() -> Result<()> {
    visit("#/sandbox", async |page| {
        duel(page).await?;
        let now = page.evaluate(NOW).await?;
        page.evaluate("void document.querySelector('.time-window').focus()").await?;
        page.evaluate(&format!("void ({LEFT} = 3000)")).await?;
        page.settle().await?;
        page.key("Shift+PageUp").await?;
        page.wait_until(&format!("{LEFT} < 2900")).await?;
        page.key("Shift+PageDown").await?;
        page.wait_until(&format!("Math.abs({LEFT} - 3000) < 2")).await?;
        assert_eq!(page.evaluate(NOW).await?, now, "no step is taken");
        Ok(())
    })
    .await
}

/// When a step is only a few pixels wide, a pan can be shorter or longer than one step.
#[tokio::test]
async fn zoomed_out_diagram_keeps_its_scroll_position() -> Result<()> {
    visit("#/sandbox", async |page| {
        duel(page).await?;
        for _ in 0..4 {
            page.click_in("Space–time", "button", "Narrower steps").await?;
        }
        for left in [401, 403, 406, 411, 409, 404, 398] {
            page.evaluate(&format!("{LEFT} = {left}")).await?;
            page.settle().await?;
            let found = page.evaluate(LEFT).await?;
            ensure!(
                found.as_f64().is_some_and(|found| (found - f64::from(left)).abs() < 1.0),
                "{left}: {found}"
            );
        }
        page.wait_until("document.querySelector('.time-tools [aria-pressed]').ariaPressed === 'false'").await
    })
    .await
}

const VISIBLE_MENU_BUTTONS: &str =
    "[...document.querySelectorAll('.diagram .menu button')].filter(button => {
    const { left, right, top, bottom } = button.getBoundingClientRect();
    const corners = [[left + 4, top + 4], [right - 4, bottom - 4]];
    return corners.every(corner => button.contains(document.elementFromPoint(...corner)));
}).length";

#[tokio::test]
async fn message_menu_stays_inside_the_window_in_chromium() -> Result<()> {
    first_visit("?present#/sandbox?protocol=textbook-multi-paxos&lang=de", async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.prefer_reduced_motion().await?;
        page.key("v").await?;
        // The message is near the left edge at first, and later near the right one.
        for (viewport, steps) in [(PROJECTOR, 1), (PROJECTOR, 22), (PHONE, 2)] {
            page.resize(viewport).await?;
            page.keys(&vec!["ArrowRight"; steps]).await?;
            open_menu_of_pending(page, 0).await?;
            assert_eq!(page.evaluate(VISIBLE_MENU_BUTTONS).await?, 4, "{viewport:?}, {steps} steps");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn message_menu_is_scrolled_out_from_behind_the_playback_bar_in_chromium() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.resize(PHONE).await?;
        page.key("1").await?;
        page.wait_for(".diagram-live").await?;
        page.evaluate("scrollBy(0, document.querySelector('.diagram-live[data-target]').getBoundingClientRect().top - innerHeight + 90)").await?;
        open_menu_of_pending(page, 0).await?;
        assert_eq!(page.evaluate(VISIBLE_MENU_BUTTONS).await?, 4);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn long_lane_names_are_whole_on_a_large_projector_in_chromium() -> Result<()> {
    const NAMED_AFTER_CITIES: &str =
        "?present#/run/1ofoQzTtRnJhbmtmdXJ02qbS3M7C4N7ky7FZpcmdpbmlh1KbyyNzK86VRva3lvKjkRSHwLFKLRYpHwA";
    const WHOLE_NAMES: &str = "[...document.querySelectorAll('.diagram text')]
        .filter(name => name.getBBox().x < 30).map(name => name.textContent)";
    first_visit(NAMED_AFTER_CITIES, async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.resize(Viewport { width: 1920, height: 1080 }).await?;
        page.key("v").await?;
        page.wait_for(".lane-name").await?;
        page.settle().await?;
        let names = page.list(WHOLE_NAMES).await?.join(" ");
        assert_eq!(names, "A Frankfurt Singapore Virginia Sydney Tokyo");
        Ok(())
    })
    .await
}
