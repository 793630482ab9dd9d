//! Stepping by hand in front of a class: the controls stay put, and the usual stories take few clicks.

use std::time::Duration;

use anyhow::{Result, ensure};
use paxoscope::protocol::Setup;
use serde_json::json;

use super::overview::{press, wait_for_text};
use super::projector::PROJECTOR;
use crate::support::{PHONE, Visit, first_visit, sweep};

/// Presses buttons at random. Returns the faults: a button of the bar that has moved, another action under the pointer,
/// or a button over an arrowhead.
const PRESS_AT_RANDOM: &str = "const [presses, done] = arguments;
    const ACTIONS = '.rounds button, .card-action';
    const all = selector => [...document.querySelectorAll(selector)];
    const atCentre = box => document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)?.closest(ACTIONS);
    const meaning = it => [it.className, it.dataset.verb, it.closest('li')?.firstChild.dataset.target, it.matches('.round-chip') && it.textContent].join();
    const places = () => JSON.stringify(all('.round button').map(it => it.getBoundingClientRect()));
    const frames = async () => { for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame); };
    (async () => {
        const faults = [], start = places();
        for (let press = 0, seed = location.hash.length; press < presses; press++) {
            const usable = all(ACTIONS).filter(it => !it.ariaDisabled && it.checkVisibility({ visibilityProperty: true, opacityProperty: true }));
            const preferred = usable.filter(it => it.matches(press % 3 ? '.round-deliver, .round-chip' : '.card-action, .round-drop'));
            const choices = preferred.length ? preferred : usable;
            const button = choices[(seed = seed * 16807 % 2147483647) % choices.length];
            if (!button) break;
            const box = button.getBoundingClientRect(), meant = meaning(button), name = button.ariaLabel;
            if (atCentre(box) !== button) faults.push(`${name} is covered`);
            button.click();
            await frames();
            const now = atCentre(box);
            if (now && meaning(now) !== meant) faults.push(`${name} became ${now.ariaLabel}`);
            if (places() !== start) faults.push(`${name} moved the bar`);
            for (const head of all('.arrow:not(.arriving) .head')) {
                const cover = atCentre(head.getBoundingClientRect());
                if (cover) faults.push(`${cover.ariaLabel} hides an arrowhead`);
            }
        }
        return faults;
    })().then(done, error => done([String(error)]));";

async fn faults_in(page: &Visit, query: &str) -> Result<Vec<String>> {
    page.goto_route(&format!("#/sandbox?{query}")).await?;
    let faults: Vec<String> =
        serde_json::from_value(page.client.execute_async(PRESS_AT_RANDOM, vec![json!(7)]).await?)?;
    Ok(faults.into_iter().map(|fault| format!("{query}: {fault}")).collect())
}

#[tokio::test]
async fn no_step_puts_another_action_under_the_pointer_in_chromium() -> Result<()> {
    const LARGE: [&str; 3] =
        ["acceptors=9", "protocol=raft&servers=5", "protocol=textbook-multi-paxos&servers=5"];
    first_visit("?present#/sandbox", async |page| {
        page.prefer_reduced_motion().await?;
        let mut faults = Vec::new();
        // The page keeps recent runs, so a cluster's second visit continues its run.
        for language in ["en", "de"] {
            page.resize(PROJECTOR).await?;
            let protocols = sweep(Setup::KEYS.into_iter(), 0).map(|key| format!("protocol={key}"));
            for cluster in protocols.chain(LARGE.map(String::from)) {
                faults.extend(faults_in(page, &format!("{cluster}&lang={language}")).await?);
            }
            page.resize(PHONE).await?;
            for cluster in LARGE {
                faults.extend(faults_in(page, &format!("{cluster}&lang={language}")).await?);
            }
        }
        ensure!(faults.is_empty(), "{faults:#?}");
        Ok(())
    })
    .await
}

/// Takes a step and saves the run at once, as hiding the page does.
async fn step_and_save(page: &Visit) -> Result<()> {
    page.key("ArrowRight").await?;
    page.evaluate("dispatchEvent(new Event('visibilitychange'))").await?;
    page.settle().await
}

#[tokio::test]
async fn full_storage_is_reported_while_presenting_and_runs_are_deleted_only_on_request() -> Result<()> {
    const RUNS: &str = "localStorage['paxoscope.run.1@' + location.pathname].split('\\n\\n').length";
    const REFUSE_GROWTH: &str = "{ const set = Storage.prototype.setItem;
        Storage.prototype.setItem = function (key, value) {
            if (key.includes('.run.') && value.length > this.getItem(key).length) throw new Error('full');
            set.call(this, key, value);
        } }";
    first_visit("?present#/sandbox", async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        for protocol in Setup::KEYS.into_iter().take(9) {
            page.goto_route(&format!("#/sandbox?protocol={protocol}")).await?;
            step_and_save(page).await?;
        }
        page.client.execute(REFUSE_GROWTH, Vec::new()).await?;
        page.goto_route("#/sandbox?acceptors=7").await?;
        step_and_save(page).await?;
        page.wait_for_alert("Your run is not saved").await?;
        ensure!(page.holds(&format!("{RUNS} === 9")).await?);
        page.click("button", "Export, then delete earlier runs").await?;
        page.wait_until(&format!("{RUNS} === 1 && !document.querySelector('.unsaved')")).await
    })
    .await
}

/// Makes the clicks of a story, which are separated by semicolons. A node's name alone stands for its card.
pub async fn tell(page: &Visit, story: &str, clicks_max: usize) -> Result<()> {
    const DOUBLE_CLICK_TIME: Duration = Duration::from_millis(500);
    page.resize(PROJECTOR).await?;
    ensure!(story.split(';').count() <= clicks_max, "the story takes too many clicks");
    for click in story.split(';').map(str::trim) {
        if click == "Crash" {
            page.choose(click).await?;
        } else if click.starts_with(char::is_lowercase) {
            page.click_on_stage(&page.card(click).await?).await?;
        } else {
            press(page, &format!(".network [aria-label='{click}']:not([aria-disabled])")).await?;
        }
        // Another action takes the place of Restart, and the page ignores the second half of a double click on it.
        if click.ends_with("Restart") {
            tokio::time::sleep(DOUBLE_CLICK_TIME).await;
        }
    }
    Ok(())
}

/// Returns the texts in each server's row, and then the chosen commands.
async fn logs(page: &Visit) -> Result<Vec<String>> {
    const TEXTS: &str = "const texts = pieces => [...pieces].map(piece => piece.textContent).filter(Boolean).join(' ');
        return [...document.querySelectorAll('.card[data-face=log] + .pieces')].map(row => texts(row.children))
            .concat(texts(document.querySelectorAll('.surroundings [data-verdict=chosen]')));";
    page.list(&format!("(() => {{ {TEXTS} }})()")).await
}

#[tokio::test]
async fn duel_with_a_drop_and_a_crash_takes_twelve_clicks() -> Result<()> {
    const STORY: &str =
        "A: Prepare 1; A: Deliver all; A: Deliver all; B: Prepare 2; B: Deliver all; B: Deliver all;
        A: Propose foo; A: Drop all; acceptor A₃; Crash; B: Propose bar; B: Deliver all";
    first_visit("?present#/sandbox?numbers=plain", async |page| {
        tell(page, STORY, 12).await?;
        wait_for_text(page, ".chips", "bar is chosen").await?;
        ensure!(!page.holds("document.querySelector('.enlarged')").await?, "the inspector covers the stage");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn split_vote_takes_six_clicks() -> Result<()> {
    const STORY: &str = "S₁: Start election; S₁: Deliver only S₂; S₃: Start election; S₃: Deliver only S₄; S₅: Start election; Run to the end";
    first_visit("?present#/sandbox?protocol=raft&servers=5", async |page| {
        tell(page, STORY, 6).await?;
        let votes = page.list("[...document.querySelectorAll('.card .dots')].map(it => String(it.querySelectorAll('[data-filled=true]').length))").await?;
        assert_eq!(votes, ["2", "2", "1"]);
        assert_eq!(page.messages().await?, [""; 0]);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn takeover_with_a_gap_takes_twelve_clicks() -> Result<()> {
    const STORY: &str = "C₁: Send m1; C₁: Deliver all; S₁: Drop all; C₂: Send m2; C₂: Deliver all;
        S₁: Deliver only S₃; server S₁; Crash; S₂: Take over; S₂: Deliver all; S₂: Deliver all; Run to the end";
    first_visit("?present#/sandbox?protocol=textbook-multi-paxos&servers=5", async |page| {
        tell(page, STORY, 12).await?;
        assert_eq!(logs(page).await?[5], "no-op m2 m1");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn figure_8_takes_twenty_nine_clicks() -> Result<()> {
    const UNTIL_MAJORITY: &str =
        "S₁: Start election; Run to the end; S₁: New command; S₁: Deliver only S₂; server S₁; Crash;
        S₅: Start election; S₅: Deliver all; S₅: Deliver all; S₅: New command; server S₅; Crash;
        S₁: Restart; S₁: Start election; S₁: Start election; S₁: Deliver all; S₁: Deliver all;
        S₁: Deliver only S₃; S₁: Drop all; S₁: Deliver all; S₁: Deliver all";
    const OVERWRITE: &str = "server S₁; Crash; S₅: Restart; S₅: Start election; S₅: Start election; S₅: Deliver all; S₅: Deliver all; Run to the end";
    first_visit("?present#/sandbox?protocol=raft&servers=5", async |page| {
        tell(page, UNTIL_MAJORITY, 21).await?;
        assert_eq!(logs(page).await?, ["a 1", "a 1", "a 1", "", "b 2", ""]);
        tell(page, OVERWRITE, 8).await?;
        assert_eq!(logs(page).await?, ["a 1", "b 2", "b 2", "b 2", "b 2", ""]);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn label_acts_on_all_its_messages() -> Result<()> {
    const LABEL: &str = ".pill[data-dot=false]:enabled";
    first_visit("#/sandbox?acceptors=5", async |page| {
        page.key("1").await?;
        wait_for_text(page, LABEL, "to all").await?;
        press(page, LABEL).await?;
        press(page, ".menu button:last-child").await?;
        page.choose("Drop").await?;
        press(page, LABEL).await?;
        press(page, LABEL).await?;
        wait_for_text(page, LABEL, "4 senders").await?;
        press(page, LABEL).await?;
        page.key("x").await?;
        assert_eq!(page.messages().await?, [""; 0]);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn double_click_takes_only_the_step_that_was_aimed_at() -> Result<()> {
    let click = |count| {
        format!(
            "document.querySelector('.card-actions[data-turn=follow-up] [data-verb=act]').dispatchEvent(new MouseEvent('click', {{ bubbles: true, detail: {count} }}))"
        )
    };
    first_visit("#/sandbox?protocol=single-server", async |page| {
        page.keys(&["1", "Shift+d"]).await?;
        for (count, place) in [(1, "3 / 3"), (2, "3 / 3"), (1, "4 / 4")] {
            page.evaluate(&click(count)).await?;
            page.settle().await?;
            wait_for_text(page, ".place", place).await?;
        }
        Ok(())
    })
    .await
}
