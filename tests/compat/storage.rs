//! Local storage and backups.

use crate::common::student::{backup, hear};
use app::{AppState, Navigation, Page, Progress, Transfer, Work, first_sandbox};
use paxoscope::lesson::{self, Inline, Item};
use serde_json::Value;

fn stored(key: &str) -> String {
    let storage: Value = serde_json::from_str(include_str!("local-storage.json")).expect("JSON");
    storage[key].as_str().expect(key).to_owned()
}

#[test]
fn progress_opens_whole() {
    let text = stored("paxoscope.progress.1");
    let progress = Progress::from_text(&text).expect("progress");
    assert_eq!(progress.latest, Some(("own".to_owned(), 0)));
    assert_eq!(progress.to_text(), text);
    let migrated = Progress::from_storage("", &text);
    assert_eq!(Progress::from_storage(&migrated.to_json(), ""), progress);
}

#[test]
fn progress_in_json_opens_whole() {
    let json = r#"{"lessons":[["duel",{"stop":7,"done":true}]],"latest":["duel",7],"theme":"dark","solved":[["underdog",9]],"toured":true,"tables":true,"no_shortcuts":true}"#;
    assert_eq!(Progress::from_storage(json, "").to_json(), json);
}

#[test]
fn run_opens_whole() {
    let text = stored("paxoscope.run.1");
    let mut state = AppState::new(Progress::default());
    state.take_up(&text);
    state.handle(Navigation::Go(first_sandbox()));
    assert!(state.session().expect("a run").history.position() > 0);
    assert_eq!(state.to_save(), Some(text));
}

#[test]
fn lesson_drafts_open_whole() {
    let draft = include_str!("draft.md");
    let drafts = format!("{draft}\u{1e}---\ntitle: Unfinished");
    let mut state = AppState::new(Progress::default());
    state.author.kept = drafts.as_str().into();
    state.handle(Navigation::Arrive("#/lesson/own/2".to_owned()));
    let Page::Lesson(page) = &state.page else { panic!("{:?}", state.problem) };
    assert_eq!((page.stop, page.played.run.events.len()), (2, 3));
    let lesson = &page.played.lesson;
    assert_eq!(lesson.intro[0].plain(), "An introduction with emphasis, code, n < m, <n,v> and a link.");
    assert_eq!((lesson.parts[0].items.len(), &*lesson.parts[0].notes), (3, "Two minutes.\n"));
    assert_eq!((&*state.author.source, &*state.author.kept), (draft, &*drafts));
}

/// A tab that has read the storage of release daa2f8f0, and that storage.
fn tab_with_storage() -> (AppState, Value) {
    let storage: Value = serde_json::from_str(include_str!("local-storage-daa2f8f0.json")).expect("JSON");
    let mut state = AppState::new(Progress::default());
    for kind in Work::all() {
        hear(&mut state, kind, storage[format!("{}@/", kind.key())].as_str().unwrap_or_default());
    }
    (state, storage)
}

#[test]
fn scores_places_and_runs_stay_unchanged() {
    let (state, storage) = tab_with_storage();
    for kind in [Work::Progress, Work::Scores, Work::Constructions, Work::Runs] {
        assert_eq!(state.work(kind), storage[format!("{}@/", kind.key())], "{kind:?}");
    }
}

#[test]
fn stored_runs_open_with_all_their_steps() {
    let (mut state, _) = tab_with_storage();
    let mut steps_at = |address: &str| {
        state.handle(Navigation::Arrive(address.to_owned()));
        let history = &state.session().expect("a run").history;
        let steps = history.line().iter().filter_map(|&id| history.moment(id).step.as_ref());
        (history.len() - 1, steps.filter(|step| step.is_unsent()).count())
    };
    assert_eq!(steps_at("#/sandbox?protocol=textbook-multi-paxos&reads=lease"), (20, 0));
    assert_eq!(steps_at("#/explore/paxos-cases/12"), (24, 7));
}

#[test]
fn backup_opens_whole() {
    let file = include_str!("backup-daa2f8f0.json");
    let mut state = AppState::new(Progress::default());
    state.handle(Transfer::Import(file.into()));
    let [released, written] =
        [file, &backup(&state)].map(|text| serde_json::from_str::<Value>(text).unwrap());
    for field in ["progress", "scores", "constructions"] {
        assert_eq!(written[field], released[field], "{field}");
    }
}

/// Stored answers identify a question by a checksum of this text.
#[test]
fn plain_text_of_a_question_never_changes() {
    let question = "*Is* $n^2$ ~~not~~ `a`<sub>1</sub> or [**b**](#/learn), as $$x$$ says?";
    let source =
        format!("---\nproposers: A\nacceptors: x\n---\n```ask\n{question}\n+ Yes\n- No\n= So.\n```\n");
    let lesson = lesson::parse("test", &source).expect("a lesson");
    let Item::Ask(question) = &lesson.parts[0].items[0] else { panic!("{lesson:?}") };
    assert_eq!(Inline::plain(&question.text), "Is n^2 not a1 or b, as x  says?");
}
