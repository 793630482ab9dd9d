//! Chooses the events of one random walk.
//!
//! Each walk draws its own rates for timers and faults, and disables some of them entirely (Groce et al., "Swarm
//! Testing", ISSTA 2012). It also picks some messages and local steps that stay slow throughout, because uniform
//! delivery almost never keeps a message in flight for long.

use super::path::{Move, Path};
use crate::interface::workload::Workload;
use protocol::{Act, MessageKind, NodeId, NodeSet, Role, Value};
use sim::{Event, MsgId, Packet, SeededRng, Step, World};
use std::rc::Rc;

/// The maximum number of crashed nodes. Crashing more rarely leads to new states.
const DOWN_MAX: u32 = 3;
const ECHO_RATE: u32 = 150;
/// The rate at which a node with an unreliable disk loses it, per thousand messages that the node handles.
const DISK_LOSS_RATE: u32 = 150;

/// What a walk may do besides the usual faults.
#[derive(Clone, Copy, Default)]
pub(crate) struct Scope {
    /// The nodes that may lose their stable storage, which is outside every protocol's failure model.
    pub unreliable_disks: NodeSet,
    /// Whether the proposers stick to their configured values, and get no requests.
    pub has_fixed_values: bool,
}

pub(super) struct Walk<'a> {
    workload: &'a dyn Workload,
    /// The rate of each kind of disturbance, per thousand steps.
    rates: [u32; Disturbance::ALL.len()],
    delays: Delays,
    /// The deliveries and local steps that are not slow.
    prompt: Vec<Event>,
    /// The rate of echoes, per thousand deliveries. In an echo, a node gets the same message again, usually after a reboot.
    /// A student's code often treats repetitions specially, and independent faults would rarely test that.
    echo_rate: u32,
    /// The message that the last step delivered.
    delivered: Option<Rc<Packet>>,
    /// The remaining moves of an echo or a disk loss, last first.
    planned: Vec<Move>,
    scope: Scope,
}

/// An event other than a prompt delivery or a follow-up step.
#[derive(Clone, Copy)]
enum Disturbance {
    /// A timer, or a local step that starts a proposal.
    Initiative,
    Request,
    /// A slow message or local step.
    Straggler,
    Crash,
    Restart,
    Duplicate,
    Drop,
}

/// The messages and local steps that are slow in a walk.
struct Delays {
    grouping: Grouping,
    /// One bit for each group, set if the group is slow.
    slow: [u32; 32],
    /// Messages with lower ids were sent before the walk and are all slow.
    stale_below: MsgId,
    /// One bit for each node whose local steps are slow.
    slow_nodes: u32,
}

/// The criterion that groups messages. All messages in a group are either slow or prompt.
#[derive(Clone, Copy)]
enum Grouping {
    Nothing,
    Link,
    Receiver,
    KindAndReceiver,
}

impl Disturbance {
    const ALL: [Disturbance; 7] = [
        Self::Initiative,
        Self::Request,
        Self::Straggler,
        Self::Crash,
        Self::Restart,
        Self::Duplicate,
        Self::Drop,
    ];

    /// The rates that a walk draws from.
    fn rates(self) -> &'static [u32] {
        match self {
            Self::Initiative => &[0, 30, 60, 150],
            Self::Request => &[0, 0, 40, 100],
            Self::Straggler => &[0, 20, 80],
            Self::Crash => &[0, 0, 0, 0, 20, 80],
            Self::Restart => &[0, 100, 400],
            Self::Duplicate => &[0, 0, 0, 0, 50, 300],
            Self::Drop => &[0, 0, 0, 0, 0, 40],
        }
    }
}

impl<'a> Walk<'a> {
    pub fn new(world: &World, workload: &'a dyn Workload, scope: Scope, rng: &mut SeededRng) -> Self {
        let rates = Disturbance::ALL.map(|disturbance| rng.pick(disturbance.rates()).copied().unwrap_or(0));
        let has_echoes = world.setup().script().is_some() && rng.up_to(3) == 0;
        let mut walk = Walk {
            workload,
            rates,
            delays: Delays::draw(world, rng),
            prompt: Vec::new(),
            echo_rate: if has_echoes { ECHO_RATE } else { 0 },
            delivered: None,
            planned: Vec::new(),
            scope,
        };
        for packet in world.in_flight() {
            walk.add_message(packet);
        }
        for node in world.setup().nodes() {
            walk.add_acts(world, node);
        }
        walk
    }

    /// Returns the next move, or `None` if repeated attempts find no possible one.
    pub fn next(&mut self, world: &World, path: &Path, rng: &mut SeededRng) -> Option<Move> {
        const ATTEMPTS: usize = 20;
        if let Some(packet) = self.delivered.take() {
            self.plan_after(packet, rng);
        }
        if let Some(step) = self.planned.pop() {
            return Some(step);
        }
        for _ in 0..ATTEMPTS {
            let mut roll = rng.up_to(999);
            let drawn = Disturbance::ALL.into_iter().zip(self.rates).find_map(|(disturbance, rate)| {
                let is_hit = roll < rate;
                roll = roll.saturating_sub(rate);
                is_hit.then_some(disturbance)
            });
            let idle =
                [Disturbance::Initiative, Disturbance::Request, Disturbance::Straggler, Disturbance::Restart];
            let disturbance = drawn.or_else(|| rng.pick(&idle).copied().filter(|_| self.prompt.is_empty()));
            let step = match disturbance {
                Some(disturbance) => self.disturb(disturbance, world, path, rng),
                None => {
                    Some(Move::Event(self.prompt.swap_remove(rng.within(0..=self.prompt.len() - 1)), None))
                }
            };
            if let Some(step) = step.filter(|step| self.is_possible(world, step)) {
                return Some(step);
            }
        }
        None
    }

    /// Sometimes plans an echo of a delivered message, or a disk loss at its receiver.
    fn plan_after(&mut self, packet: Rc<Packet>, rng: &mut SeededRng) {
        let node = packet.to;
        let mut events = Vec::new();
        if self.echo_rate > 0 && rng.up_to(999) < self.echo_rate {
            self.planned.push(Move::Redelivery(packet));
            if rng.up_to(2) > 0 {
                events = vec![Event::Crash(node), Event::Restart(node)];
            }
        } else if self.scope.unreliable_disks.contains(node) && rng.up_to(999) < DISK_LOSS_RATE {
            events.extend([Event::Crash(node), Event::Wipe(node), Event::Restart(node)]);
        }
        self.planned.extend(events.into_iter().rev().map(|event| Move::Event(event, None)));
    }

    /// Adds the deliveries and local steps that a step has enabled.
    pub fn update(&mut self, world: &World, step: &Step) {
        self.delivered =
            step.consumed.clone().filter(|packet| step.notice.is_none() && packet.copy_of.is_none());
        for packet in &step.sent {
            self.add_message(packet);
        }
        if let Some(node) = step.place() {
            self.prompt.retain(|event| event.node() != Some(node));
            self.add_acts(world, node);
        }
    }

    fn add_message(&mut self, packet: &Packet) {
        if !self.delays.is_slow(packet) {
            self.prompt.push(Event::Deliver(packet.id));
        }
    }

    fn add_acts(&mut self, world: &World, node: NodeId) {
        if self.delays.slow_nodes & (1 << node.0) == 0 {
            let acts = world.acts(node).into_iter().filter(|act| !act.starts_proposal());
            self.prompt.extend(acts.map(|act| Event::Act(node, act)));
        }
    }

    /// Whether the walk may take this move. A message to a crashed node stays in flight, which allows everything that
    /// losing it does.
    fn is_possible(&self, world: &World, step: &Move) -> bool {
        let admits = |event: &Event| self.workload.admits(world, event);
        match step {
            Move::Redelivery(packet) => !world.is_down(packet.to) && admits(&Event::Duplicate(packet.id)),
            Move::Event(Event::Deliver(id), _) => {
                world.packet(*id).is_some_and(|packet| !world.is_down(packet.to))
            }
            Move::Event(event @ Event::Act(..), _) => admits(event),
            Move::Event(event, _) => world.check(event).is_ok() && admits(event),
        }
    }

    fn disturb(
        &self,
        disturbance: Disturbance,
        world: &World,
        path: &Path,
        rng: &mut SeededRng,
    ) -> Option<Move> {
        let nodes = || world.setup().nodes();
        let acts = |is_wanted: fn(Act) -> bool| {
            let acts_of = move |node| world.acts(node).into_iter().map(move |act| (node, act));
            nodes()
                .flat_map(acts_of)
                .filter(move |&(_, act)| is_wanted(act))
                .map(|(node, act)| Event::Act(node, act))
        };
        let message = |rng: &mut SeededRng| rng.pick(world.in_flight()).map(|packet| packet.id);
        let choices: Vec<Event> = match disturbance {
            Disturbance::Initiative => {
                let timers = world.timers().iter().map(|pending| Event::Fire(pending.node, pending.timer));
                timers.chain(acts(Act::starts_proposal)).collect()
            }
            Disturbance::Request if self.scope.has_fixed_values => return None,
            Disturbance::Request => {
                let commands = self.workload.commands(world);
                let command = Value::new(rng.pick(&commands)?);
                let recipients = nodes().filter(|&node| world.node(node).takes_requests());
                // A client's command is a new request even if its text is not, whereas a server may get a retry.
                let request = |node| match world.setup().role(node) {
                    Role::Client => world.new_request(node, command.as_str()),
                    _ => Event::Request(node, command.clone()),
                };
                recipients.map(request).collect()
            }
            Disturbance::Straggler if self.delays.slow_nodes != 0 && rng.up_to(3) == 0 => {
                acts(|act| !act.starts_proposal()).collect()
            }
            Disturbance::Straggler => vec![Event::Deliver(message(rng)?)],
            Disturbance::Crash if world.down().len() >= DOWN_MAX => return None,
            Disturbance::Crash => nodes().map(Event::Crash).collect(),
            Disturbance::Restart => world.down().iter().map(Event::Restart).collect(),
            Disturbance::Duplicate => return path.pick_delivered(rng).cloned().map(Move::Redelivery),
            Disturbance::Drop => vec![Event::Drop(message(rng)?)],
        };
        rng.pick(&choices).map(|event| Move::Event(event.clone(), None))
    }
}

impl Delays {
    fn draw(world: &World, rng: &mut SeededRng) -> Self {
        let groupings = [Grouping::Nothing, Grouping::Link, Grouping::Receiver, Grouping::KindAndReceiver];
        let grouping = groupings[rng.within(0..=groupings.len() - 1)];
        // Each further draw halves the share of slow groups.
        let draws = rng.within(1..=3);
        let mut bits = |draws: usize| (0..draws).fold(u32::MAX, |bits, _| bits & rng.up_to(u32::MAX));
        let slow = std::array::from_fn(|_| bits(draws));
        let slow_nodes = bits(4);
        let newest = world.in_flight().last().filter(|_| rng.up_to(1) == 0);
        let stale_below = newest.map_or(MsgId(0), |packet| MsgId(packet.id.0.saturating_sub(rng.up_to(8))));
        Delays { grouping, slow, stale_below, slow_nodes }
    }

    fn is_slow(&self, packet: &Packet) -> bool {
        const _: () = assert!(MessageKind::ALL.len() <= 32);
        let (row, column) = match self.grouping {
            Grouping::Nothing => (packet.id.0 as usize / 32 % 32, packet.id.0 % 32),
            Grouping::Link => (packet.from.index(), packet.to.0.into()),
            Grouping::Receiver => (0, packet.to.0.into()),
            Grouping::KindAndReceiver => (packet.message.kind() as usize, packet.to.0.into()),
        };
        packet.id < self.stale_below || self.slow[row] & (1 << column) != 0
    }
}
