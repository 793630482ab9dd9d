//! The algorithm or the outline of its proof, for the screen and for the printer.

use super::html::{Element, element};
use scene::SheetLine;

pub fn sheet(lines: &[SheetLine]) -> Element {
    let row = |line: &SheetLine| {
        element("li")
            .attribute("data-depth", &line.depth.to_string())
            .optional("data-mark", line.mark.map_or("", Into::into))
            .optional("aria-current", line.mark.map_or("", |_| "step"))
            .child(element("span").child(&*line.text))
            .children((!line.remark.is_empty()).then(|| element("b").child(&*line.remark)))
    };
    element("ol").class("listing").children(lines.iter().map(row))
}
