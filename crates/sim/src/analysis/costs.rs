//! Counts the costs of a run, such as messages between servers and round trips started by a leader.

use protocol::saturating_u32;
use protocol::{Chunks, Effects, Message, MessageKind, Node, NodeId, Role, Sequence, Setup};

/// The costs of a run so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Costs {
    /// The number of messages between servers. Client requests and replies are excluded, since every protocol needs
    /// them.
    pub messages: u32,
    /// The number of prepare broadcasts, each of which costs one round trip.
    pub prepares: u32,
    /// The number of accept broadcasts, including retransmissions. Each costs one round trip.
    pub accepts: u32,
    /// The number of waits for stable storage.
    pub writes: u32,
}

/// A run's costs, divided so that those of unfinished requests can be left out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CostBook {
    pub total: Costs,
    by_slot: Chunks<Costs, 16>,
    /// The costs that belong to no slot, such as those of phase 1.
    shared: Costs,
    finish: Finish,
}

/// The moment at which the latest request was first executed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Finish {
    served: u32,
    slot: u32,
    shared: Costs,
    step: u32,
}

impl CostBook {
    /// Adds the costs of one handler call. `node` is the state after it, and `slot` that of the message it handled.
    pub fn record(
        &mut self,
        setup: &Setup,
        (id, node): (NodeId, &Node),
        slot: Option<u32>,
        effects: &Effects,
        step: u32,
    ) {
        self.total.add(setup, id, effects);
        if setup.first_slot().is_none() {
            return;
        }
        // A leader that wins phase 1 may send the accepts of several slots at once.
        for sends in effects.sends.chunk_by(|a, b| a.1.slot() == b.1.slot()) {
            self.account(sends[0].1.slot()).add_sends(setup, id, sends);
        }
        if effects.writes > 0 {
            self.account(slot).writes += effects.writes;
        }
        let served = node.executed().map_or(0, Sequence::len);
        if served > self.finish.served {
            self.finish = Finish { served, slot: node.last_executed_slot(), shared: self.shared, step };
        }
    }

    fn account(&mut self, slot: Option<u32>) -> &mut Costs {
        let Some(slot) = slot.map(|slot| slot as usize) else { return &mut self.shared };
        while self.by_slot.len() <= slot {
            self.by_slot.push(Costs::default());
        }
        self.by_slot.get_mut(slot).expect("the slot has just been added")
    }

    /// Returns the costs of the requests that have been executed, and the number of steps until the last of them was.
    pub fn finished(&self) -> (Costs, u32) {
        let slots = self.by_slot.iter().take(self.finish.slot as usize + 1);
        let sum = slots.fold(self.finish.shared, |a, b| Costs {
            messages: a.messages + b.messages,
            prepares: a.prepares + b.prepares,
            accepts: a.accepts + b.accepts,
            writes: a.writes + b.writes,
        });
        (sum, self.finish.step)
    }
}

impl Costs {
    /// Adds the costs of one handler call.
    fn add(&mut self, setup: &Setup, from: NodeId, effects: &Effects) {
        self.writes += effects.writes;
        self.add_sends(setup, from, &effects.sends);
    }

    fn add_sends(&mut self, setup: &Setup, from: NodeId, sends: &[(NodeId, Message)]) {
        if sends.is_empty() || setup.role(from) == Role::Client {
            return;
        }
        let mut kinds = sends.iter().filter(|(to, _)| setup.role(*to) != Role::Client);
        let Some((_, first)) = kinds.next() else { return };
        self.messages += 1 + saturating_u32(kinds.count());
        match first.kind() {
            MessageKind::Prepare => self.prepares += 1,
            MessageKind::Accept => self.accepts += 1,
            _ => {}
        }
    }

    /// Returns the number of round trips started by leaders.
    pub fn round_trips(self) -> u32 {
        self.prepares + self.accepts
    }
}
