//! Reads and checks the pictures of a course.

mod metadata;
mod svg;

pub use metadata::without_metadata;

use super::paths::extension;
use paxoscope::share::FILE_MAX;
use std::fs;
use std::path::Path;

const TYPES: [&str; 7] = ["png", "jpg", "jpeg", "gif", "svg", "webp", "avif"];

const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";

pub fn is_picture(path: &str) -> bool {
    TYPES.contains(&&*extension(path))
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
