//! Decodes text files. Legacy encodings cannot be told apart, so they are refused.

use crate::text::say;

/// A file is neither UTF-8 nor UTF-16.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", say("file-encoding", &[("line", .line.to_string().into())]))]
pub struct EncodingError {
    /// The first line that cannot be decoded, from 1.
    pub line: usize,
}

/// Decodes UTF-8 or UTF-16, with or without a byte order mark.
pub fn decode_text(bytes: &[u8]) -> Result<String, EncodingError> {
    let utf16 = |unit: fn([u8; 2]) -> u16| {
        let (pairs, rest) = bytes.as_chunks();
        let text: Option<String> =
            char::decode_utf16(pairs.iter().copied().map(unit)).map(Result::ok).collect();
        // UTF-32 read as UTF-16 is full of NUL characters.
        text.filter(|text| rest.is_empty() && !text.contains('\0')).ok_or(EncodingError { line: 1 })
    };
    // All our formats start with an ASCII character, which reveals the byte order.
    let text = match bytes {
        [0xff, 0xfe, ..] | [_, 0, ..] => utf16(u16::from_le_bytes)?,
        [0xfe, 0xff, ..] | [0, _, ..] => utf16(u16::from_be_bytes)?,
        _ => str::from_utf8(bytes)
            .map_err(|error| EncodingError {
                line: bytes[..error.valid_up_to()].split(|&byte| byte == b'\n').count(),
            })?
            .to_owned(),
    };
    Ok(text.strip_prefix('\u{feff}').map(str::to_owned).unwrap_or(text))
}
