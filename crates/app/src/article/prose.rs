//! Converts a lesson's prose to elements.

use super::html::{Element, Node, element};
use super::math::formula;
use lesson::Catalogue;
use lesson::{Alignment, Block, Cell, Inline, Rank, TextStyle};
use text::{node_label, say};

/// The attribute that names a picture which the site lacks. The page looks for it among the stored ones.
pub const STORED_PICTURE: &str = "data-stored";

/// Renders prose with the pictures of a site.
#[derive(Clone, Copy)]
pub struct Prose(pub Catalogue);

impl Prose {
    pub fn block(self, block: &Block) -> Element {
        let around =
            |parent: Element, blocks: &[Block]| parent.children(blocks.iter().map(|child| self.block(child)));
        match block {
            Block::Paragraph(content) => self.phrase("p", content),
            Block::Heading(Rank::Major, content) => self.phrase("h2", content).class("subheading"),
            Block::Heading(Rank::Normal, content) => self.phrase("h3", content).class("subheading"),
            Block::Heading(Rank::Minor, content) => self.phrase("h4", content).class("subheading"),
            Block::List(start, items) => {
                let list =
                    start.map_or(element("ul"), |start| element("ol").attribute("start", &start.to_string()));
                list.children(items.iter().map(|item| around(element("li"), item)))
            }
            Block::Quote(content) => around(element("blockquote"), content),
            Block::Fold(summary, content) => {
                let label = self
                    .phrase("summary", summary)
                    .children(summary.is_empty().then(|| say("nav-details", &[])));
                around(element("details").class("fold").child(label), content)
            }
            Block::Code(text) => element("pre").attribute("tabindex", "0").child(&**text),
            Block::Rule => element("hr"),
            Block::Table(rows) => self.table(rows),
            Block::Footnote(content) => self.phrase("p", content).class("footnote"),
        }
    }

    /// Renders the content of a paragraph.
    pub fn inlines(self, content: &[Inline]) -> Vec<Node> {
        content.iter().map(|inline| self.inline(inline)).collect()
    }

    /// Renders the title of a part, which may contain formulas.
    pub fn title(self, text: &str) -> Vec<Node> {
        if !text.contains('$') {
            return vec![text.into()];
        }
        lesson::title_content(text).iter().map(|inline| self.inline(inline)).collect()
    }

    fn table(self, rows: &[Vec<Cell>]) -> Element {
        let cell = |name, cell: &Cell| {
            self.phrase(name, &cell.content).class(match cell.alignment {
                Alignment::Left => "",
                Alignment::Centre => "centred",
                Alignment::Right => "right",
            })
        };
        let rows = rows.iter().enumerate().map(|(index, cells)| {
            element("tr")
                .children(cells.iter().map(|content| cell(if index == 0 { "th" } else { "td" }, content)))
        });
        element("div")
            .class("prose-table")
            .attribute("tabindex", "0")
            .child(element("table").child(element("tbody").children(rows)))
    }

    fn phrase(self, name: &'static str, content: &[Inline]) -> Element {
        element(name).children(content.iter().map(|inline| self.inline(inline)))
    }

    fn inline(self, inline: &Inline) -> Node {
        Node::Element(match inline {
            Inline::Text(text) => return text.clone().into(),
            Inline::Math(tex, style) => return formula(tex, *style),
            Inline::Emphasis(content) => self.phrase("em", content),
            Inline::Strong(content) => self.phrase("strong", content),
            Inline::Styled(TextStyle::Plain, content) => self.phrase("span", content),
            Inline::Styled(TextStyle::Struck, content) => self.phrase("del", content),
            Inline::Styled(TextStyle::Subscript, content) => self.phrase("sub", content),
            Inline::Styled(TextStyle::Superscript, content) => self.phrase("sup", content),
            Inline::Code(text) => element("code").child(code_label(text)),
            Inline::Link { to, text } => self
                .phrase("a", text)
                .attribute("href", self.0.address(to).unwrap_or(to))
                .attribute("rel", "noopener noreferrer"),
            Inline::Picture { to, text } => element("img")
                .class("picture")
                .optional("src", self.0.address(to).unwrap_or_default())
                .optional(STORED_PICTURE, if self.0.address(to).is_some() { "" } else { to })
                .attribute("alt", &Inline::plain(text)),
            Inline::Break => element("br"),
            Inline::FootnoteMark(number) => element("sup").child(number.to_string()),
        })
    }
}

/// Formats a node's name in code as on its card: `A2` becomes A₂.
fn code_label(text: &str) -> String {
    let is_name = text.len() == 2 && text.starts_with(|c: char| c.is_ascii_uppercase());
    if is_name { node_label(text) } else { text.to_owned() }
}
