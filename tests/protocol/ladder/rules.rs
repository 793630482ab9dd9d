//! The ladder's lower rungs. Each test shows how a rung differs from the one below, in the deck's terms. Slide numbers
//! refer to "Paxos Explained from Scratch" (OPODIS 2013).

use crate::common::Run;
use crate::common::rungs::{accepted, enabled_acts, executed, received, sent};
use paxoscope::sim::{Event, NotEnabled};

// Slide 4.
#[test]
fn single_server_executes_in_arrival_order() {
    let mut run = sent("single-server", "");
    assert_eq!(run.rules("C2>S1 request"), "hear-request-alone");
    run.play(&["C1>S1 request"]);
    assert_eq!(run.rules("S1 executes"), "execute-first");
    assert_eq!(executed(&run, "S1"), "m2");
    run.play(&["S1 executes"]);
    assert_eq!(executed(&run, "S1"), "m2 m1");
}

// A reply carries the state after the request that it answers, not the latest state.
#[test]
fn executed_request_is_answered_again() {
    let mut run = received("single-server", "");
    run.play(&["S1 executes", "S1 replies", "drop S1>C1", "S1 executes", "S1 replies", "fire C1"]);
    assert_eq!(run.rules("C1>S1 request"), "know-executed");
    assert_eq!(run.rules("S1 replies"), "reply-state");
    assert_eq!(run.rules("S1>C1"), "see-state");
    run.is("C1", "waits-for=none");
}

// Slide 8.
#[test]
fn two_servers_can_execute_in_different_orders() {
    let mut run = sent("two-servers", "");
    run.play(&["C1>S1 request", "C2>S2 request", "S1 executes", "S2 executes"]);
    run.play(&["C2>S1 request", "C1>S2 request", "S1 executes", "S2 executes"]);
    assert_eq!((executed(&run, "S1"), executed(&run, "S2")), ("m1 m2".into(), "m2 m1".into()));
}

// Slides 10 to 12.
#[test]
fn follower_executes_accepts_in_arrival_order() {
    for rung in ["send-accept", "sequence-numbers"] {
        let mut run = received(rung, "");
        assert_eq!(enabled_acts(&run, "S2"), 0, "a follower waits for the leader's accept");
        run.play(&["S1 orders m1", "S1 orders m2", "hold S1>S2 accept"]);
        let later = run.flying("S1>S2 accept")[1].id;
        run.apply(&Event::Deliver(later)).expect("the message is in flight");
        run.play(&["S2 executes", "S1>S2 accept", "S2 executes"]);
        assert_eq!(executed(&run, "S2"), "m2 m1", "{rung}");
    }
}

/// Plays a run in which the leader orders m1 and m2, and the second accept arrives first. Also returns the rules it
/// triggers.
fn overtaken(rung: &str) -> (Run, String) {
    let mut run = received(rung, "");
    run.play(&["S1 orders m1", "S1 orders m2"]);
    let later = run.flying("S1>S2 accept")[1].id;
    run.apply(&Event::Deliver(later)).expect("the message is in flight");
    let keys: Vec<_> = run.step.as_ref().expect("a step").rules.iter().map(|(_, rule)| rule.key()).collect();
    let keys = keys.join(" ");
    (run, keys)
}

// Slides 14 and 15.
#[test]
fn discarding_follower_drops_an_out_of_order_accept() {
    let (mut run, rules) = overtaken("discard");
    assert_eq!(rules, "discard-order");
    assert_eq!(run.rules("S1>S2 accept"), "accept-order");
    run.play(&["S2 executes"]);
    assert_eq!((executed(&run, "S2"), enabled_acts(&run, "S2")), ("m1".into(), 1), "S2 can only reply");
}

// Slide 16, the first answer.
#[test]
fn buffering_follower_holds_an_out_of_order_accept() {
    let (mut run, rules) = overtaken("buffer");
    assert_eq!(rules, "buffer-order");
    assert_eq!(enabled_acts(&run, "S2"), 0);
    run.play(&["S1>S2 accept", "S2 executes", "S2 executes"]);
    assert_eq!(executed(&run, "S2"), "m1 m2");
}

// Slides 16 and 19, the second answer.
#[test]
fn accept_is_retransmitted_until_a_learn_arrives() {
    let mut run = received("retransmit", "");
    run.play(&["S1 orders m1", "drop S1>S2 accept"]);
    assert_eq!(run.rules("again S1"), "retransmit-order");
    run.play(&["S1>S2 accept", "drop S2>S1 accepted", "again S1"]);
    assert_eq!(run.rules("S1>S2 accept"), "know-order", "a repeated accept is still acknowledged");
    assert_eq!(run.rules("S2>S1 accepted"), "note-learn");
    assert_eq!(run.world.check(&run.event("again S1")), Err(NotEnabled::TimerNotSet));
}

// Slides 20 to 22.
#[test]
fn next_accept_waits_for_the_previous_learn() {
    let mut run = received("retrans-accept", "");
    run.play(&["S1 orders m1"]);
    assert_eq!(enabled_acts(&run, "S1"), 1, "S1 may execute at once, but not order");
    run.play(&["S1 executes", "S1>S2 accept", "S2>S1 accepted", "S1 orders m2"]);
    assert_eq!(executed(&run, "S1"), "m1");
}

// Slides 25 to 28: the single-server rule.
#[test]
fn surviving_server_executes_ordered_requests_first() {
    let mut run = received("single-server-rule", "");
    run.play(&["S1 orders m2", "S1>S2 accept", "crash S1"]);
    assert_eq!(run.rules("suspect S2"), "go-on-alone");
    assert_eq!(enabled_acts(&run, "S2"), 1);
    assert_eq!(run.rules("S2 executes"), "execute-alone");
    run.play(&["S2 executes m1"]);
    assert_eq!(executed(&run, "S2"), "m2 m1");
    let mut free = received("single-server-rule", "");
    free.play(&["crash S1", "suspect S2"]);
    assert_eq!(enabled_acts(&free, "S2"), 2, "nothing was ordered, so S2 may execute either request");
}

// Slides 31 to 38.
#[test]
fn leader_waits_for_a_learn_but_follower_executes_on_accept() {
    let mut run = received("wait-for-learn", "");
    run.play(&["S1 orders m1"]);
    assert_eq!(enabled_acts(&run, "S1"), 0);
    run.play(&["S1>S2 accept"]);
    assert_eq!(run.rules("S2 executes"), "execute-ordered");
    run.play(&["S2>S1 accepted"]);
    assert_eq!(run.rules("S1 executes"), "execute-after-learn");
}

// Slide 44: the third server may be down.
#[test]
fn one_learn_is_enough_with_three_servers() {
    let mut run = received("wait-for-learn-3", "");
    run.play(&["crash S3", "S1 orders m1", "S1>S2 accept", "S2>S1 accepted", "S1 executes"]);
    assert_eq!(executed(&run, "S1"), "m1");
}

// Slides 49 to 53. The deck gives no rule for a conflict, so either the first or the last accept for a slot wins.
#[test]
fn conflicting_accept_is_rejected_or_replaces_the_first() {
    for (conflict, rule, expected) in
        [("first", "refuse-order", "m1@0"), ("last", "replace-order accept-order", "m2@0")]
    {
        let mut run = received("wait-for-learn-3", &format!("conflict={conflict}"));
        run.play(&["S1 orders m1", "S1>S2 accept"]);
        assert_eq!(run.rules("suspect S3"), "start-leading");
        run.play(&["S3 orders m2"]);
        let found = run.rules("S3>S2 accept");
        assert!(!found.is_empty() && rule.starts_with(&found), "{conflict}: {found}");
        assert_eq!(accepted(&run, "S2", 1), expected, "{conflict}");
    }
    let mut run = received("wait-for-learn-3", "conflict=last");
    run.play(&["S1 orders m1", "S1>S2 accept", "S2 executes", "suspect S3", "S3 orders m2"]);
    assert_eq!(run.rules("S3>S2 accept"), "refuse-order", "an executed request is never replaced");
}
