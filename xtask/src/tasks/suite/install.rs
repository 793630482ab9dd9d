//! Tests the release archives and `cargo install`, outside the checkout.

use super::Suite;
use super::browser::browser_tests;
use crate::arguments::Release;
use crate::browsers::Browser;
use crate::process::{executable, run};
use crate::{page, release};
use anyhow::Result;
use std::fs::File;

pub fn check(suite: &mut Suite) -> Result<()> {
    let workspace = suite.workspace;
    let scratch = tempfile::tempdir()?;
    let scratch = scratch.path();
    release::run(workspace, &Release { page: Some(page::browsers_folder(workspace)) })?;
    for (archive, folder) in [(release::page_archive(), "page"), (release::command_archive(), "command")] {
        zip::ZipArchive::new(File::open(release::folder(workspace).join(archive))?)?
            .extract(scratch.join(folder))?;
    }
    println!("Installing the last commit with cargo install --git");
    let repository = format!("file://{}", workspace.root.display());
    let mut install = workspace.cargo(&["install", "--locked", "--git", &repository, "paxoscope-cli"]);
    run(install.current_dir(scratch).arg("--root").arg(scratch).arg("--target-dir").arg(&workspace.target))?;
    for folder in ["command/paxoscope", "bin"] {
        let mut tests = browser_tests(suite, Browser::Chromium, &["--test=installed"])?;
        tests.env("PAXOSCOPE_COMMAND", scratch.join(folder).join(executable("paxoscope")));
        suite.count(tests.env("PAXOSCOPE_DIST", scratch.join("page/paxoscope")).arg("--ignored"))?;
    }
    Ok(())
}
