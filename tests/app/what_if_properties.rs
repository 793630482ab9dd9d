//! Seeded properties of *What if…* over the three main protocols.

use super::what_if::{ask, opened};
use crate::common::cases::setup;
use crate::common::fault_profile::Rng;
use crate::common::lessons::played;
use crate::common::runs::tree;
use crate::common::seeds;
use crate::common::student::at;
use crate::sim::timed::disturbed_run;
use app::{Simulation, WhatIfAction};
use paxoscope::protocol::{Act, NodeId, Role};
use paxoscope::scene::what_if::{Answer, Verdict};
use paxoscope::share::{Run, parse_link, write_link};
use paxoscope::sim::{Event, History, Moment, Schedule, Time, World};
use paxoscope::text::Terms;
use std::collections::BTreeMap;

const PROTOCOLS: [&str; 3] = ["synod", "textbook-multi-paxos", "raft"];

/// Returns the answer, and the replay with its continuation beyond the cursor.
fn replayed(run: &History, changes: &[String]) -> (Answer, History) {
    let mut state = opened(run);
    let answers: Vec<Answer> = changes.iter().map(|change| ask(&mut state, change)).collect();
    state.handle(WhatIfAction::CarryOn);
    (answers[changes.len() - 1].clone(), state.session().expect("the replay").history.clone())
}

fn moments(run: &History) -> impl Iterator<Item = &Moment> {
    run.line()[..=run.position()].iter().map(|&id| run.moment(id))
}

fn pick<T: Clone>(rng: &mut Rng, items: impl Iterator<Item = T>) -> T {
    let items: Vec<T> = items.collect();
    items[usize::try_from(rng.below(items.len() as u64)).expect("an index")].clone()
}

fn loss(rng: &mut Rng, run: &History) -> String {
    format!("lose={}", pick(rng, run.events().filter_map(Event::message)).0)
}

fn timed(protocol: &str, settings: &str) -> String {
    let cluster = match protocol {
        "synod" => "proposers: A wants foo; B wants bar\nacceptors: A1 A2 A3\nlearners: L",
        _ => "begins: first",
    };
    format!("protocol: {protocol}\n{cluster}\nstarts: 0..30\n{settings}")
}

#[test]
fn change_that_changes_nothing_gives_the_same_run() {
    for protocol in PROTOCOLS {
        for seed in seeds::of(0..100) {
            for run in [disturbed_run(protocol, seed), tree(&setup(protocol).into(), seed, 60)] {
                let (answer, replay) = replayed(&run, &["size=3".to_owned()]);
                // The first step of a timed run turns the clock on, and may state draws.
                let steps = |run| moments(run).skip(2).map(|moment| (&moment.step, moment.world.time()));
                for (replayed, original) in steps(&replay).zip(steps(&run)) {
                    assert_eq!(replayed, original, "{protocol} {seed}");
                }
                assert_eq!(replay.position(), run.position(), "{protocol} {seed}");
                assert_eq!(answer.changed.outcome, answer.original.outcome, "{protocol} {seed}");
            }
        }
    }
}

/// The delays and timeouts are fixed, because a script draws its own.
#[test]
fn timed_answer_equals_a_script_with_the_same_fault() {
    for protocol in PROTOCOLS {
        for seed in seeds::of(0..100) {
            let rng = &mut Rng::new(seed);
            let [first, second] = if protocol == "synod" { ["A", "B"] } else { ["S2", "S3"] };
            let delay = 5 + rng.below(20);
            let settings = format!("delays: {delay}\ntimeouts: 130; {first} 70; {second} 100\nseed: {seed}");
            let settings = timed(protocol, &settings);
            let opening = format!("wait {}", 31 + rng.below(80));
            let so_far = played(&settings, &opening);
            let world = so_far.world();
            let node = pick(rng, world.setup().nodes().filter(|&node| world.setup().name(node) != second));
            let (change, line) = match (pick(rng, ["crash", "reboot", "lose"].into_iter()), world.in_flight())
            {
                ("lose", []) => continue,
                ("lose", [packet, ..]) => {
                    let [from, to] = [packet.from, packet.to].map(|node| world.setup().name(node));
                    (
                        format!("lose={}", packet.id.0),
                        format!("drop 1st {} {from} -> {to}", packet.message.kind().key()),
                    )
                }
                (fault, _) => (
                    format!("{fault}={},{}", node.0, so_far.position()),
                    format!("{fault} {}", world.setup().name(node)),
                ),
            };
            let script = |fault: &str| {
                played(&settings, &format!("{opening}; {fault}; wait 90; reboot {second}; wait 40"))
            };
            let (_, mut replay) = replayed(&script(""), &[change]);
            let mut truth = World::clone(script(&line).world());
            for position in replay.position()..replay.line().len() {
                replay.seek(position);
                let state = |world: &World| (world.time(), world.clone().into_parts().nodes);
                assert!(state(replay.world()) == state(&truth), "{protocol} {seed}: {line}");
                if let Some(due) = Schedule::InOrder.next(&truth) {
                    truth.apply(&due).expect("the event is enabled");
                }
            }
        }
    }
}

/// The arrival times of the delivered messages, by their ends and the time of their sending.
fn arrivals(run: &History) -> BTreeMap<(String, Option<Time>), Option<Time>> {
    let arrival = |moment: &Moment| {
        let step = moment.step.as_ref().filter(|step| matches!(step.event, Event::Deliver(_)))?;
        let packet = step.consumed.as_ref()?;
        let ends = [packet.from, packet.to].map(|node| moment.world.setup().name(node));
        let message = &packet.message;
        let sent = run.moment(run.line()[packet.sent_at as usize]).world.time();
        Some(((format!("{ends:?} {:?} {:?}", message.kind(), message.content()), sent), moment.world.time()))
    };
    moments(run).filter_map(arrival).collect()
}

#[test]
fn unrelated_messages_keep_their_delays_also_in_a_link() {
    for protocol in PROTOCOLS {
        for seed in seeds::of(0..40) {
            let run = played(&timed(protocol, &format!("delays: 5..25\nseed: {seed}")), "wait 400");
            let before = arrivals(&run);
            let mut compared = 0;
            for change in [loss(&mut Rng::new(seed), &run), "size=5".to_owned(), "crash=2,1".to_owned()] {
                let (_, replay) = replayed(&run, std::slice::from_ref(&change));
                let link = write_link(&Run::of_line(&replay, Terms::Standard, None)).expect("a link");
                let mut after = arrivals(&parse_link(&link).expect("a run").history().expect("a run"));
                after.retain(|message, _| before.contains_key(message));
                compared += after.len();
                for (message, time) in after {
                    assert_eq!(time, before[&message], "{protocol} {seed} {change}: {message:?}");
                }
            }
            assert!(compared >= 6, "{protocol} {seed}");
        }
    }
}

/// A run in which the user waits for each of three requests, given to a client or to the leader.
fn served_run(protocol: &str, rng: &mut Rng) -> History {
    let mut state = at(&format!(
        "#/sandbox?protocol={protocol}{}",
        if protocol == "synod" { "" } else { "&begins=first" }
    ));
    for text in ["x", "Deposit $5", "Deposit $5"] {
        let world = state.view().expect("a run").world;
        let request = if protocol == "synod" {
            pick(
                rng,
                world
                    .progress()
                    .into_iter()
                    .filter(|event| matches!(event, Event::Act(_, Act::Prepare { .. }))),
            )
        } else {
            world.new_request(pick(rng, world.setup().with_role(Role::Client).chain([NodeId(0)])), text)
        };
        state.handle(Simulation::Finish(Some(request)));
    }
    state.session().expect("a run").history.clone()
}

#[test]
fn connected_quorum_answers_every_request_once() {
    for protocol in PROTOCOLS {
        for seed in seeds::of(0..100) {
            let rng = &mut Rng::new(seed);
            let run = served_run(protocol, rng);
            let fault = pick(rng, ["crash", "reboot"].into_iter());
            let fault = format!("{fault}={},{}", rng.below(3), rng.below(run.position() as u64));
            let changes = [loss(rng, &run), loss(rng, &run), fault];
            let (answer, mut replay) = replayed(&run, &changes);
            let context = format!("{protocol} {seed} {changes:?}: {}", answer.conclusion);
            replay.seek(usize::MAX);
            let world = replay.world();
            if protocol == "synod" {
                assert!(
                    matches!(answer.verdict, Verdict::Same | Verdict::SameAfterRetry | Verdict::Different),
                    "{context}"
                );
                assert!(
                    answer.changed.outcome.result.len() == 1 && !world.ledger().learned.is_empty(),
                    "{context}"
                );
                continue;
            }
            let mut result = answer.changed.outcome.result;
            result.sort();
            assert_eq!(result, ["Deposit $5", "Deposit $5", "x"], "{context}");
            assert!(world.served() <= 3, "{context}");
            assert!(
                world.setup().with_role(Role::Client).all(|client| world.timers_of(client).is_empty()),
                "{context}"
            );
        }
    }
}
