//! Links to custom lessons. The link contains the lesson's compressed source.

use super::LINK_MAX;
use super::base64::{Alphabet, decode, encode};

/// The prefix of a custom lesson's link.
pub const OWN_LINK: &str = "#/own/";

/// A position in a custom lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnPlace {
    /// The lesson's compressed source.
    pub code: String,
    /// The stop, from 0.
    pub stop: usize,
}

/// The limit on the decompressed source, in bytes. It matches the limit of `lesson::parse` and keeps a small link from
/// exhausting memory.
const SOURCE_MAX: usize = 100_000;

/// Encodes a lesson as a link starting at `#`. Returns `None` if it is too long.
pub fn write_own_link(source: &str) -> Option<String> {
    let packed = miniz_oxide::deflate::compress_to_vec(source.as_bytes(), 10);
    let link = [OWN_LINK, &encode(&packed, Alphabet::InAddresses)].concat();
    (link.len() <= LINK_MAX * 4).then_some(link)
}

/// Decodes the text after [`OWN_LINK`]. Returns `None` if it is invalid.
pub fn parse_own_link(code: &str) -> Option<String> {
    let packed = decode(code, Alphabet::InAddresses)?;
    let source = miniz_oxide::inflate::decompress_to_vec_with_limit(&packed, SOURCE_MAX).ok()?;
    String::from_utf8(source).ok()
}
