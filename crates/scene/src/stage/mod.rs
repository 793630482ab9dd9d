//! The stage: the nodes grouped by role, the links between them and the messages in flight.
//!
//! Layout uses CSS pixels at the stage's actual size, so text stays readable on a phone and grows on a projector. Each
//! token that the current step moves has a start as well as a position, and CSS animates between them.

pub(crate) mod annotations;
pub(crate) mod arrange;
pub(crate) mod ballots;
pub(crate) mod card;
pub(crate) mod card_size;
mod divider;
pub mod emphasis;
pub mod fit;
pub(crate) mod frame;
pub(crate) mod gestures;
pub(crate) mod hearsay;
pub(crate) mod label;
mod labeller;
mod logs;
mod menu;
pub mod node;
mod outline;
pub(crate) mod partitions;
pub(crate) mod piece;
pub(crate) mod place;
pub mod popover;
pub mod refusals;
pub(crate) mod reports;
mod rounds;
pub(crate) mod route;
pub(crate) mod rows;
pub(crate) mod sketch;
mod spots;
mod style;
mod timed_tokens;
pub(crate) mod tokens;
pub mod tray;

use super::{Flow, StepGroup, View};
use annotations::Note;
use arrange::Medium;
use ballots::{BallotColumn, Ribbon};
use frame::Frame;
use node::{Effect, NodeLayout};
use piece::{Cue, Piece};
use place::{Point, Rect};
use protocol::{Link, NodeId};
use route::Curve;
use rows::Surroundings;
use sim::{Choice, MsgId, Packet, Restrictions, Step};
use tokens::Token;

/// The size of the stage in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    /// The width.
    pub width: f32,
    /// The height.
    pub height: f32,
}

/// The layout of the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct StageLayout {
    /// The stage's size.
    pub size: Size,
    /// The text scale, where 1 is 13 px for a card's text.
    pub unit: f32,
    /// Whether space is so tight that cards show only the essentials.
    pub is_narrow: bool,
    /// Whether acceptors' cards are flattened, with their lines side by side.
    pub is_flat: bool,
    /// The column headings.
    pub columns: Vec<Column>,
    /// The visible nodes.
    pub nodes: Vec<NodeLayout>,
    /// The columns of the rows.
    pub ballots: Vec<BallotColumn>,
    /// The headings of those columns, and their legend.
    pub headings: Vec<Piece>,
    /// What only the audience knows, such as the quorums.
    pub remarks: Vec<Piece>,
    /// The ways by which proposers have got the values that they adopt.
    pub ribbons: Vec<Ribbon>,
    /// The links between visible nodes.
    pub wires: Vec<Wire>,
    /// The messages, in the order of their IDs.
    pub tokens: Vec<Token>,
    /// The number of in-flight messages that are omitted for lack of space.
    pub hidden: usize,
    /// The note that gives that number.
    pub overflow: Option<Note>,
}

/// A column of nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Column {
    /// The column's title.
    pub title: String,
    /// The x coordinate of the column's centre.
    pub x: f32,
}

/// A link between two cards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Wire {
    /// The link that the wire represents.
    pub link: Link,
    /// The way from the lower-numbered node to the other.
    pub route: Curve,
    /// Whether the link is cut.
    pub is_cut: bool,
}

/// What the page knows about a stage, besides the run.
#[derive(Clone, Copy, Default)]
pub struct StageContext<'a> {
    /// The time that passes in a timed run.
    pub flow: Option<Flow>,
    /// The stage that was shown before.
    pub earlier: Option<&'a StageLayout>,
    /// The restrictions of the task that the user is working on.
    pub task: Option<&'a Restrictions>,
}

/// The steps that led to the moment on the stage.
pub(crate) struct Recent<'a> {
    group: StepGroup<'a>,
    /// The steps of the last two waves.
    steps: Vec<&'a Step>,
    /// The number of steps in the last wave.
    wave_length: usize,
    /// The proposals that the steps made chosen.
    choices: Vec<Choice>,
    /// In a timed run, the time that passes after these steps.
    flow: Flow,
    /// The tokens of the stage that was shown before.
    earlier: &'a [Token],
    task: Option<&'a Restrictions>,
}

/// Returns a clock that stands at the view's moment.
fn paused(view: &View<'_>) -> Flow {
    Flow::paused(view.world.time().unwrap_or_default().into())
}

impl<'a> Recent<'a> {
    fn last_wave(&self) -> &[&'a Step] {
        &self.steps[self.steps.len() - self.wave_length..]
    }

    /// Returns the message whose receipt made a node send this one.
    fn cause_of(&self, packet: &Packet) -> Option<&'a Packet> {
        self.group.step_at(packet.sent_at as usize)?.consumed.as_deref()
    }

    fn consumed(&self, id: MsgId) -> Option<&'a Packet> {
        self.steps.iter().filter_map(|step| step.consumed.as_deref()).find(|packet| packet.id == id)
    }

    /// Returns the message that the next step on the history's line concerns.
    fn next_message(&self) -> Option<MsgId> {
        self.group.step_at(self.group.end() + 1)?.event.message()
    }
}

impl StageLayout {
    /// Lays out the stage after a group of steps that ends at the view's moment.
    pub fn new(view: &View<'_>, group: &StepGroup<'_>, size: Size, medium: Medium) -> Self {
        Self::during(view, group, size, medium, StageContext::default())
    }

    /// Lays out the stage that follows this one. No message moves backwards between the two, but a dot may give way to a
    /// label further back.
    #[must_use]
    pub fn followed_by(&self, view: &View<'_>, group: &StepGroup<'_>, medium: Medium) -> Self {
        Self::during(
            view,
            group,
            self.size,
            medium,
            StageContext { earlier: Some(self), ..StageContext::default() },
        )
    }

    /// Like [`StageLayout::new`], while time passes in a timed run, or after an earlier stage.
    pub fn during(
        view: &View<'_>,
        group: &StepGroup<'_>,
        size: Size,
        medium: Medium,
        StageContext { flow, earlier, task }: StageContext<'_>,
    ) -> Self {
        let flow = flow.unwrap_or_else(|| paused(view));
        let earlier = earlier.map_or(&[][..], |stage| &stage.tokens);
        let waves = group.waves();
        let wave_length = waves.last().map_or(0, |wave| wave.end() - wave.start());
        let view = View { before: view.before.map(|_| group.before()), ..*view };
        // The refusals and losses of a long group's earlier waves have been shown, and are cleared.
        let mut steps: Vec<&Step> =
            waves[waves.len().saturating_sub(2)..].iter().flat_map(StepGroup::steps).collect();
        if view.world.time().is_some() {
            steps = last_arrivals(&steps).to_vec();
        }
        let wave_length = wave_length.min(steps.len());
        let choices = group.choices();
        Self::after(
            &view,
            &Recent { group: *group, steps, wave_length, choices, flow, earlier, task },
            size,
            medium,
        )
    }

    fn after(view: &View<'_>, recent: &Recent<'_>, size: Size, medium: Medium) -> Self {
        let mut frame = Frame::new(view, size, medium);
        let rows = rows::rows_of(view, recent, &frame);
        let rows = rows.as_deref();
        let mut nodes = node::nodes(view, recent, &frame, rows);
        let ribbons = rows.map_or_default(|rows| rows.furnish(&mut nodes));
        let unit = frame.unit;
        for node in nodes.iter_mut().filter(|node| view.world.hides(node.card.node) && node.pieces.is_empty())
        {
            node.pieces.push(hearsay::note(view, node, unit));
        }

        // Labels take their places in order of priority.
        let placer = &mut frame.placer();
        let legend = annotations::legend(view, &frame, &nodes);
        let mut columns =
            Vec::from_iter(legend.and_then(|legend| annotations::place_title(placer, legend, unit)));
        if medium.has_buttons() {
            tray::place_buttons(view, recent.task, &mut frame, placer, &mut nodes);
        }
        let Surroundings { ballots, headings, remarks } =
            rows.and_then(|rows| rows::surroundings(view, rows, &nodes, unit, placer)).unwrap_or_default();
        for node in &mut nodes {
            annotations::place_refusal(placer, node, unit);
        }
        columns.extend(
            frame.columns.iter().filter_map(|column| annotations::place_title(placer, column.clone(), unit)),
        );
        columns.sort_by(|a, b| a.x.total_cmp(&b.x));
        frame.occupy_paddings(placer);
        let mut tokens = tokens::tokens(view, recent, &frame, placer);
        for token in &mut tokens {
            let receiver = nodes.iter().find(|node| node.card.node == token.to);
            let column = recent.consumed(token.id).and_then(|packet| rows?.middle_of(packet.message.slot()?));
            token.landing = receiver.and_then(|receiver| tokens::landing(token, receiver, column, unit));
        }
        placer.occupy(tokens.iter().map(|token| token.rect(unit)));
        let in_flight = view.world.in_flight().iter().filter(|packet| view.shows(packet.from, packet.to));
        let hidden = in_flight.count() - tokens.iter().filter(|token| token.state.is_in_flight()).count();
        let overflow = annotations::place_overflow(placer, &frame, hidden);

        let links = view
            .setup()
            .links()
            .into_iter()
            .filter(|link| view.shows(link.low, link.high) && view.world.observer().is_none());
        StageLayout {
            size,
            unit,
            is_narrow: frame.is_narrow,
            is_flat: frame.is_flat,
            columns,
            ballots,
            headings,
            remarks,
            ribbons,
            nodes,
            wires: links.map(|link| frame.wire(view, link)).collect(),
            hidden,
            overflow,
            tokens,
        }
    }

    /// Returns each button of the cards with its node and its kind, whether it is visible or appears on demand.
    pub fn button_boxes(&self) -> Vec<(NodeId, &'static str, Rect)> {
        let buttons =
            self.nodes.iter().flat_map(|node| node.buttons.iter().map(|placed| (node.card.node, placed)));
        buttons.map(|(node, placed)| (node, placed.button.turn.into(), placed.label.rect)).collect()
    }

    /// Returns each piece of text that is visible at rest, with its bounds. A card counts as one piece.
    pub fn text_boxes(&self) -> Vec<(String, Rect)> {
        let unit = self.unit;
        let cards =
            self.nodes.iter().map(|node| (node.card.name.clone(), frame::card_interior(node.rect, unit)));
        let titles =
            self.columns.iter().map(|column| (column.title.clone(), annotations::title_rect(column, unit)));
        let labelled =
            self.tokens.iter().filter(|token| !token.is_dot && token.state != tokens::TokenState::Arrived);
        let labels = labelled.map(|token| (token.label.text(), token.rect(unit)));
        let buttons = self.nodes.iter().flat_map(|node| &node.buttons);
        let buttons = buttons.filter(|placed| placed.button.is_natural && placed.seat != tray::Seat::Heading);
        let tags = self
            .nodes
            .iter()
            .filter_map(|node| node.tag.as_ref().filter(|tag| !node.rect.contains(tag.rect.centre())));
        let notes = buttons.map(|placed| &placed.label).chain(tags).chain(&self.overflow);
        let notes = notes.map(|note| (note.text.clone(), note.rect));
        let remarks = self.headings.iter().chain(&self.remarks).filter(|piece| !piece.text.is_empty());
        let remarks = remarks.map(|piece| (piece.text.clone(), piece.rect));
        cards.chain(titles).chain(labels).chain(notes).chain(remarks).collect()
    }

    /// Returns the stage while a wave travels from this layout to `next`. The wave's messages move to their final
    /// positions, and its timers run out. The cards keep their state and lose the marks of the previous step.
    #[must_use]
    pub fn travelling(&self, next: &StageLayout, messages: &[MsgId]) -> Self {
        let mut stage = self.clone();
        let waiting =
            self.tokens.iter().filter(|token| token.state.is_in_flight() && !messages.contains(&token.id));
        let moving = next.tokens.iter().filter(|queued| messages.contains(&queued.id)).map(|token| {
            let rest = self
                .tokens
                .iter()
                .find(|earlier| earlier.id == token.id)
                .map_or(token.route.from, |earlier| earlier.at);
            let at = if token.route.is_backwards(rest, token.at) { rest } else { token.at };
            Token { start: Some(rest), at, ..token.clone() }
        });
        stage.tokens = waiting.map(|token| Token { start: None, ..token.clone() }).chain(moving).collect();
        stage.tokens.sort_by_cached_key(|token| token.id);
        for (node, later) in stage.nodes.iter_mut().zip(&next.nodes) {
            node.refusal = None;
            node.tag = None;
            node.card.is_active = false;
            node.pieces.retain(|piece| piece.cue != Cue::Fall);
            node.pieces.iter_mut().for_each(|piece| piece.cue = Cue::Stay);
            node.effect = later.effect.filter(|effect| *effect == Effect::Timeout);
            node.card.lines.iter_mut().for_each(|line| line.is_changed = false);
        }
        stage
    }
}

/// Returns the last steps that take the same kind of message. A wait can span seconds, so the earlier ones are long past.
fn last_arrivals<'a, 'b>(steps: &'a [&'b Step]) -> &'a [&'b Step] {
    let kind = |step: &Step| step.consumed.as_ref().map(|packet| packet.message.kind());
    steps.chunk_by(|first, second| kind(first) == kind(second)).next_back().unwrap_or_default()
}
