//! Records the README's animation of a duel on the stage as an animated PNG: `animation FILE`.
//!
//! The page's animations are paused and advanced frame by frame, so the result does not depend on the machine's speed.

use std::fs::File;
use std::io::{BufWriter, Cursor};

use anyhow::{Context, Result};
use paxoscope_browser::{Browser, PageServer, Scheme, Session, Viewport};
use serde_json::json;

const ROUTE: &str = "/?present#/sandbox?numbers=plain&learners=0";
const VIEWPORT: Viewport = Viewport { width: 1100, height: 640 };

/// The buttons to press, by the start of their names. B's prepare overtakes A's accept at A₃, and finds foo at A₂.
const ADOPTION: [&str; 13] = [
    "A: Prepare 1",
    "A: Deliver all",
    "A: Deliver all",
    "A: Propose foo",
    "A: Deliver only A₁",
    "A: Deliver only A₂",
    "B: Prepare 2",
    "B: Deliver only A₃",
    "A: Deliver only A₃",
    "B: Deliver only A₂",
    "B: Drop all",
    "B: Deliver only A₃",
    "B: Deliver only A₂",
];
const END: [&str; 2] = ["B: Propose foo", "B: Deliver all"];

const FRAME_MS: u16 = 70;
/// The time for which the result of a step stays, and the final result.
const REST_MS: u16 = 900;
const END_MS: u16 = 3500;

const PAUSE: &str = "const sheet = new CSSStyleSheet();
    sheet.replaceSync('* { animation-play-state: paused !important; transition: none !important; }');
    document.adoptedStyleSheets = [sheet];";
const PRESS: &str = "document.querySelector(`.network button[aria-label^='${arguments[0]}']`).click();";
/// Advances the animations by one frame, and returns whether the page still moves.
const ADVANCE: &str = "const [ms, done] = arguments;
    for (const animation of document.getAnimations()) {
        const time = animation.currentTime + ms;
        if (time < animation.effect.getComputedTiming().endTime) animation.currentTime = time;
        else animation.finish();
    }
    const moves = () => document.getAnimations().some(animation => animation.playState !== 'finished');
    const frames = count => count ? requestAnimationFrame(() => setTimeout(() => frames(count - 1))) : done(moves());
    frames(3);";

/// A screenshot, with three bytes per pixel, and the time for which it is shown.
#[derive(Clone)]
struct Frame {
    pixels: Vec<[u8; 3]>,
    ms: u16,
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let path = std::env::args_os().nth(1).context("usage: animation FILE")?;
    let (server, session) = (PageServer::start().await?, Session::start_in(Browser::Chromium).await?);
    session.prefer_scheme(Scheme::Light).await?;
    session.resize(VIEWPORT).await?;
    session.open(&server.url(ROUTE)).await?;
    session.client.execute(PAUSE, Vec::new()).await?;
    let mut frames = record(&session, &ADOPTION).await?;
    let adoption = capture(&session, 2 * REST_MS).await?;
    // A viewer that does not animate shows the first frame.
    frames.insert(0, adoption.clone());
    frames.push(adoption);
    frames.extend(record(&session, &END).await?);
    frames.push(capture(&session, END_MS).await?);
    write(File::create(&path).with_context(|| format!("cannot write {}", path.display()))?, &frames)?;
    println!("{} frames are in {}", frames.len(), path.display());
    Ok(())
}

async fn record(session: &Session, buttons: &[&str]) -> Result<Vec<Frame>> {
    let mut frames = Vec::new();
    for button in buttons {
        // The page ignores a double click, and does not animate a step that follows another at once.
        tokio::time::sleep(std::time::Duration::from_millis(600)).await;
        session
            .client
            .execute(PRESS, vec![json!(button)])
            .await
            .with_context(|| format!("cannot press {button}"))?;
        while session.client.execute_async(ADVANCE, vec![json!(FRAME_MS)]).await? == json!(true) {
            frames.push(capture(session, FRAME_MS).await?);
        }
        frames.push(capture(session, REST_MS).await?);
    }
    Ok(frames)
}

async fn capture(session: &Session, ms: u16) -> Result<Frame> {
    let mut reader = png::Decoder::new(Cursor::new(session.client.screenshot().await?)).read_info()?;
    let mut bytes = vec![0; reader.output_buffer_size().context("the screenshot is too large")?];
    let channels = reader.next_frame(&mut bytes)?.color_type.samples();
    Ok(Frame { pixels: bytes.chunks(channels).map(|pixel| [pixel[0], pixel[1], pixel[2]]).collect(), ms })
}

/// Writes the frames. A pixel that has not changed is transparent, which compresses to almost nothing.
fn write(file: File, frames: &[Frame]) -> Result<()> {
    let mut encoder = png::Encoder::new(BufWriter::new(file), VIEWPORT.width, VIEWPORT.height);
    encoder.set_color(png::ColorType::Rgba);
    encoder.set_compression(png::Compression::High);
    encoder.set_filter(png::Filter::NoFilter);
    encoder.set_animated(u32::try_from(frames.len())?, 0)?;
    encoder.set_blend_op(png::BlendOp::Over)?;
    let mut writer = encoder.write_header()?;
    let mut previous: &[[u8; 3]] = &[];
    for frame in frames {
        let changed = |(index, &[red, green, blue]): (usize, &[u8; 3])| {
            if previous.get(index) == Some(&[red, green, blue]) {
                [0; 4]
            } else {
                [red, green, blue, u8::MAX]
            }
        };
        writer.set_frame_delay(frame.ms, 1000)?;
        writer.write_image_data(&frame.pixels.iter().enumerate().flat_map(changed).collect::<Vec<_>>())?;
        previous = &frame.pixels;
    }
    Ok(writer.finish()?)
}
