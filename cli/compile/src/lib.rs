//! Compiles the page to WebAssembly.
//!
//! This is separate from `paxoscope-site`, so that `cargo xtask serve` can compile the page and its server side by side.

use anyhow::{Context, Result, ensure};
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The compilation target of the page.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// How the page is compiled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Optimized, for publishing.
    Web,
    /// Unoptimized, for development.
    Quick,
}

/// One of the two WebAssembly programs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    Page,
    /// It contains the lab's interpreter, which is slow to compile.
    Worker,
}

impl Program {
    pub const BOTH: [Program; 2] = [Program::Page, Program::Worker];

    pub fn name(self) -> &'static str {
        match self {
            Program::Page => "paxoscope-page",
            Program::Worker => "paxoscope-worker",
        }
    }
}

/// A Cargo command that has yet to run, and the folder of the modules that it will write.
pub struct Compilation {
    pub cargo: Command,
    folder: PathBuf,
}

impl Compilation {
    /// Prepares to compile the repository at `root`, with `target` as Cargo's target directory.
    pub fn new(root: &Path, target: &Path, profile: Profile, programs: &[Program]) -> Result<Self> {
        let toolchain = env::var("RUSTUP_TOOLCHAIN").map_or_default(|name| format!(" --toolchain {name}"));
        ensure!(
            has_target(root)?,
            "the WebAssembly target is missing; add it with: rustup target add {TARGET}{toolchain}"
        );
        let profile_name = match profile {
            Profile::Web => "web",
            Profile::Quick => "quick",
        };
        // Panic messages contain source paths, which must not reveal the builder's folders.
        let cargo_home =
            env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
        let folders = cargo_home.into_iter().chain([sysroot(root)?, root.to_owned(), target.to_owned()]);
        let flags: Vec<String> =
            folders.map(|folder| format!("--remap-path-prefix={}=", folder.display())).collect();
        let folder = target.join(TARGET).join(profile_name);
        let mut cargo = cargo(root);
        cargo
            .args(["build", "--package=paxoscope"])
            .args(programs.iter().map(|program| format!("--bin={}", program.name())))
            .args(programs.contains(&Program::Worker).then_some("--features=full"))
            .args(["--target", TARGET, "--profile", profile_name, "--target-dir"])
            .arg(target);
        cargo.env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
        Ok(Compilation { cargo, folder })
    }

    /// Runs Cargo, and returns the folder of the modules.
    pub fn run(mut self) -> Result<PathBuf> {
        let status = self.cargo.status().context("cannot run cargo")?;
        ensure!(status.success(), "the page does not compile");
        Ok(self.folder)
    }
}

/// Returns a Cargo command that runs in `root`.
pub fn cargo(root: &Path) -> Command {
    let mut command = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.current_dir(root);
    command
}

/// Whether the toolchain can compile for [`TARGET`].
pub fn has_target(root: &Path) -> Result<bool> {
    Ok(sysroot(root)?.join("lib/rustlib").join(TARGET).is_dir())
}

fn sysroot(root: &Path) -> Result<PathBuf> {
    let mut rustc = Command::new(env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
    let output = rustc.current_dir(root).args(["--print", "sysroot"]).output().context("cannot run rustc")?;
    Ok(str::from_utf8(&output.stdout)?.trim().into())
}
