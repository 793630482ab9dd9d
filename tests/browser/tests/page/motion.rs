//! Motion: little of it, none for those who ask for none, and nothing at all at rest.

use anyhow::{Result, ensure};
use paxoscope::protocol::{Act, Link, NodeId};
use paxoscope::share::{Run, default_cluster, write_link};
use paxoscope::sim::{Event, History, MsgId};
use paxoscope::text::Terms;
use std::rc::Rc;

use crate::support::{Visit, visit};

/// Notes every animation and transition that takes time; what only appears after a while does not move.
const WATCH: &str = "window.moved = [];
    for (const kind of ['animationstart', 'transitionrun']) {
        addEventListener(kind, event => {
            for (const animation of event.target.getAnimations()) {
                const { duration } = animation.effect.getComputedTiming();
                if (duration > 0 && animation.animationName !== 'appear') moved.push(`${event.target.className}: ${duration} ms`);
            }
        }, true);
    }";

async fn move_about(page: &Visit) -> Result<Vec<String>> {
    page.client.execute(WATCH, Vec::new()).await?;
    page.keys(&["1", "2", "ArrowRight", "ArrowRight", "ArrowLeft", "?", "Escape"]).await?;
    page.list("moved").await
}

#[tokio::test]
async fn nothing_moves_for_those_who_ask_for_less_motion() -> Result<()> {
    visit("#/sandbox", async |page| {
        ensure!(!move_about(page).await?.is_empty(), "messages fly otherwise");
        page.prefer_reduced_motion().await?;
        page.open(&page.server.url("/#/sandbox")).await?;
        page.wait_until("matchMedia('(prefers-reduced-motion: reduce)').matches").await?;
        assert_eq!(move_about(page).await?, Vec::<String>::new());
        Ok(())
    })
    .await
}

#[tokio::test]
async fn no_motion_takes_longer_than_it_may() -> Result<()> {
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

/// Stretches the motion of a step to a minute, and lets no step seem to come soon after another: then nothing moves.
const SLOWLY: &str = "document.documentElement.style.setProperty('--tween', '60s');
    let clock = Date.now();
    window.Date.now = () => clock += 1000;";

/// Holds what moves after a quarter, a half and three quarters of the minute: what each thing is, and which part of its way
/// it has made then.
const SHARES: &str = "const all = document.getAnimations();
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

/// The numbers behind a word.
fn shares(moved: &str) -> Vec<f64> {
    moved.split(' ').filter_map(|share| share.parse().ok()).collect()
}

/// Whether they are the same but for what browsers round to whole pixels.
fn are_near(one: &[f64], other: &[f64]) -> bool {
    one.len() == 3 && other.len() == 3 && one.iter().zip(other).all(|(one, other)| (one - other).abs() < 0.04)
}

#[tokio::test]
async fn stage_and_diagram_are_equally_far_at_any_moment_of_a_step() -> Result<()> {
    let mut history = History::new(Rc::new(default_cluster()));
    for event in [
        Event::Cut(Link::new(NodeId(0), NodeId(2))),
        Event::Act(NodeId(0), Act::Prepare { round: 1 }),
        Event::Deliver(MsgId(1)),
        Event::Drop(MsgId(2)),
    ] {
        history.act(&event).expect("it is enabled");
    }
    let link = write_link(&Run::of(&history, Terms::Standard, None)).expect("short");
    visit(&link, async |page| {
        page.keys(&["ArrowLeft", "ArrowLeft", "ArrowLeft"]).await?;
        page.client.execute(SLOWLY, Vec::new()).await?;
        for expected in [["flying", "lost"], ["arrived", "flying"], ["lost", "now"]] {
            page.key("ArrowRight").await?;
            // The diagram is drawn after the stage.
            page.wait_until("document.querySelector('.now').getAnimations().length > 0").await?;
            let moved = page.client.execute(SHARES, Vec::new()).await?;
            let moved: Vec<String> = serde_json::from_value(moved)?;
            for thing in expected {
                ensure!(moved.iter().any(|moved| moved.starts_with(thing)), "nothing is {thing}: {moved:?}");
            }
            let now = moved.iter().find(|moved| moved.starts_with("now")).map(|now| shares(now));
            let is_with = |moved: &String| now.as_ref().is_some_and(|now| are_near(now, &shares(moved)));
            ensure!(moved.iter().all(is_with), "{moved:?}");
        }
        Ok(())
    })
    .await
}

/// The diagram is drawn one picture after the stage; the next ones show both after the same time.
#[tokio::test]
async fn stage_and_diagram_keep_the_same_time() -> Result<()> {
    const APART: &str = "const moving = document.getAnimations();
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
            let past: [f64; 2] = serde_json::from_value(page.client.execute(APART, Vec::new()).await?)?;
            ensure!(past[0] > 0.0 && (past[0] - past[1]).abs() < 2.0, "{past:?} ms");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn page_at_rest_does_nothing() -> Result<()> {
    // The second is what is measured, and not waited for something else.
    const REST: &str = "const done = arguments[0];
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
        // Played for a while, and paused.
        page.keys(&["+", "+", "+", "1", "Space"]).await?;
        page.says("promise").await?;
        page.key("Space").await?;
        page.by_role("button", "Play").await?;
        page.wait_until("document.getAnimations().every(animation => animation.playState !== 'running')")
            .await?;
        let done = page.client.execute_async(REST, Vec::new()).await?;
        assert_eq!(done, serde_json::json!([0, 0, 0]), "frames, timers, animations");
        Ok(())
    })
    .await
}

/// A stage that is measured before the hall has its room is drawn as a strip first, and on a slow computer that is seen.
#[tokio::test]
async fn stage_has_its_room_from_the_first_picture() -> Result<()> {
    visit("#/lesson/two-proposers/12", async |page| {
        let note = "(() => {
            window.heights = [];
            const look = () => {
                heights.push(document.querySelector('.canvas')?.clientHeight ?? 999);
                requestAnimationFrame(look);
            };
            look();
        })()";
        page.evaluate(note).await?;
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
