//! Small helpers for markup: catalogue text, boolean attributes and plain buttons.

use crate::protocol::NodeId;
use crate::scene::Knowledge;
use crate::text::{say, spoken};
use yew::prelude::*;

/// A sentence of the catalogue, as an attribute.
pub fn phrase(key: &str) -> AttrValue {
    AttrValue::from(say(key, &[]))
}

/// A sentence of the catalogue, as text.
pub fn word(key: &str) -> Html {
    Html::from(phrase(key))
}

/// An element that holds one thing, and has a class or nothing.
#[expect(clippy::ignored_unit_patterns, reason = "in the expansion of a dynamic tag")]
pub fn leaf(name: &'static str, class: &'static str, content: impl Into<Html>) -> Html {
    html! { <@{name} {class}>{ content.into() }</@> }
}

/// The attribute `lang` of what is written in the language with this tag: nothing if the page is, or if nobody knows.
pub fn tongue(tag: &'static str) -> Option<&'static str> {
    Some(tag).filter(|tag| !tag.is_empty() && *tag != spoken())
}

/// Yes or no, as style sheets and screen readers read it.
pub fn flag(is_so: bool) -> &'static str {
    if is_so { "true" } else { "false" }
}

/// The attribute `data-unknown` of what the node that is asked, if one is, can't know of: style sheets grey it.
pub fn unknown(known: Option<&Knowledge>, lacks: impl FnOnce(&Knowledge) -> bool) -> Option<&'static str> {
    known.is_some_and(lacks).then_some("true")
}

/// A button that says what it does.
pub fn button(class: &'static str, words: impl Into<Html>, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {class} {onclick}>{ words.into() }</button> }
}

/// A button with a sign, whose label says what it does.
pub fn icon_button(label: AttrValue, sign: Html, disabled: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="icon" aria-label={label.clone()} title={label} {disabled} {onclick}>{ sign }</button>
    }
}

/// What the node that is asked, if another one is, has heard of this one: its last message.
pub fn heard_by(known: Option<&Knowledge>, node: NodeId) -> Option<String> {
    let known = known.filter(|known| known.knower != node)?;
    Some(known.heard(node).map_or_else(|| say("card-unheard", &[]), str::to_owned))
}

/// What a component renders when it has nothing to show. Yew 0.23 can panic on a component without any node
/// (<https://github.com/yewstack/yew/issues/4092>).
pub fn nothing() -> Html {
    Html::from("")
}
