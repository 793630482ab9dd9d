//! Checks exported files with the tools that read them. `cargo xtask test --full` installs the tools and runs these
//! tests.

mod pictures;
mod tlc;

use std::path::{Path, PathBuf};

/// Creates a folder in `target/`, where the files can be inspected after a failure.
fn scratch(name: &str) -> std::io::Result<PathBuf> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::create_dir_all(&folder).map(|()| folder)
}
