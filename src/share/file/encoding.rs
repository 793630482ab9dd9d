//! Turns a file's bytes into text. A file is UTF-8, unless a byte order mark says that it is UTF-16.

use crate::text::say;
use encoding_rs::UTF_8;
use std::borrow::Cow;

/// A file is in another encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", say("file-encoding", &[("line", .line.to_string().into())]))]
pub struct EncodingError {
    /// The first line that cannot be decoded, from 1.
    pub line: usize,
}

impl EncodingError {
    /// Checks a decoder's result. UTF-16 without its mark can be valid UTF-8, but is full of NUL characters.
    pub fn check(text: &str, is_malformed: bool) -> Result<(), Self> {
        match text.find(|ch| ch == '\0' || is_malformed && ch == char::REPLACEMENT_CHARACTER) {
            Some(at) => Err(EncodingError { line: text[..at].split('\n').count() }),
            None => Ok(()),
        }
    }
}

/// Decodes a file, and removes its byte order mark.
pub fn decode_text(bytes: &[u8]) -> Result<String, EncodingError> {
    let (text, _, is_malformed) = UTF_8.decode(bytes);
    EncodingError::check(&text, is_malformed)?;
    Ok(text.into_owned())
}

/// Decodes a file or its start well enough to tell what kind of file it is.
pub fn peek_text(bytes: &[u8]) -> Cow<'_, str> {
    UTF_8.decode(bytes).0
}
