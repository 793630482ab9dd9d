//! The copy of a lesson or lecture that others get. The lessons that it links to are within it, and have notes too.

use super::link::lesson::{OWN_LINK, parse_own_link, write_own_link};
use crate::public::markdown::regex;
use crate::public::{SpeakerNotes, without_private_text};
use regex_lite::{Captures, Regex};
use std::sync::LazyLock;

/// The most text that is unpacked from the links of one source. A short link can hold a long text with further links.
const LINKED_BYTES_MAX: usize = 1_000_000;
const DEPTH_MAX: usize = 4;

/// Returns a source without its comments, and perhaps without its speaker notes.
pub fn public_source(source: &str, notes: SpeakerNotes) -> String {
    with_public_links(source, notes, DEPTH_MAX, &mut { LINKED_BYTES_MAX })
}

/// A link beyond the limits loses its contents.
fn with_public_links(source: &str, notes: SpeakerNotes, depth_left: usize, bytes_left: &mut usize) -> String {
    static LINK: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)(own(?:[/.]|%2F))([\w-]{16,})"));
    let public_link = |found: &Captures<'_>| {
        if depth_left == 0 || *bytes_left == 0 {
            return found[1].to_owned();
        }
        let Some(linked) = parse_own_link(&found[2]) else { return found[0].to_owned() };
        *bytes_left = bytes_left.saturating_sub(linked.len());
        let public = with_public_links(&linked, notes, depth_left - 1, bytes_left);
        let link = write_own_link(&public).unwrap_or_default();
        [&found[1], link.trim_start_matches(OWN_LINK)].concat()
    };
    LINK.replace_all(&without_private_text(source, notes), public_link).into_owned()
}
