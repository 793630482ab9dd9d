//! Packs the content that the page downloads into JSON files. `src/ui/platform/downloads.rs` reads them.

#[path = "../../../build/content.rs"]
mod content;

use super::{PACKS_TAG, Site};
use anyhow::Result;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// A pack ends once it has this many bytes. A lesson then costs a visitor about 25 KB, and a language takes few requests.
const PACK_SIZE: usize = 80_000;

impl Site {
    /// Adds the packs of some files. Returns the tag that lists the paths in each pack.
    pub(super) fn insert_packs(&mut self, files: &Site) -> Result<String> {
        let mut groups: BTreeMap<_, Vec<(usize, Map<String, Value>)>> = BTreeMap::new();
        for (path, bytes) in files.files().filter(|(path, _)| !content::is_in_module(path)) {
            let packs = groups.entry(group(path)).or_default();
            let (mut size, mut texts) = packs.pop_if(|(size, _)| *size < PACK_SIZE).unwrap_or_default();
            size += bytes.len();
            texts.insert(path.to_owned(), files.text(path)?.into());
            packs.push((size, texts));
        }
        let mut list = Map::new();
        for (_, texts) in groups.into_values().flatten() {
            let paths = texts.keys().cloned().collect();
            // Hosts are likelier to compress `.txt` than `.json`.
            list.insert(self.insert_hashed("txt", Value::from(texts).to_string().as_bytes()), paths);
        }
        Ok(format!("{PACKS_TAG}{}</script>", Value::from(list)))
    }
}

/// A pack holds files of one folder and language. The language is in the folder's name, or as in `basics.de.md`.
fn group(path: &str) -> (&str, &str) {
    let (folder, name) = path.rsplit_once('/').unwrap_or_default();
    let language = name.strip_suffix(".md").and_then(|stem| stem.rsplit_once('.'));
    (folder, language.map_or("", |(_, tag)| tag))
}
