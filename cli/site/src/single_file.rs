//! The page as one HTML file that opens from `file://`. `static/single-file.js` unpacks it in the browser.

use super::{INDEX, SINGLE_FILE, Site, attribute, gzip, write};
use anyhow::Result;
use base64::prelude::{BASE64_STANDARD, Engine as _};
use std::fmt::Write as _;
use std::path::Path;

const LOADER: &str = include_str!("../../../static/single-file.js");

impl Site {
    /// Writes [`SINGLE_FILE`] into a folder.
    pub fn write_single_file(&self, folder: &Path) -> Result<()> {
        write(&folder.join(SINGLE_FILE), self.single_file()?.as_bytes())
    }

    /// The page with all its files inlined.
    pub fn single_file(&self) -> Result<String> {
        let mut packed =
            ["worker.js", "speaker.html", "speaker.css", "speaker.js"].map(|name| (name, name)).to_vec();
        let mut page = String::new();
        for line in self.text(INDEX)?.lines() {
            let file = attribute(line, "href").unwrap_or_default();
            match attribute(line, "rel") {
                Some("stylesheet") => writeln!(page, "<style>{}</style>", self.text(file)?)?,
                Some("icon") => {
                    let icon = BASE64_STANDARD.encode(self.text(file)?);
                    writeln!(page, r#"<link rel="icon" href="data:image/svg+xml;base64,{icon}" />"#)?;
                }
                Some("modulepreload") => packed.push(("bindings.js", file)),
                Some("preload") => packed.push(("module.wasm", file)),
                _ if ["<link", "<script", "http-equiv", "name=\"build\""]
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
        for script in [self.text("start.js")?, LOADER] {
            writeln!(scripts, r#"<script type="module">{script}</script>"#)?;
        }
        Ok(page.replacen("</head>", &(scripts + "</head>"), 1))
    }
}
