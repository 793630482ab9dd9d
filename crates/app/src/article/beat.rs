//! The parts of a construction's slide that the page and the printer share.

use super::html::{Element, element};
use crate::construction::{ChoiceView, RecapRow, RuleMark, RuleView};
use text::say;

/// Renders *the protocol so far*.
pub fn protocol(rules: &[RuleView]) -> Element {
    let group = |rules: &[RuleView]| {
        let is_tried = rules[0].mark == Some(RuleMark::Tried);
        let role = if is_tried { say("beat-tried", &[]) } else { rules[0].role.to_owned() };
        [element("h3").child(role), element("ul").children(rules.iter().map(rule))]
    };
    element("div")
        .class("protocol-so-far")
        .child(element("h2").child(say("beat-protocol", &[])))
        .children(rules.chunk_by(|one, other| one.role == other.role).flat_map(group))
}

fn rule(rule: &RuleView) -> Element {
    let Some(mark) = rule.mark else { return element("li").child(rule.text) };
    let mark: &str = mark.into();
    let description =
        element("span").class("visually-hidden").child(say("beat-mark", &[("mark", mark.into())]));
    element("li").attribute("data-mark", mark).child(description).child(rule.text)
}

/// Renders the failures of a construction, each with the rule that it has forced.
pub fn recap(rows: &[RecapRow]) -> Element {
    let heading = |key| element("th").attribute("scope", "col").child(say(key, &[]));
    let headings = ["recap-problem", "recap-repair", "recap-property"].map(heading);
    let row = |row: &RecapRow| {
        element("tr").children([row.problem, row.repair, &row.property].map(|text| element("td").child(text)))
    };
    element("table")
        .class("recap")
        .child(element("thead").child(element("tr").children(headings)))
        .child(element("tbody").children(rows.iter().map(row)))
}

/// Lists a choice's options on paper. The one under discussion is bold.
pub(super) fn repairs(choices: &[ChoiceView]) -> Element {
    let is_settled = choices.iter().all(|choice| choice.is_right.is_some());
    let option = |choice: &ChoiceView| {
        let is_discussed = choice.is_right == Some(is_settled);
        element("li").child(element(if is_discussed { "b" } else { "span" }).child(choice.text))
    };
    let list = element("ol").attribute("style", &format!("--answer-columns:{}", choices.len()));
    element("div").class("printed-question").child(list.children(choices.iter().map(option)))
}
