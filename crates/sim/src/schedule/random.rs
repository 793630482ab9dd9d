//! The seeded random scheduler. The same seed and initial state give the same run on every platform.
//!
//! Each step has its own `ChaCha` stream, and so does each message's delay, so playback can resume at any moment.

use super::spontaneous;
use crate::{Event, MsgId, Packet, PendingTimer, World};
use chacha20::ChaCha8Rng;
use chacha20::rand_core::{Rng, SeedableRng};
use protocol::{Link, NodeId};
use std::rc::Rc;

/// The distribution of message delays, between the minimum and maximum of a [`RandomSchedule`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub enum Latency {
    /// Each step picks at random among the deliverable messages and the nodes' local steps.
    Memoryless,
    /// Every message has the maximum delay.
    Fixed,
    /// All delays from the minimum to the maximum are equally likely.
    Uniform,
    /// Most messages are fast and a few are very slow: doubling a delay halves the share of messages that exceed it.
    /// This is a Pareto distribution with exponent 1, capped at the maximum.
    HeavyTailed,
}

impl Latency {
    /// All distributions, in display order.
    pub const ALL: [Latency; 4] =
        [Latency::Memoryless, Latency::Fixed, Latency::Uniform, Latency::HeavyTailed];

    /// The distribution's key in the text catalogue.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

/// A seeded random scheduler. Rates are in thousandths: 50 means one time in twenty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RandomSchedule {
    /// The seed of the random number generator.
    pub seed: u64,
    /// The distribution of message delays. Except with [`Latency::Memoryless`], a message's delay is fixed when it is
    /// sent, and the message takes priority once it is due.
    pub latency: Latency,
    /// The minimum message delay, in steps.
    pub latency_min: u32,
    /// The maximum message delay, in steps. A message this old takes priority.
    pub latency_max: u32,
    /// The rate at which messages may overtake earlier ones with the same sender and receiver. With 0, every channel is
    /// FIFO.
    pub reordering: u32,
    /// The message loss rate.
    pub loss: u32,
    /// The message duplication rate, capped at [`Self::DUPLICATION_MAX`].
    pub duplication: u32,
    /// The number of crashes per thousand steps.
    pub crash: u32,
    /// The number of restarts per thousand steps while a node is down.
    pub restart: u32,
    /// The maximum number of nodes that are down at once.
    pub crashed_max: u32,
    /// The number of link cuts per thousand steps.
    pub cut: u32,
    /// The number of healed links per thousand steps while a link is cut.
    pub mend: u32,
    /// The number of steps after which a timer may fire.
    pub patience: u32,
}

impl RandomSchedule {
    /// The maximum duplication rate. A duplicated message stays in flight and may be duplicated again, so at a rate of
    /// 1000 no original would ever arrive.
    pub const DUPLICATION_MAX: u32 = 500;

    /// Returns a schedule that delays and reorders messages but injects no faults.
    pub fn calm(seed: u64) -> Self {
        RandomSchedule {
            seed,
            latency: Latency::Memoryless,
            latency_min: 0,
            latency_max: 25,
            reordering: 1000,
            loss: 0,
            duplication: 0,
            crash: 0,
            restart: 0,
            crashed_max: 0,
            cut: 0,
            mend: 0,
            patience: 60,
        }
    }

    /// Returns a schedule with occasional message loss, duplication, crashes and restarts.
    pub fn stormy(seed: u64) -> Self {
        RandomSchedule {
            loss: 80,
            duplication: 60,
            crash: 15,
            restart: 60,
            crashed_max: 2,
            patience: 30,
            ..RandomSchedule::calm(seed)
        }
    }

    /// Returns the randomly chosen event for this state.
    pub fn next(&self, world: &World) -> Option<Event> {
        let mut rng = SeededRng::new(self.seed, world.steps());
        self.fault(world, &mut rng)
            .or_else(|| self.progress(world, &mut rng))
            .or_else(|| world.down().iter().next().map(Event::Restart))
    }

    fn fault(&self, world: &World, rng: &mut SeededRng) -> Option<Event> {
        let down = world.down();
        if down.len() < self.crashed_max && rng.occurs(self.crash) {
            // Clients never crash.
            let up: Vec<NodeId> = world.setup().splittable().filter(|&node| !world.is_down(node)).collect();
            return rng.pick(&up).copied().map(Event::Crash);
        }
        if !down.is_empty() && rng.occurs(self.restart) {
            let down: Vec<NodeId> = down.iter().collect();
            return rng.pick(&down).copied().map(Event::Restart);
        }
        // A rate of 0 draws no random number, so stored seeds without link faults keep their runs.
        if rng.occurs(self.cut) {
            let is_intact = |link: &Link| !world.cuts().contains(link);
            let intact: Vec<Link> = world.setup().links().into_iter().filter(is_intact).collect();
            return rng.pick(&intact).copied().map(Event::Cut);
        }
        if !world.cuts().is_empty() && rng.occurs(self.mend) {
            let cuts: Vec<Link> = world.cuts().iter().copied().collect();
            return rng.pick(&cuts).copied().map(Event::Mend);
        }
        None
    }

    fn progress(&self, world: &World, rng: &mut SeededRng) -> Option<Event> {
        let age = |since: u32| world.steps() - since;
        // With unrestricted reordering, no random number is drawn.
        let is_fifo = self.reordering < 1000 && !rng.occurs(self.reordering);
        let deliverable = Deliverable { packets: world.in_flight(), is_fifo };
        let soonest = self.soonest(deliverable);
        if let Some((due, _)) = soonest.filter(|(_, arrival)| *arrival <= world.steps()) {
            return Some(self.deliver_or_fault(due, rng));
        }
        // This runs for every event, so it counts the messages instead of collecting them.
        let ready = || {
            let is_ready = |packet: &&Packet| age(packet.sent_at) >= self.latency_min;
            deliverable.iter().filter(move |packet| self.latency == Latency::Memoryless && is_ready(packet))
        };
        let mut others: Vec<Event> = spontaneous(world).collect();
        let fires = world.timers().iter().filter(|pending| age(pending.set_at) >= self.patience);
        let timeouts = fires.map(|pending| Event::Fire(pending.node, pending.timer));
        others.extend(timeouts.filter(|timeout| world.keeps_lease_order(timeout)));
        let messages = ready().count();
        match rng.below(messages + others.len()) {
            Some(index) if index < messages => {
                ready().nth(index).map(|packet| self.deliver_or_fault(packet, rng))
            }
            Some(index) => Some(others.swap_remove(index - messages)),
            // Nothing is due, so skip ahead to the earliest message or timer.
            None => soonest.map(|(packet, _)| self.deliver_or_fault(packet, rng)).or_else(|| {
                let fire = |pending: &PendingTimer| Event::Fire(pending.node, pending.timer);
                let timers = world.timers().iter().filter(|pending| world.keeps_lease_order(&fire(pending)));
                timers.min_by_key(|pending| pending.set_at).map(fire)
            }),
        }
    }

    /// Returns the message with the earliest arrival time, and that time.
    fn soonest<'a>(&self, deliverable: Deliverable<'a>) -> Option<(&'a Packet, u32)> {
        let arrival = |packet: &'a Packet| (packet, self.arrival(packet));
        match self.latency {
            // All delays are equal, so the oldest message arrives first.
            Latency::Memoryless | Latency::Fixed => deliverable.iter().next().map(arrival),
            Latency::Uniform | Latency::HeavyTailed => {
                deliverable.iter().map(arrival).min_by_key(|soonest| soonest.1)
            }
        }
    }

    /// Returns the step at which a message is due. Messages that are due earlier can delay it.
    fn arrival(&self, packet: &Packet) -> u32 {
        let span = self.latency_max.saturating_sub(self.latency_min);
        let delay = match self.latency {
            Latency::Memoryless | Latency::Fixed => self.latency_max,
            Latency::Uniform => self.latency_min + SeededRng::of(self.seed, packet.id).up_to(span),
            Latency::HeavyTailed => {
                let mut rng = SeededRng::of(self.seed, packet.id);
                let doublings = rng.0.next_u32().leading_zeros().min(31);
                self.latency_min + rng.up_to((1 << doublings) - 1 + (1 << doublings)).min(span)
            }
        };
        packet.sent_at.saturating_add(delay)
    }

    fn deliver_or_fault(&self, packet: &Packet, rng: &mut SeededRng) -> Event {
        if rng.occurs(self.loss) {
            Event::Drop(packet.id)
        } else if packet.copy_of.is_none() && rng.occurs(self.duplication.min(Self::DUPLICATION_MAX)) {
            Event::Duplicate(packet.id)
        } else {
            Event::Deliver(packet.id)
        }
    }
}

/// The deliverable messages, oldest first.
#[derive(Clone, Copy)]
struct Deliverable<'a> {
    packets: &'a [Rc<Packet>],
    /// Whether messages with the same sender and receiver must arrive in order.
    is_fifo: bool,
}

impl<'a> Deliverable<'a> {
    fn iter(self) -> impl Iterator<Item = &'a Packet> {
        let Deliverable { packets, is_fifo } = self;
        let is_behind = move |(index, packet): (usize, &Packet)| {
            let mut earlier = packets[..index].iter().filter(|other| !other.is_held);
            earlier.any(|other| (other.from, other.to) == (packet.from, packet.to))
        };
        let unheld = packets.iter().enumerate().filter(|(_, packet)| !packet.is_held);
        unheld
            .filter(move |&(index, packet)| !is_fifo || !is_behind((index, packet)))
            .map(|(_, packet)| &**packet)
    }
}

/// A seeded random source. Each step has its own stream, so the choice does not depend on how a state was reached.
pub struct SeededRng(ChaCha8Rng);

impl SeededRng {
    /// Returns the random source for a generated exercise.
    pub fn for_exercise(seed: u32) -> Self {
        Self::stream(seed.into(), 2, 0)
    }

    /// Returns the random source for a random search.
    pub fn for_search(seed: u64) -> Self {
        Self::stream(seed, 3, 0)
    }

    /// Returns the random source for the duration of a timer that a node sets at this step.
    pub(crate) fn for_timer(node: NodeId, step: u32) -> Self {
        Self::stream(node.0.into(), 4, step)
    }

    /// Returns the random source for the delay and the loss of a message in a timed run.
    pub(crate) fn for_message(seed: u64, message: MsgId) -> Self {
        Self::stream(seed, 5, message.0)
    }

    pub(crate) fn for_start(seed: u64, node: NodeId) -> Self {
        Self::stream(seed, 6, node.0.into())
    }

    pub(crate) fn for_crash(seed: u64, node: NodeId) -> Self {
        Self::stream(seed, 7, node.0.into())
    }

    /// Returns the random source for a timeout that a node of a timed run sets at this step.
    pub(crate) fn for_timeout(seed: u64, node: NodeId, step: u32) -> Self {
        /// The purposes from here on are one for each node.
        const FIRST_PURPOSE: u8 = 128;
        Self::stream(seed, FIRST_PURPOSE + node.0, step)
    }

    pub fn within(&mut self, range: std::ops::RangeInclusive<usize>) -> usize {
        range.start() + self.below(range.end() + 1 - range.start()).expect("the range is not empty")
    }

    fn new(seed: u64, step: u32) -> Self {
        Self::stream(seed, 0, step)
    }

    /// Returns the random source for a message's delay, which is the same at every step.
    fn of(seed: u64, message: MsgId) -> Self {
        Self::stream(seed, 1, message.0)
    }

    fn stream(seed: u64, purpose: u8, number: u32) -> Self {
        let mut key = [0; 32];
        key[..8].copy_from_slice(&seed.to_le_bytes());
        key[8] = purpose;
        let mut generator = ChaCha8Rng::from_seed(key);
        generator.set_stream(number.into());
        SeededRng(generator)
    }

    /// Returns a number from 0 to `max`, inclusive.
    pub fn up_to(&mut self, max: u32) -> u32 {
        let scaled = (u64::from(self.0.next_u32()) * (u64::from(max) + 1)) >> 32;
        u32::try_from(scaled).expect("the result is at most `max`")
    }

    /// Returns a number below `bound`, or `None` if `bound` is 0.
    fn below(&mut self, bound: usize) -> Option<usize> {
        if bound == 0 {
            return None;
        }
        let scaled = (u64::from(self.0.next_u32()) * bound as u64) >> 32;
        Some(usize::try_from(scaled).expect("the result is below `bound`"))
    }

    pub fn occurs(&mut self, per_thousand: u32) -> bool {
        per_thousand > 0 && self.below(1000).is_some_and(|roll| roll < per_thousand as usize)
    }

    /// Puts the items in a random order.
    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.within(0..=last));
        }
    }

    pub fn pick<'a, T>(&mut self, choices: &'a [T]) -> Option<&'a T> {
        self.below(choices.len()).map(|index| &choices[index])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::synod;
    use protocol::{Ballot, Message};

    /// Returns the delays of 20,000 messages, in ascending order.
    fn delays(latency: Latency, latency_min: u32, latency_max: u32) -> Vec<u32> {
        let schedule = RandomSchedule { latency, latency_min, latency_max, ..RandomSchedule::calm(2026) };
        let time = |id| {
            let message = Message::Synod(synod::Message::Prepare(Ballot { round: 1, proposer: NodeId(0) }));
            let from = NodeId(0);
            let to = NodeId(1);
            let sent_at = 50;
            let packet = Packet { id: MsgId(id), from, to, message, sent_at, copy_of: None, is_held: false };
            schedule.arrival(&packet) - sent_at
        };
        let mut delays: Vec<u32> = (0..20_000).map(time).collect();
        delays.sort_unstable();
        delays
    }

    #[test]
    fn fixed_latency_always_uses_maximum() {
        let delays = delays(Latency::Fixed, 4, 67);
        assert_eq!((delays[0], delays[19_999]), (67, 67));
    }

    #[test]
    fn uniform_latency_is_evenly_spread() {
        let delays = delays(Latency::Uniform, 4, 67);
        assert_eq!((delays[0], delays[19_999]), (4, 67));
        for quarter in 1..4_u32 {
            let found = delays[20_000 * quarter as usize / 4];
            assert!(found.abs_diff(4 + 16 * quarter) <= 1, "{quarter}/4: {found}");
        }
    }

    #[test]
    fn heavy_tail_halves_when_delay_doubles() {
        let delays = delays(Latency::HeavyTailed, 4, 1004);
        assert_eq!((delays[0], delays[19_999]), (4, 1004), "delays are capped at the maximum");
        let beyond = |time: u32| delays.iter().filter(|&&found| found >= 4 + time).count();
        for doublings in 1..8 {
            let once = beyond(1 << doublings);
            let twice = beyond(2 << doublings);
            assert!((40..=60).contains(&(twice * 100 / once)), "from {}: {twice} of {once}", 1 << doublings);
        }
        assert!(beyond(2) < 8_000, "most delays are short");
    }

    #[test]
    fn maximum_below_minimum_does_not_panic() {
        for latency in Latency::ALL {
            assert_eq!(delays(latency, 9, 5).len(), 20_000);
        }
    }
}
