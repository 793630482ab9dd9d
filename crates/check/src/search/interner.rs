//! Interns the parts of states and memoizes their transitions.
//!
//! Millions of states are built from a few hundred node states, messages and ledgers. Handlers are pure, so an event's
//! effect on a node depends only on that node's state, and the resulting ledger only on that effect and the old ledger.
//! The simulator computes each combination once. The search contains no protocol rules.

use super::code::EncodedState;
use super::coverage::{self, Coverage};
use super::leases::LeaseOrders;
use super::memo::Memo;
use super::moves::{BallotToBeat, splits};
use crate::{Bounds, Goal, Spent};
use protocol::{Link, Node, NodeId, NodeSet, Set, Setup, Timer};
use sim::{
    Divergence, Event, LeaseChange, Ledger, MsgId, Packet, Parts, PendingTimer, World, cuts_fingerprint,
    fingerprint_of, ledger_fingerprint, node_fingerprint, packet_fingerprint,
};
use std::rc::Rc;

/// Marks an impossible transition.
pub(super) const NEVER: u32 = u32::MAX;

/// A transition label: a non-message event or an operation on a message, distinguished by a two-bit tag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Cause(pub(super) u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Event,
    Arrival,
    Loss,
    Copy,
}

/// The result of a transition.
#[derive(Clone, Copy, Debug)]
pub(super) struct Successor {
    /// The successor's fingerprint.
    pub(super) fingerprint: u64,
    pub(super) ledger: u32,
    pub(super) cuts: u32,
    pub(super) leases: u32,
    pub(super) spent: u32,
    /// The id of the transition's effect on a node, if it has one.
    pub(super) reaction: Option<u32>,
}

/// An interned node state.
pub(super) struct State {
    pub(super) id: NodeId,
    pub(super) node: Rc<Node>,
    pub(super) timers: Vec<Timer>,
    pub(super) is_down: bool,
    pub(super) fingerprint: u64,
    /// A fingerprint of the part of this state that the goals depend on.
    pub(super) visible: u64,
    /// A set containing this node if it acts as leader, and otherwise empty.
    pub(super) leader: NodeSet,
    /// The node's local actions, and its other non-message events.
    pub(super) acts: Vec<u32>,
    pub(super) others: Vec<u32>,
}

/// A message, without regard to its send time.
pub(super) struct InternedPacket {
    pub(super) packet: Rc<Packet>,
    pub(super) fingerprint: u64,
}

/// An interned ledger.
pub(super) struct InternedLedger {
    pub(super) ledger: Rc<Ledger>,
    pub(super) fingerprint: u64,
    /// The first ledger-only goal that is satisfied, if any.
    pub(super) reached: Option<usize>,
    /// The number of slots with a chosen value or a decision.
    pub(super) settled: u32,
    /// A lower bound on the steps taken, which keeps the ledger's entries ordered.
    pub(super) steps: u32,
}

/// An interned set of cut links, with the events that can change it.
pub(super) struct Cuts {
    pub(super) links: Set<Link>,
    pub(super) fingerprint: u64,
    pub(super) changes: Vec<u32>,
}

/// An event that involves no message.
pub(super) struct InternedEvent {
    pub(super) event: Event,
    /// The node that the event applies to, or `None` for a link event.
    pub(super) node: Option<NodeId>,
    /// Whether the event spends no budget.
    pub(super) is_free: bool,
}

/// The effect of an event on one node state.
pub(super) struct Reaction {
    pub(super) id: NodeId,
    pub(super) state: u32,
    /// The ids of the sent messages, in order.
    pub(super) sends: Vec<u32>,
    /// The fingerprint increment if all sent messages enter the network.
    pub(super) fingerprint_delta: u64,
    /// Whether the event updates the ledger.
    pub(super) updates_ledger: bool,
    pub(super) lease: Option<LeaseChange>,
    /// A fingerprint of all effects visible to other nodes or to the goals, or `None` if there are none.
    pub(super) output: Option<u64>,
}

/// An interned record of the budget spent.
pub(super) struct InternedBudget {
    pub(super) spent: Spent,
    pub(super) fingerprint: u64,
}

/// The interned parts of all states in a search.
pub(super) struct Interner {
    pub(super) setup: Rc<Setup>,
    pub(super) bounds: Bounds,
    to_beat: BallotToBeat,
    /// A search ends at the first divergence, so only the root can have an earlier one.
    divergence: Divergence,
    pub(super) goals: Vec<Goal>,
    pub(super) states: Vec<State>,
    pub(super) messages: Vec<InternedPacket>,
    pub(super) ledgers: Vec<InternedLedger>,
    pub(super) cuts: Vec<Cuts>,
    pub(super) lease_orders: LeaseOrders,
    pub(super) spent: Vec<InternedBudget>,
    pub(super) events: Vec<InternedEvent>,
    pub(super) reactions: Vec<Reaction>,
    /// Ids by fingerprint.
    pub(super) ids: Memo,
    /// Memoized results for (node state, cause), (ledger, reaction) and (budget, event).
    pub(super) reaction_ids: Memo,
    pub(super) ledger_updates: Memo,
    pub(super) budget_updates: Memo,
    /// The first satisfied goal, by the visible part of a state.
    verdicts: Memo,
}

impl Cause {
    /// The placeholder for the root, which has no incoming transition.
    pub(super) const START: Cause = Cause(0);

    pub(super) fn new(kind: Kind, number: u32) -> Self {
        Cause(number << 2 | kind as u32)
    }

    pub(super) fn kind(self) -> Kind {
        [Kind::Event, Kind::Arrival, Kind::Loss, Kind::Copy][(self.0 & 3) as usize]
    }

    pub(super) fn index(self) -> usize {
        (self.0 >> 2) as usize
    }
}

impl Interner {
    /// Creates an interner and encodes `root`, with part of the budget already spent.
    pub(super) fn new(root: &World, bounds: Bounds, spent: Spent, goals: Vec<Goal>) -> (Self, EncodedState) {
        let mut interner = Interner {
            setup: Rc::clone(root.setup()),
            bounds,
            to_beat: BallotToBeat::of(root),
            divergence: root.divergence().clone(),
            goals,
            states: Vec::new(),
            messages: Vec::new(),
            ledgers: Vec::new(),
            cuts: Vec::new(),
            lease_orders: LeaseOrders::default(),
            spent: Vec::new(),
            events: Vec::new(),
            reactions: Vec::new(),
            ids: Memo::default(),
            reaction_ids: Memo::default(),
            ledger_updates: Memo::default(),
            budget_updates: Memo::default(),
            verdicts: Memo::default(),
        };
        let parts = root.clone().into_parts();
        let code = EncodedState {
            nodes: root
                .setup()
                .nodes()
                .map(|id| interner.state(root, id, &parts.nodes[id.index()]))
                .collect(),
            messages: root.in_flight().iter().map(|packet| interner.message(packet)).collect(),
            ledger: interner.ledger(root, &parts.ledger),
            cuts: interner.cuts(root),
            leases: interner.lease_orders.intern(root.lease_order().to_vec()),
            spent: interner.spent(spent),
            leaders: coverage::leaders(root),
            ..EncodedState::default()
        };
        let fingerprint = code.nodes.iter().map(|&state| interner.states[state as usize].fingerprint);
        let fingerprint = fingerprint
            .chain(code.messages.iter().map(|&message| interner.messages[message as usize].fingerprint));
        let rest = [
            interner.ledgers[0].fingerprint,
            interner.cuts[0].fingerprint,
            interner.lease_orders.fingerprint(0),
            interner.spent[0].fingerprint,
        ];
        let fingerprint = fingerprint.chain(rest).fold(0, u64::wrapping_add);
        (interner, EncodedState { fingerprint, ..code })
    }

    /// Approximate memory use in bytes.
    pub(super) fn bytes(&self) -> usize {
        const BYTES_PER_STATE: usize = 500;
        const BYTES_PER_LEDGER: usize = 1_000;
        const BYTES_PER_REACTION: usize = size_of::<Reaction>() + 40;
        let memos =
            [&self.ids, &self.reaction_ids, &self.ledger_updates, &self.budget_updates, &self.verdicts];
        self.states.len() * BYTES_PER_STATE
            + self.ledgers.len() * BYTES_PER_LEDGER
            + (self.reactions.len() + self.messages.len() + self.events.len()) * BYTES_PER_REACTION
            + memos.into_iter().map(Memo::bytes).sum::<usize>()
    }

    /// Returns the id of the part with this fingerprint, and whether it is new.
    fn intern(&mut self, fingerprint: u64, next: usize) -> (u32, bool) {
        if let Some(known) = self.ids.get(fingerprint) {
            return (known, false);
        }
        let number = u32::try_from(next).unwrap_or(NEVER);
        self.ids.insert(fingerprint, number);
        (number, true)
    }

    pub(super) fn state(&mut self, world: &World, id: NodeId, node: &Rc<Node>) -> u32 {
        let timers = world.timers_of(id);
        let is_down = world.is_down(id);
        let fingerprint = node_fingerprint(id, node, &timers, is_down);
        let (number, is_new) = self.intern(fingerprint, self.states.len());
        if is_new {
            let mut acts = Vec::new();
            let mut others = Vec::new();
            // Link and message faults are enumerated globally, not per node.
            let own = Bounds { partitions: 0, drops: 0, duplicates: 0, ..self.bounds };
            for event in self.to_beat.moves(world, &own) {
                let is_act = matches!(event, Event::Act(..));
                if event.node() == Some(id) {
                    let event_id = self.intern_event(event);
                    if is_act { acts.push(event_id) } else { others.push(event_id) }
                }
            }
            let visible = fingerprint_of(&(
                id,
                is_down,
                self.goals.iter().map(|goal| goal.view(node)).collect::<Vec<_>>(),
            ));
            let leader = coverage::leads(world, id).then_some(id).into_iter().collect();
            let node = Rc::clone(node);
            self.states.push(State { id, node, timers, is_down, fingerprint, visible, leader, acts, others });
        }
        number
    }

    pub(super) fn message(&mut self, packet: &Rc<Packet>) -> u32 {
        let fingerprint = packet_fingerprint(packet);
        let (number, is_new) = self.intern(fingerprint, self.messages.len());
        if is_new {
            self.messages.push(InternedPacket { packet: Rc::clone(packet), fingerprint });
        }
        number
    }

    pub(super) fn ledger(&mut self, world: &World, ledger: &Rc<Ledger>) -> u32 {
        let fingerprint = ledger_fingerprint(ledger);
        let (number, is_new) = self.intern(fingerprint, self.ledgers.len());
        if is_new {
            let reached = self.goals.iter().position(|goal| goal.is_ledger_only() && goal.holds_in(world));
            self.ledgers.push(InternedLedger {
                ledger: Rc::clone(ledger),
                fingerprint,
                reached,
                settled: coverage::settled(ledger),
                steps: world.steps(),
            });
        }
        number
    }

    pub(super) fn cuts(&mut self, world: &World) -> u32 {
        let fingerprint = cuts_fingerprint(world.cuts());
        let (number, is_new) = self.intern(fingerprint, self.cuts.len());
        if is_new {
            let changes = if self.bounds.partitions > 0 { splits(world) } else { Vec::new() };
            let changes = changes.into_iter().map(|event| self.intern_event(event)).collect();
            self.cuts.push(Cuts { links: world.cuts().clone(), fingerprint, changes });
        }
        number
    }

    pub(super) fn spent(&mut self, spent: Spent) -> u32 {
        let fingerprint = fingerprint_of(&spent);
        let (number, is_new) = self.intern(fingerprint, self.spent.len());
        if is_new {
            self.spent.push(InternedBudget { spent, fingerprint });
        }
        number
    }

    fn intern_event(&mut self, event: Event) -> u32 {
        let (number, is_new) = self.intern(fingerprint_of(&event), self.events.len());
        if is_new {
            let is_free = Spent::default().after(&event, &self.bounds) == Some(Spent::default());
            self.events.push(InternedEvent { node: event.node(), event, is_free });
        }
        number
    }

    /// Decodes a state. Its messages are numbered by position.
    pub(super) fn world(&self, code: &EncodedState) -> World {
        let states = || code.nodes.iter().map(|&state| &self.states[state as usize]);
        let record = &self.ledgers[code.ledger as usize];
        let timers = states().flat_map(|state| {
            state.timers.iter().map(|&timer| PendingTimer { node: state.id, timer, set_at: 0 })
        });
        let messages = code.messages.iter().zip(0..).map(|(&message, position)| {
            let packet = &self.messages[message as usize].packet;
            Rc::new(Packet { id: MsgId(position), ..Packet::clone(packet) })
        });
        let parts = Parts {
            nodes: states().map(|state| Rc::clone(&state.node)).collect(),
            down: states().filter(|state| state.is_down).map(|state| state.id).collect::<NodeSet>(),
            in_flight: messages.collect(),
            timers: timers.collect(),
            lease_order: self.lease_orders.servers(code.leases).to_vec(),
            cuts: self.cuts[code.cuts as usize].links.clone(),
            ledger: Rc::clone(&record.ledger),
            steps: record.steps,
        };
        World::of_parts(Rc::clone(&self.setup), parts).with_divergence(self.divergence.clone())
    }

    /// Returns the first goal that the encoded state satisfies.
    pub(super) fn reached(&mut self, code: &EncodedState) -> Option<Goal> {
        let record = &self.ledgers[code.ledger as usize];
        if self.goals.iter().all(Goal::is_ledger_only) {
            return record.reached.map(|goal| self.goals[goal].clone());
        }
        let visible = code.nodes.iter().map(|&state| self.states[state as usize].visible);
        let key = self
            .goals
            .iter()
            .all(Goal::is_safety)
            .then(|| visible.fold(record.fingerprint, u64::wrapping_add));
        if let Some(known) = key.and_then(|key| self.verdicts.get(key)) {
            return self.goals.get(known as usize).cloned();
        }
        let world = self.world(code);
        let is_reached = |(index, goal): &(u32, &Goal)| {
            if goal.is_ledger_only() {
                record.reached == Some(*index as usize)
            } else {
                goal.holds_in(&world)
            }
        };
        let found = (0..).zip(&self.goals).find(is_reached);
        if let Some(key) = key {
            self.verdicts.insert(key, found.map_or(NEVER, |(index, _)| index));
        }
        found.map(|(_, goal)| goal.clone())
    }

    /// Adds a visited state to the coverage.
    pub(super) fn cover(&self, code: &EncodedState, coverage: &mut Coverage) {
        let nodes = code.nodes.iter().map(|&state| &*self.states[state as usize].node);
        coverage.record(self.ledgers[code.ledger as usize].settled, nodes, code.leaders);
    }

    /// Converts transitions to the events of a run from `root`.
    pub(super) fn replay(&self, root: &World, causes: impl Iterator<Item = Cause>) -> Vec<Event> {
        let mut world = root.clone();
        causes
            .map(|cause| {
                let event = self.event(cause, &world);
                world.apply(&event).expect("the search has taken this step");
                event
            })
            .collect()
    }
}
