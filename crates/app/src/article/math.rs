//! Formulas. Only the listed elements and attributes reach the page; any other formula is shown as its source.

use super::html::{Node, element};
use lesson::MathStyle;
use lesson::typeset;

const ELEMENTS: &[&str] = &[
    "math",
    "mfrac",
    "mi",
    "mn",
    "mo",
    "mover",
    "mroot",
    "mrow",
    "mspace",
    "msqrt",
    "msub",
    "msubsup",
    "msup",
    "mtable",
    "mtd",
    "mtext",
    "mtr",
    "munder",
    "munderover",
];
const ATTRIBUTES: &[&str] = &[
    "class",
    "depth",
    "display",
    "displaystyle",
    "height",
    "largeop",
    "linethickness",
    "mathvariant",
    "maxsize",
    "minsize",
    "movablelimits",
    "scriptlevel",
    "stretchy",
    "style",
    "symmetric",
    "width",
];
const STYLES: &[&str] = &["background-color", "border", "border-color", "color", "height", "margin-left"];
const DEPTH_MAX: usize = 40;

pub(super) fn formula(tex: &str, style: MathStyle) -> Node {
    let checked = |xml: String| copy(roxmltree::Document::parse(&xml).ok()?.root_element(), 0);
    let source = || match style {
        MathStyle::Inline => element("code").child(format!("${tex}$")),
        MathStyle::Display => {
            element("code").attribute("class", "formula-source").child(format!("$${tex}$$"))
        }
    };
    typeset(tex, style).and_then(checked).unwrap_or_else(|| source().into())
}

fn copy(node: roxmltree::Node<'_, '_>, depth: usize) -> Option<Node> {
    if !node.is_element() {
        return Some(node.text()?.into());
    }
    let mut copied =
        element(ELEMENTS.iter().find(|known| **known == node.tag_name().name() && depth < DEPTH_MAX)?);
    for attribute in node.attributes() {
        let name = ATTRIBUTES
            .iter()
            .find(|known| **known == attribute.name() && is_allowed(known, attribute.value()))?;
        copied = copied.attribute(name, attribute.value());
    }
    copied.children = node.children().map(|child| copy(child, depth + 1)).collect::<Option<_>>()?;
    Some(copied.into())
}

/// Only the classes of `static/styles/math.css` are allowed, and only styles that cannot load anything.
fn is_allowed(attribute: &str, value: &str) -> bool {
    match attribute {
        "class" => value
            .split_whitespace()
            .all(|class| ["mop-", "menv-", "cell-"].iter().any(|prefix| class.starts_with(prefix))),
        "style" => value.split(';').map(str::trim).filter(|piece| !piece.is_empty()).all(|declaration| {
            declaration.split_once(':').is_some_and(|(property, _)| STYLES.contains(&property))
        }),
        _ => true,
    }
}
