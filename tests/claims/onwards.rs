//! Plays on from the end of a trace, to judge whether it is blocked and whether a remedy helps.

use super::heading::Runs;
use super::pick;
use super::trace::result;
use crate::common::fault_profile::Rng;
use paxoscope::check::lack;
use paxoscope::protocol::{Act, FieldKey, FieldValue, Link, NodeId, Role, Timer};
use paxoscope::sim::{ClockEvent, Event, Schedule, World};

const SCHEDULES: u64 = 4;
const TIMEOUTS: usize = 60;
const STEPS_PER_TIMEOUT: usize = 500;
const TIMED_STEPS: usize = 3_000;

/// What the user does for an untimed cluster, besides delivering its messages and firing its timers.
#[derive(Clone, Copy, PartialEq)]
pub enum Help {
    None,
    Ballots,
    BallotsAndRequests,
}

fn open_request(world: &World, client: NodeId) -> Option<FieldValue> {
    let field = world.fields(client).into_iter().find(|field| field.key == FieldKey::WaitsFor)?;
    Some(field.value).filter(|value| *value != FieldValue::Value(None) && !world.is_down(client))
}

/// For each client that waited at the start, whether it has got its answer.
fn answers(world: &World, start: &World) -> Vec<bool> {
    let waiting =
        start.setup().with_role(Role::Client).filter(|&client| open_request(start, client).is_some());
    waiting.map(|client| open_request(world, client) != open_request(start, client)).collect()
}

/// Whether a later state has more results, or has brought one to somebody who lacked it.
fn is_ahead(world: &World, start: &World) -> bool {
    let counts = |world: &World| {
        let ledger = world.ledger();
        let has_learned = |&learner: &NodeId| {
            let mut fields = world.fields(learner).into_iter();
            fields.any(|field| field.key == FieldKey::Learned && field.value != FieldValue::Value(None))
        };
        let informed = world.setup().with_role(Role::Learner).filter(has_learned);
        let has_leader = world.setup().key() == "election" && !world.leaders().is_empty();
        [
            result(world).len(),
            world.served() as usize,
            informed.count(),
            ledger.decisions.len(),
            has_leader.into(),
        ]
    };
    counts(world).into_iter().zip(counts(start)).any(|(now, then)| now > then)
        || answers(world, start).contains(&true)
}

fn stable_leader(world: &World) -> Option<NodeId> {
    let quorums = world.setup().quorums()?;
    let reaches_quorum = |&leader: &NodeId| {
        let is_reached =
            |&voter: &NodeId| !world.is_down(voter) && !world.cuts().contains(&Link::new(leader, voter));
        quorums.voters.iter().filter(is_reached).count() >= quorums.accept as usize
    };
    world.leaders().iter().find(reaches_quorum)
}

impl Runs {
    /// Whether the changed run gets anywhere by itself, and answers every client that waits.
    pub fn can_finish(&self, help: Help) -> bool {
        let start = self.changed.end();
        // Only a false alarm deposes a leader that reaches a quorum, and no cluster can count on that.
        let keeps_leader =
            |world: &World| stable_leader(start).is_none_or(|leader| world.leaders().contains(leader));
        let is_done = |world: &World| {
            is_ahead(world, start) && !answers(world, start).contains(&false) && keeps_leader(world)
        };
        let mut world = start.clone();
        if world.time().is_none() {
            return self.reaches(&world, help, stable_leader(start), &is_done);
        }
        for _ in 0..TIMED_STEPS {
            let due = Schedule::InOrder.next(&world).filter(|due| !matches!(due, Event::Request(..)));
            if due.is_none_or(|due| world.apply(&due).is_err()) || !keeps_leader(&world) {
                return false;
            }
            if is_done(&world) {
                return true;
            }
        }
        false
    }

    /// A cluster without work can show only by its quorum, an election or a new request that it is no longer blocked.
    pub fn is_unblocked_by(&self, remedy: &[Event]) -> bool {
        let start = self.changed.end();
        if remedy.iter().all(|event| start.check(event).is_err()) {
            return false;
        }
        let mut world = start.clone();
        for event in [Event::Clock(ClockEvent::Stop)].iter().chain(remedy) {
            world.apply(event).ok();
        }
        if lack(start).is_some() && lack(&world).is_none() && answers(start, start).is_empty() {
            return true;
        }
        let has_new_leader = |world: &World| world.ledger().led.len() > start.ledger().led.len();
        let has_moved = |world: &World| is_ahead(world, start) || has_new_leader(world);
        [Help::Ballots, Help::BallotsAndRequests]
            .into_iter()
            .any(|help| self.reaches(&world, help, None, &has_moved))
    }

    /// Whether one of a few random schedules without faults reaches a goal. Nobody challenges the `leader`.
    fn reaches(
        &self,
        start: &World,
        help: Help,
        leader: Option<NodeId>,
        goal: &dyn Fn(&World) -> bool,
    ) -> bool {
        let is_initiative = |event: &Event| match event {
            _ if self.omitted.contains(event) && !matches!(event, Event::Fire(..)) => false,
            Event::Fire(node, Timer::Detector) | Event::Act(node, Act::Prepare { .. })
                if leader.is_some_and(|leader| leader != *node) =>
            {
                false
            }
            Event::Fire(..) => true,
            Event::Act(_, Act::Prepare { .. } | Act::SendCheck | Act::SendAccept) => help != Help::None,
            Event::Request(..) | Event::Act(_, Act::Ask) => help == Help::BallotsAndRequests,
            _ => false,
        };
        (0..SCHEDULES).any(|seed| {
            let rng = &mut Rng::new(seed);
            let mut world = start.clone();
            (0..TIMEOUTS).any(|_| {
                self.settle(&mut world);
                let is_reached = goal(&world);
                let timeouts = world.timers().iter().map(|pending| Event::Fire(pending.node, pending.timer));
                let acts = world.progress().into_iter().filter(|event| matches!(event, Event::Act(..)));
                let recipients = world.setup().nodes().filter(|&node| world.node(node).takes_requests());
                let requests = recipients.map(|node| world.new_request(node, "new"));
                if let Some(event) = pick(rng, timeouts.chain(acts).chain(requests).filter(is_initiative)) {
                    world.apply(&event).ok();
                }
                is_reached
            })
        })
    }

    /// Delivers the messages that are not held, and lets the nodes go on with what they have begun.
    fn settle(&self, world: &mut World) {
        for _ in 0..STEPS_PER_TIMEOUT {
            let delivery = world
                .in_flight()
                .iter()
                .find(|packet| !packet.is_held)
                .map(|packet| Event::Deliver(packet.id));
            let goes_on = |event: &Event| match event {
                _ if self.omitted.contains(event) => false,
                // Without a phase 1, sending an accept starts a proposal.
                Event::Act(node, Act::SendAccept) => {
                    world.node(*node).promised().is_some() || world.setup().apart().is_some()
                }
                Event::Act(_, act) => !matches!(act, Act::Prepare { .. } | Act::SendCheck | Act::Ask),
                _ => false,
            };
            let Some(event) = delivery.or_else(|| world.progress().into_iter().find(goes_on)) else { return };
            world.apply(&event).expect("the event is enabled");
        }
    }
}
