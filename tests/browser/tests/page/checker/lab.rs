//! The lab: typing code, checking it in a worker, and finding it again.

use anyhow::{Result, ensure};
use paxoscope::protocol::script::{LabStage, limits};

use crate::sharing::share::drop_file;
use crate::support::{Visit, first_visit};

const EDITOR: &str = "document.querySelector('source-editor')";

async fn wait_for_text(page: &Visit, selector: &str, text: &str) -> Result<()> {
    page.wait_until(&format!("document.querySelector('{selector}')?.textContent.includes('{text}')")).await
}

#[tokio::test]
async fn typed_mistake_is_found_shown_and_saved() -> Result<()> {
    first_visit("#/lab/accept", async |page| {
        page.wait_until(&format!("{EDITOR}?.value?.includes('on_accept')")).await?;
        page.check_accessibility("the lab").await?;
        page.evaluate(&format!("{EDITOR}.focus()")).await?;
        page.keys(&["Control+End", "ArrowUp", "ArrowUp"]).await?;
        for character in "send(from, accepted(ballot, value));".chars() {
            page.press(&character.to_string()).await?;
        }
        page.key("Control+Enter").await?;
        wait_for_text(page, ".lab-failure h3", "chooses both").await?;
        page.wait_until("!document.querySelector('.lab-progress')").await?;
        page.evaluate("document.querySelector('.lab-failure button').click()").await?;
        page.wait_until(&format!("{EDITOR}.shadowRoot.querySelector('.current-line')")).await?;
        wait_for_text(page, ".network", "disk.promised").await?;
        page.check_accessibility("the lab's verdicts").await?;
        page.reload().await?;
        page.wait_until(&format!("{EDITOR}?.value?.includes('\\nsend(from')")).await
    })
    .await
}

#[tokio::test]
async fn check_of_correct_code_can_be_cancelled() -> Result<()> {
    first_visit("#/", async |page| {
        drop_file(page, "whole.rhai", LabStage::Whole.solution()).await?;
        page.click("button", "Check my code").await?;
        page.click("button", "Cancel").await?;
        wait_for_text(page, ".lab-verdicts", "cancelled").await
    })
    .await
}

#[tokio::test]
async fn worker_that_stops_reporting_is_terminated() -> Result<()> {
    // No known code hangs, so the worker is cut off from its requests. A minute passes at once.
    const SILENCE: &str = "(() => {
        const later = window.setTimeout.bind(window), workers = window.Worker.prototype, { terminate } = workers;
        window.setTimeout = (call, ms) => later(call, ms >= 60000 ? 0 : ms);
        workers.postMessage = () => {};
        workers.terminate = function () { window.hasTerminated = true; terminate.call(this); };
    })()";
    first_visit("#/lab/accept", async |page| {
        page.wait_for(".card").await?;
        page.evaluate(SILENCE).await?;
        page.click("button", "Check my code").await?;
        page.wait_for_alert("too much work").await?;
        page.wait_until("window.hasTerminated && !document.querySelector('.lab-progress')").await
    })
    .await
}

#[tokio::test]
async fn step_that_never_returns_is_stopped() -> Result<()> {
    // The worker is cut off from its requests, as if the code hung. Its time limit passes at once. Longer timers
    // must stay, because WebKit's driver times its own scripts with the page's `setTimeout`.
    const SILENCE: &str = "(() => {
        const later = window.setTimeout.bind(window), workers = window.Worker.prototype, { terminate } = workers;
        window.setTimeout = (call, ms) => later(call, ms === 10000 ? 0 : ms);
        workers.postMessage = () => {};
        workers.terminate = function () { window.hasTerminated = true; terminate.call(this); };
    })()";
    first_visit("#/sandbox?protocol=script", async |page| {
        page.wait_for(".card").await?;
        page.evaluate(SILENCE).await?;
        page.press("1").await?;
        wait_for_text(page, ".lab-error", "did not finish and was stopped").await?;
        page.wait_until("window.hasTerminated").await
    })
    .await
}

/// WebAssembly has a smaller stack than the native tests.
#[tokio::test]
async fn deepest_allowed_recursion_is_an_error_and_not_a_crash() -> Result<()> {
    let nested = format!("{}acceptor()", "!".repeat(limits::EXPRESSION_DEPTH - 2));
    let source = LabStage::Whole.solution().replacen("#{ disk", &format!("{nested}; #{{ disk"), 1);
    first_visit("#/", async |page| {
        drop_file(page, "whole.rhai", source.clone()).await?;
        wait_for_text(page, ".lab-error", "Line 3: Calls are nested").await?;
        ensure!(page.holds("document.querySelectorAll('.card').length === 5").await?, "the stage is missing");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn control_and_command_both_run_the_check_on_a_mac_in_chromium() -> Result<()> {
    const MAC: &str = "Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })";
    first_visit("#/lab/accept", async |page| {
        page.devtools("Page.addScriptToEvaluateOnNewDocument", serde_json::json!({ "source": MAC })).await?;
        page.reload().await?;
        page.wait_until(&format!("{EDITOR}?.value?.includes('on_accept')")).await?;
        page.evaluate(&format!(
            "{EDITOR}.addEventListener('run', () => window.runs = (window.runs ?? 0) + 1)"
        ))
        .await?;
        for modifier in ["ctrlKey", "metaKey"] {
            let event = format!("new KeyboardEvent('keydown', {{ key: 'Enter', {modifier}: true }})");
            page.evaluate(&format!(
                "{EDITOR}.shadowRoot.querySelector('.cm-content').dispatchEvent({event})"
            ))
            .await?;
        }
        page.wait_until("window.runs === 2").await
    })
    .await
}

#[tokio::test]
async fn late_render_does_not_undo_what_was_typed_since() -> Result<()> {
    // The page does not render this editor, so the test decides when its text comes back.
    const ADD: &str = "void (window.own = document.querySelector('source-editor').cloneNode(),
        own.setAttribute('text', ''), document.body.prepend(own))";
    first_visit("#/lab/accept", async |page| {
        page.wait_until(&format!("{EDITOR}?.value?.includes('on_accept')")).await?;
        page.evaluate(ADD).await?;
        page.evaluate("own.focus()").await?;
        page.keys(&["a", "b"]).await?;
        for (rendered, shown) in [("a", "ab"), ("ab", "ab"), ("a", "a")] {
            page.evaluate(&format!("own.setAttribute('text', '{rendered}')")).await?;
            assert_eq!(page.evaluate("own.value").await?, shown);
        }
        Ok(())
    })
    .await
}
