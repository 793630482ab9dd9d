//! The lines of the stage: partitions, links and arrows.

use crate::picture::number as px;
use crate::scene::{Knowledge, Marks, Point, Stage, Target};
use crate::ui::components::common::words::{flag, unknown};
use crate::ui::store::{slot_attribute, target_attribute};
use yew::prelude::*;

/// Renders the links and the message arrows. Links can be clicked, and keyboard users reach them through the inspector.
/// No node can observe that a link is cut.
pub fn wires(stage: &Stage, marks: Marks, known: Option<&Knowledge>) -> Html {
    html! {
        <svg class="wires" aria-hidden="true">
            for (index, region) in stage.regions().iter().enumerate() {
                <g class="region" data-value={slot_attribute(index)} data-unknown={unknown(known, |_| true)}>
                    <path d={region.cells.iter().map(|cell| polygon(cell)).collect::<String>()} />
                    { for region.borders.iter().map(|&(from, to)| line("border", from, to)) }
                </g>
            }
            for wire in &stage.wires {
                <g class="wire" data-cut={flag(wire.is_cut)} data-unknown={unknown(known, |_| wire.is_cut)}
                    data-target={target_attribute(Target::Link(wire.link))} data-lit={flag(marks.lights(Target::Link(wire.link)))}
                    data-selected={flag(marks.selects(Target::Link(wire.link)))}>
                    { line("grip", wire.from, wire.to) }
                    { line("trace", wire.from, wire.to) }
                    if wire.is_cut {
                        { cross(wire.from.towards(wire.to, 0.5)) }
                    }
                </g>
            }
            for arrow in &stage.arrows {
                <g class="arrow" data-unknown={unknown(known, |_| true)} data-kind={arrow.kind.key()} data-lit={flag(marks.lights(Target::Message(arrow.id)))} key={arrow.id.0}>
                    { line("shaft", arrow.from, arrow.to) }
                    <path class="head" d={head(arrow.from, arrow.to, 11.0 * stage.unit)} />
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

/// Returns the path of a triangular arrowhead with its tip at the end of the line.
fn head(from: Point, to: Point, size: f32) -> String {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let length = dx.hypot(dy).max(1.0);
    let (ux, uy) = (dx / length * size, dy / length * size);
    let (bx, by) = (to.x - ux, to.y - uy);
    let points = [to.x, to.y, bx - uy * 0.45, by + ux * 0.45, bx + uy * 0.45, by - ux * 0.45];
    format!("M{}z", points.map(px).join(" "))
}

fn polygon(corners: &[Point]) -> String {
    format!("M{}z", corners.iter().flat_map(|at| [px(at.x), px(at.y)]).collect::<Vec<_>>().join(" "))
}
