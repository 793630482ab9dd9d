//! Every address, in every way in which somebody may have set the system: colours, contrast, zoom, a very large screen.

use anyhow::{Result, ensure};
use paxoscope_browser::{Browser, Viewport};

use crate::support::{DESKTOP, Visit, visit};

/// What is left of 1440×900 when everything is twice as large.
const ZOOMED: Viewport = Viewport { width: 720, height: 450 };
/// A screen of 4K at full resolution.
const HUGE: Viewport = Viewport { width: 3840, height: 2160 };

/// A place of each kind.
pub const PLACES: [&str; 11] = [
    "#/",
    "#/deck/meling",
    "#/scenarios",
    "#/challenges",
    "#/experiments",
    "#/ladder",
    "#/glossary/quorum",
    "#/lesson/two-proposers/20",
    "#/lesson/first-minute/0",
    "#/start/majority-crash",
    "#/sandbox?protocol=three-phase-commit",
];

async fn open(page: &Visit, place: &str) -> Result<()> {
    page.open(&page.server.url(&format!("/{place}"))).await
}

#[tokio::test]
async fn every_address_has_no_fault_in_light_and_dark() -> Result<()> {
    visit("#/", async |page| {
        for place in PLACES {
            open(page, place).await?;
            page.has_no_fault_in_light_and_dark(place).await?;
        }
        page.click_in("Space–time", "button", "Rules").await?;
        page.wait_for(".rules-page").await?;
        page.has_no_fault_in_light_and_dark("the rules").await
    })
    .await
}

#[tokio::test]
async fn before_a_hall_and_in_a_frame_there_is_no_fault() -> Result<()> {
    visit("#/lesson/two-proposers/20", async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.key("f").await?;
        page.wait_for(".hall").await?;
        page.has_no_fault_in_light_and_dark("presenting").await?;
        page.open(&page.server.url("/?embed#/lesson/two-proposers/20")).await?;
        page.wait_for(".hall").await?;
        page.has_no_fault_in_light_and_dark("in a frame").await
    })
    .await
}

/// What has no address of its own: the checker, and the page before a hall, of the run that is open.
async fn checker_and_hall_have_no_fault(page: &Visit, mode: &str) -> Result<()> {
    page.key("k").await?;
    page.wait_for(".check").await?;
    page.has_no_fault(&format!("the checker, {mode}")).await?;
    for (key, region, back) in [("?", ".sheet", "Escape"), ("l", ".sheet", "Escape"), ("a", ".tables", "a")] {
        page.key(key).await?;
        page.wait_for(region).await?;
        page.has_no_fault(&format!("{key}, {mode}")).await?;
        page.key(back).await?;
    }
    page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
    page.key("f").await?;
    page.wait_for(".hall").await?;
    page.has_no_fault(&format!("presenting, {mode}")).await?;
    page.key("Escape").await?;
    page.wait_for(".banner").await.map(drop)
}

#[tokio::test]
async fn forced_colours_and_more_contrast_leave_everything_to_be_seen_in_chromium() -> Result<()> {
    visit("#/sandbox", async |page| {
        if page.browser != Browser::Chromium {
            return Ok(());
        }
        page.prefer_more_contrast().await?;
        for place in PLACES {
            open(page, place).await?;
            page.has_no_fault(&format!("{place}, more contrast")).await?;
        }
        checker_and_hall_have_no_fault(page, "more contrast").await?;
        page.force_colours().await?;
        for place in PLACES {
            open(page, place).await?;
            page.has_no_fault(&format!("{place}, forced colours")).await?;
        }
        checker_and_hall_have_no_fault(page, "forced colours").await?;
        open(page, "#/sandbox").await?;
        page.key("1").await?;
        // A message keeps the colour of its kind, and what is pressed has a frame of its own.
        ensure!(
            page.holds("getComputedStyle(document.querySelector('.pill')).forcedColorAdjust === 'none'").await?,
            "messages keep their colours"
        );
        ensure!(
            page.holds("getComputedStyle(document.querySelector('.tabs [aria-pressed=true]')).outlineStyle === 'solid'").await?,
            "what is pressed is told apart"
        );
        page.has_no_fault("forced colours").await
    })
    .await
}

#[tokio::test]
async fn at_twice_the_size_text_is_read_in_one_direction() -> Result<()> {
    visit("#/", async |page| {
        page.resize(ZOOMED).await?;
        for place in PLACES {
            open(page, place).await?;
            let cut = "[...document.querySelectorAll('body, main, .panel, .side, .lesson p')]
                .filter(element => element.scrollWidth > element.clientWidth + 1 && element.clientWidth > 1
                    && getComputedStyle(element).overflowX !== 'hidden' && getComputedStyle(element).display !== 'inline')
                .map(element => element.outerHTML.slice(0, 120))";
            let cut = page.list(cut).await?;
            let outside = "[...document.querySelectorAll('main *:not(svg *)')]
                .filter(it => it.getBoundingClientRect().right > document.body.clientWidth + 1 || it.scrollWidth > it.clientWidth + 1)
                .map(it => `${it.tagName}.${it.classList} ${it.clientWidth}/${it.scrollWidth} ${it.getBoundingClientRect().right}`)";
            ensure!(cut.is_empty(), "{place}: {cut:#?}, because of {:?}", page.list(outside).await?);
        }
        open(page, "#/lesson/two-proposers/20").await?;
        page.evaluate("void document.querySelector('.quiz').scrollIntoView()").await?;
        let room = "(quiz => document.elementFromPoint(quiz.x + 20, quiz.y + 20)?.closest('.quiz'))\
                    (document.querySelector('.quiz').getBoundingClientRect())";
        ensure!(page.holds(room).await?, "nothing lies over what is read");
        page.resize(DESKTOP).await
    })
    .await
}

async fn nothing_sticks_out(page: &Visit, what: &str) -> Result<()> {
    let fits = "document.documentElement.scrollWidth <= innerWidth \
                && [...document.querySelectorAll('header, main, footer')].map(part => part.getBoundingClientRect())\
                   .every(part => part.left >= -1 && part.right <= innerWidth + 1)";
    ensure!(page.holds(fits).await?, "{what} does not fit into the window");
    Ok(())
}

#[tokio::test]
async fn on_a_very_large_screen_everything_grows_in_chromium() -> Result<()> {
    visit("#/lesson/two-proposers/20", async |page| {
        if page.browser != Browser::Chromium {
            return Ok(());
        }
        page.resize(HUGE).await?;
        let heights = "['.lesson > p', '.why', '.next-step b', '.card-line', '.tab'].filter(selector => \
                       document.querySelector(selector).getBoundingClientRect().height < 26)";
        assert_eq!(page.list(heights).await?, Vec::<String>::new(), "lines that are too small");
        ensure!(
            page.holds("document.querySelector('.banner').getBoundingClientRect().width === innerWidth")
                .await?,
            "the banner spans the window"
        );
        ensure!(
            page.holds("document.querySelector('.transport').getBoundingClientRect().bottom <= innerHeight")
                .await?,
            "the transport is in it"
        );
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.goto_route("#/lesson/duel/5").await?;
        page.key("f").await?;
        // Twice what a screen of 1080 lines shows.
        page.wait_until(
            "['.pill', '.card-line'].every(selector => \
             parseFloat(getComputedStyle(document.querySelector('.hall ' + selector) ?? document.body).fontSize) >= 46)",
        )
        .await?;
        nothing_sticks_out(page, "the stage before a hall").await?;
        page.key("v").await?;
        page.wait_until("document.querySelector('.hall .ink-label')?.getBoundingClientRect().height >= 42")
            .await?;
        nothing_sticks_out(page, "the diagram before a hall").await?;
        page.key("Escape").await?;
        page.wait_for(".banner").await?;
        for (route, lines) in
            [("#/sandbox", "'.card-name', '.lane-name', '.tab'"), ("#/", "'.lead', '.deck li a', '.tab'")]
        {
            page.goto_route(route).await?;
            page.wait_until(&format!(
                "[{lines}].every(selector => document.querySelector(selector)?.getBoundingClientRect().height >= 26)"
            ))
            .await?;
            nothing_sticks_out(page, route).await?;
        }
        page.resize(DESKTOP).await
    })
    .await
}
