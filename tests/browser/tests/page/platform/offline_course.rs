//! What a student with an offline copy gets while the lecturer keeps publishing, and which pictures that copy holds.

use anyhow::{Context, Result};
use paxoscope::lesson::Syllabus;
use paxoscope_browser::{PageServer, Session};
use paxoscope_site::{Site, picture_name};
use std::path::PathBuf;
use std::time::Duration;
use tempfile::TempDir;

use super::offline::wait_for_offline_state;
use crate::support::DESKTOP;

const SHOWS_PICTURE: &str = "document.querySelector('main img')?.naturalWidth === 50";

/// A published course, and a student's browser.
struct Course {
    server: PageServer,
    session: Session,
    folder: TempDir,
}

impl Course {
    /// Publishes the notes `a` and `b`, and opens the home page once.
    async fn visited() -> Result<Self> {
        let folder = TempDir::new()?;
        let server = PageServer::serve(folder.path()).await?;
        let course = Course { server, session: Session::start().await?, folder };
        course.publish(&[("a", "First text"), ("b", "Second text")])?;
        course.session.resize(DESKTOP).await?;
        course.open("").await?;
        wait_for_offline_state(&course.session, "offer").await?;
        Ok(course)
    }

    /// Like [`Course::visited`], with a second visit, which installs the offline copy.
    async fn installed() -> Result<Self> {
        let course = Self::visited().await?;
        course.open("").await?;
        course.wait_until_saved().await?;
        Ok(course)
    }

    /// Replaces the site. Each note is a slug and a text, and gets a picture of its own.
    fn publish(&self, notes: &[(&str, &str)]) -> Result<()> {
        let page =
            std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
        let mut syllabus = Syllabus::default();
        let mut pictures = Vec::new();
        for &(slug, text) in notes {
            let svg =
                format!(r#"<svg xmlns="http://www.w3.org/2000/svg" id="{slug}" width="50" height="50"/>"#);
            let name = picture_name("svg", svg.as_bytes());
            syllabus.order.push(slug.to_owned());
            syllabus.sources.insert(slug.to_owned(), format!("# Note\n\n{text}\n\n![Map]({slug}.svg)\n"));
            syllabus.addresses.insert(format!("{slug}.svg"), name.clone());
            pictures.push((name, svg));
        }
        let pictures = pictures.iter().map(|(name, svg)| (name.as_str(), svg.as_bytes()));
        // The server compares modification times in whole seconds.
        std::thread::sleep(Duration::from_secs(1));
        Site::read(&page)?.with_course(&serde_json::to_value(syllabus)?, pictures)?.write(self.folder.path())
    }

    /// Loads the page anew, as a link from elsewhere does.
    async fn open(&self, route: &str) -> Result<()> {
        self.session.client.goto("about:blank").await?;
        Ok(self.session.client.goto(&self.server.url(&format!("/{route}"))).await?)
    }

    async fn wait_for_text(&self, text: &str) -> Result<()> {
        let shows_text = format!("document.body.innerText.includes('{text}')");
        self.session.wait_until(&format!("document.querySelector('main') && {shows_text}")).await
    }

    async fn wait_until_saved(&self) -> Result<()> {
        wait_for_offline_state(&self.session, "ready").await?;
        self.session.wait_until("navigator.serviceWorker.controller").await
    }

    /// Returns how many pictures and modules have been requested since the last call.
    fn large_downloads(&self) -> usize {
        let is_large = |path: &&String| path.contains("-picture-") || path.contains(".wasm");
        self.server.take_paths().iter().filter(is_large).count()
    }
}

#[tokio::test]
async fn returning_student_gets_new_edited_and_withdrawn_lessons() -> Result<()> {
    let mut course = Course::installed().await?;
    course.publish(&[("a", "Edited text"), ("b", "Second text")])?;
    course.open("#/lesson/a").await?;
    course.wait_for_text("Edited text").await?;
    course.wait_until_saved().await?;

    course.publish(&[("a", "Edited text")])?;
    course.open("#/lesson/b").await?;
    course.wait_for_text("There is no lesson").await?;
    course.wait_until_saved().await?;

    course.publish(&[("a", "Edited text"), ("c", "Third text")])?;
    course.large_downloads();
    course.open("#/lesson/c").await?;
    course.wait_for_text("Third text").await?;
    course.session.wait_until(SHOWS_PICTURE).await?;
    course.wait_until_saved().await?;
    assert_eq!(course.large_downloads(), 1, "only the new lesson's picture");

    course.server.stop().await?;
    for (route, text) in [("#/lesson/c", "Third text"), ("#/lesson/a", "Edited text")] {
        course.open(route).await?;
        course.wait_for_text(text).await?;
        course.session.wait_until(SHOWS_PICTURE).await?;
    }
    Ok(())
}

#[tokio::test]
async fn open_page_follows_a_link_to_a_new_lesson() -> Result<()> {
    for course in [Course::visited().await?, Course::installed().await?] {
        course.wait_for_text("Note").await?;
        course.publish(&[("c", "Third text")])?;
        course.session.evaluate("void (location.hash = '#/lesson/c')").await?;
        course.wait_for_text("Third text").await?;
    }
    Ok(())
}

#[tokio::test]
async fn offline_copy_stands_in_for_a_host_without_the_page() -> Result<()> {
    let course = Course::installed().await?;
    let index = course.folder.path().join("index.html");
    std::fs::remove_file(&index)?;
    course.open("#/lesson/a").await?;
    course.wait_for_text("First text").await?;
    std::fs::write(&index, "<!doctype html><title>Down for maintenance</title>")?;
    course.open("#/lesson/b").await?;
    course.wait_for_text("Second text").await
}

#[tokio::test]
async fn pictures_are_saved_when_viewed_or_on_request() -> Result<()> {
    let mut course = Course::installed().await?;
    let paths = course.server.take_paths();
    assert!(!paths.iter().any(|path| path.contains("-picture-")), "{paths:?}");
    course.open("#/lesson/a").await?;
    course.session.wait_until(SHOWS_PICTURE).await?;
    course.wait_until_saved().await?;
    assert_eq!(course.large_downloads(), 1);

    course.session.press("?").await?;
    course.wait_for_text("Only the pictures that you have viewed").await?;
    course.session.click("button", "Save for offline use, with 1 MB of pictures").await?;
    course.session.wait_until("!document.documentElement.hasAttribute('data-pictures-missing')").await?;
    assert_eq!(course.large_downloads(), 1);
    course.server.stop().await?;
    course.open("#/lesson/b").await?;
    course.session.wait_until(SHOWS_PICTURE).await
}
