//! The tour of a first visit: by mouse, by finger, by key; and never again.

use anyhow::{Result, ensure};
use paxoscope_browser::Pointer;

use crate::support::{DESKTOP, PHONE, Visit, visit};

/// The middle of what the tour frames, as soon as both stand still.
const FRAMED: &str = "const done = arguments[0];
    const look = () => {
        if (document.getAnimations().some(animation => animation.playState === 'running')) return requestAnimationFrame(look);
        const box = document.querySelector('.tour-frame')?.getBoundingClientRect();
        done(box ? [box.x + box.width / 2, box.y + box.height / 2] : null);
    };
    look();";

/// What a hint covers of what somebody wants to see, in square pixels.
const COVERED: &str =
    "(hint => [...document.querySelectorAll('.card, .pill:enabled, .menu')].reduce((sum, other) => {
    const [a, b] = [hint, other.getBoundingClientRect()];
    const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
    const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
    return sum + Math.max(width, 0) * Math.max(height, 0);
}, 0))(document.querySelector('.hint').getBoundingClientRect())";

/// Presses whatever the hints are at until there are none; returns how many there were.
async fn follow(page: &Visit, pointer: Pointer) -> Result<usize> {
    for presses in 0..12 {
        let place = page.client.execute_async(FRAMED, Vec::new()).await?;
        let (Some(x), Some(y)) = (place[0].as_f64(), place[1].as_f64()) else { return Ok(presses) };
        let covered = page.evaluate(COVERED).await?.as_f64().unwrap_or(f64::MAX);
        ensure!(covered < 1.0, "hint {presses} covers {covered} square pixels");
        page.press_at(pointer, x.round(), y.round()).await?;
        page.settle().await?;
    }
    anyhow::bail!("the tour does not end")
}

async fn has_ended(page: &Visit) -> Result<()> {
    page.wait_until("!document.querySelector('.hint')").await?;
    page.goto_route("#/lesson/first-minute/0").await?;
    page.client.refresh().await?;
    page.says("Nothing has happened yet").await?;
    ensure!(page.holds("!document.querySelector('.hint')").await?, "nobody is led twice");
    Ok(())
}

#[tokio::test]
async fn mouse_follows_the_hints_through_an_exchange_and_a_loss() -> Result<()> {
    visit("#/", async |page| {
        page.click("link", "Your first minute").await?;
        page.wait_for(".hint").await?;
        assert_eq!(follow(page, Pointer::Mouse).await?, 6);
        page.shows("Safety", "nothing chosen yet").await?;
        page.hides("Lesson", "You have left the lesson’s path").await?;
        has_ended(page).await
    })
    .await
}

#[tokio::test]
async fn finger_follows_them_on_a_phone() -> Result<()> {
    visit("#/", async |page| {
        page.resize(PHONE).await?;
        page.click("link", "Your first minute").await?;
        page.wait_for(".hint").await?;
        assert_eq!(follow(page, Pointer::Finger).await?, 6);
        page.resize(DESKTOP).await
    })
    .await
}

#[tokio::test]
async fn enter_alone_leads_through_it() -> Result<()> {
    visit("#/lesson/first-minute/0", async |page| {
        for said in [
            "A prepares 1",
            "",
            "A₁ receives prepare 1 from A.",
            "",
            "from A to A₃ is lost.",
            "A receives promise",
        ] {
            ensure!(
                page.holds("document.querySelector('.hint p').ariaLive === 'polite'").await?,
                "it is heard"
            );
            page.key("Enter").await?;
            page.says(said).await?;
        }
        has_ended(page).await
    })
    .await
}

#[tokio::test]
async fn escape_and_a_button_skip_it_and_help_starts_it_again() -> Result<()> {
    visit("#/lesson/first-minute/0", async |page| {
        page.wait_for(".hint").await?;
        page.key("Escape").await?;
        has_ended(page).await?;
        page.goto_route("#/sandbox").await?;
        page.key("?").await?;
        page.click("button", "Show me around").await?;
        page.is_at("#/lesson/first-minute/0").await?;
        page.click("button", "Skip").await?;
        page.settle().await?;
        has_ended(page).await
    })
    .await
}

/// What comes late is put where it belongs, though what stands beside it draws nothing: Yew 0.23 loses the place, and the
/// page with it, when its neighbour goes (see `src/ui/memo.rs`).
#[tokio::test]
async fn hint_stands_behind_what_came_after_it() -> Result<()> {
    visit("#/lesson/first-minute/0", async |page| {
        page.wait_for(".hint").await?;
        ensure!(page.holds("document.querySelector('body > p[role=status] ~ .tour')").await?, "in its place");
        page.key("Escape").await?;
        has_ended(page).await
    })
    .await
}
