//! Renders a lesson's illustration as SVG, with a CSS class for each shape's meaning.

use crate::ui::store::slot_attribute;
use scene::picture::number as px;
use scene::{Anchor, Illustration, Ink, Part, Point, Shape};
use yew::prelude::*;

/// Renders a lesson's figure. It is not interactive, and screen readers announce it as a single image.
pub fn illustration(figure: &Illustration) -> Html {
    let size = figure.drawing.size;
    html! {
        <svg class="figure" viewBox={["0", "0", &px(size.width), &px(size.height)].join(" ")} role="img" aria-label={figure.description.clone()}>
            { for figure.drawing.parts.iter().map(part_html) }
        </svg>
    }
}

/// The CSS attributes of an ink: its class, kind and palette indices.
#[derive(Clone, Default)]
struct Style {
    class: &'static str,
    kind: Option<&'static str>,
    owner: Option<AttrValue>,
    value: Option<AttrValue>,
}

fn style_of(ink: Ink) -> Style {
    let plain = |class: &'static str| Style { class, ..Style::default() };
    let of_owner = |class, owner: Option<usize>| Style { owner: owner.map(slot_attribute), ..plain(class) };
    let of_value = |class, value: usize| Style { value: Some(slot_attribute(value)), ..plain(class) };
    match ink {
        Ink::LaneName(owner) => of_owner("ink-lane-name", owner),
        Ink::Flight(kind) => Style { kind: Some(kind.key()), ..plain("ink-flight") },
        Ink::Head(kind) => Style { kind: Some(kind.key()), ..plain("ink-head") },
        Ink::Label => plain("ink-label"),
        Ink::Lost => plain("ink-lost"),
        Ink::Promise(owner) => of_owner("ink-promise", Some(owner)),
        Ink::Value(slot) => of_value("ink-value", slot),
        Ink::ValueText => plain("ink-value-text"),
        Ink::Wire => plain("ink-wire"),
        Ink::Card(owner) => of_owner("ink-card", owner),
        Ink::CardName => plain("ink-card-name"),
        Ink::Approval => plain("ink-approval"),
        Ink::Quiet => plain("ink-quiet"),
        // The remaining inks occur only in exported pictures.
        _ => plain(""),
    }
}

/// Renders a shape as a single element: a text, or a path whose geometry is all in one attribute.
fn part_html(Part { shape, ink, title, .. }: &Part) -> Html {
    let Style { class, kind, owner, value } = style_of(*ink);
    let Shape::Text(at, anchor, content) = shape else {
        return html! {
            <path {class} data-kind={kind} data-owner={owner} data-value={value} d={outline(shape)}>
                if !title.is_empty() { <title>{ title }</title> }
            </path>
        };
    };
    let anchor = match anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    };
    html! {
        <text {class} x={px(at.x)} y={px(at.y)} text-anchor={anchor}>{ content }</text>
    }
}

fn numbers(points: &[Point]) -> Vec<f32> {
    points.iter().flat_map(|at| [at.x, at.y]).collect()
}

/// Returns the SVG path data of a shape.
fn outline(shape: &Shape) -> String {
    let mut path = String::new();
    let mut add = |command: &str, numbers: &[f32]| {
        path.push_str(command);
        for number in numbers {
            path.extend([&px(*number), " "]);
        }
    };
    match shape {
        Shape::Line(from, to) => add("M", &[from.x, from.y, to.x, to.y]),
        Shape::Polygon(points) => {
            add("M", &numbers(points));
            add("z", &[]);
        }
        Shape::Rect(rect, round) => {
            let radius = round.min(rect.width / 2.0).min(rect.height / 2.0);
            let corner = |dx: f32, dy: f32| [radius, radius, 0.0, 0.0, 1.0, dx * radius, dy * radius];
            add("M", &[rect.x + radius, rect.y]);
            for way in [1.0, -1.0] {
                add("h", &[way * (rect.width - 2.0 * radius)]);
                add("a", &corner(way, way));
                add("v", &[way * (rect.height - 2.0 * radius)]);
                add("a", &corner(-way, way));
            }
        }
        Shape::Circle(at, radius) => {
            add("M", &[at.x - radius, at.y]);
            for side in [2.0, -2.0] {
                add("a", &[*radius, *radius, 0.0, 1.0, 1.0, side * radius, 0.0]);
            }
        }
        Shape::Text(..) => (),
    }
    path
}
