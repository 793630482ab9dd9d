//! Renders a lesson's prose as elements. Its text is never interpreted as HTML.

use super::math::formula;
use super::words::leaf;
use crate::lesson;
use crate::lesson::prose::{Alignment, Block, Cell, Inline};
use crate::text::{Met, node_label};
use crate::ui::pages::glossary::marked;
use crate::ui::platform::document::site_catalogue;
use yew::prelude::*;

/// Renders blocks of prose. The first mention of each term links to the glossary, except in code.
pub fn blocks(blocks: &[lesson::Block], met: &Met) -> Html {
    blocks.iter().map(|content| block(content, met)).collect()
}

pub fn block(block: &lesson::Block, met: &Met) -> Html {
    block_element(&block.into(), met)
}

/// Renders the content of a paragraph.
pub fn inlines(content: &[lesson::Inline], met: &Met) -> Html {
    content.iter().map(|inline| inline_element(&inline.into(), met)).collect()
}

/// Whether a block holds nothing but a picture from the course folder.
pub fn is_picture(block: &lesson::Block) -> bool {
    Block::from(block).is_picture()
}

/// Renders the title of a part, which may contain formulas.
pub fn title(text: &str) -> Html {
    if text.contains('$') { phrase(&lesson::title_content(text), &Met::all()) } else { text.into() }
}

pub fn block_element(block: &Block, met: &Met) -> Html {
    let children = |blocks: &[Block]| blocks.iter().map(|block| block_element(block, met)).collect::<Html>();
    match block {
        Block::Paragraph(content) => leaf("p", "", phrase(content, met)),
        Block::Heading(content) => leaf("h3", "subheading", phrase(content, met)),
        Block::List(start, items) => {
            let items = items.iter().map(|item| leaf("li", "", children(item)));
            match start {
                Some(start) => html! { <ol start={start.to_string()}>{ for items }</ol> },
                None => html! { <ul>{ for items }</ul> },
            }
        }
        Block::Quote(content) => leaf("blockquote", "", children(content)),
        Block::Code(text) => html! { <pre tabindex="0">{ text }</pre> },
        Block::Rule => html! { <hr /> },
        Block::Table(rows) => table(rows, met),
        Block::Footnote(content) => leaf("p", "footnote", phrase(content, met)),
    }
}

fn table(rows: &[Vec<Cell>], met: &Met) -> Html {
    let cell = |name, cell: &Cell| {
        let class = match cell.alignment {
            Alignment::Left => "",
            Alignment::Centre => "centred",
            Alignment::Right => "right",
        };
        leaf(name, class, phrase(&cell.content, met))
    };
    let rows = rows.iter().enumerate().map(|(index, cells)| {
        let name = if index == 0 { "th" } else { "td" };
        leaf("tr", "", cells.iter().map(|it| cell(name, it)).collect::<Html>())
    });
    html! { <div class="prose-table" tabindex="0"><table><tbody>{ for rows }</tbody></table></div> }
}

fn phrase(content: &[Inline], met: &Met) -> Html {
    content.iter().map(|inline| inline_element(inline, met)).collect()
}

fn inline_element(inline: &Inline, met: &Met) -> Html {
    match inline {
        Inline::Text(text) => marked(text, met),
        Inline::Emphasis(content) => leaf("em", "", phrase(content, met)),
        Inline::Strong(content) => leaf("strong", "", phrase(content, met)),
        Inline::Code(text) => leaf("code", "", code_label(text)),
        Inline::Link { to, text } => {
            let href = site_catalogue().address(to).unwrap_or(to).to_owned();
            html! { <a {href} rel="noopener noreferrer">{ phrase(text, &Met::all()) }</a> }
        }
        Inline::Picture { to, text } => {
            let alt = lesson::Inline::plain(&text.iter().map(Into::into).collect::<Vec<_>>());
            html! { <img class="picture" src={site_catalogue().address(to)} {alt} /> }
        }
        Inline::Math(tex, style) => formula(tex, *style),
        Inline::Break => html! { <br /> },
        Inline::FootnoteMark(number) => leaf("sup", "", number.to_string()),
    }
}

/// Formats a node's name in code as on its card: `A2` becomes A₂.
fn code_label(text: &str) -> String {
    let is_name = text.len() == 2 && text.starts_with(|c: char| c.is_ascii_uppercase());
    if is_name { node_label(text) } else { text.to_owned() }
}
