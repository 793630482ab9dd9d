//! Small helpers for markup: catalogue text, boolean attributes and plain buttons.

use crate::ui::store::slot_attribute;
use protocol::MessageKind;
use scene::stage::emphasis::is_reply;
use text::{current_language, say};
use yew::prelude::*;

/// Returns a catalogue message as an attribute value.
pub fn localized_attr(key: &str) -> AttrValue {
    AttrValue::from(say(key, &[]))
}

/// Returns a catalogue message as a text node.
pub fn localized(key: &str) -> Html {
    Html::from(localized_attr(key))
}

/// Renders an element with a single child and a class, which may be empty.
#[expect(clippy::ignored_unit_patterns, reason = "in the expansion of a dynamic tag")]
pub fn leaf(name: &'static str, class: &'static str, content: impl Into<Html>) -> Html {
    html! { <@{name} {class}>{ content.into() }</@> }
}

/// Returns the `lang` attribute for text in this language, or `None` if it is the page's language or unknown.
pub fn lang_attr(tag: &'static str) -> Option<&'static str> {
    Some(tag).filter(|tag| !tag.is_empty() && *tag != current_language())
}

/// Formats a boolean for a data or ARIA attribute.
pub fn flag(value: bool) -> &'static str {
    if value { "true" } else { "false" }
}

/// Renders a button with a text label.
pub fn button(class: &'static str, label: impl Into<Html>, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {class} {onclick}>{ label.into() }</button> }
}

/// Renders a button with an icon, and a label for its tooltip and screen readers.
pub fn icon_button(label: AttrValue, icon: Html, disabled: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="icon" aria-label={label.clone()} title={label} {disabled} {onclick}>{ icon }</button>
    }
}

/// Returns the output of a component with no content. Yew 0.23 can panic on a component that renders no node
/// (<https://github.com/yewstack/yew/issues/4092>).
pub fn nothing() -> Html {
    Html::from("")
}

/// Renders a message's mark in a list, in the colour that it has on the stage. Requests are filled, and replies outlined.
pub fn swatch(kind: MessageKind, owner: Option<usize>) -> Html {
    html! {
        <span class="swatch" data-kind={kind.key()} data-owner={owner.map(slot_attribute)} data-reply={flag(is_reply(kind))} aria-hidden="true"></span>
    }
}

/// Renders a list that opens on request.
pub fn folded_list<'a>(summary: &str, items: impl Iterator<Item = &'a str>) -> Html {
    html! {
        <details class="folded-list">
            { leaf("summary", "", summary) }
            <ul tabindex="0">{ for items.map(|item| leaf("li", "", item)) }</ul>
        </details>
    }
}
