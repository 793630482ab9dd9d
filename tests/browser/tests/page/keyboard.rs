//! The page without a mouse.

use anyhow::{Result, bail, ensure};

use crate::modes::PLACES;
use crate::support::{Visit, visit};

/// The name of what has the focus, as far as it is written in the page.
const NAME: &str = "(focused => {
    const copy = focused.cloneNode(true);
    copy.querySelectorAll('[aria-hidden=true]').forEach(hidden => hidden.remove());
    return focused.ariaLabel ?? copy.textContent;
})(document.activeElement)";

/// Walks with the Tab key until something with this name has the focus.
async fn tab_to(page: &Visit, name: &str) -> Result<()> {
    let mut met = Vec::new();
    for _ in 0..90 {
        page.press("Tab").await?;
        let focus = page.words(NAME).await?;
        if focus == name {
            return Ok(());
        }
        met.push(focus);
    }
    bail!("the Tab key does not lead to `{name}`, but to {met:?}")
}

#[tokio::test]
async fn regions_are_found_by_role_and_name() -> Result<()> {
    visit("#/lesson/two-proposers/5", async |page| {
        for name in ["Lesson", "Network", "In flight", "Inspector", "Safety"] {
            page.region(name).await?;
        }
        page.by_role("toolbar", "Transport").await?;
        let banner = page.wait_for("header").await?;
        assert_eq!(page.role_of(&banner).await?, "banner");
        let status = page.wait_for("p[role=status]").await?;
        assert_eq!(page.role_of(&status).await?, "status");
        assert_eq!(status.attr("aria-live").await?.as_deref(), Some("polite"));
        let alert = page.wait_for(".problem").await?;
        assert_eq!(page.role_of(&alert).await?, "alert");
        page.by_role("navigation", "Main").await?;
        page.key("e").await?;
        for name in ["Lesson", "Network", "In flight", "Inspector", "Safety"] {
            page.region(name).await?;
        }
        Ok(())
    })
    .await
}

/// What shows a hand under the pointer, and is not reached by the Tab key.
const ONLY_POINTED_AT: &str = "[...document.querySelectorAll('body *')]
    .filter(element => element.checkVisibility() && getComputedStyle(element).cursor === 'pointer')
    .filter(element => !element.closest('button, a, input, select, summary, label, [tabindex], [role=dialog]'))
    // What is clicked in time or on a wire, the scrubber and the list of links do as well.
    .filter(element => !element.closest('.time-plot, .wire'))
    .map(element => element.outerHTML.slice(0, 200))";

#[tokio::test]
async fn whatever_can_be_clicked_can_be_reached_by_key() -> Result<()> {
    visit("#/", async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        for place in PLACES {
            page.open(&page.server.url(&format!("/{place}"))).await?;
            // With a message under way, and with what has no address of its own.
            for keys in [&["ArrowRight"][..], &["k"], &["?"], &["Escape", "l"], &["Escape", "a"], &["f"]] {
                page.keys(keys).await?;
                let found = page.list(ONLY_POINTED_AT).await?;
                ensure!(found.is_empty(), "{place}, {keys:?}: {found:#?}");
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn tab_reaches_a_message_and_enter_opens_its_menu() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        tab_to(page, "acceptor A₁: promised = none, accepted = none").await?;
        tab_to(page, "prepare (1,A), A to A₁").await?;
        page.key("Enter").await?;
        let menu = page.by_role("toolbar", "Actions").await?;
        for name in ["Deliver", "Drop", "Duplicate", "Hold"] {
            page.by_role_in(&menu, "button", name).await?;
        }
        page.key("Escape").await?;
        ensure!(page.by_role("toolbar", "Actions").await.is_err(), "Escape closes the menu");
        assert_eq!(page.focus().await?, "prepare (1,A), A to A₁", "the focus is still on the message");
        page.keys(&["Enter", "Enter"]).await?;
        page.says("A₁ receives prepare (1,A) from A.").await
    })
    .await
}

#[tokio::test]
async fn first_stops_of_tab_lead_past_all_else() -> Result<()> {
    visit("#/sandbox", async |page| {
        for (way, is_there) in [
            ("Skip to: Network", "document.activeElement.matches('.card')"),
            ("Skip to: Transport", "document.activeElement.matches('.next-step')"),
        ] {
            page.open(&page.server.url("/#/sandbox")).await?;
            ensure!(
                !page.holds("document.querySelector('.skips').matches(':focus-within')").await?,
                "unseen"
            );
            while page.words(NAME).await? != way {
                page.press("Tab").await?;
                ensure!(page.holds("document.activeElement.matches('.skips *')").await?, "before all else");
            }
            ensure!(
                page.holds("getComputedStyle(document.querySelector('.skips')).clipPath === 'none'").await?
            );
            page.key("Enter").await?;
            ensure!(page.holds(is_there).await?, "{way} leads to {}", page.focus().await?);
        }
        page.key("a").await?;
        page.evaluate("void document.querySelector('.skips button').click()").await?;
        ensure!(page.holds("document.activeElement.matches('.tables')").await?, "the table");
        page.keys(&["f", "v"]).await?;
        page.evaluate("void document.querySelector('.skips button').click()").await?;
        ensure!(page.holds("document.activeElement.matches('.hall .lane-name')").await?, "the diagram");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn letters_act_on_the_message_that_has_the_focus() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        tab_to(page, "prepare (1,A), A to A₂").await?;
        page.key("h").await?;
        page.says("prepare (1,A) from A to A₂ is held back.").await?;
        page.key("h").await?;
        page.says("prepare (1,A) from A to A₂ is released.").await?;
        page.key("u").await?;
        page.says("prepare (1,A) from A to A₂ is duplicated.").await?;
        page.key("x").await?;
        page.says("prepare (1,A) from A to A₂ is lost.").await
    })
    .await
}

#[tokio::test]
async fn t_fires_the_timer_of_the_node_that_has_the_focus() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        tab_to(page, &page.card("proposer A").await?).await?;
        page.key("t").await?;
        page.says("A times out and prepares again, with ballot (3,A)").await
    })
    .await
}

#[tokio::test]
async fn focus_goes_on_when_a_message_is_gone() -> Result<()> {
    visit("#/sandbox?learners=0", async |page| {
        page.key("1").await?;
        tab_to(page, "prepare (1,A), A to A₁").await?;
        page.key("x").await?;
        page.says("prepare (1,A) from A to A₁ is lost.").await?;
        assert_eq!(page.focus().await?, "prepare (1,A), A to A₂");
        page.key("x").await?;
        page.says("prepare (1,A) from A to A₂ is lost.").await?;
        assert_eq!(page.focus().await?, "prepare (1,A), A to A₃");
        page.key("x").await?;
        page.says("prepare (1,A) from A to A₃ is lost.").await?;
        ensure!(page.holds("document.activeElement.matches('.next-step')").await?, "{}", page.focus().await?);
        page.key("Enter").await
    })
    .await
}

#[tokio::test]
async fn focus_goes_on_when_a_message_is_delivered_from_its_menu() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        tab_to(page, "prepare (1,A), A to A₁").await?;
        page.key("Enter").await?;
        tab_to(page, "Drop").await?;
        page.key("Enter").await?;
        page.says("prepare (1,A) from A to A₁ is lost.").await?;
        assert_eq!(page.focus().await?, "prepare (1,A), A to A₂");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn help_keeps_the_focus_and_gives_it_back() -> Result<()> {
    visit("#/lesson/two-proposers/5", async |page| {
        tab_to(page, "Help").await?;
        page.key("Enter").await?;
        page.by_role("dialog", "Controls and messages").await?;
        for _ in 0..6 {
            page.press("Tab").await?;
            let is_inside =
                "document.activeElement === document.body || document.activeElement.closest('dialog')";
            ensure!(page.holds(is_inside).await?, "the focus has left the dialog: {}", page.focus().await?);
        }
        let said = page.status().await?;
        page.key("ArrowRight").await?;
        assert_eq!(page.status().await?, said, "the keys of the page rest");
        page.key("Escape").await?;
        ensure!(page.holds("!document.querySelector('dialog')").await?, "Escape closes the dialog");
        assert_eq!(page.focus().await?, "Help");
        page.keys(&["?", "?"]).await?;
        ensure!(page.holds("!document.querySelector('dialog')").await?, "? closes the dialog");
        page.key("ArrowRight").await?;
        ensure!(page.status().await? != said, "the keys of the page are back");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn letters_in_a_text_field_are_only_letters() -> Result<()> {
    visit("#/sandbox", async |page| {
        let card = page.card("proposer A").await?;
        page.click_on_stage(&card).await?;
        page.fill("Ask it to propose", "crux d1").await?;
        page.says("Nothing has happened yet").await?;
        page.key("Enter").await?;
        page.says("A is asked to propose crux d1").await
    })
    .await
}

#[tokio::test]
async fn lecturers_remote_steps_on_even_when_the_scrubber_has_the_focus() -> Result<()> {
    visit("#/lesson/two-proposers/0", async |page| {
        page.evaluate("(document.querySelector('.scrubber input').focus(), true)").await?;
        page.key("PageDown").await?;
        page.is_at("#/lesson/two-proposers/1").await?;
        page.key("PageUp").await?;
        page.is_at("#/lesson/two-proposers/0").await
    })
    .await
}

/// Who speaks to the machine types letters by accident: they can be switched off, for good.
#[tokio::test]
async fn letters_digits_and_signs_can_be_switched_off() -> Result<()> {
    const LETTERS: &str = "Single-key shortcuts (turn off for voice control)";
    visit("#/sandbox", async |page| {
        page.key("?").await?;
        page.click("checkbox", LETTERS).await?;
        page.key("Escape").await?;
        page.client.refresh().await?;
        page.says("Nothing has happened yet").await?;
        page.keys(&["1", "n", "x", "c", "?", "l", "a", "o"]).await?;
        page.says("Nothing has happened yet").await?;
        ensure!(
            page.holds("!document.querySelector('dialog, .tables') && document.querySelector('.workbench')")
                .await?
        );
        page.key("ArrowRight").await?;
        page.says("A prepares (1,A)").await?;
        ensure!(
            page.holds("getComputedStyle(document.querySelector('.digit')).display === 'none'").await?,
            "no hints"
        );
        page.click("button", "Help").await?;
        page.click("checkbox", LETTERS).await?;
        page.keys(&["?", "n"]).await?;
        page.says("receives prepare").await
    })
    .await
}

#[tokio::test]
async fn digits_stand_beside_messages_only_while_they_let_them_arrive() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        let digits = "document.querySelectorAll('.side kbd.digit').length";
        ensure!(page.holds(&format!("{digits} > 2")).await?, "they act on messages");
        page.key("q").await?;
        page.wait_until(&format!("{digits} === 0")).await?;
        page.key("1").await?;
        page.wait_until(&format!("{digits} > 2")).await
    })
    .await
}

#[tokio::test]
async fn focus_is_seen_where_a_file_is_chosen() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("l").await?;
        tab_to(page, "").await?;
        page.wait_until("document.activeElement.matches('[type=file]')").await?;
        page.wait_until("getComputedStyle(document.activeElement.closest('label')).outlineStyle === 'solid'")
            .await
    })
    .await
}

#[tokio::test]
async fn pen_frames_what_is_reached_by_key() -> Result<()> {
    visit("#/lesson/duel/5", async |page| {
        page.keys(&["f", "i"]).await?;
        page.evaluate("document.querySelector('.middle .card').focus()").await?;
        page.key("Enter").await?;
        // A frame around the card, which is not selected by that. Its box leaves out the width of the line, which
        // Firefox counts among what the frame covers.
        page.wait_until(
            "(() => { const frame = document.querySelector('.pen polyline')?.getBBox();
                const card = document.querySelector('.middle .card').getBoundingClientRect();
                return frame && Math.abs(frame.x - card.x) < 2 && Math.abs(frame.height - card.height) < 2; })()",
        )
        .await?;
        ensure!(page.holds("!document.querySelector('.menu, .card[aria-pressed=true]')").await?, "selected");
        // In another view the card is elsewhere.
        page.keys(&["v", "v", "v"]).await?;
        page.wait_until("document.querySelector('.pen') && !document.querySelector('.pen polyline')").await?;
        // What stands beside the picture is pressed as ever: the pen is put away.
        page.evaluate("document.querySelector('.hall-tools [aria-pressed=true]').focus()").await?;
        page.key("Enter").await?;
        page.wait_until("!document.querySelector('.pen')").await
    })
    .await
}
