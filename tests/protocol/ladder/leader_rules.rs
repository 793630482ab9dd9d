//! The ladder's upper rungs, which change leaders. Each test shows how a rung differs from the one below, in the deck's
//! terms. Slide numbers refer to "Paxos Explained from Scratch" (OPODIS 2013).

use crate::common::Run;
use crate::common::rungs::{accepted, enabled_acts, executed, received, server};
use paxoscope::check::{Property, judge};
use paxoscope::protocol::NodeState;

fn round(run: &Run, name: &str) -> u32 {
    server(run, name).round.round
}

fn leads(run: &Run, name: &str) -> bool {
    server(run, name).duty == NodeState::Leader
}

/// Makes a server the leader by delivering its prepares to `others` and their promises back.
fn take_over(run: &mut Run, name: &str, others: &str) {
    run.play(&[&format!("suspect {name}")]);
    for other in others.split_whitespace() {
        run.play(&[&format!("{name}>{other} prepare"), &format!("{other}>{name} promise")]);
    }
    assert!(leads(run, name));
}

// Slide 55.
#[test]
fn majority_of_promises_including_its_own_elects_a_leader() {
    let mut run = received("leader-names", "");
    assert_eq!(run.rules("suspect S2"), "take-over-round");
    assert!(!leads(&run, "S2"));
    assert_eq!(run.rules("S2>S3 prepare"), "promise-round");
    assert_eq!(run.rules("S3>S2 promise"), "count-round-promise lead-round");
    assert!(leads(&run, "S1") && leads(&run, "S2"), "S1 has not received the prepare");
    run.play(&["S2>S1 prepare"]);
    assert!(!leads(&run, "S1"));
    assert_eq!(run.rules("S1>S2 promise"), "late-round-promise");
}

// Slides 56 to 58.
#[test]
fn accept_from_an_old_round_is_ignored() {
    for rung in ["leader-names", "round-numbers", "multi-paxos"] {
        let mut run = received(rung, "");
        run.play(&["S1 orders m1"]);
        take_over(&mut run, "S2", "S3");
        assert_eq!(run.rules("S1>S3 accept"), "ignore-old-leader", "{rung}");
        assert_eq!(accepted(&run, "S3", 1), "", "{rung}");
        run.play(&["S2 orders m2"]);
        assert_eq!(
            run.rules("S2>S1 accept"),
            "accept-order",
            "{rung}: an accept from a newer round is accepted"
        );
        assert_eq!((round(&run, "S1"), leads(&run, "S1")), (2, false), "{rung}");
        assert_eq!(accepted(&run, "S1", 1), "m2@2", "{rung}: the higher round replaces the lower");
    }
}

// Slides 59 and 60.
#[test]
fn outranked_server_can_lead_again_with_rounds_but_not_names() {
    let mut run = received("leader-names", "");
    take_over(&mut run, "S3", "S1 S2");
    assert_eq!(run.rules("suspect S1"), "outranked");
    let mut run = received("round-numbers", "");
    take_over(&mut run, "S3", "S1 S2");
    assert_eq!(run.rules("suspect S1"), "take-over-round");
    assert_eq!(round(&run, "S1"), 4, "S1 has 1, 4, 7");
    assert_eq!(run.rules("S1>S3 prepare"), "promise-round");
    run.play(&["suspect S2"]);
    assert_eq!(round(&run, "S2"), 5);
    assert_eq!(run.rules("S2>S3 prepare"), "promise-round");
    assert_eq!(run.rules("S1>S2 prepare"), "ignore-takeover", "S2 has promised round 5, which is above 4");
}

// Slides 70 to 73: an empty promise lets the new leader order a different request.
#[test]
fn new_leader_contradicts_the_old_one_without_reports() {
    let mut run = received("round-numbers", "");
    run.play(&["S1 orders m1", "S1>S2 accept", "S2 executes", "S2 replies", "S2>C1"]);
    take_over(&mut run, "S3", "S1");
    run.play(&["S3 orders m2", "S3>S1 accept", "S1 executes", "S1 replies", "S1>C2"]);
    assert!(!judge(Property::ClientsAgree, &run.world).holds());
}

// Slides 75 to 79.
#[test]
fn promise_reports_the_senders_own_orders() {
    let mut run = received("leader-change", "");
    run.play(&["S1 orders m1", "suspect S3"]);
    assert_eq!(run.rules("S3>S1 prepare"), "promise-with-report");
    assert_eq!(run.rules("S1>S3 promise"), "count-round-promise lead-round must-resend");
    assert_eq!(enabled_acts(&run, "S3"), 1, "resending comes before new orders");
    run.play(&["S3 resends"]);
    assert_eq!(accepted(&run, "S3", 1), "m1@3", "the request is resent in the new round");
    assert_eq!(enabled_acts(&run, "S3"), 0, "no new order before the learn");
    run.play(&["S3>S1 accept", "S1>S3 accepted", "S3 executes", "S3 orders m2"]);
}

// Slide 77, and part (a) of the rules: a server waits for the learn even after it stops leading.
#[test]
fn demoted_leader_executes_its_order_only_after_a_learn() {
    let mut run = received("leader-change", "");
    run.play(&["S1 orders m1", "S1>S2 accept", "suspect S3", "S3>S1 prepare"]);
    assert_eq!((leads(&run, "S1"), enabled_acts(&run, "S1")), (false, 0));
    assert_eq!(run.rules("S2>S1 accepted"), "note-learn");
    assert_eq!(run.rules("S1 executes"), "execute-after-learn");
}

// Slide 56: a learn identifies the accept that it acknowledges.
#[test]
fn learn_for_another_round_is_ignored() {
    let mut run = received("round-numbers", "");
    run.play(&["S1 orders m1", "S1>S2 accept"]);
    take_over(&mut run, "S3", "S2");
    run.play(&["S3 orders m2", "S3>S1 accept"]);
    assert_eq!(run.rules("S2>S1 accepted"), "ignore-learn", "S1 now holds m2 from round 3");
}

// The paper, section 7.
#[test]
fn report_with_the_highest_round_wins() {
    let mut run = received("all-to-all-learn", "");
    run.play(&["S1 orders m1", "S1>S4 accept", "crash S1"]);
    take_over(&mut run, "S2", "S3 S5");
    run.play(&["S2 orders m2", "S2>S5 accept", "crash S2"]);
    take_over(&mut run, "S3", "S4 S5");
    run.play(&["S3 resends"]);
    assert_eq!(accepted(&run, "S3", 1), "m2@3");
}

// Slide 78, with the partition healing after the others have executed. The last server to promise may lag the most.
#[test]
fn late_promise_makes_the_leader_resend() {
    let mut run = received("leader-change", "");
    run.play(&["S1 orders m1", "S1>S2 accept", "S2>S1 accepted", "S1 executes", "S2 executes"]);
    run.play(&["drop S1>S3 accept"]);
    take_over(&mut run, "S2", "S1");
    assert_eq!(enabled_acts(&run, "S2"), 2, "S1 and S2 have executed m1, so S2 can order m2 or reply");
    run.play(&["drop S2>S3 prepare"]);
    assert_eq!(run.rules("again S2"), "prepare-round-again");
    assert_eq!(run.rules("S2>S3 prepare"), "promise-round");
    assert_eq!(run.rules("S3>S2 promise"), "must-resend");
    run.play(&["S2 resends", "S2>S3 accept", "S3 executes"]);
    assert_eq!(executed(&run, "S3"), "m1");
}

// Slides 83 and 84.
#[test]
fn leader_of_five_needs_two_learns_and_followers_need_none() {
    let mut run = received("five-servers", "");
    run.play(&["S1 orders m1", "S1>S2 accept", "S1>S3 accept", "S2>S1 accepted"]);
    assert_eq!(enabled_acts(&run, "S1"), 0);
    run.play(&["S3>S1 accepted", "S1 executes", "S2 executes"]);
    assert_eq!((executed(&run, "S1"), executed(&run, "S2")), ("m1".into(), "m1".into()));
}

// Slide 86.
#[test]
fn learns_are_broadcast_and_the_accept_counts_as_one() {
    let mut run = received("all-to-all-learn", "");
    run.play(&["S1 orders m1", "S1>S2 accept", "S1>S3 accept"]);
    assert_eq!(run.count("S2>* accepted"), 4);
    assert_eq!(enabled_acts(&run, "S2"), 0, "S2 and the leader are only two of five");
    run.play(&["S3>S2 accepted"]);
    assert_eq!(run.rules("S2 executes"), "execute-learned");
    // S5 never receives the accept, and learns the request from three other servers.
    run.play(&["S2>S5 accepted", "S3>S5 accepted"]);
    assert_eq!(enabled_acts(&run, "S5"), 0);
    run.play(&["S1>S4 accept", "S4>S5 accepted", "S5 executes"]);
    assert_eq!(accepted(&run, "S5", 1), "m1@1", "the executed request is in the log");
}

// Slide 87.
#[test]
fn follower_waits_for_the_commit() {
    let mut run = received("await-commit", "");
    run.play(&["S1 orders m1", "S1>S2 accept", "S1>S3 accept", "S2>S1 accepted", "S3>S1 accepted"]);
    assert_eq!(
        (enabled_acts(&run, "S1"), enabled_acts(&run, "S2")),
        (2, 0),
        "the leader may execute, or order the next request"
    );
    run.play(&["S1 executes", "S1 commits", "S1>S2 commit"]);
    assert_eq!(run.rules("S2 executes"), "execute-committed");
}

// A leader commits its order only if a majority learned it, and not if another leader's order won the slot.
#[test]
fn leader_does_not_commit_a_superseded_order() {
    let mut run = received("await-commit", "servers=3");
    run.play(&["S1 orders m1"]);
    take_over(&mut run, "S2", "S3");
    run.play(&["S2 orders m2", "S2>S3 accept", "S3>S2 accepted", "S2 executes", "S2 commits"]);
    run.play(&["S2>S1 commit", "S1 executes"]);
    assert_eq!(executed(&run, "S1"), "m2", "although S1 ordered m1");
    assert_eq!(accepted(&run, "S1", 1), "m2@2", "S1 replaces its own order");
    assert!(run.apply(&run.event("S1 commits")).is_err());
}

// A leader that orders one request at a time has completed all earlier ones. A pipelining leader may not have.
#[test]
fn commit_implies_earlier_slots_only_without_pipelining() {
    for (one_at_a_time, offered) in [("yes", 1), ("no", 0)] {
        let mut run = received("await-commit", &format!("servers=3 one-at-a-time={one_at_a_time}"));
        run.play(&["S1 orders m1", "S1>S2 accept", "S1>S3 accept", "S2>S1 accepted", "S1 executes"]);
        run.play(&["S1 commits", "drop S1>S2 commit", "S1 orders m2", "S1>S2 accept"]);
        run.play(&["S2>S1 accepted", "S1 executes", "S1 commits", "S1>S2 commit"]);
        assert_eq!(enabled_acts(&run, "S2"), offered, "{one_at_a_time}");
    }
}

// Slide 89.
#[test]
fn one_promise_covers_many_slots() {
    let mut run = received("multi-paxos", "");
    take_over(&mut run, "S2", "S3");
    for (request, all) in [("m1", "m1"), ("m2", "m1 m2")] {
        run.play(&[
            &format!("S2 orders {request}"),
            "S2>S3 accept",
            "S3>S2 accepted",
            "S2 executes",
            "S3 executes",
        ]);
        assert_eq!((executed(&run, "S2"), executed(&run, "S3")), (all.into(), all.into()));
    }
    assert_eq!(run.count("S2>* prepare"), 1, "only the delayed prepare to S1 remains");
}

// The deck's servers never restart. This state is all that Paxos must persist to allow restarts.
#[test]
fn restart_keeps_the_round_and_the_accepted_and_executed_requests() {
    let mut run = received("multi-paxos", "");
    run.play(&["S1 orders m1", "S1>S2 accept", "S1>S3 accept"]);
    take_over(&mut run, "S3", "S2");
    run.play(&["crash S2", "restart S2", "crash S1", "restart S1"]);
    assert_eq!((round(&run, "S2"), accepted(&run, "S2", 1)), (3, "m1@1".into()));
    assert_eq!(
        (leads(&run, "S1"), accepted(&run, "S1", 1)),
        (false, "m1@1".into()),
        "a server never restarts as leader"
    );
    assert_eq!(server(&run, "S2").pending.len(), 0, "pending requests are lost");
    // S2's log shows that both S2 and the leader have accepted m1, which is a majority of three.
    run.play(&["S2 executes", "crash S2", "restart S2"]);
    assert_eq!(executed(&run, "S2"), "m1");
    run.play(&["suspect S1"]);
    assert_eq!(round(&run, "S1"), 4, "a round is never reused");
}

// Slides 90 to 92.
#[test]
fn single_instance_starts_with_a_prepare_and_orders_one_request() {
    let mut run = received("paxos", "");
    assert_eq!(run.world.leaders().len(), 0);
    take_over(&mut run, "S1", "S2");
    run.play(&["S1 orders m1", "S1>S2 accept", "S2>S1 accepted", "S1 executes"]);
    assert_eq!(enabled_acts(&run, "S1"), 1, "S1 can only reply");
}
