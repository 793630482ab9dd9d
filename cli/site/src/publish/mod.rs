//! Prepares a built page for its readers. The preview of `cargo xtask serve` needs none of this.

mod articles;
mod course;
mod earlier_build;
mod folder;
mod single_file;

use crate::{PACKS_TAG, Site, WORKER_TAG, attribute, is_article};
use flate2::{Compression, write::GzEncoder};
use serde_json::{Map, Value};
use std::io::Write as _;

pub use course::{picture_name, published_course};
pub use earlier_build::built_files;
pub use folder::{stream_atomically, write_atomically};
pub use single_file::has_single_file;

impl Site {
    /// The names of the packs of content, each with the paths in it.
    pub fn packs(&self) -> Map<String, Value> {
        let json = self.index_line(PACKS_TAG).and_then(|line| line.strip_circumfix(PACKS_TAG, "</script>"));
        serde_json::from_str(json.unwrap_or_default()).unwrap_or_default()
    }

    /// The names of the worker's bindings and module.
    pub fn worker_files(&self) -> impl Iterator<Item = &str> {
        ["data-bindings", "data-module"]
            .into_iter()
            .filter_map(|name| attribute(self.index_line(WORKER_TAG)?, name))
    }

    /// The gzipped size of all files. Only the largest article counts, because a visit loads one.
    pub fn gzipped_size(&self) -> usize {
        let (articles, page): (Vec<_>, Vec<_>) = self.files().partition(|(name, _)| is_article(name));
        let largest = articles.into_iter().max_by_key(|(_, bytes)| bytes.len());
        page.into_iter().chain(largest).map(|(_, bytes)| gzip(bytes).len()).sum()
    }
}

pub(crate) fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("writing to memory cannot fail")
}
