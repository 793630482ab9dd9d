//! Benchmarks for the standard check, the lab's check, and for opening a long run.

use anyhow::{Context, Result};
use paxoscope::protocol::Setup;
use paxoscope::protocol::script::{Config, LabStage};
use paxoscope::share::{Run, parse_cluster, write_file, write_link};
use paxoscope::sim::{History, Schedule};
use paxoscope::text::Terms;
use paxoscope_browser::{Browser, PageServer, Session};

/// Starts a timer that stops at the first frame in which `condition` holds, and records the longest frame until then.
async fn watch(session: &Session, condition: &str) -> Result<()> {
    let script = format!(
        "const start = performance.now();
        let [last, longest] = [start, 0];
        (function frame() {{
            const now = performance.now();
            [last, longest] = [now, Math.max(longest, now - last)];
            if ({condition}) window.result = `${{Math.round(now - start)}} ms, longest frame ${{Math.round(longest)}} ms`;
            else requestAnimationFrame(frame);
        }})();"
    );
    session.client.execute(&script, Vec::new()).await?;
    Ok(())
}

async fn result(session: &Session) -> Result<String> {
    session.wait_until("window.result").await?;
    Ok(session.evaluate("window.result").await?.as_str().unwrap_or_default().to_owned())
}

/// Times the standard check from click to verdict.
pub async fn presets(server: &PageServer, title: &str, protocols: &[&str]) -> Result<()> {
    for protocol in protocols.repeat(3) {
        let session = Session::start_in(Browser::Chromium).await?;
        session.open(&server.url(&format!("/#/sandbox?protocol={protocol}"))).await?;
        session.wait_for(".card").await?;
        session.press("k").await?;
        watch(&session, "document.querySelector('.verdict-title:not([data-tone=searching])')").await?;
        session.evaluate("document.querySelector('.preset button').click()").await?;
        println!("{title}, {protocol}: {}", result(&session).await?);
    }
    Ok(())
}

/// Times the search that an unsafe change starts, from the question to the drawing of the run that it breaks.
pub async fn what_if(server: &PageServer, title: &str, answers: &[&str]) -> Result<()> {
    for answer in answers {
        let session = Session::start_in(Browser::Chromium).await?;
        session.open(&server.url("/#/sandbox")).await?;
        session.wait_for(".card").await?;
        watch(&session, "document.querySelector('.what-if-lead[data-found=true]')").await?;
        session.evaluate(&format!("location.hash = '#/what-if/{answer}'")).await?;
        println!("{title}, {answer}: {}", result(&session).await?);
    }
    Ok(())
}

/// Measures the time from dropping a Multi-Paxos run file on the page until the run is shown.
pub async fn import(server: &PageServer, title: &str, steps: u32) -> Result<()> {
    const PREPARE: &str = "window.dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([arguments[0]], 'run.json'))";
    let mut history = History::new(parse_cluster("protocol=multi-paxos&clients=3&requests=9999")?.into());
    for _ in 0..steps {
        history.act(&Schedule::InOrder.next(history.world()).context("the run ends early")?)?;
    }
    let file = write_file(&Run::of_line(&history, Terms::Standard, None));
    let session = Session::start_in(Browser::Chromium).await?;
    session.open(&server.url("/#/sandbox")).await?;
    session.wait_for(".card").await?;
    session.client.execute(PREPARE, vec![file.into()]).await?;
    watch(&session, "location.hash.includes('multi-paxos')").await?;
    session.evaluate("document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))").await?;
    println!("{title}: {}", result(&session).await?);
    Ok(())
}

/// Times the lab's check, from the click to the first failure or the pass, for each of the test cases.
pub async fn lab(server: &PageServer, title: &str) -> Result<()> {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../cases/lab");
    let mut paths: Vec<_> = folder.read_dir()?.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    for path in paths.iter().filter(|path| path.extension().is_some_and(|it| it == "rhai")) {
        let setup = Setup::Script(Config::new(&std::fs::read_to_string(path)?, LabStage::Whole));
        let link = write_link(&Run::of_line(&History::new(setup.into()), Terms::Standard, None))?;
        let session = Session::start_in(Browser::Chromium).await?;
        session.open(&server.url(&format!("/{link}"))).await?;
        session.wait_until("document.querySelector('source-editor')?.value").await?;
        watch(&session, "document.querySelector('.lab-failure, .lab-passed')").await?;
        session.evaluate("document.querySelector('.split-pane .solid').click()").await?;
        println!("{title}, {}: {}", path.file_stem().unwrap_or_default().display(), result(&session).await?);
    }
    Ok(())
}
