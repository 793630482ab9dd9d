//! Backups of drafts and progress, and the notice about evicted runs.

use super::presentation::opened;
use paxoscope::app::{
    AppState, Backup, Jump, Playback, Progress, Scores, Transfer, eviction_notice, merge_runs,
};
use std::rc::Rc;

fn exported(state: &mut AppState, stored_drafts: &str) -> Rc<str> {
    state.handle(Transfer::ExportBackup(
        Backup::new(Progress::default(), Scores::default(), stored_drafts).into(),
    ));
    Rc::clone(&state.errands.finished().last().expect("a download").text)
}

#[test]
fn backup_carries_drafts_progress_and_scores_to_another_browser() {
    let mut old = opened("#/lesson/course-quorums/0");
    old.handle(Jump::Last);
    old.handle(paxoscope::app::Simulation::Choose(1));
    old.author.kept = "mine".into();
    let file = exported(&mut old, "from another tab");

    let mut new = opened("#/lesson/duel/3");
    new.author.kept = "newer".into();
    for _ in 0..2 {
        new.handle(Transfer::Import(Rc::clone(&file)));
    }
    let drafts: Vec<&str> = new.author.drafts().map(|(_, source)| source).collect();
    assert_eq!(drafts, ["newer", "mine", "from another tab"]);
    assert_eq!(new.progress.lessons.get("course-quorums"), old.progress.lessons.get("course-quorums"));
    assert_eq!(new.progress.lessons.get("duel").map(|it| it.stop), Some(3));
    assert!(new.scores() == old.scores() && **new.scores() != Scores::default());
    assert_eq!(new.notice(), Some("Imported 2 drafts and your progress in 1 lesson."));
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

#[test]
fn ninth_run_names_the_run_that_it_evicts() {
    let mut stored = String::new();
    for acceptors in 1..=9 {
        let mut state = opened(&format!("#/sandbox?acceptors={acceptors}"));
        state.handle(Playback::Step);
        let next = merge_runs(&state.to_save().expect("a run"), &stored);
        let notice = eviction_notice(&stored, &next);
        assert_eq!(
            notice.as_ref().map(|it| it.contains("acceptors=1")),
            (acceptors == 9).then_some(true),
            "{notice:?}"
        );
        stored = next;
    }
}
