//! Formats the Fluent messages in `static/text/`. A message that the current language lacks falls back to English.

use super::language::{SOURCES, grouped, with_catalogues};
use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};
use fluent_syntax::ast::{Entry, Expression, PatternElement};

/// An argument of a message.
#[derive(Clone, Debug, PartialEq)]
pub enum Arg {
    /// Text, inserted verbatim.
    Text(String),
    /// A number, for plural forms.
    Number(u32),
}

impl From<&str> for Arg {
    fn from(text: &str) -> Self {
        Arg::Text(text.to_owned())
    }
}

impl From<String> for Arg {
    fn from(text: String) -> Self {
        Arg::Text(text)
    }
}

impl From<u32> for Arg {
    fn from(number: u32) -> Self {
        Arg::Number(number)
    }
}

/// Formats a message. An unknown key is shown in brackets.
pub fn say(key: &str, args: &[(&str, Arg)]) -> String {
    let (id, attribute) = key.split_once('.').map_or((key, None), |(id, attribute)| (id, Some(attribute)));
    with_catalogues(|catalogue| catalogue.format(id, attribute, args)).unwrap_or_else(|| format!("[{key}]"))
}

/// Formats a message in a deck's own terms, or in the standard ones if the deck has none.
pub fn say_as(key: &str, deck: &str, args: &[(&str, Arg)]) -> String {
    attribute(key, deck, args).unwrap_or_else(|| say(key, args))
}

/// Formats a message's attribute, if it has that one.
pub(super) fn attribute(key: &str, name: &str, args: &[(&str, Arg)]) -> Option<String> {
    with_catalogues(|catalogue| catalogue.format(key, Some(name), args))
}

/// Whether a message exists.
pub fn has(key: &str) -> bool {
    with_catalogues(|catalogue| catalogue.bundle.has_message(key).then_some(())).is_some()
}

/// The keys of all English messages.
pub fn keys() -> Vec<String> {
    let key = |entry: &Entry<&str>| match entry {
        Entry::Message(message) => Some(message.id.name.to_owned()),
        _ => None,
    };
    parse(&SOURCES[0].messages().unwrap_or_default()).entries().filter_map(key).collect()
}

/// The messages of one language.
pub(super) struct Messages {
    bundle: FluentBundle<FluentResource>,
    is_rtl: bool,
}

impl Messages {
    pub(super) fn new(tag: &str, messages: &str) -> Self {
        let mut bundle =
            FluentBundle::new(vec![tag.parse().expect("a language's folder is named by its tag")]);
        bundle.add_resource(parse(messages)).expect("message keys are unique");
        bundle.set_formatter(Some(|value, _| match value {
            #[expect(
                clippy::cast_possible_truncation,
                clippy::cast_sign_loss,
                reason = "arguments are `u32`"
            )]
            FluentValue::Number(number) => Some(grouped(number.value as u64)),
            _ => None,
        }));
        let mut catalogue = Messages { bundle, is_rtl: false };
        catalogue.is_rtl = catalogue.format("language-direction", None, &[]).as_deref() == Some("rtl");
        catalogue.bundle.set_use_isolating(catalogue.is_rtl);
        catalogue
    }

    fn format(&self, key: &str, attribute: Option<&str>, args: &[(&str, Arg)]) -> Option<String> {
        let message = self.bundle.get_message(key)?;
        let pattern = match attribute {
            Some(attribute) => message.get_attribute(attribute)?.value(),
            None => message.value()?,
        };
        let is_bare =
            matches!(pattern.elements[..], [PatternElement::Placeable { expression: Expression::Inline(_) }]);
        let mut values = FluentArgs::with_capacity(args.len());
        for (name, arg) in args {
            match arg {
                // Fluent isolates every argument or none. Left-to-right text needs it only around right-to-left values.
                Arg::Text(text) if !self.is_rtl && !is_bare && text.chars().any(is_rtl_char) => {
                    // A ballot with such a name in it still reads from left to right.
                    let isolate = if text.starts_with(is_rtl_char) { '\u{2068}' } else { '\u{2066}' };
                    values.set(*name, format!("{isolate}{text}\u{2069}"));
                }
                Arg::Text(text) => values.set(*name, text.as_str()),
                Arg::Number(number) => values.set(*name, *number),
            }
        }
        // Fluent shows a missing argument by its name, so its errors add nothing.
        Some(self.bundle.format_pattern(pattern, Some(&values), &mut Vec::new()).into_owned())
    }
}

fn parse(messages: &str) -> FluentResource {
    FluentResource::try_new(messages.to_owned()).unwrap_or_else(|(_, errors)| {
        let entry = errors[0].slice.clone().map_or("", |range| &messages[range]);
        panic!("invalid Fluent in static/text: {}\n{entry}", errors[0])
    })
}

/// Whether a character is from a right-to-left script or is a bidirectional control, and so could reorder adjacent
/// text.
fn is_rtl_char(ch: char) -> bool {
    matches!(ch, '\u{590}'..='\u{8ff}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_are_isolated_where_directions_mix() {
        for (direction, value, expected) in [
            ("ltr", "(8,A)", "a (8,A)"),
            ("ltr", "שלום", "a \u{2068}שלום\u{2069}"),
            ("ltr", "(8,א)", "a \u{2066}(8,א)\u{2069}"),
            ("rtl", "(8,A)", "a \u{2068}(8,A)\u{2069}"),
        ] {
            let catalogue =
                Messages::new("he", &format!("language-direction = {direction}\nkey = a {{ $x }}"));
            assert_eq!(catalogue.format("key", None, &[("x", value.into())]).as_deref(), Some(expected));
        }
    }

    #[test]
    fn numbers_select_a_plural_form_and_are_grouped() {
        let catalogue = Messages::new("en", "key = { $n ->\n [one] one step\n *[other] { $n } steps\n }");
        let steps =
            |count: u32| catalogue.format("key", None, &[("n", count.into())]).expect("the message exists");
        assert_eq!([steps(1), steps(12_345)], ["one step", "12,345 steps"]);
    }
}
