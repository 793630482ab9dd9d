//! Finds the hand-in files in folders and archives. Nothing is extracted to disk.

use crate::files;
use anyhow::{Context, Result, ensure};
use paxoscope::app::homework::{HandIn, HandInError};
use paxoscope::share::decode_text;
use std::fs::File;
use std::io::{BufReader, Cursor, Read, Seek};
use std::path::{Path, PathBuf};
use walkdir::WalkDir;
use zip::ZipArchive;

const MB: u64 = 1_000_000;
const FILE_BYTES_MAX: u64 = 4 * MB;

/// What an archive may expand to. The sizes that it declares are not trusted.
#[derive(Clone, Copy)]
struct Limits {
    files: usize,
    bytes: u64,
    /// The limits of an archive inside this one.
    inner: Option<&'static Limits>,
}

const CLASS_ARCHIVE: Limits = Limits { files: 20_000, bytes: 500 * MB, inner: Some(&STUDENT_ARCHIVE) };
/// A student may have zipped their file. That archive must not use up what the class is allowed.
const STUDENT_ARCHIVE: Limits = Limits { files: 20, bytes: 2 * FILE_BYTES_MAX, inner: None };

/// A file, and what it holds.
pub struct Found {
    /// The path, continued inside an archive.
    pub name: String,
    pub file: Result<HandIn>,
}

/// Reads every file once, except for `output`, which an earlier run may have left in a folder.
pub fn read(inputs: &[PathBuf], output: Option<&Path>) -> Vec<Found> {
    let mut found = Vec::new();
    for input in inputs {
        let walk = WalkDir::new(input).follow_links(true).sort_by_file_name().into_iter();
        for entry in walk.filter_entry(|it| it.depth() == 0 || !is_clutter(&it.file_name().to_string_lossy()))
        {
            let path =
                entry.as_ref().map_or_else(|error| error.path().unwrap_or(input), |entry| entry.path());
            let name = path.display().to_string();
            let result = match &entry {
                Ok(entry)
                    if entry.file_type().is_dir() || output.is_some_and(|it| files::is_same(it, path)) =>
                {
                    Ok(())
                }
                Ok(entry) if entry.depth() > 0 && !entry.file_type().is_file() => {
                    Err(HandInError::Foreign.into())
                }
                Ok(_) => read_path(path, &name, &mut found),
                Err(error) => Err(anyhow::anyhow!(
                    "cannot be read: {}",
                    error.io_error().map_or_else(|| error.to_string(), ToString::to_string)
                )),
            };
            found.extend(result.err().map(|error| Found { name, file: Err(error) }));
        }
    }
    found
}

pub fn has_extension(path: impl AsRef<Path>, extension: &str) -> bool {
    path.as_ref().extension().is_some_and(|it| it.eq_ignore_ascii_case(extension))
}

/// Whether a file or folder is one that an operating system adds.
fn is_clutter(name: &str) -> bool {
    name.starts_with("._") || [".DS_Store", ".git", "__MACOSX", "Thumbs.db", "desktop.ini"].contains(&name)
}

fn read_path(path: &Path, name: &str, found: &mut Vec<Found>) -> Result<()> {
    let file = BufReader::new(File::open(path).context("cannot be read")?);
    if has_extension(path, "zip") {
        return read_archive(file, name, &mut { CLASS_ARCHIVE }, found);
    }
    found.push(Found { name: name.to_owned(), file: Ok(parse(&read_bytes(file, &mut { u64::MAX })?)?) });
    Ok(())
}

/// Reads a file within the size limit, and takes what it has read from `budget`.
fn read_bytes(file: impl Read, budget: &mut u64) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let read = file.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes);
    *budget = budget.saturating_sub(bytes.len() as u64);
    read.context("cannot be read")?;
    ensure!(
        bytes.len() as u64 <= FILE_BYTES_MAX,
        "larger than {} MB, so not a hand-in file",
        FILE_BYTES_MAX / MB
    );
    Ok(bytes)
}

fn parse(bytes: &[u8]) -> Result<HandIn> {
    let text = decode_text(bytes).unwrap_or_else(|_| String::from_utf8_lossy(bytes).into_owned());
    let file = HandIn::parse(&text)?;
    ensure!(decode_text(bytes).is_ok(), HandInError::Damaged("it is not valid UTF-8".to_owned()));
    Ok(file)
}

/// Adds the files of an archive. After an error, those read so far stay.
fn read_archive(
    source: impl Read + Seek,
    name: &str,
    left: &mut Limits,
    found: &mut Vec<Found>,
) -> Result<()> {
    let (limits, mut archive) = (*left, ZipArchive::new(source).context("not a readable ZIP archive")?);
    let count = found.len();
    for index in 0..archive.len() {
        let path = archive.name_for_index(index).and_then(Result::ok);
        let path = path.map_or_else(|| format!("file {}", index + 1), |path| path.replace('\\', "/"));
        if path.ends_with('/') || path.split('/').any(is_clutter) {
            continue;
        }
        ensure!(
            left.files > 0 && left.bytes > 0,
            "expands to more than {} files or {} MB, so the rest was not read",
            limits.files,
            limits.bytes / MB
        );
        left.files -= 1;
        let name = format!("{name}/{path}");
        let bytes =
            archive.by_index(index).context("cannot be read").and_then(|it| read_bytes(it, &mut left.bytes));
        let result = bytes.and_then(|bytes| match limits.inner.filter(|_| has_extension(&path, "zip")) {
            Some(&allowed) => {
                let mut inner = allowed;
                let result = read_archive(Cursor::new(bytes), &name, &mut inner, found);
                left.files = left.files.saturating_sub(allowed.files - inner.files);
                left.bytes = left.bytes.saturating_sub(allowed.bytes - inner.bytes);
                result
            }
            None => parse(&bytes).map(|file| found.push(Found { name: name.clone(), file: Ok(file) })),
        });
        found.extend(result.err().map(|error| Found { name, file: Err(error) }));
    }
    ensure!(found.len() > count, "the archive is empty");
    Ok(())
}
