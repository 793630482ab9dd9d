//! A node on the stage: its state, its next action, and why it refused its last message.

use super::icons::icon;
use super::words::{flag, word};
use crate::app::Action;
use crate::picture::number as px;
use crate::scene::{Dots, Line, Marks, Offer, PlacedCard, Target, ValuePill};
use crate::text::say;
use crate::ui::store::{send, slot_attribute, target_attribute, use_dispatch, use_language};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CardProps {
    pub placed: PlacedCard,
    pub marks: Marks,
    pub action: Option<Offer>,
    pub refusal: Option<String>,
    /// Whether two quorums intersect in this node.
    pub meets: bool,
    /// Whether the stage shows this node's knowledge.
    pub knows: bool,
    /// If the stage shows another node's knowledge, what that node last heard from this one.
    pub heard: Option<String>,
}

#[component]
pub fn NodeCard(props: &CardProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let CardProps { placed, marks, meets, knows, .. } = props;
    let heard = props.heard.as_ref();
    let (card, rect, target) = (&placed.card, placed.rect, Target::Node(placed.card.node));
    let [x, y, width, height] = [rect.x, rect.y, rect.width, rect.height].map(px);
    let style = format!("transform:translate({x}px,{y}px);width:{width}px;height:{height}px");
    let role = card.role.key();
    // How it is with another node, whoever is asked can't see.
    let is_seen = heard.is_none();
    let (is_down, chose) = (card.is_down && is_seen, card.chose.filter(|_| is_seen));
    let state = if is_down { "down" } else { "up" };
    html! {
        <li>
            <button type="button" class="card" {style} data-unknown={heard.map(|_| "true")} data-knows={knows.then_some("true")} data-role={role} data-state={state}
                data-target={target_attribute(target)} data-owner={card.owner.filter(|_| is_seen).map(slot_attribute)}
                data-lit={flag(marks.lights(target))} data-active={flag(card.is_active && is_seen)} data-chose={chose.map(slot_attribute)}
                aria-pressed={flag(marks.selects(target))}>
                <span class="visually-hidden">{ heard.map_or_else(|| card.spoken.clone(), |heard| [&card.name, ": ", heard].concat()) }</span>
                <span class="card-head" aria-hidden="true">
                    <span class="card-name">{ &card.name }</span>
                    if !card.headline.is_empty() {
                        <span class="card-headline">{ &card.headline }</span>
                    }
                    if chose.is_some() {
                        <span class="card-mark" title={say(if *meets { "card-meets" } else { "card-chose" }, &[])}>
                            { icon("check") }
                            if *meets {
                                <span class="card-meets">{ word("card-meets-short") }</span>
                            }
                        </span>
                    }
                    if let Some(heard) = heard {
                        <span class="card-heard" title={heard.clone()}>{ heard }</span>
                    }
                    if is_down {
                        <span class="card-down">{ word("card-down") }</span>
                    }
                </span>
                { for card.lines.iter().map(line_html) }
            </button>
            if let Some(reason) = props.refusal.as_ref().filter(|_| is_seen) {
                <span class="refusal" style={format!("left:{}px;top:{y}px", px(rect.x + rect.width))} role="img"
                    aria-label={say("refusal-label", &[("reason", reason.as_str().into())])}>{ reason }</span>
            }
            if let Some(action) = props.action.as_ref().filter(|_| is_seen) {
                <button type="button" class="card-action" aria-label={format!("{}: {}", card.name, action.label)}
                    style={format!("left:{}px;top:{}px", px(rect.centre().x), px(rect.y + rect.height))}
                    onclick={send(&dispatch, Action::Do(action.event.clone()))}>{ &action.label }</button>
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
