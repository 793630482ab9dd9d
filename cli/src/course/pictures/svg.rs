//! Removes from an SVG picture what a browser does not draw: comments, descriptions, and the data of editors, which may be a
//! copy of the whole document.

use super::SVG_NAMESPACE;
use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, Engine as _};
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
        edits.extend(is_metadata(node).then(|| removal(node.range())));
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

/// Replaces a `data:` address by one whose picture has no metadata.
fn embedded_picture(attribute: &Attribute<'_, '_>) -> Result<Option<Edit>> {
    let address = attribute.value().split_once(";base64,");
    let Some((kind, data)) = address.filter(|(kind, _)| kind.starts_with("data:image/")) else {
        return Ok(None);
    };
    let picture = BASE64_STANDARD
        .decode(data.replace(char::is_whitespace, ""))
        .ok()
        .context("a picture in it is damaged")?;
    let data = BASE64_STANDARD.encode(super::without_metadata(picture)?);
    Ok(Some(Edit { range: attribute.range_value(), text: format!("{kind};base64,{data}") }))
}
