//! Tests the ladder overview: every rung has its texts, and the listed changes match the protocols.

use paxoscope::protocol::ladder::Rung;
use paxoscope::scene::{RungRow, rungs};

fn row(rows: &[RungRow], key: &str) -> RungRow {
    rows.iter().find(|row| row.key == key).unwrap_or_else(|| panic!("{key} is not a rung")).clone()
}

#[test]
fn all_nineteen_rungs_have_short_descriptions() {
    let rows = rungs();
    assert_eq!(rows.len(), 19);
    for (row, (place, (key, rung))) in rows.iter().zip(Rung::ALL.into_iter().enumerate()) {
        assert_eq!((row.rung, row.key, row.number), (rung, key, place + 1));
        for text in [&row.title, &row.adds, &row.fixes, &row.breaks] {
            assert!(!text.is_empty() && !text.starts_with('['), "{key}: {text}");
            assert!(text.chars().count() <= 115, "{key}: too long: {text}");
        }
    }
}

/// Each rung is compared with its base protocol.
#[test]
fn rungs_list_their_new_messages_and_fields() {
    let new: [(&str, &[&str], &[&str]); 8] = [
        ("single-server", &["request", "reply"], &["σ", "pending"]),
        ("send-accept", &["Acc"], &["state", "queue"]),
        ("discard", &[], &["acc"]),
        ("retransmit", &["Lrn"], &["lrn"]),
        ("leader-names", &["Prep", "Prom"], &["rnd", "promises"]),
        ("leader-change", &[], &["must resend"]),
        ("await-commit", &["Cmt"], &["cmt"]),
        ("paxos", &[], &[]),
    ];
    for row in rungs() {
        let expected = new.iter().find(|(key, ..)| *key == row.key);
        let (messages, fields) = expected.map_or((&[][..], &[][..]), |new| (new.1, new.2));
        assert_eq!(row.messages, messages, "{}", row.key);
        assert_eq!(row.fields, fields, "{}", row.key);
    }
}

/// A rung makes one change, so its diff must be short and must not remove and add the same line.
#[test]
fn every_rung_changes_few_lines() {
    let rows = rungs();
    for row in &rows[1..] {
        let count = |is_new| row.code.iter().filter(|change| change.is_new == is_new).count();
        let most = if row.key == "leader-names" { (11, 6) } else { (6, 6) };
        assert!(count(true) >= 1, "{} changes nothing", row.key);
        assert!(count(true) <= most.0 && count(false) <= most.1, "{}: {:#?}", row.key, row.code);
        for change in &row.code {
            let is_duplicate = |other: &&_| !std::ptr::eq(*other, change) && other.text == change.text;
            assert!(!row.code.iter().any(|other| is_duplicate(&other)), "{}: {}", row.key, change.text);
        }
    }
    let texts =
        |key: &str| row(&rows, key).code.iter().map(|c| (c.is_new, c.text.trim())).collect::<Vec<_>>();
    assert_eq!(texts("two-servers"), [(false, "server S1:"), (true, "servers S1 and S2:")]);
    assert_eq!(texts("retrans-accept"), [(true, "wait until the last m has a Lrn")]);
    assert_eq!(texts("five-servers"), [(false, "servers S1, S2 and S3:"), (true, "servers S1 to S5:")]);
}

/// The overview must show the slide numbers given in the doc comments of `Rung`.
#[test]
fn slide_numbers_match_the_rung_docs() {
    let source = include_str!("../../crates/protocol/src/ladder/rungs.rs");
    let comments = source.lines().filter_map(|line| line.trim().strip_prefix("/// ")?.split_once("(slide"));
    let slides: Vec<&str> =
        comments.map(|(_, rest)| rest.trim_start_matches('s').trim_end_matches([')', '.']).trim()).collect();
    let shown: Vec<&str> = rungs().iter().map(|row| row.slides).collect();
    assert_eq!(shown, slides);
}

#[test]
fn eight_rungs_are_unsafe_for_clients() {
    let unsafe_rungs = rungs().into_iter().filter(|row| !row.is_safe).map(|row| row.key);
    let expected = [
        "two-servers",
        "send-accept",
        "sequence-numbers",
        "single-server-rule",
        "wait-for-learn",
        "leader-names",
        "round-numbers",
        "five-servers",
    ];
    assert_eq!(unsafe_rungs.collect::<Vec<_>>(), expected);
}

/// The runs use short timeouts, so that every possible kind of message is sent.
#[test]
fn listed_messages_match_random_runs() {
    use paxoscope::protocol::{MessageKind, Setup, ladder::Rung};
    use paxoscope::sim::{RandomSchedule, Schedule, World};
    use paxoscope::text::Terms;
    use std::collections::BTreeSet;
    use std::rc::Rc;
    let sent = |key: &str| {
        let mut kinds: BTreeSet<MessageKind> = BTreeSet::new();
        for seed in 0..20 {
            let schedule = Schedule::Random(RandomSchedule { patience: 5, ..RandomSchedule::stormy(seed) });
            let mut world = World::new(Rc::new(Setup::usual(key).expect("a rung")));
            for _ in 0..200 {
                let Some(event) = schedule.next(&world) else { break };
                let step = world.apply(&event).expect("the scheduler picks enabled events");
                kinds.extend(step.sent.iter().map(|packet| packet.message.kind()));
            }
        }
        kinds
    };
    let mut listed: BTreeSet<String> = BTreeSet::new();
    for ((key, _), row) in Rung::ALL.into_iter().zip(rungs()) {
        listed.extend(row.messages.clone());
        let sent: BTreeSet<String> = sent(key).into_iter().map(|kind| Terms::Meling.kind(kind)).collect();
        // Only the `await-commit` rung sends commit messages.
        let expected: BTreeSet<String> =
            listed.iter().filter(|kind| *kind != "Cmt" || key == "await-commit").cloned().collect();
        assert_eq!(sent, expected, "{key}");
    }
}
