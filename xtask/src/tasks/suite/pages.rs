//! The builds of the page. Each keeps only one core busy for most of its time, so it runs beside the earlier stages of its tier.

use super::{Suite, host};
use crate::page;
use crate::process::Priority;
use anyhow::{Context, Result, ensure};
use paxoscope_site::Site;
use paxoscope_site::build::Profile;
use std::path::PathBuf;
use std::thread;

pub fn start_quick(suite: &mut Suite) {
    let workspace = suite.workspace.clone();
    suite.build = Some(thread::spawn(move || {
        let folder = page::quick_folder(&workspace);
        std::fs::remove_dir_all(&folder).ok();
        let files = page::build(&workspace, Profile::Quick, Priority::Background)?;
        files.without_offline_cache()?.write(&folder)?;
        Ok(folder)
    }));
}

pub fn finish_quick(suite: &mut Suite) -> Result<()> {
    println!("The page is in {}.", wait(suite)?.display());
    Ok(())
}

pub fn start_published(suite: &mut Suite) {
    let workspace = suite.workspace.clone();
    let profile = suite.options.build.profile();
    suite.build = Some(thread::spawn(move || page::build_for_browsers(&workspace, profile)));
}

pub fn finish_published(suite: &mut Suite) -> Result<()> {
    let command = host::tested_command(suite)?;
    let folder = wait(suite)?;
    page::add_articles(command, &folder, &folder, None)?;
    if suite.options.build.quick { Ok(()) } else { check_size(&Site::read(&folder)?) }
}

fn wait(suite: &mut Suite) -> Result<PathBuf> {
    let build = suite.build.take().context("the page's build was not started")?;
    build.join().expect("the build does not panic")
}

fn check_size(page: &Site) -> Result<()> {
    const ALARM_BYTES: usize = 3_400_000;
    let size = page::first_visit_size(page);
    println!("Until a lesson is live, a first visit downloads {size} bytes gzipped.");
    ensure!(size <= ALARM_BYTES, "that exceeds {ALARM_BYTES} bytes");
    Ok(())
}
