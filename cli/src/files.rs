//! Reads and writes the user's files without losing data.

use anstream::eprintln;
use anyhow::{Context, Result, ensure};
use paxoscope::lesson::is_lecture;
use paxoscope::lesson::pictures::BUNDLE_MAX;
use paxoscope::share::FILE_MAX;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};

/// Reads a text file of at most [`FILE_MAX`] bytes.
pub fn read(file: &Path) -> Result<String> {
    paxoscope::share::decode_text(&read_bytes(file)?)
        .with_context(|| format!("cannot read {}", file.display()))
}

/// Reads a file of at most [`FILE_MAX`] bytes. A lecture may be larger, because it contains its pictures.
pub fn read_bytes(file: &Path) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut limit = FILE_MAX;
    let read = File::open(file).and_then(|file| {
        (&file).take(FILE_MAX as u64 + 1).read_to_end(&mut bytes)?;
        if bytes.len() > FILE_MAX && is_lecture(&paxoscope::share::peek_text(&bytes)) {
            limit = BUNDLE_MAX;
        }
        file.take((limit - FILE_MAX) as u64).read_to_end(&mut bytes)
    });
    read.with_context(|| format!("cannot read {}", file.display()))?;
    ensure!(bytes.len() <= limit, "{} is larger than the limit of {} MB", file.display(), limit / 1_000_000);
    Ok(bytes)
}

/// Writes a file atomically; `-` is standard output.
pub fn write(file: &Path, text: &str) -> Result<()> {
    stream(file, |out| out.write_all(text.as_bytes()))
}

/// Like [`write()`], for contents that are produced incrementally.
pub fn stream(file: &Path, produce: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<()> {
    let result = if file == "-" {
        produce(&mut io::stdout().lock())
    } else {
        paxoscope_site::stream_atomically(file, produce)
    };
    match result {
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        result => result.with_context(|| format!("cannot write {}", file.display())),
    }
}

/// Like [`write()`], but first copies a file with other contents to an unused `.bak` name.
pub fn write_with_backup(file: &Path, text: &str) -> Result<()> {
    if file != "-" && file.is_file() && fs::read(file)? != text.as_bytes() {
        let extensions =
            ["bak".to_owned()].into_iter().chain((2..u32::MAX).map(|number| format!("{number}.bak")));
        let backup = extensions
            .map(|end| file.with_added_extension(end))
            .find(|path| !path.exists())
            .context("too many backups")?;
        fs::copy(file, &backup).with_context(|| format!("cannot back up {}", file.display()))?;
        eprintln!("Kept the previous {} as {}", file.display(), backup.display());
    }
    write(file, text)
}

/// Whether a file is one of the backups that [`write_with_backup`] makes of another.
pub fn is_backup_of(file: &Path, original: &Path) -> bool {
    let unnumbered = file.with_extension("");
    has_extension(file, "bak")
        && (is_same(&unnumbered, original) || is_same(&unnumbered.with_extension(""), original))
}

pub fn has_extension(path: impl AsRef<Path>, extension: &str) -> bool {
    path.as_ref().extension().is_some_and(|actual| actual.eq_ignore_ascii_case(extension))
}

/// Whether writing to one path would replace the file at the other. A device such as `/dev/null` is never replaced.
pub fn is_same(a: &Path, b: &Path) -> bool {
    let [a, b] = [a, b].map(resolved);
    // The usual file systems there ignore letter case.
    let ignores_case = cfg!(any(windows, target_os = "macos"));
    (a.is_file() || !a.exists()) && (a == b || ignores_case && a.as_os_str().eq_ignore_ascii_case(&b))
}

/// The absolute path without links or `..`, also of a file that does not exist yet.
pub fn resolved(path: &Path) -> PathBuf {
    let in_folder = || {
        let target = path.read_link().map_or_else(|_| path.to_owned(), |target| path.with_file_name(target));
        let path = std::path::absolute(target).ok()?;
        Some(path.parent()?.canonicalize().ok()?.join(path.file_name()?))
    };
    path.canonicalize().ok().or_else(in_folder).unwrap_or_else(|| path.to_owned())
}
