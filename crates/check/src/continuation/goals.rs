//! What a cluster has achieved, and what it still owes.

use super::fair::{running, work_done};
use crate::{Milestone, checks, lack, reached_voters};
use protocol::log_entry::Status;
use protocol::{NodeId, NodeSet, Premise, Role, Set, Timer, Value};
use sim::{World, awaits_answer, is_client_waiting};

/// A summary that changes whenever a run gets anywhere. Higher ballots alone do not change it.
#[derive(Clone, PartialEq)]
pub(super) struct Progress {
    work: u32,
    chosen: usize,
    uninformed_learners: u32,
    retrying: usize,
    lacks_leader: bool,
}

impl Progress {
    pub fn of(world: &World) -> Self {
        let chosen: Set<&Value> = world.ledger().all_chosen().map(|proposal| &proposal.value).collect();
        Progress {
            work: work_done(world),
            retrying: retrying(world),
            chosen: chosen.len(),
            uninformed_learners: uninformed_learners(world).len(),
            lacks_leader: lacks_leader(world),
        }
    }

    pub fn is_beyond(&self, earlier: &Progress) -> bool {
        self.work != earlier.work
            || self.chosen > earlier.chosen
            || self.uninformed_learners < earlier.uninformed_learners
            || self.retrying < earlier.retrying
            || earlier.lacks_leader && !self.lacks_leader
    }
}

/// Whether the cluster has done its job. A minority may lag behind.
pub(super) fn is_served(world: &World) -> bool {
    let setup = world.setup();
    let is_outstanding = checks(setup).backlog.is_outstanding(world);
    if setup.first_slot().is_none() {
        let is_undecided =
            checks(setup).milestone == Some(Milestone::Choice) && world.ledger().chosen.is_empty();
        let has_begun = world.costs().messages > 0 || lack(world).is_some();
        return if is_undecided {
            !is_outstanding && !has_begun
        } else {
            !is_outstanding && uninformed_learners(world).is_empty()
        };
    }
    let nodes = setup.nodes().map(|node| world.node(node).last_executed_slot());
    let last_executed = nodes.fold(world.ledger().slots.terms.last_applied(), u32::max);
    let is_behind = |leader| last_executed < world.node(leader).last_slot();
    let has_open_request =
        is_client_waiting(world) || lack(world).is_some() || able_leaders(world).iter().any(is_behind);
    let has_unexecuted = settled_commands(world)
        .iter()
        .any(|(_, command)| !setup.cluster().is_filler(command) && !is_executed(world, command));
    !(is_outstanding && has_open_request || has_unexecuted || lacks_leader(world))
}

/// Whether a node reaches enough voters for both phases.
pub(super) fn reaches_quorum(world: &World, node: NodeId) -> bool {
    let reached = reached_voters(world, node).len();
    world.current_quorums().is_some_and(|quorums| reached >= quorums.promise.max(quorums.accept))
}

/// Whether no running node has anything left to do.
pub(super) fn is_idle(world: &World) -> bool {
    retrying(world) == 0 && !checks(world.setup()).backlog.is_outstanding(world) && is_served(world)
}

/// Whether any node has ever executed a command.
pub(super) fn is_executed(world: &World, command: &Value) -> bool {
    let slots = &world.ledger().slots;
    let mut states = world.setup().nodes().filter_map(|node| world.node(node).executed());
    // A Raft server forgets in a crash what it has applied.
    let mut applied = (1..=slots.terms.last_applied()).filter_map(|slot| slots.committed(slot));
    states.any(|executed| executed.contains(command)) || applied.any(|(_, other)| other == command)
}

/// The clients without an answer, and the learners that do not know a chosen value.
pub fn waiting_nodes(world: &World) -> NodeSet {
    let clients: NodeSet = world.setup().nodes().filter(|&node| awaits_answer(world, node)).collect();
    if world.ledger().chosen.is_empty() { clients } else { clients.union(uninformed_learners(world)) }
}

fn retrying(world: &World) -> usize {
    world.timers().iter().filter(|pending| pending.timer == Timer::Retry).count()
}

fn uninformed_learners(world: &World) -> NodeSet {
    let learners = world.setup().with_role(Role::Learner).filter(|&learner| !world.is_down(learner));
    learners.filter(|&learner| world.node(learner).learned().is_none()).collect()
}

/// Whether the followers of a log protocol wait in vain for a leader that reaches a quorum.
fn lacks_leader(world: &World) -> bool {
    let setup = world.setup();
    let Some(quorums) = world.current_quorums().filter(|_| setup.first_slot().is_some()) else {
        return false;
    };
    let has_quorum = |leader| reached_voters(world, leader).len() >= quorums.accept;
    let has_detector = world.timers().iter().any(|pending| pending.timer == Timer::Detector);
    let are_all_down = quorums.voters.intersection(running(world)).is_empty();
    (has_detector || are_all_down) && !able_leaders(world).iter().any(has_quorum)
}

/// Returns each slot's chosen commands or, in a protocol without quorums, those that some node has executed.
pub fn settled_commands(world: &World) -> Vec<(u32, Value)> {
    let setup = world.setup();
    let Some(first) = setup.first_slot() else { return Vec::new() };
    let last = setup.nodes().map(|node| world.node(node).last_slot()).max().unwrap_or(0);
    let slots = &world.ledger().slots;
    let commands = |slot: u32| -> Set<Value> {
        if setup.quorums().is_none() {
            let entries = setup.nodes().filter_map(|node| world.node(node).log_entry(setup, node, slot));
            return entries
                .filter(|entry| entry.status == Status::Executed)
                .map(|entry| entry.command)
                .collect();
        }
        let chosen =
            slots.page(slot).into_iter().flat_map(|page| &page.chosen).map(|proposal| &proposal.value);
        chosen.chain(slots.committed(slot).map(|(_, command)| command)).cloned().collect()
    };
    (first..=last).flat_map(|slot| commands(slot).into_iter().map(move |command| (slot, command))).collect()
}

/// Returns the leaders, without those whose ballot can no longer get a quorum.
pub fn able_leaders(world: &World) -> NodeSet {
    let setup = world.setup();
    let cluster = setup.cluster();
    let Some(quorums) = world.current_quorums() else { return world.leaders() };
    let can_win = |&leader: &NodeId| {
        let own = world.node(leader).promised().or(world.node(leader).last_ballot(leader));
        let is_open = |&voter: &NodeId| {
            let ballots = world.node(voter).promised().zip(own);
            let has_promised_higher =
                ballots.is_some_and(|(promised, own)| setup.numbering().compare(promised, own).is_gt());
            let refuses = has_promised_higher && cluster.upholds(Premise::KeptPromises);
            (voter == leader || cluster.talk(leader, voter)) && !refuses
        };
        quorums.voters.iter().filter(is_open).count() >= quorums.accept as usize
    };
    world.leaders().iter().filter(can_win).collect()
}
