//! Reads and checks the pictures of a course.

mod metadata;
mod svg;

pub use metadata::without_metadata;

use super::paths::extension;
use anyhow::Context;
use base64::prelude::{BASE64_STANDARD, Engine as _};
use paxoscope::lesson::public::markdown::regex;
use paxoscope::share::FILE_MAX;
use regex_lite::{Captures, Regex};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

const TYPES: [&str; 7] = ["png", "jpg", "jpeg", "gif", "svg", "webp", "avif"];

const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";

pub fn is_picture(path: &str) -> bool {
    TYPES.contains(&&*extension(path))
}

/// Removes the metadata of the pictures that a text contains as `data:` addresses. A damaged one loses its contents.
pub fn without_embedded_metadata(text: &str) -> String {
    static ADDRESS: LazyLock<Regex> =
        LazyLock::new(|| regex(r"(data:image/[\w.+-]+;base64,)[A-Za-z0-9+/=]+"));
    let cleaned = |found: &Captures<'_>| {
        data_address_without_metadata(&found[0]).ok().flatten().unwrap_or_else(|| found[1].to_owned())
    };
    ADDRESS.replace_all(text, cleaned).into_owned()
}

/// Returns `None` unless the address is a picture's `data:` address.
fn data_address_without_metadata(address: &str) -> anyhow::Result<Option<String>> {
    let parts = address.split_once(";base64,").filter(|(kind, _)| kind.starts_with("data:image/"));
    let Some((kind, data)) = parts else { return Ok(None) };
    let picture = BASE64_STANDARD.decode(data.replace(char::is_whitespace, ""));
    let picture = without_metadata(picture.ok().context("a picture in it is damaged")?)?;
    Ok(Some(format!("{kind};base64,{}", BASE64_STANDARD.encode(picture))))
}

pub fn read(folder: &Path, path: &str) -> Result<Vec<u8>, String> {
    if !is_picture(path) {
        return Err(format!(
            "Browsers can't show {path} as a picture. Use one of these types: {}.",
            TYPES.join(", ")
        ));
    }
    let extension = extension(path);
    let unreadable = |error| format!("Cannot read the picture {path}: {error}");
    let file = folder.join(path).canonicalize().map_err(unreadable)?;
    if !file.starts_with(folder.canonicalize().map_err(unreadable)?) {
        return Err(format!("The picture {path} is outside the course folder. Copy it there."));
    }
    let metadata = file.metadata().map_err(unreadable)?;
    if !metadata.is_file() || metadata.len() > FILE_MAX as u64 {
        return Err(format!("The picture {path} must be a file of at most {} MB.", FILE_MAX / 1_000_000));
    }
    let bytes = fs::read(&file).map_err(unreadable)?;
    if extension == "svg" && !String::from_utf8_lossy(&bytes).contains(SVG_NAMESPACE) {
        return Err(format!(
            "Browsers can't show {path}: its <svg> element needs xmlns=\"{SVG_NAMESPACE}\"."
        ));
    }
    if extension != "svg" && imagesize::blob_size(&bytes).is_err() {
        return Err(format!("The picture {path} is damaged, or is not a picture."));
    }
    Ok(bytes)
}

#[cfg(test)]
mod embedded_tests {
    use super::*;

    #[test]
    fn picture_in_a_text_loses_its_metadata_and_hidden_layers() {
        let svg = |contents: &str| {
            let svg = format!(r#"<svg xmlns="{SVG_NAMESPACE}" xmlns:i="inkscape">{contents}<g/></svg>"#);
            format!("![a](data:image/svg+xml;base64,{})", BASE64_STANDARD.encode(svg))
        };
        let private = r#"<desc>A</desc><g i:groupmode="layer" style="display:none"><text>B</text></g>"#;
        assert_eq!(without_embedded_metadata(&svg(private)), svg(""));
    }
}
