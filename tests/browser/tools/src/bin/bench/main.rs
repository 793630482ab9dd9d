//! Benchmarks the page in Chromium. An optional argument selects the rows whose title contains it.

mod logs;

use std::fs::{self, File};
use std::time::Duration;

use anyhow::Result;
use flate2::{Compression, read::GzEncoder};
use paxoscope_browser::measure::{self, Frames, Latency, Spread, Start};
use paxoscope_browser::steps::Step;
use paxoscope_browser::{Browser, PageServer, Session};
use serde_json::json;

/// A benchmark. To add one, add a row to [`ROWS`].
struct Row {
    title: &'static str,
    start: Start,
    kind: Kind,
}

enum Kind {
    /// The duration of the standard check for these protocols.
    Presets(&'static [&'static str]),
    /// The time until *What if…* shows the result of its search, for each of these answers.
    WhatIf(&'static [&'static str]),
    /// The duration of the lab's check for each test case.
    Lab,
    /// The time to open a run of this many steps.
    Import(u32),
    /// The page's activity without input, over this period.
    Activity(Duration),
    /// The frame rate and the longest frame, over this period.
    Frames(Duration),
    /// The time to redraw the diagram while an arrival is dragged.
    Drag,
    /// The time to first paint, over this many first visits.
    FirstPaint(usize),
    /// The time until a lesson is readable and until it is usable, over this many first visits.
    Usable(Connection, usize),
    /// The input latency: the keys to press in turn, the number of presses and the pause before each.
    Latency(&'static [&'static str], usize, Duration),
}

#[derive(Clone, Copy)]
struct Connection {
    kbit_per_s: u32,
    latency_ms: u32,
}

const HOME: Start = Start { route: "#/", steps: &[] };
/// The home page after its duel has finished autoplaying its opening.
const HOME_IDLE: Start = Start { route: "#/", steps: &[Step::Wait(8000)] };

/// Two proposers and five acceptors, whose six prepares put thirty messages in flight.
const CROWDED: &str = "#/sandbox?proposers=foo:1,bar:2&acceptors=5&learners=0";
const SIX_PREPARES: [Step; 6] = [Step::Press("1"); 6];
const PLAYING: [Step; 7] = {
    let mut steps = [Step::Press("1"); 7];
    steps[6] = Step::Press(" ");
    steps
};
const PLAYING_FAST: [Step; 8] = {
    let mut steps = [Step::Press("1"); 8];
    (steps[6], steps[7]) = (Step::Press("+"), Step::Press(" "));
    steps
};

/// Takes hold of a message, and moves it in every frame.
const DRAGGING: [Step; 3] = [
    Step::Press("1"),
    Step::Wait(2000),
    Step::Script(
        "const pill = document.querySelector('.canvas .pill'), { x, y } = pill.getBoundingClientRect(); \
         const send = (type, angle) => pill.dispatchEvent(new PointerEvent(type, \
           { bubbles: true, isPrimary: true, clientX: x + 90 * Math.sin(angle), clientY: y + 90 * Math.cos(angle) })); \
         const move = ms => { send('pointermove', ms / 300); requestAnimationFrame(move); }; \
         send('pointerdown', 0); requestAnimationFrame(move);",
    ),
];

/// Makes every client send a request, then plays. The first two actions offered are elections, and the third is always
/// the next client that has not sent one.
const ALL_CLIENTS_REQUEST: [Step; 4] =
    [Step::Press("3"), Step::Press("3"), Step::Press("3"), Step::Press(" ")];

/// A duel never ends, so every press of the step key adds a step to the history.
const DUEL: &str = "#/sandbox?proposers=foo:1,bar:2&acceptors=5&learners=1";
const fn long(script: &'static str) -> [Step; 5] {
    [
        Step::Click("button", "Keep duelling"),
        Step::Press(" "),
        Step::Script(script),
        Step::Wait(3000),
        Step::Press("ArrowLeft"),
    ]
}
const LONG: [Step; 5] = long(
    "const press = new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }); \
     for (let step = 0; step < 10000; step++) document.body.dispatchEvent(press);",
);
const MEDIUM: [Step; 5] = long(
    "const press = new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }); \
     for (let step = 0; step < 1000; step++) document.body.dispatchEvent(press);",
);
const SHORT: [Step; 5] = long(
    "const press = new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }); \
     for (let step = 0; step < 100; step++) document.body.dispatchEvent(press);",
);
/// Appends a step that collapses the space–time diagram. The difference in timing is the cost of drawing the diagram.
const fn collapsed(steps: [Step; 5]) -> [Step; 6] {
    let [first, second, third, fourth, fifth] = steps;
    [first, second, third, fourth, fifth, Step::Press("g")]
}
const LONG_COLLAPSED: [Step; 6] = collapsed(LONG);
const MEDIUM_COLLAPSED: [Step; 6] = collapsed(MEDIUM);
const SHORT_COLLAPSED: [Step; 6] = collapsed(SHORT);

/// An endless duel on a cluster whose search outlasts any measurement.
const LARGE_CLUSTER: &str = "#/sandbox?proposers=foo:1,bar:2,baz:3&acceptors=5&learners=3";
const DUELLING: [Step; 1] = [Step::Click("button", "Keep duelling")];
const SEARCHING: [Step; 4] =
    [DUELLING[0], Step::Press("k"), Step::Click("button", "Check from the start"), Step::Wait(1000)];

const SECONDS: Duration = Duration::from_secs(10);
/// No pause between presses, as with a key held down.
const NO_PAUSE: Duration = Duration::ZERO;

const ROWS: &[Row] = &[
    Row {
        title: "standard check",
        start: HOME,
        kind: Kind::Presets(&["paxos", "multi-paxos", "pmmc", "raft", "all-to-all-learn", "round-numbers"]),
    },
    Row {
        title: "search for an unsafe change",
        start: HOME,
        kind: Kind::WhatIf(&[
            "wipe=2,12/lesson/paxos-run/13",
            "adoption=own/lesson/paxos-run/13",
            "keep-promise=no/lesson/paxos-run/13",
            "keep-number=no/lesson/paxos-run/13",
            "counting=stale/lesson/paxos-run/13",
        ]),
    },
    Row { title: "lab check", start: HOME, kind: Kind::Lab },
    Row { title: "opening a run of 100,000 steps", start: HOME, kind: Kind::Import(100_000) },
    Row { title: "first visit, home", start: HOME, kind: Kind::FirstPaint(15) },
    Row {
        title: "first visit, a lesson",
        start: Start { route: "#/lesson/two-proposers/3", steps: &[] },
        kind: Kind::FirstPaint(15),
    },
    Row {
        title: "a lesson at 10 Mbit/s",
        start: Start { route: "#/lesson/duel/0", steps: &[] },
        kind: Kind::Usable(Connection { kbit_per_s: 10_000, latency_ms: 40 }, 7),
    },
    Row {
        title: "a lesson at 1.6 Mbit/s",
        start: Start { route: "#/lesson/duel/0", steps: &[] },
        kind: Kind::Usable(Connection { kbit_per_s: 1_600, latency_ms: 150 }, 3),
    },
    Row { title: "home, at rest", start: HOME_IDLE, kind: Kind::Activity(Duration::from_secs(3)) },
    Row {
        title: "7 nodes, 30 messages, paused",
        start: Start { route: CROWDED, steps: &SIX_PREPARES },
        kind: Kind::Activity(Duration::from_secs(3)),
    },
    Row {
        title: "7 nodes, 30 messages, playing at 1×",
        start: Start { route: CROWDED, steps: &PLAYING },
        kind: Kind::Activity(SECONDS),
    },
    Row {
        title: "7 nodes, 30 messages, playing at 2×, nearly always in motion",
        start: Start { route: CROWDED, steps: &PLAYING_FAST },
        kind: Kind::Activity(SECONDS),
    },
    Row {
        title: "17 nodes of Paxos Made Moderately Complex, playing at 1×",
        start: Start { route: "#/start/pmmc-large", steps: &[Step::Press(" ")] },
        kind: Kind::Activity(SECONDS),
    },
    Row {
        title: "17 nodes of Paxos Made Moderately Complex, all four clients asking, playing at 1×",
        start: Start { route: "#/start/pmmc-large", steps: &ALL_CLIENTS_REQUEST },
        kind: Kind::Activity(Duration::from_secs(40)),
    },
    Row {
        title: "frames of a duel on the stage",
        start: Start { route: DUEL, steps: &DUELLING },
        kind: Kind::Frames(SECONDS),
    },
    Row {
        title: "frames of five logs on the stage",
        start: Start {
            route: "#/sandbox?protocol=textbook-multi-paxos&servers=5",
            steps: &[Step::Press(" ")],
        },
        kind: Kind::Frames(SECONDS),
    },
    Row {
        title: "frames while a message is dragged on the stage",
        start: Start { route: CROWDED, steps: &DRAGGING },
        kind: Kind::Frames(SECONDS),
    },
    Row {
        title: "playing at 1× while a search runs beside",
        start: Start { route: LARGE_CLUSTER, steps: &SEARCHING },
        kind: Kind::Frames(SECONDS),
    },
    Row {
        title: "the same, but no search runs beside",
        start: Start { route: LARGE_CLUSTER, steps: &DUELLING },
        kind: Kind::Frames(SECONDS),
    },
    Row {
        title: "step key, lesson",
        start: Start { route: "#/lesson/two-proposers/0", steps: &[] },
        kind: Kind::Latency(&["ArrowRight"], 50, NO_PAUSE),
    },
    Row {
        title: "step key at the end of 10,000 steps",
        start: Start { route: DUEL, steps: &LONG },
        kind: Kind::Latency(&["ArrowRight"], 200, NO_PAUSE),
    },
    Row {
        title: "step key at the end of 10,000 steps, the diagram folded away",
        start: Start { route: DUEL, steps: &LONG_COLLAPSED },
        kind: Kind::Latency(&["ArrowRight"], 200, NO_PAUSE),
    },
    Row {
        title: "step key at the end of 1,000 steps",
        start: Start { route: DUEL, steps: &MEDIUM },
        kind: Kind::Latency(&["ArrowRight"], 200, NO_PAUSE),
    },
    Row {
        title: "step key at the end of 1,000 steps, the diagram folded away",
        start: Start { route: DUEL, steps: &MEDIUM_COLLAPSED },
        kind: Kind::Latency(&["ArrowRight"], 200, NO_PAUSE),
    },
    Row {
        title: "step key at the end of 100 steps",
        start: Start { route: DUEL, steps: &SHORT },
        kind: Kind::Latency(&["ArrowRight"], 200, NO_PAUSE),
    },
    Row {
        title: "step key at the end of 100 steps, the diagram folded away",
        start: Start { route: DUEL, steps: &SHORT_COLLAPSED },
        kind: Kind::Latency(&["ArrowRight"], 200, NO_PAUSE),
    },
    Row {
        title: "drawing the diagram of 10,000 steps from nothing: folded away, and unfolded",
        start: Start { route: DUEL, steps: &LONG },
        kind: Kind::Latency(&["g"], 200, NO_PAUSE),
    },
    Row {
        title: "drawing the diagram of 1,000 steps from nothing: folded away, and unfolded",
        start: Start { route: DUEL, steps: &MEDIUM },
        kind: Kind::Latency(&["g"], 200, NO_PAUSE),
    },
    Row {
        title: "drawing the diagram of 100 steps from nothing: folded away, and unfolded",
        start: Start { route: DUEL, steps: &SHORT },
        kind: Kind::Latency(&["g"], 200, NO_PAUSE),
    },
    Row {
        title: "scrub jump through 10,000 steps, to the start and to the end",
        start: Start { route: DUEL, steps: &LONG },
        kind: Kind::Latency(&["Home", "End"], 100, NO_PAUSE),
    },
    Row {
        title: "scrub jump through 1,000 steps",
        start: Start { route: DUEL, steps: &MEDIUM },
        kind: Kind::Latency(&["Home", "End"], 100, NO_PAUSE),
    },
    Row {
        title: "scrub jump through 100 steps",
        start: Start { route: DUEL, steps: &SHORT },
        kind: Kind::Latency(&["Home", "End"], 100, NO_PAUSE),
    },
    Row {
        title: "step key at the end of 10,000 steps, twice a second, every message flying",
        start: Start { route: DUEL, steps: &LONG },
        kind: Kind::Latency(&["ArrowRight"], 100, Duration::from_millis(500)),
    },
    Row {
        title: "dragging an arrival in 100 steps",
        start: Start { route: DUEL, steps: &SHORT },
        kind: Kind::Drag,
    },
    Row {
        title: "back key at the end of 10,000 steps",
        start: Start { route: DUEL, steps: &LONG },
        kind: Kind::Latency(&["ArrowLeft"], 200, NO_PAUSE),
    },
];

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let server = PageServer::start().await?;
    let pattern = std::env::args().nth(1).unwrap_or_default();
    for Row { title, start, kind } in ROWS.iter().filter(|row| row.title.contains(&pattern)) {
        match *kind {
            Kind::Presets(protocols) => logs::presets(&server, title, protocols).await?,
            Kind::WhatIf(answers) => logs::what_if(&server, title, answers).await?,
            Kind::Import(steps) => logs::import(&server, title, steps).await?,
            Kind::Lab => logs::lab(&server, title).await?,
            Kind::FirstPaint(visits) => first_paint(&server, title, start.route, visits).await?,
            Kind::Usable(connection, visits) => usable(title, start.route, connection, visits).await?,
            Kind::Activity(time) => {
                let session = with_workbench(&server, false).await?;
                let found = measure::activity(&session, &server, *start, time).await?;
                println!(
                    "{title}: main thread {:.1} ms/s, {:.1} frames requested/s, {:.1} layouts/s, \
                     {:.1} style recalculations/s, {} animations running",
                    found.busy_ms,
                    found.frames_requested,
                    found.layouts,
                    found.style_recalculations,
                    found.animations,
                );
            }
            Kind::Drag => {
                let session = with_workbench(&server, true).await?;
                let (Spread { median_ms, p95_ms, max_ms }, count) =
                    measure::drags(&session, &server, *start).await?;
                println!(
                    "{title}: median {median_ms:.1} ms, p95 {p95_ms:.1} ms, max {max_ms:.1} ms ({count} places)"
                );
            }
            Kind::Frames(time) => {
                let found =
                    measure::frames(&with_workbench(&server, false).await?, &server, *start, time).await?;
                let Frames { per_second, longest_ms } = found;
                println!("{title}: {per_second:.1} frames/s, the longest {longest_ms:.0} ms");
            }
            Kind::Latency(keys, presses, pause) => {
                let session = with_workbench(&server, true).await?;
                let found = measure::latency(&session, &server, *start, keys, (presses, pause)).await?;
                let Latency { first, second } = found;
                println!(
                    "{title}: key to picture median {:.1} ms, p95 {:.1} ms, max {:.1} ms; to the next one, with the rest, \
                     median {:.1} ms, p95 {:.1} ms ({presses} presses)",
                    first.median_ms, first.p95_ms, first.max_ms, second.median_ms, second.p95_ms,
                );
            }
        }
    }
    Ok(())
}

/// Measures first paint, using a fresh browser for each visit.
async fn first_paint(server: &PageServer, title: &str, route: &str, visits: usize) -> Result<()> {
    let mut times = Vec::new();
    for _ in 0..visits {
        let session = Session::start_in(Browser::Chromium).await?;
        times.push(measure::first_paint(&session, server, route).await?);
    }
    let Some(spread) = Spread::of(times) else { return Ok(()) };
    println!(
        "{title}: something is seen after median {:.0} ms, p95 {:.0} ms, max {:.0} ms ({visits} visits)",
        spread.median_ms, spread.p95_ms, spread.max_ms,
    );
    Ok(())
}

/// Serves the page gzipped at 10 Mbit/s with 40 ms of latency, and times the first frame that shows a node.
async fn usable(title: &str, route: &str, connection: Connection, visits: usize) -> Result<()> {
    const WATCH: &str = "(function look() {
        if (document.querySelector('.article, .card')) setTimeout(() => window.readable ??= performance.now());
        if (document.querySelector('.card')) setTimeout(() => window.usable = performance.now());
        else requestAnimationFrame(look);
    })()";
    let (page, gzipped) = (std::env::var("PAXOSCOPE_DIST")?, tempfile::tempdir()?);
    for entry in walkdir::WalkDir::new(&page) {
        let path = entry?.into_path();
        let copy = gzipped.path().join(path.strip_prefix(&page)?);
        if path.is_dir() {
            fs::create_dir_all(copy)?;
        } else {
            let mut encoder = GzEncoder::new(File::open(path)?, Compression::default());
            std::io::copy(&mut encoder, &mut File::create(copy.with_added_extension("gz"))?)?;
        }
    }
    let server = PageServer::serve(gzipped.path()).await?;
    let mut times = [("readable", Vec::new()), ("usable", Vec::new())];
    for _ in 0..visits {
        let session = Session::start_in(Browser::Chromium).await?;
        let link = json!({ "offline": false, "latency": connection.latency_ms, "downloadThroughput": connection.kbit_per_s * 125, "uploadThroughput": -1 });
        session.devtools("Network.emulateNetworkConditions", link).await?;
        session.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH })).await?;
        session.open_until_live(&server.url(&format!("/{route}"))).await?;
        session.wait_until("window.usable").await?;
        for (state, times) in &mut times {
            times.extend(session.evaluate(&format!("window.{state}")).await?.as_f64());
        }
    }
    for (state, times) in times {
        if let Some(Spread { median_ms, max_ms, .. }) = Spread::of(times) {
            println!("{title}: {state} after median {median_ms:.0} ms, max {max_ms:.0} ms ({visits} visits)");
        }
    }
    Ok(())
}

/// Starts a browser that opens the full workbench, which is the more expensive layout.
async fn with_workbench(server: &PageServer, is_timed: bool) -> Result<Session> {
    let session = measure::start_session(is_timed).await?;
    session.prefer_details(server).await?;
    Ok(session)
}
