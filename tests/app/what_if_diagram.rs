//! The changes to the past that are picked or dragged on the diagram.

use super::what_if::{adoption, ask, events, opened};
use crate::common::lessons::played;
use crate::common::runs::tree;
use crate::common::seeds;
use crate::common::stage::DUEL;
use crate::common::student::at;
use crate::scene::diagram::{SLIDE, drawn};
use app::{Playback, ViewChange, WhatIfAction};
use paxoscope::protocol::Setup;
use paxoscope::scene::diagram::{Pick, Subject};
use paxoscope::scene::what_if::{Change, Changes, Landing, Past, Verdict};
use paxoscope::sim::{History, MsgId};
use paxoscope::text::Terms;

/// B's prepare overtakes A's accept at Y, and bar is chosen.
const OVERTAKEN: &str = "A prepares 1; deliver every prepare; deliver every promise; A sends accept;
    deliver accept A -> X; drop accept A -> Z; B prepares 2; drop prepare B -> X; deliver every prepare;
    deliver every promise; deliver accept A -> Y; B sends accept; deliver every accept";
const ACCEPT_AT_Y: MsgId = MsgId(7);

fn overtaken() -> Past {
    Past::of(played(DUEL, OVERTAKEN), Terms::Standard)
}

fn picked(past: &Past, name: &str, label: &str) -> Past {
    let handles = drawn(past.shown(), SLIDE).handles;
    let handle = handles.iter().find(|handle| handle.name.starts_with(name)).expect(name);
    let Subject::Past(pick) = &handle.subject else { panic!("{name} is not in the past") };
    let (_, change) = past.options(pick).into_iter().find(|(text, _)| text == label).expect(label);
    past.with(&change.expect("the option is enabled")).expect("the change applies")
}

fn result(past: &Past) -> Vec<String> {
    past.answer().expect("a change").changed.outcome.result
}

#[test]
fn earlier_accept_turns_bar_into_foo_and_later_takes_that_back() {
    let earlier = picked(&overtaken(), "accept (1, foo), A to Y", "Earlier");
    assert_eq!(earlier.contrast().as_deref(), Some("before: bar is chosen · now: foo is chosen"));
    assert_eq!((earlier.ghosts().len(), earlier.answer().expect("an answer").skipped_count), (1, 0));
    assert_eq!(picked(&earlier, "accept (1, foo), A to Y", "Later").changes, Changes::default());
}

#[test]
fn drag_refuses_the_place_before_the_message_was_sent() {
    let past = overtaken();
    let destinations = past.destinations(ACCEPT_AT_Y, &drawn(past.shown(), SLIDE));
    let landings: Vec<Landing> = destinations.into_iter().map(|place| place.landing).collect();
    let moved = |after| Landing::Changed(Change::Move(ACCEPT_AT_Y, after));
    assert_eq!(
        landings,
        [
            Landing::Refused(
                "Too early: A had not sent it yet. Drag the other message later instead.".into()
            ),
            moved(12),
            Landing::Unchanged,
            moved(20)
        ]
    );
    assert!(past.with(&Change::Move(ACCEPT_AT_Y, 7)).is_err());
}

#[test]
fn lost_message_can_arrive_and_a_round_can_stay_unsent() {
    assert_eq!(result(&picked(&overtaken(), "accept (1, foo), A to Z", "Deliver it after all")), ["foo"]);
    assert_eq!(result(&picked(&overtaken(), "prepare 2", "Never send")), ["foo"]);
}

#[test]
fn answer_to_a_message_that_arrives_after_all_counts_in_its_round() {
    assert_eq!(result(&picked(&overtaken(), "prepare 2, B to X", "Deliver it after all")), ["foo"]);
}

#[test]
fn whole_round_can_arrive_later() {
    const PREEMPTED: &str =
        "A prepares 1; deliver every prepare; deliver every promise; B prepares 2; deliver every prepare;
        deliver every promise; A sends accept; deliver every accept; B sends accept; deliver every accept";
    let later = picked(&Past::of(played(DUEL, PREEMPTED), Terms::Standard), "prepare 2", "Later");
    assert_eq!(later.contrast().as_deref(), Some("before: bar is chosen · now: foo is chosen"));
    assert_eq!(later.ghosts().len(), 3);
    assert_eq!(result(&picked(&later, "prepare 2", "Earlier")), ["bar"]);
}

#[test]
fn without_a_fault_the_messages_that_it_took_arrive_in_time() {
    for fault in ["cut B - X", "crash X"] {
        let run = played(
            DUEL,
            &OVERTAKEN.replace("B prepares 2; drop prepare B -> X", &format!("{fault}; B prepares 2")),
        );
        let without = Past::of(run, Terms::Standard).with(&Change::Omit(11)).expect(fault);
        assert_eq!(
            without.contrast().as_deref(),
            Some("before: bar is chosen · now: foo is chosen"),
            "{fault}"
        );
    }
}

#[test]
fn late_message_holds_up_what_followed_from_it() {
    let answer = ask(&mut adoption(), "move=1,6");
    assert_eq!((answer.verdict, answer.skipped_count), (Verdict::Same, 0));
    assert_eq!(ask(&mut adoption(), "move=6,10").changed.outcome.result, ["bar"]);
}

#[test]
fn duplicate_is_harmless_and_an_isolated_majority_blocks() {
    assert_eq!(ask(&mut adoption(), "duplicate=3,4").verdict, Verdict::Same);
    let mut state = adoption();
    ask(&mut state, "isolate=2,1");
    assert_eq!(ask(&mut state, "isolate=3,1").conclusion, "Blocked until the network heals.");
}

#[test]
fn shared_acceptor_that_loses_its_disk_lets_a_second_value_be_chosen() {
    assert_eq!(ask(&mut adoption(), "reboot=3,8").verdict, Verdict::Same);
    let answer = ask(&mut adoption(), "wipe=3,8");
    assert_eq!(answer.verdict, Verdict::Unsafe);
    assert_eq!(answer.changed.outcome.result, ["foo", "bar"]);
}

#[test]
fn backoff_decides_whether_a_timed_duel_ends() {
    let without = ask(&mut at("#/explore/time-backoff/6"), "timing=no-backoff");
    assert_eq!((without.original.outcome.result.len(), without.verdict), (1, Verdict::Undecided));
    let with = ask(&mut at("#/explore/time-backoff/3"), "timing=random-backoff");
    assert_eq!([with.original, with.changed].map(|side| side.outcome.result.len()), [0, 1]);
    assert!(overtaken().with(&Change::parse("timing=slow-network").expect("a change")).is_err());
}

#[test]
fn headline_shows_the_slot_in_which_long_logs_differ() {
    let answer = ask(&mut at("#/lesson/course-takeover/45"), "lose=1");
    assert!(answer.original.headline.starts_with("chosen: x, "), "{}", answer.original.headline);
    assert!(answer.changed.headline.starts_with("chosen: no-op, "), "{}", answer.changed.headline);
}

#[test]
fn same_outcome_does_not_hide_a_ballot_that_stalls() {
    let mut state = adoption();
    ask(&mut state, "crash=3,8");
    let answer = ask(&mut state, "crash=4,8");
    assert_eq!(answer.verdict, Verdict::Same);
    assert_eq!(answer.explanation, "But B does not learn it.");
}

#[test]
fn same_ballot_makes_the_second_proposer_prepare_it_too() {
    let past = overtaken().with(&Change::SameBallot).expect("two proposers");
    let handles = drawn(past.shown(), SLIDE).handles;
    assert!(handles.iter().any(|handle| handle.name.starts_with("prepare 1, B to Y")));
    assert_eq!(result(&past), ["foo"]);
}

#[test]
fn other_winner_is_blamed_on_the_messages_that_new_nodes_missed() {
    let answer = ask(&mut adoption(), "size=5");
    assert_eq!(answer.changed.outcome.result, ["bar"]);
    assert!(answer.explanation.contains("the result would still be foo"), "{}", answer.explanation);
}

#[test]
fn picked_change_has_a_link_undo_and_escape() {
    let mut state = opened(overtaken().run());
    let before = events(&state);
    state.handle(WhatIfAction::OpenWith(Change::Move(ACCEPT_AT_Y, 12)));
    let view = state.what_if_view().expect("an answer");
    assert_eq!(view.title, "What if accept (1, foo) from A had reached Y before prepare 2 from B?");
    assert_eq!(
        at(view.link.as_ref().expect("a link")).what_if_view().expect("an answer").answer,
        view.answer
    );
    ask(&mut state, "adoption=own");
    state.handle(Playback::Undo);
    assert_eq!(state.what_if_view(), Some(view));
    state.handle(ViewChange::Close);
    assert_eq!((state.what_if_view(), events(&state)), (None, before));
}

fn random_runs(seed: u64) -> Vec<History> {
    let untimed = Setup::KEYS.into_iter().filter_map(Setup::usual).map(|setup| tree(&setup.into(), seed, 60));
    let timed = ["time-backoff", "time-election-timeout"].map(|lesson| {
        let mut state = at(&format!("#/explore/{lesson}/3"));
        (0..seed).for_each(|_| state.handle(Playback::Step));
        state.session().expect("a run").history.clone()
    });
    untimed.chain(timed).collect()
}

/// Every offer applies, survives its link, and gives a run that its events alone repeat. A moved message does arrive.
#[test]
fn offers_on_random_runs_can_be_replayed() {
    let mut moves = 0;
    for run in seeds::of(0..10).flat_map(random_runs) {
        let past = Past::of(run, Terms::Standard);
        let picks =
            drawn(past.shown(), SLIDE).handles.into_iter().filter_map(|handle| match handle.subject {
                Subject::Past(pick) => Some(pick),
                Subject::Tip(id) => Some(Pick::Message(id)),
                _ => None,
            });
        for change in picks.flat_map(|pick| past.options(&pick)).filter_map(|(_, change)| change).step_by(7) {
            let name = format!("{}: {change}", past.run().world().setup().key());
            assert_eq!(Change::parse(&change.to_string()).as_ref(), Some(&change));
            let replayed = match past.with(&change) {
                Ok(replayed) => replayed,
                Err(refusal) => {
                    assert!(refusal.starts_with("The replay cannot show"), "{name}: {refusal}");
                    continue;
                }
            };
            assert!(replayed.answer().is_some());
            assert_eq!(
                replayed.shown().until_cursor().world().ledger(),
                replayed.shown().world().ledger(),
                "{name}"
            );
            for ghost in replayed.ghosts() {
                assert!(replayed.step_of(&Pick::Message(ghost.message)).is_some(), "{name}");
                moves += 1;
            }
        }
    }
    assert!(moves > 0);
}
