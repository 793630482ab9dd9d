//! Recognizes files that people drop on the page although it cannot open them.

use text::say;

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
        let content = infer::get(start).map(|kind| kind.extension());
        match (extension.as_deref(), content) {
            (Some("pdf"), _) => Some(Deck::Pdf),
            // The library also finds the signature in a text that only mentions it.
            (_, Some("pdf")) if start.starts_with(b"%") => Some(Deck::Pdf),
            (Some("ppt" | "pptx" | "pptm" | "pps" | "ppsx" | "potx"), _) | (_, Some("pptx")) => {
                Some(Deck::PowerPoint)
            }
            (Some("key"), Some("zip")) => Some(Deck::Keynote),
            (Some("odp" | "fodp"), _) | (_, Some("odp")) => Some(Deck::Impress),
            _ => None,
        }
    }
}

/// Says what a file is and what to do with it, unless it may be text. `start` is its first bytes.
pub fn foreign_format(name: &str, start: &[u8]) -> Option<String> {
    if let Some(deck) = Deck::of(name, start) {
        return Some(say("file-is-deck", &[("name", name.into()), ("format", <&str>::from(deck).into())]));
    }
    let is_binary =
        infer::is_document(start) || infer::archive::is_zip(start) || infer::archive::is_gz(start);
    is_binary.then(|| say("file-is-archive", &[("name", name.into())]))
}
