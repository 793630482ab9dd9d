//! Estimates of text sizes, so that layout needs no browser.

/// Estimates the width in pixels of text in a 13 px sans-serif font, erring on the wide side.
pub(crate) fn text_width(text: &str) -> f32 {
    let width = |c| match c {
        ' ' | 'i' | 'j' | 'l' | '.' | ',' | ':' | '·' => 3.7,
        'f' | 'r' | 't' | 'I' | '(' | ')' | '/' | '₀'..='₉' | '¹' | '²' | '³' | '⁴'..='⁹' => 5.2,
        'c' | 's' | 'z' | 'v' | 'x' | 'y' | 'k' => 6.8,
        'm' | 'w' | 'M' | 'W' | '…' | '\u{2e80}'.. => 12.5,
        '×' | '≤' | '<' | '>' | '=' | '+' => 10.0,
        'A'..='Z' => 9.0,
        _ => 7.9,
    };
    text.chars().map(width).sum()
}

/// Estimates a character's width in em, in the widest of the page's fonts. Long text needs more care than a label.
pub(crate) fn em_width(c: char) -> f32 {
    match c {
        'i' | 'j' | 'l' | '\'' | 'I' | 'J' => 0.29,
        ' ' | '.' | ',' | ':' | ';' | '·' | '’' | '/' => 0.33,
        'f' | 'r' | 't' | '(' | ')' | '-' | '!' | '₀'..='₉' => 0.41,
        'c' | 's' | 'z' | '?' | '“' | '”' | '„' => 0.55,
        'k' | 'v' | 'x' | 'y' => 0.6,
        'w' | '+' | '=' | '<' | '>' | '→' => 0.84,
        'm' | 'M' | 'W' | '…' | '%' | '\u{2e80}'.. => 1.0,
        'Ж' | 'Ш' | 'Щ' | 'Ю' => 1.1,
        'ж' | 'ш' | 'щ' | 'ю' | 'ы' | 'ф' | 'Ы' | 'Ф' | 'М' => 0.9,
        'А'..='Я' => 0.78,
        'A'..='Z' | 'Ä' | 'Ö' | 'Ü' => 0.72,
        _ => 0.64,
    }
}

/// Converts a small count to a factor for lengths.
pub(crate) fn count(number: usize) -> f32 {
    f32::from(u16::try_from(number).unwrap_or(u16::MAX))
}
