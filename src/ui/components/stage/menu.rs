//! The menu of the selected node, link or label.

use crate::ui::components::common::offers::{buttons_for, menu};
use crate::ui::components::common::words::{button, localized, nothing};
use crate::ui::components::node_view::see_as_button;
use crate::ui::hooks::reveal::send_and_focus;
use crate::ui::platform::beside::{outer_size, put_at};
use crate::ui::platform::dom;
use crate::ui::store::{OpenRun, parse_messages, send, target_attribute, use_dispatch};
use app::{LayoutChange, Simulation, ViewChange};
use scene::causes::Why;
use scene::{StageLayout, Target, Verb};
use std::rc::Rc;
use text::say;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct MenuProps {
    pub run: OpenRun,
    pub stage: Rc<StageLayout>,
    pub target: Target,
    /// The workbench shows a selected node's state anyway.
    pub offers_state: bool,
    pub can_ask_why: bool,
}

/// The menu's last button asks for detail: one message of a shared label, or a node's full state.
#[component]
pub fn StageMenu(&MenuProps { ref run, ref stage, target, offers_state, can_ask_why }: &MenuProps) -> Html {
    let dispatch = use_dispatch();
    let singled_out = use_state(|| None);
    let is_singled_out = *singled_out == Some(target);
    let view = run.view();
    let offers = scene::offers(&view, target);
    let subject = stage.rect_of(target).filter(|_| !offers.is_empty() || target.node().is_some());
    // The menu stays put while playback moves messages around it.
    use_effect_with((target, subject, is_singled_out, offers.len()), {
        let stage = Rc::clone(stage);
        move |_| {
            let menu = dom::find(".canvas .menu");
            if let Some((place, menu)) =
                menu.and_then(|menu| stage.menu_rect(target, outer_size(&menu)).zip(Some(menu)))
            {
                put_at(&menu, place);
            }
            if is_singled_out {
                dom::focus_first(".canvas .menu button");
            }
        }
    });
    if subject.is_none() {
        return nothing();
    }
    let token = stage.tokens.iter().find(|token| Target::Message(token.id) == target);
    let label = token.filter(|token| token.stands_for.len() > 1 && !is_singled_out);
    let messages = label.map_or(&[][..], |label| &label.stands_for);
    let detail = match (target, label.and_then(|label| view.world.packet(label.id))) {
        (_, Some(packet)) => {
            let name = |node| view.notation().node(node).into();
            let text = say("menu-only", &[("from", name(packet.from)), ("to", name(packet.to))]);
            Some(button("", text, Callback::from(move |_| singled_out.set(Some(target)))))
        }
        (Target::Node(node), _) if offers_state && !view.world.hides(node) => {
            let inspect = send_and_focus(&dispatch, ViewChange::Inspect(node), ":is(.inspector, .enlarged)");
            Some(button("", localized("menu-state"), inspect))
        }
        _ => None,
    };
    let questions = match target {
        Target::Node(node) if can_ask_why => Why::offered_at(&run.session().history, &view, node),
        _ => Vec::new(),
    };
    let ask =
        |(label, why): (String, Why)| button("", label, send(&dispatch, LayoutChange::Explain(Some(why))));
    let see_as = target.node().map(|node| see_as_button(&dispatch, &view, node, ""));
    menu(
        target,
        messages,
        html! { <>{ buttons_for(messages, &offers, "") }{ for questions.into_iter().map(ask) }{ see_as }{ detail }</> },
    )
}

/// Returns the request that applies a verb to a target on the stage. It covers the messages that the target's open menu
/// stands for, or else its label.
pub fn act_on_stage(verb: Verb, target: Target) -> Simulation {
    let find = |class| dom::find(&format!(".network .{class}[data-target={}]", target_attribute(target)));
    let messages =
        find("menu").or_else(|| find("pill")).and_then(|element| element.get_attribute("data-messages"));
    messages.map_or(Simulation::Apply(verb, Some(target)), |listed| {
        Simulation::ApplyToAll(verb, parse_messages(&listed))
    })
}
