//! Custom lessons, and printing.

use anyhow::{Result, ensure};
use paxoscope_browser::Browser;

use crate::sharing::share::drop_file;
use crate::support::visit;

/// The source of a minimal lesson.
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

/// Waits until the URL holds a custom lesson at the given stop.
pub async fn wait_for_own_lesson(page: &crate::support::Visit, stop: usize) -> Result<()> {
    let end = if stop == 0 { String::new() } else { format!("\\/{stop}") };
    page.wait_until(&format!("/^#\\/own\\/[^/]+{end}$/.test(location.hash)")).await?;
    page.settle().await
}

#[tokio::test]
async fn lesson_prints_one_section_per_part() -> Result<()> {
    visit("#/lesson/duel/9", async |page| {
        page.evaluate("void (document.querySelector('.workbench').wasHere = true)").await?;
        page.evaluate("dispatchEvent(new Event('beforeprint'))").await?;
        page.wait_until("document.querySelectorAll('.paper section').length === 10").await?;
        assert_eq!(page.console_errors().await?, Vec::<String>::new());
        ensure!(
            page.holds("document.querySelectorAll('.paper .article-diagram > svg').length >= 8").await?,
            "each part with steps should have a diagram"
        );
        page.evaluate("dispatchEvent(new Event('afterprint'))").await?;
        page.wait_until("!document.querySelector('.paper')").await?;
        ensure!(
            page.holds("document.querySelector('.workbench').wasHere").await?,
            "printing should not re-create the workbench"
        );
        page.wait_for_hash("#/lesson/duel/9").await?;
        // Printing just the screen would give three pages. WebKit's driver cannot print.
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

/// The browser's Print command captures the page as soon as the microtasks have run, however slow the computer is. Here
/// every clock reading advances the time by 20 ms.
#[tokio::test]
async fn slow_computer_prints_every_step() -> Result<()> {
    const PRINT_WITH_SLOW_CLOCK: &str = "const done = arguments[0];
        const { Date } = window, now = Date.now;
        let late = 0;
        Date.now = () => now() + (late += 20);
        dispatchEvent(new Event('beforeprint'));
        (async () => {
            for (let turn = 0; turn < 5; turn++) await null;
            const steps = [...document.querySelectorAll('.strip > li')];
            done([steps.length, steps.filter(step => step.querySelectorAll('svg rect').length >= 5).length,
                steps[0]?.lastChild.data, steps.at(-1)?.lastChild.data]);
        })();";
    visit("#/lesson/first-minute", async |page| {
        let printed = page.client.execute_async(PRINT_WITH_SLOW_CLOCK, Vec::new()).await?;
        let [first, last] = [
            "1. A prepares 1: it asks every acceptor for a promise.",
            "13. L receives success (1, foo) from A. L learns foo.",
        ];
        assert_eq!(printed, serde_json::json!([13, 13, first, last]));
        Ok(())
    })
    .await
}

/// The longest lesson has hundreds of steps, printed nine to a page. The test makes no PDF, because the driver would
/// take too long.
#[tokio::test]
async fn longest_lesson_prints_every_step() -> Result<()> {
    visit("#/lesson/election", async |page| {
        page.evaluate("dispatchEvent(new Event('beforeprint'))").await?;
        page.wait_until("document.querySelector('.paper section:last-of-type .strip > li')").await?;
        let numbers =
            "[...document.querySelectorAll('.strip > li')].map(step => parseInt(step.lastChild.data))";
        let is_consecutive = format!("{numbers}.every((number, index) => number === index + 1)");
        ensure!(page.holds(&is_consecutive).await?, "a step is missing");
        let count = page.evaluate(&format!("{numbers}.length")).await?.as_u64().unwrap_or_default();
        ensure!(count > 200, "{count} steps");
        let is_small = "document.querySelectorAll('.strip:not([data-many=true])').length === 0";
        ensure!(page.holds(is_small).await?, "expected nine steps per page, not four");
        Ok(())
    })
    .await
}

/// A landscape A4 page fits 16 steps.
#[tokio::test]
async fn long_diagram_is_split_to_fit_the_printed_page() -> Result<()> {
    visit("#/sandbox", async |page| {
        let tea = TEA.replace("expect A1: promised = 1\n", &"crash A2\nrestart A2\n".repeat(30));
        drop_file(page, "tea.md", tea).await?;
        wait_for_own_lesson(page, 0).await?;
        page.evaluate("dispatchEvent(new Event('beforeprint'))").await?;
        page.wait_until("document.querySelectorAll('.paper .article-diagram').length === 5").await?;
        // A landscape A4 page is 1010 px wide.
        let widths =
            "[...document.querySelectorAll('.article-diagram > svg')].map(svg => svg.viewBox.baseVal.width)";
        let widest = page.evaluate(&format!("Math.max(...{widths})")).await?;
        ensure!(widest.as_f64().is_some_and(|width| (400.0..=1200.0).contains(&width)), "{widest} px");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn dropped_lesson_file_opens_and_plays() -> Result<()> {
    visit("#/sandbox", async |page| {
        drop_file(page, "tea.md", TEA).await?;
        wait_for_own_lesson(page, 0).await?;
        page.shows("Lesson", "Is there tea?").await?;
        page.key("ArrowRight").await?;
        page.wait_for_status("A prepares 1").await?;
        wait_for_own_lesson(page, 1).await
    })
    .await
}

#[tokio::test]
async fn unsaved_draft_shows_a_warning() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.evaluate("void (Storage.prototype.setItem = () => { throw new Error('full'); })").await?;
        page.keys(&["ArrowRight", "l"]).await?;
        page.click("button", "Record as a lesson").await?;
        page.wait_until("document.body.innerText.includes('Your draft is not saved')").await?;
        page.by_role("button", "Export a backup").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn math_and_tables_render_and_html_stays_text() -> Result<()> {
    let source = TEA.replace("Is there tea?", "Is $n \\geq 3$?").replace(
        "```run",
        "$n < \\frac{a}{2} \\text{<img src=x>}$ <font>raw</font> $\\big(\\cancel{n=1}\\big) \\color{red}{n}$\n\n\
         $$\\begin{aligned}a&=b\\\\cde&=f\\end{aligned}$$\n\n| a |\n|-|\n| 1 |\n\n```run",
    );
    let link = paxoscope::share::write_own_link(&source).unwrap();
    visit(&format!("{link})."), async |page| {
        page.wait_for(".told math mfrac").await?;
        page.wait_for(".told table td").await?;
        page.wait_for(".lesson h2 math").await?;
        for condition in [
            "document.querySelector('mfrac') instanceof MathMLElement",
            "!document.querySelector('.told :is(img, font, code)')",
            "getComputedStyle(document.querySelector('.mop-negated')).backgroundImage.includes('gradient')",
            "[...document.querySelectorAll('mi')].some(it => getComputedStyle(it).color === 'rgb(255, 0, 0)')",
            "new Set([...document.querySelectorAll('mtd > mo')].map(it => Math.round(it.getBoundingClientRect().left))).size === 1",
        ] {
            ensure!(page.holds(condition).await?, "{condition}");
        }
        page.shows("Lesson", "<font>raw</font>").await
    })
    .await
}
