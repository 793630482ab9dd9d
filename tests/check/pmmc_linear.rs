//! Linearizability of client results. It holds under every fault that replicas tolerate, and can be violated if a rule
//! is disabled.

use crate::common::Run;
use crate::common::pmmc::holds;
use paxoscope::check::{Property, Verdict, judge};
use paxoscope::protocol::Value;
use paxoscope::sim::Event;

/// Delivers messages until none is in flight.
fn settle(run: &mut Run) {
    while let Some(id) = run.world.in_flight().first().map(|packet| packet.id) {
        run.apply(&Event::Deliver(id)).expect("the message is in flight");
    }
}

/// Lists the clients' commands and results in request order: `A=ok B=none C=`.
fn results(run: &Run) -> String {
    let entry = |call: &paxoscope::sim::Call| {
        let answer = call.answer.as_ref().map_or("", |(result, _)| result.as_str());
        format!("{}={answer}", call.command.as_str())
    };
    run.world.ledger().calls.iter().map(entry).collect::<Vec<_>>().join(" ")
}

fn is_linearizable(run: &Run) -> bool {
    holds(Property::Linearizable, &run.world)
}

/// Starts a run with one elected leader and two clients, whose commands the test supplies.
fn elected(settings: &[(&str, &str)]) -> Run {
    let mut all = vec![("clients", "2"), ("leaders", "1")];
    all.extend(settings);
    let mut run = Run::with("pmmc", &all);
    run.play(&["L0 prepares 0"]);
    settle(&mut run);
    run
}

#[test]
fn empty_history_is_linearizable() {
    assert!(is_linearizable(&elected(&[])));
}

#[test]
fn results_in_log_order_are_linearizable() {
    let mut run = elected(&[]);
    for (client, command) in [("C1", "Put k a"), ("C2", "Get k"), ("C1", "Append k b"), ("C2", "Get k")] {
        run.play(&[&format!("ask {client} {command}")]);
        settle(&mut run);
    }
    assert_eq!(results(&run), "Put k a=ok Get k=a Append k b=ok Get k=ab");
    assert!(is_linearizable(&run));
}

/// A command without a response may or may not have taken effect.
#[test]
fn unanswered_command_may_or_may_not_be_visible() {
    let mut run = elected(&[]);
    run.play(&["ask C1 Put k a", "ask C2 Get k", "C2>R1 request", "C2>R2 request"]);
    run.every("R1>* propose").every("L0>* accept").every("*>L0 accepted").every("L0>R1 success");
    run.play(&["R1>C2 reply"]);
    assert_eq!(results(&run), "Put k a= Get k=none");
    assert!(is_linearizable(&run));
    settle(&mut run);
    run.play(&["ask C2 Get k"]);
    settle(&mut run);
    assert_eq!(results(&run), "Put k a=ok Get k=none Get k=a");
    assert!(is_linearizable(&run));
}

/// Replicas that lose their logs request the decisions again, which clients cannot observe.
#[test]
fn recovering_a_lost_log_is_linearizable() {
    let mut run = elected(&[("keep-decisions", "no")]);
    run.play(&["ask C1 Append k a"]);
    settle(&mut run);
    run.play(&["crash R1", "crash R2"]);
    assert!(is_linearizable(&run), "even with every replica's log lost");
    run.play(&["restart R1", "restart R2", "ask C2 Get k"]);
    settle(&mut run);
    // The replicas proposed the read for slot 1, learned that slot's decision and proposed the read again.
    assert_eq!(results(&run), "Append k a=ok Get k=a");
    assert!(is_linearizable(&run));
}

/// If acceptors lose their pvalues, another leader starts an empty log, and an acknowledged append disappears.
#[test]
fn lost_command_is_detected_at_the_first_stale_result() {
    let mut run = Run::with("pmmc", &[("clients", "2"), ("keep-accepted", "no"), ("keep-decisions", "no")]);
    run.play(&["L0 prepares 0"]);
    settle(&mut run);
    run.play(&["ask C1 Append k a", "drop C1>R2", "C1>R1", "R1>L0 propose", "drop R1>L1 propose"]);
    settle(&mut run);
    assert_eq!(results(&run), "Append k a=ok");
    for node in ["a1", "a2", "a3", "R1", "R2", "L0"] {
        run.play(&[&format!("crash {node}")]);
    }
    for node in ["a1", "a2", "a3", "R1", "R2"] {
        run.play(&[&format!("restart {node}")]);
    }
    settle(&mut run);
    run.play(&["L1 prepares 0"]);
    settle(&mut run);
    run.play(&["ask C2 Get k"]);
    assert!(is_linearizable(&run), "no stale result has been returned yet");
    settle(&mut run);
    assert_eq!(results(&run), "Append k a=ok Get k=none");
    assert_eq!(judge(Property::Linearizable, &run.world), Verdict::NoOrder(1));
    // Later results do not change the verdict.
    run.play(&["ask C2 Put k b"]);
    settle(&mut run);
    assert_eq!(judge(Property::Linearizable, &run.world), Verdict::NoOrder(1));
}

/// The bank is checked like the key–value store: only the first of two withdrawals can succeed.
#[test]
fn bank_results_are_linearizable() {
    let mut run = elected(&[("application", "bank")]);
    for (client, command) in [("C1", "Withdraw $80"), ("C2", "Withdraw $80"), ("C1", "Deposit $10")] {
        run.play(&[&format!("ask {client} {command}")]);
        settle(&mut run);
    }
    assert_eq!(results(&run), "Withdraw $80=$20 Withdraw $80=refused Deposit $10=$30");
    assert!(is_linearizable(&run));
}

/// A client that sends the same text twice has made two requests.
#[test]
fn identical_requests_are_separate_commands() {
    let mut run = elected(&[("keep-decisions", "no")]);
    for _ in 0..2 {
        run.play(&["ask C1 Append k a"]);
        settle(&mut run);
    }
    run.play(&["ask C2 Get k"]);
    settle(&mut run);
    assert_eq!(results(&run), "Append k a=ok Append k a=ok Get k=aa");
    assert!(is_linearizable(&run));
    run.play(&["crash R1", "crash R2"]);
    assert!(is_linearizable(&run));
}

/// A command given directly to a replica may have the same text as a client's request.
#[test]
fn direct_command_may_equal_a_client_request() {
    let mut run = elected(&[]);
    run.apply(&Event::Request(run.node("R1"), Value::new("Append k a"))).expect("replicas take requests");
    settle(&mut run);
    run.play(&["ask C1 Append k a"]);
    settle(&mut run);
    run.play(&["ask C2 Get k"]);
    settle(&mut run);
    assert_eq!(results(&run).split(' ').next_back(), Some("k=aa"));
    assert!(is_linearizable(&run), "{:?}", judge(Property::Linearizable, &run.world));
}
