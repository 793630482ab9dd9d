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

use super::common::words::{last_message_from, localized_attr};
use crate::picture::number as px;
use crate::protocol::NodeId;
use crate::scene::{Knowledge, Marks, NodeLayout, Rect, Safety, StageLayout, Target, Token, TokenState};
use card::NodeCard;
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
    pub knowledge: Option<&'a Knowledge>,
    pub buttons: Buttons,
    pub movement: Option<Movement>,
    /// The node that the student plays.
    pub own: Option<NodeId>,
}

impl<'a> Scene<'a> {
    /// Returns a scene that cannot be acted on.
    pub fn passive(stage: &'a StageLayout, safety: &'a Safety) -> Self {
        Scene {
            stage,
            safety,
            marks: Marks::default(),
            knowledge: None,
            buttons: Buttons::None,
            movement: None,
            own: None,
        }
    }
}

pub fn contents(props: &Scene<'_>) -> Html {
    let stage = props.stage;
    // No node knows of a quorum, or that another is down.
    let remarks = stage.remarks.iter().filter(|_| props.knowledge.is_none());
    html! {
        <>
            { wires(stage, props.marks, props.knowledge) }
            for column in &stage.columns {
                <span class="column" style={format!("left:{}px", px(column.x))} aria-hidden="true">{ &column.title }</span>
            }
            <ul class="layer" aria-label={localized_attr("stage-nodes")}>
                { for stage.nodes.iter().map(|placed| card(placed, props)) }
            </ul>
            if props.knowledge.is_none() { { ribbons(stage) } }
            <div class="layer surroundings">{ piece::pieces(stage.headings.iter().chain(remarks), false) }</div>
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
            buttons={props.buttons} is_own={props.own == Some(node)}
            in_intersection={props.safety.meeting.as_ref().is_some_and(|meeting| meeting.nodes.contains(&node))}
            is_inspected={props.knowledge.is_some_and(|known| known.knower == node)} last_message={last_message_from(props.knowledge, node)} />
    }
}

fn token(token: &Token, props: &Scene<'_>) -> Html {
    // No node can observe a message in flight, which may yet be lost. The receiver observes a message that arrives.
    let is_unknown =
        props.knowledge.is_some_and(|known| token.state != TokenState::Arrived || !known.knows_now());
    let is_received = matches!(token.state, TokenState::Arrived | TokenState::Refused);
    let movement = props.movement.filter(|_| token.start.is_some() || is_received);
    html! { <MessageToken key={token.id.0} {movement} token={token.clone()} marks={props.marks.of(Target::Message(token.id))} {is_unknown} /> }
}
