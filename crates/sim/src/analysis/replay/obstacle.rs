//! Checks that a replay has played each of its changes, and says why not.

use super::{Arrival, Change, Order, Replay};
use crate::{History, MsgId};
use protocol::NodeId;

/// Why a replay cannot play a change. Nodes and positions are those of the original run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    NeverSent,
    /// A cut link takes the message.
    CutOff,
    /// The node that should receive a message, or fail, is down.
    Down(NodeId),
    /// The message is not sent until after the step that it should overtake.
    SentTooLate,
    /// The step that the message waits for does not happen without it.
    NeverHappens(usize),
}

impl Replay {
    /// Returns why a change was not played. Call this once the continuation is complete.
    pub fn obstacle(&self, run: &History, change: &Change) -> Option<Obstacle> {
        if let Some((node, _)) = change.victim() {
            return self.fault_position(change).is_none().then_some(Obstacle::Down(node));
        }
        let obstacles: Vec<Option<Obstacle>> =
            self.arrivals_of(change).map(|arrival| self.obstacle_to(run, arrival)).collect();
        // A round may lose some of its messages to other changes, but none may arrive in the wrong order.
        let is_about_order =
            |obstacle: &Obstacle| matches!(obstacle, Obstacle::SentTooLate | Obstacle::NeverHappens(_));
        let of_all = obstacles.first().copied().flatten().filter(|_| obstacles.iter().all(Option::is_some));
        obstacles.iter().copied().flatten().find(is_about_order).or(of_all)
    }

    /// The arrivals that a change asks for.
    pub fn arrivals_of<'a>(&'a self, change: &'a Change) -> impl Iterator<Item = &'a Arrival> {
        self.arrivals.iter().filter(move |arrival| *arrival.change == *change)
    }

    pub fn obstacle_to(&self, run: &History, arrival: &Arrival) -> Option<Obstacle> {
        let receiver = run.journey(arrival.original)?.0.to;
        let Some(position) = arrival.position else {
            let end = &self.history.at(self.history.line().len() - 1).world;
            let is_in_flight = |id| end.packet(id).is_some();
            let has_no_receiver = |id| end.packet(id).is_some_and(|packet| end.is_down(packet.to));
            return Some(match (arrival.message, arrival.awaited.first()) {
                (Some(id), _) if has_no_receiver(id) => Obstacle::Down(receiver),
                (Some(id), Some(&step)) if is_in_flight(id) => Obstacle::NeverHappens(step),
                (None, _) if !self.is_lost_at_cut(run, arrival.original) => Obstacle::NeverSent,
                _ => Obstacle::CutOff,
            });
        };
        let is_overtaken = arrival.named_step_at.is_some_and(|named| named < position);
        if matches!(arrival.order, Order::Before(_)) && is_overtaken {
            return Some(Obstacle::SentTooLate);
        }
        // The user may well ask for a message to arrive after its receiver's crash in the original.
        let is_missed = self.history.at(position).step.as_ref()?.place().is_none();
        (is_missed && !run.at(arrival.after).world.is_down(receiver)).then_some(Obstacle::Down(receiver))
    }

    /// Whether the replay sends such a message across a cut link.
    fn is_lost_at_cut(&self, run: &History, original: MsgId) -> bool {
        let Some((packet, _)) = run.journey(original) else { return false };
        let route = |history: &History, from, to| {
            let setup = history.world().setup();
            [setup.name(from).to_owned(), setup.name(to).to_owned()]
        };
        let steps =
            (1..self.history.line().len()).filter_map(|position| self.history.at(position).step.as_deref());
        steps.flat_map(|step| &step.lost).any(|lost| {
            lost.message.kind() == packet.message.kind()
                && route(&self.history, lost.from, lost.to) == route(run, packet.from, packet.to)
        })
    }
}
