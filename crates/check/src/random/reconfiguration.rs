//! Guides a run through a reconfiguration, with changes of leader around it.
//!
//! The interesting states lie some sixty steps deep, beyond most walks. So this run is a series of *episodes*. In each, one
//! server acts, and only a few others take part. The rest lag behind, and their messages may arrive in a later episode.

use super::path::Path;
use super::recovery::Recovery;
use crate::continuation::fair::{FairRun, routine_step};
use crate::interface::workload::Reconfiguration;
use crate::{Goal, Violation, checks};
use protocol::{NodeId, NodeSet, Timer, Value};
use sim::{Event, SeededRng, World};

// The chances per thousand, tuned on the planted bugs.
const TAKES_PART: u32 = 450;
const SLOW: u32 = 500;
const OLD_MESSAGES: u32 = 400;
const CUT_SHORT: u32 = 250;
const LEADER_ACTS: u32 = 550;
const PROGRESS_CHECK: u32 = 250;
const FOLLOW_UP: u32 = 900;

const EPISODES_MIN: usize = 8;
const EPISODES_MAX: usize = 24;
/// An episode that is cut short has at most this many steps.
const SHORT_STEPS_MAX: usize = 6;

/// Plays one run on a cluster that can change its members. Returns its steps, and what they violate.
pub(super) fn guided_run(
    root: &World,
    goals: &[Goal],
    checks_progress: bool,
    rng: &mut SeededRng,
) -> (Path, Option<Violation>) {
    let change = checks(root.setup()).workload.reconfiguration().expect("the cluster can change its members");
    let mut run = Recovery::new(root.clone(), Path::default());
    let mut stall = None;
    play_episodes(&mut run, &change.command, rng, |run| {
        if checks_progress && stall.is_none() {
            stall = stall_after_departure(run, &change);
        }
    });
    if checks_progress && stall.is_none() && rng.occurs(PROGRESS_CHECK) {
        run.inject_last_faults(rng);
        let faults = run.path.share();
        stall = run.stalls().then_some(faults);
    }
    match (goals.iter().find(|goal| goal.is_reached(&run.world)), stall) {
        (None, Some(path)) => (path, Some(Violation::NoProgress)),
        (goal, _) => (run.path, goal.cloned().map(Violation::Goal)),
    }
}

/// Switches the old servers off at the worst time: they may leave, but a leader that stays has not caught up. Returns
/// the steps if the others then stall.
fn stall_after_departure(run: &Recovery, change: &Reconfiguration) -> Option<Path> {
    let world = &run.world;
    let staying: NodeSet = world.setup().nodes().filter(|&node| !change.leaving.contains(node)).collect();
    let executed = |node| world.node(node).last_executed_slot();
    let furthest = staying.iter().map(executed).max()?;
    let is_behind = world.leaders().intersection(staying).iter().any(|leader| executed(leader) < furthest);
    if !is_behind || !is_chosen(world, &change.command) {
        return None;
    }
    let mut departure = Recovery::new(world.clone(), run.path.clone());
    let losses = world.in_flight().iter().map(|packet| Event::Drop(packet.id));
    for fault in change.leaving.iter().map(Event::Crash).chain(losses) {
        departure.apply(fault);
    }
    let faults = departure.path.share();
    departure.stalls().then_some(faults)
}

fn is_chosen(world: &World, command: &Value) -> bool {
    world.ledger().all_chosen().any(|proposal| proposal.value == *command)
}

/// Extends a run by a random number of episodes. `command` changes the members.
fn play_episodes(
    run: &mut Recovery,
    command: &Value,
    rng: &mut SeededRng,
    mut on_election: impl FnMut(&Recovery),
) {
    for _ in 0..rng.within(EPISODES_MIN..=EPISODES_MAX) {
        let before = run.world.steps();
        let (server, events) = opening(&run.world, command, rng);
        for event in events {
            run.apply(event);
        }
        let group: NodeSet =
            run.world.setup().nodes().filter(|&node| node == server || rng.occurs(TAKES_PART)).collect();
        // A slow server learns what is chosen, but executes it only in a later episode.
        let prompt = group.iter().filter(|&node| node == server || !rng.occurs(SLOW)).collect();
        // Most episodes leave the older messages where they are.
        let sent_after = if rng.occurs(OLD_MESSAGES) { 0 } else { before };
        let steps = if rng.occurs(CUT_SHORT) { rng.within(0..=SHORT_STEPS_MAX) } else { usize::MAX };
        for _ in 0..steps {
            let events = steps_within(&run.world, group, prompt, sent_after);
            let Some(event) = rng.pick(&events).filter(|_| run.has_steps_left()) else { break };
            let leaders = run.world.leaders();
            run.apply(event.clone());
            if !run.world.leaders().is_subset(leaders) {
                on_election(run);
                // A new leader does harm only once it proposes something.
                if rng.occurs(FOLLOW_UP) {
                    run.apply(Event::Request(server, next_command(&run.world, command)));
                }
            }
        }
    }
}

fn next_command(world: &World, change: &Value) -> Value {
    if is_chosen(world, change) { world.unused_command() } else { change.clone() }
}

/// Picks the server that starts an episode, and what it does.
fn opening(world: &World, command: &Value, rng: &mut SeededRng) -> (NodeId, Vec<Event>) {
    let leaders: Vec<NodeId> = world.leaders().iter().collect();
    if let Some(&leader) = rng.pick(&leaders).filter(|_| rng.occurs(LEADER_ACTS)) {
        let event = match rng.up_to(5) {
            0..=2 if !is_chosen(world, command) => Event::Request(leader, command.clone()),
            0 | 1 => Event::Fire(leader, Timer::Heartbeat),
            2 => Event::Fire(leader, Timer::Retransmit),
            _ => Event::Request(leader, world.unused_command()),
        };
        return (leader, vec![event]);
    }
    let servers: Vec<NodeId> = world.setup().proposers().collect();
    let server = *rng.pick(&servers).expect("a cluster has a server");
    let events = match rng.up_to(9) {
        0 => vec![Event::Crash(server), Event::Restart(server)],
        // The second timeout overtakes a ballot that the server has not heard of.
        1..=3 => vec![Event::Fire(server, Timer::Detector); 2],
        _ => vec![Event::Fire(server, Timer::Detector)],
    };
    (server, events)
}

/// The deliveries in a group, and the routine steps of its prompt members.
fn steps_within(world: &World, group: NodeSet, prompt: NodeSet, sent_after: u32) -> Vec<Event> {
    let recent = world.in_flight().iter().rev().take_while(|packet| packet.sent_at > sent_after);
    let inside = recent.filter(|packet| group.contains(packet.from) && group.contains(packet.to));
    let routine = |node| routine_step(world, node);
    inside.map(|packet| Event::Deliver(packet.id)).chain(prompt.iter().filter_map(routine)).collect()
}
