//! `new`: creates a course folder.

use super::settings::{FILE, default_title};
use anstream::println;
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;

const SETTINGS: &str = include_str!("../../template/course.toml");
const EXAMPLE_NAME: &str = "welcome.md";
const EXAMPLE: &str = include_str!("../../template/welcome.md");

/// Writes the settings and the example lesson. It never replaces a file.
pub fn create(folder: &Path) -> Result<()> {
    let settings = folder.join(FILE);
    ensure!(!settings.exists(), "{} already exists; nothing was changed", settings.display());
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    // A JSON string is also a TOML string.
    let title = serde_json::to_string(&default_title(folder))?;
    crate::files::write(&settings, &SETTINGS.replacen("\"TITLE\"", &title, 1))?;
    if !folder.join(EXAMPLE_NAME).exists() {
        crate::files::write(&folder.join(EXAMPLE_NAME), EXAMPLE)?;
    }
    let name = folder.display().to_string();
    let name = if name.contains(' ') { format!("\"{name}\"") } else { name };
    println!(
        "Created a course in {name}, with {FILE} and {EXAMPLE_NAME}.

  paxoscope serve --course {name}        Preview it while you write
  paxoscope lessons {name}               Check it
  paxoscope dist site --course {name}    Write the site"
    );
    Ok(())
}
