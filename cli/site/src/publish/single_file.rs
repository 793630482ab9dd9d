//! The page as one HTML file that opens from `file://`. `static/single-file.js` unpacks it in the browser.

use super::articles::{PLACEHOLDER, TAG};
use super::course::{COURSE_TAG, PICTURE_PREFIX};
use super::earlier_build::in_the_way;
use super::folder::write;
use super::gzip;
use crate::{INDEX, LICENSES, PACKS_TAG, SINGLE_FILE, Site, attribute};
use anyhow::{Result, ensure};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use std::fmt::Write as _;
use std::path::Path;

const LOADER: &str = include_str!("../../../../static/single-file.js");

/// The script that tests the browser. It must run where it stands, even if the browser cannot run the loader.
pub(super) const OLD_BROWSERS: &str = "old-browsers.js";

/// The files that the loader unpacks, besides the module and its bindings.
pub(super) const PACKED: [&str; 8] = [
    "worker.js",
    "speaker.html",
    "speaker.css",
    "speaker.js",
    "editor.js",
    "lesson-syntax.js",
    "rhai-syntax.js",
    "codemirror.js",
];

const FONT_PREFIX: &str = "inter-";

/// The folder of the files that the page fetches. The loader answers for them.
const LECTURES: &str = "lectures/";

/// Whether a folder holds a [`SINGLE_FILE`] that [`Site::write_single_file`] wrote.
pub fn has_single_file(folder: &Path) -> bool {
    std::fs::read_to_string(folder.join(SINGLE_FILE)).is_ok_and(|page| page.contains(r#"id="module.wasm""#))
}

pub(super) fn ensure_single_file_replaceable(folder: &Path) -> Result<()> {
    let file = folder.join(SINGLE_FILE);
    ensure!(file.symlink_metadata().is_err() || has_single_file(folder), in_the_way(&file));
    Ok(())
}

impl Site {
    /// Writes [`SINGLE_FILE`] into a folder.
    pub fn write_single_file(&self, folder: &Path) -> Result<()> {
        ensure_single_file_replaceable(folder)?;
        write(&folder.join(SINGLE_FILE), self.single_file()?.as_bytes())
    }

    /// The page with all its files inlined.
    pub fn single_file(&self) -> Result<String> {
        let mut packed = PACKED.map(|name| (name, name)).to_vec();
        packed.extend(
            self.files().filter(|(name, _)| name.starts_with(LECTURES)).map(|(name, _)| (name, name)),
        );
        let packs = self.packs();
        packed.extend(packs.keys().map(String::as_str).chain(self.worker_files()).map(|name| (name, name)));
        let mut page = String::new();
        let index = self.text(INDEX)?.replacen(TAG, "", 1);
        for line in index.lines().filter(|line| !line.contains(PLACEHOLDER)) {
            let file = attribute(line, "href").unwrap_or_default();
            match attribute(line, "rel") {
                Some("stylesheet") => {
                    writeln!(page, "<style>{}</style>", self.inline(self.text(file)?, FONT_PREFIX))?;
                }
                Some("icon") => {
                    let icon = BASE64_STANDARD.encode(self.text(file)?);
                    writeln!(page, r#"<link rel="icon" href="data:image/svg+xml;base64,{icon}" />"#)?;
                }
                Some("modulepreload") => packed.push(("bindings.js", file)),
                Some("preload") => packed.push(("module.wasm", file)),
                _ if line.trim_start().starts_with(COURSE_TAG) => {
                    writeln!(page, "{}", self.inline(line, PICTURE_PREFIX))?;
                }
                _ if line.contains(PACKS_TAG) => writeln!(page, "{line}")?,
                _ if attribute(line, "src") == Some(OLD_BROWSERS) => {
                    writeln!(page, "<script>{}</script>", self.text(OLD_BROWSERS)?)?;
                }
                _ if ["<link", "<script", "<meta http-equiv", "name=\"build\""]
                    .iter()
                    .any(|tag| line.contains(tag)) => {}
                _ => writeln!(page, "{line}")?,
            }
        }
        let mut scripts = String::new();
        for (id, name) in packed {
            let data = BASE64_STANDARD.encode(gzip(self.bytes(name)?));
            writeln!(scripts, r#"<script type="text/plain" id="{id}">{data}</script>"#)?;
        }
        let licenses = html_escape::encode_text(self.text(LICENSES)?);
        writeln!(scripts, r#"<template id="{LICENSES}">{licenses}</template>"#)?;
        for script in [self.text("start.js")?, self.text("crash.js")?, LOADER] {
            writeln!(scripts, r#"<script type="module">{script}</script>"#)?;
        }
        Ok(page.replacen("</head>", &(scripts + "</head>"), 1))
    }

    /// Replaces the names of the files that start with a prefix with data URLs.
    fn inline(&self, text: &str, prefix: &str) -> String {
        let files = self.files().filter(|(name, _)| name.starts_with(prefix));
        files.fold(text.to_owned(), |text, (name, bytes)| {
            let kind = mime_guess::from_path(name).first_raw().unwrap_or_default();
            text.replace(name, &format!("data:{kind};base64,{}", BASE64_STANDARD.encode(bytes)))
        })
    }
}
