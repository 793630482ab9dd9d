//! Builds the page and takes pictures of it.

use crate::arguments::{Animation, Dist, Shots};
use crate::browsers::Browser;
use crate::compile;
use crate::process::{Priority, run};
use crate::workspace::Workspace;
use anyhow::{Result, bail};
use paxoscope_site::build::{Profile, Program, assemble};
use paxoscope_site::{LICENSES, Site};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// `cargo xtask dist`.
pub fn dist(workspace: &Workspace, options: &Dist) -> Result<()> {
    let folder = options.page.clone().unwrap_or_else(|| workspace.root.join("dist"));
    if options.page.is_none() {
        let page = tempfile::tempdir()?;
        build(workspace, options.build.profile(), Priority::Foreground)?.write(page.path())?;
        add_articles(workspace.cli("dev"), page.path(), &folder, options.url.as_deref())?;
    }
    let site = Site::read(&given_or_built(workspace, Some(&folder))?)?;
    if options.single_file {
        site.write_single_file(&folder)?;
    }
    println!("The page is in {} ({} KB gzipped).", folder.display(), site.gzipped_size() / 1000);
    Ok(())
}

pub fn build(workspace: &Workspace, profile: Profile, priority: Priority) -> Result<Site> {
    assemble(&workspace.root, &compile::modules(workspace, profile, &Program::BOTH, priority)?, profile)
}

/// The gzipped size of what a first visit to an English lesson downloads until it is live, at most.
pub fn first_visit_size(page: &Site) -> usize {
    /// The starts of the names of the files that only the editor, the speaker's window, a lecture or an installation needs.
    const ON_DEMAND: [&str; 9] = [
        "editor",
        "lesson-syntax",
        "rhai-syntax",
        "codemirror",
        "speaker",
        "lectures/",
        "offline",
        "questions/",
        LICENSES,
    ];
    let size_of = |is_meant: &dyn Fn(&str) -> bool| {
        page.files().filter(|(name, _)| is_meant(name)).collect::<Site>().gzipped_size()
    };
    let packs = page.packs();
    let is_later = |name: &str| {
        let is_on_demand = ON_DEMAND.iter().any(|start| name.starts_with(start));
        is_on_demand || packs.contains_key(name) || page.worker_files().any(|file| file == name)
    };
    let lesson_packs =
        packs.iter().filter(|(_, paths)| paths[0].as_str().is_some_and(|it| it.starts_with("lessons/")));
    let largest_pack = lesson_packs.map(|(pack, _)| size_of(&|name| name == pack)).max();
    size_of(&|name| !is_later(name)) + largest_pack.unwrap_or_default()
}

/// Builds the page for tests, screenshots and benchmarks, and returns its folder.
pub fn build_for_browsers(workspace: &Workspace, profile: Profile) -> Result<PathBuf> {
    let site = build(workspace, profile, Priority::Foreground)?;
    let folder = browsers_folder(workspace);
    std::fs::remove_dir_all(&folder).ok();
    site.write(&folder)?;
    site.write_single_file(&folder)?;
    Ok(folder)
}

/// Writes a page with its reading edition to `out`. That takes the `paxoscope` command, which can play lessons.
pub fn add_articles(mut paxoscope: Command, page: &Path, out: &Path, url: Option<&str>) -> Result<()> {
    paxoscope.arg("dist").arg(out).arg("--page").arg(page).args(url.map(|url| format!("--url={url}")));
    run(paxoscope.stdout(Stdio::null()))
}

/// The output folder of [`build_for_browsers`].
pub fn browsers_folder(workspace: &Workspace) -> PathBuf {
    workspace.target.join("page")
}

/// The folder in which the tests keep the page that `cargo xtask serve` starts with.
pub fn quick_folder(workspace: &Workspace) -> PathBuf {
    workspace.target.join("quick-page")
}

/// `cargo xtask shots`.
pub fn shots(workspace: &Workspace, options: &Shots) -> Result<()> {
    let mut command = camera(workspace, "shots", options.page.as_deref(), &options.out)?;
    run(command.args(&options.screens).args(&options.more_screens))
}

/// `cargo xtask animation`.
pub fn animation(workspace: &Workspace, options: &Animation) -> Result<()> {
    run(&mut camera(workspace, "animation", options.page.as_deref(), &options.out)?)
}

/// Returns the command for a program that opens the page in Chromium and writes pictures to `out`.
fn camera(workspace: &Workspace, program: &str, page: Option<&Path>, out: &Path) -> Result<Command> {
    let page = given_or_built(workspace, page)?;
    let mut command = workspace.cargo(&["run", "-p", "paxoscope-browser-tools", "--bin", program, "--"]);
    command
        .arg(std::path::absolute(out)?)
        .envs(Browser::Chromium.environment(workspace)?)
        .env("PAXOSCOPE_DIST", page);
    Ok(command)
}

/// Returns the given page folder, or else builds the page and returns its folder.
pub fn given_or_built(workspace: &Workspace, given: Option<&Path>) -> Result<PathBuf> {
    match given {
        None => {
            let folder = build_for_browsers(workspace, Profile::Web)?;
            add_articles(workspace.cli("dev"), &folder, &folder, None)?;
            Ok(folder)
        }
        Some(folder) if folder.join("index.html").is_file() => Ok(std::path::absolute(folder)?),
        Some(folder) => bail!("{} contains no index.html", folder.display()),
    }
}
