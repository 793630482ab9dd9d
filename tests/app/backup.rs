//! Backups, which have every kind of work.

use super::presentation::opened;
use crate::common::student::{backup, hear};
use app::{AppState, Jump, LabAction, Navigation, Playback, Simulation, Stored, Transfer, Work};

const VOTES: &str = r#"{"7":[{"origin":"Prediction","wording":{"title":"T","text":"Q","options":["a"],"right":0},"link":null,
    "rounds":[{"id":7,"is_open":false,"ballots":null,"phones":[3],"hands":[0]}],"is_revealed":true,"is_watched":false}]}"#;

fn go(state: &mut AppState, address: &str) {
    state.handle(Navigation::Arrive(address.to_owned()));
}

fn with_all_kinds_of_work() -> AppState {
    let mut state = opened("#/lesson/course-quorums/0");
    state.handle(Jump::Last);
    state.handle(Simulation::Choose(1));
    go(&mut state, "#/lesson/one-proposer/0");
    state.handle(Jump::Last);
    go(&mut state, "#/lab/accept");
    state.handle(LabAction::Edit("// mine".into()));
    go(&mut state, "#/build/helwer/5/1");
    for acceptors in 1..=9 {
        go(&mut state, &format!("#/sandbox?acceptors={acceptors}"));
        state.handle(Playback::Step);
    }
    state.handle(Transfer::Import("---\npaxoscope-lecture: 1\ntitle: W\n---\n".into()));
    state.author.kept = "mine".into();
    hear(&mut state, Work::Votes, VOTES);
    state
}

#[test]
fn backup_carries_every_kind_of_work_to_another_browser() {
    let old = with_all_kinds_of_work();
    let mut new = opened("#/");
    for _ in 0..2 {
        new.handle(Transfer::Import(backup(&old)));
    }
    for kind in Work::all() {
        assert!(old.has_work(kind), "{kind:?}");
        assert_eq!(new.work(kind), old.work(kind), "{kind:?}");
    }
    let notice = "Imported your progress in 2 lessons, your answers, 1 draft, your lab code, your place in 1 construction, \
                  9 runs, the votes of 1 lecture, 1 lecture.";
    assert_eq!(new.notice.as_deref(), Some(notice));
}

#[test]
fn backup_has_what_another_tab_has_stored_since() {
    let other = with_all_kinds_of_work();
    let mut idle = opened("#/");
    for kind in Work::all() {
        hear(
            &mut idle,
            kind,
            if kind == Work::Constructions { r#"{"helwer":{"beat":1,"slide":0}}"# } else { "" },
        );
    }
    let stored = Work::all().map(|kind| (kind, Stored { text: other.work(kind).into(), written: None }));
    idle.handle(Transfer::ExportBackup(stored.collect()));
    let json = |text: &str| serde_json::from_str::<serde_json::Value>(text).unwrap();
    assert_eq!(json(&idle.requests.finished()[0].text), json(&backup(&other)));
}

#[test]
fn backup_never_lowers_a_score() {
    let backup =
        |mark| format!(r#"{{"scores":{{"lessons":{{"a":{{"0":"{mark}"}}}}}},"paxoscope-backup":1}}"#);
    for marks in [["passed", "missed"], ["missed", "passed"]] {
        let mut state = opened("#/");
        for mark in marks {
            state.handle(Transfer::Import(backup(mark).into()));
        }
        assert!(state.scores().to_json().contains("passed"));
    }
}

#[test]
fn damaged_or_newer_backup_changes_nothing() {
    for (text, cause) in [
        (r#"{"paxoscope-backup": 1, "drafts": ["a""#, "damaged"),
        (r#"{"paxoscope-backup": 1, "drafts": 7}"#, "damaged"),
        (r#"{"paxoscope-backup": 2, "drafts": ["a"]}"#, "newer version"),
    ] {
        let mut state = opened("#/");
        state.handle(Transfer::Import(text.into()));
        assert!(state.problem.as_ref().is_some_and(|it| it.words().contains(cause)), "{text}");
        assert!(state.author.kept.is_empty());
    }
}
