//! Reads and writes a page as a folder. A failure leaves the earlier files intact.

use super::course::COURSE_TAG;
use super::earlier_build::EarlierBuild;
use super::single_file::ensure_single_file_replaceable;
use crate::offline::WORKER;
use crate::{INDEX, SINGLE_FILE, Site};
use anyhow::{Context, Result, ensure};
use std::path::Path;
use std::{fs, io};

impl Site {
    /// Reads a page that [`Site::write`] wrote.
    pub fn read(folder: &Path) -> Result<Self> {
        let mut site = Site::default();
        site.copy(folder, folder)?;
        site.0.remove(SINGLE_FILE);
        Ok(site)
    }

    /// Writes the page into a folder. An earlier build is replaced; unrelated files stay.
    pub fn write(&self, folder: &Path) -> Result<()> {
        self.check_folder(folder, false)?;
        let earlier = EarlierBuild::read(folder);
        // The earlier build keeps working until the files that refer to the others are replaced.
        let (last, first): (Vec<_>, Vec<_>) =
            self.files().partition(|(name, _)| [INDEX, WORKER].contains(name));
        for (name, bytes) in first.into_iter().chain(last) {
            write(&folder.join(name), bytes)?;
        }
        for name in earlier.files.iter().filter(|name| !self.0.contains_key(*name)) {
            fs::remove_file(folder.join(name)).ok();
        }
        Ok(())
    }

    /// Fails if writing the page and, if wanted, its single file would replace a file that no earlier build wrote,
    /// or a course by the plain page.
    pub fn check_folder(&self, folder: &Path, with_single_file: bool) -> Result<()> {
        if with_single_file {
            ensure_single_file_replaceable(folder)?;
        }
        let has_course =
            |file| fs::read_to_string(folder.join(file)).is_ok_and(|page| page.contains(COURSE_TAG));
        let replaces_course = has_course(INDEX) || with_single_file && has_course(SINGLE_FILE);
        ensure!(
            !replaces_course || self.text(INDEX).is_ok_and(|page| page.contains(COURSE_TAG)),
            "{} holds a published course, so nothing was written; update it with --course, or choose another folder",
            folder.display()
        );
        let earlier = EarlierBuild::read(folder);
        self.files().try_for_each(|(name, bytes)| earlier.ensure_replaceable(name, bytes))
    }
}

/// Replaces a file in one step, so that a failure leaves its old contents. Keeps its permissions and follows links.
pub fn write_atomically(file: &Path, bytes: &[u8]) -> io::Result<()> {
    stream_atomically(file, |out| out.write_all(bytes))
}

/// Like [`write_atomically`], for contents that are produced piece by piece.
pub fn stream_atomically(
    file: &Path,
    produce: impl FnOnce(&mut dyn io::Write) -> io::Result<()>,
) -> io::Result<()> {
    let existing = fs::metadata(file).ok();
    // Devices and pipes cannot be replaced, and a read-only file must not be.
    if existing.as_ref().is_some_and(|metadata| !metadata.is_file() || metadata.permissions().readonly())
        || file.starts_with("/dev")
    {
        return produce(&mut fs::File::create(file)?);
    }
    let file = fs::canonicalize(file).or_else(|_| std::path::absolute(file))?;
    let mut new = tempfile::Builder::new()
        .make_in(file.parent().unwrap_or(&file), |path| fs::File::create_new(path))?;
    if let Some(existing) = existing {
        new.as_file().set_permissions(existing.permissions())?;
    }
    produce(&mut new)?;
    new.as_file().sync_all()?;
    new.persist(file).map(drop).map_err(|error| error.error)
}

pub(super) fn write(file: &Path, bytes: &[u8]) -> Result<()> {
    let folder = file.parent().map_or(Ok(()), fs::create_dir_all);
    folder
        .and_then(|()| write_atomically(file, bytes))
        .with_context(|| format!("cannot write {}", file.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site(module: &str) -> Result<Site> {
        Site::from_iter([(INDEX, &b"<title>Paxoscope</title>"[..]), (module, b"")]).with_offline_cache()
    }

    #[test]
    fn writing_replaces_an_earlier_build_and_keeps_other_files() -> Result<()> {
        let folder = tempfile::tempdir()?;
        fs::write(folder.path().join("notes.txt"), "mine")?;
        site("old.wasm")?.write(folder.path())?;
        site("new.wasm")?.write(folder.path())?;
        let names: Vec<String> = Site::read(folder.path())?.0.into_keys().collect();
        assert_eq!(names, [INDEX, "new.wasm", "notes.txt", "offline.js"]);
        Ok(())
    }

    #[test]
    fn another_site_is_not_overwritten() -> Result<()> {
        let folder = tempfile::tempdir()?;
        fs::write(folder.path().join(INDEX), "my course")?;
        assert!(site("a.wasm")?.write(folder.path()).is_err());
        assert_eq!(fs::read_to_string(folder.path().join(INDEX))?, "my course");
        Ok(())
    }

    #[test]
    fn users_file_beside_an_earlier_build_is_neither_replaced_nor_removed() -> Result<()> {
        for name in ["read/x.html", "start.js", "old.wasm", "read", SINGLE_FILE] {
            let folder = tempfile::tempdir()?;
            site("old.wasm")?.write(folder.path())?;
            write(&folder.path().join(name), b"mine")?;
            let mut new = site("start.js")?;
            new.insert("read/x.html", "an article");
            let result = new.check_folder(folder.path(), true).and_then(|()| new.write(folder.path()));
            // Only the earlier build's own name is not in the way.
            assert_eq!(result.is_ok(), name == "old.wasm", "{name}");
            assert_eq!(fs::read_to_string(folder.path().join(name))?, "mine");
        }
        Ok(())
    }
}
