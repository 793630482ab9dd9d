//! Installs prebuilt programs from conda-forge, if a Conda package manager is available.
//!
//! This only saves time: otherwise cargo builds the same program.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::process::{on_path, succeeds};

/// Package managers with the same arguments, fastest first.
const MANAGERS: [&str; 3] = ["micromamba", "mamba", "conda"];

/// Installs this version of a program in its own folder, and returns whether it succeeded.
pub fn install(package: &str, version: &str, folder: &Path) -> bool {
    let Some(manager) = MANAGERS.into_iter().find_map(on_path) else { return false };
    install_with(&manager, package, version, folder)
}

fn install_with(manager: &Path, package: &str, version: &str, folder: &Path) -> bool {
    let mut create = Command::new(manager);
    create.args([
        "create",
        "--yes",
        "--quiet",
        "--override-channels",
        "--channel",
        "conda-forge",
        "--prefix",
    ]);
    let is_installed = succeeds(create.arg(folder).arg(format!("{package}={version}")));
    if !is_installed {
        // A partial installation would block cargo.
        fs::remove_dir_all(folder).ok();
    }
    is_installed
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt as _;

    /// A fake package manager that always creates the folder, but knows only one package.
    const MANAGER: &str = "#!/bin/sh\nmkdir -p \"$8/bin\"\ntest \"$9\" = trunk=0.21.14\n";

    #[test]
    fn failed_installation_leaves_no_folder() {
        let folder = std::env::temp_dir().join(format!("paxoscope-conda-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a folder");
        let manager = folder.join("manager");
        fs::write(&manager, MANAGER).expect("a program");
        fs::set_permissions(&manager, fs::Permissions::from_mode(0o755)).expect("the mode can be set");
        let there = folder.join("there");
        assert!(install_with(&manager, "trunk", "0.21.14", &there) && there.join("bin").is_dir());
        let missing = folder.join("missing");
        assert!(!install_with(&manager, "trunk", "9.9.9", &missing) && !missing.exists());
        fs::remove_dir_all(&folder).expect("the folder can be removed");
    }
}
