//! Writing a lesson in the page.

use anyhow::{Result, ensure};
use paxoscope_browser::Browser;

use crate::share::drop_file;
use crate::support::visit;

/// A lesson as somebody has it on their disk.
pub const TEA: &str = "---
title: Tea
deck: none
summary: A proposer asks for tea.
protocol: synod
proposers: A wants tea from 1
acceptors: A1 A2 A3
numbers: plain
---

## Is there tea?

```run
A prepares 1
deliver prepare A -> A1
expect A1: promised = 1
```
";

/// Waits until the address brings the lesson along, at this stop.
pub async fn is_at_own(page: &crate::support::Visit, stop: usize) -> Result<()> {
    let end = if stop == 0 { String::new() } else { format!("\\/{stop}") };
    page.wait_until(&format!("/^#\\/own\\/[^/]+{end}$/.test(location.hash)")).await?;
    page.settle().await
}

async fn has_written(page: &crate::support::Visit, words: &str) -> Result<()> {
    page.wait_until(&format!(
        "document.querySelector('.own-mistake')?.textContent.includes({})",
        serde_json::json!(words)
    ))
    .await
}

#[tokio::test]
async fn authored_lesson_is_recorded_edited_reloaded_and_linked() -> Result<()> {
    visit("#/sandbox", async |page| {
        for _ in 0..6 {
            page.key("ArrowRight").await?;
        }
        page.key("l").await?;
        page.click("button", "Record as a lesson").await?;
        is_at_own(page, 0).await?;
        has_written(page, "The lesson runs without errors").await?;
        page.key("PageDown").await?;
        is_at_own(page, 1).await?;
        // Who types pages through the file.
        page.evaluate("document.querySelector('.own-source').focus()").await?;
        page.key("PageDown").await?;
        page.evaluate("document.activeElement.blur()").await?;
        page.key("PageDown").await?;
        is_at_own(page, 2).await?;
        // A mistake is told with its place, and the run stays.
        page.evaluate(
            "(() => { const field = document.querySelector('.own-source');
                field.value = field.value.replace('```run', '```figure');
                field.dispatchEvent(new Event('input', { bubbles: true })); })()",
        )
        .await?;
        page.wait_until("/^\\d+:\\d+: /.test(document.querySelector('.own-mistake')?.textContent)").await?;
        ensure!(
            page.holds("document.querySelectorAll('.card').length > 3").await?,
            "the stage is still there"
        );
        page.evaluate(
            "(() => { const field = document.querySelector('.own-source');
                field.value = field.value.replace('```figure', '```run').replace('## ', '## My part: ');
                field.dispatchEvent(new Event('input', { bubbles: true })); })()",
        )
        .await?;
        page.wait_until("document.querySelector('.lesson h2').textContent.startsWith('My part: ')").await?;
        page.click("button", "Link").await?;
        let link = page.wait_for(".own-link").await?.prop("value").await?.unwrap_or_default();
        ensure!(link.contains("#/own/"), "{link}");
        // The address follows a little later.
        page.wait_until(&format!("{}.includes(location.hash.split('/')[2])", serde_json::json!(link)))
            .await?;
        page.client.refresh().await?;
        page.wait_until("document.querySelector('.lesson h2')?.textContent.startsWith('My part: ')").await?;
        page.open(&page.server.url("/#/")).await?;
        page.open(&link).await?;
        page.wait_until("document.querySelector('.lesson h2')?.textContent.startsWith('My part: ')").await
    })
    .await
}

#[tokio::test]
async fn lesson_is_put_on_paper_part_by_part() -> Result<()> {
    visit("#/lesson/duel/9", async |page| {
        page.evaluate("void (document.querySelector('.workbench').wasHere = true)").await?;
        page.evaluate("dispatchEvent(new Event('beforeprint'))").await?;
        page.wait_until("document.querySelectorAll('.paper section').length === 10").await?;
        // A browser that prints does not wait, so what draws the steps is fetched while the page stands still.
        let warnings = page.console_errors().await?;
        ensure!(warnings.iter().all(|warning| warning.contains("needed at once")), "{warnings:?}");
        ensure!(
            page.holds("document.querySelectorAll('.paper .paired svg').length >= 8").await?,
            "a diagram for each part in which something happens"
        );
        page.evaluate("dispatchEvent(new Event('afterprint'))").await?;
        page.wait_until("!document.querySelector('.paper')").await?;
        ensure!(
            page.holds("document.querySelector('.workbench').wasHere").await?,
            "the screen stays as it is"
        );
        page.is_at("#/lesson/duel/9").await?;
        // What stands on the screen would be three sheets. WebKit's driver can't print.
        if page.browser != Browser::WebKit {
            let sheets = page.print_lesson().await?;
            ensure!(sheets >= 5, "{sheets} sheets");
            page.wait_until("!document.querySelector('.paper')").await?;
        }
        page.evaluate(
            "void (window.print = () => window.printed = document.querySelectorAll('.paper section').length)",
        )
        .await?;
        page.key("Control+p").await?;
        page.wait_until("window.printed === 10").await?;
        page.evaluate("void (window.printed = 0, dispatchEvent(new Event('afterprint')))").await?;
        page.wait_until("!document.querySelector('.paper')").await?;
        page.click_in("Lesson", "button", "Print").await?;
        page.wait_until("window.printed === 10").await
    })
    .await
}

/// The browser's own Print takes what stands there once nothing is left to do at once, however slow the computer is: here every
/// look at the clock takes it 20 ms.
#[tokio::test]
async fn slow_computer_prints_every_step_too() -> Result<()> {
    const SLOWLY: &str = "const done = arguments[0];
        const now = Date.now;
        let late = 0;
        Date.now = () => now() + (late += 20);
        dispatchEvent(new Event('beforeprint'));
        (async () => {
            for (let turn = 0; turn < 5; turn++) await null;
            const steps = [...document.querySelectorAll('.strip > li')];
            done([steps.length, steps.filter(step => step.querySelectorAll('.card').length === 5).length,
                steps[0]?.lastChild.data, steps.at(-1)?.lastChild.data]);
        })();";
    visit("#/lesson/first-minute", async |page| {
        let seen = page.client.execute_async(SLOWLY, Vec::new()).await?;
        let [first, last] = [
            "1. A prepares 1: it asks every acceptor for a promise.",
            "13. L receives success 1 foo from A. L learns foo.",
        ];
        assert_eq!(seen, serde_json::json!([13, 13, first, last]));
        Ok(())
    })
    .await
}

/// The longest lesson has hundreds of steps: nine of them share a page. (To make a file of it would take a driver too long.)
#[tokio::test]
async fn longest_lesson_is_put_on_paper_step_by_step() -> Result<()> {
    visit("#/lesson/election", async |page| {
        page.evaluate("dispatchEvent(new Event('beforeprint'))").await?;
        page.wait_until("document.querySelector('.paper section:last-of-type .strip > li')").await?;
        let numbers =
            "[...document.querySelectorAll('.strip > li')].map(step => parseInt(step.lastChild.data))";
        let is_each = format!("{numbers}.every((number, index) => number === index + 1)");
        ensure!(page.holds(&is_each).await?, "a step is left out");
        let count = page.evaluate(&format!("{numbers}.length")).await?.as_u64().unwrap_or_default();
        ensure!(count > 200, "{count} steps");
        let is_small = "document.querySelectorAll('.strip:not([data-many=true])').length === 0";
        ensure!(page.holds(is_small).await?, "four on a page");
        Ok(())
    })
    .await
}

/// A page of A4 on its side has room for 28 steps.
#[tokio::test]
async fn long_part_is_put_on_paper_in_pieces_that_fit() -> Result<()> {
    visit("#/sandbox", async |page| {
        let tea = TEA.replace("expect A1: promised = 1\n", &"crash A2\nrestart A2\n".repeat(30));
        drop_file(page, "tea.md", tea).await?;
        is_at_own(page, 0).await?;
        page.evaluate("dispatchEvent(new Event('beforeprint'))").await?;
        page.wait_until("document.querySelectorAll('.paper .paired').length === 3").await?;
        // An A4 page on its side is 1010 px wide, and the names of nodes have 100 of them.
        let widths =
            "[...document.querySelectorAll('.paper .paired-plot')].map(plot => parseFloat(plot.style.width))";
        let widest = page.evaluate(&format!("Math.max(...{widths})")).await?;
        ensure!(widest.as_f64().is_some_and(|width| (400.0..=900.0).contains(&width)), "{widest} px");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn lesson_file_that_is_dropped_is_run() -> Result<()> {
    visit("#/sandbox", async |page| {
        drop_file(page, "tea.md", TEA).await?;
        is_at_own(page, 0).await?;
        page.shows("Lesson", "Is there tea?").await?;
        page.key("ArrowRight").await?;
        page.says("A prepares 1").await?;
        is_at_own(page, 1).await
    })
    .await
}

#[tokio::test]
async fn draft_that_cannot_be_stored_gets_a_warning() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.evaluate("void (Storage.prototype.setItem = () => { throw new Error('full'); })").await?;
        page.keys(&["ArrowRight", "l"]).await?;
        page.click("button", "Record as a lesson").await?;
        page.wait_until("document.body.innerText.includes('Your draft is not saved')").await?;
        page.by_role("button", "Download the draft").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn math_and_tables_are_typeset_and_an_error_leads_to_its_line() -> Result<()> {
    let source = TEA.replace(
        "```run",
        "$n < \\frac{a}{2} \\text{<img src=x>}$ <i>raw</i>\n\n| a |\n|-|\n| 1 |\n\n```run",
    );
    let link = paxoscope::share::write_own_link(&source).unwrap();
    visit(&format!("{link})."), async |page| {
        page.wait_for(".told math mfrac").await?;
        page.wait_for(".told table td").await?;
        ensure!(page.holds("document.querySelector('mfrac') instanceof MathMLElement").await?);
        ensure!(page.holds("!document.querySelector('.told :is(img, i)')").await?);
        page.shows("Lesson", "<i>raw</i>").await?;
        page.click_in("Lesson", "button", "Edit the lesson").await?;
        let edit = "const it = document.querySelector('.own-source');
            it.value = it.value.replace('A prepares', 'Z prepares');
            it.dispatchEvent(new InputEvent('input', { bubbles: true }))";
        page.client.execute(edit, Vec::new()).await?;
        has_written(page, "Z prepares").await?;
        page.click_in("Lesson", "button", "Go to line 20").await?;
        let selected = "(it => it.value.slice(it.selectionStart, it.selectionEnd))(document.activeElement)";
        assert_eq!(page.words(selected).await?.trim(), "Z prepares 1");
        Ok(())
    })
    .await
}
