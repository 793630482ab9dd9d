//! Replays a run under changes: faults, another cluster size or other rules.
//!
//! [`transpose`](super::transpose::transpose) repeats exactly the same events. A replay keeps the user's choices, and lets
//! the cluster react. Without time, those choices include the order of the deliveries: a node takes a step late if it
//! cannot take it in its turn, and new nodes get what everyone got. With time, the clock runs again (`clock.rs`).

mod arrivals;
mod broadcasts;
mod change;
mod clock;
mod conditions;
mod counterparts;
mod draw_source;
mod new_phases;
mod obstacle;
mod order;
mod replayer;
mod retiming;

pub use arrivals::Arrival;
pub use broadcasts::NewNodes;
pub use change::SIZE;
pub use change::{Change, Changes};
pub use counterparts::purpose;
pub use obstacle::Obstacle;
pub use order::Order;
pub use replayer::Replayer;
pub use retiming::Retiming;

use crate::{History, MsgId, NotEnabled, Packet};
use protocol::{Map, NodeId, Set, Setup};
use std::rc::Rc;

/// What became of a step of the original run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Taken,
    /// The step became possible only after later ones.
    Delayed,
    /// The step concerns this node, which the replay's cluster lacks.
    NodeAbsent(NodeId),
    /// The step concerns a message that the replay does not have in flight.
    NeverSent,
    Refused(NotEnabled),
    /// The step is a request from a client that still waits for its last answer.
    ClientBusy,
    /// The clock took the step, and does not take it at that time in the replay.
    NotDue,
    /// A change delivers the step's message at another point.
    Moved,
    /// A change leaves the step out.
    Omitted,
}

impl Fate {
    pub fn is_skipped(self) -> bool {
        !matches!(self, Fate::Taken | Fate::Delayed | Fate::NotDue | Fate::Moved)
    }
}

#[derive(Clone, Copy, Debug)]
pub struct ReplayedStep {
    /// The step's position in the original run.
    pub original: usize,
    /// The replay's position once the step has had its turn.
    pub position: usize,
    pub fate: Fate,
}

#[derive(Clone, Debug)]
pub struct Replay {
    /// The cursor is after the replayed steps. A continuation follows on the line.
    pub history: History,
    pub steps: Vec<ReplayedStep>,
    pub arrivals: Vec<Arrival>,
    /// Each fault that was played, with the replay's position before it.
    faults: Vec<(Change, usize)>,
    /// The original of each message that has one.
    pub originals: Map<MsgId, MsgId>,
}

impl Replay {
    /// Replays a run up to its cursor on another cluster.
    pub fn on(run: &History, setup: Setup) -> Replay {
        Replayer::on(run, setup).finish()
    }

    /// A copy that the original run never sent is not lost in the replay either.
    fn mark_unsent(&mut self, run: &History) {
        let unsent: Set<MsgId> =
            run.unsent().filter_map(|position| run.at(position).event()?.message()).collect();
        let is_unsent =
            |packet: &Rc<Packet>| self.originals.get(&packet.id).is_some_and(|id| unsent.contains(id));
        let steps = self.history.steps().filter(|(_, step)| step.consumed.as_ref().is_some_and(is_unsent));
        let positions: Vec<usize> = steps.map(|(position, _)| position).collect();
        for position in positions {
            self.history.mark_unsent(self.history.line()[position]);
        }
    }

    /// The first position after another one at which the replay repeats an original step with another effect.
    pub fn first_changed_step(&self, run: &History, after: usize) -> Option<usize> {
        let mut taken = self.steps.iter().filter(|step| step.fate == Fate::Taken && step.position > after);
        let changed =
            taken.find(|step| behaviour(run, step.original) != behaviour(&self.history, step.position));
        changed.map(|step| step.position)
    }

    /// The replay's position before a fault, if that was played.
    pub fn fault_position(&self, change: &Change) -> Option<usize> {
        self.faults.iter().find(|(fault, _)| fault == change).map(|&(_, position)| position)
    }

    /// The first position at which the replay has parted from the original, and has had all its faults.
    pub fn position_after_changes(&self, run: &History) -> usize {
        let mut wipes = self.history.steps().filter(|(_, step)| step.event.wiped_node().is_some());
        let last_wipe = wipes.next_back().map(|(position, _)| position);
        let faults = self.faults.iter().map(|&(_, position)| position + 1);
        let parting = self.first_difference(run).map(|step| step.position);
        faults.chain(last_wipe).chain(parting).max().unwrap_or(0)
    }

    /// The replay's message that plays the part of an original one.
    pub fn counterpart(&self, original: MsgId) -> Option<MsgId> {
        self.originals.iter().find(|(_, other)| **other == original).map(|(&id, _)| id)
    }

    /// Returns the first step that goes differently.
    pub fn first_difference(&self, run: &History) -> Option<ReplayedStep> {
        let differs = |step: &ReplayedStep| {
            step.fate != Fate::Taken
                || behaviour(run, step.original) != behaviour(&self.history, step.position)
        };
        let first = self.steps.iter().copied().find(differs)?;
        // A moved arrival is compared with itself, wherever it now is.
        let moved = self.arrivals.iter().filter(|arrival| !arrival.is_copy).find_map(|arrival| {
            let step = ReplayedStep {
                original: run.journey(arrival.original)?.1?,
                position: arrival.position?,
                fate: Fate::Taken,
            };
            (step.original == first.original || step.position <= first.position).then_some(step)
        });
        moved.or(Some(first))
    }

    /// Restates a change to `later`, which carries on from this replay, as a change to the original run. A crash after the
    /// replayed steps moves to their end. Returns `None` if the original lacks the node or the messages.
    pub fn restated(&self, change: &Change, later: &History, run: &History) -> Option<Change> {
        let node = |node| run.world().setup().node_named(later.world().setup().name(node));
        let position = |after| self.steps.partition_point(|step| step.position <= after);
        let message = |id: &MsgId| self.originals.get(id).copied();
        Some(match change {
            Change::Crash(id, after) => Change::Crash(node(*id)?, position(*after)),
            Change::Reboot(id, after) => Change::Reboot(node(*id)?, position(*after)),
            Change::Wipe(id, after) => Change::Wipe(node(*id)?, position(*after)),
            Change::Lose(lost) => {
                let originals: Vec<_> = lost.iter().filter_map(message).collect();
                (!originals.is_empty()).then_some(Change::Lose(originals))?
            }
            Change::Isolate(id, after) => Change::Isolate(node(*id)?, position(*after)),
            Change::Move(id, after) => Change::Move(message(id)?, position(*after)),
            Change::MoveRound(ids, after) => {
                Change::MoveRound(ids.iter().map(message).collect::<Option<_>>()?, position(*after))
            }
            Change::Duplicate(id, after) => Change::Duplicate(message(id)?, position(*after)),
            Change::Omit(at) => Change::Omit(
                self.steps.iter().find(|step| step.position == *at && step.fate == Fate::Taken)?.original,
            ),
            Change::Settings(_) | Change::SameBallot | Change::Timing(_) => change.clone(),
        })
    }

    pub fn skipped(&self) -> impl Iterator<Item = &ReplayedStep> {
        self.steps.iter().filter(|step| step.fate.is_skipped())
    }
}

/// What a step did, without the counts and ballot numbers that any other cluster size changes.
fn behaviour(history: &History, position: usize) -> Option<impl PartialEq> {
    let step = history.at(position).step.as_deref()?;
    let rules: Vec<&str> = step.rules.iter().map(|(_, rule)| rule.key()).collect();
    let content = |packet: &Rc<Packet>| {
        let message = &packet.message;
        let value = message.proposal().map(|proposal| &proposal.value).or(message.request());
        (message.kind(), value.cloned(), message.slot(), message.reported_slots().count())
    };
    let sent: Set<_> = step.sent.iter().chain(&step.lost).map(content).collect();
    Some((step.notice, step.chosen > 0, rules, sent))
}
