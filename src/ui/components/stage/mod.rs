//! The contents of the stage, on screen and in print: wires, cards and message tokens.
//!
//! A token's [`Movement`] and an ancestor's `data-phase` start the CSS animations in `motion.css`.

pub mod card;
pub mod chips;
pub mod clock;
pub mod duel;
pub mod enlarged;
mod gestures;
mod layouts;
pub mod menu;
pub mod network;
pub mod phases;
mod piece;
pub mod pointer;
pub mod replay;
pub mod rounds;
pub mod table;
pub mod token;
pub mod wires;

use super::common::words::localized_attr;
use card::NodeCard;
use scene::picture::number as px;
use scene::{Marks, NodeLayout, Rect, Safety, StageLayout, Target, Token, TokenState};
use token::{MessageToken, Movement};
use wires::{ribbons, wires};
use yew::prelude::*;

/// The buttons that cards show.
#[derive(Clone, Copy, PartialEq)]
pub enum Buttons {
    None,
    /// Only on hover, focus or tap, as while a lesson plays its script.
    OnDemand,
    /// Each node's natural next move, and the others on demand.
    Natural,
}

fn rect_style(rect: Rect) -> String {
    let [x, y, width, height] = [rect.x, rect.y, rect.width, rect.height].map(px);
    format!("left:{x}px;top:{y}px;width:{width}px;height:{height}px")
}

pub struct Scene<'a> {
    pub stage: &'a StageLayout,
    pub safety: &'a Safety,
    pub marks: Marks,
    pub buttons: Buttons,
    pub movement: Option<Movement>,
}

impl<'a> Scene<'a> {
    /// Returns a scene that cannot be acted on.
    pub fn passive(stage: &'a StageLayout, safety: &'a Safety) -> Self {
        Scene { stage, safety, marks: Marks::default(), buttons: Buttons::None, movement: None }
    }
}

pub fn contents(props: &Scene<'_>) -> Html {
    let stage = props.stage;
    html! {
        <>
            { wires(stage, props.marks) }
            for column in &stage.columns {
                <span class="column" style={format!("left:{}px", px(column.x))} aria-hidden="true">{ &column.title }</span>
            }
            <ul class="layer" aria-label={localized_attr("stage-nodes")}>
                { for stage.nodes.iter().map(|placed| card(placed, props)) }
            </ul>
            { ribbons(stage) }
            <div class="layer surroundings">{ piece::pieces(stage.headings.iter().chain(&stage.remarks)) }</div>
            <ul class="layer" aria-label={localized_attr("stage-messages")}>
                { for stage.tokens.iter().map(|layout| token(layout, props)) }
            </ul>
        </>
    }
}

fn card(placed: &NodeLayout, props: &Scene<'_>) -> Html {
    let node = placed.card.node;
    html! {
        <NodeCard key={node.0} placed={placed.clone()} marks={props.marks.of(Target::Node(node))}
            buttons={props.buttons}
            in_intersection={props.safety.meeting.as_ref().is_some_and(|meeting| meeting.nodes.contains(&node))} />
    }
}

fn token(token: &Token, props: &Scene<'_>) -> Html {
    let is_received = matches!(token.state, TokenState::Arrived | TokenState::Refused);
    let movement = props.movement.filter(|_| token.start.is_some() || is_received);
    html! { <MessageToken key={token.id.0} {movement} token={token.clone()} marks={props.marks.of(Target::Message(token.id))} /> }
}
