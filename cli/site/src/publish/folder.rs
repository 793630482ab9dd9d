//! Reads and writes a page as a folder. A failure leaves the earlier files intact.

use crate::offline::{BUILD_TAG, WORKER};
use crate::{INDEX, SINGLE_FILE, Site};
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::path::{Component, Path};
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
        let earlier = listed_files(folder);
        let index = fs::read(folder.join(INDEX)).unwrap_or_default();
        let has = |tag| String::from_utf8_lossy(&index).contains(tag);
        let is_ours = has("<title>Paxoscope</title>") || has(BUILD_TAG) && !earlier.is_empty();
        if !is_ours {
            for file in self.0.keys().map(|name| folder.join(name)) {
                ensure!(
                    !file.exists(),
                    "{} exists and is not part of Paxoscope; choose another folder",
                    file.display()
                );
            }
        }
        // The earlier build keeps working until the files that refer to the others are replaced.
        let (last, first): (Vec<_>, Vec<_>) =
            self.files().partition(|(name, _)| [INDEX, WORKER].contains(name));
        for (name, bytes) in first.into_iter().chain(last) {
            write(&folder.join(name), bytes)?;
        }
        for name in earlier.iter().filter(|name| !self.0.contains_key(*name)) {
            fs::remove_file(folder.join(name)).ok();
        }
        Ok(())
    }
}

/// The files of the build in a folder, according to its manifest.
fn listed_files(folder: &Path) -> Vec<String> {
    let worker = fs::read_to_string(folder.join(WORKER)).unwrap_or_default();
    let manifest =
        worker.lines().next().unwrap_or_default().trim_start_matches("self.build=").trim_end_matches(';');
    let manifest: Value = serde_json::from_str(manifest).unwrap_or_default();
    let is_inside =
        |name: &&str| Path::new(name).components().all(|part| matches!(part, Component::Normal(_)));
    let files = manifest["files"].as_object().into_iter().flat_map(|files| files.keys()).map(String::as_str);
    let articles = manifest["articles"].as_array().into_iter().flatten().filter_map(Value::as_str);
    files.chain(articles).filter(is_inside).map(str::to_owned).collect()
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
    if existing.as_ref().is_some_and(|it| !it.is_file() || it.permissions().readonly())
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
}
