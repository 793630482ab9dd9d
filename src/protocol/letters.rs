//! The characters allowed in names and values. Stored runs depend on this set, so it may only grow.

/// Whether this may stand within a name. Every letter and digit of Unicode may.
pub fn is_letter_or_digit(sign: char) -> bool {
    #[expect(clippy::match_same_arms, reason = "each arm is of one kind of signs")]
    match sign {
        ..='\u{7f}' => sign.is_ascii_alphanumeric(),
        '\u{80}'..='\u{bf}' => "ª²³µ¹º¼½¾".contains(sign),
        '×' | '÷' => false,
        // Spaces and dashes; arrows and mathematics; lines, shapes and pictures; punctuation of East Asia.
        '\u{2000}'..='\u{206f}' | '\u{2190}'..='\u{245f}' => false,
        '\u{2500}'..='\u{2775}' | '\u{2794}'..='\u{2bff}' => false,
        '\u{3000}'..='\u{3004}' | '\u{3008}'..='\u{3020}' => false,
        // Private signs, and those that only change how others look.
        '\u{e000}'..='\u{f8ff}' | '\u{fe00}'..='\u{fe6f}' | '\u{feff}' | '\u{fff0}'..='\u{ffff}' => false,
        '\u{1f300}'..='\u{1faff}' | '\u{e0000}'.. => false,
        _ => true,
    }
}

/// Whether a text is shown as it is: something of it can be seen, and nothing in it hides or turns what stands around it.
pub fn is_plain(text: &str) -> bool {
    let is_unseen = |sign: char| {
        sign.is_whitespace() || matches!(sign, '\u{200c}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}')
    };
    let is_odd = |sign: char| {
        sign.is_control()
            || matches!(sign, '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{17b4}' | '\u{17b5}' | '\u{180e}'
                | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{3164}'
                | '\u{feff}' | '\u{ffa0}' | '\u{fff9}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}')
    };
    !text.chars().any(is_odd) && !text.chars().all(is_unseen)
}

/// Whether a name may begin with this: anything but a digit that would make a number of it.
pub fn is_letter(sign: char) -> bool {
    is_letter_or_digit(sign) && !sign.is_ascii_digit()
}

/// Whether a node may have this name in a lesson or a setting. A longer one would not fit on a card.
pub(crate) fn is_name(text: &str) -> bool {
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
    fn every_letter_and_digit_of_unicode_may_stand_in_a_name() {
        for sign in (char::MIN..=char::MAX).filter(|sign| sign.is_alphanumeric()) {
            assert!(is_letter_or_digit(sign), "{sign} {:x}", u32::from(sign));
            assert!(is_letter(sign) || !sign.is_alphabetic(), "{sign} {:x}", u32::from(sign));
        }
    }

    #[test]
    fn what_hides_or_turns_others_is_not_plain() {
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
    fn what_is_no_letter_may_not() {
        for sign in " .,;:-_→–…“”«»¬·×÷≤√✓★☃😀\u{a0}\u{200b}\u{202e}\u{3000}\u{feff}\u{fffd}\n".chars()
        {
            assert!(!is_letter_or_digit(sign), "{sign} {:x}", u32::from(sign));
        }
    }
}
