//! *Paxos Made Simple* §2.3 to §2.5, sentence by sentence: learning, progress, stable storage.

use crate::common::{ALL, Run, cluster, two};
use paxoscope::protocol::Numbering;
use paxoscope::protocol::synod::{Adoption, Config, Learning, Node as Synod, Rejections};
use paxoscope::sim::{NotEnabled, Schedule};

fn direct() -> Config {
    Config { learning: Learning::Direct, learners: vec!["l1".to_owned(), "l2".to_owned()], ..two() }
}

// §2.3: in the obvious algorithm, each acceptor notifies all learners whenever it accepts a proposal.
#[test]
fn acceptor_notifies_every_learner_on_accepting() {
    let mut run = Run::new(direct());
    run.phase1("A", 1, ALL).play(&["A accepts?", "A>top accept"]);
    assert_eq!(run.count("top>l1 accepted"), 1);
    assert_eq!(run.count("top>l2 accepted"), 1);
    assert_eq!(run.count("top>A accepted"), 1);
}

// §2.3: to learn, a learner must find out that a proposal was accepted by a majority.
#[test]
fn learner_needs_a_majority_of_votes() {
    let mut run = Run::new(direct());
    run.phase1("A", 1, ALL).play(&["A accepts?"]).every("A>* accept");
    assert_eq!(run.rules("top>l1 accepted"), "count-vote");
    run.is("l1", "learned=none");
    assert_eq!(run.rules("bot>l1 accepted"), "learn-from-quorum");
    run.is("l1", "learned=foo").is("l2", "learned=none");
    assert_eq!(run.rules("mid>l1 accepted"), "know-already");
    run.assert_safe();
}

// §2.3 with §2.2: a learner does not combine acceptances of equal values with different ballots.
#[test]
fn learner_counts_each_proposal_separately() {
    let config = cluster(&[("A", "foo"), ("B", "foo")], &["top", "mid", "bot"], &["l1"]);
    let mut run = Run::new(Config { learning: Learning::Direct, ..config });
    run.phase1("A", 1, "top mid").phase1("B", 2, "mid bot");
    run.phase2("A", "top").phase2("B", "bot").every("*>l1");
    let Synod::Learner(learner) = run.is("l1", "learned=none").synod("l1") else { panic!("a learner") };
    let votes: Vec<u32> = learner.votes.iter().map(|(_, voters)| voters.len()).collect();
    assert_eq!(votes, [1, 1]);
}

// §2.2 with plain ballots: a proposal is a ballot and a value. Its sender does not affect the count.
#[test]
fn equal_plain_proposals_from_two_proposers_count_together() {
    let config = cluster(&[("A", "foo"), ("B", "foo")], &["top", "mid", "bot"], &["l1"]);
    let mut run = Run::new(Config {
        numbering: Numbering::Plain,
        learning: Learning::Direct,
        promise_quorum: Some(1),
        ..config
    });
    run.phase1("A", 1, "top").phase1("B", 1, "bot");
    run.phase2("A", "top").phase2("B", "bot").every("*>l1");
    assert_eq!(run.chosen(), "foo");
    run.is("l1", "learned=foo");
}

// §2.3 with §2.1: a duplicated acceptance counts once.
#[test]
fn duplicated_vote_counts_once() {
    let mut run = Run::new(direct());
    run.phase1("A", 1, ALL).play(&["A accepts?", "A>top accept"]);
    run.play(&["twice top>l1 accepted"]).every("top>l1");
    run.is("l1", "learned=none; votes=((1,A), foo) 1/3");
}

// §2.1: only a single value may be chosen. In an unsafe variant, a learner that receives two chosen values reports the
// contradiction and keeps the first.
#[test]
fn learner_reports_conflicting_chosen_values() {
    for (learning, delivery) in
        [(Learning::Direct, "bot>l1 accepted 2"), (Learning::ViaProposer, "B>l1 success")]
    {
        let mut run = Run::new(Config { adoption: Adoption::Own, learning, ..two() });
        run.phase1("A", 1, ALL).phase2("A", ALL).phase1("B", 2, ALL).phase2("B", ALL);
        match learning {
            Learning::Direct => run.every("*>l1 accepted 1").play(&["top>l1 accepted 2"]),
            Learning::ViaProposer => run.play(&["A tells", "A>l1 success", "B tells"]),
        };
        run.is("l1", "learned=foo");
        let before = run.world.ledger().learned.len();
        assert_eq!(run.rules(delivery), "learn-contradiction");
        run.is("l1", "learned=foo");
        assert_eq!(run.world.ledger().learned.len(), before + 1);
    }
}

// §2.3: to save messages, acceptors notify one distinguished process, which informs the learners.
#[test]
fn acceptors_can_notify_only_the_proposer() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", ALL);
    assert_eq!(run.count("*>l1"), 0);
    assert_eq!(run.rules("A tells"), "announce");
    assert_eq!(run.rules("A>l1 success"), "learn-from-proposer");
    let again = run.event("A tells");
    assert_eq!(run.apply(&again), Err(NotEnabled::ActNotAllowed));
}

// §2.3: because of message loss, a value could be chosen without any learner finding out. A proposer can then issue a
// new proposal, using the normal algorithm, from which the learner learns the value.
#[test]
fn learner_catches_up_through_a_new_proposal() {
    let mut run = Run::new(direct());
    run.phase1("A", 1, ALL).play(&["A accepts?"]).every("A>* accept");
    let lost = run.flying("*>l1").len();
    for _ in 0..lost {
        run.play(&["drop *>l1"]);
    }
    assert_eq!(run.chosen(), "foo");
    run.is("l1", "learned=none");
    run.phase1("B", 2, ALL).phase2("B", ALL).every("*>l1");
    run.is("l1", "learned=foo");
}

// §2.3: a learner loses its value in a crash, and can learn it again.
#[test]
fn restarted_learner_can_learn_again() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", ALL).play(&["A tells", "twice A>l1", "A>l1"]);
    run.is("l1", "learned=foo");
    run.play(&["crash l1", "restart l1"]).is("l1", "learned=none").assert_safe();
    assert_eq!(run.rules("A>l1 success"), "learn-from-proposer");
    run.is("l1", "learned=foo");
}

// §2.4: p completes phase 1 for n1, q for n2 > n1; p's accepts are ignored; p begins again with n3 > n2, q's accepts
// are ignored, and so on.
#[test]
fn two_proposers_can_duel_forever() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL);
    for round in 1..100 {
        let (late, next) = if round % 2 == 1 { ("A", "B") } else { ("B", "A") };
        run.phase1(next, round + 1, ALL).play(&[&format!("{late} accepts?")]);
        for acceptor in ALL.split_whitespace() {
            assert_eq!(run.rules(&format!("{late}>{acceptor} accept {round}")), "ignore-accept");
        }
    }
    assert!(run.world.ledger().acceptances.is_empty());
    assert_eq!(run.count("*>*"), 0);
}

// §2.4: a distinguished proposer that can reach a majority, with a number above all others, has a proposal accepted.
#[test]
fn distinguished_proposer_with_a_majority_succeeds() {
    let mut run = Run::new(two());
    run.phase1("B", 8, ALL).play(&["crash B", "crash bot"]);
    run.phase1("A", 9, "top mid").phase2("A", "top mid").play(&["A tells", "A>l1"]);
    run.is("l1", "learned=foo");
    assert_eq!(run.chosen(), "foo");
}

// §2.4: a proposer that abandons and retries on learning of a higher number eventually picks one that is high enough.
#[test]
fn retrying_proposer_reaches_a_high_enough_ballot() {
    for rejections in [Rejections::Silent, Rejections::Answered] {
        let mut run = Run::new(Config { rejections, ..two() });
        run.phase1("B", 40, ALL).play(&["crash B"]);
        let mut tries = 0;
        while run.chosen().is_empty() {
            let event = Schedule::InOrder.next(&run.world).expect("A keeps retrying");
            tries += usize::from(matches!(event, paxoscope::sim::Event::Fire(..)));
            run.apply(&event).expect("scheduled events are enabled");
        }
        let is_silent = rejections == Rejections::Silent;
        assert_eq!(tries > 15, is_silent, "{tries} tries: a rejection saves most of them");
    }
}

// §2.4: safety does not depend on the election, even if two proposers both act as leader.
#[test]
fn two_leaders_at_once_are_safe() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase1("B", 2, ALL).play(&["A accepts?", "B accepts?"]);
    for route in ["A>top", "B>top", "B>mid", "A>mid", "A>bot", "B>bot"] {
        run.play(&[&format!("{route} accept")]);
    }
    run.is("top", "accepted=((2,B), bar)");
    assert_eq!(run.chosen(), "bar");
}

// §2.5: stable storage survives a crash, so an acceptor's promise still binds it after a restart.
#[test]
fn promise_binds_after_a_restart() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase1("B", 2, ALL);
    run.play(&["crash mid", "restart mid", "A accepts?"]);
    assert_eq!(run.rules("A>mid accept"), "ignore-accept");
}

// §2.5: an acceptor records its response before sending it, so a later crash cannot undo the response.
#[test]
fn acceptor_persists_its_response_before_sending() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?", "A>top accept"]);
    assert_eq!(run.count("top>A accepted"), 1);
    run.play(&["crash top", "restart top"]).is("top", "accepted=((1,A), foo)");
    run.play(&["top>A accepted"]).is("A", "acceptances=1/3");
}

// §2.5: different proposers choose their numbers from disjoint sets, whichever ballots they have seen.
#[test]
fn proposers_use_disjoint_sets_of_ballots() {
    let config = Config {
        numbering: Numbering::Plain,
        ..cluster(&[("A", "1"), ("B", "2"), ("C", "3")], &["top"], &[])
    };
    assert_eq!(config.validate(), Ok(Vec::new()));
    let mut owners = std::collections::BTreeMap::new();
    for proposer in config.proposer_ids() {
        for floor in 0..200 {
            let next = config.next_round(proposer, floor).expect("the round is below the maximum");
            assert!(next > floor);
            assert_eq!(*owners.entry(next).or_insert(proposer), proposer);
        }
    }
}

// §2.5: each proposer remembers, in stable storage, the highest number it used, and begins again above it.
#[test]
fn restarted_proposer_never_reuses_a_ballot() {
    let mut run = Run::new(two());
    run.phase1("A", 7, "top").play(&["crash A", "restart A"]);
    run.is("A", "number=(7,A); phase=idle; promises=0/3");
    for round in [1, 6, 7] {
        let event = run.event(&format!("A prepares {round}"));
        assert_eq!(run.apply(&event), Err(NotEnabled::ActNotAllowed), "{round}");
    }
    run.play(&["A prepares 8"]);
}

// §2.5: a proposer loses all other state in a crash, including a value requested during the run.
#[test]
fn restarted_proposer_keeps_only_its_ballot() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["ask A other"]).phase2("A", "top mid");
    assert_eq!(run.chosen(), "other");
    run.play(&["crash A", "restart A"]);
    run.is("A", "wants=foo; phase=idle; acceptances=0/3; proposing=none");
    let Synod::Proposer(proposer) = run.synod("A") else { panic!("a proposer") };
    assert!(!proposer.announced);
}
