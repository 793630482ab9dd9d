//! The rules of a protocol, for the page and for a printed lecture.

use super::html::{Element, element};
use text::say;

/// `sections` has the catalogue key of each section, and the attributes of its rules.
pub fn rule_card(sections: &[(&str, &[&str])], heading: &'static str) -> Element {
    let section = |&(key, rules): &(&str, &[&str])| {
        let rules = rules.iter().map(|rule| element("li").child(say(&format!("{key}.{rule}"), &[])));
        element("section").child(element(heading).child(say(key, &[]))).child(element("ul").children(rules))
    };
    element("div").class("rule-card").children(sections.iter().map(section))
}
