//! A lecture or backup as one file, with its pictures as `data:` addresses.
//!
//! A picture's name follows from its bytes, so only its first mention needs them. Earlier releases wrote them at every
//! mention, and such a file can be far larger than the memory. It is therefore read in pieces.

use super::backup::Backup;
use lesson::is_lecture;
use lesson::pictures::{BUNDLE_MAX, Pictures, names, unbundle};
use lesson::share::{Decoder, EncodingError};
use std::collections::BTreeSet;

/// The most text besides the pictures. A browser stores about a tenth of this.
const TEXT_MAX: usize = 100_000_000;

/// The offset from which a text may have pictures. A backup's drafts keep their `data:` addresses.
fn lectures_start(text: &str) -> Option<usize> {
    if is_lecture(text) { Some(0) } else { Backup::lectures_start(text) }
}

/// Returns the mentions of pictures that a download replaces with their bytes, each with its offset.
pub fn picture_places(text: &str) -> Vec<(usize, &str)> {
    let start = lectures_start(text).unwrap_or(text.len());
    let mut seen = BTreeSet::new();
    names(text).filter(|&(offset, name)| offset >= start && seen.insert(name)).collect()
}

#[derive(Debug, PartialEq)]
pub enum UnpackError {
    Encoding(EncodingError),
    TooLarge,
}

/// Separates a file into its text and its pictures.
#[derive(Default)]
pub struct Unpacker {
    decoder: Decoder,
    text: String,
    /// The text that may end in the middle of a picture.
    unread: String,
    is_in_lectures: bool,
    seen: BTreeSet<String>,
}

impl Unpacker {
    /// Reads the next piece, and returns the pictures that are new in it.
    pub fn push(&mut self, bytes: &[u8], is_last: bool) -> Result<Pictures, UnpackError> {
        let (text, is_malformed) = self.decoder.push(bytes, is_last);
        self.unread += &text;
        EncodingError::check(&self.unread, is_malformed).map_err(|error| {
            UnpackError::Encoding(EncodingError { line: self.text.matches('\n').count() + error.line })
        })?;
        let last_gap = || self.unread.rfind([' ', '\n', ')']);
        let end = if is_last { self.unread.len() } else { last_gap().map_or(0, |at| at + 1) };
        let mut piece: String = self.unread.drain(..end).collect();
        if !self.is_in_lectures {
            self.text += &piece;
            let start = lectures_start(&self.text);
            self.is_in_lectures = start.is_some();
            piece = self.text.split_off(start.unwrap_or(self.text.len()));
        }
        let (slim, mut pictures) = unbundle(&piece);
        self.text += &slim;
        if self.text.len() > TEXT_MAX || self.unread.len() > BUNDLE_MAX {
            return Err(UnpackError::TooLarge);
        }
        pictures.retain(|name, _| self.seen.insert(name.clone()));
        Ok(pictures)
    }

    /// The file's text, with a name for each picture.
    pub fn into_text(self) -> String {
        self.text
    }
}
