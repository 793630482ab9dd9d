//! The page on a phone, under a finger; and in a small window.

use anyhow::{Result, ensure};
use fantoccini::elements::Element;
use paxoscope_browser::{Browser, Pointer, Viewport};
use serde_json::json;

use crate::modes::PLACES;
use crate::support::{PHONE, Visit, visit};

/// What is left of 1440×900 when everything is twice as large.
const ZOOMED: Viewport = Viewport { width: 720, height: 450 };

async fn tap(page: &Visit, element: &Element) -> Result<()> {
    page.press_on(Pointer::Finger, element).await
}

async fn tap_in(page: &Visit, region: &str, name: &str) -> Result<()> {
    let region = page.region(region).await?;
    tap(page, &page.by_role_in(&region, "button", name).await?).await
}

async fn nothing_sticks_out(page: &Visit, width: u64, what: &str) -> Result<()> {
    let found = page.evaluate("document.documentElement.scrollWidth").await?;
    ensure!(found.as_u64().is_some_and(|found| found <= width), "{what} is {found} px wide, of {width}");
    Ok(())
}

#[tokio::test]
async fn lesson_is_stepped_with_a_finger() -> Result<()> {
    visit("#/lesson/two-proposers/0", async |page| {
        page.resize(PHONE).await?;
        let transport = page.by_role("toolbar", "Transport").await?;
        for next in ["A prepares (8,A)", "The acceptors promise"] {
            tap(page, &page.by_role_in(&transport, "button", next).await?).await?;
        }
        page.is_at("#/lesson/two-proposers/2").await?;
        page.goto_route("#/lesson/two-proposers/20").await?;
        page.is_at("#/lesson/two-proposers/20").await?;
        tap_in(page, "Lesson", "2 It ignores the message: it promised (9,B)").await?;
        page.shows("Lesson", "Right.").await
    })
    .await
}

#[tokio::test]
async fn messages_are_delivered_and_dropped_with_a_finger() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.resize(PHONE).await?;
        tap_in(page, "In flight", "A prepares (1,A)").await?;
        page.says("A prepares (1,A)").await?;
        tap_in(page, "Network", "prepare (1,A), A to A₁").await?;
        let menu = page.by_role("toolbar", "Actions").await?;
        tap(page, &page.by_role_in(&menu, "button", "Drop").await?).await?;
        page.says("prepare (1,A) from A to A₁ is lost.").await?;
        tap_in(page, "Network", "prepare (1,A), A to A₃").await?;
        tap_in(page, "Network", "prepare (1,A), A to A₃").await?;
        page.says("A₃ receives prepare (1,A) from A.").await?;
        // A tap on a row shows what can be done with it.
        tap_in(page, "In flight", "prepare (1,A), A to A₂").await?;
        tap_in(page, "In flight", "Deliver: prepare (1,A), A to A₂").await?;
        page.says("A₂ receives prepare (1,A) from A.").await
    })
    .await
}

#[tokio::test]
async fn nothing_sticks_out_of_a_small_window() -> Result<()> {
    visit("#/", async |page| {
        for viewport in [PHONE, ZOOMED] {
            page.resize(viewport).await?;
            for route in PLACES.into_iter().chain(["#/lesson/two-proposers/53", "#/sandbox", "#/nowhere"]) {
                page.open(&page.server.url(&format!("/{route}"))).await?;
                nothing_sticks_out(page, u64::from(viewport.width), route).await?;
            }
            page.open(
                &page.server.url("/#/sandbox?proposers=wwwwwwwwwwwwwwwwwwwwwwww:1,bar:2,baz:3&acceptors=9"),
            )
            .await?;
            page.keys(&["1", "ArrowRight"]).await?;
            let card = page.wait_for(".card").await?;
            card.click().await?;
            nothing_sticks_out(page, u64::from(viewport.width), "a crowd").await?;
            page.key("?").await?;
            nothing_sticks_out(page, u64::from(viewport.width), "help").await?;
            page.keys(&["Escape", "k"]).await?;
            page.wait_for(".check").await?;
            nothing_sticks_out(page, u64::from(viewport.width), "the checker").await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn letters_of_keys_are_shown_only_where_there_are_keys_in_chromium() -> Result<()> {
    visit("#/lesson/two-proposers/20", async |page| {
        let letters = "[...document.querySelectorAll('kbd')].filter(key => key.checkVisibility()).map(key => key.textContent)";
        ensure!(page.list(letters).await?.contains(&"E".to_owned()), "{:?}", page.list(letters).await?);
        if page.browser != Browser::Chromium {
            return Ok(());
        }
        page.resize(PHONE).await?;
        page.devtools("Emulation.setTouchEmulationEnabled", json!({ "enabled": true })).await?;
        // The numbers of answers are more than keys.
        assert_eq!(page.list(letters).await?, ["1", "2", "3"]);
        Ok(())
    })
    .await
}

/// What a finger presses instead of a command's keys, where no button is called as the command is.
const BY_HAND: [(&str, &str); 17] = [
    ("previous-part", "A prepares ballot (8,A)"),
    ("next-part", "The acceptors promise"),
    ("choose", "A prepares (1,A)"),
    ("deliver", "Deliver"),
    ("drop", "Drop"),
    ("duplicate", "Duplicate"),
    ("hold", "Hold"),
    ("deliver-round", "Deliver all"),
    ("drop-round", "Drop all"),
    ("details", "Details"),
    ("crash", "Crash"),
    ("fire", "Fire"),
    ("time", "Hide the diagram"),
    ("search", "Search lessons and scenarios"),
    ("play", "Play"),
    ("close", "Close"),
    // Nothing to be done: it keeps a key from doing harm.
    ("stay", ""),
];

/// What can be pressed now, by all its names.
async fn to_be_pressed(page: &Visit) -> Result<Vec<String>> {
    page.list(
        "[...document.querySelectorAll('button, a, input')].filter(element => element.checkVisibility())
            .flatMap(element => [element.ariaLabel, element.title, element.textContent]).filter(Boolean)",
    )
    .await
}

#[tokio::test]
async fn every_command_can_be_given_with_a_finger_on_a_phone() -> Result<()> {
    visit("#/", async |page| {
        page.resize(PHONE).await?;
        let mut names = to_be_pressed(page).await?;
        page.goto_route("#/lesson/two-proposers/3").await?;
        page.is_at("#/lesson/two-proposers/3").await?;
        names.extend(to_be_pressed(page).await?);
        tap_in(page, "Lesson", "Explore from here").await?;
        names.extend(to_be_pressed(page).await?);
        page.goto_route("#/sandbox").await?;
        page.says("Nothing has happened yet").await?;
        let more = page.wait_for(".more").await?;
        tap(page, &more).await?;
        names.extend(to_be_pressed(page).await?);
        let cut = "[...document.querySelectorAll('.transport button')].map(button => button.getBoundingClientRect())\
                   .some(box => box.left < 0 || box.right > innerWidth)";
        ensure!(!page.holds(cut).await?, "no button of the transport is cut off");
        tap(page, &more).await?;
        tap_in(page, "In flight", "A prepares (1,A)").await?;
        tap_in(page, "Network", "prepare (1,A), A to A₁").await?;
        names.extend(to_be_pressed(page).await?);
        let card = page.card("acceptor A₃").await?;
        tap_in(page, "Network", &card).await?;
        names.extend(to_be_pressed(page).await?);
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        tap(page, &page.by_role("button", "Present").await?).await?;
        page.wait_for(".hall").await?;
        names.extend(to_be_pressed(page).await?);
        tap(page, &page.by_role("button", "Predict what the selected message or the next step will do").await?).await?;
        page.wait_for(".hall-question").await?;
        names.extend(to_be_pressed(page).await?);
        let is_missing = |command: &&paxoscope::app::Command| {
            let by_hand = BY_HAND.iter().find(|(id, _)| *id == command.id);
            let words = by_hand.map_or_else(|| command.label(), |(_, words)| (*words).to_owned());
            !names.iter().any(|name| name.contains(&words))
        };
        let missing: Vec<&str> =
            paxoscope::app::commands().iter().filter(is_missing).map(|command| command.id).collect();
        ensure!(missing.is_empty(), "only by key: {missing:?}");
        tap(page, &page.by_role("button", "Toggle presentation mode").await?).await?;
        page.wait_for(".banner").await?;
        Ok(())
    })
    .await
}

/// Between a phone and a desk, too, and where words are longer.
#[tokio::test]
async fn page_never_scrolls_sideways() -> Result<()> {
    for route in ["#/lesson/two-proposers/20", "#/lesson/two-proposers/20?lang=de"] {
        visit(route, async |page| {
            for width in [390, 440, 500, 560, 620, 760, 900] {
                page.resize(Viewport { width, ..PHONE }).await?;
                let fits = "document.documentElement.scrollWidth <= document.documentElement.clientWidth";
                ensure!(page.holds(fits).await?, "{route} does not fit into {width} px");
            }
            Ok(())
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
async fn diagram_fills_a_phone_that_presents() -> Result<()> {
    visit("#/lesson/duel/30", async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.resize(PHONE).await?;
        page.keys(&["f", "v"]).await?;
        let is_tall =
            "document.querySelector('.hall .time-plot')?.getBoundingClientRect().height > innerHeight / 2";
        page.wait_until(is_tall).await?;
        let steps = "[...document.querySelectorAll('.hall .time-plot .ink-flight')]
            .filter(flight => flight.getBoundingClientRect().left < innerWidth).length";
        ensure!(page.holds(&format!("{steps} > 5")).await?, "more than a few steps are seen");
        Ok(())
    })
    .await
}
