//! Renders a lesson's prose as elements. Its text is never interpreted as HTML.

use super::stored_picture::StoredPicture;
use crate::ui::pages::glossary::marked;
use crate::ui::platform::document::site_catalogue;
use app::article::html::Node;
use app::article::prose::{Prose, STORED_PICTURE};
use lesson::Block;
use text::Met;
use yew::prelude::*;
use yew::virtual_dom::VTag;

/// Renders blocks of prose. The first mention of each term links to the glossary, except in code.
pub fn blocks(blocks: &[Block], met: &Met) -> Html {
    blocks.iter().map(|content| block(content, met)).collect()
}

/// Renders the content of a paragraph.
pub fn inlines(content: &[lesson::Inline], met: &Met) -> Html {
    nodes(Prose(site_catalogue()).inlines(content), Some(met))
}

/// Renders the title of a part, which may contain formulas.
pub fn title(text: &str) -> Html {
    nodes(Prose(site_catalogue()).title(text), None)
}

pub fn block(block: &Block, met: &Met) -> Html {
    node(Prose(site_catalogue()).block(block).into(), Some(met))
}

fn nodes(nodes: Vec<Node>, met: Option<&Met>) -> Html {
    nodes.into_iter().map(|child| node(child, met)).collect()
}

/// Converts an article's element. With `met`, terms link to the glossary.
pub fn node(node: Node, met: Option<&Met>) -> Html {
    match node {
        Node::Text(text) => met.map_or_else(|| Html::from(&*text), |met| marked(&text, met)),
        Node::Svg(svg) => Html::from_html_unchecked(svg.markup().to_owned().into()),
        Node::Element(element) => {
            let attribute = |wanted| {
                element.attributes.iter().find(|(name, _)| *name == wanted).map(|(_, value)| value.clone())
            };
            if let Some(name) = attribute(STORED_PICTURE) {
                return html! { <StoredPicture {name} description={attribute("alt").unwrap_or_default()} /> };
            }
            let mut tag = VTag::new(element.name);
            // A fold must not inherit the open state of the one that had its place.
            if element.name == "details" {
                tag.key = Some(element.to_string().into());
            }
            for (name, value) in element.attributes {
                tag.add_attribute(name, value);
            }
            if !element.children.is_empty() {
                let is_prose = !["a", "code", "math", "pre", "summary"].contains(&element.name);
                tag.add_child(nodes(element.children, met.filter(|_| is_prose)));
            }
            // Two folds with the same text would have the same key as siblings.
            if tag.key.is_some() {
                html! { <div>{ Html::from(tag) }</div> }
            } else {
                tag.into()
            }
        }
    }
}
