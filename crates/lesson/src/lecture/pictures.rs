//! A lecture's own pictures.
//!
//! In the browser, a lecture names each by its content, as in `![A map](picture-0123456789abcdef.png)`, and the bytes are
//! stored apart. A downloaded lecture or backup has a `data:` address in place of each name's first mention, so it is one file.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use pulldown_cmark::{Event, Parser, Tag};
use std::collections::BTreeMap;
use std::ops::Range;

/// The total size of the pictures in one browser's lectures, in bytes.
pub const TOTAL_MAX: usize = 250_000_000;
/// The size of a file with that many pictures, which take a third more as text.
pub const BUNDLE_MAX: usize = 350_000_000;

const PREFIX: &str = "picture-";
const DIGITS: usize = 16;
/// Each extension with its media type.
const TYPES: [(&str, &str); 6] = [
    ("png", "image/png"),
    ("jpg", "image/jpeg"),
    ("gif", "image/gif"),
    ("webp", "image/webp"),
    ("avif", "image/avif"),
    ("svg", "image/svg+xml"),
];

/// The bytes of some pictures, by name.
pub type Pictures = BTreeMap<String, Vec<u8>>;

/// Returns `None` for a type that not every browser shows.
pub fn name_of(media_type: &str, bytes: &[u8]) -> Option<String> {
    let (extension, _) = TYPES.iter().find(|(_, known)| *known == media_type)?;
    let checksum = crc::Crc::<u64>::new(&crc::CRC_64_XZ).checksum(bytes);
    Some(format!("{PREFIX}{checksum:0DIGITS$x}.{extension}"))
}

/// Returns `None` unless this is the name of a stored picture.
pub fn media_type(name: &str) -> Option<&'static str> {
    let (checksum, extension) = name.strip_prefix(PREFIX)?.split_once('.')?;
    let (_, media_type) = TYPES.iter().find(|(known, _)| *known == extension)?;
    (checksum.len() == DIGITS && checksum.chars().all(|c| c.is_ascii_hexdigit())).then_some(media_type)
}

/// The media type of a picture file, by its extension.
pub fn type_of_file(path: &str) -> Option<&'static str> {
    let extension = path.rsplit('.').next()?.to_lowercase().replace("jpeg", "jpg");
    TYPES.iter().find(|(known, _)| *known == extension).map(|(_, media_type)| *media_type)
}

pub fn data_address(name: &str, bytes: &[u8]) -> String {
    format!("data:{};base64,{}", media_type(name).unwrap_or_default(), STANDARD.encode(bytes))
}

/// Finds the names of stored pictures in a text, each with its offset.
pub fn names(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.match_indices(PREFIX).filter_map(|(start, _)| {
        let stem = start + PREFIX.len() + DIGITS + 1;
        let mut candidates =
            TYPES.iter().filter_map(|(extension, _)| text.get(start..stem + extension.len()));
        Some((start, candidates.find(|name| media_type(name).is_some())?))
    })
}

/// Takes the pictures out of a downloaded text, and leaves their names. A damaged one gets a name without bytes, so that
/// it is reported as missing and the rest still opens.
pub fn unbundle(mut text: &str) -> (String, Pictures) {
    let mut slim = String::new();
    let mut pictures = Pictures::new();
    while let Some((before, address)) = text.split_once("data:") {
        slim.push_str(before);
        let typed = TYPES
            .iter()
            .find_map(|(_, kind)| Some((kind, address.strip_prefix(kind)?.strip_prefix(";base64,")?)));
        let Some((kind, rest)) = typed else {
            slim.push_str("data:");
            text = address;
            continue;
        };
        let length =
            rest.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"+/=".contains(byte)).count();
        let bytes = STANDARD.decode(&rest[..length]).unwrap_or_default();
        let name = name_of(kind, &bytes).unwrap_or_default();
        slim.push_str(&name);
        if !bytes.is_empty() {
            pictures.insert(name, bytes);
        }
        text = &rest[length..];
    }
    (slim + text, pictures)
}

/// A picture in an item's text.
pub struct Mention {
    pub address: String,
    /// The name of the file that it came from.
    pub title: String,
    /// The alternative text, without its escapes.
    pub description: String,
    pub range: Range<usize>,
}

impl Mention {
    pub fn markdown(&self) -> String {
        let escaped = |text: &str| -> String {
            let escape = |c: char| "\\[]<>*_`$%&~{\"".contains(c).then_some('\\').into_iter().chain([c]);
            text.chars().filter(|c| !c.is_control()).flat_map(escape).collect()
        };
        let title =
            if self.title.is_empty() { String::new() } else { format!(" \"{}\"", escaped(&self.title)) };
        format!("![{}]({}{title})", escaped(&self.description), self.address.replace(' ', "%20"))
    }
}

pub fn mentions(text: &str) -> Vec<Mention> {
    let mut found: Vec<Mention> = Vec::new();
    for (event, range) in Parser::new(text).into_offset_iter() {
        match (event, found.last_mut()) {
            (Event::Start(Tag::Image { dest_url, title, .. }), _) => {
                found.push(Mention {
                    address: dest_url.to_string(),
                    title: title.to_string(),
                    description: String::new(),
                    range,
                });
            }
            (Event::Text(words) | Event::Code(words), Some(last)) if last.range.contains(&range.start) => {
                last.description += &words;
            }
            _ => {}
        }
    }
    found
}
