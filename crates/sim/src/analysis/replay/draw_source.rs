//! Lends a timed replay the random draws of the original run, so that only the change makes a difference. Simulation
//! texts call this *common random numbers*.
//!
//! A message takes the delay of the one that went the same way at the same time, or else of one nearby with the same
//! content. A timer takes the duration of the one that its node set at the same time.

use super::counterparts::{Counterparts, has_same_purpose};
use crate::{BorrowedDraws, Draw, History, MsgId, Packet, Time, Timetable, Timing, World};
use protocol::{MessageKind, NodeId, Set, Timer};
use std::collections::BTreeMap;
use std::rc::Rc;

/// How many earlier and later messages of its channel count as near a message.
const NEARBY: usize = 4;

/// A sender, a receiver and a kind of message. Answers have no kind, because a rejection may stand for a promise.
type Channel = (NodeId, NodeId, Option<MessageKind>);

/// What the original run drew while its clock was on.
struct Original<'a> {
    timetable: &'a Timetable,
    timings: Set<&'a Timing>,
    /// The messages of each channel, each with the time of its sending.
    messages: BTreeMap<Channel, Vec<(Time, &'a Packet)>>,
    /// The draw of the timer that was started at each time. Of several starts at one time, only the last counts.
    timers: BTreeMap<(NodeId, Timer, Time), Draw>,
}

#[derive(Clone)]
pub(super) struct DrawSource<'a> {
    original: Rc<Original<'a>>,
    /// The original messages that the replay has sent at their very time.
    repeated: Set<MsgId>,
    /// The replay's position after the step that turns time on.
    pub start: usize,
    pub draws: BorrowedDraws,
}

fn channel(from: NodeId, to: NodeId, packet: &Packet) -> Channel {
    (from, to, Some(packet.message.kind()).filter(|kind| !kind.is_answer()))
}

/// The messages that the last step has entered into the timetable. The step that turns time on enters all.
fn new_messages(world: &World, is_start: bool) -> impl Iterator<Item = &Rc<Packet>> {
    world.in_flight().iter().filter(move |packet| is_start || packet.sent_at == world.steps())
}

impl<'a> DrawSource<'a> {
    /// Reads the original's line from the position at which time is turned on. Returns `None` if it is not.
    pub fn new(run: &'a History, position: usize, start: usize) -> Option<Self> {
        let timetable = run.at(position).world.timetable()?;
        let mut original = Original {
            timetable,
            timings: Set::default(),
            messages: BTreeMap::new(),
            timers: BTreeMap::new(),
        };
        for at in position..run.line().len() {
            let world = &run.at(at).world;
            let Some(timetable) = world.timetable() else { break };
            original.timings.insert(&timetable.timing);
            for packet in new_messages(world, at == position) {
                let sent = original.messages.entry(channel(packet.from, packet.to, packet)).or_default();
                sent.push((timetable.now, packet));
            }
            for deadline in timetable.deadlines.iter().filter(|deadline| deadline.started == timetable.now) {
                let key = (deadline.pending.node, deadline.pending.timer, deadline.started);
                original.timers.insert(key, deadline.draw());
            }
        }
        Some(DrawSource {
            original: Rc::new(original),
            repeated: Set::default(),
            start,
            draws: BorrowedDraws::default(),
        })
    }

    /// Finds the counterparts of what the replay's last step has sent and set, and gives it their draws.
    pub fn take_draws(&mut self, world: &mut World, counterparts: &mut Counterparts) {
        let Some(timetable) = world.timetable() else { return };
        let is_start = world.steps() as usize == self.start;
        let count = self.draws.0.len();
        for node in world.setup().nodes().filter(|_| is_start) {
            let original = counterparts.original_node(node).unwrap_or(node);
            self.borrow(Draw::Start(node), Draw::Start(original));
            self.borrow(Draw::Crash(node), Draw::Crash(original));
        }
        for packet in new_messages(world, is_start) {
            if let Some(original) = self.find_message(packet, timetable.now, counterparts) {
                counterparts.record(original, packet);
                self.borrow(Draw::Message(packet.id), Draw::Message(original.id));
            }
        }
        for deadline in &timetable.deadlines {
            let pending = deadline.pending;
            let is_new = is_start || pending.set_at == world.steps();
            if let Some(node) = counterparts.original_node(pending.node).filter(|_| is_new)
                && pending.timer != Timer::Heartbeat
                && let Some(&original) = self.original.timers.get(&(node, pending.timer, timetable.now))
            {
                self.borrow(deadline.draw(), original);
            }
        }
        if self.draws.0.len() > count {
            world.borrow_draws(&self.draws);
        }
    }

    fn borrow(&mut self, draw: Draw, original: Draw) {
        // The original may itself be a replay.
        let source = self.original.timetable.source(original);
        if source != draw && self.original.timings.iter().any(|timing| timing.is_random(draw)) {
            self.draws.0.insert(draw, source);
        }
    }

    fn find_message(
        &mut self,
        packet: &Packet,
        now: Time,
        counterparts: &Counterparts,
    ) -> Option<&'a Packet> {
        let from = counterparts.original_node(packet.from)?;
        let to = counterparts.original_node(packet.to)?;
        let sent = self.original.messages.get(&channel(from, to, packet))?;
        let first = sent.partition_point(|(time, _)| *time < now);
        let is_alike = |other: &Packet| {
            has_same_purpose(other, packet) && other.message.request() == packet.message.request()
        };
        let simultaneous = sent[first..].iter().take_while(|(time, _)| *time == now).map(|(_, other)| *other);
        let unused = simultaneous.filter(|other| !self.repeated.contains(&other.id));
        if let Some(original) = unused.min_by_key(|other| !is_alike(other)) {
            self.repeated.insert(original.id);
            return Some(original);
        }
        let nearby = sent[first.saturating_sub(NEARBY)..].iter().take(2 * NEARBY).filter(|(_, other)| {
            is_alike(other)
                && other.message.ballot() == packet.message.ballot()
                && !counterparts.is_paired(other.id)
        });
        nearby.min_by_key(|(time, _)| time.0.abs_diff(now.0)).map(|(_, other)| *other)
    }
}
