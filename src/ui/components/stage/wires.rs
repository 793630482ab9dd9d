//! The lines of the stage: partitions, links and arrows.

use super::token::motion_classes;
use crate::picture::number as px;
use crate::scene::{Curve, Knowledge, Marks, Point, StageLayout, Target, TokenState};
use crate::ui::components::common::words::{flag, unknown};
use crate::ui::store::{slot_attribute, target_attribute};
use yew::prelude::*;

/// Renders the links and the message arrows. Links can be clicked, and keyboard users reach them through the inspector.
/// No node can observe that a link is cut.
pub fn wires(stage: &StageLayout, marks: Marks, known: Option<&Knowledge>) -> Html {
    let regions = stage.regions();
    html! {
        <svg class="wires" aria-hidden="true" data-busy={flag(stage.tokens.iter().any(|token| token.state.is_in_flight()))}>
            for points in stage.dividers(&regions) {
                <polyline class="divider" points={coordinates(&points)} data-unknown={unknown(known, |_| true)} />
            }
            for wire in &stage.wires {
                <g class="wire" data-cut={flag(wire.is_cut)} data-across={wire.crosses_partition(&regions).then_some("true")} data-unknown={unknown(known, |_| wire.is_cut)}
                    data-target={target_attribute(Target::Link(wire.link))} data-lit={flag(marks.lights(Target::Link(wire.link)))}
                    data-selected={flag(marks.selects(Target::Link(wire.link)))}>
                    { line("grip", wire.from, wire.to) }
                    { line("trace", wire.from, wire.to) }
                    if wire.is_cut {
                        { cross(wire.from.towards(wire.to, 0.5)) }
                    }
                </g>
            }
            for token in &stage.tokens {
                <g class={classes!("arrow", motion_classes(token))} data-unknown={unknown(known, |_| true)} data-kind={token.kind.key()} data-owner={token.owner.map(slot_attribute)}
                    data-state={token.state.key()} data-dot={flag(token.is_faint())}
                    data-lit={flag(marks.lights(Target::Message(token.id)))} key={token.id.0}>
                    { shaft(&token.route) }
                    if token.state != TokenState::Lost {
                        <path class="head" d={polygon(&token.route.head(token.head_length(stage.unit)))} />
                    }
                </g>
            }
        </svg>
    }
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

fn shaft(&Curve { from, via, to }: &Curve) -> Html {
    let Some([first, second]) = via else { return line("shaft", from, to) };
    let [from, first, second, to] = [from, first, second, to].map(|at| format!("{} {}", px(at.x), px(at.y)));
    html! { <path class="shaft" d={format!("M{from}C{first} {second} {to}")} /> }
}

fn coordinates(points: &[Point]) -> String {
    points.iter().flat_map(|at| [px(at.x), px(at.y)]).collect::<Vec<_>>().join(" ")
}

fn polygon(corners: &[Point]) -> String {
    format!("M{}z", coordinates(corners))
}
