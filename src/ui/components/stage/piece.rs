//! The pieces of the stage, such as bars, discs and seats.

use crate::ui::components::common::icons::icon;
use crate::ui::store::slot_attribute;
use scene::picture::number as px;
use scene::{Cue, Piece, PieceKind, Tint};
use yew::prelude::*;

/// Renders pieces in the stage's coordinates. A card's description says the same in words.
pub fn pieces<'a>(pieces: impl Iterator<Item = &'a Piece>) -> Html {
    html! { <span class="pieces" aria-hidden="true">{ for pieces.map(piece) }</span> }
}

fn piece(piece: &Piece) -> Html {
    let Piece { kind, rect, tint, cue, .. } = *piece;
    let [x, y, width, height] = [rect.x, rect.y, rect.width, rect.height].map(px);
    let origin = match cue {
        Cue::Travel(from) => {
            format!(";--x0:{}px;--y0:{}px", px(from.x - rect.width / 2.0), px(from.y - rect.height / 2.0))
        }
        _ => String::new(),
    };
    let style =
        format!("translate:{x}px {y}px;width:{width}px;height:{height}px;--size:{}{origin}", piece.font_size);
    let (owner, value, verdict) = tint_attributes(tint);
    html! {
        <span key={piece.key.as_str()} class={classes!("piece", (cue != Cue::Stay).then_some("cued"))} {style} data-piece={<&str>::from(kind)}
            data-cue={<&str>::from(cue)} data-owner={owner} data-value={value} data-verdict={verdict}>
            { &piece.text }
            if kind == PieceKind::Winner && !piece.text.is_empty() { { icon("star") } }
        </span>
    }
}

/// Returns the attributes `data-owner`, `data-value` and `data-verdict`.
pub fn tint_attributes(tint: Tint) -> (Option<AttrValue>, Option<AttrValue>, Option<&'static str>) {
    match tint {
        Tint::Neutral => (None, None, None),
        Tint::Owner(slot) => (Some(slot_attribute(slot)), None, None),
        Tint::Value(slot) => (None, Some(slot_attribute(slot)), None),
        Tint::Chosen => (None, None, Some("chosen")),
        Tint::Fault => (None, None, Some("fault")),
    }
}
