//! The page in a frame of another.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use paxoscope_browser::{Browser, PageServer, Session};

use crate::author::TEA;
use crate::share::drop_file;
use crate::support::visit;

/// The page in a frame of a deck of slides, as `examples/reveal` shows it.
#[tokio::test]
async fn fragments_of_slides_drive_the_page_in_a_frame() -> Result<()> {
    drive_deck("/deck/deck.html").await
}

#[tokio::test]
async fn lazy_frame_follows_the_fragment_indices() -> Result<()> {
    drive_deck("/cases/reveal-lazy.html").await
}

async fn drive_deck(path: &str) -> Result<()> {
    let folder =
        |name: &str| std::env::var_os(name).map(PathBuf::from).context("run with `cargo xtask test`");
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
    let is_at = async |step: &str| {
        session
            .wait_until(&format!(
                "{frame}.querySelector('.hall-dots .visually-hidden')?.textContent.startsWith('{step} / ')"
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
        is_at(step).await?;
    }
    // Leaving the slide unloads a lazy frame.
    session.press("ArrowRight").await?;
    session.press("ArrowLeft").await?;
    is_at("18").await.context("after returning to the slide")?;
    session
        .evaluate("void addEventListener('focus', () => { window.hasKeys = true; }, { once: true })")
        .await?;
    session.client.enter_frame(0).await?;
    session.wait_for(".hall").await?.click().await?;
    session.client.enter_parent_frame().await?;
    if session.browser == Browser::Firefox {
        // It tells nobody of that.
        tokio::time::sleep(std::time::Duration::from_millis(500)).await;
    } else {
        session
            .wait_until("window.hasKeys")
            .await
            .context("after a click into the frame the slides take the keys back")?;
    }
    session.press("ArrowLeft").await?;
    is_at("14").await.context("after a click into the frame")?;
    ensure!(
        session.evaluate("localStorage.getItem('paxoscope.progress.1')").await?.is_null(),
        "what is done in a frame is not kept"
    );
    ensure!(
        session.evaluate(&format!("{frame}.querySelector('.banner, .side, .transport') === null")).await?
            == true,
        "a frame has no chrome"
    );
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    Ok(())
}

/// A page that notes all that the frame in it tells.
const AROUND: &str = "<!doctype html><title>A course</title>FRAME
    <script>
        window.told = [];
        addEventListener('message', event => told.push({ ...event.data, origin: event.origin }));
        window.say = message => frames[0].postMessage({ to: 'paxoscope', ...message }, '*');
    </script>";

/// What Moodle writes for a resource that is embedded (`resourcelib_embed_general` in its `lib/resourcelib.php`).
const RESOURCE: &str = "<div class='resourcecontent resourcegeneral'>
        <iframe id='resourceobject' src='PAGE' title='The duel' width=900 height=600>
            Click on <a href='PAGE'>PAGE</a> to open the resource.
        </iframe>
    </div>";

#[tokio::test]
async fn page_of_another_origin_drives_the_frame_and_is_told_of_every_step() -> Result<()> {
    let session = driven(RESOURCE).await?;
    session.client.enter_frame(0).await?;
    session.wait_for(".hall").await?;
    ensure!(
        session.evaluate("document.querySelector('.banner, .side, .transport') === null").await? == true,
        "chrome"
    );
    let link = "document.querySelector('.hall-tools a').href.endsWith('#/lesson/duel/0')";
    ensure!(session.evaluate(link).await? == true, "the link to a window of its own leads to this very step");
    Ok(())
}

/// As some learning platforms write it, and old versions of Moodle.
#[tokio::test]
async fn an_object_is_as_good_as_a_frame() -> Result<()> {
    driven("<object type=text/html width=900 height=600 data=PAGE></object>").await.map(drop)
}

/// Has a page of another origin step through a lesson in such a frame, and leaves it open at the lesson's start.
async fn driven(frame: &str) -> Result<Session> {
    let page = PageServer::start().await?;
    let folder = tempfile::tempdir()?;
    let course = folder.path().join("course.html");
    fs::write(&course, AROUND.replace("FRAME", frame).replace("PAGE", &page.url("/?embed#/lesson/duel/0")))?;
    let session = Session::start().await?;
    // Slides on a lecturer's own disk: no server's policy applies to them.
    session.client.goto(&format!("file://{}", course.display())).await?;
    let is_told =
        async |what: &str| session.wait_until(&format!("told.at(-1)?.{what}")).await.context(what.to_owned());
    is_told("at === 0").await?;
    for (message, what) in [
        ("{ do: 'next' }", "at === 1"),
        ("{ do: 'goto', at: 7 }", "address === '#/lesson/duel/7'"),
        ("{ do: 'prev' }", "at === 6"),
        ("{ do: 'last' }", "at === 63"),
        ("{ do: 'first' }", "at === 0"),
        // Only a page of the same origin may press keys.
        ("{ do: 'key', key: 'PageDown' }", "at === 0"),
    ] {
        session.evaluate(&format!("void say({message})")).await?;
        is_told(what).await.with_context(|| message.to_owned())?;
    }
    session.settle().await?;
    let before = session.evaluate("told.length").await?;
    session.evaluate("void say({ do: 'state' })").await?;
    session.wait_until(&format!("told.length > {before} && told.at(-1).at === 0")).await.context("state")?;
    ensure!(
        session.evaluate(&format!("told.every(one => one.origin === '{}')", page.origin)).await? == true,
        "who told"
    );
    Ok(session)
}

#[tokio::test]
async fn only_a_parameters_name_selects_a_mode() -> Result<()> {
    visit("#/", async |page| {
        for (query, is_presenting) in [
            ("utm_source=embedded_link", false),
            ("utm_campaign=presentation", false),
            ("a=b&present", true),
            ("embed=1", true),
        ] {
            page.open(&page.server.url(&format!("/?{query}#/lesson/duel/1"))).await?;
            page.wait_for(".card").await?;
            assert_eq!(page.holds("document.querySelector('.hall')").await?, is_presenting, "{query}");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn opener_of_another_origin_hears_nothing_of_a_dropped_lesson() -> Result<()> {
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
        session.client.windows().await?.into_iter().find(|it| *it != opener).context("no second window")?;
    session.client.switch_to_window(page).await?;
    drop_file(&session, "tea.md", TEA).await?;
    session.wait_until("location.hash.startsWith('#/own/')").await?;
    session.goto_route("#/lesson/duel/2").await?;
    session.client.switch_to_window(opener).await?;
    session.wait_until("told.includes('duel/2')").await?;
    assert_eq!(session.evaluate("told.includes('#/own') || told.includes('Tea')").await?, false);
    Ok(())
}
