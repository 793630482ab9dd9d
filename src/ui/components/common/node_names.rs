//! Gives the names of nodes in a text their colours. Pointing at one highlights its node.

use crate::ui::platform::dom;
use crate::ui::store::{slot_attribute, target_attribute};
use protocol::{NodeId, Setup};
use scene::{Target, node_slot};
use std::rc::Rc;
use text::{Mention, node_label, node_mentions};
use yew::prelude::*;

/// The cluster that the page's texts are about, as a context.
#[derive(Clone, Default, PartialEq)]
pub struct Cast(Option<Rc<Setup>>);

impl Cast {
    pub fn of(setup: &Rc<Setup>) -> Self {
        Cast(Some(Rc::clone(setup)))
    }
}

pub fn with_node_names(text: impl Into<AttrValue>) -> Html {
    html! { <NodeNames text={text.into()} /> }
}

#[derive(PartialEq, Properties)]
struct NodeNamesProps {
    text: AttrValue,
}

#[component]
fn NodeNames(NodeNamesProps { text }: &NodeNamesProps) -> Html {
    // A name that disappears under the pointer gets no `pointerleave`.
    use_effect_with(text.clone(), |_| || point_at(None));
    let Some(Cast(Some(setup))) = use_context::<Cast>().filter(|_| !text.is_empty()) else {
        return Html::from(text.clone());
    };
    let piece = |mention| match mention {
        Mention::Text(text) => Html::from(text),
        Mention::Node(node) => html! {
            <span class="node-name" data-owner={node_slot(&setup, node).map(slot_attribute)}
                onpointerenter={move |_| point_at(Some(node))} onpointerleave={|_| point_at(None)}>{ node_label(setup.name(node)) }</span>
        },
    };
    node_mentions(text, &setup).into_iter().map(piece).collect()
}

/// Marks a node's card and lane. It sets an attribute that Yew does not manage, so it renders nothing.
fn point_at(node: Option<NodeId>) {
    for marked in dom::all("[data-pointed]") {
        let _ = marked.remove_attribute("data-pointed");
    }
    let Some(node) = node else { return };
    for element in dom::all(&format!("[data-target={}]", target_attribute(Target::Node(node)))) {
        let _ = element.set_attribute("data-pointed", "");
    }
}
