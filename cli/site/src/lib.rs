//! The static files of the page, shared by `cargo xtask` and the `paxoscope` command.

#[cfg(feature = "build")]
pub mod build;
#[cfg(any(feature = "build", test))]
mod function_order;
mod live_reload;
#[cfg(feature = "build")]
mod module;
#[path = "../../../build/clutter.rs"]
mod clutter;
mod offline;
mod optimized_build;
#[cfg(feature = "build")]
mod packs;
#[cfg(feature = "publish")]
mod publish;
#[cfg(feature = "serve")]
mod relay;
#[cfg(feature = "preview")]
pub mod serve;
#[cfg(feature = "preview")]
mod watch;

use anyhow::{Context, Result};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

pub use optimized_build::OptimizedBuild;
#[cfg(feature = "publish")]
pub use publish::{
    built_files, has_single_file, picture_name, published_course, stream_atomically, write_atomically,
};

/// The name of the page as a single file.
pub const SINGLE_FILE: &str = "paxoscope.html";

/// The notices of everything that the page and the command contain.
pub const LICENSES: &str = "licenses.txt";

const INDEX: &str = "index.html";

/// The start of the line in the index that gives the addresses of the worker's module and bindings.
const WORKER_TAG: &str = r#"<meta name="worker""#;

/// The start of the line in the index that lists the packs of content.
#[cfg(any(feature = "build", feature = "publish"))]
const PACKS_TAG: &str = r#"<script type="application/json" id="packs">"#;

/// The policy that `index.html` declares and that docs/reference/hosting.md recommends as a header.
///
/// `'wasm-unsafe-eval'` allows compiling WebAssembly, but not JavaScript's `eval`. Inline `style` attributes
/// position the messages; they run no code, and user input never becomes markup. PNG export needs `data:` and
/// `blob:` images.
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
    /// The files, sorted by name.
    pub fn files(&self) -> impl Iterator<Item = (&str, &[u8])> {
        self.0.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice()))
    }

    /// Adds a file, or all files in a folder, named relative to `base`.
    fn copy(&mut self, path: &Path, base: &Path) -> Result<()> {
        for entry in walkdir::WalkDir::new(path) {
            let path = entry?.into_path();
            if path.is_file() && !clutter::is_clutter(&path) {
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

    /// The line of the index that starts with `tag`.
    fn index_line(&self, tag: &str) -> Option<&str> {
        self.text(INDEX).ok()?.lines().map(str::trim).find(|line| line.starts_with(tag))
    }

    fn bytes(&self, name: &str) -> Result<&[u8]> {
        Ok(self.0.get(name).with_context(|| format!("the page has no {name}"))?)
    }

    fn text(&self, name: &str) -> Result<&str> {
        Ok(str::from_utf8(self.bytes(name)?)?)
    }
}

/// Whether a file of a site belongs to its reading edition.
pub fn is_article(name: &str) -> bool {
    name.starts_with("read/") || name.starts_with("questions/")
}

/// The SHA-256 of some bytes, in hexadecimal.
pub fn sha256(bytes: &[u8]) -> String {
    hex::encode(hmac_sha256::Hash::hash(bytes))
}

/// The short digest that `static/offline.js` verifies.
fn digest(bytes: &[u8]) -> String {
    sha256(bytes)[..16].to_owned()
}

/// An attribute's value in a line of our `index.html`, whose head has one tag per line.
fn attribute<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(&format!(" {name}=\""))?;
    rest.split('"').next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn manual_states_the_policy_that_the_page_declares() {
        let header = format!("\nContent-Security-Policy: {CONTENT_SECURITY_POLICY}\n");
        assert!(include_str!("../../../docs/reference/hosting.md").contains(&header));
    }

    #[test]
    fn files_of_editors_and_systems_are_not_copied() -> Result<()> {
        let folder = tempfile::tempdir()?;
        for name in ["a.md", ".DS_Store", "._a.md", ".a.md.swp", "#a.md#", "a.md~", "Thumbs.db"] {
            fs::write(folder.path().join(name), "")?;
        }
        let mut site = Site::default();
        site.copy(folder.path(), folder.path())?;
        assert_eq!(site.0.into_keys().collect::<Vec<_>>(), ["a.md"]);
        Ok(())
    }
}
