//! Keyboard-only operation.

use anyhow::{Result, bail, ensure};

use crate::accessibility::modes::ROUTES;
use crate::support::{Visit, sweep, visit};

/// The name of the focused element, approximated from its markup.
const NAME: &str = "(focused => {
    const copy = focused.cloneNode(true);
    copy.querySelectorAll('[aria-hidden=true]').forEach(hidden => hidden.remove());
    return focused.ariaLabel ?? copy.textContent;
})(document.activeElement)";

/// Presses Tab until the element with this name has the focus.
async fn tab_to(page: &Visit, name: &str) -> Result<()> {
    let mut visited = Vec::new();
    for _ in 0..90 {
        page.press("Tab").await?;
        let focus = page.eval_text(NAME).await?;
        if focus == name {
            return Ok(());
        }
        visited.push(focus);
    }
    bail!("Tab never reached `{name}`, only {visited:?}")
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

/// Lists the elements that have a pointer cursor but cannot be reached with Tab.
const POINTER_ONLY: &str = "[...document.querySelectorAll('body *')]
    .filter(element => element.checkVisibility() && getComputedStyle(element).cursor === 'pointer')
    .filter(element => !element.closest('button, a, input, select, summary, label, [tabindex], [role=dialog]'))
    // What is clicked in time or on a wire, the scrubber and the list of links do as well.
    .filter(element => !element.closest('.diagram, .wire'))
    .map(element => element.outerHTML.slice(0, 200))";

#[tokio::test]
async fn every_clickable_element_is_keyboard_reachable() -> Result<()> {
    visit("#/", async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        for route in sweep(ROUTES, 0) {
            page.open(&page.server.url(&format!("/{route}"))).await?;
            // Also cover a message in flight, and the panels and dialogs that have no route.
            for keys in [&["ArrowRight"][..], &["k"], &["?"], &["Escape", "l"], &["Escape", "a"], &["f"]] {
                page.keys(keys).await?;
                let found = page.list(POINTER_ONLY).await?;
                ensure!(found.is_empty(), "{route}, {keys:?}: {found:#?}");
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
        tab_to(page, "acceptor A₁: promised = none, voted = none").await?;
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
        page.wait_for_status("A₁ receives prepare (1,A) from A.").await
    })
    .await
}

#[tokio::test]
async fn skip_links_come_first_and_move_the_focus() -> Result<()> {
    visit("#/sandbox", async |page| {
        for (link, has_focus) in [
            ("Skip to: Network", "document.activeElement.matches('.card')"),
            ("Skip to: Transport", "document.activeElement.matches('.next-step')"),
        ] {
            page.open(&page.server.url("/#/sandbox")).await?;
            ensure!(
                !page.holds("document.querySelector('.skips').matches(':focus-within')").await?,
                "the skip links should start unfocused"
            );
            while page.eval_text(NAME).await? != link {
                page.press("Tab").await?;
                ensure!(
                    page.holds("document.activeElement.matches('.skips *')").await?,
                    "the skip links should come first"
                );
            }
            ensure!(
                page.holds("getComputedStyle(document.querySelector('.skips')).clipPath === 'none'").await?
            );
            page.key("Enter").await?;
            ensure!(page.holds(has_focus).await?, "{link} leads to {}", page.focus().await?);
        }
        page.key("a").await?;
        page.evaluate("void document.querySelector('.skips button').click()").await?;
        ensure!(page.holds("document.activeElement.matches('.tables')").await?, "the table");
        page.keys(&["f", "v"]).await?;
        page.evaluate("void document.querySelector('.skips button').click()").await?;
        ensure!(
            page.holds("document.activeElement.matches('.presentation .lane-name')").await?,
            "the diagram"
        );
        Ok(())
    })
    .await
}

#[tokio::test]
async fn shortcuts_act_on_the_focused_message() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        tab_to(page, "prepare (1,A), A to A₂").await?;
        page.key("h").await?;
        page.wait_for_status("prepare (1,A) from A to A₂ is held back.").await?;
        page.key("h").await?;
        page.wait_for_status("prepare (1,A) from A to A₂ is released.").await?;
        page.key("u").await?;
        page.wait_for_status("prepare (1,A) from A to A₂ is duplicated.").await?;
        page.key("x").await?;
        page.wait_for_status("prepare (1,A) from A to A₂ is lost.").await
    })
    .await
}

#[tokio::test]
async fn t_key_fires_the_timer_of_the_focused_node() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        tab_to(page, &page.card("proposer A").await?).await?;
        page.key("t").await?;
        page.wait_for_status("A times out and prepares again, with ballot (3,A)").await
    })
    .await
}

#[tokio::test]
async fn focus_moves_to_the_next_message_after_a_drop() -> Result<()> {
    visit("#/sandbox?learners=0", async |page| {
        page.key("1").await?;
        tab_to(page, "prepare (1,A), A to A₁").await?;
        page.key("x").await?;
        page.wait_for_status("prepare (1,A) from A to A₁ is lost.").await?;
        assert_eq!(page.focus().await?, "prepare (1,A), A to A₂");
        page.key("x").await?;
        page.wait_for_status("prepare (1,A) from A to A₂ is lost.").await?;
        assert_eq!(page.focus().await?, "prepare (1,A), A to A₃");
        page.key("x").await?;
        page.wait_for_status("prepare (1,A) from A to A₃ is lost.").await?;
        ensure!(page.holds("document.activeElement.matches('.next-step')").await?, "{}", page.focus().await?);
        page.key("Enter").await
    })
    .await
}

#[tokio::test]
async fn focus_moves_to_the_next_message_after_a_menu_action() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        tab_to(page, "prepare (1,A), A to A₁").await?;
        page.key("Enter").await?;
        tab_to(page, "Drop").await?;
        page.key("Enter").await?;
        page.wait_for_status("prepare (1,A) from A to A₁ is lost.").await?;
        assert_eq!(page.focus().await?, "prepare (1,A), A to A₂");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn help_dialog_traps_and_restores_focus() -> Result<()> {
    visit("#/lesson/two-proposers/5", async |page| {
        tab_to(page, "Menu").await?;
        page.key("Enter").await?;
        tab_to(page, "Help").await?;
        page.key("Enter").await?;
        page.by_role("dialog", "Controls and messages").await?;
        for _ in 0..6 {
            page.press("Tab").await?;
            let is_inside =
                "document.activeElement === document.body || document.activeElement.closest('dialog')";
            ensure!(page.holds(is_inside).await?, "the focus has left the dialog: {}", page.focus().await?);
        }
        let before = page.status().await?;
        page.key("ArrowRight").await?;
        assert_eq!(page.status().await?, before, "the dialog disables the page's shortcuts");
        page.key("Escape").await?;
        ensure!(page.holds("!document.querySelector('dialog')").await?, "Escape closes the dialog");
        assert_eq!(page.focus().await?, "Menu");
        page.keys(&["?", "?"]).await?;
        ensure!(page.holds("!document.querySelector('dialog')").await?, "? closes the dialog");
        page.key("ArrowRight").await?;
        ensure!(page.status().await? != before, "the page's shortcuts should work again");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn typing_in_a_text_field_triggers_no_shortcuts() -> Result<()> {
    visit("#/sandbox", async |page| {
        let card = page.card("proposer A").await?;
        page.click_on_stage(&card).await?;
        page.fill("Ask it to propose", "crux d1").await?;
        page.wait_for_status("to send the first messages").await?;
        page.key("Enter").await?;
        page.wait_for_status("A is asked to propose crux d1").await
    })
    .await
}

#[tokio::test]
async fn page_keys_step_while_the_scrubber_has_focus() -> Result<()> {
    visit("#/lesson/two-proposers/0", async |page| {
        page.evaluate("(document.querySelector('.scrubber input').focus(), true)").await?;
        page.key("PageDown").await?;
        page.wait_for_hash("#/lesson/two-proposers/1").await?;
        page.key("PageUp").await?;
        page.wait_for_hash("#/lesson/two-proposers/0").await
    })
    .await
}

/// Voice control can type letters by accident, so single-key shortcuts can be turned off. The setting survives a
/// reload.
#[tokio::test]
async fn single_key_shortcuts_can_be_turned_off() -> Result<()> {
    const SINGLE_KEYS: &str = "Single-key shortcuts (turn off for voice control)";
    visit("#/sandbox", async |page| {
        page.key("?").await?;
        page.click("checkbox", SINGLE_KEYS).await?;
        page.key("Escape").await?;
        page.reload().await?;
        page.wait_for_status("to send the first messages").await?;
        page.keys(&["1", "n", "x", "c", "?", "l", "a", "o"]).await?;
        page.wait_for_status("to send the first messages").await?;
        ensure!(
            page.holds("!document.querySelector('dialog, .tables') && document.querySelector('.workbench')")
                .await?
        );
        page.key("ArrowRight").await?;
        page.wait_for_status("A prepares (1,A)").await?;
        ensure!(
            page.holds("getComputedStyle(document.querySelector('.digit')).display === 'none'").await?,
            "key hints should be hidden"
        );
        page.in_menu("button", "Help").await?;
        page.click("checkbox", SINGLE_KEYS).await?;
        page.keys(&["?", "n"]).await?;
        page.wait_for_status("receives prepare").await
    })
    .await
}

#[tokio::test]
async fn digit_hints_are_hidden_during_a_question() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        let digits = "document.querySelectorAll('.side kbd.digit').length";
        ensure!(page.holds(&format!("{digits} > 2")).await?, "messages should show their digit shortcuts");
        page.key("q").await?;
        page.wait_until(&format!("{digits} === 0")).await?;
        page.key("1").await?;
        page.wait_until(&format!("{digits} > 2")).await
    })
    .await
}

#[tokio::test]
async fn file_input_shows_a_focus_outline() -> Result<()> {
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
async fn pen_outlines_the_focused_element_on_enter() -> Result<()> {
    visit("#/lesson/duel/5", async |page| {
        page.keys(&["f", "i"]).await?;
        page.evaluate("document.querySelector('.middle .card').focus()").await?;
        page.key("Enter").await?;
        // Enter outlines the card without selecting it. `getBBox` excludes the stroke width, which Firefox includes in
        // the client rectangle.
        page.wait_until(
            "(() => { const frame = document.querySelector('.pen polyline')?.getBBox();
                const card = document.querySelector('.middle .card').getBoundingClientRect();
                return frame && Math.abs(frame.x - card.x) < 2 && Math.abs(frame.height - card.height) < 2; })()",
        )
        .await?;
        ensure!(page.holds("!document.querySelector('.menu, .card[aria-pressed=true]')").await?, "the card should not be selected");
        // Changing the view moves the card, so the outline is cleared.
        page.keys(&["v", "v", "v"]).await?;
        page.wait_until("document.querySelector('.pen') && !document.querySelector('.pen polyline')").await?;
        // Controls outside the picture work as usual: this one turns the pen off.
        page.evaluate("[...document.querySelectorAll('.presentation-tools [aria-pressed=true]')].at(-1).focus()").await?;
        page.key("Enter").await?;
        page.wait_until("!document.querySelector('.pen')").await
    })
    .await
}
