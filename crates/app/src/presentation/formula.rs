//! Estimates the height of a formula from its structure. Lengths are in em, and err on the high side.

use lesson::MathStyle;
use lesson::typeset;
use roxmltree::{Document, Node};

/// The height of a line of plain symbols.
const SYMBOL: f32 = 1.0;
/// The size of an exponent, a limit or a part of an inline fraction, relative to its surroundings.
const SCRIPT: f32 = 0.71;

/// Returns `None` for a formula that is shown as its source.
pub(super) fn height(tex: &str, style: MathStyle) -> Option<f32> {
    // Parsing is slow, and most formulas are one line of symbols.
    if !tex.contains('\\') && style == MathStyle::Inline {
        return Some(SYMBOL);
    }
    let mathml = typeset(tex, style)?;
    Some(element_height(Document::parse(&mathml).ok()?.root_element(), style == MathStyle::Display))
}

fn element_height(element: Node<'_, '_>, is_display: bool) -> f32 {
    let is_display = element.attribute("displaystyle").map_or(is_display, |value| value == "true");
    let children = || element.children().filter(Node::is_element);
    let heights = |is_display| children().map(move |child| element_height(child, is_display));
    let base = || heights(is_display).next().unwrap_or(SYMBOL);
    // `\displaystyle` restores the full size within a fraction or a script.
    let small = |child: Node<'_, '_>| {
        let is_restored =
            child.descendants().any(|descendant| descendant.attribute("displaystyle") == Some("true"));
        element_height(child, false) * if is_restored { 1.0 } else { SCRIPT }
    };
    let scripts = || children().skip(1).map(small).sum::<f32>();
    match element.tag_name().name() {
        "mfrac" if is_display => heights(false).sum::<f32>() + 0.4,
        "mfrac" => children().map(small).sum::<f32>() + 0.1,
        "munder" | "mover" | "munderover" if is_display => base() + scripts() + 0.2,
        "munder" | "mover" | "munderover" | "msub" | "msup" | "msubsup" => base() + 0.35 * scripts(),
        "msqrt" | "mroot" => heights(is_display).fold(SYMBOL, f32::max) + 0.25,
        "mtable" => heights(is_display).map(|row| row + 0.6).sum(),
        "mo" if is_display && element.text().is_some_and(|symbol| symbol.contains(['∫', '∬', '∭', '∮'])) => {
            2.4
        }
        "mo" if is_display
            && element.text().is_some_and(|symbol| symbol.contains(['∑', '∏', '⋀', '⋁', '⋂', '⋃'])) =>
        {
            1.5
        }
        _ => heights(is_display).fold(SYMBOL, f32::max),
    }
}
