//! Removes from an SVG picture what a browser does not draw: comments, descriptions, and the data of editors, which may be a
//! copy of the whole document.

use super::SVG_NAMESPACE;
use anyhow::Result;
use paxoscope::lesson::public::markdown::{Edit, edited};
use roxmltree::{Attribute, Document, Node, ParsingOptions};
use std::ops::Range;

/// The namespaces of what is drawn.
const DRAWN: [&str; 5] = [
    SVG_NAMESPACE,
    "http://www.w3.org/1999/xlink",
    "http://www.w3.org/1999/xhtml",
    "http://www.w3.org/1998/Math/MathML",
    roxmltree::NS_XML_URI,
];

pub fn without_metadata(bytes: &[u8]) -> Result<Vec<u8>> {
    let text = paxoscope::share::decode_text(bytes)?;
    let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
    let document = Document::parse_with_options(&text, options)?;
    let removal = |range: Range<usize>| Edit { range, text: String::new() };
    let mut edits = Vec::new();
    for node in document.descendants() {
        edits.extend((is_metadata(node) || is_hidden_layer(node, &text)).then(|| removal(node.range())));
        for attribute in node.attributes() {
            // draw.io keeps its own file in `content`.
            if is_foreign(attribute.namespace()) || attribute.name() == "content" {
                edits.push(removal(attribute.range()));
            } else {
                edits.extend(embedded_picture(&attribute)?);
            }
        }
    }
    Ok(edited(&text, edits).into_bytes())
}

fn is_foreign(namespace: Option<&str>) -> bool {
    namespace.is_some_and(|namespace| !DRAWN.contains(&namespace))
}

fn is_metadata(node: Node<'_, '_>) -> bool {
    let name = node.tag_name();
    node.is_comment()
        || node.is_pi()
        || is_foreign(name.namespace())
        || ["metadata", "title", "desc"].contains(&name.name())
}

/// Whether an element is a layer that its author has hidden in Inkscape, and that nothing else shows.
fn is_hidden_layer(node: Node<'_, '_>, text: &str) -> bool {
    let is_layer =
        node.attributes().any(|attribute| (attribute.name(), attribute.value()) == ("groupmode", "layer"));
    let is_used = |id: &str| ['"', ')'].iter().any(|end| text.contains(&format!("#{id}{end}")));
    is_layer
        && node.attribute("style").is_some_and(|style| style.replace(' ', "").contains("display:none"))
        && !node.descendants().filter_map(|part| part.attribute("id")).any(is_used)
}

fn embedded_picture(attribute: &Attribute<'_, '_>) -> Result<Option<Edit>> {
    let address = super::data_address_without_metadata(attribute.value())?;
    Ok(address.map(|text| Edit { range: attribute.range_value(), text }))
}
