//! How busy and how quick the page is. Chromium only, since no other browser tells.

use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde_json::json;

use crate::steps::Step;
use crate::{Browser, PageServer, Session, Viewport};

/// The state of the page that a measurement starts from.
#[derive(Clone, Copy, Debug)]
pub struct Start {
    /// The route, such as `#/`.
    pub route: &'static str,
    /// What is done there before measuring.
    pub steps: &'static [Step],
}

/// How much the page does over a time.
#[derive(Debug)]
pub struct Activity {
    /// Milliseconds per second that the main thread works, by its own clock: what other programs take is not counted.
    pub busy_ms: f64,
    /// Calls of `requestAnimationFrame` per second.
    pub frames_requested: f64,
    /// Layouts per second.
    pub layouts: f64,
    /// Recalculations of style per second.
    pub style_recalculations: f64,
    /// Animations that run at the end.
    pub animations: u64,
}

/// How evenly pictures follow each other.
#[derive(Debug)]
pub struct Frames {
    /// How many there are in a second.
    pub per_second: f64,
    /// The longest time from one to the next, in milliseconds.
    pub longest_ms: f64,
}

/// Milliseconds from a key press to the first picture that answers it, and to the one after that, which has all that is drawn
/// later. In a browser that waits for no display ([`measured`]) this is all that a person waits for, but for the display.
#[derive(Debug)]
pub struct Latency {
    /// To the first picture.
    pub first: Spread,
    /// To the second.
    pub second: Spread,
}

/// How times are spread, in milliseconds.
#[derive(Debug)]
pub struct Spread {
    /// Half of them are at most this.
    pub median_ms: f64,
    /// 95 of 100 are.
    pub p95_ms: f64,
    /// All are.
    pub max_ms: f64,
}

impl Spread {
    /// How these are spread; nothing if there are none.
    pub fn of(mut samples: Vec<f64>) -> Option<Self> {
        samples.sort_by(f64::total_cmp);
        let percentile =
            |percent: usize| samples.get((samples.len() * percent).div_ceil(100).saturating_sub(1)).copied();
        Some(Self { median_ms: percentile(50)?, p95_ms: percentile(95)?, max_ms: percentile(100)? })
    }
}

/// Counts requested frames, and times keys: from the event's own time stamp to the first task after the next frame, when
/// that has been handed to the compositor; and the same after what the page does as soon as that picture is there.
const PROBE: &str = "
    const request = window.requestAnimationFrame.bind(window);
    const probe = window.paxoscopeProbe = { frames: 0, latencies: [] };
    window.requestAnimationFrame = callback => { probe.frames += 1; return request(callback); };
    const soon = callback => {
        const channel = new MessageChannel();
        channel.port1.onmessage = callback;
        channel.port2.postMessage(null);
    };
    const picture = callback => request(() => soon(callback));
    window.addEventListener('keydown', ({ timeStamp }) => picture(() => {
        const first = performance.now() - timeStamp;
        setTimeout(() => picture(() => probe.latencies.push([first, performance.now() - timeStamp])));
    }), true);";

/// Whoever asks the page whether it is done takes time from it, on its own thread and on a small machine's few cores, and so
/// does the driver after every command: a key is held until its pictures have come.
const ALONE: Duration = Duration::from_millis(80);

/// Starts a browser in which measurements can be made. One that is to be timed draws as soon as there is something to draw;
/// any other 60 times a second.
pub async fn measured(is_timed: bool) -> Result<Session> {
    let arguments: &[&str] = if is_timed { &["--disable-frame-rate-limit"] } else { &[] };
    let session = Session::start_with(Browser::Chromium, arguments).await?;
    session.resize(Viewport { width: 1440, height: 900 }).await?;
    prepare(&session).await?;
    Ok(session)
}

/// Prepares a session for measuring; once, before anything is loaded.
async fn prepare(session: &Session) -> Result<()> {
    session.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": PROBE })).await?;
    session.devtools("Performance.enable", json!({ "timeDomain": "threadTicks" })).await?;
    Ok(())
}

/// Milliseconds from the beginning of a visit until something of the page is seen.
pub async fn first_paint(session: &Session, server: &PageServer, route: &str) -> Result<f64> {
    session.open(&server.url(&format!("/{route}"))).await?;
    let entry = "performance.getEntriesByName('first-contentful-paint')[0]";
    session.wait_until(entry).await?;
    session.evaluate(&format!("{entry}.startTime")).await?.as_f64().context("a time is a number")
}

/// Measures what the page does by itself: while it plays, or while it should be at rest.
pub async fn activity(
    session: &Session,
    server: &PageServer,
    start: Start,
    time: Duration,
) -> Result<Activity> {
    go(session, server, start).await?;
    // What opening the page left behind is not what it does.
    tokio::time::sleep(Duration::from_millis(500)).await;
    let before = Metrics::read(session).await?;
    tokio::time::sleep(time).await;
    let after = Metrics::read(session).await?;
    let seconds = after.timestamp - before.timestamp;
    let animations =
        session.evaluate("document.getAnimations().filter(a => a.playState === 'running').length").await?;
    Ok(Activity {
        busy_ms: (after.task_duration - before.task_duration) * 1000.0 / seconds,
        frames_requested: (after.frames_requested - before.frames_requested) / seconds,
        layouts: (after.layouts - before.layouts) / seconds,
        style_recalculations: (after.style_recalculations - before.style_recalculations) / seconds,
        animations: animations.as_u64().context("a count is a number")?,
    })
}

/// Measures how evenly pictures follow each other while the page is in motion.
pub async fn frames(session: &Session, server: &PageServer, start: Start, time: Duration) -> Result<Frames> {
    const NOTE: &str = "const note = at => { paxoscopeFrames.push(at); requestAnimationFrame(note); };
        window.paxoscopeFrames = [];
        requestAnimationFrame(note);";
    go(session, server, start).await?;
    session.client.execute(NOTE, Vec::new()).await?;
    tokio::time::sleep(time).await;
    let times = session.evaluate("paxoscopeFrames").await?;
    let times: Vec<f64> = serde_json::from_value(times).context("times are numbers")?;
    let [first, .., last] = times[..] else { bail!("there were no frames") };
    let count = u32::try_from(times.len() - 1)?;
    Ok(Frames {
        per_second: f64::from(count) * 1000.0 / (last - first),
        longest_ms: times.windows(2).map(|pair| pair[1] - pair[0]).fold(0.0, f64::max),
    })
}

/// Measures how quickly the page answers keys in turn, pressed a number of times with a pause before each.
pub async fn latency(
    session: &Session,
    server: &PageServer,
    start: Start,
    keys: &[&str],
    (presses, pause): (usize, Duration),
) -> Result<Latency> {
    go(session, server, start).await?;
    // Keys that were pressed on the way here are not what is measured.
    session.evaluate("paxoscopeProbe.latencies.splice(0).length").await?;
    for press in 1..=presses {
        tokio::time::sleep(pause).await;
        session.hold(keys[press % keys.len()], ALONE).await?;
        session.wait_until(&format!("paxoscopeProbe.latencies.length >= {press}")).await?;
    }
    let samples = session.evaluate("paxoscopeProbe.latencies").await?;
    let samples = samples.as_array().context("a list")?;
    let spread = |place: usize| {
        let times = samples.iter().filter_map(|sample| sample[place].as_f64()).collect();
        Spread::of(times).context("no key was pressed")
    };
    Ok(Latency { first: spread(0)?, second: spread(1)? })
}

async fn go(session: &Session, server: &PageServer, start: Start) -> Result<()> {
    session.open(&server.url(&format!("/{}", start.route))).await?;
    session.perform(start.steps).await
}

struct Metrics {
    timestamp: f64,
    task_duration: f64,
    frames_requested: f64,
    layouts: f64,
    style_recalculations: f64,
}

impl Metrics {
    async fn read(session: &Session) -> Result<Self> {
        let frames = session.evaluate("paxoscopeProbe.frames").await?;
        let answer = session.devtools("Performance.getMetrics", json!({})).await?;
        let metrics = answer["metrics"].as_array().context("metrics are a list")?;
        let value = |name: &str| {
            let metric = metrics.iter().find(|metric| metric["name"] == name);
            metric
                .and_then(|metric| metric["value"].as_f64())
                .with_context(|| format!("there is no metric {name}"))
        };
        Ok(Self {
            timestamp: value("Timestamp")?,
            task_duration: value("TaskDuration")?,
            frames_requested: frames.as_f64().context("the page was opened before `prepare`")?,
            layouts: value("LayoutCount")?,
            style_recalculations: value("RecalcStyleCount")?,
        })
    }
}
