//! How a run ends: with a wrong result, without one, or well.

use super::goals::{is_served, waiting_nodes};
use super::{Completed, Ending};
use crate::{Property, first_violation};
use protocol::{NodeId, Role};
use sim::{History, World};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunOutcome {
    Unsafe(Property),
    /// A request cannot complete unless something restarts or heals.
    Blocked,
    /// This running replica never catches up, although no link is cut.
    Lagging(NodeId),
    /// A request was still open at the continuation's limit.
    Undecided,
    Completes,
}

impl RunOutcome {
    /// Continues a run without further faults, until its messages have arrived and it has done its job or has gone wrong.
    pub fn of(run: &History) -> Self {
        first_violation(run.world()).map_or_else(|| Completed::of(run).outcome().0, RunOutcome::Unsafe)
    }
}

impl Completed {
    pub(super) fn ends_well(&self) -> bool {
        self.outcome().0 == RunOutcome::Completes
    }

    /// Returns the outcome, and the run with its cursor where that is clear.
    pub(super) fn outcome(&self) -> (RunOutcome, History) {
        let mut run = self.whole();
        let end = run.position();
        let mut continued = self.replay.history.position()..=end;
        let world = |position: usize| &run.at(position).world;
        let violation = |position| Some((RunOutcome::Unsafe(first_violation(world(position))?), position));
        // Under a clock there may always be a heartbeat in flight.
        let is_quiet = |position| position == end || world(position).in_flight().iter().all(|it| it.is_held);
        let completion = |position| {
            (is_quiet(position) && is_finished(world(position))).then_some((RunOutcome::Completes, position))
        };
        let clear = continued.find_map(|position| violation(position).or_else(|| completion(position)));
        if let Some((outcome, position)) = clear {
            run.seek(position);
            return (outcome, run.until_cursor());
        }
        let is_anyone_waiting = !waiting_nodes(run.world()).is_empty();
        let outcome = match (self.ending, laggard(run.world())) {
            (Ending::Undecided(_), _) => RunOutcome::Undecided,
            (Ending::Served, Some(replica)) if !is_anyone_waiting => RunOutcome::Lagging(replica),
            _ => RunOutcome::Blocked,
        };
        (outcome, run)
    }
}

/// A proposer that has lost may go on retrying, but that is a new attempt and not part of this run.
fn is_finished(world: &World) -> bool {
    let is_decided = !world.ledger().chosen.is_empty() || is_served(world);
    is_decided && waiting_nodes(world).is_empty() && laggard(world).is_none()
}

fn laggard(world: &World) -> Option<NodeId> {
    let setup = world.setup();
    if setup.first_slot().is_none() || !world.cuts().is_empty() {
        return None;
    }
    let replicas = || {
        let executes = |&node: &NodeId| matches!(setup.role(node), Role::Server | Role::Replica);
        setup.nodes().filter(executes).filter(|&node| !world.is_down(node))
    };
    let executed = |node| world.node(node).last_executed_slot();
    let furthest = replicas().map(executed).max()?;
    replicas().find(|&node| executed(node) < furthest)
}
