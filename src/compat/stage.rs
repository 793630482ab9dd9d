//! The released description of the stage, converted from and to [`StageLayout`].

use crate::protocol::{MessageKind, NodeId};
use crate::scene::stage::emphasis::Prominence;
use crate::scene::stage::refusals::refusal_at;
use crate::scene::{
    Card, Column, Drawing, Label, Medium, NodeLayout, Point, Rect, Region, Route, Size, StageLayout,
    StepGroup, Target, Token, TokenState, View, Wire, message_slot,
};
use crate::sim::{History, MsgId};

/// The layout of the stage.
#[deprecated(note = "use `StageLayout`")]
#[derive(Clone, Debug, PartialEq)]
pub struct Stage {
    /// The stage's size.
    pub size: Size,
    /// The text scale, where 1 is 13 px for a card's text.
    pub unit: f32,
    /// Whether space is so tight that labels are shortened and cards show only the essentials.
    pub is_narrow: bool,
    /// Whether acceptors' cards are flattened, with their lines side by side.
    pub is_flat: bool,
    /// The column headings.
    pub columns: Vec<Column>,
    /// The cards of the visible nodes.
    pub cards: Vec<PlacedCard>,
    /// The links between visible nodes.
    pub wires: Vec<Wire>,
    /// The arrows of the messages in flight.
    pub arrows: Vec<Arrow>,
    /// The message tokens.
    pub pills: Vec<Pill>,
    /// The number of in-flight messages that are omitted for lack of space.
    pub hidden: usize,
}

/// A card and its position.
#[deprecated(note = "use `NodeLayout`")]
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedCard {
    /// The card's content.
    pub card: Card,
    /// The card's bounds.
    pub rect: Rect,
}

/// The line along which a message travels.
#[deprecated(note = "use `Token`")]
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    /// The message's ID.
    pub id: MsgId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The start of the line, at the sender.
    pub from: Point,
    /// The tip of the arrow, at the receiver.
    pub to: Point,
}

/// A message's token.
#[deprecated(note = "use `Token`")]
#[derive(Clone, Debug, PartialEq)]
pub struct Pill {
    /// The message's ID.
    pub id: MsgId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The message's label.
    pub label: String,
    /// A shorter label for tight spaces.
    pub short: String,
    /// A full description for screen readers: kind, content, sender, receiver and state.
    pub spoken: String,
    /// The token's position.
    pub at: Point,
    /// The start of the token's animation, if the last step sent the message and the user has not stepped back.
    pub start: Option<Point>,
    /// The message's delivery state.
    pub state: PillState,
    /// Whether the message is a duplicate.
    pub is_copy: bool,
    /// The palette index of the ballot's owner.
    pub owner: usize,
}

/// The delivery state of a message on the stage.
#[deprecated(note = "use `Token`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PillState {
    /// In flight.
    Flying,
    /// Held.
    Held,
    /// Delivered by the last step.
    Arrived,
    /// Lost in the last step.
    Lost,
}

/// The width from which a stage counts as projected.
const PROJECTOR_WIDTH: f32 = 1150.0;
/// The longest kind name that a short label includes.
const SHORT_KIND_MAX: usize = 4;

/// Lays out the stage for a view at the given size.
#[deprecated(note = "use `StageLayout::new`")]
pub fn stage(view: &View<'_>, size: Size) -> Stage {
    let layout = StageLayout::of_view(
        view,
        size,
        if size.width > PROJECTOR_WIDTH { Medium::Projector } else { Medium::Screen },
    );
    let in_flight = layout.tokens.iter().filter(|token| token.state.is_in_flight());
    let finished = layout.tokens.iter().filter(|token| !token.state.is_in_flight());
    let arrow =
        |token: &Token| Arrow { id: token.id, kind: token.kind, from: token.route.from, to: token.route.to };
    Stage {
        size,
        unit: layout.unit,
        is_narrow: layout.is_narrow,
        is_flat: layout.is_flat,
        arrows: in_flight.clone().map(arrow).collect(),
        pills: in_flight.chain(finished).filter_map(|token| pill(view, token, layout.is_narrow)).collect(),
        columns: layout.columns,
        cards: layout.nodes.into_iter().map(|node| PlacedCard { card: node.card, rect: node.rect }).collect(),
        wires: layout.wires,
        hidden: layout.hidden,
    }
}

fn pill(view: &View<'_>, token: &Token, is_narrow: bool) -> Option<Pill> {
    let finished = view.step.into_iter().flat_map(|step| step.consumed.iter().chain(&step.lost));
    let packet = view.world.in_flight().iter().chain(finished).find(|packet| packet.id == token.id)?;
    let notation = view.notation();
    let mut short = notation.short_content(&packet.message);
    let kind = notation.kind(token.kind);
    if !is_narrow && kind.len() <= SHORT_KIND_MAX && short != kind {
        short = [&kind, " ", &short].concat();
    }
    Some(Pill {
        id: token.id,
        kind: token.kind,
        label: notation.message(&packet.message),
        short,
        spoken: token.spoken.clone(),
        at: token.at,
        start: token.start,
        state: match token.state {
            TokenState::Flying => PillState::Flying,
            TokenState::Held => PillState::Held,
            TokenState::Arrived => PillState::Arrived,
            TokenState::Lost => PillState::Lost,
        },
        is_copy: token.is_copy,
        owner: message_slot(packet),
    })
}

impl Stage {
    /// Returns the position of a target's menu: below the target, or above it if there is no room.
    pub fn menu_place(&self, target: Target) -> Option<Point> {
        self.layout().menu_place(target)
    }

    /// Returns the sides of the partition. Empty if the network is connected.
    pub fn regions(&self) -> Vec<Region> {
        self.layout().regions()
    }

    /// Whether all of a card's text fits, based on estimated text widths.
    pub fn has_room_for(&self, placed: &PlacedCard) -> bool {
        self.layout().has_room_for(&node(placed))
    }

    fn layout(&self) -> StageLayout {
        StageLayout {
            overflow: None,
            size: self.size,
            unit: self.unit,
            is_narrow: self.is_narrow,
            is_flat: self.is_flat,
            columns: self.columns.clone(),
            nodes: self.cards.iter().map(node).collect(),
            wires: self.wires.clone(),
            tokens: self.pills.iter().map(|pill| self.token(pill)).collect(),
            hidden: self.hidden,
        }
    }

    fn token(&self, pill: &Pill) -> Token {
        let arrow = self.arrows.iter().find(|arrow| arrow.id == pill.id);
        let (from, to) = arrow.map_or((pill.at, pill.at), |arrow| (arrow.from, arrow.to));
        Token {
            id: pill.id,
            kind: pill.kind,
            label: Label::plain(pill.label.clone()),
            spoken: pill.spoken.clone(),
            route: Route::straight(from, to),
            at: pill.at,
            start: pill.start,
            state: match pill.state {
                PillState::Flying => TokenState::Flying,
                PillState::Held => TokenState::Held,
                PillState::Arrived => TokenState::Arrived,
                PillState::Lost => TokenState::Lost,
            },
            owner: Some(pill.owner),
            shares_label: false,
            prominence: Prominence::Usual,
            fits_finger: false,
            stands_for: vec![pill.id],
            is_dot: false,
            is_copy: pill.is_copy,
        }
    }
}

fn node(placed: &PlacedCard) -> NodeLayout {
    NodeLayout {
        footprint: placed.rect,
        countdown: None,
        buttons: Vec::new(),
        tag: None,
        is_heading_covered: false,
        head_room: 0.0,
        is_leader: false,
        card: placed.card.clone(),
        reports: Vec::new(),
        rect: placed.rect,
        refusal: None,
        effect: None,
    }
}

/// Converts the stage to a drawing.
#[deprecated(note = "use `StageLayout::sketch`")]
pub fn stage_sketch(stage: &Stage) -> Drawing {
    stage.layout().sketch()
}

/// Returns the reason why a node ignored or refused a message in the last step, such as "8 < 9".
#[deprecated(note = "use `NodeLayout::refusal`")]
pub fn last_refusal(history: &History, view: &View<'_>, node: NodeId) -> Option<String> {
    let steps: Vec<_> = StepGroup::last(history).steps().collect();
    refusal_at(&view.notation(), &steps, node).map(|tag| tag.text)
}
