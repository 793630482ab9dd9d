//! Markup that has no variant in [`Inline`]: tables, math, subheadings and footnotes.
//!
//! `Inline` is a closed enum, so such an element is stored as a link with a reserved scheme. Lessons cannot write these
//! links, and a program that does not know them still gets the text.

use super::Inline;
use pulldown_latex::config::DisplayMode;
use pulldown_latex::{Parser, RenderConfig, Storage, push_mathml};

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
}

impl Markup {
    pub(super) fn around(self, text: Vec<Inline>) -> Inline {
        Inline::Link { to: [SCHEME, self.into()].concat(), text }
    }
}

impl Inline {
    /// The kind and content of this element, if it is one of the [`Markup`] kinds.
    pub fn markup(&self) -> Option<(Markup, &[Inline])> {
        let Inline::Link { to, text } = self else { return None };
        Some((to.strip_prefix(SCHEME)?.parse().ok()?, text))
    }
}

/// Converts a formula to `MathML`. Returns `None` if it is invalid, too long or defines macros. The result is untrusted
/// XML.
pub fn mathml(tex: &str, markup: Markup) -> Option<String> {
    const LENGTH_MAX: usize = 2_000;
    // A short macro can expand to megabytes.
    if tex.len() > LENGTH_MAX
        || ["\\def", "\\let", "\\futurelet", "newcommand", "providecommand"].iter().any(|it| tex.contains(it))
    {
        return None;
    }
    let storage = Storage::new();
    let events: Vec<_> = Parser::new(tex, &storage).collect::<Result<_, _>>().ok()?;
    let display_mode = if markup == Markup::DisplayMath { DisplayMode::Block } else { DisplayMode::Inline };
    let mut xml = String::new();
    push_mathml(
        &mut xml,
        events.into_iter().map(Ok::<_, std::fmt::Error>),
        RenderConfig { display_mode, ..RenderConfig::default() },
    )
    .ok()?;
    // The library writes HTML, which allows these characters where XML does not.
    Some(
        xml.replace("&nbsp;", "\u{a0}")
            .replace("><<", ">&lt;<")
            .replace("<\u{338}", "≮")
            .replace(">&<", ">&amp;<"),
    )
}
