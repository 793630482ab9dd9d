//! Interns the parts of states and memoizes their transitions.
//!
//! Millions of states are built from a few hundred node states, messages and ledgers. Handlers are pure, so an event's
//! effect on a node depends only on that node's state, and the resulting ledger only on that effect and the old ledger.
//! The simulator computes each combination once. The search contains no protocol rules.

use super::bounds::{Bounds, Spent, moves, splits};
use super::code::Code;
use super::coverage::{self, Coverage};
use super::goal::Goal;
use super::memo::Memo;
use crate::protocol::{Link, Node, NodeId, NodeSet, Set, Setup, Timer};
use crate::sim::{
    Event, Ledger, MsgId, Packet, Parts, PendingTimer, World, cuts_fingerprint, fingerprint_of,
    ledger_fingerprint, node_fingerprint, packet_fingerprint,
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
pub(super) struct After {
    /// The successor's fingerprint.
    pub(super) fingerprint: u64,
    pub(super) ledger: u32,
    pub(super) cuts: u32,
    pub(super) spent: u32,
    /// What it does to a node, if any.
    pub(super) reaction: Option<u32>,
}

/// A node in one of its states.
pub(super) struct State {
    pub(super) id: NodeId,
    pub(super) node: Rc<Node>,
    pub(super) timers: Vec<Timer>,
    pub(super) is_down: bool,
    pub(super) fingerprint: u64,
    /// A fingerprint of what the goals read of this state.
    pub(super) visible: u64,
    /// The node itself, if it acts as leader.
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
pub(super) struct Record {
    pub(super) ledger: Rc<Ledger>,
    pub(super) fingerprint: u64,
    /// The first ledger-only goal that is satisfied, if any.
    pub(super) reached: Option<usize>,
    /// The number of slots with a chosen value or a decision.
    pub(super) settled: u32,
    /// A lower bound on the steps taken, which keeps the ledger's entries ordered.
    pub(super) steps: u32,
}

/// Links that are cut, and how that can change.
pub(super) struct Cuts {
    pub(super) links: Set<Link>,
    pub(super) fingerprint: u64,
    pub(super) changes: Vec<u32>,
}

/// An event that involves no message.
pub(super) struct Happening {
    pub(super) event: Event,
    /// The node that it happens to; `None` if it is about links.
    pub(super) node: Option<NodeId>,
    /// Whether it uses up nothing of the bounds.
    pub(super) is_free: bool,
}

/// The effect of an event on one node state.
pub(super) struct Reaction {
    pub(super) id: NodeId,
    pub(super) state: u32,
    /// The messages that it sends, in order.
    pub(super) sends: Vec<u32>,
    /// The fingerprint increment if all sent messages enter the network.
    pub(super) growth: u64,
    /// Whether it updates the ledger.
    pub(super) is_noted: bool,
    /// A fingerprint of everything that other nodes or the goals can notice; `None` if there is nothing.
    pub(super) output: Option<u64>,
}

/// An interned record of the budget spent.
pub(super) struct Paid {
    pub(super) spent: Spent,
    pub(super) fingerprint: u64,
}

/// The interned parts of all states in a search.
pub(super) struct Interner {
    pub(super) setup: Rc<Setup>,
    pub(super) bounds: Bounds,
    pub(super) goals: Vec<Goal>,
    pub(super) states: Vec<State>,
    pub(super) messages: Vec<InternedPacket>,
    pub(super) ledgers: Vec<Record>,
    pub(super) cuts: Vec<Cuts>,
    pub(super) spent: Vec<Paid>,
    pub(super) happenings: Vec<Happening>,
    pub(super) reactions: Vec<Reaction>,
    /// Ids by fingerprint.
    pub(super) numbers: Memo,
    /// Memoized results for (node state, cause), (ledger, reaction) and (budget, event).
    pub(super) reacted: Memo,
    pub(super) noted: Memo,
    pub(super) paid: Memo,
    /// The first satisfied goal, by the visible part of a state.
    judged: Memo,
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

    pub(super) fn place(self) -> usize {
        (self.0 >> 2) as usize
    }
}

impl Interner {
    /// Creates an interner and encodes `root`, with part of the budget already spent.
    pub(super) fn new(root: &World, bounds: Bounds, spent: Spent, goals: Vec<Goal>) -> (Self, Code) {
        let mut interner = Interner {
            setup: Rc::clone(root.setup()),
            bounds,
            goals,
            states: Vec::new(),
            messages: Vec::new(),
            ledgers: Vec::new(),
            cuts: Vec::new(),
            spent: Vec::new(),
            happenings: Vec::new(),
            reactions: Vec::new(),
            numbers: Memo::default(),
            reacted: Memo::default(),
            noted: Memo::default(),
            paid: Memo::default(),
            judged: Memo::default(),
        };
        let parts = root.clone().into_parts();
        let code = Code {
            nodes: root
                .setup()
                .nodes()
                .map(|id| interner.state(root, id, &parts.nodes[id.index()]))
                .collect(),
            messages: root.in_flight().iter().map(|packet| interner.message(packet)).collect(),
            ledger: interner.ledger(root, &parts.ledger),
            cuts: interner.cuts(root),
            spent: interner.spent(spent),
            leaders: coverage::leaders(root),
            ..Code::default()
        };
        let fingerprint = code.nodes.iter().map(|&state| interner.states[state as usize].fingerprint);
        let fingerprint = fingerprint
            .chain(code.messages.iter().map(|&message| interner.messages[message as usize].fingerprint));
        let rest =
            [interner.ledgers[0].fingerprint, interner.cuts[0].fingerprint, interner.spent[0].fingerprint];
        let fingerprint = fingerprint.chain(rest).fold(0, u64::wrapping_add);
        (interner, Code { fingerprint, ..code })
    }

    /// About how many bytes it takes.
    pub(super) fn bytes(&self) -> usize {
        const OF_STATE: usize = 500;
        const OF_LEDGER: usize = 1_000;
        const OF_REACTION: usize = size_of::<Reaction>() + 40;
        let memos = [&self.numbers, &self.reacted, &self.noted, &self.paid, &self.judged];
        self.states.len() * OF_STATE
            + self.ledgers.len() * OF_LEDGER
            + (self.reactions.len() + self.messages.len() + self.happenings.len()) * OF_REACTION
            + memos.into_iter().map(Memo::bytes).sum::<usize>()
    }

    /// The id of the part with this fingerprint, and whether it is new.
    fn number(&mut self, fingerprint: u64, next: usize) -> (u32, bool) {
        if let Some(known) = self.numbers.get(fingerprint) {
            return (known, false);
        }
        let number = u32::try_from(next).unwrap_or(NEVER);
        self.numbers.insert(fingerprint, number);
        (number, true)
    }

    pub(super) fn state(&mut self, world: &World, id: NodeId, node: &Rc<Node>) -> u32 {
        let (timers, is_down) = (world.timers_of(id), world.is_down(id));
        let fingerprint = node_fingerprint(id, node, &timers, is_down);
        let (number, is_new) = self.number(fingerprint, self.states.len());
        if is_new {
            let (mut acts, mut others) = (Vec::new(), Vec::new());
            // Link and message faults are enumerated globally, not per node.
            let own = Bounds { partitions: 0, drops: 0, duplicates: 0, ..self.bounds };
            for event in moves(world, &own) {
                let is_act = matches!(event, Event::Act(..));
                if event.node() == Some(id) {
                    let happening = self.happening(event);
                    if is_act { acts.push(happening) } else { others.push(happening) }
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
        let (number, is_new) = self.number(fingerprint, self.messages.len());
        if is_new {
            self.messages.push(InternedPacket { packet: Rc::clone(packet), fingerprint });
        }
        number
    }

    pub(super) fn ledger(&mut self, world: &World, ledger: &Rc<Ledger>) -> u32 {
        let fingerprint = ledger_fingerprint(ledger);
        let (number, is_new) = self.number(fingerprint, self.ledgers.len());
        if is_new {
            let reached = self.goals.iter().position(|goal| goal.is_of_ledger() && goal.is_reached(world));
            self.ledgers.push(Record {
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
        let (number, is_new) = self.number(fingerprint, self.cuts.len());
        if is_new {
            let changes = if self.bounds.partitions > 0 { splits(world) } else { Vec::new() };
            let changes = changes.into_iter().map(|event| self.happening(event)).collect();
            self.cuts.push(Cuts { links: world.cuts().clone(), fingerprint, changes });
        }
        number
    }

    pub(super) fn spent(&mut self, spent: Spent) -> u32 {
        let fingerprint = fingerprint_of(&spent);
        let (number, is_new) = self.number(fingerprint, self.spent.len());
        if is_new {
            self.spent.push(Paid { spent, fingerprint });
        }
        number
    }

    fn happening(&mut self, event: Event) -> u32 {
        let (number, is_new) = self.number(fingerprint_of(&event), self.happenings.len());
        if is_new {
            let is_free = Spent::default().after(&event, &self.bounds) == Some(Spent::default());
            self.happenings.push(Happening { node: event.node(), event, is_free });
        }
        number
    }

    /// Decodes a state. Its messages are numbered by position.
    pub(super) fn world(&self, code: &Code) -> World {
        let states = || code.nodes.iter().map(|&state| &self.states[state as usize]);
        let record = &self.ledgers[code.ledger as usize];
        let timers = states().flat_map(|state| {
            state.timers.iter().map(|&timer| PendingTimer { node: state.id, timer, set_at: 0 })
        });
        let messages = code.messages.iter().zip(0..).map(|(&message, place)| {
            let packet = &self.messages[message as usize].packet;
            Rc::new(Packet { id: MsgId(place), ..Packet::clone(packet) })
        });
        let parts = Parts {
            nodes: states().map(|state| Rc::clone(&state.node)).collect(),
            down: states().filter(|state| state.is_down).map(|state| state.id).collect::<NodeSet>(),
            in_flight: messages.collect(),
            timers: timers.collect(),
            cuts: self.cuts[code.cuts as usize].links.clone(),
            ledger: Rc::clone(&record.ledger),
            steps: record.steps,
        };
        World::of_parts(Rc::clone(&self.setup), parts)
    }

    /// The first goal that the encoded state satisfies.
    pub(super) fn reached(&mut self, code: &Code) -> Option<Goal> {
        let record = &self.ledgers[code.ledger as usize];
        if self.goals.iter().all(Goal::is_of_ledger) {
            return record.reached.map(|goal| self.goals[goal].clone());
        }
        let visible = code.nodes.iter().map(|&state| self.states[state as usize].visible);
        let key = self
            .goals
            .iter()
            .all(Goal::is_safety)
            .then(|| visible.fold(record.fingerprint, u64::wrapping_add));
        if let Some(known) = key.and_then(|key| self.judged.get(key)) {
            return self.goals.get(known as usize).cloned();
        }
        let world = self.world(code);
        let is_reached = |(index, goal): &(u32, &Goal)| {
            if goal.is_of_ledger() {
                record.reached == Some(*index as usize)
            } else {
                goal.is_reached(&world)
            }
        };
        let found = (0..).zip(&self.goals).find(is_reached);
        if let Some(key) = key {
            self.judged.insert(key, found.map_or(NEVER, |(index, _)| index));
        }
        found.map(|(_, goal)| goal.clone())
    }

    /// Adds a visited state to the coverage.
    pub(super) fn cover(&self, code: &Code, coverage: &mut Coverage) {
        let nodes = code.nodes.iter().map(|&state| &*self.states[state as usize].node);
        coverage.note(self.ledgers[code.ledger as usize].settled, nodes, code.leaders);
    }

    /// Turns transitions into the events of a run from `root`.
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
