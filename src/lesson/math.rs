//! Typesets formulas as `MathML`.

use super::prose::MathStyle;
use pulldown_latex::config::DisplayMode;
use pulldown_latex::{Parser, RenderConfig, Storage, push_mathml};

/// Converts a formula to `MathML`. Returns `None` if it is invalid, too long or defines macros. The result is untrusted
/// XML.
pub(crate) fn typeset(tex: &str, style: MathStyle) -> Option<String> {
    const LENGTH_MAX: usize = 2_000;
    // A short macro can expand to megabytes.
    if tex.len() > LENGTH_MAX
        || ["\\def", "\\let", "\\futurelet", "newcommand", "providecommand"].iter().any(|it| tex.contains(it))
    {
        return None;
    }
    let storage = Storage::new();
    let events: Vec<_> = Parser::new(tex, &storage).collect::<Result<_, _>>().ok()?;
    let display_mode = if style == MathStyle::Display { DisplayMode::Block } else { DisplayMode::Inline };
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
