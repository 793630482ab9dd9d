//! Finds or installs the tools that come from rustup, Cargo, conda-forge and npm.
//!
//! A tool on `PATH` is used if it has the pinned version. Otherwise it is installed into the cache, in a folder named
//! after its version, so that checkouts with different pins do not conflict.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::process::{executable, on_path, output, run};
use crate::versions;
use crate::workspace::Workspace;
use crate::{conda, system};

/// A program that is built from source, by cargo, if no prebuilt binary is available.
struct CargoTool<'a> {
    package: &'a str,
    program: &'a str,
    version: &'a str,
    features: &'a str,
    /// The estimated build time shown to the user.
    duration: &'a str,
}

/// A package that npm installs.
pub struct NpmPackage {
    name: &'static str,
    version: &'static str,
    /// The required file, relative to the package.
    file: &'static str,
}

/// The accessibility checker, as a script for the page.
pub const AXE: NpmPackage = NpmPackage { name: "axe-core", version: versions::AXE, file: "axe.min.js" };
/// The slide framework of the example deck, as a browser module.
pub const REVEAL: NpmPackage =
    NpmPackage { name: "reveal.js", version: versions::REVEAL, file: "dist/reveal.mjs" };
/// The renderer of sequence diagrams, as a module for Node.
pub const MERMAID: NpmPackage =
    NpmPackage { name: "mermaid", version: versions::MERMAID, file: "dist/index.js" };

/// Build settings that favour compile time. Each tool runs for only seconds, which never repays the minutes that
/// an optimised build takes.
const FAST_BUILD: [(&str, &str); 4] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "1"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "false"),
];

/// geckodriver, in the pinned version.
pub fn geckodriver(workspace: &Workspace) -> Result<PathBuf> {
    let program = "geckodriver";
    let version = versions::GECKODRIVER;
    let duration = "about 2 minutes";
    cargo_tool(workspace, &CargoTool { package: program, program, version, features: "", duration })
}

/// cargo-about, in the pinned version.
pub fn cargo_about(workspace: &Workspace) -> Result<PathBuf> {
    let program = "cargo-about";
    let version = versions::CARGO_ABOUT;
    let duration = "about 5 minutes";
    cargo_tool(workspace, &CargoTool { package: program, program, version, features: "cli", duration })
}

fn cargo_tool(workspace: &Workspace, tool: &CargoTool) -> Result<PathBuf> {
    let folder = workspace.tools.join(format!("{}-{}", tool.package, tool.version));
    let cached = folder.join("bin").join(executable(tool.program));
    if let Some(found) = with_version(on_path(tool.program).into_iter().chain([cached.clone()]), tool.version)
    {
        return Ok(found);
    }
    println!("Installing {} {} (once)…", tool.package, tool.version);
    println!("  into {}", folder.display());
    if conda::install(tool.package, tool.version, &folder)
        && let Some(found) = with_version([cached.clone()], tool.version)
    {
        return Ok(found);
    }
    println!("  building with cargo: {}", tool.duration);
    let install = |locked: &[&str]| {
        let mut command =
            workspace.cargo(&["install", "--version", tool.version, "--features", tool.features, "--root"]);
        // The tool is built for this machine, regardless of the page's build settings.
        command.env_remove("CARGO_BUILD_TARGET").env_remove("RUSTFLAGS").envs(FAST_BUILD);
        run(command.arg(&folder).args(locked).arg(tool.package))
    };
    if let Err(error) = install(&["--locked"]) {
        // A tool's own lock file may name a crate that has since been yanked.
        println!("Its lock file does not work ({error}); trying with the newest dependencies…");
        install(&[]).with_context(|| format!("cannot install {} {}", tool.package, tool.version))?;
    }
    with_version([cached], tool.version)
        .with_context(|| format!("installed {} {}, but it does not run", tool.package, tool.version))
}

/// Returns the first program that reports this version.
fn with_version(programs: impl IntoIterator<Item = PathBuf>, version: &str) -> Option<PathBuf> {
    programs.into_iter().find(|path| {
        let text = output(Command::new(path).arg("--version"));
        text.as_deref().and_then(versions::in_output) == Some(version)
    })
}

/// Returns the path of a package's file, and installs the package if necessary.
pub fn npm_file(workspace: &Workspace, package: &NpmPackage) -> Result<PathBuf> {
    let NpmPackage { name, version, file } = package;
    let folder = workspace.tools.join(format!("{name}-{version}"));
    let in_folder = |folder: &Path| folder.join("node_modules").join(name).join(file);
    if in_folder(&folder).is_file() {
        return Ok(in_folder(&folder));
    }
    let npm = system::NPM.require()?;
    println!("Installing {name} {version} with npm (once)…");
    let partial = workspace.tools.join(format!("{name}-{version}.partial-{}", std::process::id()));
    fs::create_dir_all(&partial).with_context(|| format!("cannot create {}", partial.display()))?;
    let mut install = Command::new(npm);
    install.args(["install", "--no-audit", "--no-fund", "--ignore-scripts", "--loglevel=error", "--prefix"]);
    run(install.arg(&partial).arg(format!("{name}@{version}")).current_dir(&partial))?;
    // Install atomically: another run may be doing the same, and the first one wins.
    if fs::rename(&partial, &folder).is_err() {
        fs::remove_dir_all(&partial).ok();
    }
    if !in_folder(&folder).is_file() {
        bail!("{name} {version} has no {file}; delete {} and try again", folder.display());
    }
    Ok(in_folder(&folder))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt as _;

    #[test]
    fn installed_tool_must_have_the_pinned_version() {
        let folder = std::env::temp_dir().join(format!("paxoscope-tools-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a folder");
        let program = |name: &str, version: &str| {
            let path = folder.join(name);
            fs::write(&path, format!("#!/bin/sh\necho {name} {version}\n")).expect("a program");
            fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).expect("the mode can be set");
            path
        };
        let old = program("old", "0.21.9");
        let right = program("right", "0.21.14");
        let missing = folder.join("missing");
        assert_eq!(with_version([missing.clone(), old.clone(), right.clone()], "0.21.14"), Some(right));
        assert_eq!(with_version([missing, old], "0.21.14"), None);
        fs::remove_dir_all(&folder).expect("the folder can be removed");
    }
}
