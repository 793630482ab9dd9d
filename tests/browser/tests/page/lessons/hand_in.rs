//! Handing in from a course's site.

use crate::support::PHONE;
use anyhow::{Context, Result, ensure};
use app::exam;
use app::homework::{AnswerKey, HandIn, Student};
use paxoscope::lesson::Syllabus;
use paxoscope_browser::{PageServer, Session};
use paxoscope_site::Site;
use std::path::PathBuf;

const LESSON: &str = "---\ntitle: Tea\nproposers: A wants tea\nacceptors: x y z\n---\n\n## Majorities\n\n```ask\nHow many of three?\n- One\n+ Two\n= That is why.\n```\n";
const RECORD_DOWNLOAD: &str =
    "(URL.createObjectURL = blob => (blob.text().then(text => window.saved = text), '#'),
    HTMLAnchorElement.prototype.click = () => {}, null)";

#[tokio::test]
async fn student_answers_takes_their_own_test_and_hands_in() -> Result<()> {
    let mut course = Syllabus::default();
    (course.personal_test, course.hides_solutions, course.built_in) = (true, true, Some([].into()));
    "Tea time".clone_into(&mut course.title);
    course.order = vec!["tea".to_owned()];
    course.sources.insert("tea".to_owned(), LESSON.to_owned());
    let page =
        std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
    let folder = tempfile::tempdir()?;
    Site::read(&page)?.with_course(&serde_json::to_value(&course)?, [])?.write(folder.path())?;
    let (server, page) = (PageServer::serve(folder.path()).await?, Session::start().await?);
    page.open(&server.url("/#/lesson/tea/0")).await?;
    page.resize(PHONE).await?;
    page.press("2").await?;
    page.wait_until("document.querySelector('.score')?.textContent.includes('1 of 1')").await?;

    page.goto_route("#/learn/test/1").await?;
    page.by_role("textbox", "Full name").await?.send_keys("Zoe <b>").await?;
    page.by_role("textbox", "Student number").await?.send_keys("42").await?;
    page.click("button", "Open my test").await?;
    let right = exam(Student::new("", "42").test_seed().context("a seed")?)[0].correct + 1;
    page.wait_for(&format!(".exam li:first-child label:nth-of-type({right})")).await?.click().await?;
    page.click("button", "Finish the test").await?;
    page.click("button", "Finish anyway").await?;
    page.wait_until("document.querySelector('.exam-result')?.textContent.includes('1 of 13')").await?;
    ensure!(
        page.evaluate("document.querySelectorAll('.exam [data-answer], .exam li > p').length").await? == 0
    );

    page.open(&server.url("/#/hand-in")).await?;
    page.check_light_and_dark("the hand-in page").await?;
    page.evaluate(RECORD_DOWNLOAD).await?;
    page.click("button", "Download the file").await?;
    page.wait_until("window.saved").await?;
    let file = HandIn::parse(page.evaluate("saved").await?.as_str().context("a text")?)?;
    let marks = AnswerKey::new(Some(course)).ok().context("a key")?.mark(&file);
    assert_eq!(file.student, Student::new("Zoe <b>", "42"));
    ensure!(
        marks.lessons[0][0].is_some_and(|mark| mark.first)
            && marks.test.is_some_and(|test| test[..2] == [Some(true), None])
    );
    assert_eq!(page.console_errors().await?, Vec::<String>::new());
    Ok(())
}
