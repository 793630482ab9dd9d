//! The static files of the page, shared by `cargo xtask` and the `paxoscope` command.

mod articles;
#[cfg(feature = "build")]
pub mod build;
mod course;
#[cfg(any(feature = "build", test))]
mod function_order;
mod live_reload;
#[cfg(feature = "build")]
mod module;
mod offline;
mod optimized_build;
#[cfg(feature = "serve")]
mod relay;
#[cfg(feature = "preview")]
pub mod serve;
mod single_file;
#[cfg(feature = "preview")]
mod watch;

use anyhow::{Context, Result, ensure};
use flate2::{Compression, write::GzEncoder};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write as _};
use std::path::Path;

pub use articles::is_article;
pub use course::picture_name;
#[doc(hidden)]
pub use optimized_build::OptimizedBuild;
pub use single_file::has_single_file;

/// The name of the page as a single file.
pub const SINGLE_FILE: &str = "paxoscope.html";

/// The notices of everything that the page and the command contain.
#[doc(hidden)]
pub const LICENSES: &str = "licenses.txt";

const INDEX: &str = "index.html";

/// The policy that `index.html` declares and that docs/deploy.md recommends as a header.
pub const CONTENT_SECURITY_POLICY: &str = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; \
    style-src-attr 'unsafe-inline'; img-src 'self' data: blob:; object-src 'none'; base-uri 'none'; \
    form-action 'none'";

/// A built page: file contents by relative URL.
#[derive(Clone, Default)]
pub struct Site(BTreeMap<String, Vec<u8>>);

impl<'a> FromIterator<(&'a str, &'a [u8])> for Site {
    fn from_iter<I: IntoIterator<Item = (&'a str, &'a [u8])>>(files: I) -> Self {
        Site(files.into_iter().map(|(name, bytes)| (name.to_owned(), bytes.to_vec())).collect())
    }
}

impl Site {
    /// Reads a page that [`Site::write`] wrote.
    pub fn read(folder: &Path) -> Result<Self> {
        let mut site = Site::default();
        site.copy(folder, folder)?;
        site.0.remove(SINGLE_FILE);
        Ok(site)
    }

    /// The files, sorted by name.
    pub fn files(&self) -> impl Iterator<Item = (&str, &[u8])> {
        self.0.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice()))
    }

    /// Writes the page into a folder. An earlier build is replaced; unrelated files stay.
    pub fn write(&self, folder: &Path) -> Result<()> {
        let earlier = offline::listed_files(folder);
        let index = fs::read(folder.join(INDEX)).unwrap_or_default();
        let has = |tag| String::from_utf8_lossy(&index).contains(tag);
        let is_ours = has("<title>Paxoscope</title>") || has(offline::BUILD_TAG) && !earlier.is_empty();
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
            self.files().partition(|(name, _)| [INDEX, offline::WORKER].contains(name));
        for (name, bytes) in first.into_iter().chain(last) {
            write(&folder.join(name), bytes)?;
        }
        for name in earlier.iter().filter(|name| !self.0.contains_key(*name)) {
            fs::remove_file(folder.join(name)).ok();
        }
        Ok(())
    }

    /// The gzipped size of all files. Only the largest article counts, because a visit loads one.
    pub fn gzipped_size(&self) -> usize {
        let (articles, page): (Vec<_>, Vec<_>) = self.files().partition(|(name, _)| is_article(name));
        let largest = articles.into_iter().max_by_key(|(_, bytes)| bytes.len());
        page.into_iter().chain(largest).map(|(_, bytes)| gzip(bytes).len()).sum()
    }

    /// The gzipped size of all files.
    #[deprecated(note = "use `gzipped_size`")]
    pub fn first_visit_size(&self) -> usize {
        self.gzipped_size()
    }

    /// Adds a file, or all files in a folder, named relative to `base`.
    fn copy(&mut self, path: &Path, base: &Path) -> Result<()> {
        for entry in walkdir::WalkDir::new(path) {
            let path = entry?.into_path();
            if path.is_file() {
                let name = path.strip_prefix(base)?.to_string_lossy().replace('\\', "/");
                self.insert(
                    &name,
                    fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?,
                );
            }
        }
        Ok(())
    }

    fn insert(&mut self, name: &str, contents: impl Into<Vec<u8>>) {
        self.0.insert(name.to_owned(), contents.into());
    }

    /// The digest of each file, by name. The articles are left out, because they follow from the other files.
    fn digests(&self) -> serde_json::Value {
        self.files()
            .filter(|(name, _)| !is_article(name))
            .map(|(name, bytes)| (name, digest(bytes)))
            .collect()
    }

    fn bytes(&self, name: &str) -> Result<&[u8]> {
        Ok(self.0.get(name).with_context(|| format!("the page has no {name}"))?)
    }

    fn text(&self, name: &str) -> Result<&str> {
        Ok(str::from_utf8(self.bytes(name)?)?)
    }
}

/// The SHA-256 of some bytes, in hexadecimal.
pub fn sha256(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}

/// The short digest that `static/offline.js` verifies.
fn digest(bytes: &[u8]) -> String {
    sha256(bytes)[..16].to_owned()
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("writing to memory cannot fail")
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

fn write(file: &Path, bytes: &[u8]) -> Result<()> {
    let folder = file.parent().map_or(Ok(()), fs::create_dir_all);
    folder
        .and_then(|()| write_atomically(file, bytes))
        .with_context(|| format!("cannot write {}", file.display()))
}

/// An attribute's value in a line of our `index.html`, whose head has one tag per line.
fn attribute<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    line.split_once(&format!(" {name}=\""))?.1.split('"').next()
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
    fn manual_states_the_policy_that_the_page_declares() {
        let header = format!("\nContent-Security-Policy: {CONTENT_SECURITY_POLICY}\n");
        assert!(include_str!("../../../docs/deploy.md").contains(&header));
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
