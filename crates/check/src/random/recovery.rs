//! Checks progress: once the faults stop and a quorum is connected, every waiting request must be answered, and every
//! running server must catch up.
//!
//! Only one fair schedule is tried, for a limited number of rounds. A stall is therefore evidence of a bug
//! and not a proof, and a stall that needs another schedule is missed.

use super::path::{Move, Path};
use crate::checks;
use crate::continuation::fair::{FairRun, PATIENCE, running, work_done};
use crate::interface::workload::Workload;
use protocol::{Act, NodeId, NodeSet, Role, Timer, Value};
use sim::{Event, SeededRng, World, is_client_waiting};

/// A recovery that takes more steps than this exchanges messages for ever.
const STEPS_MAX: usize = 8_000;
/// The most steps of the fair schedule that a counterexample shows.
const SHOWN_MAX: usize = 120;

/// A run that is being extended.
pub(super) struct Recovery {
    pub world: World,
    pub path: Path,
    /// The length of the path when work was last completed or requested.
    pub last_progress: usize,
    deadline: usize,
}

impl FairRun for Recovery {
    fn world(&self) -> &World {
        &self.world
    }

    fn apply(&mut self, event: Event) {
        if let Ok(step) = self.world.apply(&event) {
            self.path.push(Move::Event(event, step.consumed));
        }
    }

    fn has_steps_left(&self) -> bool {
        self.path.len() < self.deadline
    }
}

impl Recovery {
    pub fn new(world: World, path: Path) -> Self {
        Recovery { world, last_progress: path.len(), deadline: path.len() + STEPS_MAX, path }
    }

    fn workload(&self) -> &dyn Workload {
        checks(self.world.setup()).workload
    }

    /// Injects the last faults. They leave a random quorum running, and prefer the servers that have been away.
    pub fn inject_last_faults(&mut self, rng: &mut SeededRng) {
        if rng.up_to(2) == 0 {
            self.lose_replies();
        }
        let mut survivors: NodeSet = self.world.setup().nodes().collect();
        let mut victims: Vec<NodeId> = running(&self.world).iter().collect();
        victims.retain(|&node| self.world.setup().role(node) != Role::Client && rng.up_to(3) > 0);
        rng.shuffle(&mut victims);
        for victim in victims {
            survivors.remove(victim);
            if !self.workload().promises_progress(&self.world, survivors) {
                survivors.insert(victim);
            }
        }
        self.apply(Event::Heal);
        for node in self.world.setup().nodes() {
            self.apply(if survivors.contains(node) { Event::Restart(node) } else { Event::Crash(node) });
        }
        // A server that was cut off returns with a ballot that nobody has heard of.
        let isolated = rng.pick(&survivors.iter().collect::<Vec<_>>()).copied().unwrap_or(NodeId(0));
        for _ in 0..rng.up_to(3) {
            self.apply(Event::Fire(isolated, Timer::Detector));
        }
        let halves_lost = rng.up_to(2);
        for id in self.world.in_flight().iter().map(|packet| packet.id).collect::<Vec<_>>() {
            if rng.up_to(1) < halves_lost {
                self.apply(Event::Drop(id));
            }
        }
    }

    /// Lets every idle client ask, and loses the replies. A short walk rarely leaves a client waiting for an executed request.
    fn lose_replies(&mut self) {
        let clients: Vec<NodeId> = self.world.setup().with_role(Role::Client).collect();
        if clients.is_empty() {
            return;
        }
        for &client in &clients {
            self.apply(Event::Act(client, Act::Ask));
        }
        self.settle_losing(clients.into_iter().collect());
    }

    /// Schedules fairly until the waiting requests, and then a new one, are served. Returns whether the run stalls
    /// although the protocol promises progress. The result depends only on the state, so that a run can be shrunk.
    pub fn stalls(&mut self) -> bool {
        if !self.world.cuts().is_empty()
            || !self.workload().promises_progress(&self.world, running(&self.world))
        {
            return false;
        }
        // The new request comes second, because it could fill a gap or commit an old entry, and so hide a stall.
        let catches_up = self.workload().catches_up_when_idle();
        let is_idle =
            |run: &Self| !is_client_waiting(&run.world) && (!catches_up || run.have_all_caught_up());
        let probe = self.world.unused_command();
        let is_served = |run: &Self| {
            let mut executed = running(&run.world).iter().filter_map(|node| run.world.node(node).executed());
            executed.all(|commands| commands.contains(&probe))
        };
        !(self.run_until(&is_idle, None) && self.run_until(&is_served, Some(&probe)))
    }

    fn have_all_caught_up(&self) -> bool {
        let last_chosen =
            self.world.ledger().chosen.iter().filter_map(|choice| choice.slot).max().unwrap_or(0);
        let mut nodes = running(&self.world).iter().map(|node| self.world.node(node));
        nodes.all(|node| node.executed().is_none() || node.last_executed_slot() >= last_chosen)
    }

    /// Returns whether the condition comes to hold. The request, if any, goes to every leader, as from a retrying client.
    fn run_until(&mut self, is_done: &dyn Fn(&Self) -> bool, request: Option<&Value>) -> bool {
        let mut rng = SeededRng::for_search(0);
        let mut idle_rounds = 0;
        self.settle();
        self.last_progress = self.path.len();
        while !is_done(self) {
            if idle_rounds == PATIENCE || !self.has_steps_left() {
                return false;
            }
            let before = work_done(&self.world);
            self.round(request, |takeovers| rng.pick(takeovers));
            idle_rounds += 1;
            if work_done(&self.world) > before {
                idle_rounds = 0;
                self.last_progress = self.path.len();
            }
        }
        true
    }
}

/// Shrinks a run whose last state stalls, and continues it as far as the fair schedule gets any work done.
pub(super) fn shrink_stall(root: &World, events: &[Event]) -> Vec<Event> {
    let stalled = |events: &[Event]| {
        let mut recovery = Recovery::new(root.clone(), Path::default());
        for event in events {
            recovery.apply(event.clone());
        }
        recovery.stalls().then_some(recovery)
    };
    let shrunk = crate::shrink::shrink_while(root, events, &|events| stalled(events).map(|_| events.len()));
    let Some(recovery) = stalled(&shrunk) else { return shrunk };
    let mut events = recovery.path.events(root);
    events.truncate(recovery.last_progress.min(shrunk.len() + SHOWN_MAX));
    events
}
