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
    /// Like `Quick`, but without the lab, whose interpreter is slow to compile.
    Starter,
}

/// A Cargo command that has yet to run, and the module that it will write.
pub struct Compilation {
    pub cargo: Command,
    pub module: PathBuf,
}

impl Compilation {
    /// Prepares to compile the repository at `root`, with `target` as Cargo's target directory.
    pub fn new(root: &Path, target: &Path, profile: Profile) -> Result<Self> {
        let toolchain = env::var("RUSTUP_TOOLCHAIN").map_or_default(|name| format!(" --toolchain {name}"));
        ensure!(
            has_target(root)?,
            "the WebAssembly target is missing; add it with: rustup target add {TARGET}{toolchain}"
        );
        let profile_name = match profile {
            Profile::Web => "web",
            Profile::Quick => "quick",
            Profile::Starter => "starter",
        };
        // Panic messages contain source paths, which must not reveal the builder's folders.
        let cargo_home =
            env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
        let folders = cargo_home.into_iter().chain([sysroot(root)?, root.to_owned(), target.to_owned()]);
        let flags: Vec<String> =
            folders.map(|folder| format!("--remap-path-prefix={}=", folder.display())).collect();
        let module = target.join(TARGET).join(profile_name).join("paxoscope.wasm");
        let mut cargo = cargo(root);
        // Compiled as a program, the library exports nothing, so the compiler skips whatever the page does not call.
        cargo
            .args(["rustc", "--package=paxoscope", "--lib", "--crate-type=bin"])
            .args((profile != Profile::Starter).then_some("--features=full"))
            .args(["--target", TARGET, "--profile", profile_name, "--target-dir"])
            .arg(target);
        cargo.env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
        Ok(Compilation { cargo, module })
    }

    /// Runs Cargo, and returns the module's path.
    pub fn run(mut self) -> Result<PathBuf> {
        let status = self.cargo.status().context("cannot run cargo")?;
        ensure!(status.success(), "the page does not compile");
        Ok(self.module)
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
