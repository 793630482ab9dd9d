//! The characters allowed in names and values. Stored runs depend on this set, so it may only grow.

/// Whether a character may appear in a name. This includes every Unicode letter and digit.
pub fn is_letter_or_digit(ch: char) -> bool {
    #[expect(clippy::match_same_arms, reason = "each arm is one category of characters")]
    match ch {
        ..='\u{7f}' => ch.is_ascii_alphanumeric(),
        '\u{80}'..='\u{bf}' => "ª²³µ¹º¼½¾".contains(ch),
        '×' | '÷' => false,
        // Spaces and dashes; arrows and mathematical symbols; box drawing, shapes and dingbats; CJK punctuation.
        '\u{2000}'..='\u{206f}' | '\u{2190}'..='\u{245f}' => false,
        '\u{2500}'..='\u{2775}' | '\u{2794}'..='\u{2bff}' => false,
        '\u{3000}'..='\u{3004}' | '\u{3008}'..='\u{3020}' => false,
        // Private-use characters, variation selectors and other modifiers.
        '\u{e000}'..='\u{f8ff}' | '\u{fe00}'..='\u{fe6f}' | '\u{feff}' | '\u{fff0}'..='\u{ffff}' => false,
        '\u{1f300}'..='\u{1faff}' | '\u{e0000}'.. => false,
        _ => true,
    }
}

/// Whether text displays as written: it has a visible character, and no control, invisible or bidirectional formatting
/// characters.
pub fn is_plain(text: &str) -> bool {
    let is_invisible =
        |ch: char| ch.is_whitespace() || matches!(ch, '\u{200c}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}');
    let is_forbidden = |ch: char| {
        ch.is_control()
            || matches!(ch, '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{17b4}' | '\u{17b5}' | '\u{180e}'
                | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{3164}'
                | '\u{feff}' | '\u{ffa0}' | '\u{fff9}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}')
    };
    !text.chars().any(is_forbidden) && !text.chars().all(is_invisible)
}

/// Whether a name may start with a character. ASCII digits are excluded, so that a name cannot be read as a number.
pub fn is_letter(ch: char) -> bool {
    is_letter_or_digit(ch) && !ch.is_ascii_digit()
}

/// Whether text is a valid node name in a lesson or a setting. The length limit makes the name fit on a card.
pub fn is_name(text: &str) -> bool {
    const LENGTH_MAX: usize = 12;
    text.starts_with(is_letter)
        && !text.ends_with('-')
        && text.chars().all(|c| is_letter_or_digit(c) || matches!(c, '-' | '_'))
        && text.chars().count() <= LENGTH_MAX
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_allow_every_unicode_letter_and_digit() {
        for ch in (char::MIN..=char::MAX).filter(|ch| ch.is_alphanumeric()) {
            assert!(is_letter_or_digit(ch), "{ch} {:x}", u32::from(ch));
            assert!(is_letter(ch) || !ch.is_alphabetic(), "{ch} {:x}", u32::from(ch));
        }
    }

    #[test]
    fn invisible_and_bidi_characters_are_not_plain() {
        for text in ["foo", "a b", "שלום", "größer", "👩\u{200d}🚀", "می\u{200c}خواهم", "✓", "$20; x"]
        {
            assert!(is_plain(text), "{text:?}");
        }
        for text in
            ["", " ", "\u{200b}", "\u{200d}", "\u{202e}oof", "a\nb", "a\u{2066}", "\u{3164}", "x\u{0}"]
        {
            assert!(!is_plain(text), "{text:?}");
        }
    }

    #[test]
    fn names_reject_punctuation_and_symbols() {
        for ch in " .,;:-_→–…“”«»¬·×÷≤√✓★☃😀\u{a0}\u{200b}\u{202e}\u{3000}\u{feff}\u{fffd}\n".chars()
        {
            assert!(!is_letter_or_digit(ch), "{ch} {:x}", u32::from(ch));
        }
    }
}
