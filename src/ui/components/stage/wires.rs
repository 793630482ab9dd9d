//! The lines of the stage: partitions, links and arrows.

use super::piece::tint_attributes;
use super::token::motion_classes;
use crate::ui::components::common::words::{flag, localized};
use crate::ui::store::{slot_attribute, target_attribute};
use scene::picture::number as px;
use scene::{Curve, Marks, Point, StageLayout, Target, TokenState};
use yew::prelude::*;

/// Renders the links and the message arrows. Links can be clicked, and keyboard users reach them through the inspector.
pub fn wires(stage: &StageLayout, marks: Marks) -> Html {
    let regions = stage.regions();
    html! {
        <svg class="wires" aria-hidden="true" data-busy={flag(stage.tokens.iter().any(|token| token.state.is_in_flight()))}>
            for wire in &stage.wires {
                <g class="wire" data-cut={flag(wire.is_cut)} data-across={wire.crosses_partition(&regions).then_some("true")}
                    data-target={target_attribute(Target::Link(wire.link))} data-lit={flag(marks.lights(Target::Link(wire.link)))}
                    data-selected={flag(marks.selects(Target::Link(wire.link)))}>
                    { curve("grip", &wire.route) }
                    { curve("trace", &wire.route) }
                    if wire.is_cut {
                        { cross(wire.route.at(0.5)) }
                    }
                </g>
            }
            for points in stage.dividers(&regions) {
                <polyline class="divider-grip" points={coordinates(&points)}><title>{ localized("stage-heal") }</title></polyline>
                <polyline class="divider" points={coordinates(&points)} />
            }
            for token in &stage.tokens {
                <g class={classes!("arrow", motion_classes(token))} data-kind={token.kind.key()} data-owner={token.owner.map(slot_attribute)}
                    data-state={token.state.key()} data-dot={flag(token.is_faint())}
                    data-lit={flag(marks.lights(Target::Message(token.id)))} key={token.id.0}>
                    { curve("shaft", &token.route) }
                    if token.state == TokenState::Refused {
                        { stop(&token.route, stage.unit) }
                    } else if token.state != TokenState::Lost {
                        <path class="head" d={polygon(&token.route.head(token.head_length(stage.unit)))} />
                    }
                </g>
            }
        </svg>
    }
}

/// Renders the ways of adopted values, which lie above the cards.
pub fn ribbons(stage: &StageLayout) -> Html {
    html! {
        <svg class="wires ribbons" aria-hidden="true">
            for ribbon in &stage.ribbons {
                <g class={classes!("ribbon", ribbon.is_new.then_some("cued"))} data-value={tint_attributes(ribbon.tint).1}>
                    { curve("band", &ribbon.route.until(0.96)) }
                    <path d={polygon(&ribbon.route.head(14.0 * stage.unit))} />
                </g>
            }
        </svg>
    }
}

/// Renders the end of a refused message's arrow: a stroke across it.
fn stop(route: &Curve, unit: f32) -> Html {
    let [tip, left, right] = route.head(16.0 * unit);
    let base = left.towards(right, 0.5);
    let at_tip = |corner: Point| Point { x: corner.x + tip.x - base.x, y: corner.y + tip.y - base.y };
    line("stop", at_tip(left), at_tip(right))
}

fn line(class: &'static str, from: Point, to: Point) -> Html {
    html! {
        <line {class} x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} />
    }
}

fn cross(at: Point) -> Html {
    let d = format!("M{} {}l14 14m0 -14l-14 14", px(at.x - 7.0), px(at.y - 7.0));
    html! { <path class="cross" {d} /> }
}

fn curve(class: &'static str, &Curve { from, via, to }: &Curve) -> Html {
    let Some([first, second]) = via else { return line(class, from, to) };
    let [from, first, second, to] = [from, first, second, to].map(|at| format!("{} {}", px(at.x), px(at.y)));
    html! { <path {class} d={format!("M{from}C{first} {second} {to}")} /> }
}

fn coordinates(points: &[Point]) -> String {
    points.iter().flat_map(|at| [px(at.x), px(at.y)]).collect::<Vec<_>>().join(" ")
}

fn polygon(corners: &[Point]) -> String {
    format!("M{}z", coordinates(corners))
}
