//! A node on the stage: its card, and the marks that the current step leaves on it.

use super::Recent;
use super::annotations::Note;
use super::card::{Card, card};
use super::fit::{Fitter, PADDING_X, ROW_PADDING, head_width};
use super::frame::Frame;
use super::hearsay::{self, Exposure};
use super::piece::Piece;
use super::place::Rect;
use super::refusals::{RefusalTag, refusal_at};
use super::reports::{descriptions, reports};
use super::rows::{Ends, Rows};
use super::tray::PlacedButton;
use crate::typesetting::Font;
use crate::{Flow, View, value_slot};
use protocol::{NodeId, Role, Timer, saturating_u32};
use sim::{Event, World};
use text::say;

/// A node's card and its position.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeLayout {
    /// The card's content.
    pub card: Card,
    /// How the card shows the node's state.
    pub face: Face,
    pub exposure: Exposure,
    /// The room for text in a row.
    pub ends: Ends,
    /// The state of a row or desk.
    pub pieces: Vec<Piece>,
    /// The card's bounds.
    pub rect: Rect,
    /// The reason why the node ignored or refused a message in the current step.
    pub refusal: Option<RefusalTag>,
    /// What the current step did to the node.
    pub effect: Option<Effect>,
    /// The card together with the room for its buttons.
    pub(crate) footprint: Rect,
    pub countdown: Option<Countdown>,
    pub buttons: Vec<PlacedButton>,
    /// The refusal as it is drawn.
    pub tag: Option<Note>,
    /// The free width beside the name and the headline, at unit 1.
    pub(crate) head_room: f32,
    /// Whether a button leaves no room for the text beside the name.
    pub is_heading_covered: bool,
    /// Whether the node leads, and no other has been elected since.
    pub is_leader: bool,
}

/// The way in which a card shows its node's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Face {
    /// As lines of text.
    Lines,
    /// As a value, and seats for the replies that the node counts.
    Desk,
    /// As a row with a column for each ballot.
    Row,
    /// As a row with a column for each slot.
    Log,
}

/// The time left on a node's election or retry timer, in percent of the longest timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Countdown {
    pub now: u32,
    /// The time left just before the next step, which may follow a quiet spell.
    pub next: u32,
}

impl NodeLayout {
    /// Whether the heading is filled with the node's colour, because it runs ballots.
    pub fn has_banner(&self) -> bool {
        let leads = self.is_leader || self.card.role == Role::Proposer;
        leads && self.face != Face::Row && self.card.owner.is_some() && !self.card.is_down
    }

    /// Returns the words for the tick of a node that has helped to choose a value. A full heading has only the tick.
    pub fn quorum_mark(&self, is_in_both: bool) -> Option<String> {
        const TICK_WIDTH: f32 = 20.0;
        let keys =
            is_in_both.then_some("card-meets-short").into_iter().chain(["card-in-quorum", "card-quorum"]);
        Font::STAGE.fitting(keys.map(|key| say(key, &[])).chain([String::new()]), self.head_room - TICK_WIDTH)
    }
}

/// An event at a node that has a motion of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Effect {
    /// The node crashed.
    Crash,
    /// The node restarted.
    Restart,
    /// One of the node's timers ran out.
    Timeout,
    /// The node belongs to the quorum that has just chosen the value with this palette index.
    Quorum(usize),
}

impl Effect {
    /// The name used in style sheets.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

/// Lays out the visible nodes, without their pieces.
pub(super) fn nodes(
    view: &View<'_>,
    recent: &Recent<'_>,
    frame: &Frame,
    rows: Option<&dyn Rows>,
) -> Vec<NodeLayout> {
    let fitter = &Fitter::new(view, frame.is_narrow);
    let layout = |node: NodeId| {
        let rect = frame.rects[node.index()];
        let whole = rect.width / frame.unit - PADDING_X;
        let face = Face::of(view.setup(), view.setup().role(node));
        let ends = rows.filter(|_| face.is_row()).map_or_default(Rows::ends);
        let room = if face.is_row() { ends.head - ROW_PADDING } else { whole };
        let has_lines = face == Face::Lines;
        let is_flat = frame.is_flat && has_lines && view.setup().role(node) == Role::Acceptor;
        let is_hidden = view.world.hides(node);
        let mut card = if is_hidden { hearsay::card(view, node) } else { card(view, node) };
        if let Some(rows) = rows.filter(|_| !is_hidden) {
            rows.shorten(&mut card);
        }
        let tail =
            card.lines.split_off(if face == Face::Log { card.lines.len().min(1) } else { card.lines.len() });
        let mut card = fitter.card(card, room, is_flat);
        card.lines.extend(tail.iter().map(|line| fitter.fitted(line, ends.tail - ROW_PADDING)));
        card.is_active = recent.last_wave().iter().any(|step| step.place() == Some(node));
        for report in descriptions(view, &reports(view, recent, node)) {
            card.description = format!("{}. {report}", card.description);
        }
        // An outline shows the rows that have chosen a value.
        card.chose = card.chose.filter(|_| has_lines);
        NodeLayout {
            footprint: Rect { height: rect.height + frame.tray_height(face, card.role), ..rect },
            head_room: if is_flat || card.is_down || !has_lines {
                0.0
            } else {
                room - head_width(&card.name, &card.headline)
            },
            card,
            face,
            exposure: Exposure::of(view, node),
            ends,
            pieces: Vec::new(),
            rect,
            refusal: refusal_at(&view.notation(), &recent.steps, node),
            effect: effect(view, recent, node)
                .filter(|effect| has_lines || !matches!(effect, Effect::Quorum(_))),
            countdown: countdown(view.world, node, recent.flow).filter(|_| view.world.observer().is_none()),
            buttons: Vec::new(),
            tag: None,
            is_heading_covered: false,
            is_leader: !is_hidden && view.world.leaders().contains(node) && !view.world.is_deposed(node),
        }
    };
    view.shown().map(layout).collect()
}

fn countdown(world: &World, node: NodeId, flow: Flow) -> Option<Countdown> {
    if let Some(timetable) = world.timetable() {
        let deadline =
            timetable.deadline(node, Timer::Detector).or_else(|| timetable.deadline(node, Timer::Retry))?;
        let left = (deadline.due - flow.until.rounded_down()).0;
        let full = timetable.timing.timeout(node).max.max(deadline.due - deadline.started).0;
        let percent = saturating_u32(100 * left / full);
        return Some(Countdown { now: percent, next: percent });
    }
    let longest = *world.setup().cluster().duration(Timer::Detector)?.end();
    let left = world.time_left(
        *world.timers().iter().find(|pending| (pending.node, pending.timer) == (node, Timer::Detector))?,
    )?;
    let wait = world.next_timeout().filter(|_| world.is_quiet()).map_or(0, |(_, wait)| wait);
    Some(Countdown { now: 100 * left / longest, next: 100 * (left - wait) / longest })
}

fn effect(view: &View<'_>, recent: &Recent<'_>, node: NodeId) -> Option<Effect> {
    let local = recent.last_wave().iter().rev().find_map(|step| match step.event {
        Event::Crash(affected) if affected == node => Some(Effect::Crash),
        Event::Restart(affected) if affected == node => Some(Effect::Restart),
        Event::Fire(affected, _) if affected == node => Some(Effect::Timeout),
        _ => None,
    });
    let choice = recent.choices.iter().rev().find(|choice| choice.quorum.contains(node) && !view.is_secret);
    local.or(choice.map(|choice| Effect::Quorum(value_slot(view.world, &choice.proposal.value))))
}
