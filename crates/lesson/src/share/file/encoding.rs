//! Turns a file's bytes into text. A file is UTF-8, unless a byte order mark says that it is UTF-16.

use encoding_rs::{Encoding, UTF_8, UTF_16BE};
use text::say;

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

/// Decodes a file piece by piece. It leaves the decoding to the standard library, because the decoders of `encoding_rs`
/// would bring the tables of all other encodings into the page.
#[derive(Default)]
pub struct Decoder {
    encoding: Option<&'static Encoding>,
    /// The bytes of a character, or of the byte order mark, that the next piece completes.
    rest: Vec<u8>,
}

impl Decoder {
    /// Returns the text that these bytes complete, and whether any of them had to be replaced.
    pub fn push(&mut self, bytes: &[u8], is_last: bool) -> (String, bool) {
        const MARK_LENGTH_MAX: usize = 3;
        self.rest.extend_from_slice(bytes);
        if self.encoding.is_none() && (is_last || self.rest.len() >= MARK_LENGTH_MAX) {
            let (encoding, mark_length) = Encoding::for_bom(&self.rest).unwrap_or((UTF_8, 0));
            self.rest.drain(..mark_length);
            self.encoding = Some(encoding);
        }
        match self.encoding {
            None => Default::default(),
            Some(encoding) if encoding == UTF_8 => self.utf_8(is_last),
            Some(encoding) if encoding == UTF_16BE => self.utf_16(u16::from_be_bytes, is_last),
            Some(_) => self.utf_16(u16::from_le_bytes, is_last),
        }
    }

    fn utf_8(&mut self, is_last: bool) -> (String, bool) {
        let error = str::from_utf8(&self.rest).err();
        let cut = error.filter(|error| error.error_len().is_none() && !is_last);
        let end = cut.map_or(self.rest.len(), |error| error.valid_up_to());
        let text = String::from_utf8_lossy(self.rest.drain(..end).as_slice()).into_owned();
        (text, error.is_some() && cut.is_none())
    }

    fn utf_16(&mut self, unit: fn([u8; 2]) -> u16, is_last: bool) -> (String, bool) {
        const FIRST_OF_PAIR: std::ops::Range<u16> = 0xd800..0xdc00;
        let mut units: Vec<u16> = self.rest.as_chunks().0.iter().copied().map(unit).collect();
        units.pop_if(|last| FIRST_OF_PAIR.contains(last) && !is_last);
        self.rest.drain(..2 * units.len());
        // Half a pair stands for the odd byte at the end of a file.
        units.extend((is_last && !self.rest.is_empty()).then_some(FIRST_OF_PAIR.start));
        String::from_utf16(&units)
            .map_or_else(|_| (String::from_utf16_lossy(&units), true), |text| (text, false))
    }
}

/// Decodes a file, and removes its byte order mark.
pub fn decode_text(bytes: &[u8]) -> Result<String, EncodingError> {
    let (text, is_malformed) = Decoder::default().push(bytes, true);
    EncodingError::check(&text, is_malformed)?;
    Ok(text)
}

/// Decodes a file or its start well enough to tell what kind of file it is.
pub fn peek_text(bytes: &[u8]) -> String {
    Decoder::default().push(bytes, true).0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pieces_of_any_length_give_the_same_text_and_a_cut_character_is_reported() {
        let text = "a\u{e4}\n\u{20ac}\u{1f600}";
        let marked = format!("\u{feff}{text}");
        let utf_16 = |bytes: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(bytes).collect();
        let files: [Vec<u8>; 4] =
            [text.into(), marked.clone().into(), utf_16(u16::to_le_bytes), utf_16(u16::to_be_bytes)];
        for file in files {
            for length in 1..=file.len() {
                let mut decoder = Decoder::default();
                let mut pieces: Vec<_> =
                    file.chunks(length).map(|piece| decoder.push(piece, false)).collect();
                pieces.push(decoder.push(&[], true));
                assert!(pieces.iter().all(|(_, is_malformed)| !is_malformed));
                assert_eq!(pieces.into_iter().map(|(piece, _)| piece).collect::<String>(), text);
            }
            for missing in 1..4 {
                assert_eq!(decode_text(&file[..file.len() - missing]), Err(EncodingError { line: 2 }));
            }
        }
    }
}
