//! Base64 without padding.

use base64::Engine as _;
use base64::engine::general_purpose::{GeneralPurpose, STANDARD_NO_PAD, URL_SAFE_NO_PAD};

/// The Base64 alphabet, identified by its two non-alphanumeric characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Alphabet {
    /// `+` and `/`.
    Usual,
    /// `-` and `_`, which are URL-safe.
    InAddresses,
}

impl Alphabet {
    fn engine(self) -> GeneralPurpose {
        match self {
            Alphabet::Usual => STANDARD_NO_PAD,
            Alphabet::InAddresses => URL_SAFE_NO_PAD,
        }
    }
}

/// Encodes bytes.
pub fn encode(bytes: &[u8], alphabet: Alphabet) -> String {
    alphabet.engine().encode(bytes)
}

/// Decodes the output of [`encode`]. Padding and non-canonical encodings are rejected.
pub fn decode(text: &str, alphabet: Alphabet) -> Option<Vec<u8>> {
    alphabet.engine().decode(text).ok()
}
