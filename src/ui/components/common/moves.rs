//! Buttons that apply an event. They are disabled while a task or challenge forbids it.

use super::words::localized_attr;
use crate::ui::store::{send, use_dispatch, use_language};
use app::Simulation;
use scene::Verb;
use sim::{Event, Restrictions};
use yew::prelude::*;

/// Returns the moves that are forbidden now.
#[hook]
pub fn use_restrictions() -> Restrictions {
    use_context::<Restrictions>().unwrap_or_default()
}

#[derive(PartialEq, Properties)]
pub struct MoveProps {
    pub event: Event,
    /// The request to send, if the button applies more than its event.
    #[prop_or_default]
    pub request: Option<Simulation>,
    pub class: &'static str,
    #[prop_or_default]
    pub verb: Option<Verb>,
    /// The accessible name, if it differs from the content.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    #[prop_or_default]
    pub title: Option<AttrValue>,
    #[prop_or_default]
    pub disabled: bool,
    pub children: Html,
}

#[component]
pub fn Move(props: &MoveProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let is_forbidden = use_restrictions().forbid(&props.event);
    let title = if is_forbidden { Some(localized_attr("move-disabled")) } else { props.title.clone() };
    let request = props.request.clone().unwrap_or_else(|| Simulation::Do(props.event.clone()));
    html! {
        <button type="button" class={props.class} data-verb={props.verb.map(Verb::name)} aria-label={props.label.clone()} {title}
            disabled={props.disabled || is_forbidden} onclick={send(&dispatch, request)}>
            { props.children.clone() }
        </button>
    }
}
