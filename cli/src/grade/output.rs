//! Writes the results to files. Grading can take an hour, so a file that cannot be written must not lose them.

use crate::files::{self, has_extension};
use anyhow::{Result, ensure};
use std::io::Write;
use std::path::{Path, PathBuf};

/// Refuses a CSV file that cannot be written, before the work begins, and one that would replace a submission.
pub fn check_destination(csv: &Path) -> Result<()> {
    let folder = csv.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    ensure!(
        folder.is_dir() && !csv.is_dir(),
        "cannot write {}: name a file in an existing folder",
        csv.display()
    );
    let is_submission =
        csv.is_file() && ["json", "zip"].iter().any(|extension| has_extension(csv, extension));
    ensure!(!is_submission, "--csv would replace {}", csv.display());
    Ok(())
}

/// Writes a file, or else a temporary one, and returns its path. On Windows, a file is locked while Excel has it open.
pub fn save(file: &Path, text: &str, problems: &mut Vec<String>) -> Option<PathBuf> {
    let Err(error) = files::write_with_backup(file, text) else { return Some(file.to_owned()) };
    let substitute = save_temporarily(text).ok();
    let advice = substitute.as_ref().map(|path| format!("; its contents are in {}", path.display()));
    problems.push(format!("{error:#}{}", advice.unwrap_or_default()));
    substitute
}

fn save_temporarily(text: &str) -> Result<PathBuf> {
    let mut file = tempfile::Builder::new().prefix("paxoscope-grades-").suffix(".csv").tempfile()?;
    file.write_all(text.as_bytes())?;
    Ok(file.into_temp_path().keep()?)
}
