//! The sites that `paxoscope dist --course` writes, side by side on one host.

use anyhow::{Context, Result, ensure};
use paxoscope::lesson::Syllabus;
use paxoscope_browser::{PageServer, Session};
use paxoscope_site::{Site, picture_name};
use std::path::PathBuf;
use tempfile::TempDir;

use super::offline::wait_for_offline_state;
use crate::lessons::author::TEA;
use crate::support::DESKTOP;

const PICTURE: &[u8] = include_bytes!("../../../../../static/icons/192.png");
const SHOWS_PICTURE: &str =
    "document.querySelector('.presentation-figure img[alt=Logo]')?.naturalWidth === 192";

fn site(title: &str) -> Result<TempDir> {
    let page =
        std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
    let (mut syllabus, name) = (Syllabus::default(), picture_name("png", PICTURE));
    title.clone_into(&mut syllabus.title);
    syllabus.order = vec!["week1".to_owned()];
    syllabus.sources.insert("week1".to_owned(), TEA.replace("```run", "![Logo](logo.png)\n\n```run"));
    syllabus.addresses.insert("logo.png".to_owned(), name.clone());
    let site = Site::read(&page)?.with_course(&serde_json::to_value(syllabus)?, [(&*name, PICTURE)])?;
    let folder = TempDir::new()?;
    site.write(folder.path())?;
    site.write_single_file(folder.path())?;
    Ok(folder)
}

async fn wait_for_reading(session: &Session, title: &str, reading: &str) -> Result<()> {
    let heading =
        format!("document.querySelector('h1')?.textContent === '{title}' && document.title === '{title}'");
    session
        .wait_until(&format!(
            "{heading} && document.querySelector('.syllabus li').dataset.reading === '{reading}'"
        ))
        .await
}

#[tokio::test]
async fn two_sites_keep_their_own_progress_and_offline_copy() -> Result<()> {
    let (a, b) = (site("A <b>")?, site("B")?);
    let paths = [("/a/", a.path().to_owned()), ("/b/", b.path().to_owned())];
    let (mut server, session) = (PageServer::serve_with(a.path(), &paths).await?, Session::start().await?);
    session.resize(DESKTOP).await?;
    session.open(&server.url("/a/#/lesson/week1/2")).await?;
    for (path, title, reading) in [("/b/", "B", "new"), ("/a/", "A <b>", "done")] {
        session.open(&server.url(path)).await?;
        wait_for_reading(&session, title, reading).await?;
        wait_for_offline_state(&session, "ready").await?;
    }
    session.check_accessibility("the course's home page").await?;
    session.open(&server.url("/b/#/lesson/week1/0")).await?;
    session.wait_until(SHOWS_PICTURE).await?;
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    server.stop().await?;
    session.open(&server.url("/b/")).await?;
    session.wait_until("document.title === 'B'").await?;
    session.goto_route("#/lesson/week1/0").await?;
    session.reload().await?;
    session.wait_until(SHOWS_PICTURE).await
}

#[tokio::test]
async fn single_file_shows_the_course_with_its_pictures() -> Result<()> {
    let (folder, session) = (site("Alone")?, Session::start().await?);
    let file = TempDir::new()?;
    std::fs::copy(folder.path().join("paxoscope.html"), file.path().join("course.html"))?;
    session.open(&format!("file://{}/course.html#/lesson/week1/0?present", file.path().display())).await?;
    session.wait_until(SHOWS_PICTURE).await?;
    ensure!(session.client.title().await? == "Tea · Alone");
    session.press("ArrowRight").await?;
    session.wait_until("document.querySelector('.card') && !document.querySelector('img')").await
}
