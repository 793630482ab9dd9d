//! The inspector, which explains the selected node, link or message, or else the last step.

use super::links::{Links, link_list};
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::moves::use_restrictions;
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr};
use crate::ui::components::node_view::see_as_button;
use crate::ui::pages::glossary::marked;
use crate::ui::store::{Dispatch, OpenRunProps, target_attribute, use_dispatch, use_language};
use app::Simulation;
use protocol::synod::Config;
use protocol::{Act, NodeId, Role, Value};
use scene::{MessagePanel, Target, View};
use sim::Event;
use text::{Met, Vocabulary};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The Inspector region: the selected node or message, and the last step.
#[component]
pub fn Inspector(OpenRunProps { run }: &OpenRunProps) -> Html {
    let dispatch = &use_dispatch();
    let session = run.session();
    let view = &run.view();
    let step = scene::step_panel(view);
    let met = Met::default();
    let node = match session.selection {
        Some(Target::Node(node)) if view.world.hides(node) => {
            see_as_button(dispatch, view, node, "line small")
        }
        Some(Target::Node(node)) => node_view(dispatch, view, node, &met),
        Some(Target::Message(id)) => {
            scene::message_panel(view, id).map_or_else(Html::default, |panel| message_view(&panel))
        }
        _ => Html::default(),
    };
    html! {
        <section class="block" aria-label={localized_attr("region-inspector")}>
            { node }
            { leaf("h3", "", localized("inspector-why")) }
            <p class="why">{ marked(&run.describe_step(), &met) }</p>
            for reason in &step.reasons {
                { leaf("p", "source", &reason.source) }
            }
            if view.world.observer().is_none() { <Links list={link_list(view)} /> }
        </section>
    }
}

fn node_view(dispatch: &Dispatch, view: &View<'_>, node: NodeId, met: &Met) -> Html {
    let panel = scene::node_panel(view, node);
    let offers = scene::offers(view, Target::Node(node));
    let takes_requests = view.world.node(node).takes_requests() && !panel.is_down;
    html! {
        <div class="node-view" data-target={target_attribute(Target::Node(node))}>
            <h3>{ &panel.title }
                if panel.is_down {
                    { " · " }{ localized("card-down") }
                }
            </h3>
            <dl class="fields">
                for field in &panel.fields {
                    <div data-changed={flag(field.is_changed)}>
                        <dt>{ marked(&field.label, met) }
                            if field.is_stable {
                                <span class="stable" title={localized_attr("field-stable")}>{ icon("disk") }
                                    { leaf("span", "visually-hidden", localized("field-stable")) }</span>
                            }
                        </dt>
                        { leaf("dd", "", &field.value) }
                    </div>
                }
            </dl>
            { leaf("p", "quiet", &panel.storage) }
            <p class="actions">
                { crate::ui::components::common::offers::buttons(&offers, "line small") }
                { see_as_button(dispatch, view, node, "line small") }
            </p>
            if takes_requests {
                <Propose {node} label={view.setup().say(propose_label(view.setup().role(node)), &[])} />
            }
            if view.world.check(&Event::Act(node, Act::Prepare { round: Config::FIRST_MAX })).is_ok() {
                <PrepareRound {node} label={localized_attr("prepare-round")} />
            }
        </div>
    }
}

fn message_view(panel: &MessagePanel) -> Html {
    html! {
        <div class="message-view">
            { leaf("h3", "", &panel.title) }
            <dl class="fields">
                for (label, value) in &panel.fields {
                    <div>{ leaf("dt", "", label) }{ leaf("dd", "", value) }</div>
                }
            </dl>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct ProposeProps {
    node: NodeId,
    label: AttrValue,
}

/// Returns the catalogue key of the request field's label for a role.
fn propose_label(role: Role) -> &'static str {
    match role {
        Role::Participant => "propose-vote",
        _ => "propose-label",
    }
}

/// A form that asks a node to propose a typed value.
#[component]
pub fn Propose(props: &ProposeProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let field = use_node_ref();
    let node = props.node;
    let is_forbidden = use_restrictions().forbid(&Event::Request(node, Value::new("")));
    let onsubmit = {
        let field = field.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(input) = field.cast::<HtmlInputElement>() {
                dispatch.dispatch(Simulation::Submit(node, input.value().trim().to_owned()));
                input.set_value("");
            }
        })
    };
    html! {
        <form class="propose" {onsubmit}>
            <label>{ &props.label }
                <input ref={field} type="text" maxlength={Value::LENGTH_MAX.to_string()} required={true} autocomplete="off" />
            </label>
            <button type="submit" class="line small" disabled={is_forbidden}>{ localized("propose-button") }</button>
        </form>
    }
}

/// A form that starts phase 1 in a round of the user's choice.
#[component]
fn PrepareRound(&ProposeProps { node, ref label }: &ProposeProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let field = use_node_ref();
    let is_forbidden = use_restrictions().forbid(&Event::Act(node, Act::Prepare { round: 1 }));
    let input = field.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(round) = input.cast::<HtmlInputElement>().and_then(|input| input.value().parse().ok()) {
            dispatch.dispatch(Simulation::Do(Event::Act(node, Act::Prepare { round })));
        }
    };
    html! {
        <form class="propose" {onsubmit}>
            <label>{ label }<input ref={field} type="text" inputmode="numeric" pattern="[0-9]{1,6}" required=true autocomplete="off" /></label>
            <button type="submit" class="line small" disabled={is_forbidden}>{ localized("prepare-round-button") }</button>
        </form>
    }
}
