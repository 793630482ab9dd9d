//! Recognizes files that people drop on the page although it cannot open them.

use crate::text::say;

/// A format in which slides are kept.
#[derive(Clone, Copy, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
enum Deck {
    Pdf,
    PowerPoint,
    Keynote,
    Impress,
}

impl Deck {
    fn of(name: &str, start: &[u8]) -> Option<Self> {
        let extension = name.rsplit_once('.').map(|(_, extension)| extension.to_lowercase());
        let mentions = |text: &[u8]| start.windows(text.len()).any(|window| window == text);
        let is_zip = start.starts_with(b"PK\x03\x04");
        match extension.as_deref() {
            _ if start.starts_with(b"%PDF-") => Some(Deck::Pdf),
            Some("pdf") => Some(Deck::Pdf),
            Some("ppt" | "pptx" | "pptm" | "pps" | "ppsx" | "potx") => Some(Deck::PowerPoint),
            Some("key") if is_zip => Some(Deck::Keynote),
            Some("odp" | "fodp") => Some(Deck::Impress),
            _ if is_zip && mentions(b"ppt/") => Some(Deck::PowerPoint),
            _ if is_zip && mentions(b"opendocument.presentation") => Some(Deck::Impress),
            _ => None,
        }
    }
}

/// Says what a file is and what to do with it, unless it may be text. `start` is its first bytes.
pub fn foreign_format(name: &str, start: &[u8]) -> Option<String> {
    const BINARY_STARTS: [&[u8]; 3] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0", b"\x1f\x8b"];
    if let Some(deck) = Deck::of(name, start) {
        return Some(say("file-is-deck", &[("name", name.into()), ("format", <&str>::from(deck).into())]));
    }
    let is_binary = BINARY_STARTS.iter().any(|signature| start.starts_with(signature));
    is_binary.then(|| say("file-is-archive", &[("name", name.into())]))
}
