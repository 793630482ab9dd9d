//! Regression tests for rules that released versions had wrong.

use crate::common::cases::case;
use crate::common::lessons::played;
use paxoscope::check::{Experiment, Property, judge, properties};
use paxoscope::lesson::{Lesson, examine, parse, warnings};
use paxoscope::sim::{Event, World};
use std::rc::Rc;

/// Plays a lesson as far as its steps are possible. Returns the last state and the number of failed lines.
fn play(lesson: &Lesson) -> (World, usize) {
    let (run, failures) = examine(lesson);
    let mut world = World::new(Rc::clone(&lesson.setup));
    for event in &run.events {
        world.apply(event).expect("enabled");
    }
    (world, failures.len())
}

fn violated(world: &World) -> Vec<Property> {
    let is_violated = |it: &Property| *it != Property::NonBlocking && !judge(*it, world).holds();
    properties(world.setup()).iter().copied().filter(is_violated).collect()
}

#[test]
fn reported_schedules_end_as_expected() {
    for name in [
        "ballot-order",
        "both-roles-first-vote",
        "learned-slot-command",
        "learned-slot-gap",
        "learned-slot-rung",
        "not-stuck",
        "pmmc-decided-never-executed",
        "proposer-first-vote",
        "reconfigure-false-alarm",
        "same-command-twice",
        "servers-share-ballot",
    ] {
        let source = case(&format!("verdicts/{name}.md"));
        assert_eq!(examine(&parse(name, &source).expect("a lesson")).1, [], "{name}");
        assert_eq!(warnings(&source), [], "{name} holds only under an old rule");
    }
}

#[test]
fn unsafe_schedules_need_the_deliberate_bug() {
    for (name, bug, property) in [
        ("multi-paxos-5-two-chosen", "executed: overwritten", Property::SlotAgreement),
        ("leader-overwrites-executed", "executed: overwritten", Property::SlotAgreement),
        ("await-commit-two-chosen", "executed: overwritten", Property::ServersAgree),
        ("3pc-termination-split", "termination: stale-reports", Property::SameDecision),
    ] {
        let source = case(&format!("verdicts/{name}.md"));
        let (world, failures) = play(&parse(name, &source).expect("a lesson"));
        assert_eq!((violated(&world), failures > 0), (vec![], true), "{name}");

        let source = source.replace("termination: yes\n", "").replacen("---\n", &format!("---\n{bug}\n"), 1);
        let (world, _) = play(&parse(name, &source).expect("a lesson"));
        assert!(!judge(property, &world).holds() && !violated(&world).is_empty(), "{name}");
    }
}

#[test]
fn deliberate_overwrite_reports_its_rule() {
    let history = Experiment::named("overwritten-slot").expect("listed").start().expect("an opening");
    let late = history.world().in_flight()[0].id;
    let (_, step) = history.world().step(&Event::Deliver(late)).expect("in flight");
    assert_eq!(step.rules.iter().map(|(_, rule)| rule.key()).collect::<Vec<_>>(), ["overwrite-executed"]);
}

#[test]
fn ties_are_broken_by_name_in_any_listing_order() {
    for proposers in
        ["P1 wants X; P5 wants Y", "P5 wants Y; P1 wants X", "P5 wants Y; P12 wants Z; P1 wants X"]
    {
        for (first, second) in [("P1", "P5"), ("P5", "P1")] {
            played(
                &format!("proposers: {proposers}\nacceptors: S1 S2 S3\nnotation: round.server"),
                &format!(
                    "P1 prepares 3.1; P5 prepares 3.5; deliver prepare {first} -> S1; deliver prepare {second} -> S1; \
                     expect S1: promised = 3.5"
                ),
            );
        }
    }
}

#[test]
fn equal_requests_are_each_executed_once() {
    const ROUND: &str = "deliver every propose; deliver every p2a; deliver every p2b; deliver every decision";
    for (requests, balance) in [
        (format!("R1 wants Deposit $50; {ROUND}; R1 wants Deposit $50; {ROUND}"), 200),
        (format!("R1 wants Deposit $50; R2 wants Deposit $50; {ROUND}; {ROUND}"), 200),
        (format!("R1 wants Deposit $50; {ROUND}; crash R1; restart R1; R1 wants Deposit $50; {ROUND}"), 200),
        (format!("R1 wants Deposit $50; duplicate propose R1 -> L0; {ROUND}"), 150),
    ] {
        let history = played(
            "protocol: pmmc\nclients: 0\napplication: bank\nreplicas: 2\nleaders: 1",
            &format!(
                "L0 prepares; deliver every p1a; deliver every p1b; {requests}; \
                 expect R1: balance = ${balance}; expect R2: balance = ${balance}"
            ),
        );
        assert_eq!(violated(history.world()), [], "{requests}");
        assert_eq!(paxoscope::scene::erratum_notice(history.world().setup()), None, "{requests}");
    }
}
