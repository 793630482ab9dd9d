//! *Paxos Made Simple* §2.1 and §2.2 to P2c, sentence by sentence: the problem, and when a value is chosen. The two
//! phases are in `rules_phases.rs`, §2.3 to §2.5 in `rules_progress.rs`.

use crate::common::{ALL, Run, cluster, two};
use paxoscope::protocol::Act;
use paxoscope::protocol::synod::{Adoption, Config};
use paxoscope::sim::{Event, NotEnabled};

// §2.1: only a value that has been proposed may be chosen.
#[test]
fn only_a_proposed_value_is_chosen() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", "top");
    assert_eq!(run.chosen(), "", "one acceptance of three chooses nothing");
    assert!(run.world.ledger().proposed.iter().all(|v| v.as_str() == "foo"), "B proposed nothing");
    run.play(&["A>mid accept"]);
    assert_eq!(run.chosen(), "foo");
}

// §2.1: if no value is proposed, then no value should be chosen. A proposer without a value cannot propose, and no
// number of promises chooses a value.
#[test]
fn no_value_is_chosen_unless_proposed() {
    let mut run = Run::new(cluster(&[("A", "foo"), ("B", "")], &["top", "mid", "bot"], &["l1"]));
    let proposes = Event::Act(run.phase1("B", 1, ALL).node("B"), Act::SendAccept);
    assert_eq!(run.apply(&proposes), Err(NotEnabled::ActNotAllowed));
    for round in 2..20 {
        run.phase1("A", round, ALL).play(&["crash A", "restart A"]);
    }
    assert_eq!(run.world.ledger().proposed, []);
    assert_eq!(run.chosen(), "");
    run.is("l1", "learned=none");
}

// §2.1: a value that a proposer merely wants is not proposed yet, and only a single value is chosen.
#[test]
fn only_a_single_value_is_chosen() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", "top mid");
    run.phase1("B", 2, "mid bot").phase2("B", "mid bot");
    assert_eq!(run.chosen(), "foo");
    assert_eq!(run.world.ledger().chosen.len(), 2, "two proposals, one value");
}

// §2.1: a process never learns that a value has been chosen unless it has been.
#[test]
fn learner_does_not_learn_before_a_value_is_chosen() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", "top");
    let tells = run.event("A tells");
    assert_eq!(run.apply(&tells), Err(NotEnabled::ActNotAllowed));
    run.play(&["A>mid accept", "mid>A accepted", "A tells", "A>l1 success"]).is("l1", "learned=foo");
    run.assert_safe();
}

// §2.1: agents may fail by stopping and may restart. The chosen value must survive even if all of them do.
#[test]
fn chosen_value_survives_a_crash_of_every_node() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", "top mid");
    for name in ["A", "B", "top", "mid", "bot", "l1"] {
        run.play(&[&format!("crash {name}")]);
    }
    for name in ["A", "B", "top", "mid", "bot", "l1"] {
        run.play(&[&format!("restart {name}")]);
    }
    run.phase1("B", 2, "mid bot").phase2("B", "mid bot");
    assert_eq!(run.chosen(), "foo");
}

// §2.1: a single process may act as more than one agent. Each server here is a proposer and an acceptor.
#[test]
fn one_process_plays_several_roles() {
    let mut run = Run::with("attempt-4-continued", &[("servers", "S1 wants foo; S2 wants bar; S3")]);
    run.phase1("S1", 1, "S1 S2").phase2("S1", "S1 S2");
    assert_eq!(run.chosen(), "foo", "S1 has accepted its own proposal");
    run.phase1("S2", 2, "S2 S3").phase2("S2", "S2 S3");
    assert_eq!(run.chosen(), "foo", "S2 reported to itself what it had accepted");
}

// §2.1: messages can take arbitrarily long, can be duplicated and can be lost, but are not corrupted.
#[test]
fn duplicate_equals_the_original_message() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "twice A>top prepare"]);
    let both = run.flying("A>top prepare");
    assert_eq!(both.len(), 2);
    assert_eq!(both[0].message, both[1].message);
    assert_eq!(both[1].copy_of, Some(both[0].id));
}

// §2.2: the easiest way is a single acceptor, which chooses the first proposed value that it receives.
#[test]
fn single_acceptor_chooses_the_first_value_it_accepts() {
    let mut run = Run::new(cluster(&[("A", "foo"), ("B", "bar")], &["one"], &[]));
    run.phase1("A", 1, "one").phase2("A", "one");
    run.phase1("B", 2, "one").phase2("B", "one");
    assert_eq!(run.chosen(), "foo");
}

// §2.2: but the failure of that acceptor makes any further progress impossible.
#[test]
fn crash_of_a_single_acceptor_blocks_progress() {
    let mut run = Run::new(cluster(&[("A", "foo")], &["one"], &[]));
    run.play(&["crash one", "A prepares 1"]).every("A>one");
    assert_eq!(run.count("*>*"), 0);
    let accept = run.event("A accepts?");
    assert_eq!(run.apply(&accept), Err(NotEnabled::ActNotAllowed));
}

// §2.2: a value is chosen when a large enough set has accepted it. A majority is large enough for any number of
// acceptors.
#[test]
fn value_is_chosen_exactly_at_a_majority() {
    for count in 1..=Config::ACCEPTORS_MAX {
        let names: Vec<String> = (1..=count).map(|i| format!("A{i}")).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let majority = count / 2 + 1;
        let mut run = Run::new(cluster(&[("P", "foo")], &names, &[]));
        run.phase1("P", 1, &names.join(" ")).phase2("P", &names[..majority - 1].join(" "));
        assert_eq!(run.chosen(), "");
        run.play(&[&format!("P>{} accept", names[majority - 1])]);
        assert_eq!(run.chosen(), "foo");
    }
}

// §2.2: any two majorities have at least one acceptor in common.
#[test]
fn any_two_majorities_intersect() {
    for count in 1..=Config::ACCEPTORS_MAX {
        let config = Config::apart(1, count, 0);
        let sizes = (config.promise_quorum() + config.accept_quorum()) as usize;
        assert!(sizes > count, "quorums of {count} acceptors can be disjoint");
    }
}

// §2.2, P1: an acceptor must accept the first proposal that it receives. It need not have answered a prepare.
#[test]
fn acceptor_accepts_the_first_proposal_it_receives() {
    let mut run = Run::new(two());
    run.phase1("A", 1, "top mid").play(&["A accepts?"]);
    run.is("bot", "promised=none; accepted=none");
    assert_eq!(run.rules("A>bot accept"), "accept");
    run.is("bot", "promised=(1,A); accepted=((1,A), foo)");
}

// §2.2: each acceptor could have accepted a value with no single one accepted by a majority; so an acceptor must be
// allowed to accept more than one proposal.
#[test]
fn acceptor_may_accept_more_than_one_proposal() {
    let mut run = Run::new(cluster(&[("A", "1"), ("B", "2"), ("C", "3")], &["top", "mid", "bot"], &[]));
    run.phase1("A", 1, "top mid").phase2("A", "top");
    run.phase1("B", 2, "mid bot").phase2("B", "mid");
    run.play(&["C prepares 3"]).every("C>bot").every("bot>C");
    run.play(&["C>mid prepare", "mid>C promise"]).phase2("C", "bot");
    assert_eq!(run.chosen(), "", "three acceptors, three proposals");
    run.phase1("A", 4, ALL).phase2("A", ALL);
    assert_eq!(run.chosen(), "2", "C adopted 2, so A must adopt it");
    run.is("top", "accepted=((4,A), 2)");
}

// §2.2: different proposals have different numbers. Ballots with the same round differ in their proposer.
#[test]
fn equal_rounds_of_two_proposers_are_different_ballots() {
    let mut run = Run::new(two());
    run.phase1("A", 5, "top mid").play(&["B prepares 5"]);
    assert_eq!(run.rules("B>top prepare"), "promise-fresh", "(5,B) is above (5,A)");
    run.play(&["A accepts?"]);
    assert_eq!(run.rules("A>top accept"), "ignore-accept");
}

// §2.2: a value is chosen when a majority accepts a single proposal. Equal values with different ballots do not add up.
#[test]
fn equal_values_with_different_ballots_are_not_chosen() {
    let mut run = Run::new(cluster(&[("A", "foo"), ("B", "foo")], &["top", "mid", "bot"], &[]));
    run.phase1("A", 1, "top mid").phase1("B", 2, "mid bot");
    run.phase2("A", "top").phase2("B", "bot");
    run.is("top", "accepted=((1,A), foo)").is("bot", "accepted=((2,B), foo)");
    assert_eq!(run.chosen(), "");
}

// §2.2, P2: several proposals may be chosen, all with the same value.
#[test]
fn higher_chosen_proposals_have_the_same_value() {
    let mut run = Run::new(two());
    for (round, proposer) in [(1, "A"), (2, "B"), (3, "A"), (4, "B")] {
        run.phase1(proposer, round, ALL).phase2(proposer, ALL);
        assert_eq!(run.chosen(), "foo");
    }
    assert_eq!(run.world.ledger().chosen.len(), 4);
}

// §2.2, P2a: every higher-numbered proposal accepted by any acceptor has the chosen value, even if the acceptor missed
// the earlier ballot.
#[test]
fn lagging_acceptor_accepts_only_the_chosen_value() {
    let mut run = Run::new(two());
    run.phase1("A", 1, "top mid").phase2("A", "top mid");
    run.phase1("B", 2, "bot mid").play(&["B accepts?", "B>bot accept"]);
    run.is("bot", "accepted=((2,B), foo)");
}

// §2.2, P2b: every higher-numbered proposal issued by any proposer has the chosen value.
#[test]
fn later_proposer_issues_the_chosen_value() {
    let mut run = Run::new(two());
    run.phase1("A", 1, "top mid").phase2("A", "top mid");
    run.phase1("B", 2, "bot top").play(&["B accepts?"]);
    assert_eq!(run.message_text("B>bot accept"), "accept (2,B) foo");
}

// §2.2, P2c (a): if no acceptor of a majority has accepted anything below n, any value may be proposed under n.
#[test]
fn proposer_uses_its_own_value_if_none_is_reported() {
    let mut run = Run::new(two());
    run.phase1("A", 1, "top mid").phase2("A", "top");
    run.phase1("B", 2, "mid bot");
    assert_eq!(run.rules("B accepts?"), "propose-own");
    assert_eq!(run.message_text("B>mid accept"), "accept (2,B) bar");
}

// §2.2, P2c (b): otherwise the value is that of the highest-numbered proposal that the majority accepted, in whatever
// order the promises arrive.
#[test]
fn proposer_adopts_the_highest_reported_proposal() {
    for order in ["top mid", "mid top", "bot top", "top bot"] {
        let mut run = Run::new(two());
        run.phase1("A", 1, ALL).phase1("B", 2, "mid bot");
        run.phase2("A", "top").phase2("B", "mid bot");
        run.phase1("A", 3, order);
        assert_eq!(run.rules("A accepts?"), "adopt");
        assert_eq!(run.message_text("A>top accept"), "accept (3,A) bar", "order {order}");
        assert_eq!(run.chosen(), "bar");
    }
}

// §2.2: P2c exists because agreement fails without it.
#[test]
fn two_values_are_chosen_without_adoption() {
    let mut run = Run::new(Config { adoption: Adoption::Own, ..two() });
    run.phase1("A", 1, "top mid").phase2("A", "top mid");
    run.phase1("B", 2, "mid bot");
    assert_eq!(run.rules("B accepts?"), "propose-own-anyway");
    run.every("B>* accept");
    assert_eq!(run.world.ledger().chosen_values().len(), 2);
}
