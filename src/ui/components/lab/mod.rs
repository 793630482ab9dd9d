//! The lab: the pane with the student's code, the verdicts, and the reference.

pub mod pane;
pub mod reference;
pub mod verdicts;

use super::common::words::leaf;
use yew::prelude::*;

/// Renders a sentence in which backticks mark code.
fn with_code(text: &str) -> Html {
    let piece =
        |(index, piece): (usize, &str)| if index % 2 == 1 { leaf("code", "", piece) } else { piece.into() };
    text.split('`').enumerate().map(piece).collect()
}
