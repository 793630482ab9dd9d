//! The menu of the selected node, link or label.

use super::enlarged::enlarged_state;
use crate::app::Simulation;
use crate::picture::number as px;
use crate::scene::{self, StageLayout, Target, Verb};
use crate::text::say;
use crate::ui::components::common::offers::{buttons_for, menu};
use crate::ui::components::common::words::{button, nothing};
use crate::ui::platform::dom;
use crate::ui::store::{OpenRun, parse_messages, target_attribute, use_dispatch};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct MenuProps {
    pub run: OpenRun,
    pub stage: Rc<StageLayout>,
    pub target: Target,
    pub is_presented: bool,
}

/// The menu's last button asks for detail: one message of a shared label, or in a presentation a node's full state.
#[component]
pub fn StageMenu(&MenuProps { ref run, ref stage, target, is_presented }: &MenuProps) -> Html {
    let dispatch = use_dispatch();
    let detailed = use_state(|| None);
    let is_detailed = *detailed == Some(target);
    use_effect_with(is_detailed, |&is_detailed| {
        if is_detailed {
            dom::focus_first(".canvas :is(.enlarged, .menu button)");
        }
    });
    let view = run.view();
    let offers = scene::offers(&view, target);
    let Some(at) = stage.menu_place(target).filter(|_| !offers.is_empty()) else { return nothing() };
    let node = stage.nodes.iter().find(|layout| is_presented && Target::Node(layout.card.node) == target);
    if let Some(node) = node.filter(|_| is_detailed) {
        return enlarged_state(&dispatch, &view, node, stage.size);
    }
    let token = stage.tokens.iter().find(|token| Target::Message(token.id) == target);
    let label = token.filter(|token| token.stands_for.len() > 1 && !is_detailed);
    let messages = label.map_or(&[][..], |label| &label.stands_for);
    let detail = match label.and_then(|label| view.world.packet(label.id)) {
        Some(packet) => {
            let name = |node| view.notation().node(node).into();
            Some(say("menu-only", &[("from", name(packet.from)), ("to", name(packet.to))]))
        }
        None => node.map(|_| say("menu-state", &[])),
    };
    let show_detail = Callback::from(move |_| detailed.set(Some(target)));
    let buttons = html! {
        <>
            { buttons_for(messages, &offers, "") }
            { for detail.map(|label| button("", label, show_detail)) }
        </>
    };
    // The menu and the stage have the same share of their widths to the left of the point, so the menu is never clipped.
    let share = at.x / stage.size.width;
    let style = format!("left:{}px;top:{}px;--share:{}", px(at.x), px(at.y), px(share));
    menu(Some(style), target, messages, buttons)
}

/// Returns the request that applies a verb to a target on the stage. It covers the messages that the target's open menu
/// stands for, or else its label.
pub fn act_on_stage(verb: Verb, target: Target) -> Simulation {
    let find = |class| dom::find(&format!(".network .{class}[data-target={}]", target_attribute(target)));
    let messages =
        find("menu").or_else(|| find("pill")).and_then(|element| element.get_attribute("data-messages"));
    messages.map_or(Simulation::Act(verb, Some(target)), |listed| {
        Simulation::ActOnAll(verb, parse_messages(&listed))
    })
}
