//! The installed command, run in an empty folder. `cargo xtask test --full` sets `PAXOSCOPE_COMMAND`.

use anyhow::{Context, Result, ensure};
use paxoscope_browser::{PageServer, Session};
use std::io::{BufRead, BufReader};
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
