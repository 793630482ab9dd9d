//! Sharing, exporting and restoring runs: links, QR codes, files, pictures and closed tabs.

use anyhow::{Context, Result, ensure};
use app::{self, AppState, Navigation, Playback, Progress, Request, Simulation, first_sandbox};
use paxoscope::picture::{Form, Motif, Subject, Theme, Wanted, export};
use paxoscope::scene::{Lanes, Stretch};
use paxoscope::share::{
    FILE_MAX, Run, default_cluster, write_events, write_file, write_itf, write_link, write_shiviz_file,
};
use paxoscope::sim::{History, Schedule};
use paxoscope::text::{Terms, say};
use paxoscope_browser::Session;
use serde_json::{Value, json};
use std::rc::Rc;

use crate::support::{Visit, visit};

/// Intercepts the page's downloads and records them in `saved`.
pub const CAPTURE_DOWNLOADS: &str = "window.saved = [];
    const make = URL.createObjectURL;
    URL.createObjectURL = blob => { window.lastBlob = blob; return make(blob); };
    HTMLAnchorElement.prototype.click = function () {
        const blob = window.lastBlob, name = this.download;
        blob.arrayBuffer().then(bytes => saved.push({ name, type: blob.type, size: blob.size,
            start: [...new Uint8Array(bytes.slice(0, 24))], text: new TextDecoder().decode(bytes) }));
    };";

const DRAG: &str = "const [kind, name, text] = arguments;
    const data = new DataTransfer();
    data.items.add(new File([typeof text === 'number' ? 'x'.repeat(text) : text], name));
    document.body.dispatchEvent(new DragEvent(kind, { dataTransfer: data, bubbles: true, cancelable: true }));";

/// Drops a file on the page. `text` is its content, or a number of filler characters.
pub async fn drop_file(page: &Session, name: &str, text: impl Into<Value>) -> Result<()> {
    let text = text.into();
    page.client.execute(DRAG, vec![json!("dragover"), json!(name), json!("")]).await?;
    page.client.execute(DRAG, vec![json!("drop"), json!(name), text]).await?;
    Ok(())
}

/// Waits for `count` downloads and returns the name and content of the last.
pub async fn saved(page: &Visit, count: usize) -> Result<(String, String)> {
    page.wait_until(&format!("saved.length === {count}")).await?;
    Ok((page.eval_text("saved.at(-1).name").await?, page.eval_text("saved.at(-1).text").await?))
}

pub async fn make_a_run(page: &Visit) -> Result<()> {
    page.keys(&["1", "ArrowRight", "ArrowRight"]).await?;
    page.wait_for_status("A₂ receives prepare (1,A) from A.").await
}

/// Returns the run of [`make_a_run`], computed natively.
pub fn same_run() -> app::Session {
    let mut state = AppState::new(Progress::default());
    for action in [
        Request::Navigation(Navigation::Go(first_sandbox())),
        Request::Simulation(Simulation::Choose(1)),
        Request::Playback(Playback::Step),
        Request::Playback(Playback::Step),
    ] {
        state.handle(action);
    }
    state.session().expect("the sandbox has a run").clone()
}

/// Returns the command line's export of [`same_run`].
pub fn exported(wanted: Wanted) -> String {
    let (session, lanes, title) = (same_run(), Lanes::default(), say("protocol-synod", &[]));
    let subject = Subject { history: &session.history, terms: session.terms, lanes: &lanes, title: &title };
    export(subject, wanted)
}

#[tokio::test]
async fn link_and_qr_code_restore_the_run() -> Result<()> {
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.key("l").await?;
        let link = page.eval_text("document.querySelector('#share-link').value").await?;
        ensure!(link.starts_with(&page.server.origin) && link.contains("#/run/1"), "{link}");
        page.wait_for(".qr-dark").await?;
        let rows = page.list(
            "[...document.querySelector('.qr-dark').getAttribute('d').matchAll(/M(\\d+) (\\d+)h(\\d+)/g)].map(m => m.slice(1).join(' '))",
        ).await?;
        assert_eq!(read_code(&rows)?, link);
        page.key("Escape").await?;
        page.open(&link).await?;
        page.wait_for_status("A₂ receives prepare (1,A) from A.").await?;
        page.key("ArrowLeft").await?;
        page.wait_for_status("A₁ receives prepare (1,A) from A.").await?;
        // The URL is still the shared link.
        page.wait_for_hash(&link[link.find('#').context("the link has no hash")?..]).await
    })
    .await
}

/// Decodes a QR code from its runs of dark modules, each given as column, row and length.
fn read_code(runs: &[String]) -> Result<String> {
    const SCALE: usize = 4;
    let runs: Vec<Vec<usize>> =
        runs.iter().map(|run| run.split(' ').filter_map(|part| part.parse().ok()).collect()).collect();
    let size = runs.iter().map(|run| run[0] + run[2]).max().context("the QR code is empty")? + 8;
    let is_dark = |x: usize, y: usize| {
        let (x, y) = ((x / SCALE).wrapping_sub(4), (y / SCALE).wrapping_sub(4));
        runs.iter().any(|run| run[1] == y && run[0] <= x && x < run[0] + run[2])
    };
    let mut image = rqrr::PreparedImage::prepare_from_greyscale(size * SCALE, size * SCALE, |x, y| {
        if is_dark(x, y) { 0 } else { 255 }
    });
    let grids = image.detect_grids();
    let (_, text) = grids
        .first()
        .context("no QR code was detected")?
        .decode()
        .map_err(|error| anyhow::anyhow!("{error}"))?;
    Ok(text)
}

#[tokio::test]
async fn saved_file_reopens_when_dropped() -> Result<()> {
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.client.execute(CAPTURE_DOWNLOADS, Vec::new()).await?;
        page.key("l").await?;
        page.click("button", "Save the run").await?;
        let (name, file) = saved(page, 1).await?;
        assert_eq!(name, "paxos-one-value.json");
        assert_eq!(file, write_file(&same_run().run()), "byte for byte");
        page.key("Escape").await?;
        page.keys(&["ArrowRight", "ArrowRight", "ArrowRight"]).await?;
        let before = page.status().await?;
        drop_file(page, "run.json", file).await?;
        page.wait_for_status("A₂ receives prepare (1,A) from A.").await?;
        // Undo restores the previous run.
        page.key("Control+z").await?;
        page.wait_for_status(&before).await
    })
    .await
}

#[tokio::test]
async fn link_is_copied_or_selected_for_manual_copying() -> Result<()> {
    const CLIPBOARD: &str = "const [works] = arguments;
        const writeText = text => { window.copied = text; return works ? Promise.resolve() : Promise.reject(); };
        Object.defineProperty(navigator, 'clipboard', { configurable: true, value: { writeText } });";
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.key("l").await?;
        let link = page.eval_text("document.querySelector('#share-link').value").await?;
        for (works, expected) in [(true, "Copied."), (false, "copy it manually")] {
            page.client.execute(CLIPBOARD, vec![json!(works)]).await?;
            page.click("button", "Copy").await?;
            page.wait_until(&format!(
                "document.querySelector('dialog [role=status]').textContent.includes('{expected}')"
            ))
            .await?;
            assert_eq!(page.eval_text("window.copied").await?, link);
            assert_eq!(page.eval_text("getSelection().toString()").await?, link, "the link is selected");
        }
        Ok(())
    })
    .await
}

/// Returns a run that is too long for a link.
fn long_run() -> Run {
    let mut history = History::new(Rc::new(default_cluster()));
    while history.position() < 4_000 {
        let event = Schedule::Duel.next(history.world()).expect("a duel never ends");
        history.act(&event).expect("the scheduler picks an enabled event");
    }
    Run::of(&history, Terms::Standard, Some(Schedule::Duel))
}

#[tokio::test]
async fn run_too_long_for_a_link_opens_and_saves_as_a_file() -> Result<()> {
    let run = long_run();
    let too_long = write_link(&run).expect_err("4,000 events do not fit in a link").words();
    let file = tempfile::Builder::new().suffix(".json").tempfile()?;
    std::fs::write(file.path(), write_file(&run))?;
    visit("#/sandbox", async |page| {
        page.client.execute(CAPTURE_DOWNLOADS, Vec::new()).await?;
        page.key("l").await?;
        let input = page.wait_for("dialog input[type=file]").await?;
        input.send_keys(&file.path().to_string_lossy()).await?;
        page.wait_until("document.querySelector('.scrubber input').value === '4000'").await?;
        page.key("l").await?;
        page.shows("Link", &too_long).await?;
        ensure!(
            !page.holds("document.querySelector('#share-link, .qr')").await?,
            "the dialog should offer no link"
        );
        page.click("button", "Save the run").await?;
        assert_eq!(saved(page, 1).await?.1, write_file(&run));
        Ok(())
    })
    .await
}

#[tokio::test]
async fn invalid_file_is_rejected_and_the_run_is_kept() -> Result<()> {
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        for (text, expected) in [
            (json!("<img src=x onerror=alert(1)>"), "line 1"),
            (json!("{}"), "not a paxoscope run"),
            (json!("{\"paxoscope\": 99}"), "newer"),
            (json!(10_000_000), "line 1"),
            (json!(FILE_MAX + 1), "the file is 17 mb. the limit is 16 mb"),
            (json!("#/run/1AAAAAAAA"), "incomplete or corrupted"),
        ] {
            drop_file(page, "run.json", text).await?;
            page.wait_until("document.querySelector('.problem p')").await?;
            let problem = page.eval_text("document.querySelector('.problem').textContent").await?;
            ensure!(problem.to_ascii_lowercase().contains(expected), "{expected}: {problem}");
            ensure!(!page.holds("document.querySelector('.problem img')").await?);
            page.wait_for_status("A₂ receives prepare (1,A) from A.").await?;
            page.key("Escape").await?;
        }
        Ok(())
    })
    .await
}

/// Selects an option in the picture export form, given the field's label and the option's text.
pub const SELECT: &str = "const [label, words] = arguments;
    const field = [...document.querySelectorAll('.picture-form .field')].find(f => f.textContent.startsWith(label));
    const select = field.querySelector('select');
    select.selectedIndex = [...select.options].findIndex(option => option.textContent === words);
    select.dispatchEvent(new Event('change', { bubbles: true }));";

#[tokio::test]
async fn pictures_and_traces_export_in_every_format() -> Result<()> {
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.client.execute(CAPTURE_DOWNLOADS, Vec::new()).await?;
        page.key("l").await?;
        let mut count = 0;
        let diagram = ("the diagram", Motif::Diagram(Stretch { from: 0, to: 3 }));
        let stage = ("the network", Motif::Stage(3));
        for ((view, motif), format_name, form, extension) in [
            (diagram, "SVG", Form::Svg, "svg"),
            (stage, "SVG", Form::Svg, "svg"),
            (stage, "TikZ snippet", Form::Tikz, "tex"),
            (diagram, "TikZ document", Form::TikzDocument, "tex"),
            (diagram, "Mermaid", Form::Mermaid, "mmd"),
        ] {
            page.client.execute(SELECT, vec![json!("View"), json!(view)]).await?;
            page.client.execute(SELECT, vec![json!("Format"), json!(format_name)]).await?;
            page.settle().await?;
            page.click("button", "Download").await?;
            count += 1;
            let (name, text) = saved(page, count).await?;
            ensure!(name.ends_with(extension), "{format_name}: {name}");
            let wanted = Wanted { motif, form, theme: Theme::Light };
            assert_eq!(text, exported(wanted), "{view} as {format_name}, byte for byte");
        }
        for (view, motif) in [diagram, stage] {
            page.client.execute(SELECT, vec![json!("View"), json!(view)]).await?;
            page.settle().await?;
            page.client.execute(SELECT, vec![json!("Format"), json!("PNG")]).await?;
            page.settle().await?;
            page.click("button", "Download").await?;
            count += 1;
            saved(page, count).await?;
            let start: Vec<u8> = serde_json::from_value(page.evaluate("saved.at(-1).start").await?)?;
            assert_eq!(start[..8], [137, 80, 78, 71, 13, 10, 26, 10], "{view}");
            ensure!(page.holds("saved.at(-1).size > 5000").await?, "{view}: the picture looks empty");
            if let Motif::Stage(_) = motif {
                // The PNG's header chunk must give twice the SVG's width and height.
                let size = [16, 20]
                    .map(|at| start[at..at + 4].iter().fold(0, |size, &byte| size * 256 + u32::from(byte)));
                let svg = exported(Wanted { motif, form: Form::Svg, theme: Theme::Light });
                let expected = format!("width=\"{}\" height=\"{}\"", size[0] / 2, size[1] / 2);
                ensure!(svg.contains(&expected), "{size:?}");
            }
        }
        let session = same_run();
        let line = Run::of_line(&session.history, session.terms, Some(session.player));
        for (button, extension, write) in [
            ("ITF (Apalache, Quint)", "itf.json", write_itf as fn(&Run) -> String),
            ("ShiViz", "log", write_shiviz_file),
            ("JSON events", "events.json", write_events),
        ] {
            page.click("button", button).await?;
            count += 1;
            let (name, text) = saved(page, count).await?;
            ensure!(name.ends_with(extension), "{name}");
            assert_eq!(text, write(&line), "{button}, byte for byte");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn run_is_restored_after_closing_the_tab() -> Result<()> {
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.keys(&["ArrowLeft", "4"]).await?;
        let status = page.status().await?;
        page.wait_until("localStorage.getItem('paxoscope.run.1@/')?.split('\\n')[1]?.startsWith('1')")
            .await?;
        page.open(&page.server.url("/#/")).await?;
        let link = page.wait_for(".unfinished a:last-child").await?;
        ensure!(link.text().await?.starts_with("Continue where you were"), "{}", link.text().await?);
        link.click().await?;
        page.wait_for_status(&status).await?;
        assert_eq!(
            page.evaluate("document.querySelectorAll('.scrubber .fork').length").await?,
            1,
            "branches are also restored"
        );
        Ok(())
    })
    .await
}

#[tokio::test]
async fn storage_failure_shows_a_persistent_alert() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.evaluate("void (Storage.prototype.setItem = () => { throw new Error('full'); })").await?;
        page.key("1").await?;
        page.wait_for_alert("Your run is not saved").await?;
        // The alert stays open after another step, because the user may not have read it.
        page.key("ArrowRight").await?;
        page.wait_for_alert("Your run is not saved").await?;
        page.click("button", "Close").await?;
        page.wait_until("!document.querySelector('.unsaved')").await
    })
    .await
}

#[tokio::test]
async fn earlier_runs_are_also_restored_after_closing_the_tab() -> Result<()> {
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        // Navigate away immediately, before the idle autosave.
        page.goto_route("#/lesson/duel/2").await?;
        page.key("2").await?;
        page.shows("Lesson", "The lesson makes a different move here.").await?;
        page.open(&page.server.url("/#/lesson/duel/2")).await?;
        page.shows("Lesson", "The lesson makes a different move here.").await?;
        page.open(&page.server.url("/#/sandbox")).await?;
        page.wait_for_status("A₂ receives prepare (1,A) from A.").await
    })
    .await
}

#[tokio::test]
async fn ballot_table_is_saved_as_svg_tikz_and_png() -> Result<()> {
    visit("#/lesson/duel/20", async |page| {
        page.client.execute(CAPTURE_DOWNLOADS, Vec::new()).await?;
        page.key("l").await?;
        page.client.execute(SELECT, vec![json!("View"), json!("Ballots")]).await?;
        for (count, (form, part)) in
            (1..).zip([("SVG", ">closed<"), ("TikZ snippet", "closed}"), ("PNG", "IHDR")])
        {
            page.settle().await?;
            page.client.execute(SELECT, vec![json!("Format"), json!(form)]).await?;
            page.settle().await?;
            page.click("button", "Download").await?;
            ensure!(saved(page, count).await?.1.contains(part), "{form}");
        }
        Ok(())
    })
    .await
}
