//! A run as the lines of a sequence diagram, which has no layout of ours. A message appears when it arrives or is lost.

use super::narration::choice_text;
use super::stage::refusals::{Severity, refusal};
use super::{Stretch, event_words};
use protocol::{FieldKey, NodeId, Sequence, Value, saturating_u32};
use sim::{Event, History, Packet, Step, World};
use text::{Arg, Notation, Terms, say};

pub(crate) enum SequenceLine {
    Note(NodeId, String),
    /// A note across all nodes.
    SharedNote(String),
    Message {
        from: NodeId,
        to: NodeId,
        label: String,
        arrow: Arrow,
    },
}

#[derive(Clone, Copy)]
pub(crate) enum Arrow {
    Delivered,
    Lost,
    InFlight,
}

/// Describes some steps of the current branch, and then the messages that are still in flight.
pub(crate) fn sequence(history: &History, terms: Terms, stretch: Stretch) -> Vec<SequenceLine> {
    let last = history.line().len() - 1;
    let to = stretch.to.min(last);
    let from = stretch.from.min(to);
    let world = |position| &*history.at(position).world;
    let mut writer = Writer { notation: Notation { setup: world(0).setup(), terms }, lines: Vec::new() };
    let cuts = saturating_u32(world(from).cuts().len());
    if cuts > 0 {
        writer.shared_note(say("diagram-cuts", &[("count", cuts.into())]));
    }
    for position in from..=to {
        let Some(step) = &history.at(position).step else { continue };
        let (before, after) = (world(position - 1), world(position));
        if position > from {
            writer.links(before, step, after);
        }
        writer.step(before, step, after);
        writer.outcomes(position, step, after);
    }
    // The range may end between a broadcast and the steps that leave out some of its copies.
    let later = (to + 1..=last).filter_map(|position| history.at(position).step.as_deref());
    let unsent: Vec<_> = later.take_while(|step| step.is_unsent()).map(|step| step.event.message()).collect();
    for packet in world(to).in_flight().iter().filter(|packet| !unsent.contains(&Some(packet.id))) {
        writer.message(packet, Arrow::InFlight);
    }
    writer.lines
}

struct Writer<'a> {
    notation: Notation<'a>,
    lines: Vec<SequenceLine>,
}

impl Writer<'_> {
    fn note(&mut self, node: NodeId, text: String) {
        self.lines.push(SequenceLine::Note(node, text));
    }

    fn shared_note(&mut self, text: String) {
        self.lines.push(SequenceLine::SharedNote(text));
    }

    fn message(&mut self, packet: &Packet, arrow: Arrow) {
        let mut label = self.notation.describe(&packet.message);
        if packet.copy_of.is_some() {
            label = say("picture-copy", &[("message", label.into())]);
        }
        label = match arrow {
            Arrow::Delivered => label,
            Arrow::Lost => say("picture-lost", &[("message", label.into())]),
            Arrow::InFlight if packet.is_held => say("picture-held", &[("message", label.into())]),
            Arrow::InFlight => say("picture-pending", &[("message", label.into())]),
        };
        self.lines.push(SequenceLine::Message { from: packet.from, to: packet.to, label, arrow });
    }

    fn links(&mut self, before: &World, step: &Step, after: &World) {
        if before.cuts() == after.cuts() {
            return;
        }
        self.shared_note(if after.cuts().is_empty() {
            say("picture-band-over", &[])
        } else {
            event_words(before, self.notation.terms, &step.event)
        });
    }

    fn step(&mut self, before: &World, step: &Step, after: &World) {
        if let Some(node) = step.event.node() {
            self.note(node, event_words(before, self.notation.terms, &step.event));
        }
        if let Some(packet) = step.consumed.as_ref().filter(|_| !step.is_unsent()) {
            self.message(packet, if step.place().is_some() { Arrow::Delivered } else { Arrow::Lost });
        }
        for packet in &step.lost {
            self.message(packet, Arrow::Lost);
        }
        let Some(node) = step.place() else { return };
        self.changed_fields(before, node, after);
        if matches!(step.event, Event::Deliver(_)) {
            self.reaction(step, node, &executed(before, after, node));
        }
    }

    fn changed_fields(&mut self, before: &World, node: NodeId, after: &World) {
        let notation = self.notation;
        let promised = |world: &World| world.node(node).promised().map(|ballot| notation.ballot(ballot));
        let accepted = |world: &World| match world.ledger().slots.latest.get(&node) {
            Some(&slot) => world.node(node).accepted_in(slot).map(|vote| notation.pvalue_of(slot, &vote)),
            None => world.node(node).accepted().map(|vote| notation.proposal(vote)),
        };
        for (field, old, new) in [
            (FieldKey::Promised, promised(before), promised(after)),
            (FieldKey::Accepted, accepted(before), accepted(after)),
        ] {
            if let Some(value) = new.filter(|new| old.as_ref() != Some(new)) {
                self.note(node, format!("{} = {value}", notation.field_name(field)));
            }
        }
    }

    /// Notes what a delivery has let its receiver execute, or else why it is refused.
    fn reaction(&mut self, step: &Step, node: NodeId, executed: &[Value]) {
        if !executed.is_empty() {
            let commands: Vec<&str> = executed.iter().map(Value::as_str).collect();
            let args =
                [("node", Arg::from(self.notation.node(node))), ("commands", commands.join(", ").into())];
            self.note(node, self.notation.say("diagram-executed", &args));
        } else if let Some(tag) =
            refusal(&self.notation, step).filter(|tag| tag.severity == Severity::Refused)
        {
            self.note(node, say("refusal-label", &[("reason", tag.text.into())]));
        }
    }

    /// Notes the values that are chosen or learned in a step.
    fn outcomes(&mut self, position: usize, step: &Step, after: &World) {
        let ledger = after.ledger();
        for choice in ledger.chosen.iter().rev().take(step.chosen) {
            self.shared_note(choice_text(&self.notation, choice));
        }
        for learning in ledger.learned.iter().rev().take_while(|learning| learning.step as usize == position)
        {
            let node = Arg::from(self.notation.node(learning.node));
            let args = [("node", node), ("value", learning.value.as_str().into())];
            self.note(learning.node, say("diagram-learned", &args));
        }
    }
}

/// The maximum number of executed commands to list. A node that catches up may execute thousands in one step.
const EXECUTED_MAX: u32 = 8;

/// Returns the commands that a node executed between two states, limited to the last `EXECUTED_MAX`.
fn executed(before: &World, now: &World, node: NodeId) -> Vec<Value> {
    let length = |world: &World| world.node(node).executed().map_or(0, Sequence::len);
    let count = length(now).saturating_sub(length(before)).min(EXECUTED_MAX);
    let latest = now.node(node).executed().into_iter().flat_map(Sequence::latest_first);
    let mut values: Vec<Value> = latest.take(count as usize).cloned().collect();
    values.reverse();
    values
}
