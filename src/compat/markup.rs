//! Converts between the document tree in [`prose`] and the released [`Block`] and [`Inline`].
//!
//! Those enums are closed, so an element without a variant is lowered to a link with a reserved scheme. Lessons cannot
//! write these links, and a program that does not know them still gets the text.
//!
//! Released programs match every type from `AppState` down to `Inline` in full, so none has room for the tree. A stored
//! lesson therefore has this form, and its readers convert it back. No other module knows about the links.

use crate::lesson::prose::{self, Alignment, Cell, MathStyle, Rank, TextStyle, convert};
use crate::lesson::{Block, Inline};

const SCHEME: &str = "markup:";

/// The kind of an element; see [`Inline::markup`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[non_exhaustive]
pub enum Markup {
    /// A formula; the content is TeX.
    Math,
    /// A formula on a line of its own.
    DisplayMath,
    /// A heading that does not start a section.
    Heading,
    /// A thematic break.
    Rule,
    /// A hard line break.
    Break,
    /// The text of a footnote, after the block that refers to it.
    Footnote,
    /// The number of a footnote.
    FootnoteMark,
    /// A table; the content is its rows.
    Table,
    /// The first row of a table.
    HeaderRow,
    /// Any other row.
    Row,
    /// A left-aligned cell.
    Cell,
    /// A centred cell.
    CentredCell,
    /// A right-aligned cell.
    RightCell,
    /// A picture from the course folder; the content is a link to it.
    Picture,
    /// The summary of a fold. It opens a quotation, whose other blocks are hidden until the reader asks for them.
    Summary,
    /// The content of a [`Markup::Heading`] of the first level.
    Major,
    /// The content of a [`Markup::Heading`] of the fourth level or deeper.
    Minor,
    /// The text of a link that leads nowhere.
    Plain,
    /// Text that is struck through.
    Struck,
    /// A subscript.
    Subscript,
    /// A superscript.
    Superscript,
}

impl Markup {
    fn around(self, text: Vec<Inline>) -> Inline {
        Inline::Link { to: [SCHEME, self.into()].concat(), text }
    }
}

impl Inline {
    /// Returns the text of inline content without formatting.
    pub fn plain(content: &[Inline]) -> String {
        let bare = |inline: &Inline| match inline {
            Inline::Text(text) | Inline::Code(text) => text.clone(),
            Inline::Link { text, .. }
                if inline.markup().is_some_and(|(markup, _)| {
                    use Markup::{Major, Math, Minor, Picture, Plain, Struck, Subscript, Superscript};
                    ![Major, Math, Minor, Picture, Plain, Struck, Subscript, Superscript].contains(&markup)
                }) =>
            {
                Inline::plain(text) + " "
            }
            Inline::Emphasis(content) | Inline::Strong(content) | Inline::Link { text: content, .. } => {
                Inline::plain(content)
            }
        };
        content.iter().map(bare).collect()
    }

    /// The kind and content of this element, if it is one of the [`Markup`] kinds.
    pub fn markup(&self) -> Option<(Markup, &[Inline])> {
        let Inline::Link { to, text } = self else { return None };
        Some((to.strip_prefix(SCHEME)?.parse().ok()?, text))
    }
}

impl Block {
    /// Returns the block's text without formatting. A fold gives only its summary.
    pub fn plain(&self) -> String {
        let joined = |blocks: &[Block]| blocks.iter().map(Block::plain).collect::<Vec<_>>().join(" ");
        match self {
            Block::Paragraph(content) => Inline::plain(content),
            Block::List(_, items) => items.iter().map(|item| joined(item)).collect::<Vec<_>>().join(" · "),
            Block::Quote(content) => self.summary().map_or_else(|| joined(content), Inline::plain),
            Block::Code(text) => text.clone(),
        }
    }

    /// The summary, if this block is a fold.
    fn summary(&self) -> Option<&[Inline]> {
        let Block::Quote(blocks) = self else { return None };
        let Block::Paragraph(first) = blocks.first()? else { return None };
        first.first()?.markup().filter(|(kind, _)| *kind == Markup::Summary).map(|(_, content)| content)
    }
}

/// Converts a formula to `MathML`. Returns `None` if it is invalid, too long or defines macros. The result is untrusted
/// XML.
pub fn mathml(tex: &str, markup: Markup) -> Option<String> {
    crate::lesson::math::typeset(
        tex,
        if markup == Markup::DisplayMath { MathStyle::Display } else { MathStyle::Inline },
    )
}

impl From<&prose::Block> for Block {
    fn from(block: &prose::Block) -> Self {
        let alone = |markup: Markup, content| Block::Paragraph(vec![markup.around(content)]);
        match block {
            prose::Block::Paragraph(content) => Block::Paragraph(convert(content)),
            prose::Block::List(first, items) => {
                Block::List(*first, items.iter().map(|item| convert(item)).collect())
            }
            prose::Block::Quote(blocks) => Block::Quote(convert(blocks)),
            prose::Block::Code(text) => Block::Code(text.clone()),
            prose::Block::Fold(summary, blocks) => {
                Block::Quote([vec![alone(Markup::Summary, convert(summary))], convert(blocks)].concat())
            }
            prose::Block::Heading(Rank::Normal, content) => alone(Markup::Heading, convert(content)),
            prose::Block::Heading(rank, content) => {
                let rank = if *rank == Rank::Major { Markup::Major } else { Markup::Minor };
                alone(Markup::Heading, vec![rank.around(convert(content))])
            }
            prose::Block::Rule => alone(Markup::Rule, Vec::new()),
            prose::Block::Footnote(content) => alone(Markup::Footnote, convert(content)),
            prose::Block::Table(rows) => {
                let kinds = std::iter::once(Markup::HeaderRow).chain(std::iter::repeat(Markup::Row));
                alone(Markup::Table, kinds.zip(rows).map(|(kind, row)| kind.around(convert(row))).collect())
            }
        }
    }
}

impl From<&Block> for prose::Block {
    fn from(block: &Block) -> Self {
        match block {
            Block::List(first, items) => Self::List(*first, items.iter().map(|item| convert(item)).collect()),
            Block::Quote(blocks) => match block.summary() {
                Some(summary) => Self::Fold(convert(summary), convert(&blocks[1..])),
                None => Self::Quote(convert(blocks)),
            },
            Block::Code(text) => Self::Code(text.clone()),
            Block::Paragraph(content) => match content.first().and_then(Inline::markup) {
                Some((Markup::Heading, content)) => match content.first().and_then(Inline::markup) {
                    Some((Markup::Major, content)) => Self::Heading(Rank::Major, convert(content)),
                    Some((Markup::Minor, content)) => Self::Heading(Rank::Minor, convert(content)),
                    _ => Self::Heading(Rank::Normal, convert(content)),
                },
                Some((Markup::Rule, _)) => Self::Rule,
                Some((Markup::Footnote, content)) => Self::Footnote(convert(content)),
                Some((Markup::Table, rows)) => Self::Table(
                    rows.iter().filter_map(Inline::markup).map(|(_, cells)| convert(cells)).collect(),
                ),
                _ => Self::Paragraph(convert(content)),
            },
        }
    }
}

impl From<&Cell> for Inline {
    fn from(cell: &Cell) -> Self {
        let kind = match cell.alignment {
            Alignment::Left => Markup::Cell,
            Alignment::Centre => Markup::CentredCell,
            Alignment::Right => Markup::RightCell,
        };
        kind.around(convert(&cell.content))
    }
}

impl From<&Inline> for Cell {
    fn from(inline: &Inline) -> Self {
        let (kind, content) = inline.markup().unwrap_or((Markup::Cell, std::slice::from_ref(inline)));
        let alignment = match kind {
            Markup::CentredCell => Alignment::Centre,
            Markup::RightCell => Alignment::Right,
            _ => Alignment::Left,
        };
        Cell { alignment, content: convert(content) }
    }
}

impl From<&prose::Inline> for Inline {
    fn from(inline: &prose::Inline) -> Self {
        let holding = |markup: Markup, text: String| markup.around(vec![Inline::Text(text)]);
        match inline {
            prose::Inline::Text(text) => Inline::Text(text.clone()),
            prose::Inline::Emphasis(content) => Inline::Emphasis(convert(content)),
            prose::Inline::Strong(content) => Inline::Strong(convert(content)),
            prose::Inline::Styled(style, content) => match style {
                TextStyle::Plain => Markup::Plain,
                TextStyle::Struck => Markup::Struck,
                TextStyle::Subscript => Markup::Subscript,
                TextStyle::Superscript => Markup::Superscript,
            }
            .around(convert(content)),
            prose::Inline::Code(text) => Inline::Code(text.clone()),
            prose::Inline::Link { to, text } => Inline::Link { to: to.clone(), text: convert(text) },
            prose::Inline::Picture { to, text } => {
                Markup::Picture.around(vec![Inline::Link { to: to.clone(), text: convert(text) }])
            }
            prose::Inline::Math(tex, MathStyle::Inline) => holding(Markup::Math, tex.clone()),
            prose::Inline::Math(tex, MathStyle::Display) => holding(Markup::DisplayMath, tex.clone()),
            prose::Inline::Break => Markup::Break.around(Vec::new()),
            prose::Inline::FootnoteMark(number) => holding(Markup::FootnoteMark, number.to_string()),
        }
    }
}

impl From<&Inline> for prose::Inline {
    fn from(inline: &Inline) -> Self {
        if let Some((Markup::Picture, [Inline::Link { to, text }])) = inline.markup() {
            return Self::Picture { to: to.clone(), text: convert(text) };
        }
        if let Some((kind, content)) = inline.markup() {
            let text = Inline::plain(content);
            return match kind {
                Markup::Math => Self::Math(text, MathStyle::Inline),
                Markup::DisplayMath => Self::Math(text, MathStyle::Display),
                Markup::Break => Self::Break,
                Markup::Plain => Self::Styled(TextStyle::Plain, convert(content)),
                Markup::Struck => Self::Styled(TextStyle::Struck, convert(content)),
                Markup::Subscript => Self::Styled(TextStyle::Subscript, convert(content)),
                Markup::Superscript => Self::Styled(TextStyle::Superscript, convert(content)),
                Markup::FootnoteMark => text.parse().map_or(Self::Text(text), Self::FootnoteMark),
                _ => Self::Text(text),
            };
        }
        match inline {
            Inline::Text(text) => Self::Text(text.clone()),
            Inline::Emphasis(content) => Self::Emphasis(convert(content)),
            Inline::Strong(content) => Self::Strong(convert(content)),
            Inline::Code(text) => Self::Code(text.clone()),
            Inline::Link { to, text } => Self::Link { to: to.clone(), text: convert(text) },
        }
    }
}
