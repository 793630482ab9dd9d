//! Resolves and compares the names in a script.

use crate::LessonError;
use crate::source::Span;
use protocol::{FieldKey, NodeId};
use text::{Arg, Notation, Terms, in_english};
use unicode_normalization::UnicodeNormalization;

/// Parses the name of a node's field, given in the deck's terms, in the standard terms or as its key.
pub(crate) fn field_key(
    notation: &Notation<'_>,
    node: NodeId,
    name: Span<'_>,
) -> Result<FieldKey, LessonError> {
    let fields = notation.setup.start()[node.index()].fields(notation.setup, node);
    let keys: Vec<FieldKey> = fields.iter().map(|field| field.key).collect();
    let by_any_deck = |key: &FieldKey| {
        Terms::ALL.iter().any(|&(_, terms)| {
            name.text.eq_ignore_ascii_case(&Notation { terms, ..*notation }.field_name(*key))
        })
    };
    in_english(|| {
        notation.terms.field_named(name.text, &keys).or_else(|| keys.iter().copied().find(by_any_deck))
    })
    .ok_or_else(|| {
        let known: Vec<String> = in_english(|| fields.iter().map(|f| notation.field_name(f.key)).collect());
        let node = Arg::from(notation.setup.name(node));
        let args = [("text", name.text.into()), ("node", node), ("fields", known.join(", ").into())];
        name.error("lesson-unknown-field", &args)
    })
}

/// Whether the text is one of the ways to write that there is no value.
pub(crate) fn means_none(text: &str) -> bool {
    ["none", "⊥", "∅", "nil", "null"].contains(&text.to_lowercase().as_str())
}

/// Normalizes text for comparison. Removes whitespace and underscores, as in `σ21_2`, and converts superscript and
/// subscript digits to plain digits.
pub(crate) fn normalized(text: &str) -> String {
    let plain = |c: char| {
        const SUPERSCRIPTS: &str = "⁰¹²³⁴⁵⁶⁷⁸⁹";
        let subscript = u32::from(c).checked_sub(0x2080).filter(|&digit| digit < 10);
        let superscript =
            || SUPERSCRIPTS.chars().position(|other| other == c).and_then(|digit| u32::try_from(digit).ok());
        subscript.or_else(superscript).and_then(|digit| char::from_digit(digit, 10)).unwrap_or(c)
    };
    text.nfc().filter(|c| !c.is_whitespace() && *c != '_').map(plain).collect()
}
