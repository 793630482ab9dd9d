//! Exhaustive searches of small ladder clusters: the length of the shortest violation, and no violation on the rungs
//! that the deck calls safe.
//!
//! Steps are counted as in the table in the lessons' design. After both requests have arrived, a step is an order, a
//! delivery, an execution with its reply, a crash, or a failure detection with the prepare that follows. A message may
//! be delayed forever, which is equivalent to losing it.

use crate::common::rungs::{cluster, nodes, with_requests};
use crate::common::search::{Found, Move, search};
use paxoscope::protocol::{Act, MessageKind, Node, NodeId, Role, Timer, ladder};
use paxoscope::sim::{Event, Packet, World};

/// The limits on faults, retransmissions and slots.
#[derive(Clone, Copy, Debug, Hash)]
struct Budget {
    /// The number of servers that may crash permanently.
    crashes: u32,
    /// The maximum number of failure detections.
    detections: u32,
    /// Whether a failure detector fires only if every other server is down.
    are_accurate: bool,
    /// The maximum number of retransmitted accepts.
    retransmissions: u32,
    /// The number of sequence numbers in use.
    slots: u32,
}

const CALM: Budget = Budget { crashes: 0, detections: 0, are_accurate: false, retransmissions: 0, slots: 2 };

fn server(world: &World, id: NodeId) -> &ladder::Server {
    let Node::Ladder(node) = world.node(id) else { panic!("the ladder") };
    node.server().expect("a server")
}

/// Returns an event that sends or delivers a reply, if any. Replies are handled at once, because no server depends on
/// them.
fn pending_reply(world: &World) -> Option<Event> {
    let is_reply = |kind| kind == MessageKind::Reply;
    let reply = world.in_flight().iter().find(|packet| is_reply(packet.message.kind()));
    let owed = |id: NodeId| {
        let act = world.acts(id).into_iter().find(|act| matches!(act, Act::Reply { .. }))?;
        Some(Event::Act(id, act))
    };
    let send_reply = || nodes(world, Role::Server).into_iter().find_map(owed);
    reply.map(|packet| Event::Deliver(packet.id)).or_else(send_reply)
}

/// Whether delivering a message has any effect. With a single slot, a learn has none once its recipient has executed.
fn has_effect(world: &World, packet: &Packet, budget: &Budget) -> bool {
    let is_learn = packet.message.kind() == MessageKind::Accepted;
    let is_late = || is_learn && budget.slots == 1 && server(world, packet.to).done > 0;
    !world.is_down(packet.to) && !is_late()
}

fn moves(world: &World, budget: &Budget) -> Vec<Move<Budget>> {
    if let Some(event) = pending_reply(world) {
        return vec![Move::free(event, *budget)];
    }
    let mut moves = Vec::new();
    let servers = nodes(world, Role::Server);
    for &id in &servers {
        let is_new = |act: &Act| matches!(act, Act::Propose { .. });
        let is_full = server(world, id).accepted.highest() >= budget.slots;
        let acts = world.acts(id).into_iter().filter(|act| !is_full || !is_new(act));
        moves.extend(acts.map(|act| Move::step(Event::Act(id, act), *budget)));
    }
    let arrives = world.in_flight().iter().filter(|packet| has_effect(world, packet, budget));
    moves.extend(arrives.map(|packet| Move::step(Event::Deliver(packet.id), *budget)));
    if budget.crashes > 0 {
        let left = Budget { crashes: budget.crashes - 1, ..*budget };
        let up = servers.iter().filter(|&&id| !world.is_down(id));
        moves.extend(up.map(|&id| Move::step(Event::Crash(id), left)));
    }
    let alone = world.down().len() as usize + 1 == servers.len();
    for due in world.timers() {
        let event = Event::Fire(due.node, due.timer);
        match due.timer {
            Timer::Detector if budget.detections > 0 && (alone || !budget.are_accurate) => {
                let detections = budget.detections - 1;
                moves.push(Move::step(event, Budget { detections, ..*budget }));
            }
            Timer::Retransmit if budget.retransmissions > 0 => {
                let retransmissions = budget.retransmissions - 1;
                moves.push(Move::step(event, Budget { retransmissions, ..*budget }));
            }
            _ => {}
        }
    }
    moves
}

fn do_clients_disagree(world: &World) -> bool {
    world.ledger().contradiction.is_some()
}

fn explore(rung: &str, settings: &str, budget: Budget) -> Found {
    search(with_requests(rung, settings), budget, moves, do_clients_disagree)
}

/// Reduces the moves of five servers by symmetry. S2, S4 and S5 are interchangeable until they receive a server's
/// message, so they receive their first one in that order. Only S3 takes over, because all followers are
/// interchangeable until one does.
fn moves_of_five(world: &World, start: &World, budget: &Budget) -> Vec<Move<Budget>> {
    let is_untouched = |id: u8| world.node(NodeId(id)) == start.node(NodeId(id));
    let first = [1, 3, 4].into_iter().find(|&id| is_untouched(id));
    let mut moves = moves(world, budget);
    moves.retain(|considered| match considered.event {
        Event::Fire(server, _) => server == NodeId(2),
        Event::Deliver(id) => {
            let to = world.packet(id).expect("the message is in flight").to.0;
            ![1, 3, 4].contains(&to) || !is_untouched(to) || Some(to) == first
        }
        _ => true,
    });
    moves
}

#[track_caller]
fn violated(rung: &str, settings: &str, budget: Budget, steps: usize) {
    let found = explore(rung, settings, budget);
    assert_eq!(found.run.as_ref().map(|(steps, _)| *steps), Some(steps), "{rung}: {:?}", found.run);
}

/// Asserts that an exhaustive search finds no violation. The number of states depends on how replies and timers are
/// modelled, so `states_min` only guards against a trivial search.
#[track_caller]
fn holds(rung: &str, settings: &str, budget: Budget, states_min: usize) {
    let found = explore(rung, settings, budget);
    assert_eq!(found.run, None, "{rung}");
    assert!(found.states >= states_min, "{rung}: {} states", found.states);
}

const fn detections(detections: u32) -> Budget {
    Budget { detections, ..CALM }
}

/// V1. Request deliveries count as steps here, because their order causes the violation.
#[test]
fn two_servers_disagree_in_4_steps() {
    let mut start = cluster("two-servers", "");
    for client in nodes(&start, Role::Client) {
        start.apply(&Event::Act(client, Act::Ask)).expect("the client has a request");
    }
    let found = search(start, CALM, moves, do_clients_disagree);
    assert_eq!(found.run.map(|(steps, _)| steps), Some(4));
}

/// V2 and V3.
#[test]
fn unordered_accepts_cause_a_violation_in_5_steps() {
    violated("send-accept", "", CALM, 5);
    violated("sequence-numbers", "", CALM, 5);
}

/// V3d, V3b.
#[test]
fn enforced_sequence_numbers_keep_two_servers_consistent() {
    holds("discard", "", CALM, 100);
    holds("buffer", "", CALM, 100);
}

/// V4 and V5: no crashes, and any accept may be retransmitted.
#[test]
fn retransmission_is_safe() {
    let twice = Budget { retransmissions: 2, ..CALM };
    holds("retransmit", "", twice, 3_000);
    holds("retrans-accept", "", twice, 3_000);
}

/// V6: 4 steps with a false detection; 5 with a real crash, which is Case 4 of the deck.
#[test]
fn single_server_rule_fails_in_4_steps_or_5_with_a_crash() {
    violated("single-server-rule", "", detections(1), 4);
    let crash = Budget { crashes: 1, are_accurate: true, ..detections(1) };
    violated("single-server-rule", "", crash, 5);
}

/// V7.
#[test]
fn waiting_leader_is_safe_unless_both_detectors_are_wrong() {
    let accurate = Budget { crashes: 1, are_accurate: true, ..detections(2) };
    holds("wait-for-learn", "", accurate, 500);
    holds("wait-for-learn", "", Budget { crashes: 1, ..detections(1) }, 1_000);
    violated("wait-for-learn", "", detections(2), 4);
}

/// V8: safe with one sequence number if the first accept wins.
#[test]
fn three_servers_are_safe_if_the_first_accept_wins_in_ci() {
    holds("wait-for-learn-3", "", Budget { slots: 1, crashes: 1, ..detections(2) }, 100_000);
}

#[test]
fn three_servers_fail_in_7_steps_if_the_last_accept_wins() {
    violated("wait-for-learn-3", "conflict=last", detections(1), 7);
}

/// V9 and V10.
#[test]
fn empty_promises_cause_a_violation_in_9_steps() {
    violated("leader-names", "", detections(1), 9);
    violated("round-numbers", "", detections(1), 9);
}

/// V11, with one sequence number and one takeover.
#[test]
fn promises_that_report_accepted_values_are_safe_in_ci() {
    holds("leader-change", "", Budget { slots: 1, ..detections(1) }, 100_000);
}

/// V12, with one sequence number and one takeover.
#[test]
fn five_servers_that_execute_on_accept_fail_in_11_steps_in_ci() {
    let start = with_requests("five-servers", "");
    let moves = |world: &World, budget: &Budget| moves_of_five(world, &start, budget);
    let found = search(start.clone(), Budget { slots: 1, ..detections(1) }, moves, do_clients_disagree);
    assert_eq!(found.run.as_ref().map(|(steps, _)| *steps), Some(11), "{:?}", found.run);
}

/// V14, with one takeover, because there is no initial leader.
#[test]
fn paxos_is_safe() {
    holds("paxos", "", Budget { slots: 1, crashes: 1, ..detections(1) }, 10_000);
}
