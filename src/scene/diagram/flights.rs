//! The messages in a diagram, each with its sender, send time and outcome.

use super::{Lane, Scope, lane_of};
use crate::protocol::{Map, MessageKind};
use crate::scene::narration::message_spoken;
use crate::sim::{Event, MsgId, Notice, Packet, Step};
use crate::text::{Arg, say};
use std::rc::Rc;

/// A message's arrow in the space–time diagram.
#[derive(Clone, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent, and each is drawn differently")]
pub struct Flight {
    /// The message's ID.
    pub id: MsgId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The message's label.
    pub label: String,
    /// A full description for screen readers.
    pub spoken: String,
    /// The sender's lane, counted from the top.
    pub from: usize,
    /// The receiver's lane, counted from the top.
    pub to: usize,
    /// The step that sent the message.
    pub sent: usize,
    /// The message's outcome.
    pub end: End,
    /// Whether the message is in flight at the cursor.
    pub is_pending: bool,
    /// Whether the message is held at the cursor or, if it is sent later, at the end of the range.
    pub is_held: bool,
    /// Whether the message is a duplicate.
    pub is_copy: bool,
    /// Whether an earlier message from the same step has the same label, so that this one needs none.
    pub repeats: bool,
}

/// The outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// Delivered at this step.
    Arrived(usize),
    /// Dropped by the network at this step.
    Dropped(usize),
    /// Delivered to a crashed node at this step.
    AtCrashed(usize),
    /// Sent over a cut link and lost immediately.
    AcrossCut,
    /// Still in flight at the end of the range.
    Open,
}

impl End {
    /// Returns the step that delivered or dropped the message, if any.
    pub fn at(self) -> Option<usize> {
        match self {
            End::Arrived(at) | End::Dropped(at) | End::AtCrashed(at) => Some(at),
            End::AcrossCut | End::Open => None,
        }
    }
}

/// The number of steps past the range to search for a message's outcome. Beyond that, its line is almost horizontal.
const LOOKAHEAD: usize = 200;

impl Scope<'_> {
    /// Returns the messages that were in flight at some point in the range.
    pub(super) fn flights(&self, lanes: &[Lane]) -> Vec<Flight> {
        let mut found: Map<MsgId, (Rc<Packet>, End)> = Map::default();
        // Collect the outcomes after the range first, so that they are known for the messages still in flight.
        let beyond = (self.to + LOOKAHEAD).min(self.history.line().len() - 1);
        let mut ends: Map<MsgId, End> = Map::default();
        for at in (self.to + 1..=beyond).rev() {
            self.step(at).into_iter().filter_map(|step| end_at(step, at)).for_each(|(packet, end)| {
                ends.insert(packet.id, end);
            });
        }
        for packet in self.world(self.to).in_flight() {
            let end = ends.get(&packet.id).copied().unwrap_or(End::Open);
            found.insert(packet.id, (Rc::clone(packet), end));
        }
        for (at, step) in self.steps() {
            if let Some((packet, end)) = end_at(step, at) {
                found.insert(packet.id, (Rc::clone(packet), end));
            }
            for packet in &step.lost {
                found.insert(packet.id, (Rc::clone(packet), End::AcrossCut));
            }
        }
        let unsent = (self.from..=beyond).filter_map(|at| self.step(at)).filter(|step| step.is_unsent());
        for packet in unsent.filter_map(|step| step.consumed.as_ref()) {
            found.remove(&packet.id);
        }
        let mut flights: Vec<Flight> =
            found.into_values().filter_map(|(packet, end)| self.flight(lanes, &packet, end)).collect();
        mark_repeats(&mut flights);
        flights
    }

    fn flight(&self, lanes: &[Lane], packet: &Packet, end: End) -> Option<Flight> {
        let notation = self.notation();
        let now = self.history.world().packet(packet.id);
        // Another branch may reuse this ID for a different message, so compare the send step too.
        let now = now.filter(|now| now.sent_at == packet.sent_at);
        let is_held = now.map_or(end == End::Open && packet.is_held, |now| now.is_held);
        let sent = packet.sent_at as usize;
        let outcome = match end {
            End::Arrived(at) => say("flight-arrived", &[("at", Arg::from(at.to_string()))]),
            End::Dropped(at) => say("flight-dropped", &[("at", Arg::from(at.to_string()))]),
            End::AtCrashed(at) => say("flight-at-crashed", &[("at", Arg::from(at.to_string()))]),
            End::AcrossCut => say("flight-across-cut", &[]),
            End::Open => say("flight-open", &[]),
        };
        let args = [
            ("message", Arg::from(message_spoken(&notation, packet))),
            ("sent", sent.to_string().into()),
            ("fate", outcome.into()),
        ];
        Some(Flight {
            id: packet.id,
            kind: packet.message.kind(),
            label: notation.describe(&packet.message),
            spoken: say("flight-spoken", &args),
            from: lane_of(lanes, packet.from)?,
            to: lane_of(lanes, packet.to)?,
            sent,
            end,
            is_pending: now.is_some(),
            is_held,
            is_copy: packet.copy_of.is_some(),
            repeats: false,
        })
    }
}

/// Returns the message that a step consumed, and its outcome.
fn end_at(step: &Step, at: usize) -> Option<(&Rc<Packet>, End)> {
    let packet = step.consumed.as_ref()?;
    let end = match (&step.event, step.notice) {
        (Event::Drop(_), _) => End::Dropped(at),
        (_, Some(Notice::LostAtCrashedNode)) => End::AtCrashed(at),
        _ => End::Arrived(at),
    };
    Some((packet, end))
}

/// Marks the identical messages of a broadcast, so that they share one label.
fn mark_repeats(flights: &mut [Flight]) {
    for index in 1..flights.len() {
        let (before, after) = flights.split_at_mut(index);
        let flight = &mut after[0];
        // Messages sent in one step have consecutive IDs.
        let earlier = before.iter().rev().take_while(|other| other.sent == flight.sent);
        flight.repeats =
            earlier.into_iter().any(|other| other.from == flight.from && other.label == flight.label);
    }
}
