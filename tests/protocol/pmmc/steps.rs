//! Single steps of Paxos Made Moderately Complex: the rules that each node applies to each message.

use crate::common::Run;
use crate::common::pmmc::holds;
use paxoscope::check::{Lack, Property, lack};
use paxoscope::protocol::{Ballot, Node, Value, pmmc};
use paxoscope::sim::Event;

/// Starts a run of the default cluster with these settings.
fn run(settings: &[(&str, &str)]) -> Run {
    Run::with("pmmc", settings)
}

fn replica<'a>(run: &'a Run, name: &str) -> &'a pmmc::Replica {
    let Node::Pmmc(pmmc::Node::Replica(replica)) = run.world.node(run.node(name)) else { panic!("{name}") };
    replica
}

fn leader<'a>(run: &'a Run, name: &str) -> &'a pmmc::Leader {
    let Node::Pmmc(pmmc::Node::Leader(leader)) = run.world.node(run.node(name)) else { panic!("{name}") };
    leader
}

/// Returns the acceptor's ballot, as a round and a leader's name, and its number of pvalues.
fn acceptor(run: &Run, name: &str) -> (Option<(u32, String)>, usize) {
    let Node::Pmmc(pmmc::Node::Acceptor(acceptor)) = run.world.node(run.node(name)) else { panic!("{name}") };
    let name = |ballot: paxoscope::protocol::Ballot| {
        (ballot.round, run.world.setup().name(ballot.proposer).to_owned())
    };
    (acceptor.ballot.map(name), acceptor.accepted.len())
}

/// Returns the leader's proposal for a slot, and whether it is decided.
fn proposal(run: &Run, name: &str, slot: u32) -> Option<(String, bool)> {
    let proposal = leader(run, name).proposals.get(slot)?;
    Some((proposal.command.value.as_str().to_owned(), proposal.is_decided))
}

/// Delivers messages until none is in flight.
fn settle(run: &mut Run) {
    while let Some(id) = run.world.in_flight().first().map(|packet| packet.id) {
        run.apply(&Event::Deliver(id)).expect("the message is in flight");
    }
}

/// Asserts the safety properties of a replicated log.
fn assert_safe(run: &Run) {
    for property in
        [Property::SlotAgreement, Property::LogsAgree, Property::PromisesKept, Property::Linearizable]
    {
        assert!(holds(property, &run.world), "{property:?} after {:?}", run.events);
    }
}

/// Completes phase 1 for a leader with all acceptors.
fn elect(run: &mut Run, name: &str, round: u32) {
    run.play(&[&format!("{name} prepares {round}")]);
    for acceptor in ["a1", "a2", "a3"] {
        run.play(&[
            &format!("{name}>{acceptor} prepare {round}"),
            &format!("{acceptor}>{name} promise {round}"),
        ]);
    }
}

fn named_ballot(round: u32, leader: &str) -> (u32, String) {
    (round, leader.to_owned())
}

#[test]
fn acceptor_adopts_only_higher_ballots_and_replies_with_its_own() {
    for accept in ["equal", "at-least", "any"] {
        let mut run = run(&[("accept", accept)]);
        run.play(&["L1 prepares 0", "L0 prepares 0", "twice L1>a1 prepare"]);
        assert_eq!(run.rules("L1>a1 prepare"), "adopt-ballot");
        assert_eq!(run.rules("L1>a1 prepare"), "keep-ballot", "the same ballot again");
        assert_eq!(run.rules("L0>a1 prepare"), "keep-ballot", "a lower ballot");
        assert_eq!(acceptor(&run, "a1"), (Some(named_ballot(0, "L1")), 0));
        let answer = run.oldest("a1>L0 promise").message.ballot().expect("a ballot");
        assert_eq!(answer.proposer, run.node("L1"), "{accept}");
    }
}

/// Compares the accept guard of the paper and the deck, the guard of the TLA+ specification, and no guard.
#[test]
fn accept_guards_differ_on_unadopted_ballots() {
    let tries = |accept: &str| {
        let mut run = run(&[("accept", accept), ("clients", "0"), ("application", "none")]);
        let value = Value::new("A");
        run.apply(&Event::Request(run.node("R1"), value)).expect("replicas take requests");
        run.play(&["R1>L0 propose", "R1>L1 propose"]);
        // L1 is elected by a2 and a3. When L1's pvalue arrives, a1 has adopted no ballot.
        run.play(&["L1 prepares 0", "L1>a2 prepare", "L1>a3 prepare", "a2>L1 promise", "a3>L1 promise"]);
        let unadopted = run.rules("L1>a1 accept");
        let own = run.rules("L1>a2 accept");
        (unadopted, own, acceptor(&run, "a1"))
    };
    assert_eq!(tries("equal"), ("refuse-unadopted".into(), "accept-pvalue".into(), (None, 0)));
    assert_eq!(
        tries("at-least"),
        ("accept-pvalue".into(), "accept-pvalue".into(), (Some(named_ballot(0, "L1")), 1))
    );
    assert_eq!(
        tries("any"),
        ("accept-pvalue".into(), "accept-pvalue".into(), (Some(named_ballot(0, "L1")), 1))
    );
}

#[test]
fn lower_ballot_pvalue_is_rejected_unless_unguarded() {
    for (accept, rule) in
        [("equal", "refuse-pvalue"), ("at-least", "refuse-pvalue"), ("any", "accept-pvalue")]
    {
        let mut run = run(&[("accept", accept), ("requests", "1")]);
        elect(&mut run, "L0", 0);
        run.play(&["C1 sends", "C1>R1 request", "R1>L0 propose", "L1 prepares 0", "L1>a1 prepare"]);
        assert_eq!(run.rules("L0>a1 accept"), rule, "{accept}");
        assert_eq!(acceptor(&run, "a1").1, usize::from(accept == "any"));
    }
}

/// A lower ballot replaces a higher one, so the acceptor promises both leaders.
#[test]
fn acceptor_without_promises_adopts_lower_ballots() {
    let mut run = run(&[("ballots", "every")]);
    run.play(&["L1 prepares 0", "L0 prepares 0", "twice L0>a1 prepare", "L1>a1 prepare"]);
    assert_eq!(run.rules("L0>a1 prepare"), "adopt-lower-ballot");
    assert_eq!(run.rules("L0>a1 prepare"), "keep-ballot", "the same ballot again");
    assert_eq!(acceptor(&run, "a1").0, Some(named_ballot(0, "L0")));
    let answers: Vec<_> = run.flying("a1>* promise").iter().map(|packet| packet.message.ballot()).collect();
    let of = |name| Some(Ballot { round: 0, proposer: run.node(name) });
    assert_eq!(answers, [of("L1"), of("L0"), of("L0")]);
}

/// The leader counts acceptances of A from two different ballots, so no pvalue has a majority. B is then chosen, and
/// the replicas diverge permanently.
#[test]
fn counting_equal_commands_announces_a_false_decision() {
    let mut run = run(&[("clients", "0"), ("application", "none"), ("answers", "command")]);
    run.play(&["ask R1 A", "R1>L0 propose", "ask R2 B", "R2>L1 propose"]);
    run.play(&["L0 prepares 0", "L0>a1 prepare", "L0>a2 prepare", "a1>L0 promise", "a2>L0 promise"]);
    run.play(&["L1 prepares 0", "L1>a2 prepare", "L1>a3 prepare", "a2>L1 promise", "a3>L1 promise"]);
    // A has one acceptance on 0.0, and B one on 0.1.
    run.play(&["L0>a1 accept", "L1>a2 accept", "L0>a3 accept", "a3>L0 accepted"]);
    run.play(&["L0 prepares 1", "L0>a1 prepare 1", "L0>a3 prepare 1", "a1>L0 promise 1"]);
    let rules = run.rules("a3>L0 promise 1");
    assert_eq!(rules, "count-adoption adopted send-commander count-equal-command");
    run.play(&["L0>a3 accept 1"]);
    assert_eq!(run.rules("a3>L0 accepted 1"), "count-pvalue decide-slot");
    assert!(holds(Property::LearnedIsChosen, &run.world));
    run.play(&["L0>R1 success"]);
    assert!(run.world.ledger().chosen.is_empty() && !holds(Property::LearnedIsChosen, &run.world));
    // L1 receives reports of A on 0.0 and B on 0.1.
    run.play(&["L1>a3 accept", "a3>L1 accepted", "L1 prepares 1", "L1>a1 prepare 1", "L1>a2 prepare 1"]);
    run.play(&["a1>L1 promise 1", "a2>L1 promise 1", "L1>a1 accept 1", "L1>a2 accept 1"]);
    assert!(holds(Property::LogsAgree, &run.world));
    run.play(&["a1>L1 accepted 1", "L1>R2 success"]);
    assert!(!holds(Property::LogsAgree, &run.world));
}

/// An elected leader needs only the phase 2 quorum. The phase 1 quorum is needed again at the next election.
#[test]
fn elected_leader_needs_only_the_accept_quorum() {
    let mut run = run(&[("promise-quorum", "3"), ("accept-quorum", "1")]);
    run.play(&["L0 prepares 0"]).every("L0>* prepare").every("*>L0 promise");
    run.play(&["crash a1"]);
    assert_eq!(lack(&run.world), None);
    run.play(&["crash L0"]);
    assert_eq!(lack(&run.world), Some((Lack::Voters(2), 3)));
}

/// For each slot, the pvalue with the highest ballot overrides the leader's own proposal.
#[test]
fn new_leader_adopts_the_pvalue_with_the_highest_ballot() {
    let mut run = run(&[("clients", "2"), ("requests", "1")]);
    run.play(&["C1 sends", "C1>R1 request", "R1>L0 propose", "C2 sends", "C2>R2 request", "R2>L1 propose"]);
    elect(&mut run, "L0", 0);
    run.play(&["L0>a1 accept 0"]);
    // L1 gets no promise from a1 and proposes B, which a2 accepts on a higher ballot.
    run.play(&["L1 prepares 0", "L1>a2 prepare", "L1>a3 prepare", "a2>L1 promise", "a3>L1 promise"]);
    run.play(&["L1>a2 accept 0"]);
    assert_eq!(proposal(&run, "L1", 1), Some(("B".into(), false)));
    // L0 receives both pvalues and adopts B.
    run.play(&["L0>a2 accept 0", "a2>L0 accepted", "L0 prepares 1", "L0>a1 prepare 1", "L0>a2 prepare 1"]);
    assert_eq!(run.rules("a1>L0 promise 1"), "count-adoption");
    assert_eq!(run.rules("a2>L0 promise 1"), "count-adoption adopted take-over-pvalue send-commander");
    assert_eq!(proposal(&run, "L0", 1), Some(("B".into(), false)));
    settle(&mut run);
    assert_eq!(replica(&run, "R1").executed.first(1), replica(&run, "R2").executed.first(1));
    assert_safe(&run);
}

#[test]
fn leader_keeps_the_first_proposal_for_a_slot() {
    let mut run = run(&[("clients", "2"), ("requests", "1"), ("leaders", "1")]);
    run.play(&["C1 sends", "C1>R1 request", "C2 sends", "C2>R2 request", "twice R1>L0 propose"]);
    assert_eq!(run.rules("R1>L0 propose"), "note-proposal");
    assert_eq!(run.rules("R1>L0 propose"), "know-proposal");
    assert_eq!(run.rules("R2>L0 propose"), "slot-taken");
    assert_eq!(proposal(&run, "L0", 1), Some(("A".into(), false)));
    // B is not lost: once A is decided, R2 proposes B again for the next slot.
    elect(&mut run, "L0", 0);
    run.play(&["L0>a1 accept", "L0>a2 accept", "a1>L0 accepted", "a2>L0 accepted"]);
    assert_eq!(run.rules("L0>R2 success"), "note-decision take-back execute-slot propose-slot");
    assert_eq!((replica(&run, "R2").slot_in, replica(&run, "R2").slot_out), (3, 2));
    // The leader answers a repeated proposal for slot 1 with the decision.
    run.play(&["again R1"]);
    assert_eq!(run.rules("R1>L0 propose"), "tell-decided");
    settle(&mut run);
    for name in ["R1", "R2"] {
        assert_eq!(replica(&run, name).executed.values().len(), 2, "{name}");
    }
}

#[test]
fn command_decided_twice_is_executed_once() {
    let mut run = run(&[("clients", "2"), ("requests", "1"), ("leaders", "1")]);
    elect(&mut run, "L0", 0);
    // R1 proposes A for slot 1; R2 proposes B for it, and A for slot 2.
    run.play(&["C1 sends", "C2 sends", "C1>R1 request", "C2>R2 request", "C1>R2 request"]);
    run.play(&["R1>L0 propose", "R2>L0 propose", "R2>L0 propose"]);
    run.every("L0>* accept").every("*>L0 accepted");
    let last = "L0>R1 success";
    run.play(&[last]);
    assert_eq!(run.rules(last), "note-decision skip-slot");
    assert_eq!(replica(&run, "R1").executed.values(), [&Value::new("A")]);
    assert_eq!(replica(&run, "R1").slot_out, 3);
    settle(&mut run);
    assert_safe(&run);
}

#[test]
fn lost_response_is_resent_unchanged() {
    let mut run =
        run(&[("requests", "2"), ("operations", "Append k x; Get k"), ("leaders", "1"), ("replicas", "1")]);
    elect(&mut run, "L0", 0);
    run.play(&["C1 sends", "C1>R1 request", "R1>L0 propose"]);
    run.every("L0>* accept").every("*>L0 accepted");
    run.play(&["L0>R1 success", "drop R1>C1 reply", "fire C1"]);
    assert_eq!(run.rules("C1>R1 request"), "respond-again");
    run.play(&["twice R1>C1 reply"]);
    assert_eq!(run.rules("R1>C1 reply"), "take-result");
    assert_eq!(run.rules("R1>C1 reply"), "know-result");
    assert_eq!(replica(&run, "R1").executed.len(), 1, "appended once");
    run.play(&["C1 sends"]);
    settle(&mut run);
    let responses: Vec<_> = run.world.ledger().calls.iter().filter_map(|call| call.answer.clone()).collect();
    assert_eq!(responses[1].0, Value::new("x"));
}

#[test]
fn replica_catches_up_after_missing_a_decision() {
    let mut run = run(&[("requests", "2"), ("leaders", "1")]);
    elect(&mut run, "L0", 0);
    for lost in [true, false] {
        run.play(&["C1 sends", "C1>R1 request", "drop C1>R2 request", "R1>L0 propose"]);
        run.every("L0>* accept").every("*>L0 accepted");
        run.play(&["L0>R1 success", "R1>C1 reply"]);
        if lost {
            run.play(&["drop L0>R2 success"]);
        }
    }
    assert_eq!(run.rules("L0>R2 success"), "note-decision await-slot");
    assert_eq!(replica(&run, "R2").slot_out, 1);
    assert_eq!(run.rules("again R2"), "catch-up");
    assert_eq!(run.rules("R2>R1 inquire"), "help-up");
    run.play(&["twice R1>R2 state"]);
    assert_eq!(run.rules("R1>R2 state"), "take-state");
    assert_eq!(run.rules("R1>R2 state"), "know-state");
    let (a, b) = (replica(&run, "R1"), replica(&run, "R2"));
    assert_eq!(
        (&a.executed, &a.store, &a.answers, a.slot_out),
        (&b.executed, &b.store, &b.answers, b.slot_out)
    );
}

/// A configuration takes effect WINDOW slots after its command. Unused slots before that are filled with no-ops.
#[test]
fn new_configuration_takes_effect_one_window_later() {
    for window in [1, 2, 5] {
        let mut run = run(&[
            ("requests", "2"),
            ("configurations", "2"),
            ("leaders", "1"),
            ("replicas", "1"),
            ("window", &window.to_string()),
            ("operations", "Reconfigure 2; Get k"),
        ]);
        let first =
            run.world.setup().name(run.world.setup().proposers().next().expect("a leader")).to_owned();
        elect(&mut run, &first, 0);
        run.play(&["C1 sends"]);
        settle(&mut run);
        let replica = replica(&run, "R1");
        assert_eq!(replica.configurations, [(1, 0), (1 + window, 1)], "{window}");
        assert_eq!(replica.slot_out, 1 + window, "{window}: the slots in between are filled");
        run.play(&["C1 sends"]);
        let second = run.world.setup().proposers().nth(1).expect("a leader of the other configuration");
        let request = run.oldest("C1>R1 request").id;
        run.apply(&Event::Deliver(request)).expect("the message is in flight");
        let to: Vec<_> = run.world.in_flight().iter().map(|packet| packet.to).collect();
        assert_eq!(to, [second], "{window}: the proposal goes to the new leader");
    }
}

/// A `Reconfigure` command that names an unknown configuration returns "no".
#[test]
fn unknown_configuration_is_rejected() {
    let mut run = run(&[("requests", "1"), ("leaders", "1"), ("operations", "Reconfigure 2")]);
    elect(&mut run, "L0", 0);
    run.play(&["C1 sends"]);
    settle(&mut run);
    let call = run.world.ledger().calls.get(0).expect("a request was sent").clone();
    assert_eq!(call.answer.map(|(result, _)| result), Some(Value::new("no")));
    assert_eq!(replica(&run, "R1").configurations, [(1, 0)]);
}
