//! Delivers messages where a change wants them, instead of where the original run did.
//!
//! A moved message, or a copy, is held while a scheduler could deliver it. One that is to come after some step waits until
//! the replay has taken that step, if need be in the continuation.

use super::{Change, Changes, Order, Replayer};
use crate::{Event, History, MsgId, Packet, Step};
use protocol::NodeId;
use std::mem::discriminant;
use std::rc::Rc;

/// The arrival that a [`Change::Move`] or a [`Change::Duplicate`] asks for.
#[derive(Clone, Debug)]
pub struct Arrival {
    pub change: Rc<Change>,
    pub original: MsgId,
    /// The number of original steps before it.
    pub after: usize,
    pub order: Order,
    pub is_copy: bool,
    /// The original steps that it still waits for.
    pub awaited: Vec<usize>,
    /// The replay's position of the step that the order names, once that has happened.
    pub named_step_at: Option<usize>,
    /// The replay's message, once it is sent.
    pub message: Option<MsgId>,
    /// The replay's position, once it is delivered.
    pub position: Option<usize>,
}

impl Arrival {
    /// Whether this step of the original matters to its order.
    pub(super) fn names(&self, original: usize) -> bool {
        self.order.step() == Some(original) || self.awaited.contains(&original)
    }
}

impl Changes {
    pub(super) fn arrivals(&self, run: &History) -> Vec<Arrival> {
        let of_change = |change: &Change| {
            let (messages, after) = self.moved_by(change)?;
            let order = Order::of(run, &messages, after);
            let change = Rc::new(change.clone());
            Some(messages.into_iter().map(move |original| Arrival {
                is_copy: matches!(*change, Change::Duplicate(..)),
                change: Rc::clone(&change),
                original,
                after,
                order,
                awaited: order.awaited_by(run, original),
                named_step_at: None,
                message: None,
                position: None,
            }))
        };
        self.iter().filter_map(of_change).flatten().collect()
    }
}

impl History {
    /// Returns a message that was in flight before the cursor, and the position of its delivery or drop.
    pub fn journey(&self, id: MsgId) -> Option<(&Packet, Option<usize>)> {
        if let Some(packet) = self.world().packet(id) {
            return Some((packet, None));
        }
        let mut consumed = self
            .steps()
            .rev()
            .filter_map(|(position, step)| Some((step.consumed.as_deref()?, Some(position))));
        consumed.find(|(packet, _)| packet.id == id)
    }

    /// The positions of a node's own steps.
    pub fn steps_at(&self, node: NodeId) -> impl DoubleEndedIterator<Item = usize> {
        self.steps().filter(move |(_, step)| step.place() == Some(node)).map(|(position, _)| position)
    }
}

impl Replayer<'_> {
    /// Holds or copies those messages of the changes that have been sent by now.
    pub(super) fn intercept(&mut self) {
        for index in 0..self.replay.arrivals.len() {
            let arrival = &self.replay.arrivals[index];
            let Some(id) = self.counterparts.message(arrival.original).filter(|_| arrival.message.is_none())
            else {
                continue;
            };
            self.replay.arrivals[index].message = if arrival.is_copy {
                self.apply(&self.world().by_hand(Event::Duplicate(id))).first().map(|copy| copy.id)
            } else {
                Some(id)
            };
        }
        if self.world().time().is_some() || self.is_continuing {
            self.hold_arrivals();
        }
    }

    fn hold_arrivals(&mut self) {
        let is_moving = |id: &MsgId| self.world().packet(*id).is_some_and(|packet| !packet.is_held);
        let moving: Vec<MsgId> =
            self.replay.arrivals.iter().filter_map(|arrival| arrival.message).filter(is_moving).collect();
        for id in moving {
            self.is_verbatim = false;
            self.apply(&self.world().by_hand(Event::Hold(id)));
        }
    }

    /// The number of moved messages and copies that have not arrived yet.
    pub fn pending_arrivals(&self) -> usize {
        self.replay.arrivals.iter().filter(|arrival| arrival.position.is_none()).count()
    }

    /// Tells the arrivals about the step that the replay has just taken, in case their order names it.
    pub(super) fn note_named_steps(&mut self) {
        for index in 0..self.replay.arrivals.len() {
            let arrival = &self.replay.arrivals[index];
            let named = arrival.order.step().filter(|_| arrival.named_step_at.is_none());
            if named.is_some_and(|original| self.has_just_taken(original)) {
                self.replay.arrivals[index].named_step_at = Some(self.position());
            }
            let mut awaited = std::mem::take(&mut self.replay.arrivals[index].awaited);
            awaited.retain(|&original| !self.has_just_taken(original));
            self.replay.arrivals[index].awaited = awaited;
        }
    }

    /// Whether the replay's last step plays the part of this step of the original.
    fn has_just_taken(&self, original: usize) -> bool {
        let steps = self.run.at(original).step.as_deref().zip(self.replay.history.current().step.as_deref());
        let Some((named, taken)) = steps else { return false };
        if taken.place().is_none()
            || taken.place() != named.place().and_then(|node| self.counterparts.node(node))
        {
            return false;
        }
        // A node repeats its local steps, and one that comes before its turn is another one.
        let has_had_turn = original <= self.replay.steps.len() + 1;
        match (&named.event, &taken.event) {
            (Event::Deliver(one), Event::Deliver(other)) => {
                self.counterparts.original_message(*other) == Some(*one)
            }
            (Event::Act(_, one), Event::Act(_, other)) => {
                has_had_turn && discriminant(one) == discriminant(other)
            }
            (Event::Fire(_, one), Event::Fire(_, other)) => has_had_turn && one == other,
            (one, other) => has_had_turn && discriminant(one) == discriminant(other),
        }
    }

    /// Delivers the messages that are due by now. One that another change has held up follows as soon as it can.
    pub(super) fn deliver_arrivals(&mut self) {
        while self.pending_arrivals() > 0 {
            self.recognize_messages();
            self.intercept();
            let is_due = |arrival: &Arrival| {
                arrival.after <= self.replay.steps.len()
                    && arrival.awaited.is_empty()
                    && arrival.message.is_some_and(|id| self.world().packet(id).is_some())
            };
            let Some(index) = self.replay.arrivals.iter().position(is_due) else { return };
            self.deliver_arrival(index);
        }
    }

    fn deliver_arrival(&mut self, index: usize) {
        let run = self.run;
        let Arrival { original, is_copy, message, .. } = self.replay.arrivals[index];
        let id = message.expect("a message that is due has been sent");
        // It arrives just before the next step.
        let turns = self.replay.steps.len();
        let time_after = |steps: usize| run.at(steps.min(run.position())).world.time();
        let time = time_after(turns + 1).or(time_after(turns)).max(self.world().time()).unwrap_or_default();
        self.is_verbatim = false;
        if !self.is_continuing {
            self.catch_up(&run.at(turns).world, time);
        }
        let replies = self.apply(&self.world().at(time, Event::Deliver(id)));
        self.replay.arrivals[index].position = Some(self.position());
        let original_step = run.journey(original).and_then(|(_, end)| run.at(end?).step.as_deref());
        if let Some(step) = original_step.filter(|_| !is_copy) {
            self.counterparts.pair(&step.sent, &replies);
        }
        self.deliver_new_answers(&replies);
        self.take_waiting();
    }

    /// Without a cut or a crash of the original, the messages that were lost to it arrive at once, and are answered.
    pub(super) fn deliver_spared(&mut self, original: &Step) {
        let sent = self.replay.history.current().step.as_ref().map_or_default(|step| step.sent.clone());
        if matches!(original.event, Event::Deliver(_)) && original.place().is_none() {
            return self.deliver_new_answers(&sent);
        }
        for packet in sent {
            let was_lost =
                original.lost.iter().any(|lost| self.counterparts.node(lost.to) == Some(packet.to));
            if was_lost {
                let replies = self.apply(&Event::Deliver(packet.id));
                self.deliver_new_answers(&replies);
            }
        }
    }

    /// No step of the original would deliver an answer that it lacks, so its round would go on without it.
    fn deliver_new_answers(&mut self, sent: &[Rc<Packet>]) {
        self.recognize_messages();
        for packet in sent.iter().filter(|packet| packet.message.kind().is_answer()) {
            if self.world().time().is_none() && self.counterparts.original_message(packet.id).is_none() {
                self.apply(&Event::Deliver(packet.id));
            }
        }
    }
}
