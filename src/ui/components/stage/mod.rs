//! The contents of the stage, on screen and in print: wires, cards, message tokens and their labels.
//!
//! The scene gives each message's previous and current position, and CSS animates between them. A step therefore costs
//! one render, an animation can be interrupted, and a paused page does no work. The stage and the diagram share one
//! duration and easing curve (`--motion`), so they stay synchronized.

pub mod card;
pub mod duel;
pub mod network;
pub mod pointer;
pub mod replay;
pub mod rounds;
pub mod table;
pub mod wires;

use super::common::words::{flag, last_message_from, localized_attr, unknown};
use crate::picture::number as px;
use crate::scene::{self, Knowledge, Marks, Pill, PillState, PlacedCard, Safety, Stage, Target, View};
use crate::sim::History;
use crate::ui::store::{slot_attribute, target_attribute};
use card::NodeCard;
use wires::wires;
use yew::prelude::*;

pub struct Scene<'a> {
    pub history: &'a History,
    pub view: &'a View<'a>,
    pub stage: &'a Stage,
    pub safety: &'a Safety,
    pub marks: Marks,
    pub knowledge: Option<&'a Knowledge>,
    /// Whether cards have buttons.
    pub has_actions: bool,
}

pub fn contents(props: &Scene<'_>) -> Html {
    let stage = props.stage;
    html! {
        <>
            { wires(stage, props.marks, props.knowledge) }
            for column in &stage.columns {
                <span class="column" style={format!("left:{}px", px(column.x))} aria-hidden="true">{ &column.title }</span>
            }
            <ul class="layer" aria-label={localized_attr("stage-nodes")}>
                { for stage.cards.iter().map(|placed| card(placed, props)) }
            </ul>
            <div class="layer" aria-hidden="true">
                for caption in stage.captions() {
                    <span class="caption" key={caption.id.0} data-unknown={unknown(props.knowledge, |_| true)}
                        style={format!("left:{}px;top:{}px", px(caption.rect.centre().x), px(caption.rect.centre().y))}>{ caption.text }</span>
                }
            </div>
            <ul class="layer" aria-label={localized_attr("stage-messages")}>
                { for stage.pills.iter().map(|pill| token(pill, props)) }
            </ul>
        </>
    }
}

fn card(placed: &PlacedCard, props: &Scene<'_>) -> Html {
    let node = placed.card.node;
    html! {
        <NodeCard key={node.0} placed={placed.clone()} marks={props.marks.of(Target::Node(node))}
            action={scene::next_action(props.view, node).filter(|_| props.has_actions)}
            refusal={scene::last_refusal(props.history, props.view, node)}
            in_intersection={props.safety.meeting.as_ref().is_some_and(|meeting| meeting.nodes.contains(&node))}
            is_inspected={props.knowledge.is_some_and(|known| known.knower == node)} last_message={last_message_from(props.knowledge, node)} />
    }
}

fn token(pill: &Pill, props: &Scene<'_>) -> Html {
    let marks = props.marks;
    // No node can observe a message in flight, which may yet be lost. The receiver observes a message that arrives.
    let is_unknown = unknown(props.knowledge, |known| pill.state != PillState::Arrived || !known.knows_now());
    let (state, is_gone) = match pill.state {
        PillState::Flying => ("flying", false),
        PillState::Held => ("held", false),
        PillState::Arrived => ("arrived", true),
        PillState::Lost => ("lost", true),
    };
    let start =
        pill.start.map(|start| format!("--x0:{}px;--y0:{}px;", px(start.x), px(start.y))).unwrap_or_default();
    let style = format!("{start}--x:{}px;--y:{}px", px(pill.at.x), px(pill.at.y));
    let target = Target::Message(pill.id);
    let is_selected = marks.selects(target);
    let label = &pill.label;
    let mut name = pill.spoken.clone();
    // The accessible name includes the visible label, because voice control users say what they read.
    if !name.starts_with(label.as_str()) {
        name.extend([", ", label]);
    }
    let ballot = props.view.world.packet(pill.id).and_then(|packet| packet.message.ballot());
    let owner = ballot
        .map(|ballot| ballot.proposer)
        .filter(|&node| scene::node_slot(props.view.setup(), node).is_some());
    let initials = owner.map(|node| props.view.notation().node(node).chars().take(2).collect::<String>());
    html! {
        <li key={pill.id.0}>
            <button type="button" class="pill" {style} data-unknown={is_unknown} data-kind={pill.kind.key()} data-state={state} data-copy={pill.is_copy.then_some("×2")}
                data-fresh={flag(pill.start.is_some())} data-lit={flag(marks.lights(target))} data-target={target_attribute(target)}
                aria-pressed={flag(is_selected)} disabled={is_gone}
                aria-hidden={is_gone.then_some("true")} aria-label={name} title={pill.spoken.clone()}
                data-owner={owner.map(|_| slot_attribute(pill.owner))} data-initials={initials} />
        </li>
    }
}
