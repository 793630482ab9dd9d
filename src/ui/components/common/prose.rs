//! Renders a lesson's prose as elements. Its text is never interpreted as HTML.

use super::words::leaf;
use crate::lesson::{Block, Inline, Markup};
use crate::text::{Met, node_label};
use crate::ui::pages::glossary::marked;
use yew::prelude::*;

/// Renders blocks of prose. The first mention of each term links to the glossary, except in code.
pub fn blocks(blocks: &[Block], met: &Met) -> Html {
    blocks.iter().map(|content| block(content, met)).collect()
}

pub fn block(block: &Block, met: &Met) -> Html {
    match block {
        Block::Paragraph(content) => match content.first().and_then(Inline::markup) {
            Some((Markup::Heading | Markup::Rule | Markup::Table | Markup::Footnote, _)) => {
                inlines(content, met)
            }
            _ => leaf("p", "", inlines(content, met)),
        },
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

/// Renders the content of a paragraph.
pub fn inlines(content: &[Inline], met: &Met) -> Html {
    content.iter().map(|content| inline(content, met)).collect()
}

fn inline(inline: &Inline, met: &Met) -> Html {
    if let Some((kind, content)) = inline.markup() {
        return markup(kind, content, met);
    }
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

/// Formats a node's name in code as on its card: `A2` becomes A₂.
fn code_label(text: &str) -> String {
    let is_name = text.len() == 2 && text.starts_with(|c: char| c.is_ascii_uppercase());
    if is_name { node_label(text) } else { text.to_owned() }
}

fn markup(kind: Markup, content: &[Inline], met: &Met) -> Html {
    let element = |name, class| leaf(name, class, inlines(content, met));
    match kind {
        Markup::Math | Markup::DisplayMath => {
            crate::ui::components::common::math::formula(&Inline::plain(content), kind)
        }
        Markup::Heading => element("h3", "subheading"),
        Markup::Rule => html! { <hr /> },
        Markup::Break => html! { <br /> },
        Markup::Footnote => element("p", "footnote"),
        Markup::FootnoteMark => element("sup", ""),
        Markup::Table => {
            html! { <div class="prose-table" tabindex="0"><table>{ element("tbody", "") }</table></div> }
        }
        Markup::HeaderRow => {
            let cells = content
                .iter()
                .filter_map(Inline::markup)
                .map(|(cell, text)| leaf("th", alignment(cell), inlines(text, met)));
            leaf("tr", "", cells.collect::<Html>())
        }
        Markup::Row => element("tr", ""),
        Markup::Cell | Markup::CentredCell | Markup::RightCell => element("td", alignment(kind)),
    }
}

fn alignment(cell: Markup) -> &'static str {
    match cell {
        Markup::CentredCell => "centred",
        Markup::RightCell => "right",
        _ => "",
    }
}
