//! Measures the page's load and responsiveness. Only Chromium exposes the necessary metrics.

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
    /// The steps to perform before measuring.
    pub steps: &'static [Step],
}

/// The page's activity over a period.
#[derive(Debug)]
pub struct Activity {
    /// The main thread's CPU time in milliseconds per second, which excludes time taken by other programs.
    pub busy_ms: f64,
    /// Calls of `requestAnimationFrame` per second.
    pub frames_requested: f64,
    /// Layouts per second.
    pub layouts: f64,
    /// Style recalculations per second.
    pub style_recalculations: f64,
    /// The number of animations still running at the end.
    pub animations: u64,
}

/// The frame rate and the longest frame over a period.
#[derive(Debug)]
pub struct Frames {
    /// Frames per second.
    pub per_second: f64,
    /// The longest gap between two frames, in milliseconds.
    pub longest_ms: f64,
}

/// The milliseconds from a key press to the first frame that responds, and to the second, which includes deferred
/// rendering. With the frame rate limit off (see [`start_session`]), this is the whole delay that a user perceives,
/// apart from the display's.
#[derive(Debug)]
pub struct Latency {
    /// The time to the first frame.
    pub first: Spread,
    /// The time to the second frame.
    pub second: Spread,
}

/// Summary statistics of a set of timings, in milliseconds.
#[derive(Debug)]
pub struct Spread {
    /// The median.
    pub median_ms: f64,
    /// The 95th percentile.
    pub p95_ms: f64,
    /// The maximum.
    pub max_ms: f64,
}

impl Spread {
    /// Summarizes the samples, or returns `None` if there are none.
    pub fn of(mut samples: Vec<f64>) -> Option<Self> {
        samples.sort_by(f64::total_cmp);
        let percentile =
            |percent: usize| samples.get((samples.len() * percent).div_ceil(100).saturating_sub(1)).copied();
        Some(Self { median_ms: percentile(50)?, p95_ms: percentile(95)?, max_ms: percentile(100)? })
    }
}

/// Counts requested frames and times key presses. The first timing runs from the event's timestamp to the first task
/// after the next frame, when that frame has been handed to the compositor. The second also covers the work that the
/// page defers until then.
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

/// How long a key is held, so that its frames are drawn undisturbed. Polling the page, and the driver's work after each
/// command, would compete for the page's thread and for a small machine's few cores.
const HOLD_TIME: Duration = Duration::from_millis(80);

/// Starts a browser for measurements. If `is_timed`, it draws frames as soon as they are ready instead of 60 times a
/// second.
pub async fn start_session(is_timed: bool) -> Result<Session> {
    let arguments: &[&str] = if is_timed { &["--disable-frame-rate-limit"] } else { &[] };
    let session = Session::start_with(Browser::Chromium, arguments).await?;
    session.resize(Viewport { width: 1440, height: 900 }).await?;
    prepare(&session).await?;
    Ok(session)
}

/// Installs the probe and enables metrics. Must be called once, before any page is loaded.
async fn prepare(session: &Session) -> Result<()> {
    session.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": PROBE })).await?;
    session.devtools("Performance.enable", json!({ "timeDomain": "threadTicks" })).await?;
    Ok(())
}

/// Returns the milliseconds from the start of navigation to the first contentful paint.
pub async fn first_paint(session: &Session, server: &PageServer, route: &str) -> Result<f64> {
    session.open(&server.url(&format!("/{route}"))).await?;
    let entry = "performance.getEntriesByName('first-contentful-paint')[0]";
    session.wait_until(entry).await?;
    session.evaluate(&format!("{entry}.startTime")).await?.as_f64().context("the time is not a number")
}

/// Measures the page's activity without input, during playback or while idle.
pub async fn activity(
    session: &Session,
    server: &PageServer,
    start: Start,
    time: Duration,
) -> Result<Activity> {
    set_up(session, server, start).await?;
    // Let the work caused by loading the page finish first.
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
        animations: animations.as_u64().context("the count is not a number")?,
    })
}

/// Measures the frame rate and the longest frame during playback.
pub async fn frames(session: &Session, server: &PageServer, start: Start, time: Duration) -> Result<Frames> {
    const RECORD_FRAMES: &str =
        "const note = at => { paxoscopeFrames.push(at); requestAnimationFrame(note); };
        window.paxoscopeFrames = [];
        requestAnimationFrame(note);";
    set_up(session, server, start).await?;
    session.client.execute(RECORD_FRAMES, Vec::new()).await?;
    tokio::time::sleep(time).await;
    let times = session.evaluate("paxoscopeFrames").await?;
    let times: Vec<f64> = serde_json::from_value(times).context("the times are not numbers")?;
    let [first, .., last] = times[..] else { bail!("there were no frames") };
    let count = u32::try_from(times.len() - 1)?;
    Ok(Frames {
        per_second: f64::from(count) * 1000.0 / (last - first),
        longest_ms: times.windows(2).map(|pair| pair[1] - pair[0]).fold(0.0, f64::max),
    })
}

/// Measures input latency by pressing `keys` in turn, `presses` times in total, with a pause before each.
pub async fn latency(
    session: &Session,
    server: &PageServer,
    start: Start,
    keys: &[&str],
    (presses, pause): (usize, Duration),
) -> Result<Latency> {
    set_up(session, server, start).await?;
    // Discard the samples from the setup steps.
    session.evaluate("paxoscopeProbe.latencies.splice(0).length").await?;
    for press in 1..=presses {
        tokio::time::sleep(pause).await;
        session.hold(keys[press % keys.len()], HOLD_TIME).await?;
        session.wait_until(&format!("paxoscopeProbe.latencies.length >= {press}")).await?;
    }
    let samples = session.evaluate("paxoscopeProbe.latencies").await?;
    let samples = samples.as_array().context("the samples are not a list")?;
    let spread = |index: usize| {
        let times = samples.iter().filter_map(|sample| sample[index].as_f64()).collect();
        Spread::of(times).context("no key was pressed")
    };
    Ok(Latency { first: spread(0)?, second: spread(1)? })
}

/// Drags each arrival on the diagram to each of its marked places, and times the frame that shows the replay. Returns the
/// timings and their number.
pub async fn drags(session: &Session, server: &PageServer, start: Start) -> Result<(Spread, usize)> {
    const DRAG: &str = "const [index, done] = arguments;
        const picture = () => new Promise(drawn => requestAnimationFrame(() => setTimeout(drawn)));
        const centre = element => element.getBoundingClientRect().x + element.offsetWidth / 2;
        const handle = document.querySelectorAll('.diagram-handle[data-target]')[index];
        const point = async (kind, clientX) => {
            const start = performance.now();
            handle.dispatchEvent(new PointerEvent(kind, { clientX, bubbles: true }));
            await picture();
            return performance.now() - start;
        };
        const drag = async () => {
            const home = centre(handle);
            await point('pointerdown', home);
            await point('pointermove', 0);
            const times = [];
            for (const x of [...document.querySelectorAll('.diagram-place')].map(centre)) {
                await point('pointermove', home);
                const time = await point('pointermove', x);
                if (document.querySelector('.diagram-place[data-current=true]')) times.push(time);
            }
            await point('pointercancel', home);
            return times;
        };
        if (handle) drag().then(done); else done(null);";
    set_up(session, server, start).await?;
    let mut samples = Vec::new();
    for handle in 0.. {
        let times = session.client.execute_async(DRAG, vec![json!(handle)]).await?;
        let Some(times) = serde_json::from_value::<Option<Vec<f64>>>(times)? else { break };
        samples.extend(times);
    }
    let count = samples.len();
    Ok((Spread::of(samples).context("no arrival can be moved")?, count))
}

async fn set_up(session: &Session, server: &PageServer, start: Start) -> Result<()> {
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
        let response = session.devtools("Performance.getMetrics", json!({})).await?;
        let metrics = response["metrics"].as_array().context("the metrics are not a list")?;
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
