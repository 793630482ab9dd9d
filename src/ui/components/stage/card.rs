//! A node on the stage: its state, its next actions, and why it refused its last message.

use super::piece::pieces;
use super::{Buttons, rect_style};
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::moves::use_restrictions;
use crate::ui::components::common::words::{flag, localized};
use crate::ui::store::{Dispatch, send, slot_attribute, target_attribute, use_dispatch, use_language};
use app::Simulation;
use protocol::Act;
use scene::picture::number as px;
use scene::stage::node::Countdown;
use scene::stage::tray::PlacedButton;
use scene::{Card, Dots, Effect, Exposure, Face, Line, Marks, NodeLayout, Severity, Target, ValuePill};
use sim::Event;
use text::say;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CardProps {
    pub placed: NodeLayout,
    pub marks: Marks,
    pub buttons: Buttons,
    /// Whether two quorums intersect in this node.
    pub in_intersection: bool,
}

#[component]
pub fn NodeCard(props: &CardProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let restrictions = use_restrictions();
    let CardProps { placed, marks, in_intersection, .. } = props;
    let card = &placed.card;
    let rect = placed.rect;
    let target = Target::Node(placed.card.node);
    let [x, y, width, height] = [rect.x, rect.y, rect.width, rect.height].map(px);
    let [head, tail] = [placed.ends.head, placed.ends.tail].map(px);
    let style =
        format!("translate:{x}px {y}px;width:{width}px;height:{height}px;--head:{head}px;--tail:{tail}px");
    let role = card.role.key();
    let Card { is_down, chose, .. } = *card;
    let effect = placed.effect;
    let chose_now = if let Some(Effect::Quorum(value)) = effect { Some(value) } else { None };
    let state = if is_down { "down" } else { "up" };
    let buttons = placed.buttons.iter().filter(|_| props.buttons != Buttons::None);
    let mark = chose.and_then(|_| placed.quorum_mark(*in_intersection));
    html! {
        <li>
            <button type="button" class={classes!("card", effect.map(|_| "affected"))} {style} data-exposure={<&str>::from(placed.exposure)} data-role={role} data-state={state}
                data-face={<&str>::from(placed.face)} data-banner={placed.has_banner().then_some("true")}
                data-target={target_attribute(target)} data-owner={card.owner.map(slot_attribute)}
                data-lit={flag(marks.lights(target))} data-active={flag(card.is_active)} data-chose={chose_now.or(chose).map(slot_attribute)}
                data-leader={placed.is_leader.then_some("true")} data-effect={effect.map(Effect::key)} aria-pressed={flag(marks.selects(target))}>
                <span class="visually-hidden">{ &card.description }</span>
                <span class="card-head" aria-hidden="true" data-covered={(placed.is_heading_covered && props.buttons == Buttons::Natural).then_some("true")}>
                    <span class="card-name">{ &card.name }</span>
                    if !card.headline.is_empty() {
                        <span class="card-headline">{ &card.headline }</span>
                    }
                    if let Some(mark) = mark {
                        <span class="card-mark" title={say(if *in_intersection { "card-meets" } else { "card-chose" }, &[])}>
                            { icon("check") }{ mark }
                        </span>
                    }
                    if is_down && placed.face == Face::Lines {
                        <span class="card-down">{ localized("card-down") }</span>
                    }
                </span>
                { for card.lines.iter().map(line_html) }
                { for placed.countdown.map(stopwatch) }
            </button>
            if !placed.pieces.is_empty() { { pieces(placed.pieces.iter()) } }
            if placed.exposure == Exposure::Own {
                // The ballots' headings lie above a row.
                <span class="own-tag" style={format!("left:{x}px;top:{}px", px(rect.y + if placed.face.is_row() { rect.height + 12.0 } else { 0.0 }))}>{ localized("practice-you") }</span>
            }
            if effect == Some(Effect::Timeout) {
                <span class="alarm" style={format!("left:{x}px;top:{y}px")}>{ icon("fire") }</span>
            }
            if let Some((tag, refusal)) = placed.tag.as_ref().zip(placed.refusal.as_ref()) {
                <span class="refusal" style={rect_style(tag.rect)} role="img" data-refused={flag(refusal.severity == Severity::Refused)}
                    aria-label={say("refusal-label", &[("reason", refusal.text.as_str().into())])}>{ &tag.text }</span>
            }
            for placed in buttons {
                { action_buttons(&dispatch, props, placed, restrictions.forbid(&placed.button.offer.event)) }
            }
        </li>
    }
}

/// Renders an action's button. A client's request has a second one, which also runs the command to its end.
fn action_buttons(dispatch: &Dispatch, props: &CardProps, placed: &PlacedButton, is_forbidden: bool) -> Html {
    let name = &props.placed.card.name;
    let action = &placed.button.offer;
    let turn: &str = placed.button.turn.into();
    let seat: &str = placed.seat.into();
    let is_shown = placed.button.is_natural && props.buttons == Buttons::Natural && !is_forbidden;
    let event = &action.event;
    let finish = say("offer-finish", &[("action", action.label.as_str().into())]);
    html! {
        <span class="card-actions" key={turn} data-turn={turn} data-seat={seat} style={rect_style(placed.label.rect)}>
            <button type="button" class="plain card-action" aria-label={format!("{name}: {}", action.label)}
                disabled={is_forbidden} title={is_forbidden.then(|| say("move-disabled", &[]))} data-verb={action.verb.name()} data-on-demand={flag(!is_shown)}
                onclick={send(dispatch, Simulation::Do(event.clone()))}>
                { &placed.label.text }
            </button>
            if matches!(event, Event::Act(_, Act::Ask)) && !is_forbidden {
                <button type="button" class="plain card-action" data-on-demand="true" data-verb="finish" aria-label={format!("{name}: {finish}")} title={finish}
                    onclick={send(dispatch, Simulation::Finish(Some(event.clone())))}>{ icon("decide") }</button>
            }
        </span>
    }
}

/// Renders an election timer. Its shaded sector is the time that is left.
fn stopwatch(left: Countdown) -> Html {
    html! {
        <svg class="countdown" viewBox="0 0 16 18" aria-hidden="true" style={format!("--now:{};--next:{}", left.now, left.next)}>
            <circle cx="8" cy="10" r="3.25" pathLength="100" transform="rotate(-90 8 10)" />
            <path d="M8 3.5a6.5 6.5 0 1 0 .01 0M6 1h4M8 1v2.5M8 10V6M13 5l1.3-1.3" />
        </svg>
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

pub fn dots(dots: Dots) -> Html {
    html! {
        <span class="dots">
            for index in 0..dots.shown() {
                <i data-filled={flag(index < dots.have)} data-needed={flag(index < dots.need)}></i>
            }
        </span>
    }
}
