//! Formulas. Only the listed elements and attributes reach the page; any other formula is shown as its source.

use super::words::leaf;
use crate::lesson::prose::MathStyle;
use crate::lesson::typeset;
use wasm_bindgen::JsCast;
use web_sys::{DomParser, Element, Node, SupportedType};
use yew::Html;
use yew::virtual_dom::VTag;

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

pub fn formula(tex: &str, style: MathStyle) -> Html {
    let element = || {
        let document = DomParser::new()
            .ok()?
            .parse_from_string(&typeset(tex, style)?, SupportedType::ApplicationXml)
            .ok()?;
        copy(&document.document_element()?.into(), 0)
    };
    element().unwrap_or_else(|| leaf("code", "", format!("${tex}$")))
}

fn copy(node: &Node, depth: usize) -> Option<Html> {
    let Some(element) = node.dyn_ref::<Element>() else { return Some(node.text_content()?.into()) };
    let name = element.tag_name();
    let mut tag = VTag::new(*ELEMENTS.iter().find(|known| **known == name && depth < DEPTH_MAX)?);
    for name in element.get_attribute_names().iter().filter_map(|name| name.as_string()) {
        let value = element.get_attribute(&name).filter(|value| is_allowed(&name, value))?;
        tag.add_attribute(ATTRIBUTES.iter().find(|known| **known == name)?, value);
    }
    for child in std::iter::successors(node.first_child(), Node::next_sibling) {
        tag.add_child(copy(&child, depth + 1)?);
    }
    Some(tag.into())
}

/// Only the classes of `static/styles/math.css` are allowed, and only styles that cannot load anything.
fn is_allowed(attribute: &str, value: &str) -> bool {
    match attribute {
        "class" => value
            .split_whitespace()
            .all(|class| ["mop-", "menv-", "cell-"].iter().any(|it| class.starts_with(it))),
        "style" => value.split(';').map(str::trim).filter(|it| !it.is_empty()).all(|declaration| {
            declaration.split_once(':').is_some_and(|(property, _)| STYLES.contains(&property))
        }),
        _ => true,
    }
}
