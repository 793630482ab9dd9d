//! The scenarios in which a proposer must decide. Its ballot is the highest, and none of its messages is lost.

use super::{Requirement, first_error};
use protocol::{MessageKind, NodeId, NodeSet, Role};
use sim::{Event, SeededRng, World};

/// Code that is still sending after this many steps has stalled. The reference solution takes at most 40.
pub(super) const STEPS_MAX: usize = 300;
/// The number of random delivery orders of each scenario, besides the order of sending.
const ORDERS: u64 = 8;

pub(super) struct Scenario {
    pub requirement: Requirement,
    pub acceptors: u8,
    /// The acceptors that are down throughout, by their index among the acceptors.
    down: NodeSet,
    earlier: Option<EarlierBallot>,
    /// The seed of the delivery order, or `None` for the order of sending.
    seed: Option<u64>,
}

/// A ballot that precedes the one that must decide.
#[derive(Clone, Copy)]
struct EarlierBallot {
    deliveries: usize,
    /// Whether its remaining messages are lost, instead of mixing with the later ballot's.
    is_lost: bool,
    /// Whether the same proposer starts the later ballot.
    is_retried: bool,
}

pub(super) enum Ending {
    Decided,
    Stalled,
    /// The code has failed with an error.
    Failed,
}

/// Returns all scenarios, the simplest of each requirement first.
pub(super) fn scenarios() -> Vec<Scenario> {
    let mut scenarios = Vec::new();
    for seed in [None].into_iter().chain((0..ORDERS).map(Some)) {
        for acceptors in 3..=5_u8 {
            let mut add = |requirement, down, earlier| {
                // Each scenario has orders of its own.
                let seed = seed.map(|_| scenarios.len() as u64);
                scenarios.push(Scenario { requirement, acceptors, down, earlier, seed });
            };
            add(Requirement::LoneProposer, NodeSet::default(), None);
            let minorities =
                (1..1 << acceptors).map(NodeSet).filter(|down| 2 * down.len() < acceptors.into());
            for down in minorities.rev() {
                add(Requirement::MinorityDown, down, None);
            }
            // A ballot has four messages per acceptor.
            let lengths = [STEPS_MAX / 2]
                .into_iter()
                .chain((0..4 * usize::from(acceptors)).step_by(if seed.is_some() { 3 } else { 1 }));
            for (deliveries, is_retried) in lengths.flat_map(|length| [(length, false), (length, true)]) {
                let earlier = EarlierBallot { deliveries, is_lost: seed.is_none(), is_retried };
                add(Requirement::LaterProposer, NodeSet::default(), Some(earlier));
            }
        }
    }
    scenarios
}

impl Scenario {
    pub fn proposers(&self) -> u8 {
        if self.earlier.is_some_and(|earlier| !earlier.is_retried) { 2 } else { 1 }
    }

    /// Plays the scenario from the initial state of its cluster.
    pub fn play(&self, root: &World) -> (Ending, Vec<Event>) {
        let mut run = Trial {
            world: root.clone(),
            events: Vec::new(),
            rng: self.seed.map(SeededRng::for_search),
            was_rejected: false,
        };
        for (index, node) in (0..).zip(root.setup().with_role(Role::Acceptor)) {
            if self.down.contains(NodeId(index)) {
                run.apply(Event::Crash(node));
            }
        }
        let first = NodeId(0);
        let last = NodeId(self.proposers() - 1);
        if let Some(earlier) = self.earlier {
            run.propose(first);
            run.deliver(earlier.deliveries, last);
            if earlier.is_lost && !run.is_over(last) {
                let waiting: Vec<_> =
                    run.world.in_flight().iter().take(STEPS_MAX).map(|packet| packet.id).collect();
                for id in waiting {
                    run.apply(Event::Drop(id));
                }
            }
        }
        if !run.is_over(last) {
            run.propose(last);
            run.deliver(STEPS_MAX, last);
        }
        // Reordered messages can earn the highest ballot a rejection. A proposer may then give up and wait for its next one.
        if !run.is_over(last) && run.was_rejected && run.rng.take().is_some() {
            run.propose(last);
            run.deliver(STEPS_MAX, last);
        }
        let ending = match first_error(&run.world) {
            Some(_) => Ending::Failed,
            None if run.is_over(last) => Ending::Decided,
            None => Ending::Stalled,
        };
        (ending, run.events)
    }
}

struct Trial {
    world: World,
    events: Vec<Event>,
    rng: Option<SeededRng>,
    was_rejected: bool,
}

impl Trial {
    fn apply(&mut self, event: Event) {
        let step = self.world.apply(&event).expect("a scenario takes enabled events");
        self.was_rejected |= step.consumed.is_some_and(|packet| packet.message.kind() == MessageKind::Reject);
        self.events.push(event);
    }

    fn propose(&mut self, proposer: NodeId) {
        if let Some(&act) = self.world.acts(proposer).first() {
            self.apply(Event::Act(proposer, act));
        }
    }

    /// Whether the proposer has decided, or any node has failed.
    fn is_over(&self, proposer: NodeId) -> bool {
        self.world.node(proposer).script().is_some_and(|node| node.decided().is_some())
            || first_error(&self.world).is_some()
    }

    fn deliver(&mut self, count: usize, proposer: NodeId) {
        for _ in 0..count {
            let waiting = self.world.in_flight();
            let next = self.rng.as_mut().map_or(waiting.first(), |rng| rng.pick(waiting));
            match next {
                Some(packet) if !self.is_over(proposer) => self.apply(Event::Deliver(packet.id)),
                _ => return,
            }
        }
    }
}
