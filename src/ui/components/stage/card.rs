//! A node on the stage: its state, its next action, and why it refused its last message.

use crate::app::Simulation;
use crate::picture::number as px;
use crate::scene::{Dots, Line, Marks, Offer, PlacedCard, Target, ValuePill};
use crate::text::say;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{flag, localized};
use crate::ui::store::{send, slot_attribute, target_attribute, use_dispatch, use_language};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CardProps {
    pub placed: PlacedCard,
    pub marks: Marks,
    pub action: Option<Offer>,
    pub refusal: Option<String>,
    /// Whether two quorums intersect in this node.
    pub in_intersection: bool,
    /// Whether the stage shows this node's knowledge.
    pub is_inspected: bool,
    /// If the stage shows another node's knowledge, the last message that node received from this one.
    pub last_message: Option<String>,
}

#[component]
pub fn NodeCard(props: &CardProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let CardProps { placed, marks, in_intersection, is_inspected, .. } = props;
    let last_message = props.last_message.as_ref();
    let (card, rect, target) = (&placed.card, placed.rect, Target::Node(placed.card.node));
    let [x, y, width, height] = [rect.x, rect.y, rect.width, rect.height].map(px);
    let style = format!("transform:translate({x}px,{y}px);width:{width}px;height:{height}px");
    let role = card.role.key();
    // The inspected node cannot observe another node's state.
    let is_observable = last_message.is_none();
    let (is_down, chose) = (card.is_down && is_observable, card.chose.filter(|_| is_observable));
    let state = if is_down { "down" } else { "up" };
    html! {
        <li>
            <button type="button" class="card" {style} data-unknown={last_message.map(|_| "true")} data-knows={is_inspected.then_some("true")} data-role={role} data-state={state}
                data-target={target_attribute(target)} data-owner={card.owner.filter(|_| is_observable).map(slot_attribute)}
                data-lit={flag(marks.lights(target))} data-active={flag(card.is_active && is_observable)} data-chose={chose.map(slot_attribute)}
                aria-pressed={flag(marks.selects(target))}>
                <span class="visually-hidden">{ last_message.map_or_else(|| card.spoken.clone(), |last_message| [&card.name, ": ", last_message].concat()) }</span>
                <span class="card-head" aria-hidden="true">
                    <span class="card-name">{ &card.name }</span>
                    if !card.headline.is_empty() {
                        <span class="card-headline">{ &card.headline }</span>
                    }
                    if chose.is_some() {
                        <span class="card-mark" title={say(if *in_intersection { "card-meets" } else { "card-chose" }, &[])}>
                            { icon("check") }
                            if *in_intersection {
                                <span class="card-meets">{ localized("card-meets-short") }</span>
                            }
                        </span>
                    }
                    if let Some(last_message) = last_message {
                        <span class="card-heard" title={last_message.clone()}>{ last_message }</span>
                    }
                    if is_down {
                        <span class="card-down">{ localized("card-down") }</span>
                    }
                </span>
                { for card.lines.iter().map(line_html) }
            </button>
            if let Some(reason) = props.refusal.as_ref().filter(|_| is_observable) {
                <span class="refusal" style={format!("left:{}px;top:{y}px", px(rect.x + rect.width))} role="img"
                    aria-label={say("refusal-label", &[("reason", reason.as_str().into())])}>{ reason }</span>
            }
            if let Some(action) = props.action.as_ref().filter(|_| is_observable) {
                <button type="button" class="card-action" aria-label={format!("{}: {}", card.name, action.label)}
                    style={format!("left:{}px;top:{}px", px(rect.centre().x), px(rect.y + rect.height))}
                    onclick={send(&dispatch, Simulation::Do(action.event.clone()))}>{ &action.label }</button>
            }
        </li>
    }
}

fn line_html(line: &Line) -> Html {
    html! {
        <span class="card-line" aria-hidden="true" data-changed={flag(line.is_changed)}>
            { for line.dots.map(dots) }
            if !line.label.is_empty() {
                <span class="card-label">{ &line.label }</span>
            }
            if !line.text.is_empty() {
                <span class="card-text">{ &line.text }</span>
            }
            { for line.value.iter().map(value_pill) }
        </span>
    }
}

pub fn value_pill(value: &ValuePill) -> Html {
    html! { <span class="value" data-value={slot_attribute(value.slot)}>{ &value.text }</span> }
}

pub fn dots(Dots { have, need, of }: Dots) -> Html {
    html! {
        <span class="dots">
            for index in 0..of {
                <i data-filled={flag(index < have)} data-needed={flag(index < need)}></i>
            }
        </span>
    }
}
