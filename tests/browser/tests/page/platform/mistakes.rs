//! Invalid URLs, markup injection and panics.

use anyhow::{Result, ensure};
use paxoscope::share::write_file;
use paxoscope::sim::MomentId;
use serde_json::json;

use crate::sharing::share::{drop_file, same_run};
use crate::support::{Visit, sweep, visit};

/// Invalid routes and their error messages.
const INVALID_ROUTES: [(&str, &str); 16] = [
    ("#/nowhere", "There is no page “nowhere” here."),
    ("#/%%%", "There is no page “%%%” here."),
    ("#/lesson/none/0", "There is no lesson “none”."),
    ("#/lesson/two-proposers/999", "The lesson has no step 999: the last one is 53."),
    ("#/lesson/two-proposers/x", "“x” is not a step number."),
    ("#/lesson/two-proposers/99999999999999999999999", "is not a step"),
    ("#/explore/two-proposers/999", "The lesson has no step 999"),
    (
        "#/sandbox?protocol=zab",
        "There is no protocol “zab”. The sandbox lists the available ones under “Protocol”.",
    ),
    ("#/sandbox?acceptors=0", "A cluster must have 1 to 9 acceptors, not 0."),
    ("#/sandbox?acceptors=-1", "“-1” is not a valid value for the setting “acceptors”."),
    ("#/sandbox?colour=red", "There is no setting “colour”."),
    ("#/sandbox?proposers=%FF:1", "is not a valid value for the setting “proposers”."),
    ("#/<img src=x onerror=window.harmed=1>", "There is no page “"),
    ("#/run/", "This link is incomplete or corrupted. Ask the sender for a new one."),
    ("#/run/1AAAAAAAA", "This link is incomplete or corrupted. Ask the sender for a new one."),
    ("#/run/2AAAAAAAA", "This link comes from a newer version of this page."),
];

/// Checks that typed or linked markup has not become an element or run a script.
async fn check_no_injection(page: &Visit) -> Result<()> {
    ensure!(!page.holds("window.harmed").await?, "an injected script has run");
    ensure!(
        page.holds("document.querySelectorAll('img, iframe, body script').length === 0").await?,
        "an element was injected"
    );
    Ok(())
}

async fn check_no_overflow(page: &Visit) -> Result<()> {
    let widths = page.evaluate("[document.documentElement.scrollWidth, innerWidth]").await?;
    ensure!(widths[0].as_u64() <= widths[1].as_u64(), "the page is {widths} wide");
    Ok(())
}

#[tokio::test]
async fn invalid_url_shows_an_error_and_keeps_the_lesson() -> Result<()> {
    visit("#/lesson/two-proposers/4", async |page| {
        page.key("ArrowRight").await?;
        let before = page.status().await?;
        for (route, message) in INVALID_ROUTES {
            page.goto_route(route).await?;
            page.wait_for_alert(message).await?;
            assert_eq!(page.status().await?, before, "after {route}");
            page.shows("Lesson", "The acceptors promise").await?;
            page.click("button", "Close").await?;
        }
        check_no_injection(page).await?;
        page.key("ArrowRight").await?;
        page.wait_for_hash("#/lesson/two-proposers/6").await
    })
    .await
}

#[tokio::test]
async fn invalid_initial_url_opens_home_with_an_error() -> Result<()> {
    visit("#/", async |page| {
        for (route, message) in sweep(INVALID_ROUTES, 0) {
            page.open(&page.server.url(&format!("/{route}"))).await?;
            page.wait_for_alert(message).await?;
            page.by_role("heading", "Paxos, one message at a time").await?;
            check_no_injection(page).await?;
        }
        page.click("link", "Sandbox").await?;
        page.wait_for_status("to send the first messages").await
    })
    .await
}

#[tokio::test]
async fn very_long_url_is_rejected_without_overflow() -> Result<()> {
    visit("#/lesson/two-proposers/4", async |page| {
        let before = page.status().await?;
        page.client.execute("location.hash = '#/' + 'x'.repeat(100000)", Vec::new()).await?;
        page.wait_for_alert("There is no page").await?;
        check_no_overflow(page).await?;
        let height =
            page.evaluate("document.querySelector('[role=alert]').getBoundingClientRect().height").await?;
        ensure!(height.as_f64().is_some_and(|height| height < 300.0), "the alert is {height} px high");
        page.key("ArrowRight").await?;
        ensure!(page.status().await? != before, "the lesson should still step");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn markup_in_a_linked_value_is_shown_as_text() -> Result<()> {
    let value = "<img src=x onerror=h()>";
    let route =
        format!("#/sandbox?proposers={}:1,b:2&learners=0", value.replace(' ', "%20").replace('=', "%3D"));
    visit(&route, async |page| {
        page.client.execute("window.h = () => { window.harmed = true; }", Vec::new()).await?;
        let card = page.card("proposer A").await?;
        ensure!(card.contains(value), "{card}");
        page.key("1").await?;
        for _ in 0..12 {
            page.key("ArrowRight").await?;
        }
        page.shows("Network", value).await?;
        check_no_overflow(page).await?;
        check_no_injection(page).await
    })
    .await
}

#[tokio::test]
async fn markup_in_an_imported_file_is_shown_as_text() -> Result<()> {
    let name = "<img src=x onerror=h()>";
    let mut run = same_run().run();
    run.names = vec![(MomentId(1), name.to_owned())];
    let file = write_file(&run).replace("\"A2\"", &json!(name).to_string());
    visit("#/sandbox", async |page| {
        page.client.execute("window.h = () => { window.harmed = true; }", Vec::new()).await?;
        drop_file(page, "run.json", file).await?;
        page.wait_for_status(name).await?;
        page.shows("Network", name).await?;
        page.click_in("Space–time", "button", "Runs").await?;
        page.shows("Space–time", name).await?;
        check_no_injection(page).await
    })
    .await
}

#[tokio::test]
async fn markup_in_a_typed_value_is_shown_as_text() -> Result<()> {
    let value = "<img src=x onerror=h()>";
    visit("#/sandbox", async |page| {
        page.client.execute("window.h = () => { window.harmed = true; }", Vec::new()).await?;
        let card = page.card("proposer A").await?;
        page.click_on_stage(&card).await?;
        page.fill("Ask it to propose", value).await?;
        page.click_in("Inspector", "button", "Ask").await?;
        page.wait_for_status(&format!("A is asked to propose {value}")).await?;
        let wants = page.wait_for(".proposer-row input").await?;
        page.fill_element(&wants, value).await?;
        page.key("Tab").await?;
        page.wait_until(&format!("document.querySelector('.card').textContent.includes({})", json!(value)))
            .await?;
        check_no_injection(page).await
    })
    .await
}

/// Causes a panic by making a DOM operation throw, which the program never expects.
#[tokio::test]
async fn panic_shows_a_dialog_with_a_link_to_the_run() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.keys(&["1", "2"]).await?;
        let messages = page.messages().await?;
        page.evaluate("void (Node.prototype.insertBefore = () => { throw new Error('no'); })").await?;
        page.press("1").await?;
        page.by_role("alertdialog", "Paxoscope has stopped because of an internal error.").await?;
        assert_eq!(page.focus().await?, "Reload the page");
        let errors = page.console_errors().await?;
        ensure!(errors.iter().any(|error| error.contains("panicked")), "{errors:?}");
        let link = page.eval_text("document.querySelector('.panic a').href").await?;
        page.open(&link).await?;
        assert_eq!(page.messages().await?, messages);
        Ok(())
    })
    .await
}

/// Makes the next key press run the instruction `unreachable`, in a call from which the module cannot recover.
const INJECT_TRAP: &str = "(() => {
    const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 7, 5, 1, 1, 102, 0, 0, 10, 5, 1, 3, 0, 0, 11];
    Event.prototype.preventDefault = new window.WebAssembly.Instance(new window.WebAssembly.Module(new Uint8Array(bytes))).exports.f;
})()";

#[tokio::test]
async fn remote_returns_to_the_slide_after_a_trap_or_a_panic() -> Result<()> {
    const INJECT_PANIC: &str = "void (Node.prototype.insertBefore = () => { throw new Error('no'); })";
    const SLIDE: &str = "#/lecture/paxos/5/0";
    for (fault, has_link) in [(INJECT_TRAP, false), (INJECT_PANIC, true)] {
        visit(SLIDE, async |page| {
            page.wait_for(".slide-controls").await?;
            page.press("f").await?;
            page.wait_for(".presentation").await?;
            page.evaluate(fault).await?;
            page.press("PageDown").await?;
            page.by_role("alertdialog", "Paxoscope has stopped because of an internal error.").await?;
            if has_link {
                let link = page.eval_text("document.querySelector('.panic a').hash").await?;
                ensure!(link.starts_with(SLIDE), "{link}");
            }
            ensure!(!page.console_errors().await?.is_empty());
            page.evaluate("void dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }))").await?;
            page.wait_until("document.querySelector('.presentation') && !document.querySelector('.panic')")
                .await?;
            ensure!(page.eval_text("location.hash").await?.starts_with(SLIDE));
            Ok(())
        })
        .await?;
    }
    Ok(())
}
