//! Embedding the page in another page.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use paxoscope_browser::{Browser, PageServer, Session};

use crate::lessons::author::TEA;
use crate::sharing::share::drop_file;
use crate::support::visit;

/// Uses the slide deck in `examples/reveal`.
#[tokio::test]
async fn slide_fragments_drive_the_embedded_page() -> Result<()> {
    drive_deck("/deck/deck.html").await
}

#[tokio::test]
async fn lazy_frame_follows_the_fragment_indices() -> Result<()> {
    drive_deck("/cases/reveal-lazy.html").await
}

/// Clicks in the frame, and waits until the slides have taken the focus back.
async fn click_in_frame(session: &Session) -> Result<()> {
    // The slides set their timer when the button goes down, so it fires before this one.
    const WATCH: &str = "window.addEventListener('focus', () => { window.hasKeys = true; }, { once: true });
        const afterClick = () => window.setTimeout(() => { window.isClickHandled = true; });
        document.querySelector('iframe').contentWindow.addEventListener('click', afterClick, true);";
    session.client.execute(WATCH, Vec::new()).await?;
    session.client.enter_frame(0).await?;
    session.wait_for(".presentation").await?.click().await?;
    session.client.enter_parent_frame().await?;
    // Firefox fires no focus event here.
    let signal = if session.browser == Browser::Firefox { "isClickHandled" } else { "hasKeys" };
    session
        .wait_until(&format!("window.{signal} && document.activeElement.tagName !== 'IFRAME'"))
        .await
        .context("the slides should regain the focus after a click in the frame")
}

async fn drive_deck(path: &str) -> Result<()> {
    let folder = |name: &str| std::env::var_os(name).map(PathBuf::from).context("run with `cargo xtask ci`");
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/reveal");
    let others = [
        ("/cases", examples.join("../../tests/cases")),
        ("/deck", examples),
        ("/reveal", folder("PAXOSCOPE_REVEAL")?),
    ];
    let server = PageServer::serve_with(&folder("PAXOSCOPE_DIST")?, &others).await?;
    let session = Session::start().await?;
    session.client.goto(&server.url(path)).await?;
    session.wait_for(".reveal.ready").await?;
    let frame = "document.querySelector('iframe').contentDocument";
    let wait_for_step = async |step: &str| {
        session
            .wait_until(&format!(
                "{frame}.querySelector('.presentation-dots .visually-hidden')?.textContent.startsWith('{step} / ')"
            ))
            .await
            .with_context(|| format!("step {step}"))
    };
    session.press("ArrowRight").await?;
    for (key, step) in [
        ("", "0"),
        ("ArrowRight", "7"),
        ("ArrowRight", "14"),
        ("ArrowLeft", "7"),
        ("ArrowRight", "14"),
        ("ArrowRight", "18"),
    ] {
        if !key.is_empty() {
            session.press(key).await?;
        }
        wait_for_step(step).await?;
    }
    // Leaving the slide unloads a lazy frame.
    session.press("ArrowRight").await?;
    session
        .wait_until(&format!(
            "!document.querySelector('iframe[data-src]') || !{frame}.querySelector('.presentation-dots')"
        ))
        .await?;
    session.press("ArrowLeft").await?;
    wait_for_step("18").await.context("after returning to the slide")?;
    click_in_frame(&session).await?;
    session.press("ArrowLeft").await?;
    wait_for_step("14").await.context("after a click in the frame")?;
    ensure!(
        session.evaluate("localStorage.getItem('paxoscope.progress.2@/')").await?.is_null(),
        "a frame should not store progress"
    );
    ensure!(
        session.evaluate(&format!("{frame}.querySelector('.banner, .side, .transport') === null")).await?
            == true,
        "a frame should have no banner, sidebar or transport"
    );
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    Ok(())
}

/// A host page that records every message from its frame.
const HOST_PAGE: &str = "<!doctype html><title>A course</title>FRAME
    <script>
        window.told = [];
        addEventListener('message', event => told.push({ ...event.data, origin: event.origin }));
        window.say = message => frames[0].postMessage({ to: 'paxoscope', ...message }, '*');
    </script>";

/// Moodle's markup for an embedded resource (`resourcelib_embed_general` in its `lib/resourcelib.php`).
const RESOURCE: &str = "<div class='resourcecontent resourcegeneral'>
        <iframe id='resourceobject' src='PAGE' title='The duel' width=900 height=600>
            Click on <a href='PAGE'>PAGE</a> to open the resource.
        </iframe>
    </div>";

#[tokio::test]
async fn cross_origin_host_drives_the_frame_and_receives_each_step() -> Result<()> {
    let session = drive_from_host(RESOURCE).await?;
    session.client.enter_frame(0).await?;
    session.wait_for(".presentation").await?;
    ensure!(
        session.evaluate("document.querySelector('.banner, .side, .transport') === null").await? == true,
        "a frame should have no banner, sidebar or transport"
    );
    let link = "document.querySelector('.presentation-tools a').href.endsWith('#/lesson/duel/0')";
    ensure!(session.evaluate(link).await? == true, "the new-window link should open the current step");
    Ok(())
}

/// Some learning platforms, including old versions of Moodle, embed pages with `<object>`.
#[tokio::test]
async fn object_element_works_like_an_iframe() -> Result<()> {
    drive_from_host("<object type=text/html width=900 height=600 data=PAGE></object>").await.map(drop)
}

/// Embeds the page with the markup `frame` in a host of another origin, and steps through a lesson from the host.
/// Leaves the lesson at its start.
async fn drive_from_host(frame: &str) -> Result<Session> {
    let page = PageServer::start().await?;
    let folder = tempfile::tempdir()?;
    let course = folder.path().join("course.html");
    fs::write(
        &course,
        HOST_PAGE.replace("FRAME", frame).replace("PAGE", &page.url("/?embed#/lesson/duel/0")),
    )?;
    let session = Session::start().await?;
    // A local file, like a lecturer's slides, has no content security policy.
    session.client.goto(&format!("file://{}", course.display())).await?;
    let wait_for_report = async |condition: &str| {
        session.wait_until(&format!("told.at(-1)?.{condition}")).await.context(condition.to_owned())
    };
    wait_for_report("at === 0").await?;
    for (message, condition) in [
        ("{ do: 'next' }", "at === 1"),
        ("{ do: 'goto', at: 7 }", "address === '#/lesson/duel/7'"),
        ("{ do: 'prev' }", "at === 6"),
        ("{ do: 'last' }", "at === 63"),
        ("{ do: 'first' }", "at === 0"),
        // Only a page of the same origin may press keys.
        ("{ do: 'key', key: 'PageDown' }", "at === 0"),
    ] {
        session.evaluate(&format!("void say({message})")).await?;
        wait_for_report(condition).await.with_context(|| message.to_owned())?;
    }
    session.settle().await?;
    let before = session.evaluate("told.length").await?;
    session.evaluate("void say({ do: 'state' })").await?;
    session.wait_until(&format!("told.length > {before} && told.at(-1).at === 0")).await.context("state")?;
    ensure!(
        session.evaluate(&format!("told.every(one => one.origin === '{}')", page.origin)).await? == true,
        "a message came from an unexpected origin"
    );
    Ok(session)
}

#[tokio::test]
async fn mode_is_selected_by_parameter_name_only() -> Result<()> {
    visit("#/", async |page| {
        for (query, is_presenting) in [
            ("utm_source=embedded_link", false),
            ("utm_campaign=presentation", false),
            ("a=b&present", true),
            ("embed=1", true),
        ] {
            page.open(&page.server.url(&format!("/?{query}#/lesson/duel/1"))).await?;
            page.wait_for(".card").await?;
            assert_eq!(
                page.holds("document.querySelector('.presentation')").await?,
                is_presenting,
                "{query}"
            );
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn dropped_lesson_does_not_leak_to_a_cross_origin_opener() -> Result<()> {
    const OPENER: &str = "<!doctype html><title>A course</title><button>Open</button><script>
        window.told = '';
        addEventListener('message', event => { told += JSON.stringify(event.data); });
        addEventListener('click', () => {
            const page = open('PAGE');
            setInterval(() => page.postMessage({ to: 'paxoscope', do: 'state' }, '*'), 100);
        });
        </script>";
    let (ours, folder) = (PageServer::start().await?, tempfile::tempdir()?);
    fs::write(folder.path().join("index.html"), OPENER.replace("PAGE", &ours.url("/#/lesson/duel/1")))?;
    let theirs = PageServer::serve_with(
        &PathBuf::from(std::env::var("PAXOSCOPE_DIST")?),
        &[("/course", folder.path().into())],
    )
    .await?;
    let session = Session::start().await?;
    session.client.goto(&theirs.url("/course/index.html")).await?;
    let opener = session.client.window().await?;
    session.wait_for("button").await?.click().await?;
    session.wait_until("told.includes('duel/1')").await?;
    let page =
        session.windows().await?.into_iter().find(|window| *window != opener).context("no second window")?;
    session.client.switch_to_window(page).await?;
    drop_file(&session, "tea.md", TEA).await?;
    session.wait_until("location.hash.startsWith('#/own/')").await?;
    session.goto_route("#/lesson/duel/2").await?;
    session.client.switch_to_window(opener).await?;
    session.wait_until("told.includes('duel/2')").await?;
    assert_eq!(session.evaluate("told.includes('#/own') || told.includes('Tea')").await?, false);
    Ok(())
}
