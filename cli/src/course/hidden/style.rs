//! Decides from its attributes whether a browser would hide an element.

use paxoscope::lesson::public::markdown::regex;
use regex_lite::Regex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// The classes with which common themes and slide tools hide an element.
const HIDING_CLASSES: &str = "content-hidden d-none hidden hide invisible is-hidden sr-only visually-hidden";

/// The values of an element's attributes by their names, all in lower case.
pub type Attributes = BTreeMap<String, String>;

/// The selectors that a note's own style sheets hide, such as `.answer`, `#key`, `[data-solution` and `aside`.
pub struct StyleSheet(BTreeSet<String>);

impl StyleSheet {
    pub fn new<'a>(sheets: impl Iterator<Item = &'a str>) -> Self {
        static RULE: LazyLock<Regex> = LazyLock::new(|| regex(r"([^{}]+)\{([^{}]*)\}"));
        let mut selectors = BTreeSet::new();
        for rule in sheets.flat_map(|sheet| RULE.captures_iter(sheet)).filter(|rule| is_hiding(&rule[2])) {
            for selector in rule[1].split(',').filter(|selector| !selector.contains("::")) {
                // Only the last class, id or name counts, which hides more than the selector does.
                let subject =
                    selector.trim().rsplit([' ', '\n', '>', '+', '~', '/']).next().unwrap_or_default();
                if let Some(attribute) =
                    subject.strip_prefix('[').and_then(|rest| rest.split([']', '=']).next())
                {
                    selectors.insert(format!("[{}", attribute.to_lowercase()));
                }
                let subject = subject.split([':', '[']).next().unwrap_or_default();
                selectors.insert(subject[subject.rfind(['.', '#']).unwrap_or(0)..].to_lowercase());
            }
        }
        StyleSheet(selectors)
    }

    pub fn hides(&self, name: &str, attributes: &Attributes) -> bool {
        let value = |key: &str| attributes.get(key).map_or("", String::as_str);
        let hides_class = |class: &str| {
            HIDING_CLASSES.split(' ').any(|other| other == class)
                || name == "aside" && class == "notes"
                || self.0.contains(&format!(".{class}"))
        };
        attributes.keys().any(|key| key == "hidden" || self.0.contains(&format!("[{key}")))
            || ["type", "visibility", "data-visibility"].into_iter().any(|key| value(key) == "hidden")
            || value("aria-hidden") == "true"
            || value("display") == "none"
            || is_hiding(value("style"))
            || value("class").split_whitespace().any(hides_class)
            || self.0.contains(&format!("#{}", value("id")))
            || !name.is_empty() && self.0.contains(name)
    }
}

/// Whether CSS declarations make an element invisible.
fn is_hiding(declarations: &str) -> bool {
    static NOISE: LazyLock<Regex> = LazyLock::new(|| regex(r"(?s)/\*.*?\*/|\s|!\s*important"));
    static ZERO: LazyLock<Regex> = LazyLock::new(|| regex(r"^(?:0+\.?0*|\.0+)[a-z%]*$"));
    static FAR_AWAY: LazyLock<Regex> = LazyLock::new(|| regex(r"^-\d{3}"));
    let declarations = NOISE.replace_all(&declarations.to_lowercase(), "").into_owned();
    declarations.split(';').filter_map(|declaration| declaration.split_once(':')).any(|(property, value)| {
        match property {
            "display" => value == "none",
            "visibility" | "content-visibility" => ["hidden", "collapse"].contains(&value),
            "opacity" | "font-size" | "height" | "max-height" | "width" | "max-width" => ZERO.is_match(value),
            "left" | "top" | "margin-left" | "text-indent" => FAR_AWAY.is_match(value),
            "transform" => value == "scale(0)",
            "color" => {
                let is_white = ["white", "#fff", "#ffffff"].contains(&value);
                value == "transparent" || is_white && !declarations.contains("background")
            }
            _ => false,
        }
    })
}
