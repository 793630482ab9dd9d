//! The document tree of a lesson's prose, which the parser builds and the page renders.

/// A block of prose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    Paragraph(Vec<Inline>),
    /// A heading that does not start a section.
    Heading(Rank, Vec<Inline>),
    /// A list, with its first number if it is ordered.
    List(Option<u64>, Vec<Vec<Block>>),
    Quote(Vec<Block>),
    /// A summary, and the content that the reader can unfold.
    Fold(Vec<Inline>, Vec<Block>),
    Code(String),
    /// A thematic break.
    Rule,
    /// A table. The first row is its header.
    Table(Vec<Vec<Cell>>),
    /// The mark and text of a footnote, after the block that refers to it.
    Footnote(Vec<Inline>),
}

impl Block {
    /// Whether the block is a top-level heading that only repeats a title.
    pub fn is_title(&self, title: &str) -> bool {
        matches!(self, Block::Heading(Rank::Major, _)) && self.plain().trim() == title
    }

    /// Whether the block holds nothing but a picture from the course folder.
    pub fn is_picture(&self) -> bool {
        matches!(self, Block::Paragraph(content) if matches!(content[..], [Inline::Picture { .. }]))
    }

    /// The text without markup. Of a fold, only the summary counts.
    pub fn plain(&self) -> String {
        let joined = |blocks: &[Block]| blocks.iter().map(Block::plain).collect::<Vec<_>>().join(" ");
        match self {
            Block::Paragraph(content)
            | Block::Heading(_, content)
            | Block::Fold(content, _)
            | Block::Footnote(content) => Inline::plain(content),
            Block::List(_, items) => items.iter().map(|item| joined(item)).collect::<Vec<_>>().join(" · "),
            Block::Quote(blocks) => joined(blocks),
            Block::Code(text) => text.clone(),
            Block::Rule => String::new(),
            Block::Table(rows) => {
                rows.iter().flatten().map(|cell| Inline::plain(&cell.content) + " ").collect()
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    pub alignment: Alignment,
    pub content: Vec<Inline>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Alignment {
    Left,
    Centre,
    Right,
}

/// An inline element.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Inline {
    Text(String),
    Emphasis(Vec<Inline>),
    Strong(Vec<Inline>),
    Styled(TextStyle, Vec<Inline>),
    Code(String),
    Link {
        to: String,
        text: Vec<Inline>,
    },
    /// A picture from the course folder, with its alternative text.
    Picture {
        to: String,
        text: Vec<Inline>,
    },
    /// A formula in TeX.
    Math(String, MathStyle),
    /// A hard line break.
    Break,
    /// The number of a footnote.
    FootnoteMark(usize),
}

impl Inline {
    pub fn plain(content: &[Inline]) -> String {
        let text = |inline: &Inline| match inline {
            Inline::Text(text) | Inline::Code(text) | Inline::Math(text, MathStyle::Inline) => text.clone(),
            Inline::Emphasis(text)
            | Inline::Strong(text)
            | Inline::Styled(_, text)
            | Inline::Link { text, .. }
            | Inline::Picture { text, .. } => Inline::plain(text),
            Inline::Math(tex, MathStyle::Display) => format!("{tex} "),
            Inline::FootnoteMark(number) => format!("{number} "),
            Inline::Break => " ".to_owned(),
        };
        content.iter().map(text).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MathStyle {
    Inline,
    /// On a line of its own.
    Display,
}

/// The level of a heading that does not start a section.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rank {
    /// `#`
    Major,
    /// `###`
    Normal,
    /// `####` and deeper
    Minor,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextStyle {
    /// The text of a link that leads nowhere.
    Plain,
    Struck,
    Subscript,
    Superscript,
}
