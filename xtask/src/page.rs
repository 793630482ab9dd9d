//! Builds the page and takes screenshots of it.

use crate::arguments::{Dist, Shots};
use crate::browsers::Browser;
use crate::process::run;
use crate::tools;
use crate::workspace::Workspace;
use anyhow::{Result, bail};
use paxoscope_site::Site;
use paxoscope_site::build::{self, Profile};
use std::path::{Path, PathBuf};

/// `cargo xtask dist`.
pub fn dist(workspace: &Workspace, options: &Dist) -> Result<()> {
    let folder = options.page.clone().unwrap_or_else(|| workspace.root.join("dist"));
    if options.page.is_none() {
        build(workspace, options.build.profile())?.write(&folder)?;
    }
    let site = Site::read(&given_or_built(workspace, Some(&folder))?)?;
    if options.single_file {
        site.write_single_file(&folder)?;
    }
    println!("The page is in {} ({} KB gzipped).", folder.display(), site.gzipped_size() / 1000);
    Ok(())
}

pub fn build(workspace: &Workspace, profile: Profile) -> Result<Site> {
    tools::wasm_target(workspace)?;
    build::build(&workspace.root, &workspace.target, profile)
}

/// Builds the page for tests, screenshots and benchmarks, and returns its folder.
pub fn build_for_browsers(workspace: &Workspace, profile: Profile) -> Result<PathBuf> {
    let (site, folder) = (build(workspace, profile)?, browsers_folder(workspace));
    std::fs::remove_dir_all(&folder).ok();
    site.write(&folder)?;
    site.write_single_file(&folder)?;
    Ok(folder)
}

/// The output folder of [`build_for_browsers`].
pub fn browsers_folder(workspace: &Workspace) -> PathBuf {
    workspace.target.join("page")
}

/// `cargo xtask shots`.
pub fn shots(workspace: &Workspace, options: &Shots) -> Result<()> {
    let page = given_or_built(workspace, options.page.as_deref())?;
    let browsers = Browser::Chromium.environment(workspace)?;
    let out = std::path::absolute(&options.out)?;
    let mut command = workspace.cargo(&["run", "-p", "paxoscope-browser", "--bin", "shots", "--"]);
    run(command
        .arg(out)
        .args(&options.screens)
        .args(&options.more_screens)
        .envs(browsers)
        .env("PAXOSCOPE_DIST", page))
}

/// Returns the given page folder, or else builds the page and returns its folder.
pub fn given_or_built(workspace: &Workspace, given: Option<&Path>) -> Result<PathBuf> {
    match given {
        None => build_for_browsers(workspace, Profile::Web),
        Some(folder) if folder.join("index.html").is_file() => Ok(std::path::absolute(folder)?),
        Some(folder) => bail!("{} contains no index.html", folder.display()),
    }
}
