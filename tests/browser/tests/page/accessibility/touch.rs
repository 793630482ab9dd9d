//! Touch input on a phone, and layout in small windows.

use anyhow::{Result, ensure};
use fantoccini::elements::Element;
use paxoscope_browser::{Pointer, Viewport};
use serde_json::json;

use crate::accessibility::modes::ROUTES;
use crate::support::{PHONE, Visit, sweep, visit};

/// A 1440×900 window at 200% zoom.
const ZOOMED: Viewport = Viewport { width: 720, height: 450 };

async fn tap(page: &Visit, element: &Element) -> Result<()> {
    page.press_on(Pointer::Finger, element).await
}

async fn tap_in(page: &Visit, region: &str, name: &str) -> Result<()> {
    let region = page.region(region).await?;
    tap(page, &page.by_role_in(&region, "button", name).await?).await
}

async fn check_no_overflow(page: &Visit, width: u64, label: &str) -> Result<()> {
    let found = page.evaluate("document.documentElement.scrollWidth").await?;
    ensure!(
        found.as_u64().is_some_and(|found| found <= width),
        "{label} is {found} px wide in a window of {width} px"
    );
    Ok(())
}

#[tokio::test]
async fn tapping_steps_through_a_lesson() -> Result<()> {
    visit("#/lesson/two-proposers/0", async |page| {
        page.resize(PHONE).await?;
        let transport = page.by_role("toolbar", "Transport").await?;
        for next in ["A prepares (8,A)", "The acceptors promise"] {
            tap(page, &page.by_role_in(&transport, "button", next).await?).await?;
        }
        page.wait_for_hash("#/lesson/two-proposers/2").await?;
        page.goto_route("#/lesson/two-proposers/20").await?;
        page.wait_for_hash("#/lesson/two-proposers/20").await?;
        tap_in(page, "Lesson", "2 It ignores the message: it promised (9,B)").await?;
        page.shows("Lesson", "Right.").await
    })
    .await
}

#[tokio::test]
async fn tapping_delivers_and_drops_messages() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.resize(PHONE).await?;
        tap_in(page, "In flight", "A prepares (1,A)").await?;
        page.wait_for_status("A prepares (1,A)").await?;
        tap_in(page, "Network", "prepare (1,A), A to A₁").await?;
        let menu = page.by_role("toolbar", "Actions").await?;
        tap(page, &page.by_role_in(&menu, "button", "Drop").await?).await?;
        page.wait_for_status("prepare (1,A) from A to A₁ is lost.").await?;
        tap_in(page, "Network", "prepare (1,A), A to A₃").await?;
        tap_in(page, "Network", "prepare (1,A), A to A₃").await?;
        page.wait_for_status("A₃ receives prepare (1,A) from A.").await?;
        // Tapping a row reveals its actions.
        tap_in(page, "In flight", "prepare (1,A), A to A₂").await?;
        tap_in(page, "In flight", "Deliver: prepare (1,A), A to A₂").await?;
        page.wait_for_status("A₂ receives prepare (1,A) from A.").await
    })
    .await
}

#[tokio::test]
async fn small_window_has_no_overflow() -> Result<()> {
    visit("#/", async |page| {
        for (offset, viewport) in [PHONE, ZOOMED].into_iter().enumerate() {
            page.resize(viewport).await?;
            for route in
                sweep(ROUTES, 2 * offset).chain(["#/lesson/two-proposers/53", "#/sandbox", "#/nowhere"])
            {
                page.open(&page.server.url(&format!("/{route}"))).await?;
                check_no_overflow(page, u64::from(viewport.width), route).await?;
            }
            page.open(
                &page.server.url("/#/sandbox?proposers=wwwwwwwwwwwwwwwwwwwwwwww:1,bar:2,baz:3&acceptors=9"),
            )
            .await?;
            page.keys(&["1", "ArrowRight"]).await?;
            let card = page.wait_for(".card").await?;
            card.click().await?;
            check_no_overflow(page, u64::from(viewport.width), "a large cluster").await?;
            page.key("?").await?;
            check_no_overflow(page, u64::from(viewport.width), "help").await?;
            page.keys(&["Escape", "k"]).await?;
            page.wait_for(".check").await?;
            check_no_overflow(page, u64::from(viewport.width), "the checker").await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn key_hints_are_hidden_on_touch_screens_in_chromium() -> Result<()> {
    visit("#/lesson/two-proposers/20", async |page| {
        let key_hints = "[...document.querySelectorAll('kbd')].filter(key => key.checkVisibility()).map(key => key.textContent)";
        ensure!(page.list(key_hints).await?.contains(&"E".to_owned()), "{:?}", page.list(key_hints).await?);
        page.resize(PHONE).await?;
        page.devtools("Emulation.setTouchEmulationEnabled", json!({ "enabled": true })).await?;
        // The answer numbers stay, because they also serve as labels.
        assert_eq!(page.list(key_hints).await?, ["1", "2", "3"]);
        Ok(())
    })
    .await
}

/// The button label for each command whose button is not named after the command.
const BUTTON_LABELS: [(&str, &str); 21] = [
    ("step-size", "A round at a time"),
    ("lessons", "Paxoscope"),
    ("skip", "Skip it"),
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
    ("see-as", "See as"),
    ("fire", "Prepare"),
    ("time", "Hide the diagram"),
    ("search", "Ask a question about Paxos"),
    ("play", "Play"),
    ("close", "Close"),
    // This command needs no button: it only stops F5 from reloading the page.
    ("stay", ""),
];

/// Returns the labels, titles and text of all visible controls.
async fn control_names(page: &Visit) -> Result<Vec<String>> {
    page.list(
        "[...document.querySelectorAll('button, a, input')].filter(element => element.checkVisibility())
            .flatMap(element => [element.ariaLabel, element.title, element.textContent]).filter(Boolean)",
    )
    .await
}

#[tokio::test]
async fn every_command_has_a_button_on_a_phone() -> Result<()> {
    visit("#/", async |page| {
        page.resize(PHONE).await?;
        let mut names = control_names(page).await?;
        page.goto_route("#/lesson/course-phases/10").await?;
        page.wait_for(".task-card").await?;
        tap(page, &page.wait_for(".next-step").await?).await?;
        page.wait_for(".reminder").await?;
        names.extend(control_names(page).await?);
        page.goto_route("#/lesson/two-proposers/3").await?;
        page.wait_for_hash("#/lesson/two-proposers/3").await?;
        names.extend(control_names(page).await?);
        tap_in(page, "Lesson", "Explore from here").await?;
        names.extend(control_names(page).await?);
        page.goto_route("#/sandbox").await?;
        page.wait_for_status("to send the first messages").await?;
        let menu = page.by_role("button", "Menu").await?;
        tap(page, &menu).await?;
        names.extend(control_names(page).await?);
        tap(page, &menu).await?;
        let more = page.wait_for(".more").await?;
        tap(page, &more).await?;
        names.extend(control_names(page).await?);
        let cut = "[...document.querySelectorAll('.transport button')].map(button => button.getBoundingClientRect())\
                   .some(box => box.left < 0 || box.right > innerWidth)";
        ensure!(!page.holds(cut).await?, "a transport button is cut off");
        tap(page, &more).await?;
        tap_in(page, "In flight", "A prepares (1,A)").await?;
        names.extend(control_names(page).await?);
        tap_in(page, "Network", "prepare (1,A), A to A₁").await?;
        names.extend(control_names(page).await?);
        let card = page.card("acceptor A₃").await?;
        tap_in(page, "Network", &card).await?;
        names.extend(control_names(page).await?);
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        tap(page, &page.by_role("button", "Present").await?).await?;
        page.wait_for(".presentation").await?;
        names.extend(control_names(page).await?);
        tap(page, &page.by_role("button", "Predict what the selected message or the next step will do").await?).await?;
        page.wait_for(".presentation-question").await?;
        names.extend(control_names(page).await?);
        page.goto_route("#/lesson/multi-paxos/20").await?;
        names.extend(control_names(page).await?);
        // The diagram's marks are the buttons for *Why?*
        page.goto_route("#/lesson/paxos-run/13").await?;
        page.key("v").await?;
        page.wait_for(".diagram button[aria-label^='Why?']").await?;
        names.extend(control_names(page).await?);
        let is_missing = |command: &&app::Command| {
            let button = BUTTON_LABELS.iter().find(|(id, _)| *id == command.id);
            let text = button.map_or_else(|| command.label(), |(_, text)| (*text).to_owned());
            !names.iter().any(|name| name.contains(&text))
        };
        let missing: Vec<&str> =
            app::commands().iter().filter(is_missing).map(|command| command.id).collect();
        ensure!(missing.is_empty(), "commands without a button: {missing:?}");
        tap(page, &page.by_role("button", "Toggle presentation mode").await?).await?;
        page.wait_for(".banner").await?;
        Ok(())
    })
    .await
}

/// Covers the widths between phone and desktop, and German, whose words are longer.
#[tokio::test]
async fn page_never_scrolls_sideways() -> Result<()> {
    for route in ["#/lesson/two-proposers/20", "#/lesson/two-proposers/20?lang=de", "#/sandbox?lang=de"] {
        visit(route, async |page| {
            for width in [390, 440, 500, 560, 620, 760, 900] {
                page.resize(Viewport { width, ..PHONE }).await?;
                let fits = "document.documentElement.scrollWidth <= document.documentElement.clientWidth";
                ensure!(page.holds(fits).await?, "{route} does not fit in {width} px");
            }
            Ok(())
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
async fn presented_diagram_fills_a_phone_screen() -> Result<()> {
    visit("#/lesson/duel/30", async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.resize(PHONE).await?;
        page.keys(&["f", "v"]).await?;
        let is_tall =
            "document.querySelector('.presentation .diagram')?.getBoundingClientRect().height > innerHeight / 2";
        page.wait_until(is_tall).await?;
        let steps = "[...document.querySelectorAll('.presentation .diagram .diagram-handle[data-target^=m], .presentation .diagram-live[data-target]')]
            .filter(flight => flight.getBoundingClientRect().left < innerWidth).length";
        ensure!(page.holds(&format!("{steps} > 5")).await?, "too few steps are visible");
        Ok(())
    })
    .await
}
