//! Finding the tools the page is tested with, and installing those that are missing.
//!
//! A tool on PATH counts if it is of the pinned version; otherwise it is installed into the cache, in a folder named
//! after its version, so that two checkouts with different pins live side by side.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};
use paxoscope_site::build::{TARGET, has_target};

use crate::process::{executable, on_path, output, run};
use crate::versions;
use crate::workspace::Workspace;
use crate::{apt, conda};

/// A program that is built from source, by cargo, if no prebuilt binary is available.
struct CargoTool<'a> {
    package: &'a str,
    program: &'a str,
    version: &'a str,
    /// The estimated build time shown to the user.
    duration: &'a str,
}

/// A program that npm installs.
pub struct NpmPackage {
    name: &'static str,
    version: &'static str,
    /// The file we are after, inside the package.
    file: &'static str,
}

/// The accessibility checker, as a script for the page.
pub const AXE: NpmPackage = NpmPackage { name: "axe-core", version: versions::AXE, file: "axe.min.js" };
/// The slide framework of the example deck, as a browser module.
pub const REVEAL: NpmPackage =
    NpmPackage { name: "reveal.js", version: versions::REVEAL, file: "dist/reveal.mjs" };
/// The sequence diagram parser, as a module for Node.
pub const MERMAID: NpmPackage =
    NpmPackage { name: "mermaid", version: versions::MERMAID, file: "dist/mermaid.core.mjs" };

/// Adds the compilation target of the page, if it is missing.
pub fn wasm_target(workspace: &Workspace) -> Result<()> {
    if has_target(&workspace.root)? {
        return Ok(());
    }
    if on_path("rustup").is_none() {
        bail!(
            "the {TARGET} target is missing and adding it requires rustup; get rustup from https://rustup.rs"
        );
    }
    println!("Adding the {TARGET} target to Rust…");
    run(Command::new("rustup").args(["target", "add", TARGET]).current_dir(&workspace.root))
}

/// Build settings that favour compile time. Each tool runs for only seconds, which never repays the minutes that
/// an optimised build takes.
const SOON: [(&str, &str); 4] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "1"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "false"),
];

/// geckodriver, in the pinned version.
pub fn geckodriver(workspace: &Workspace) -> Result<PathBuf> {
    let (program, version, duration) = ("geckodriver", versions::GECKODRIVER, "about 2 minutes");
    cargo_tool(workspace, &CargoTool { package: program, program, version, duration })
}

fn cargo_tool(workspace: &Workspace, tool: &CargoTool) -> Result<PathBuf> {
    let folder = workspace.tools.join(format!("{}-{}", tool.package, tool.version));
    let cached = folder.join("bin").join(executable(tool.program));
    if let Some(found) = first_right(on_path(tool.program).into_iter().chain([cached.clone()]), tool.version)
    {
        return Ok(found);
    }
    println!("Installing {} {} (once)…", tool.package, tool.version);
    println!("  into {}", folder.display());
    if conda::install(tool.package, tool.version, &folder)
        && let Some(found) = first_right([cached.clone()], tool.version)
    {
        return Ok(found);
    }
    println!("  building with cargo: {}", tool.duration);
    let install = |locked: &[&str]| {
        let mut command = workspace.cargo(&["install", "--version", tool.version, "--root"]);
        // The tool is built for this machine, regardless of the page's build settings.
        command.env_remove("CARGO_BUILD_TARGET").env_remove("RUSTFLAGS").envs(SOON);
        run(command.arg(&folder).args(locked).arg(tool.package))
    };
    if let Err(error) = install(&["--locked"]) {
        // A tool's own lock file may name a crate that has since been yanked.
        println!("Its own lock file does not work here ({error}); trying with the newest dependencies…");
        install(&[]).with_context(|| format!("cannot install {} {}", tool.package, tool.version))?;
    }
    first_right([cached], tool.version)
        .with_context(|| format!("installed {} {}, but it does not run", tool.package, tool.version))
}

/// The first of these programs that reports this version.
fn first_right(programs: impl IntoIterator<Item = PathBuf>, version: &str) -> Option<PathBuf> {
    programs.into_iter().find(|path| {
        let text = output(Command::new(path).arg("--version"));
        text.as_deref().and_then(versions::in_output) == Some(version)
    })
}

/// On Windows, npm is a command file and must be called by its full name.
pub const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

pub fn has_npm() -> bool {
    output(Command::new(NPM).arg("--version")).is_some()
}

const NO_NPM: &str = "npm was not found; the browser tests need it.\n  \
     On Debian: sudo apt-get install npm\n  Elsewhere: install Node.js from https://nodejs.org";

/// Makes sure that npm is here, and installs it where that may be done without asking.
pub fn npm() -> Result<()> {
    if has_npm() || (apt::install(&["npm"]).context(NO_NPM)? && has_npm()) { Ok(()) } else { bail!(NO_NPM) }
}

/// A file of an npm package, or `None` if npm is missing.
pub fn npm_file(workspace: &Workspace, package: &NpmPackage) -> Result<Option<PathBuf>> {
    let NpmPackage { name, version, file } = package;
    let folder = workspace.tools.join(format!("{name}-{version}"));
    let in_folder = |folder: &Path| folder.join("node_modules").join(name).join(file);
    if in_folder(&folder).is_file() {
        return Ok(Some(in_folder(&folder)));
    }
    if !has_npm() {
        return Ok(None);
    }
    println!("Installing {name} {version} with npm (once)…");
    let partial = workspace.tools.join(format!("{name}-{version}.partial-{}", std::process::id()));
    fs::create_dir_all(&partial).with_context(|| format!("cannot create {}", partial.display()))?;
    let mut install = Command::new(NPM);
    install.args(["install", "--no-audit", "--no-fund", "--ignore-scripts", "--loglevel=error", "--prefix"]);
    run(install.arg(&partial).arg(format!("{name}@{version}")).current_dir(&partial))?;
    // Install atomically: another run may be doing the same, and the first one wins.
    if fs::rename(&partial, &folder).is_err() {
        fs::remove_dir_all(&partial).ok();
    }
    if !in_folder(&folder).is_file() {
        bail!("{name} {version} has no {file}; delete {} and try again", folder.display());
    }
    Ok(Some(in_folder(&folder)))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt as _;

    #[test]
    fn a_tool_that_is_there_counts_if_it_is_of_the_right_version() {
        let folder = std::env::temp_dir().join(format!("paxoscope-tools-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a folder");
        let program = |name: &str, version: &str| {
            let path = folder.join(name);
            fs::write(&path, format!("#!/bin/sh\necho {name} {version}\n")).expect("a program");
            fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).expect("it may run");
            path
        };
        let (old, right) = (program("old", "0.21.9"), program("right", "0.21.14"));
        let missing = folder.join("missing");
        assert_eq!(first_right([missing.clone(), old.clone(), right.clone()], "0.21.14"), Some(right));
        assert_eq!(first_right([missing, old], "0.21.14"), None);
        fs::remove_dir_all(&folder).expect("the folder goes");
    }
}
