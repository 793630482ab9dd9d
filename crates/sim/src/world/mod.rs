//! The state of a cluster (nodes, messages in flight, timers and links) and its transition function.
//!
//! A cut link takes effect at send time: new messages are lost, but those already in flight may still arrive. A crash
//! erases a node's volatile state and leaves its stable storage and the network unchanged.

pub(super) mod ballots;
pub(super) mod divergence;
pub(super) mod enabled;
pub(super) mod fingerprint;
pub(super) mod observer;
pub(super) mod timetable;

mod clock;
mod leases;
mod members;
mod parts;
mod requests;
mod timestamps;

pub use leases::{EarlyExpiry, LeaseChange};
pub use parts::Parts;

use super::analysis::costs::CostBook;
use super::schedule::turn::Turn;
use super::step::{Notice, Step};
use super::{Choice, Costs, Divergence, Event, Ledger, MsgId, NotEnabled, Report, Timing};
use clock::Clock;
use observer::Observer;
use protocol::script::Variable;
use protocol::{
    Act, Effects, Field, Input, Link, Message, Node, NodeId, NodeSet, Sequence, Set, Setup, Timer,
    TimerChange, Trace,
};
use std::rc::Rc;
use timetable::Timetable;

/// The state of a cluster at one moment. Clones share the nodes and messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct World {
    setup: Rc<Setup>,
    nodes: Vec<Rc<Node>>,
    down: NodeSet,
    /// The nodes that have ever lost their disk, and those of them that have not crashed again since.
    wiped: NodeSet,
    freshly_wiped: NodeSet,
    /// The requests that came with a sequence number.
    numbered: Sequence,
    in_flight: Vec<Rc<Packet>>,
    /// The running timers, in the order in which they were started.
    timers: Vec<PendingTimer>,
    lease_order: Vec<NodeId>,
    early_expiry: Option<EarlyExpiry>,
    cuts: Set<Link>,
    steps: u32,
    messages_sent: u32,
    turn: Turn,
    clock: Clock,
    /// `None` while time is off.
    timetable: Option<Box<Timetable>>,
    /// The settings with which time was last turned off.
    stopped_timing: Option<Rc<Timing>>,
    costs: CostBook,
    ledger: Rc<Ledger>,
    divergence: Divergence,
    /// The report of the step that is being taken, if one is wanted. It is `None` between steps.
    report: Option<Box<Report>>,
    observer: Option<Rc<Observer>>,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Packet {
    /// The message's id within the run.
    pub id: MsgId,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The payload.
    pub message: Message,
    /// The step at which the message was sent or, for a copy, duplicated.
    pub sent_at: u32,
    /// The original message, if this is a duplicate.
    pub copy_of: Option<MsgId>,
    /// Whether the message is held.
    pub is_held: bool,
}

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PendingTimer {
    /// The node that set the timer.
    pub node: NodeId,
    /// The kind of timer.
    pub timer: Timer,
    /// The step at which the timer was set.
    pub set_at: u32,
}

impl World {
    /// Creates the initial state of a cluster.
    pub fn new(setup: Rc<Setup>) -> Self {
        let mut world = World {
            nodes: setup.start().into_iter().map(Rc::new).collect(),
            setup,
            down: NodeSet::default(),
            wiped: NodeSet::default(),
            freshly_wiped: NodeSet::default(),
            numbered: Sequence::default(),
            in_flight: Vec::new(),
            timers: Vec::new(),
            lease_order: Vec::new(),
            early_expiry: None,
            cuts: Set::default(),
            steps: 0,
            messages_sent: 0,
            turn: Turn::default(),
            clock: Clock::default(),
            timetable: None,
            stopped_timing: None,
            costs: CostBook::default(),
            ledger: Rc::default(),
            divergence: Divergence::default(),
            report: None,
            observer: None,
        };
        let mut step = Step::of(Event::Heal);
        for node in world.setup.nodes() {
            world.run(node, Input::Start, &mut step);
        }
        world
    }

    /// Returns this state with different protocol rules, to model a student who has overlooked a rule. The result may
    /// be unreachable. `setup` must have the same nodes.
    #[must_use]
    pub fn under(&self, setup: Rc<Setup>) -> World {
        World { setup, ..self.clone() }
    }

    /// Returns this state with one node copied from another state of the same cluster, to model a student who has
    /// overlooked a step.
    #[must_use]
    pub fn with_node_of(&self, node: NodeId, other: &World) -> World {
        self.with_node(node, other.node(node).clone())
    }

    #[must_use]
    pub fn with_node(&self, id: NodeId, node: Node) -> World {
        let mut world = self.clone();
        world.nodes[id.index()] = Rc::new(node);
        world
    }

    /// The cluster's configuration.
    pub fn setup(&self) -> &Rc<Setup> {
        &self.setup
    }

    /// Returns the state of a node.
    pub fn node(&self, id: NodeId) -> &Node {
        &self.nodes[id.index()]
    }

    /// Returns a node's state as named fields.
    pub fn fields(&self, id: NodeId) -> Vec<Field> {
        self.node(id).fields(&self.setup, id)
    }

    /// Returns the fields that a student's code keeps at a node. They are not among [`World::fields`].
    pub fn variables(&self, id: NodeId) -> Vec<Variable<'_>> {
        self.node(id)
            .script()
            .zip(self.setup.script())
            .map_or_default(|(node, config)| node.variables(config))
    }

    /// Whether a node is down.
    pub fn is_down(&self, id: NodeId) -> bool {
        self.down.contains(id)
    }

    /// The nodes that are down.
    pub fn down(&self) -> NodeSet {
        self.down
    }

    /// Whether a node has lost its disk. Analyses that rely on stable storage do not apply then.
    pub fn has_lost_disk(&self) -> bool {
        !self.wiped.is_empty()
    }

    /// Whether a node lost its disk during its latest outage.
    pub fn is_freshly_wiped(&self, node: NodeId) -> bool {
        self.freshly_wiped.contains(node)
    }

    /// Whether a node keeps anything on stable storage.
    pub fn has_stable_storage(&self, node: NodeId) -> bool {
        self.fields(node).iter().any(|field| field.stable)
    }

    /// The nodes that consider themselves leader.
    pub fn leaders(&self) -> NodeSet {
        self.setup.nodes().filter(|&node| self.node(node).leads() && !self.hides(node)).collect()
    }

    /// The messages in flight, oldest first.
    pub fn in_flight(&self) -> &[Rc<Packet>] {
        &self.in_flight
    }

    /// Returns the message with this id, if it is in flight.
    pub fn packet(&self, id: MsgId) -> Option<&Rc<Packet>> {
        self.position(id).ok().map(|index| &self.in_flight[index])
    }

    /// The running timers.
    pub fn timers(&self) -> &[PendingTimer] {
        &self.timers
    }

    /// Returns a node's running timers, sorted.
    pub fn timers_of(&self, node: NodeId) -> Vec<Timer> {
        let mut timers: Vec<Timer> =
            self.timers.iter().filter(|pending| pending.node == node).map(|pending| pending.timer).collect();
        timers.sort_unstable();
        timers
    }

    /// The links that are cut.
    pub fn cuts(&self) -> &Set<Link> {
        &self.cuts
    }

    /// The number of events applied so far.
    pub fn steps(&self) -> u32 {
        self.steps
    }

    /// The number of rounds started. A round delivers the messages that were in flight at its start. The scheduler
    /// decides whether other events happen in between.
    pub fn round(&self) -> u32 {
        self.turn.round
    }

    /// Whether a message was already in flight when the current round began.
    pub(super) fn is_in_round(&self, id: MsgId) -> bool {
        id < self.turn.round_end
    }

    /// The node that took the last step.
    pub(super) fn last_to_move(&self) -> Option<NodeId> {
        self.turn.last
    }

    /// The costs of the run so far.
    pub fn costs(&self) -> Costs {
        self.costs.total
    }

    /// The costs of the requests that have been executed, and the number of steps until the last of them was.
    pub fn finished_costs(&self) -> (Costs, u32) {
        self.costs.finished()
    }

    /// Returns the highest number of requests that any node has executed.
    pub fn served(&self) -> u32 {
        self.nodes.iter().filter_map(|node| node.executed()).map(Sequence::len).max().unwrap_or(0)
    }

    /// The observations recorded so far.
    pub fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    /// The choices that the last step made, oldest first.
    pub fn latest_choices(&self) -> impl Iterator<Item = &Choice> {
        let choices = self.ledger.choices();
        let count = choices.iter().rev().take_while(|choice| choice.step == self.steps).count();
        (choices.len() - count..choices.len()).filter_map(|index| choices.get(index))
    }

    /// Returns a node's enabled local steps.
    pub fn acts(&self, id: NodeId) -> Vec<Act> {
        if self.is_down(id) { Vec::new() } else { self.node(id).acts(&self.setup, id) }
    }

    /// Returns the state after an event and the event's effects, leaving `self` unchanged.
    pub fn step(&self, event: &Event) -> Result<(World, Step), NotEnabled> {
        let mut next = self.clone();
        let step = next.apply(event)?;
        Ok((next, step))
    }

    /// Like [`World::step`], and also returns what the handlers reported.
    pub(super) fn step_reporting(&self, event: &Event) -> Result<(World, Step, Report), NotEnabled> {
        let mut next = World { report: Some(Box::default()), ..self.clone() };
        let step = next.apply(event)?;
        let report = *next.report.take().unwrap_or_default();
        Ok((next, step, report))
    }

    /// Applies an event in place. On error, the state is unchanged.
    pub fn apply(&mut self, event: &Event) -> Result<Step, NotEnabled> {
        self.check(event)?;
        self.advance_time(event);
        let event = event.bare();
        self.steps += 1;
        let receiver = event.message().and_then(|id| self.packet(id)).map(|packet| packet.to);
        let round = self.turn.round;
        self.turn.record(event, receiver, MsgId(self.messages_sent));
        self.advance_clock(event, self.turn.round > round);
        let mut step = Step::of(event.clone());
        let chosen_before = self.ledger.chosen.len();
        match event {
            Event::Request(node, value) => {
                if value.request_id().is_some() {
                    self.numbered = self.numbered.then(value.clone());
                }
                self.run(*node, Input::Request(value.clone()), &mut step);
            }
            Event::Act(node, act) => self.run(*node, Input::Act(*act), &mut step),
            Event::Fire(node, timer) => self.fire(*node, *timer, &mut step),
            Event::Crash(node) => self.crash(*node, &mut step),
            Event::Restart(node) => {
                self.down.remove(*node);
                step.notice = Some(Notice::Restarted);
                self.run(*node, Input::Start, &mut step);
            }
            Event::Wipe(node) => self.wipe(*node, &mut step),
            Event::Clock(event) => {
                self.apply_clock_event(event);
                step.notice = Some(Notice::Clock);
            }
            Event::Deliver(id) => self.deliver(*id, &mut step),
            Event::Drop(id) => {
                step.consumed = Some(self.take(*id));
                step.notice = Some(Notice::Dropped);
            }
            Event::Duplicate(id) => self.duplicate(*id, &mut step),
            Event::Hold(id) => self.set_held(*id, true, &mut step),
            Event::Release(id) => self.set_held(*id, false, &mut step),
            Event::Cut(_) | Event::Mend(_) | Event::Partition(_) | Event::Heal => {
                self.change_links(event, &mut step);
            }
        }
        self.update_lease_order(&step);
        self.update_timetable(&step);
        step.chosen = self.ledger.chosen.len() - chosen_before;
        Ok(step)
    }

    fn position(&self, id: MsgId) -> Result<usize, usize> {
        // `in_flight` is sorted, because ids increase and new messages are appended.
        self.in_flight.binary_search_by_key(&id, |packet| packet.id)
    }

    fn take(&mut self, id: MsgId) -> Rc<Packet> {
        let index = self.position(id).expect("checked: the message is in flight");
        self.in_flight.remove(index)
    }

    fn deliver(&mut self, id: MsgId, step: &mut Step) {
        let packet = self.take(id);
        step.consumed = Some(Rc::clone(&packet));
        if self.is_down(packet.to) {
            step.notice = Some(Notice::LostAtCrashedNode);
        } else {
            self.run(packet.to, Input::Message(packet.from, &packet.message), step);
        }
    }

    fn duplicate(&mut self, id: MsgId, step: &mut Step) {
        let index = self.position(id).expect("checked: the message is in flight");
        let original = &self.in_flight[index];
        let copy = Packet {
            id: MsgId(self.messages_sent),
            sent_at: self.steps,
            copy_of: Some(id),
            is_held: false,
            ..Packet::clone(original)
        };
        self.messages_sent += 1;
        let copy = Rc::new(copy);
        self.in_flight.push(Rc::clone(&copy));
        step.sent.push(copy);
        step.notice = Some(Notice::Duplicated);
    }

    fn set_held(&mut self, id: MsgId, is_held: bool, step: &mut Step) {
        let index = self.position(id).expect("checked: the message is in flight");
        Rc::make_mut(&mut self.in_flight[index]).is_held = is_held;
        step.notice = Some(if is_held { Notice::Held } else { Notice::Released });
    }

    fn fire(&mut self, node: NodeId, timer: Timer, step: &mut Step) {
        self.record_expiry(node, timer);
        self.timers.retain(|t| (t.node, t.timer) != (node, timer));
        self.run(node, Input::Timer(timer), step);
    }

    fn crash(&mut self, node: NodeId, step: &mut Step) {
        self.record_divergence();
        self.down.insert(node);
        self.freshly_wiped.remove(node);
        self.timers.retain(|t| t.node != node);
        // Call the handler directly, because a crash only erases state and sends nothing.
        self.handle(node, Input::Crash, step);
        step.notice = Some(Notice::Crashed);
    }

    fn wipe(&mut self, node: NodeId, step: &mut Step) {
        self.record_divergence();
        self.wiped.insert(node);
        self.freshly_wiped.insert(node);
        self.nodes[node.index()] = Rc::new(self.setup.blank_node(node));
        // The node will restart after a crash, and not as at the start of the run, where it may be the leader.
        self.handle(node, Input::Crash, step);
        step.notice = Some(Notice::Wiped);
    }

    fn change_links(&mut self, event: &Event, step: &mut Step) {
        step.notice = Some(match event {
            Event::Cut(link) => {
                self.cuts.insert(*link);
                Notice::Cut
            }
            Event::Mend(link) => {
                self.cuts.remove(link);
                Notice::Mended
            }
            Event::Partition(groups) => {
                // A client that is in no group keeps all its links.
                let group = |node: NodeId| groups.iter().position(|group| group.contains(node));
                let is_between = |link: &Link| match (group(link.low), group(link.high)) {
                    (Some(low), Some(high)) => low != high,
                    _ => false,
                };
                self.cuts = self.setup.links().into_iter().filter(is_between).collect();
                Notice::Partitioned
            }
            _ => {
                self.cuts = Set::default();
                Notice::Healed
            }
        });
    }

    /// Runs a handler and then, in eager mode, the local steps that it enabled.
    fn run(&mut self, node: NodeId, input: Input<'_>, step: &mut Step) {
        let effects = self.handle(node, input, step);
        self.apply_effects(node, effects, step);
        if !self.setup.is_eager() {
            return;
        }
        while let Some(act) = self.node(node).eager_act(&self.setup, node) {
            let effects = self.handle(node, Input::Act(act), step);
            self.apply_effects(node, effects, step);
        }
    }

    fn handle(&mut self, node: NodeId, input: Input<'_>, step: &mut Step) -> Effects {
        let trace =
            Trace { rules: &mut step.rules, bugs: self.report.as_mut().map(|report| &mut report.bugs) };
        Rc::make_mut(&mut self.nodes[node.index()]).handle_reporting(&self.setup, node, input, trace)
    }

    fn apply_effects(&mut self, node: NodeId, effects: Effects, step: &mut Step) {
        let slot = step.consumed.as_ref().and_then(|packet| packet.message.slot());
        self.costs.record(&self.setup, (node, &self.nodes[node.index()]), slot, &effects, self.steps);
        step.sent.reserve(effects.sends.len());
        for (to, message) in effects.sends {
            self.send(node, to, message, step);
        }
        for change in effects.timers {
            let (TimerChange::Set(timer) | TimerChange::Cancel(timer)) = change;
            self.timers.retain(|t| (t.node, t.timer) != (node, timer));
            if matches!(change, TimerChange::Set(_)) {
                self.timers.push(PendingTimer { node, timer, set_at: self.steps });
                self.start_countdown(node, timer);
            }
        }
        if let Some(report) = &mut self.report {
            report.observations.extend_from_slice(&effects.observations);
        }
        if !effects.observations.is_empty() {
            let observer = (node, &*self.nodes[node.index()]);
            Rc::make_mut(&mut self.ledger).record_all(
                &self.setup,
                observer,
                self.steps,
                effects.observations,
            );
        }
    }

    fn send(&mut self, from: NodeId, to: NodeId, message: Message, step: &mut Step) {
        let id = MsgId(self.messages_sent);
        self.messages_sent += 1;
        let packet =
            Rc::new(Packet { id, from, to, message, sent_at: self.steps, copy_of: None, is_held: false });
        // A cut takes effect at send time, so messages already in flight may still arrive.
        if !self.cuts.is_empty() && self.cuts.contains(&Link::new(from, to)) {
            step.lost.push(packet);
        } else {
            self.in_flight.push(Rc::clone(&packet));
            step.sent.push(packet);
        }
    }
}
