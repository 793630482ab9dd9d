//! Checking every schedule: what is found, what is said, and what one can try. `search.rs` has who does the work.

use anyhow::{Result, ensure};

use crate::overview::{has_text, press};
use crate::search::verdict_says;
use crate::support::visit;

#[tokio::test]
async fn shortest_run_is_found_shown_and_played_by_key_and_click() -> Result<()> {
    visit("#/sandbox?protocol=attempt-2", async |page| {
        page.key("k").await?;
        page.click("button", "Check from the start").await?;
        verdict_says(page, "Violated in 6 steps (shortest run)").await?;
        // It plays by itself, and again when it is asked to.
        let is_at_end = "document.querySelector('[aria-label=\"Transport\"]').textContent.includes('6 / 6')";
        page.wait_until(is_at_end).await?;
        page.shows("Safety", "Both Withdraw $20 and Deposit $10 were chosen").await?;
        page.click("button", "Play it").await?;
        page.wait_until(&format!("!{is_at_end}")).await?;
        page.wait_until(is_at_end).await?;
        page.shows("Safety", "Both Withdraw $20 and Deposit $10 were chosen").await
    })
    .await
}

#[tokio::test]
async fn verdict_says_whether_everything_was_looked_at() -> Result<()> {
    visit("#/sandbox?protocol=paxos", async |page| {
        page.click("button", "Check").await?;
        page.click("button", "Check from the start").await?;
        verdict_says(page, "No violation found within these bounds").await?;
        verdict_says(page, "Warning: no run chose a value.").await?;
        page.evaluate(
            "(() => { const field = [...document.querySelectorAll('.check .field input')].at(-2);
                field.value = '1'; field.dispatchEvent(new Event('change', { bubbles: true })); })()",
        )
        .await?;
        page.click("button", "Check from the start").await?;
        verdict_says(page, "Stopped at the step limit").await
    })
    .await
}

/// One of six steps is taken, so five are left. Then something else is looked for.
#[tokio::test]
async fn search_goes_on_from_here_says_its_figures_and_looks_for_what_is_chosen() -> Result<()> {
    visit("#/sandbox?protocol=attempt-2", async |page| {
        page.key("ArrowRight").await?;
        page.key("k").await?;
        page.click("button", "From here").await?;
        verdict_says(page, "Violated in 5 steps (shortest run)").await?;
        verdict_says(page, "steps deep5states queued0MB of memory").await?;
        let goal = page.by_role("combobox", "Look for").await?;
        goal.select_by_label("a value being chosen").await?;
        page.settle().await?;
        page.click("button", "Check from the start").await?;
        verdict_says(page, "Chosen in ").await
    })
    .await
}

#[tokio::test]
async fn bad_bounds_are_refused_in_words() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("k").await?;
        page.evaluate(
            "(() => { const field = document.querySelector('.check .field input');
                field.value = '<b>99</b>'; field.dispatchEvent(new Event('change', { bubbles: true })); })()",
        )
        .await?;
        page.wait_until(
            "document.body.textContent.includes('“proposals per node” must be a whole number up to 9')",
        )
        .await?;
        ensure!(page.holds("document.querySelector('.check .field input').value === '1'").await?);
        Ok(())
    })
    .await
}

/// Does what the hint says: a step that is offered under these very words, or the message that it has selected.
const DO_HINT: &str = "(() => {
    const [, event] = document.querySelector('.hint').textContent.match(/^Next: (.*)\\. After that/);
    const step = [...document.querySelectorAll('.rows button')].find(button => button.textContent === event);
    (step ?? document.querySelector('.row.message[data-selected=true] .go button')).click();
})()";

#[tokio::test]
async fn challenge_is_met_by_hints_alone_and_that_is_kept() -> Result<()> {
    const TILE: &str = r##".tile[href="#/challenges/two-truths"]"##;
    visit("#/challenges", async |page| {
        has_text(page, TILE, "Two truths").await?;
        press(page, TILE).await?;
        page.wait_until("location.hash.startsWith('#/sandbox?')").await?;
        page.client.refresh().await?;
        has_text(page, ".task", "Two truths").await?;
        page.settle().await?;
        let left = ["5 steps are left", "4 steps are left", "3 steps are left", "2 steps are left"];
        for left in left.into_iter().chain(["one step is left", "the goal is reached"]) {
            page.click("button", "Hint").await?;
            page.wait_until(&format!("document.querySelector('.hint')?.textContent.includes('{left}')"))
                .await?;
            page.evaluate(DO_HINT).await?;
        }
        has_text(page, ".task", "Reached in 6 steps.").await?;
        page.open(&page.server.url("/#/challenges")).await?;
        has_text(page, TILE, "your best: 6 steps").await
    })
    .await
}

#[tokio::test]
async fn impossible_challenge_is_met_by_its_certificate() -> Result<()> {
    const TILE: &str = r##".tile[href="#/challenges/two-orders"]"##;
    visit("#/challenges", async |page| {
        has_text(page, TILE, "proved impossible").await?;
        press(page, TILE).await?;
        has_text(page, ".task", "Two orders").await?;
        page.click("button", "Check from the start").await?;
        has_text(page, ".task .hint", "the goal is unreachable").await?;
        has_text(page, ".task", "you have seen the proof").await
    })
    .await
}

#[tokio::test]
async fn rule_that_is_switched_off_breaks_as_soon_as_it_says() -> Result<()> {
    const TILE: &str = r##".tile[href="#/experiments/minority-quorums"]"##;
    visit("#/experiments", async |page| {
        has_text(page, TILE, "violation in 10 steps").await?;
        press(page, TILE).await?;
        has_text(page, ".task", "Minority quorums").await?;
        page.settle().await?;
        page.shows("Network", "quorums 1 and 1 of 3 need not intersect!").await?;
        page.click("button", "Check from the start").await?;
        verdict_says(page, "Violated in 10 steps (shortest run)").await
    })
    .await
}

/// Which values can still become chosen stands in the region Safety, at every step.
#[tokio::test]
async fn what_can_still_be_chosen_is_shown_and_changes_with_the_run() -> Result<()> {
    visit("#/lesson/two-proposers/0", async |page| {
        page.shows("Safety", "Can still be chosen").await?;
        for value in ["foo", "bar", "any other value"] {
            page.shows("Safety", &format!("{value}: top, mid, bot accepted nothing")).await?;
        }
        page.key("End").await?;
        page.shows("Safety", "bar: it is chosen.").await?;
        page.shows("Safety", "foo: no longer possible.").await?;
        page.hides("Safety", "accepted nothing").await
    })
    .await
}

#[tokio::test]
async fn standard_check_is_described_and_completes() -> Result<()> {
    visit("#/sandbox?protocol=multi-paxos", async |page| {
        page.key("k").await?;
        has_text(page, ".preset", "Cluster: 3 servers.").await?;
        page.click("button", "Run the standard check").await?;
        has_text(page, ".preset-verdict", "Some changed leader and filled 2 slots.").await
    })
    .await
}

#[tokio::test]
async fn standard_check_finds_a_bug_that_needs_five_servers() -> Result<()> {
    visit("#/sandbox?protocol=multi-paxos&executed=overwritten", async |page| {
        page.key("k").await?;
        page.click("button", "Run the standard check").await?;
        has_text(page, ".preset-verdict", "5 servers. No single step can be removed").await
    })
    .await
}

#[tokio::test]
async fn experiment_is_checked_from_its_prepared_opening() -> Result<()> {
    visit("#/experiments/overwritten-slot", async |page| {
        page.click("button", "Check from the opening").await?;
        verdict_says(page, "Violated in 9 steps (shortest run)").await
    })
    .await
}
