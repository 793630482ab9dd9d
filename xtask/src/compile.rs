//! Compiles the page's module.

use crate::process::{Priority, on_path, run, with_low_priority};
use crate::workspace::Workspace;
use anyhow::{Result, bail};
use paxoscope_compile::{Compilation, Profile, TARGET, has_target};
use std::path::PathBuf;
use std::process::Command;

/// Compiles the page, and returns the module's path.
pub fn page(workspace: &Workspace, profile: Profile, priority: Priority) -> Result<PathBuf> {
    wasm_target(workspace)?;
    let mut compilation = Compilation::new(&workspace.root, &workspace.target, profile)?;
    if priority == Priority::Background {
        compilation.cargo = with_low_priority(compilation.cargo);
        // Any further argument would go to the compiler.
        compilation.cargo.env("CARGO_TERM_QUIET", "true");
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
