//! Sorts a run's steps into columns, one for each round.
//!
//! An arrival joins its round's column unless its node has since done something further right. The round then goes on in a
//! *sequel*, a later column that takes its remaining arrivals too. So each lane keeps its order, every arrow points
//! forwards, and no step moves an earlier one.

use super::activities::{Activity, Turn};
use super::{Ghost, Story};
use crate::Stretch;
use crate::causes::Causes;
use crate::stage::emphasis::is_reply;
use protocol::{Map, MessageKind, NodeId, NodeSet, Role, Timer};
use sim::{Event, MsgId, Packet, Step};
use std::collections::BTreeSet;

/// The parts of a column, from left to right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Leg {
    Send,
    Arrive,
    Return,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Place {
    pub column: usize,
    pub leg: Leg,
}

/// An event on a lane.
pub(super) struct Stop {
    pub node: NodeId,
    pub place: Place,
    pub step: usize,
    pub activity: Option<Activity>,
    /// The message that arrives here, if the same step goes on to start a round.
    trigger: Option<MsgId>,
    /// What became of the reply that it sent, if that has arrived.
    pub reply: Option<Reception>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reception {
    Ignored,
    Counted,
}

impl Stop {
    /// Whether it shows a step of this run, and not a remark on one.
    pub fn is_step(&self) -> bool {
        !matches!(self.activity, Some(Activity::Ghost | Activity::Note(_)))
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Delivery {
    InFlight,
    /// It was dropped, or met a cut link, in this step.
    Lost {
        step: usize,
    },
    Arrived {
        stop: usize,
    },
    /// It reached a node that was down.
    Missed {
        stop: usize,
    },
}

#[derive(Clone, Copy)]
pub(super) struct Arrow<'a> {
    pub packet: &'a Packet,
    /// The stop that sent it, unless that was before the first step.
    pub origin: Option<usize>,
    /// The leg in which it arrives.
    pub leg: Leg,
    pub delivery: Delivery,
}

#[derive(Clone, Copy)]
pub(super) enum Topic<'a> {
    /// A broadcast, given by its first message, and the replies.
    Round(&'a Packet),
    /// Late arrivals from one round, given by the first of them.
    Late(Arrow<'a>),
    /// Crashes, and other steps that send nothing.
    Local,
    /// Links are cut or healed.
    Network,
    /// The steps up to the column's own are left out.
    Skipped,
}

pub(super) struct Column<'a> {
    pub topic: Topic<'a>,
    /// The step that opened it.
    pub step: usize,
    /// Whether something newer reached the lane before its first arrival did. Only then is that arrival called late.
    pub is_overtaken: bool,
    /// The later columns in which its messages arrive.
    sequels: Vec<usize>,
    pub stops: Vec<usize>,
    /// The messages that start in it.
    pub sent: Vec<MsgId>,
}

#[derive(Default)]
pub(super) struct Plot<'a> {
    pub columns: Vec<Column<'a>>,
    pub stops: Vec<Stop>,
    pub arrows: Map<MsgId, Arrow<'a>>,
    /// The number of steps before the first one.
    pub start: usize,
    /// The last place on each lane.
    lane_ends: Map<NodeId, Place>,
    /// For each lane, the step in which the newest thing on it began: the sending of a message, or an activity of its own.
    newest: Map<NodeId, usize>,
    /// A change to the network concerns all lanes, so nothing later may be drawn before it.
    first_open_column: usize,
    clients: NodeSet,
    /// The column of the latest request. A later reply comes after it, or two operations would seem not to overlap.
    latest_request: usize,
}

impl<'a> Plot<'a> {
    /// Plots some stretches of a run, which must be in order.
    pub fn new(story: &Story<'a>, stretches: &[Stretch]) -> Self {
        let start = stretches.first().map_or(0, |first| first.from.saturating_sub(1));
        let clients = story.history.world().setup().with_role(Role::Client).collect();
        let mut plot = Plot { start, clients, ..Plot::default() };
        for (index, steps) in stretches.iter().enumerate() {
            if index > 0 {
                plot.first_open_column = plot.open(Topic::Skipped, steps.from - 1);
            }
            if steps.from == 0 {
                plot.broadcast(0, story.at(0).world.in_flight().iter().map(AsRef::as_ref).collect());
            }
            for position in steps.from.max(1)..=steps.to {
                plot.take(story, position);
                for ghost in story.ghosts.iter().filter(|ghost| ghost.after == position) {
                    plot.haunt(*ghost);
                }
                for note in story.notes.iter().filter(|note| note.after == position) {
                    plot.act_locally(position, note.node, Activity::Note(note.text));
                }
            }
        }
        // The other messages have ended in a step that is left out.
        let world = story.at(stretches.last().map_or(0, |last| last.to)).world;
        let is_known = |arrow: &Arrow<'_>| {
            arrow.delivery != Delivery::InFlight || world.packet(arrow.packet.id).is_some()
        };
        plot.arrows = plot
            .arrows
            .values()
            .filter(|arrow| is_known(arrow))
            .map(|&arrow| (arrow.packet.id, arrow))
            .collect();
        plot
    }

    /// Whether a message gets a column of its own, as a request does and a reply does not.
    pub fn starts_round(packet: &Packet) -> bool {
        leg_of(packet) == Leg::Arrive
    }

    pub fn latest_round(&self) -> Option<usize> {
        self.columns.iter().rposition(|column| matches!(column.topic, Topic::Round(_)))
    }

    pub fn is_heartbeat(&self, column: usize) -> bool {
        self.columns.get(column).is_some_and(|column| match column.topic {
            Topic::Round(packet) | Topic::Late(Arrow { packet, .. }) => packet.message.is_heartbeat(),
            _ => false,
        })
    }

    /// Whether a stop is among some causes. Of the rounds that one step starts, only those about their slots are.
    pub fn is_cause(&self, stop: &Stop, causes: &Causes) -> bool {
        let column = &self.columns[stop.place.column];
        let is_about_them = match column.topic {
            Topic::Round(first) if column.step == stop.step => {
                let is_other_slot = |slot| !causes.slots.is_empty() && !causes.slots.contains(&slot);
                !first.message.slot().is_some_and(is_other_slot)
                    || column.sent.iter().any(|id| causes.messages.contains(id))
            }
            _ => true,
        };
        // A step that only sends a cause does not need the round that led up to it.
        let is_prelude = stop.trigger.is_some_and(|trigger| !causes.messages.contains(&trigger));
        causes.steps.contains(&stop.step) && is_about_them && !is_prelude && stop.is_step()
    }

    /// The columns that show some causes.
    pub fn columns_of(&self, causes: &Causes) -> BTreeSet<usize> {
        let stops =
            self.stops.iter().filter(|stop| self.is_cause(stop, causes)).map(|stop| stop.place.column);
        let homes = causes.messages.iter().filter_map(|id| self.home_column(self.arrows.get(id)?));
        let is_change = |&index: &usize| {
            matches!(self.columns[index].topic, Topic::Network)
                && causes.steps.contains(&self.columns[index].step)
        };
        stops.chain(homes).chain((0..self.columns.len()).filter(is_change)).collect()
    }

    pub fn sent_in(&self, column: usize) -> impl Iterator<Item = &Arrow<'a>> {
        self.columns[column].sent.iter().filter_map(|id| self.arrows.get(id))
    }

    pub fn stops_in(&self, column: usize) -> impl Iterator<Item = &Stop> {
        self.columns[column].stops.iter().map(|&stop| &self.stops[stop])
    }

    pub fn home_column(&self, arrow: &Arrow<'_>) -> Option<usize> {
        arrow.origin.map(|stop| self.stops[stop].place.column)
    }

    /// The messages that start in a round's column or in its sequels, which include all the replies.
    pub fn sent_in_round(&self, column: usize) -> impl Iterator<Item = &Arrow<'a>> {
        let columns = [column].into_iter().chain(self.columns[column].sequels.iter().copied());
        columns.flat_map(|column| self.sent_in(column))
    }

    /// Returns a message's place in its own column, if it would still arrive there.
    pub fn timely_place(&self, arrow: &Arrow<'_>) -> Option<Place> {
        let place = Place { column: self.home_column(arrow)?, leg: arrow.leg };
        let has_moved_on = || self.sequel_place(arrow).is_some() || self.will_move_on(place);
        let is_open = arrow.packet.copy_of.is_none() && self.admits(arrow.packet.to, place);
        (is_open && !(arrow.leg == Leg::Arrive && has_moved_on())).then_some(place)
    }

    /// Whether no request of a round has arrived, and one needs a sequel. The others then join it there.
    fn will_move_on(&self, home: Place) -> bool {
        let requests =
            || self.sent_in(home.column).filter(|it| it.leg == Leg::Arrive && it.packet.copy_of.is_none());
        let needs_sequel =
            |arrow: &Arrow<'_>| arrow.delivery == Delivery::InFlight && !self.admits(arrow.packet.to, home);
        requests().any(needs_sequel)
            && !requests().any(|arrow| matches!(arrow.delivery, Delivery::Arrived { .. }))
    }

    /// Returns a message's place in the latest sequel for such messages, if it can still arrive there.
    fn sequel_place(&self, arrow: &Arrow<'_>) -> Option<Place> {
        let key = |arrow: &Arrow<'_>| {
            let Packet { message, copy_of, .. } = arrow.packet;
            (self.home_column(arrow), message.kind(), message.ballot(), message.index(), copy_of.is_some())
        };
        let is_alike = |&column: &usize| matches!(self.columns[column].topic, Topic::Late(other) if key(&other) == key(arrow));
        let column = match self.home_column(arrow) {
            Some(home) => self.columns[home].sequels.iter().copied().rfind(is_alike),
            None => self.columns.len().checked_sub(1).filter(is_alike),
        };
        Some(Place { column: column?, leg: arrow.leg }).filter(|&place| self.admits(arrow.packet.to, place))
    }

    fn admits(&self, node: NodeId, place: Place) -> bool {
        let keeps_real_order = !self.clients.contains(node) || place.column >= self.latest_request;
        place.column >= self.first_open_column && keeps_real_order && self.is_next_on_lane(node, place)
    }

    fn is_next_on_lane(&self, node: NodeId, place: Place) -> bool {
        // The replies of a round converge in one point.
        let follows = |&end: &Place| end < place || end == place && place.leg == Leg::Return;
        self.lane_ends.get(&node).is_none_or(follows)
    }

    fn take(&mut self, story: &Story<'a>, position: usize) {
        let view = story.at(position);
        let Some(step) = view.step else { return };
        // The heading of *What if…* places its crash among the steps of all lanes.
        if matches!(step.event, Event::Crash(_)) && story.changes.contains(&position) {
            self.first_open_column = self.columns.len();
        }
        self.note_reception(story, position);
        match (&step.event, step.consumed.as_deref()) {
            (_, Some(packet)) if step.is_unsent() => _ = self.arrows.remove(&packet.id),
            (_, Some(packet)) if is_surplus_reply(story, position, packet) => {
                _ = self.arrows.remove(&packet.id);
            }
            _ if let Some(turn) = Turn::at(story, position) => self.take_turn(position, &turn),
            (Event::Drop(_), Some(packet)) => {
                self.arrow_of(packet).delivery = Delivery::Lost { step: position }
            }
            (Event::Deliver(_), Some(packet)) if self.has_crashed_under(packet) => {
                self.arrow_of(packet).delivery = Delivery::Lost { step: position };
            }
            (Event::Deliver(_), Some(packet)) => {
                let arrival = self.arrive(position, packet, None);
                self.arrow_of(packet).delivery = Delivery::Missed { stop: arrival };
            }
            (Event::Duplicate(original), _) => self.duplicate(*original, step),
            _ if view.before.is_some_and(|before| before.cuts() != view.world.cuts()) => {
                // Links that are cut one after another are one change.
                let is_cut = matches!(step.event, Event::Cut(_));
                self.columns.pop_if(|last| {
                    is_cut && matches!(last.topic, Topic::Network) && last.step + 1 == position
                });
                self.first_open_column = self.open(Topic::Network, position);
            }
            _ => {}
        }
        for packet in &step.lost {
            self.arrow_of(packet).delivery = Delivery::Lost { step: position };
        }
    }

    /// Records at its origin what a step makes of a reply. A reply is counted if any of its copies is.
    fn note_reception(&mut self, story: &Story<'a>, position: usize) {
        let Some(turn) = Turn::at(story, position) else { return };
        let Some(packet) = turn.step.consumed.as_deref() else { return };
        let origin = self.arrows.get(&packet.id).and_then(|arrow| arrow.origin);
        // A learner also gets the vote, but the count is that of the node that asked.
        let is_for_asker = |&stop: &usize| {
            let request =
                story.history.at(self.stops[stop].step).step.as_ref().and_then(|step| step.consumed.as_ref());
            leg_of(packet) == Leg::Return && request.is_some_and(|request| request.from == packet.to)
        };
        if let Some(stop) = origin.filter(is_for_asker) {
            let reception = if turn.counts_reply() { Reception::Counted } else { Reception::Ignored };
            self.stops[stop].reply = self.stops[stop].reply.max(Some(reception));
        }
    }

    /// Whether a message's receiver crashed within the message's own column.
    fn has_crashed_under(&self, packet: &Packet) -> bool {
        let home = self.arrows.get(&packet.id).and_then(|arrow| self.home_column(arrow));
        home.is_some_and(|home| {
            self.stops_in(home).any(|stop| stop.node == packet.to && stop.activity == Some(Activity::Crashed))
        })
    }

    fn take_turn(&mut self, position: usize, turn: &Turn<'a>) {
        let mut sent: Vec<&Packet> =
            turn.step.sent.iter().chain(&turn.step.lost).map(AsRef::as_ref).collect();
        let own_answers: Vec<Activity> = sent.iter().filter_map(|packet| turn.own_answer(packet)).collect();
        let activity = turn.activities().into_iter().find(|activity| !own_answers.contains(activity));
        if let Some(packet) = turn.step.consumed.as_deref() {
            let stop = self.arrive(position, packet, activity);
            self.arrow_of(packet).delivery = Delivery::Arrived { stop };
            if self.stops[stop].place.leg == Leg::Arrive {
                sent.extract_if(.., |packet| leg_of(packet) == Leg::Return)
                    .for_each(|reply| self.send(stop, reply));
            }
            if !sent.is_empty() {
                self.stops[stop].trigger = Some(packet.id);
            }
        } else {
            let is_timeout = matches!(turn.step.event, Event::Fire(_, timer) if timer != Timer::Heartbeat);
            for activity in is_timeout.then_some(Activity::TimedOut).into_iter().chain(activity) {
                self.act_locally(position, turn.node, activity);
            }
        }
        for packets in rounds(sent) {
            let column = self.start_round(position, &packets);
            if let Some(activity) = turn.own_answer(packets[0]) {
                self.stop(turn.node, Place { column, leg: Leg::Arrive }, position, Some(activity));
            }
        }
    }

    fn broadcast(&mut self, position: usize, packets: Vec<&'a Packet>) {
        for round in rounds(packets) {
            self.start_round(position, &round);
        }
    }

    /// Returns the round's column. Servers that send the same reply one after another share one.
    fn start_round(&mut self, position: usize, packets: &[&'a Packet]) -> usize {
        let first = packets[0];
        let is_same_reply = |topic| matches!(topic, Topic::Round(other) if other.message == first.message && leg_of(first) == Leg::Return);
        let place = self.last_place(first.from, Leg::Send, is_same_reply);
        let place = place
            .unwrap_or_else(|| Place { column: self.open(Topic::Round(first), position), leg: Leg::Send });
        if self.clients.contains(first.from) {
            self.latest_request = place.column;
        }
        let stop = self.stop(first.from, place, position, None);
        for packet in packets {
            self.send(stop, packet);
        }
        place.column
    }

    fn act_locally(&mut self, position: usize, node: NodeId, activity: Activity) {
        // Commands that a node executes in a row share one box.
        if let Activity::Executed { last, count } = &activity
            && let Some(stop) =
                self.stops.last_mut().filter(|stop| stop.node == node && stop.step + 1 == position)
            && let Some(Activity::Executed { count: earlier, .. }) = stop.activity
        {
            stop.activity = Some(Activity::Executed { last: last.clone(), count: earlier + count });
            stop.step = position;
            return;
        }
        // A crash takes the place of the arrival that it forestalls.
        let awaits = |arrow: &Arrow<'_>| {
            arrow.packet.to == node && arrow.leg == Leg::Arrive && arrow.delivery == Delivery::InFlight
        };
        let forestalls = || activity == Activity::Crashed && self.sent_in(self.columns.len() - 1).any(awaits);
        let place = self.last_place(node, Leg::Arrive, |topic| matches!(topic, Topic::Local) || forestalls());
        let place =
            place.unwrap_or_else(|| Place { column: self.open(Topic::Local, position), leg: Leg::Arrive });
        self.stop(node, place, position, Some(activity));
    }

    /// Returns a place in the last column, if that has the right topic and room on the node's lane.
    fn last_place(&self, node: NodeId, leg: Leg, fits: impl Fn(Topic<'a>) -> bool) -> Option<Place> {
        let column = self.columns.len().checked_sub(1)?;
        Some(Place { column, leg })
            .filter(|&place| fits(self.columns[column].topic) && self.admits(node, place))
    }

    fn arrive(&mut self, position: usize, packet: &'a Packet, activity: Option<Activity>) -> usize {
        let arrow = *self.arrow_of(packet);
        let has_room = |place: &Place| {
            let is_box =
                |stop: &Stop| stop.place == *place && stop.node == packet.to && stop.activity.is_some();
            activity.is_none() || !self.stops_in(place.column).any(is_box)
        };
        let place =
            [self.timely_place(&arrow), self.sequel_place(&arrow)].into_iter().flatten().find(has_room);
        let place = place.unwrap_or_else(|| self.open_sequel(arrow, position));
        let newest = self.newest.get(&packet.to).copied().unwrap_or(0).max(packet.sent_at as usize);
        let stop = self.stop(packet.to, place, position, activity);
        self.newest.insert(packet.to, newest);
        stop
    }

    fn open_sequel(&mut self, arrow: Arrow<'a>, position: usize) -> Place {
        let Packet { to, sent_at, .. } = *arrow.packet;
        let home = self.home_column(&arrow);
        let is_overtaken = |home| {
            !self.is_next_on_lane(to, Place { column: home, leg: arrow.leg })
                && self.newest.get(&to).is_some_and(|&newest| newest > sent_at as usize)
        };
        let is_overtaken = home.is_none_or(is_overtaken);
        let column = self.open(Topic::Late(arrow), position);
        self.columns[column].is_overtaken = is_overtaken;
        if let Some(home) = home {
            self.columns[home].sequels.push(column);
        }
        Place { column, leg: arrow.leg }
    }

    fn haunt(&mut self, ghost: Ghost) {
        let Some(arrow) = self.arrows.get(&ghost.message).copied() else { return };
        match self.timely_place(&arrow).filter(|place| place.leg == Leg::Arrive) {
            Some(place) => _ = self.stop(arrow.packet.to, place, ghost.after, Some(Activity::Ghost)),
            None => self.act_locally(ghost.after, arrow.packet.to, Activity::Ghost),
        }
    }

    fn duplicate(&mut self, original: MsgId, step: &'a Step) {
        if let Some((stop, copy)) =
            self.arrows.get(&original).and_then(|arrow| arrow.origin).zip(step.sent.first())
        {
            self.send(stop, copy);
        }
    }

    fn send(&mut self, stop: usize, packet: &'a Packet) {
        self.arrow_of(packet).origin = Some(stop);
        self.columns[self.stops[stop].place.column].sent.push(packet.id);
    }

    fn arrow_of(&mut self, packet: &'a Packet) -> &mut Arrow<'a> {
        self.arrows.get_or_insert(
            packet.id,
            Arrow { packet, origin: None, leg: leg_of(packet), delivery: Delivery::InFlight },
        )
    }

    fn open(&mut self, topic: Topic<'a>, step: usize) -> usize {
        self.columns.push(Column {
            topic,
            step,
            is_overtaken: false,
            sequels: Vec::new(),
            stops: Vec::new(),
            sent: Vec::new(),
        });
        self.columns.len() - 1
    }

    fn stop(&mut self, node: NodeId, place: Place, step: usize, activity: Option<Activity>) -> usize {
        let index = self.stops.len();
        self.stops.push(Stop { node, place, step, activity, trigger: None, reply: None });
        self.columns[place.column].stops.push(index);
        self.lane_ends.insert(node, place);
        self.newest.insert(node, step);
        index
    }
}

/// A construction leaves out the replies that come after a quorum, and change nothing.
fn is_surplus_reply(story: &Story<'_>, position: usize, packet: &Packet) -> bool {
    let is_ignored = || Turn::at(story, position).is_some_and(|turn| turn.reason_for_ignoring().is_some());
    story.plan.is_some() && leg_of(packet) == Leg::Return && is_ignored()
}

fn leg_of(packet: &Packet) -> Leg {
    let kind = packet.message.kind();
    if is_reply(kind) || kind == MessageKind::Learn { Leg::Return } else { Leg::Arrive }
}

/// Splits the messages of one step into broadcasts.
fn rounds(mut packets: Vec<&Packet>) -> Vec<Vec<&Packet>> {
    let key = |packet: &Packet| (packet.from, packet.message.kind(), packet.message.index());
    packets.sort_by_cached_key(|packet| packet.id);
    let mut rounds: Vec<Vec<&Packet>> = Vec::new();
    for packet in packets {
        let fits = |round: &&mut Vec<&Packet>| {
            key(round[0]) == key(packet) && round.iter().all(|other| other.to != packet.to)
        };
        match rounds.iter_mut().find(fits) {
            Some(round) => round.push(packet),
            None => rounds.push(vec![packet]),
        }
    }
    rounds
}
