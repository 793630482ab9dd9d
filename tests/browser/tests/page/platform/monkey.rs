//! A monkey test: the page must survive any sequence of inputs.
//!
//! Timers and workers make each run differ, so this test runs only with `--full` or by name.

use anyhow::{Result, ensure};
use fastrand::Rng;
use paxoscope::lesson::Catalogue;

use crate::accessibility::modes::ROUTES;
use crate::support::{Visit, visit};

/// The keys to press, weighted towards stepping. `s` is omitted, because it opens the speaker's window, which would
/// have to be closed.
const KEYS: &str = "ArrowRight ArrowRight ArrowRight ArrowLeft ArrowUp ArrowDown PageDown PageUp Home End Space Enter Escape Tab \
    Tab Backspace Delete Control+z Control+Shift+z a b c d e f g h i j k l m n o p q r t u v w x y z \
    0 1 2 3 4 5 6 7 8 9 ? , . - / [ ]";

/// Picks a control by number and clicks it, types into it or selects an option. While a modal dialog is open, only its
/// controls are candidates. A link to a new tab would hide the page.
const PRESS: &str = "(number => {
    const all = [...(document.querySelector(':modal') ?? document)
        .querySelectorAll('button, a[href], input, select, textarea, summary, [data-target], .lane-name')]
        .filter(one => one.getClientRects().length && !one.disabled && !/speaker|vortrag/i.test(one.textContent + one.ariaLabel)
            && one.type !== 'file' && one.target !== '_blank' && (one.origin ?? location.origin) === location.origin);
    const one = all[number % all.length];
    if (!one) return 'nothing';
    const words = ['7', '-1', '<b>', 'promise', '0.5', '99999999999', ''];
    if (one.matches('textarea, input:not([type=checkbox], [type=radio])')) {
        one.focus();
        one.select();
        document.execCommand('insertText', false, words[number % words.length]);
    } else if (one.matches('select')) {
        one.selectedIndex = number % one.options.length;
        one.dispatchEvent(new Event('change', { bubbles: true }));
    } else one.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
    return `${one.tagName} ${one.ariaLabel ?? one.textContent.trim().slice(0, 40)}`;
})";

fn random_route(random: &mut Rng) -> String {
    let routes = match random.u8(..4) {
        0 => return ROUTES[random.usize(..ROUTES.len())].to_owned(),
        1 => Catalogue::default()
            .scenarios()
            .map(|start| format!("#/start/{}", start.slug))
            .collect::<Vec<_>>(),
        _ => Catalogue::default()
            .lessons()
            .map(|lesson| format!("#/lesson/{}/{}", lesson.slug, random.u8(..12)))
            .collect(),
    };
    routes[random.usize(..routes.len())].clone()
}

/// Performs a random action and returns its description.
async fn random_action(page: &Visit, random: &mut Rng) -> Result<String> {
    match random.u8(..100) {
        0..5 => {
            let route = random_route(random);
            page.evaluate(&format!("void (location.hash = '{route}')")).await?;
            Ok(route)
        }
        5 => {
            page.evaluate("void history.back()").await?;
            Ok("back".to_owned())
        }
        6..60 => {
            let keys: Vec<&str> = KEYS.split_whitespace().collect();
            let key = keys[random.usize(..keys.len())];
            page.press(key).await?;
            Ok(key.to_owned())
        }
        _ => page.eval_text(&format!("{PRESS}({})", random.u32(..))).await,
    }
}

/// `PAXOSCOPE_PRESSES` sets both the number of inputs and the seed.
#[tokio::test]
#[ignore = "playback and workers make each run differ, so it belongs to --full"]
async fn page_survives_random_input() -> Result<()> {
    let presses = std::env::var("PAXOSCOPE_PRESSES").ok().and_then(|it| it.parse().ok()).unwrap_or(600);
    visit("#/sandbox", async |page| {
        let mut random = Rng::with_seed(presses);
        let mut actions = Vec::new();
        for _ in 0..presses {
            actions.push(random_action(page, &mut random).await?);
            page.settle().await?;
            let is_alive = page.holds("!document.querySelector('.panic')").await?;
            // Reading Firefox's console is slow, so check it only every 25 inputs.
            let errors =
                if actions.len().is_multiple_of(25) { page.console_errors().await? } else { Vec::new() };
            let latest = &actions[actions.len().saturating_sub(40)..];
            ensure!(
                is_alive && errors.is_empty(),
                "the page failed after these inputs: {latest:#?}\nconsole: {errors:?}"
            );
        }
        Ok(())
    })
    .await
}
