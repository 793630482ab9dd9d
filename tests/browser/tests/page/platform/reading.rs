//! The reading edition, and what the page shows until its module has loaded.

use anyhow::{Context, Result};
use app::article::Edition;
use paxoscope::lesson::Syllabus;
use paxoscope_browser::{PageServer, Session};
use paxoscope_site::Site;
use std::fs;
use std::path::PathBuf;
use tempfile::TempDir;

use crate::support::{DESKTOP, PHONE};

/// A site with two notes, whose module starts only when the test calls `release()` in the page.
struct HeldSite {
    server: PageServer,
    session: Session,
    module: PathBuf,
    folder: TempDir,
}

impl HeldSite {
    async fn start() -> Result<Self> {
        let page =
            std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
        let (mut course, text) = (Syllabus::default(), "Text.\n\n".repeat(40));
        (course.title, course.order) =
            ("Systems".to_owned(), ["note", "duel", "quiz"].map(str::to_owned).into());
        let note = format!(
            "# Note\n\n[Down](#/lesson/note/1?at=deep)\n\n<details>$n > m$</details>\n\n## Course\n\n{text}## B\n\n{text}### Deep\n\n{text}"
        );
        course.sources.insert("note".to_owned(), note);
        let quiz = "# Quiz\n\n## A\n\n```ask\nWhich?\n+ this\n- that\n= Because.\n```\n\n## Empty\n";
        course.sources.insert("quiz".to_owned(), quiz.to_owned());
        let mut edition = Edition::new(Some(course.clone()));
        edition.slugs = vec!["note", "duel", "pmmc-store"];
        let files = edition.articles("note")?.into_iter().chain(edition.articles("duel")?);
        let site = Site::read(&page)?.with_course(&serde_json::to_value(course)?, [])?;
        let site = site
            .with_articles(&edition.home(), files.map(|it| (it.path, it.html)))?
            .without_offline_cache()?;
        let folder = TempDir::new()?;
        site.write(folder.path())?;
        let file = |extension: &str| {
            let is_of_page =
                |name: &str| name.starts_with("paxoscope-") && site.worker_files().all(|it| it != name);
            let found = site.files().find(|(name, _)| is_of_page(name) && name.ends_with(extension));
            found.map(|(name, _)| folder.path().join(name)).context("the page lacks a file")
        };
        let (bindings, module) = (file(".js")?, file(".wasm")?);
        fs::write(
            &bindings,
            format!(
                "await new Promise((resolve) => self.release = resolve);\n{}",
                fs::read_to_string(&bindings)?
            ),
        )?;
        let (server, session) = (PageServer::serve(folder.path()).await?, Session::start().await?);
        session.resize(DESKTOP).await?;
        Ok(HeldSite { server, session, module, folder })
    }

    /// Opens an address and waits for an element of the placeholder.
    async fn open(&self, address: &str, selector: &str) -> Result<()> {
        self.session.client.goto("about:blank").await?;
        self.session.client.goto(&self.server.url(address)).await?;
        self.session.wait_for(&format!("[data-chosen] > {selector}")).await.map(drop)
    }

    async fn release(&self, selector: &str) -> Result<()> {
        self.session.wait_until("window.release && (release(), true)").await?;
        self.session.wait_for(selector).await.map(drop)
    }

    async fn wait_until_at_top(&self, selector: &str) -> Result<()> {
        self.session
            .wait_until(&format!(
                "Math.abs(document.querySelector('{selector}')?.getBoundingClientRect().top - 16) < 3"
            ))
            .await
    }
}

#[tokio::test]
async fn lesson_goes_live_at_the_part_that_is_being_read() -> Result<()> {
    let site = HeldSite::start().await?;
    let session = &site.session;
    site.open("/#/lesson/duel/9", ".article").await?;
    session.wait_until("scrollY > 0").await?;
    session.evaluate("void (scrollBy(0, 5), dispatchEvent(new Event('scroll')))").await?;
    site.release(".card").await?;
    assert_eq!(session.evaluate("location.hash").await?, "#/lesson/duel/9");

    site.open("/", ".contents").await?;
    session.wait_for(".contents a[href*=duel]").await?.click().await?;
    let stop =
        session.wait_for("section:nth-of-type(5)").await?.attr("data-stop").await?.context("no stop")?;
    session.evaluate("void document.querySelector('section:nth-of-type(5)').scrollIntoView()").await?;
    session.wait_until(&format!("location.hash === '#/lesson/duel/{stop}'")).await?;
    site.release(".card").await?;
    session
        .wait_until(&format!("document.querySelector('.transport input[type=range]')?.value === '{stop}'"))
        .await?;
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    Ok(())
}

/// A browser restores the scroll position when the `load` event fires. On a slow network, the article is shown by then.
#[tokio::test]
async fn reload_keeps_the_step_when_the_article_arrives_before_the_load_event() -> Result<()> {
    // A frame whose document is open delays the event.
    const DELAY_LOAD: &str = "
        const unfinished = document.documentElement.appendChild(document.createElement('iframe')).contentDocument.open();
        unfinished.write('…');
        addEventListener('scroll', () => unfinished.close(), { once: true });";
    let site = HeldSite::start().await?;
    let session = &site.session;
    site.open("/#/lesson/duel/9", ".article").await?;
    site.release(".card").await?;
    session.wait_until("scrollY === 0").await?;

    let script = site.folder.path().join("start.js");
    fs::write(&script, [DELAY_LOAD, &fs::read_to_string(&script)?].concat())?;
    session.evaluate("fetch('start.js', { cache: 'reload' }).then((response) => response.text())").await?;
    session.reload_document().await?;
    session.wait_for("[data-chosen] > .article").await?;
    session.settle().await?;
    site.release(".card").await?;
    assert_eq!(session.evaluate("location.hash").await?, "#/lesson/duel/9");
    Ok(())
}

#[tokio::test]
async fn note_keeps_its_place_and_its_open_fold() -> Result<()> {
    let site = HeldSite::start().await?;
    let session = &site.session;
    site.open("/#/lesson/note", ".article").await?;
    session.grant_storage().await?;
    session.wait_for("summary").await?.click().await?;
    session.evaluate("void document.querySelector('#deep').scrollIntoView()").await?;
    session.wait_until("location.hash === '#/lesson/note/1'").await?;
    site.release("main details[open] math").await?;
    site.wait_until_at_top("main #deep").await?;
    for _ in 0..2 {
        session.evaluate("void (scrollTo(0, 0), document.querySelector('.article p a').click())").await?;
        site.wait_until_at_top("main #deep").await?;
    }
    session.press("Home").await?;
    session.wait_until("scrollY === 0").await
}

#[tokio::test]
async fn storage_warning_does_not_cover_a_linked_heading_in_chromium() -> Result<()> {
    const SAFARI: &str = "void Object.defineProperty(navigator, 'userAgent', { value: 'AppleWebKit/605' })";
    const IS_CLEAR: &str = "document.querySelector('main #deep').getBoundingClientRect().top
        >= document.querySelector('.expiry-warning').getBoundingClientRect().bottom";
    let site = HeldSite::start().await?;
    let session = &site.session;
    site.open("/#/lesson/note/1", ".article").await?;
    session.evaluate(SAFARI).await?;
    site.release(".expiry-warning").await?;
    for viewport in [DESKTOP, PHONE] {
        session.resize(viewport).await?;
        session.evaluate("void document.querySelector('main #deep').scrollIntoView()").await?;
        session.wait_until(IS_CLEAR).await?;
    }
    Ok(())
}

#[tokio::test]
async fn home_page_goes_live_at_the_deck_that_is_in_view() -> Result<()> {
    let site = HeldSite::start().await?;
    let session = &site.session;
    site.open("/", ".contents").await?;
    // In a taller window, the live page fits without scrolling.
    session.set_viewport(paxoscope_browser::Viewport { width: 1000, height: 400 }).await?;
    // The list of this site is too short to scroll.
    session.evaluate("void (document.querySelector('.contents').style.paddingBottom = '200vh')").await?;
    let scroll = "new Promise((done) => (addEventListener('scroll', () => done(null)), document.querySelector('.contents section:nth-last-child(2)').scrollIntoView()))";
    session.evaluate(scroll).await?;
    site.release("main .tile").await?;
    session.wait_until("document.querySelector('main').scrollTop > 0").await
}

#[tokio::test]
async fn language_is_the_same_before_and_after_going_live() -> Result<()> {
    let site = HeldSite::start().await?;
    for (address, language) in [("/?lang=de#/lesson/duel", "en"), ("/#/lesson/duel?lang=de", "de")] {
        site.open(address, &format!(".article[lang={language}]")).await?;
        site.release(&format!("html[lang={language}] .card")).await?;
    }
    Ok(())
}

#[tokio::test]
async fn note_with_a_question_shows_no_cluster() -> Result<()> {
    let site = HeldSite::start().await?;
    for (address, selector) in [
        ("/#/lesson/quiz", ".without-stage .quiz"),
        ("/#/lesson/quiz?present", ".presentation .quiz"),
        ("/#/lesson/quiz/1?present", ".presentation-band"),
    ] {
        site.open(address, "h1").await?;
        site.release(selector).await?;
        let cluster =
            site.session.evaluate("document.querySelectorAll('.card, .chips > *, .badge').length").await?;
        assert_eq!(cluster, 0, "{address}");
    }
    Ok(())
}

#[tokio::test]
async fn embedded_and_presenting_pages_show_only_the_title() -> Result<()> {
    let site = HeldSite::start().await?;
    for address in ["/?embed#/lesson/note/1", "/#/lesson/note/1?present"] {
        site.open(address, "h1").await?;
        let text = site.session.evaluate("document.body.innerText.trim().split(/\\n+/)").await?;
        assert_eq!(text, serde_json::json!(["Loading the interactive version…", "Note"]));
    }
    Ok(())
}

#[tokio::test]
async fn failed_load_keeps_the_article_and_offers_a_retry() -> Result<()> {
    let site = HeldSite::start().await?;
    let moved = site.module.with_extension("moved");
    fs::rename(&site.module, &moved)?;
    site.open("/#/lesson/duel/3?lang=de", ".article[lang=de]").await?;
    site.release(".loading[data-failed]").await?;
    assert!(site.session.wait_for(".loading p").await?.text().await?.contains("nicht geladen"));
    fs::rename(moved, &site.module)?;
    site.session.wait_for(".loading button").await?.click().await?;
    site.session.wait_for(".loading progress").await?;
    site.release(".card").await
}

#[tokio::test]
async fn articles_and_the_loading_page_have_no_accessibility_fault() -> Result<()> {
    let site = HeldSite::start().await?;
    for (address, selector) in [("/", ".contents"), ("/#/lesson/note", ".article")] {
        site.open(address, selector).await?;
        site.session.check_accessibility(address).await?;
    }
    site.release("main .article").await?;
    site.session.check_accessibility("a note").await?;
    site.session.open(&site.server.url("/read/duel.html")).await?;
    assert_eq!(site.session.console_errors().await?, Vec::<String>::new());
    site.session.check_accessibility("an article").await
}
