//! Animations are short and synchronized, and none run with reduced motion or while the page is idle.

use anyhow::{Result, ensure};
use paxoscope::protocol::{Act, Link, NodeId};
use paxoscope::share::{Run, default_cluster, write_link};
use paxoscope::sim::{Event, History, MsgId};
use paxoscope::text::Terms;
use std::rc::Rc;

use crate::support::{Visit, visit};

/// Records every animation and transition with a duration, except `appear`, which only delays an element's appearance.
const WATCH: &str = "window.moved = [];
    for (const kind of ['animationstart', 'transitionrun']) {
        addEventListener(kind, event => {
            for (const animation of event.target.getAnimations()) {
                const { duration } = animation.effect.getComputedTiming();
                if (duration > 0 && animation.animationName !== 'appear') moved.push(`${event.target.className}: ${duration} ms`);
            }
        }, true);
    }";

async fn record_animations(page: &Visit) -> Result<Vec<String>> {
    page.client.execute(WATCH, Vec::new()).await?;
    page.keys(&["1", "2", "ArrowRight", "ArrowRight", "ArrowLeft", "?", "Escape"]).await?;
    page.list("moved").await
}

#[tokio::test]
async fn nothing_moves_with_reduced_motion() -> Result<()> {
    visit("#/sandbox", async |page| {
        ensure!(!record_animations(page).await?.is_empty(), "messages should be animated by default");
        page.prefer_reduced_motion().await?;
        page.open(&page.server.url("/#/sandbox")).await?;
        page.wait_until("matchMedia('(prefers-reduced-motion: reduce)').matches").await?;
        assert_eq!(record_animations(page).await?, Vec::<String>::new());
        Ok(())
    })
    .await
}

#[tokio::test]
async fn animations_last_at_most_400_ms() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.client.execute(WATCH, Vec::new()).await?;
        page.keys(&["1", "2", "ArrowRight", "ArrowRight", "ArrowLeft"]).await?;
        page.click_in("In flight", "button", "prepare (2,B), B to A₁").await?;
        page.key("x").await?;
        let long = page.list("moved.filter(moved => Number(moved.match(/([0-9.]+) ms/)[1]) > 400)").await?;
        assert_eq!(long, Vec::<String>::new());
        Ok(())
    })
    .await
}

/// Stretches a step's animation to a minute, and advances the clock so that steps never count as rapid, which would
/// disable animation.
const SLOW_MOTION: &str = "document.documentElement.style.setProperty('--tween', '60s');
    let clock = Date.now();
    window.Date.now = () => clock += 1000;";

/// Pauses the animations at a quarter, a half and three quarters of the minute. Lists each moving element's state and
/// the fraction of its path covered at those times.
const SAMPLE_PROGRESS: &str = "const all = document.getAnimations();
    const things = [...new Set(all.map(animation => animation.effect.target))].filter(thing => thing.matches('.now, .pill'));
    const places = time => {
        for (const animation of all) {
            animation.pause();
            animation.currentTime = time ?? animation.effect.getComputedTiming().endTime;
        }
        return things.map(thing => thing.getBoundingClientRect()).map(box => [box.x + box.width / 2, box.y + box.height / 2]);
    };
    const far = (a, b) => Math.hypot(a[0] - b[0], a[1] - b[1]);
    const [from, to] = [places(0), places()];
    const held = [15000, 30000, 45000].map(places);
    const moved = things.map((thing, at) => {
        const shares = held.map(now => (far(from[at], now[at]) / far(from[at], to[at])).toFixed(2));
        return `${thing.dataset.state ?? 'now'} ${shares.join(' ')}`;
    });
    all.forEach(animation => animation.finish());
    return moved.filter((_, at) => far(from[at], to[at]) > 5);";

/// Parses the fractions in one entry of the result of `SAMPLE_PROGRESS`.
fn fractions(moved: &str) -> Vec<f64> {
    moved.split(' ').filter_map(|word| word.parse().ok()).collect()
}

/// Whether two samples are equal, allowing for rounding to whole pixels.
fn are_near(one: &[f64], other: &[f64]) -> bool {
    one.len() == 3 && other.len() == 3 && one.iter().zip(other).all(|(one, other)| (one - other).abs() < 0.04)
}

#[tokio::test]
async fn stage_and_diagram_animations_progress_equally() -> Result<()> {
    let mut history = History::new(Rc::new(default_cluster()));
    for event in [
        Event::Cut(Link::new(NodeId(0), NodeId(2))),
        Event::Act(NodeId(0), Act::Prepare { round: 1 }),
        Event::Deliver(MsgId(1)),
        Event::Drop(MsgId(2)),
    ] {
        history.act(&event).expect("the event is enabled");
    }
    let link = write_link(&Run::of(&history, Terms::Standard, None)).expect("short");
    visit(&link, async |page| {
        page.keys(&["ArrowLeft", "ArrowLeft", "ArrowLeft"]).await?;
        page.client.execute(SLOW_MOTION, Vec::new()).await?;
        for expected in [["flying", "lost"], ["arrived", "flying"], ["lost", "now"]] {
            page.key("ArrowRight").await?;
            // The diagram is drawn after the stage.
            page.wait_until("document.querySelector('.now').getAnimations().length > 0").await?;
            let moved = page.client.execute(SAMPLE_PROGRESS, Vec::new()).await?;
            let moved: Vec<String> = serde_json::from_value(moved)?;
            for state in expected {
                ensure!(moved.iter().any(|moved| moved.starts_with(state)), "nothing is {state}: {moved:?}");
            }
            let now = moved.iter().find(|moved| moved.starts_with("now")).map(|now| fractions(now));
            let is_in_sync =
                |moved: &String| now.as_ref().is_some_and(|now| are_near(now, &fractions(moved)));
            ensure!(moved.iter().all(is_in_sync), "{moved:?}");
        }
        Ok(())
    })
    .await
}

/// The diagram renders one frame after the stage, but later frames must show both at the same elapsed time.
#[tokio::test]
async fn stage_and_diagram_animations_have_equal_elapsed_time() -> Result<()> {
    const ELAPSED: &str = "const moving = document.getAnimations();
        const past = place => Math.min(...moving.filter(({ effect }) => effect.target.closest(place))
            .map(({ currentTime, effect }) => currentTime - effect.getTiming().delay));
        return [past('.canvas'), past('.time-plot')];";
    visit("#/lesson/duel/5", async |page| {
        for _ in 0..4 {
            page.client
                .execute("document.documentElement.style.setProperty('--tween', '9s')", Vec::new())
                .await?;
            page.key("ArrowRight").await?;
            tokio::time::sleep(std::time::Duration::from_millis(1200)).await;
            let elapsed: [f64; 2] = serde_json::from_value(page.client.execute(ELAPSED, Vec::new()).await?)?;
            ensure!(elapsed[0] > 0.0 && (elapsed[0] - elapsed[1]).abs() < 2.0, "{elapsed:?} ms");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn idle_page_runs_no_frames_timers_or_animations() -> Result<()> {
    // The one-second delay is the measurement period, not a wait for a condition.
    const COUNT_ACTIVITY: &str = "const done = arguments[0];
        const counts = { frames: 0, timers: 0 };
        const [frame, timeout, interval] = [requestAnimationFrame, setTimeout, setInterval];
        window.requestAnimationFrame = callback => { counts.frames += 1; return frame(callback); };
        window.setTimeout = (...rest) => { counts.timers += 1; return timeout(...rest); };
        window.setInterval = (...rest) => { counts.timers += 1; return interval(...rest); };
        timeout(() => {
            [window.requestAnimationFrame, window.setTimeout, window.setInterval] = [frame, timeout, interval];
            const running = document.getAnimations().filter(animation => animation.playState === 'running').length;
            done([counts.frames, counts.timers, running]);
        }, 1000);";
    visit("#/sandbox", async |page| {
        // Play for a while, then pause.
        page.keys(&["+", "+", "+", "1", "Space"]).await?;
        page.wait_for_status("promise").await?;
        page.key("Space").await?;
        page.by_role("button", "Play").await?;
        page.wait_until("document.getAnimations().every(animation => animation.playState !== 'running')")
            .await?;
        let counts = page.client.execute_async(COUNT_ACTIVITY, Vec::new()).await?;
        assert_eq!(counts, serde_json::json!([0, 0, 0]), "frames, timers, animations");
        Ok(())
    })
    .await
}

/// If the stage is measured before the presentation layout is applied, it first renders as a thin strip, which is
/// visible on a slow computer.
#[tokio::test]
async fn stage_keeps_its_height_when_presentation_toggles() -> Result<()> {
    visit("#/lesson/two-proposers/12", async |page| {
        let record_heights = "(() => {
            window.heights = [];
            const look = () => {
                heights.push(document.querySelector('.canvas')?.clientHeight ?? 999);
                requestAnimationFrame(look);
            };
            look();
        })()";
        page.evaluate(record_heights).await?;
        for key in ["f", "Escape", "f"] {
            page.key(key).await?;
            page.settle().await?;
        }
        let lowest = page.evaluate("Math.min(...heights)").await?;
        ensure!(lowest.as_f64().is_some_and(|lowest| lowest > 200.0), "{lowest} px high");
        Ok(())
    })
    .await
}
