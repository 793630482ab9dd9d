//! Alternative spellings of a script's keywords, message kinds and arrows.

use crate::source::Span;
use protocol::MessageKind;
use text::{Notation, Terms, in_english};

/// Returns the standard spelling of a keyword.
pub(crate) fn keyword(word: Span<'_>) -> String {
    match word.text.to_lowercase().as_str() {
        "recover" | "restarts" | "recovers" => "restart",
        "reboots" => "reboot",
        "kill" | "fail" | "crashes" | "fails" => "crash",
        "lose" => "drop",
        "dup" => "duplicate",
        "delay" => "hold",
        "assert" => "expect",
        "all" | "everything" => "every",
        "violated" => "broken",
        "prepare" => "prepares",
        "send" => "sends",
        other => other,
    }
    .to_owned()
}

/// Like [`keyword`], for the first word of a line. A node name such as `Drop` or `reboot` is left unchanged.
pub(crate) fn first_word(notation: &Notation<'_>, word: Span<'_>) -> String {
    if notation.setup.node_named(word.text).is_some() { word.text.to_owned() } else { keyword(word) }
}

/// Finds a message kind by the lesson's own term, or else by any other name for a message of the protocol.
pub(crate) fn kind(notation: &Notation<'_>, name: &str) -> Option<MessageKind> {
    use MessageKind::{Accept, Accepted, Prepare, Promise, Reject, Success};
    in_english(|| {
        let exact = notation.terms.kind_named(name);
        let kinds = notation.setup.cluster().kinds();
        let common = match name.to_lowercase().as_str() {
            "1a" => Some(Prepare),
            "1b" => Some(Promise),
            "2a" | "accept!" => Some(Accept),
            "2b" => Some(Accepted),
            "nack" | "nak" | "refusal" => Some(Reject),
            "decide" | "decided" => Some(Success),
            _ => None,
        };
        let by =
            |terms: Terms| kinds.iter().copied().find(|&kind| terms.kind(kind).eq_ignore_ascii_case(name));
        let own = kinds.iter().copied().find(|&kind| notation.kind(kind).eq_ignore_ascii_case(name));
        own.filter(|_| notation.setup.cluster().vocabulary().is_some())
            .or(exact)
            .or(common)
            .or_else(|| by(notation.terms))
            .or_else(|| Terms::ALL.into_iter().find_map(|(_, terms)| by(terms)))
    })
}

/// Splits a message at its arrow.
pub(crate) fn arrow(text: Span<'_>) -> Option<(Span<'_>, Span<'_>)> {
    let arrows = ["->>", "->", "→", "=>", "–>", "—>", "⟶", "⇒", "⟹", "➔", "➜", "↦"];
    let (before, after) =
        arrows.into_iter().find_map(|arrow| text.rsplit_once(arrow)).or_else(|| text.rsplit_at_word("to"))?;
    Some((before.part(before.text.trim_end_matches(['-', '='])).trim(), after))
}
