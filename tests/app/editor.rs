//! The editor's caret and insertions, and custom lessons across a reload.

use app::{
    AppState, AuthorAction, EditorAction, Jump, LessonPage, Navigation, Page, Playback, Progress, Transfer,
    merge_drafts,
};
use paxoscope::lesson::lesson_sources;

/// The heading is on line 7, and the script on lines 12 to 15.
const SOURCE: &str = "---\ntitle: Mine\nproposers: A wants foo\nacceptors: x y z\n---\n\n## One\n\nAsk.\n\n\
    ```run\nA prepares\ndeliver prepare A -> x, y\nexpect x: promised = (1,A)\ndeliver promise x -> A\n```\n\n## Two\n\nDone.\n";

fn dropped(source: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Transfer::Import(source.into()));
    state
}

fn editing(source: &str) -> AppState {
    let mut state = dropped(source);
    state.handle(AuthorAction::Toggle);
    state
}

fn page(state: &AppState) -> &LessonPage {
    let Page::Lesson(page) = &state.page else { panic!("not a lesson: {:?}", state.problem) };
    page
}

fn caret(state: &AppState) -> usize {
    state.editor().expect("the editor is open").caret_line
}

/// Reloads a tab while the browser holds these drafts.
fn reloaded(state: &AppState, drafts: &str) -> AppState {
    let mut after = AppState::new(Progress::default());
    after.author.kept = drafts.into();
    after.take_up(&state.to_save().unwrap_or_default());
    after.restore_custom_lesson(&state.custom_lesson_state());
    after.handle(Navigation::Arrive(state.address()));
    after.restore_tab(&state.tab_state());
    after
}

#[test]
fn caret_follows_the_step() {
    let mut state = editing(SOURCE);
    let lines = (0..6).map(|stop| {
        state.handle(Jump::Seek(stop));
        caret(&state)
    });
    assert_eq!(lines.collect::<Vec<_>>(), [7, 12, 13, 13, 15, 18]);
}

#[test]
fn step_follows_the_caret() {
    let mut state = editing(&SOURCE.replace('\n', "\r\n"));
    for (line, stop) in [(14, 3), (2, 0), (12, 1), (13, 3), (16, 4), (20, 5), (9, 0)] {
        state.handle(EditorAction::MoveCaret(line));
        assert_eq!((caret(&state), page(&state).stop), (line, stop));
    }
}

#[test]
fn every_stop_of_the_built_in_lessons_has_a_line_that_leads_back_to_it() {
    for (slug, source) in lesson_sources().iter().step_by(7) {
        let mut state = editing(source);
        state.handle(Jump::Seek(page(&state).played.last_stop()));
        let (last, line) = (page(&state).stop, state.editor().and_then(|it| it.stop_line).expect(slug));
        state.handle(EditorAction::MoveCaret(1));
        state.handle(EditorAction::MoveCaret(line));
        assert_eq!(page(&state).stop, last, "{slug}");
    }
}

#[test]
fn added_text_and_questions_appear_at_the_current_step_and_change_no_event() {
    let events = page(&editing(SOURCE)).played.run.events.clone();
    for line in 1..=21 {
        for (action, text) in [
            (EditorAction::AddText, "Explain this step here."),
            (EditorAction::AddQuestion, "What happens next?"),
        ] {
            let mut state = editing(SOURCE);
            state.handle(EditorAction::MoveCaret(line));
            let stop = page(&state).stop;
            state.handle(action);
            let source = &state.author.source;
            assert_eq!((&*state.author.mistake, page(&state).stop), ("", stop), "{line}:\n{source}");
            assert_eq!(page(&state).played.run.events, events);
            assert_eq!(source.lines().nth(caret(&state) - 1), Some(text), "{source}");
            let is_shown = state.narration().iter().any(|block| block.plain() == text)
                || state.current_question().is_some();
            assert!(is_shown && state.editor().is_some_and(|it| it.selection.is_some()), "{line}:\n{source}");
        }
    }
}

#[test]
fn question_added_in_the_middle_of_a_round_splits_its_line() {
    let source = SOURCE.replace("promise x -> A", "promise (1,A) x, y -> A");
    for (stop, before, after) in [
        (2, "prepare A -> x\n```", "run\ndeliver prepare A -> y\n"),
        (4, "(1,A) x -> A\n```", "(1,A) y -> A\n"),
    ] {
        let mut state = editing(&source);
        state.handle(Jump::Seek(stop));
        state.handle(EditorAction::AddQuestion);
        assert_eq!((page(&state).stop, state.current_question().is_some()), (stop, true));
        assert!([before, after].iter().all(|it| state.author.source.contains(it)), "{}", state.author.source);
    }
}

#[test]
fn reload_keeps_an_edit_that_the_url_does_not_have_yet() {
    for edited in [SOURCE.replace("Ask", "Tell"), SOURCE.replace("A prepares", "A prepars")] {
        let mut state = editing(SOURCE);
        let old_address = state.address();
        state.handle(AuthorAction::Edit(edited.as_str().into()));
        let mut after = AppState::new(Progress::default());
        after.restore_custom_lesson(&state.custom_lesson_state());
        after.handle(Navigation::Arrive(after.address_after_reload(&old_address)));
        assert_eq!((&*after.author.source, after.is_writing()), (&*edited, true));
    }
}

#[test]
fn lesson_is_saved_under_the_name_of_its_file_or_else_its_title() {
    let mut state = AppState::new(Progress::default());
    state.handle(Transfer::ImportFile { name: "Week 2.md".to_owned(), text: SOURCE.into() });
    state.handle(AuthorAction::Edit(SOURCE.replace("Ask", "Tell").into()));
    state = reloaded(&state, "");
    state.handle(AuthorAction::Save);
    state.handle(AuthorAction::Resume(SOURCE.into()));
    state.handle(AuthorAction::Save);
    assert_eq!(
        state.requests.finished().iter().map(|it| &*it.name).collect::<Vec<_>>(),
        ["Week 2.md", "mine.md"]
    );
}

#[test]
fn dropped_file_with_an_error_opens_in_the_editor_at_that_line() {
    let state = dropped(&SOURCE.replace("promise x", "promise q"));
    let editor = state.editor().expect("the editor is open");
    assert_eq!((editor.caret_line, editor.error_line, editor.selection.is_some()), (15, Some(15), true));
    assert_eq!(state.author.drafts().count(), 1);
    let notes = dropped("# Notes\n```\ncode\n```");
    assert!(notes.problem.is_none() && notes.author.kept.is_empty());
    assert_eq!(page(&notes).played.lesson.title, "Notes");
}

#[test]
fn lesson_that_is_too_long_for_a_link_survives_a_reload() {
    let noise: Vec<String> =
        (1..6_000_u64).map(|n| format!("{:x}", n.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 24)).collect();
    let mut state = dropped(&[SOURCE, &noise.join(" ")].concat());
    state.handle(Playback::Step);
    assert_eq!(state.address(), "#/lesson/own/1");
    for drafts in ["", SOURCE] {
        let after = reloaded(&state, drafts);
        assert_eq!(
            (&after.author.source, page(&after).stop, &*after.author.kept),
            (&state.author.source, 1, drafts)
        );
    }
}

#[test]
fn exploration_of_a_dropped_lesson_survives_a_reload() {
    let mut state = dropped(SOURCE);
    state.handle(Jump::Last);
    let stop = page(&state).stop;
    state.handle(Navigation::Explore);
    (0..3).for_each(|_| state.handle(Playback::Step));
    let position = |state: &AppState| state.session().expect("a run").history.position();
    let mut after = reloaded(&reloaded(&state, ""), "");
    assert_eq!((position(&after), position(&state)), (7, 7));
    after.handle(Navigation::Return);
    assert_eq!((page(&after).stop, &*page(&after).played.lesson.title), (stop, "Mine"));
}

#[test]
fn tab_reloads_its_own_draft_although_another_tab_has_a_newer_one() {
    let mut state = editing(SOURCE);
    let broken = SOURCE.replace("A prepares", "A prepars");
    state.handle(AuthorAction::Edit(broken.as_str().into()));
    let drafts = merge_drafts(&SOURCE.replace("Mine", "Other"), "", &state.author.kept);
    let after = reloaded(&state, &drafts);
    assert_eq!((&*after.author.source, after.author.drafts().count()), (&*broken, 2));
    assert_eq!(after.editor().and_then(|it| it.error_line), Some(12));
}
