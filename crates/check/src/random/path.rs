//! The steps that lead to a saved state.
//!
//! A duplicate may turn out to be useful only long after the original was delivered. A walk may therefore redeliver any
//! earlier message, and the duplication is inserted when the path is turned into a run.

use sim::{Event, Packet, SeededRng, World};
use std::rc::Rc;

/// The steps from the start of the search. Clones share their common prefix.
#[derive(Clone, Default)]
pub(super) struct Path {
    shared: Option<Rc<Path>>,
    recent: Vec<Move>,
    len: usize,
}

/// A step of a walk.
#[derive(Clone)]
pub(super) enum Move {
    /// An event, and the message that it delivers or drops.
    Event(Event, Option<Rc<Packet>>),
    /// A repeated delivery of this message.
    Redelivery(Rc<Packet>),
}

impl Path {
    pub fn len(&self) -> usize {
        self.len
    }

    pub fn push(&mut self, step: Move) {
        self.recent.push(step);
        self.len += 1;
    }

    /// Moves all steps into the shared prefix and returns a cheap clone.
    pub fn share(&mut self) -> Path {
        let len = self.len;
        *self = Path { shared: Some(Rc::new(std::mem::take(self))), recent: Vec::new(), len };
        self.clone()
    }

    /// Picks a random step and returns its message if the step is a delivery.
    pub fn pick_delivered(&self, rng: &mut SeededRng) -> Option<&Rc<Packet>> {
        match self.latest_first().nth(rng.within(0..=self.len.checked_sub(1)?))? {
            Move::Event(Event::Deliver(_), packet) => packet.as_ref(),
            Move::Event(..) | Move::Redelivery(_) => None,
        }
    }

    /// Converts the path to events from `root`, inserting the duplications that redeliveries need.
    pub fn events(&self, root: &World) -> Vec<Event> {
        let mut world = root.clone();
        let mut events = Vec::new();
        let mut take = |world: &mut World, event: Event| {
            world.apply(&event).expect("the walk has taken this step");
            events.push(event);
        };
        let mut steps: Vec<&Move> = self.latest_first().collect();
        while let Some(step) = steps.pop() {
            let (event, packet) = match step {
                Move::Event(event, packet) => (event.clone(), packet.as_ref()),
                Move::Redelivery(packet) => (Event::Deliver(packet.id), Some(packet)),
            };
            let Some(packet) = packet else {
                take(&mut world, event);
                continue;
            };
            // The inserted duplications renumber the messages, so this one is found by its content.
            let is_same = |other: &&Rc<Packet>| {
                other.from == packet.from && other.to == packet.to && other.message == packet.message
            };
            let id = world.in_flight().iter().find(is_same).expect("the message or its copy is in flight").id;
            let is_needed_again = steps
                .iter()
                .any(|later| matches!(later, Move::Redelivery(again) if Rc::ptr_eq(again, packet)));
            if is_needed_again {
                take(&mut world, Event::Duplicate(id));
            }
            take(&mut world, event.with_message(id));
        }
        events
    }

    fn latest_first(&self) -> impl Iterator<Item = &Move> {
        std::iter::successors(Some(self), |path| path.shared.as_deref())
            .flat_map(|part| part.recent.iter().rev())
    }
}
