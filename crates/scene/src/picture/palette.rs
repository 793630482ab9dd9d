//! Reads colours, dashes, corner radii and fonts from `static/styles/tokens.css`, so that exports match the page.

use protocol::MessageKind;

/// The style sheet that defines the page's design tokens.
const TOKENS: &str = include_str!("../../../../static/styles/tokens.css");

/// The colour theme of a picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Theme {
    /// Dark text on a light background.
    #[default]
    Light,
    /// Light text on a dark background.
    Dark,
}

/// The design tokens of a theme.
#[derive(Clone, Copy, Debug)]
pub struct Palette {
    /// The theme that selects between light and dark colours.
    pub theme: Theme,
}

impl Palette {
    /// Creates the palette for a theme.
    pub fn new(theme: Theme) -> Self {
        Palette { theme }
    }

    /// Returns the colour of a token as `#rrggbb`. An unknown token falls back to the text colour, so that the export
    /// still succeeds.
    pub fn colour(self, name: &str) -> &'static str {
        let value = property(TOKENS, name).or_else(|| property(TOKENS, "ink")).unwrap_or_default();
        let pair = value.strip_prefix("var(--if-light,").and_then(|rest| rest.strip_suffix(')'));
        match (pair.and_then(|pair| pair.split_once(") var(--if-dark,")), self.theme) {
            (Some((light, _)), Theme::Light) => light.trim(),
            (Some((_, dark)), Theme::Dark) => dark.trim(),
            (None, _) => value,
        }
    }

    /// Returns the alternating dash and gap lengths for a message kind. Empty for a solid line.
    pub fn dash(self, kind: MessageKind) -> Vec<f32> {
        lengths(kind_property(kind, "dash").unwrap_or_default())
    }

    /// Returns the left and right corner radii of the label for a message kind.
    pub fn corners(self, kind: MessageKind) -> (f32, f32) {
        match lengths(kind_property(kind, "round").unwrap_or_default())[..] {
            // CSS order: clockwise from the upper left.
            [upper_left, upper_right, _, _] => (upper_left, upper_right),
            [all, ..] => (all, all),
            [] => (0.0, 0.0),
        }
    }

    /// Returns the font stacks for prose and for protocol notation, including their fallbacks.
    pub fn fonts(self) -> (&'static str, &'static str) {
        let font = |name| property(TOKENS, name).unwrap_or("sans-serif");
        (font("font"), font("mono"))
    }
}

/// Returns the value of the first custom property with this name.
fn property(sheet: &'static str, name: &str) -> Option<&'static str> {
    let start = format!("--{name}:");
    let at = sheet.find(&start)? + start.len();
    let value = &sheet[at..];
    Some(value[..value.find(';')?].trim())
}

/// Returns the value of a custom property in the CSS rule for a message kind.
fn kind_property(kind: MessageKind, name: &str) -> Option<&'static str> {
    let selector = format!("[data-kind=\"{}\"]", kind.key());
    let rule = &TOKENS[TOKENS.find(&selector)?..];
    property(&rule[..rule.find('}')?], name)
}

/// Parses the whole-pixel lengths in a CSS value, skipping keywords.
fn lengths(value: &str) -> Vec<f32> {
    let length = |word: &str| word.trim_end_matches("px").parse::<u16>().ok();
    value.split_whitespace().filter_map(length).map(f32::from).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colours_have_light_and_dark_variants() {
        let tokens = [Theme::Light, Theme::Dark].map(|theme| Palette::new(theme).colour("bg"));
        assert!(tokens[0] > tokens[1], "{tokens:?}");
        assert_eq!(
            Palette::new(Theme::Light).colour("value-ink"),
            Palette::new(Theme::Dark).colour("value-ink")
        );
    }

    #[test]
    fn every_colour_has_six_hex_digits() {
        let kinds: Vec<_> = MessageKind::ALL.iter().map(|kind| kind.key()).collect();
        for name in super::super::paint::tokens_used().chain(kinds) {
            for theme in [Theme::Light, Theme::Dark] {
                assert!(property(TOKENS, name).is_some(), "{name}");
                let colour = Palette::new(theme).colour(name);
                let digits = colour.strip_prefix('#').expect("colours start with #");
                assert!(
                    digits.len() == 6 && digits.chars().all(|c| c.is_ascii_hexdigit()),
                    "{name}: {colour}"
                );
            }
        }
    }

    #[test]
    fn message_kinds_differ_in_dash_or_corners() {
        let palette = Palette::new(Theme::Light);
        let looks: Vec<_> =
            MessageKind::ALL.iter().map(|&kind| (palette.dash(kind), palette.corners(kind))).collect();
        for (at, look) in looks.iter().enumerate() {
            assert!(!looks[..at].contains(look), "{look:?}");
        }
        assert_eq!(palette.dash(MessageKind::Prepare), [7.0, 4.0]);
        assert_eq!(palette.corners(MessageKind::Success), (99.0, 5.0));
    }

    #[test]
    fn font_stacks_end_in_a_generic_family() {
        let (prose, code) = Palette::new(Theme::Light).fonts();
        assert!(prose.ends_with("sans-serif") && code.ends_with("monospace"));
    }
}
