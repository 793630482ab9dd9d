//! The other nodes' cards in a node's view. They show only what it has heard.

use super::card::Card;
use super::fit::{GAP, LINE_HEIGHT};
use super::node::NodeLayout;
use super::piece::{Piece, PieceKind, Tint};
use super::{Point, Rect};
use crate::node_view::{hearsay, last_heard};
use crate::{View, node_slot};
use protocol::NodeId;
use text::{Label as _, say};

/// How much of a node the stage shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Exposure {
    /// The stage shows every node's state.
    Whole,
    /// The stage is this node's view.
    Own,
    Heard,
    Unknown,
}

impl Exposure {
    pub(super) fn of(view: &View<'_>, node: NodeId) -> Self {
        match view.world.observer() {
            None => Exposure::Whole,
            Some(observer) if observer.node == node => Exposure::Own,
            Some(observer) if observer.heard(node).is_some() => Exposure::Heard,
            Some(_) => Exposure::Unknown,
        }
    }
}

/// Returns the card of a node whose state is not known.
pub(super) fn card(view: &View<'_>, node: NodeId) -> Card {
    let role = view.setup().role(node);
    let name = view.notation().node(node);
    let args =
        [("role", role.label().into()), ("name", name.clone().into()), ("state", hearsay(view, node).into())];
    Card {
        node,
        role,
        name,
        headline: String::new(),
        lines: Vec::new(),
        owner: node_slot(view.setup(), node).filter(|_| Exposure::of(view, node) == Exposure::Heard),
        is_down: false,
        is_active: false,
        chose: None,
        description: say("card-description", &args),
    }
}

/// Returns the words on such a card, if it has no promise or vote to show.
pub(super) fn note(view: &View<'_>, layout: &NodeLayout, unit: f32) -> Piece {
    let Rect { x, y, width, height } = layout.rect;
    let (width, height) = (width / unit, height / unit);
    let has_room_below = !layout.face.is_row() && height >= 2.0 * LINE_HEIGHT;
    let (left, top) =
        if has_room_below { (GAP, LINE_HEIGHT) } else { (layout.ends.head.max(width / 4.0), 0.0) };
    let room = Rect { x: left, y: top, width: width - left - GAP, height: height - top };
    let mut forms = last_heard(view, layout.card.node);
    if forms.is_empty() {
        forms.push(say("view-unknown", &[]));
    }
    let piece = Piece::new("hearsay", PieceKind::Hearsay, room, Tint::Neutral);
    piece.with_text(forms.into_iter().chain(["?".to_owned()])).placed(Point { x, y }, unit)
}
