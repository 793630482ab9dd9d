//! URLs and browser history: reload, back and forward.

use anyhow::Result;
use serde_json::json;

use crate::support::visit;

#[tokio::test]
async fn reload_keeps_the_lesson_and_its_step() -> Result<()> {
    visit("#/lesson/two-proposers/0", async |page| {
        page.keys(&["ArrowRight", "ArrowRight", "ArrowRight"]).await?;
        page.wait_for_hash("#/lesson/two-proposers/3").await?;
        let status = page.status().await?;
        page.reload().await?;
        page.wait_for_status(&status).await?;
        page.wait_for_hash("#/lesson/two-proposers/3").await?;
        page.key("ArrowLeft").await?;
        page.wait_for_hash("#/lesson/two-proposers/2").await
    })
    .await
}

#[tokio::test]
async fn back_and_forward_restore_the_lesson_step() -> Result<()> {
    visit("#/learn", async |page| {
        page.click("link", "Your first minute").await?;
        page.region("Lesson").await?;
        page.keys(&["ArrowRight", "ArrowRight"]).await?;
        page.wait_for_hash("#/lesson/first-minute/2").await?;
        let status = page.status().await?;
        page.in_menu("link", "Sandbox").await?;
        page.wait_until("location.hash.startsWith('#/sandbox')").await?;
        page.wait_for_status("to send the first messages").await?;
        page.client.back().await?;
        page.wait_for_hash("#/lesson/first-minute/2").await?;
        page.wait_for_status(&status).await?;
        page.client.back().await?;
        page.wait_until("document.querySelector('main.home')").await?;
        page.by_role("heading", "Learn Paxos").await?;
        page.client.forward().await?;
        page.wait_for_hash("#/lesson/first-minute/2").await?;
        page.wait_for_status(&status).await
    })
    .await
}

#[tokio::test]
async fn deep_link_opens_a_lesson_step() -> Result<()> {
    visit("#/lesson/two-proposers/31", async |page| {
        page.wait_for_hash("#/lesson/two-proposers/31").await?;
        let status = page.status().await?;
        page.key("Home").await?;
        page.wait_for_status("Nothing has happened yet").await?;
        for _ in 0..31 {
            page.key("ArrowRight").await?;
        }
        assert_eq!(page.status().await?, status, "stepping leads to the same state");
        Ok(())
    })
    .await
}

/// A slow device handles the second input before it has finished rendering the first.
#[tokio::test]
async fn hurried_input_gives_each_page_one_history_entry() -> Result<()> {
    // An input is an address or a key. A clock that leaps makes Yew interrupt its rendering wherever it can.
    const HURRY: &str =
        "const [inputs, done] = arguments, { Date } = window, now = Date.now, entries = history.length;
        let leaps = 0;
        Date.now = () => now() + 20 * leaps++;
        const give = input => new Promise(resolve => {
            if (input.startsWith('#')) {
                addEventListener('hashchange', resolve, { once: true });
                location.hash = input;
            } else {
                document.body.dispatchEvent(new KeyboardEvent('keydown', { key: input, bubbles: true }));
                queueMicrotask(() => queueMicrotask(resolve));
            }
        });
        give(inputs[0]).then(() => give(inputs[1])).then(() => { Date.now = now; done(entries); });";
    const LESSON: &str = "#/lesson/first-minute/0";
    for (inputs, end, pages) in [
        ([LESSON, "ArrowRight"], "#/lesson/first-minute/1", 1),
        ([LESSON, "o"], "#/", 2),
        (["#/nonsense", "o"], "#/", 2),
        (["o", LESSON], LESSON, 2),
        (["#/sandbox", "o"], "#/", 2),
    ] {
        visit("#/lesson/duel/2", async |page| {
            let before = page.client.execute_async(HURRY, vec![json!(inputs)]).await?;
            page.wait_for_hash(end).await?;
            assert_eq!(page.evaluate(&format!("history.length - {before}")).await?, pages, "{inputs:?}");
            Ok(())
        })
        .await?;
    }
    Ok(())
}

/// The URL is updated shortly after a step. That update must not undo a navigation made in the meantime, while the page
/// is busy.
#[tokio::test]
async fn delayed_url_update_does_not_undo_navigation() -> Result<()> {
    visit("#/lesson/two-proposers/0", async |page| {
        let script = "const done = arguments[0];
            document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
            setTimeout(() => {
                const until = performance.now() + 600;
                while (performance.now() < until);
                location.hash = '#/lesson/first-minute/2';
                done();
            }, 100);";
        page.client.execute_async(script, Vec::new()).await?;
        page.wait_until("document.title.startsWith('Your first minute')").await?;
        page.wait_for_hash("#/lesson/first-minute/2").await
    })
    .await
}

#[tokio::test]
async fn link_right_after_a_step_keeps_that_step_in_the_history() -> Result<()> {
    visit("#/lesson/two-proposers/0", async |page| {
        let script = "const done = arguments[0];
            document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
            setTimeout(() => done(document.querySelector('a.brand').click()), 50);";
        page.client.execute_async(script, Vec::new()).await?;
        page.wait_for_hash("#/").await?;
        page.client.back().await?;
        page.wait_for_hash("#/lesson/two-proposers/1").await
    })
    .await
}

#[tokio::test]
async fn exploring_starts_and_ends_at_the_lesson_step() -> Result<()> {
    visit("#/lesson/two-proposers/12", async |page| {
        let status = page.status().await?;
        page.key("e").await?;
        page.wait_for_hash("#/explore/two-proposers/12").await?;
        assert_eq!(page.status().await?, status);
        page.key("ArrowRight").await?;
        page.key("r").await?;
        page.wait_for_hash("#/lesson/two-proposers/12").await?;
        assert_eq!(page.status().await?, status);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn home_offers_to_continue_the_lesson() -> Result<()> {
    visit("#/lesson/two-proposers/7", async |page| {
        page.key("o").await?;
        page.wait_for_hash("#/").await?;
        page.click("link", "Continue: Competing proposers and value adoption").await?;
        page.wait_for_hash("#/lesson/two-proposers/7").await
    })
    .await
}
