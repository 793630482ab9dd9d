//! The installed command, run in an empty folder. `cargo xtask test --full` sets `PAXOSCOPE_COMMAND`.

use anyhow::{Context, Result, ensure};
use paxoscope_browser::{PageServer, SUB_PATH, Session};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

async fn step_the_duel(url: &str) -> Result<()> {
    let session = Session::start().await?;
    session.open(&format!("{url}#/lesson/duel/2")).await?;
    session.press("ArrowRight").await?;
    session.wait_until("location.hash === '#/lesson/duel/3' && document.querySelector('.card')").await?;
    let errors = session.console_errors().await?;
    ensure!(errors.is_empty(), "{errors:?}");
    Ok(())
}

#[tokio::test]
#[ignore = "needs an installed command"]
async fn every_command_works_in_any_folder() -> Result<()> {
    let (program, folder) = (std::env::var("PAXOSCOPE_COMMAND")?, tempfile::tempdir()?);
    let command = |line: &str| {
        let mut command = Command::new(&program);
        command.current_dir(&folder).args(line.split(' '));
        command
    };
    for line in ["lessons", "export lesson:duel --svg duel.svg", "explore spec", "dist --single-file"] {
        let output = command(line).output()?;
        ensure!(output.status.success(), "{line}: {output:?}");
    }
    let dist = folder.path().join("dist");
    step_the_duel(&PageServer::serve(&dist).await?.url("/")).await?;
    step_the_duel(&format!("file://{}/paxoscope.html", dist.display())).await?;

    let mut server = command("serve --port 0 --no-open").stdout(Stdio::piped()).spawn()?;
    let mut line = String::new();
    BufReader::new(server.stdout.as_mut().context("stdout is not piped")?).read_line(&mut line)?;
    let result =
        step_the_duel(line.split(' ').find(|word| word.starts_with("http")).unwrap_or_default()).await;
    server.kill()?;
    server.wait()?;
    result
}

#[tokio::test]
#[ignore = "needs an unpacked release"]
async fn unpacked_page_works() -> Result<()> {
    step_the_duel(&PageServer::start().await?.url("/")).await
}

#[tokio::test]
#[ignore = "needs an installed command"]
async fn new_course_is_published_and_previewed() -> Result<()> {
    let (program, folder) = (std::env::var("PAXOSCOPE_COMMAND")?, tempfile::tempdir()?);
    let command = |line: &str| {
        let mut command = Command::new(&program);
        command.current_dir(&folder).args(line.split(' '));
        command
    };
    for line in ["new course", "lessons course", "dist site --single-file", "dist site --course course"] {
        let output = command(line).output()?;
        ensure!(output.status.success(), "{line}: {output:?}");
    }
    let single_file = std::fs::read_to_string(folder.path().join("site/paxoscope.html"))?;
    ensure!(single_file.contains("<title>course</title>"), "the single file is stale");
    let (mut host, session) =
        (PageServer::serve(&folder.path().join("site")).await?, Session::start().await?);
    session.open(&host.url(SUB_PATH)).await?;
    session.evaluate("document.querySelector('[data-do=take]').click()").await?;
    session.wait_until("document.documentElement.dataset.offline === 'ready'").await?;
    host.stop().await?;
    session.open(&host.url(&format!("{SUB_PATH}index.html#/lesson/welcome/1"))).await?;
    session.wait_until("document.querySelector('.story h2')?.textContent === 'Tea is chosen'").await?;

    let mut server = command("serve --course course --port 0 --no-open").stdout(Stdio::piped()).spawn()?;
    let mut line = String::new();
    BufReader::new(server.stdout.as_mut().context("stdout is not piped")?).read_line(&mut line)?;
    let url = line.split(' ').find(|word| word.starts_with("http")).unwrap_or_default();
    let result = edit_while_previewing(&session, url, &folder.path().join("course/welcome.md")).await;
    server.kill()?;
    server.wait()?;
    result
}

async fn edit_while_previewing(session: &Session, url: &str, lesson: &Path) -> Result<()> {
    const IS_EDITED: &str =
        "document.querySelector('.story h2')?.textContent === 'Edited' && location.hash.endsWith('/3')";
    session.open(&format!("{url}#/lesson/welcome/3")).await?;
    let edited = std::fs::read_to_string(lesson)?.replace("## Tea is chosen", "## Edited");
    std::fs::write(lesson, &edited)?;
    session.wait_until(IS_EDITED).await?;
    std::fs::write(lesson, edited.replace("A prepares", "A prepars"))?;
    session
        .wait_until(&format!(
            "document.querySelector('.diagnostics')?.textContent.includes('A prepars') && {IS_EDITED}"
        ))
        .await
}
