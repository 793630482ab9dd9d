//! Comparisons with other programs, which `cargo xtask test --full` installs.

use crate::publishing::{JEKYLL_SITES, published_by_us};
use anyhow::{Context, Result};
use std::fs;
use std::path::Path;
use std::process::Command;
use walkdir::WalkDir;

#[test]
#[ignore = "needs Jekyll; run `cargo xtask test --only jekyll`"]
fn jekyll_publishes_the_same_notes() -> Result<()> {
    for site in JEKYLL_SITES {
        let folder = site.write()?;
        let ours = published_by_us(folder.path())?;
        let built = tempfile::tempdir()?;
        let mut jekyll = Command::new("jekyll");
        jekyll.current_dir(folder.path().join(Path::new(site.config_file).parent().context("a folder")?));
        let output = jekyll.args(["build", "--destination"]).arg(built.path()).output()?;
        assert!(output.status.success(), "{output:?}");
        let files = WalkDir::new(built.path()).into_iter().flatten();
        let text: String = files.filter_map(|file| fs::read_to_string(file.path()).ok()).collect();
        assert_eq!(ours, site.notes_in(&text), "{output:?}");
    }
    Ok(())
}
