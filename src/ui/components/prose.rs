//! Renders a lesson's prose as elements. Its text is never interpreted as HTML.

use super::words::leaf;
use crate::lesson::{Block, Inline};
use crate::text::{Met, node_label};
use crate::ui::pages::glossary::marked;
use yew::prelude::*;

/// Blocks of prose. Terms that nobody has met yet lead to the glossary, but in code never.
pub fn blocks(blocks: &[Block], met: &Met) -> Html {
    blocks.iter().map(|content| block(content, met)).collect()
}

/// A block of prose.
pub fn block(block: &Block, met: &Met) -> Html {
    match block {
        Block::Paragraph(content) => leaf("p", "", inlines(content, met)),
        Block::List(start, items) => {
            let items = items.iter().map(|item| leaf("li", "", blocks(item, met)));
            match start {
                Some(start) => html! { <ol start={start.to_string()}>{ for items }</ol> },
                None => html! { <ul>{ for items }</ul> },
            }
        }
        Block::Quote(content) => leaf("blockquote", "", blocks(content, met)),
        Block::Code(text) => html! { <pre tabindex="0">{ text }</pre> },
    }
}

/// The content of a paragraph.
pub fn inlines(content: &[Inline], met: &Met) -> Html {
    content.iter().map(|content| inline(content, met)).collect()
}

fn inline(inline: &Inline, met: &Met) -> Html {
    match inline {
        Inline::Text(text) => marked(text, met),
        Inline::Emphasis(content) => leaf("em", "", inlines(content, met)),
        Inline::Strong(content) => leaf("strong", "", inlines(content, met)),
        Inline::Code(text) => leaf("code", "", code_label(text)),
        Inline::Link { to, text } => {
            html! { <a href={to.clone()} rel="noopener noreferrer">{ inlines(text, &Met::all()) }</a> }
        }
    }
}

/// A node's name set as code is shown as on its card: `A2` as A₂.
fn code_label(text: &str) -> String {
    let is_name = text.len() == 2 && text.starts_with(|c: char| c.is_ascii_uppercase());
    if is_name { node_label(text) } else { text.to_owned() }
}
