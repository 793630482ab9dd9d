//! Finds the hand-in files in folders and archives. Nothing is extracted to disk.

use super::uploader::{System, Uploader};
use crate::files::{self, has_extension};
use anyhow::{Context, Result, ensure};
use app::homework::{HandIn, HandInError};
use paxoscope::share::{decode_text, peek_text};
use std::fs::File;
use std::io::{BufReader, Cursor, Read, Seek};
use std::path::{MAIN_SEPARATOR, Path, PathBuf};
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

/// Where a file was found.
#[derive(Clone)]
pub struct Source {
    /// The path, continued inside an archive.
    pub path: String,
    pub uploader: Option<Uploader>,
    /// The file's length in bytes, once it has been read.
    pub size: usize,
}

/// Receives each file as it is read, so that an archive need not fit into memory.
type Visit<'a> = &'a mut dyn FnMut(Source, Result<HandIn>);

/// Reads every file once, except for the `others` that belong to the command, which may lie in the same folder.
pub fn read(inputs: &[PathBuf], others: &[&Path], visit: Visit<'_>) {
    for input in inputs {
        for entry in walk(input) {
            let path =
                entry.as_ref().map_or_else(|error| error.path().unwrap_or(input), |entry| entry.path());
            let name = path.display().to_string();
            let uploader = Uploader::in_path(&name.replace(MAIN_SEPARATOR, "/"));
            let source = Source { path: name, uploader, size: 0 };
            let is_other =
                || others.iter().any(|other| files::is_same(other, path) || files::is_backup_of(path, other));
            let result = match &entry {
                Ok(entry) if entry.file_type().is_dir() || is_other() => Ok(()),
                Ok(entry) if entry.depth() > 0 && !entry.file_type().is_file() => {
                    Err(HandInError::Foreign.into())
                }
                Ok(_) => read_path(path, &source, visit),
                Err(error) => Err(anyhow::anyhow!(
                    "cannot be read: {}",
                    error.io_error().map_or_else(|| error.to_string(), ToString::to_string)
                )),
            };
            if let Err(error) = result {
                visit(source, Err(error));
            }
        }
    }
}

fn walk(input: &Path) -> impl Iterator<Item = Result<walkdir::DirEntry, walkdir::Error>> {
    let entries = WalkDir::new(input).follow_links(true).sort_by_file_name().into_iter();
    entries.filter_entry(|entry| entry.depth() == 0 || !is_system_file(&entry.file_name().to_string_lossy()))
}

/// Counts the files without reading them. An archive within an archive counts as one.
pub fn estimate_count(inputs: &[PathBuf]) -> usize {
    let members = |path: &Path| {
        let file = File::open(path).ok().filter(|_| has_extension(path, "zip"))?;
        Some(count_files(&open(BufReader::new(file)).ok()?))
    };
    let files =
        inputs.iter().flat_map(|input| walk(input)).flatten().filter(|entry| entry.file_type().is_file());
    files.map(|entry| members(entry.path()).unwrap_or(1)).sum()
}

/// Whether a file or folder is one that an operating system adds. An editor's backup is not: it may be a student's only file.
fn is_system_file(name: &str) -> bool {
    name.starts_with("._") || [".DS_Store", ".git", "__MACOSX", "Thumbs.db", "desktop.ini"].contains(&name)
}

fn read_path(path: &Path, source: &Source, visit: Visit<'_>) -> Result<()> {
    let file = BufReader::new(File::open(path).context("cannot be read")?);
    if !has_extension(path, "zip") {
        return visit_file(&read_bytes(file, &mut { u64::MAX })?, source, visit);
    }
    let archive = open(file)?;
    // The name of a class's archive can look like Canvas's name for a student's, as in `week_1_2_all.zip`.
    let is_upload = |uploader: &Uploader| uploader.system == System::Moodle || count_files(&archive) == 1;
    let source = Source { uploader: source.uploader.clone().filter(is_upload), ..source.clone() };
    read_archive(archive, &source, &mut { CLASS_ARCHIVE }, visit)
}

fn open<R: Read + Seek>(file: R) -> Result<ZipArchive<R>> {
    ZipArchive::new(file).context("not a readable ZIP archive")
}

/// The path of an archive's entry, unless it is a folder or clutter.
fn file_path(archive: &ZipArchive<impl Read + Seek>, index: usize) -> Option<String> {
    let path = archive.name_for_index(index).and_then(Result::ok);
    let path = path.map_or_else(|| format!("file {}", index + 1), |path| path.replace('\\', "/"));
    (!path.ends_with('/') && !path.split('/').any(is_system_file)).then_some(path)
}

fn count_files(archive: &ZipArchive<impl Read + Seek>) -> usize {
    (0..archive.len()).filter_map(|index| file_path(archive, index)).count()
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
    // Another kind of file, such as a picture, is reported as such.
    let file = HandIn::parse(&peek_text(bytes))?;
    decode_text(bytes).map_err(|error| HandInError::Damaged(error.to_string()))?;
    Ok(file)
}

fn visit_file(bytes: &[u8], source: &Source, visit: Visit<'_>) -> Result<()> {
    visit(Source { size: bytes.len(), ..source.clone() }, Ok(parse(bytes)?));
    Ok(())
}

/// Visits the files of an archive, up to an error.
fn read_archive(
    mut archive: ZipArchive<impl Read + Seek>,
    outer: &Source,
    left: &mut Limits,
    visit: Visit<'_>,
) -> Result<()> {
    let limits = *left;
    ensure!(count_files(&archive) > 0, "the archive is empty");
    for index in 0..archive.len() {
        let Some(path) = file_path(&archive, index) else { continue };
        ensure!(
            left.files > 0 && left.bytes > 0,
            "expands to more than {} files or {} MB, so the rest was not read",
            limits.files,
            limits.bytes / MB
        );
        left.files -= 1;
        let uploader = outer.uploader.clone().or_else(|| Uploader::in_path(&path));
        let source = Source { path: format!("{}/{path}", outer.path), uploader, size: 0 };
        let bytes = archive
            .by_index(index)
            .context("cannot be read")
            .and_then(|member| read_bytes(member, &mut left.bytes));
        let result = bytes.and_then(|bytes| match limits.inner.filter(|_| has_extension(&path, "zip")) {
            Some(&allowed) => {
                let mut inner = allowed;
                let result = read_archive(open(Cursor::new(bytes))?, &source, &mut inner, visit);
                left.files = left.files.saturating_sub(allowed.files - inner.files);
                left.bytes = left.bytes.saturating_sub(allowed.bytes - inner.bytes);
                result
            }
            None => visit_file(&bytes, &source, visit),
        });
        if let Err(error) = result {
            visit(source, Err(error));
        }
    }
    Ok(())
}
