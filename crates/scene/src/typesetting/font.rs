//! The widths of text, which `build/fonts.rs` reads from the font. The font has no kerning, so widths add up.

type Advances = &'static [(char, u16)];

const REGULAR: Advances = include!(concat!(env!("OUT_DIR"), "/regular_advances.rs"));
const BOLD: Advances = include!(concat!(env!("OUT_DIR"), "/bold_advances.rs"));

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    Regular,
    Bold,
}

/// Our font in one size and weight. Widths have the unit of the size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    pub size: f32,
    pub weight: Weight,
}

impl Font {
    /// The text on the stage, in pixels at unit 1.
    pub const STAGE: Font = Font::regular(13.0);
    pub const STAGE_BOLD: Font = Font::bold(13.0);
    /// These measure in em.
    pub const EM: Font = Font::regular(1.0);
    pub const EM_BOLD: Font = Font::bold(1.0);

    pub const fn regular(size: f32) -> Self {
        Font { size, weight: Weight::Regular }
    }

    pub const fn bold(size: f32) -> Self {
        Font { size, weight: Weight::Bold }
    }

    pub fn advance(self, character: char) -> f32 {
        let advances = if self.weight == Weight::Bold { BOLD } else { REGULAR };
        let found = advances.binary_search_by_key(&character, |&(known, _)| known);
        self.size * found.map_or_else(|_| fallback_bound(character), |at| f32::from(advances[at].1) / 1000.0)
    }

    pub fn width(self, text: &str) -> f32 {
        text.chars().map(|character| self.advance(character)).sum()
    }

    /// Returns the first of a text's forms that fits.
    pub fn fitting(self, forms: impl IntoIterator<Item = String>, room: f32) -> Option<String> {
        forms.into_iter().find(|form| self.width(form) <= room)
    }

    /// Returns the text, or as much of it as fits before an ellipsis.
    pub fn truncated(self, text: &str, room: f32) -> String {
        let starts = text.char_indices().rev().map(|(end, _)| format!("{}…", text[..end].trim_end()));
        self.fitting([text.to_owned()].into_iter().chain(starts), room).unwrap_or_default()
    }

    /// Breaks text into lines between its words.
    pub fn wrapped(self, text: &str, room: f32) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for word in text.split(' ') {
            match lines.last_mut() {
                Some(line) if self.width(&format!("{line} {word}")) <= room => line.extend([" ", word]),
                _ => lines.push(self.truncated(word, room)),
            }
        }
        lines
    }
}

/// Bounds the width of a character that one of the reader's own fonts will draw, in em.
fn fallback_bound(character: char) -> f32 {
    match character {
        // Combining accents and joiners take no room.
        '\u{300}'..='\u{36f}' | '\u{200b}'..='\u{200f}' | '\u{fe0f}' => 0.0,
        '⟨' | '⟩' => 0.6,
        'א'..='ת' => 0.85,
        // Other European alphabets, and Chinese, Japanese and Korean.
        ..='\u{5ff}' | '\u{2e80}'..='\u{d7ff}' => 1.1,
        _ => 1.4,
    }
}
