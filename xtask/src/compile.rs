//! Compiles the page's modules.

use crate::process::{Priority, on_path, run, with_low_priority};
use crate::workspace::Workspace;
use anyhow::{Result, bail};
use paxoscope_compile::{Compilation, Profile, Program, TARGET, has_target};
use std::path::PathBuf;
use std::process::Command;

/// Compiles the page or its worker, and returns the folder of the modules.
pub fn modules(
    workspace: &Workspace,
    profile: Profile,
    programs: &[Program],
    priority: Priority,
) -> Result<PathBuf> {
    wasm_target(workspace)?;
    let mut compilation = Compilation::new(&workspace.root, &workspace.target, profile, programs)?;
    if priority == Priority::Background {
        compilation.cargo = with_low_priority(compilation.cargo);
        compilation.cargo.arg("--quiet");
    }
    compilation.run()
}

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
