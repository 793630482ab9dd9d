//! Making a lecture in the outline.

use super::*;
use crate::common::fault_profile::Rng;
use crate::common::seeds;
use app::lecture::{Clip, LectureChecker, NewItem};
use app::{AuthorAction, Playback};
use paxoscope::lesson::Catalogue;

#[test]
fn edit_keeps_the_rest_of_the_file() {
    let mut state = outlined(WEEK);
    type_in(&mut state, Field::Summary, "New");
    assert_eq!(source(&state), WEEK.replace("Every kind of item", "\"New\""));
}

#[test]
fn every_edit_is_undone_in_one_step() {
    let mut state = outlined(WEEK);
    let edits = [
        LectureEdit::Move { from: 2, to: 7 },
        LectureEdit::Trim(0..=4),
        LectureEdit::MarkRight { question: 0, choice: 0 },
        LectureEdit::Insert(NewItem::Question),
        LectureEdit::Type(Field::Notes, "Wait.".to_owned()),
        LectureEdit::Remove,
    ];
    let mut earlier = Vec::new();
    for edit in edits {
        earlier.push(source(&state));
        state.handle(edit.clone());
        assert_ne!(Some(&source(&state)), earlier.last(), "{edit:?}");
    }
    assert!(
        source(&state)
            .contains("pace: quick\n```\n\n## The duel (12 min)\n\n```show\nlesson: duel\nfrom: 1\nto: 5\n")
    );
    let outline = state.address();
    state.handle(LectureAction::Delete);
    state.handle(Playback::Undo);
    state.handle(Navigation::Arrive(outline));
    while let Some(expected) = earlier.pop() {
        state.handle(Playback::Undo);
        assert_eq!(source(&state), expected);
    }
}

#[test]
fn consecutive_parts_are_added_as_one_range() {
    let mut state = outlined(&lecture(""));
    let outline = state.address();
    let id = outline.rsplit('.').next().map(str::to_owned);
    for stop in [8, 17, 47] {
        state.handle(Navigation::Arrive(format!("#/lesson/duel/{stop}")));
        state.handle(LectureAction::Add(Clip::Part, id.clone()));
    }
    state.handle(Navigation::Arrive(outline));
    let source = source(&state);
    let ranges: Vec<&str> =
        source.lines().filter(|line| line.starts_with("from") || line.starts_with("to")).collect();
    assert_eq!(ranges, ["from: 2", "to: 3", "from: 8", "to: 8"]);
}

#[test]
fn typed_text_never_changes_another_item() {
    const PIECES: [&str; 26] = [
        "\n",
        "\n\n",
        " ",
        "a",
        "## ",
        "#",
        "---",
        "- ",
        "+ ",
        "= ",
        "```",
        "```show",
        "```ask",
        "~~~",
        "<!--",
        "-->",
        "%%",
        "$$",
        "<script>",
        "<details>",
        "(5 min)",
        "\\",
        "\"",
        "{x = 1}",
        "\u{1e}",
        ": ",
    ];
    let fields = [
        (0, Field::Title),
        (0, Field::Guide),
        (1, Field::Title),
        (1, Field::Text),
        (1, Field::Notes),
        (1, Field::Question(0)),
        (1, Field::Choice { question: 0, choice: 1 }),
        (1, Field::Explanation(0)),
        (1, Field::Conclusion(0)),
    ];
    let outline = outlined(&lecture("## A\n\n```ask\nQ\n+ a\n- b\n```\n\n## B\n\nLast <!-- c --> %% d %%\n"));
    for seed in seeds::of(0..1_000) {
        let mut rng = Rng::new(seed);
        let mut state = outline.clone();
        for (item, field) in fields {
            let text: String = (0..=rng.below(5))
                .map(|_| PIECES[usize::try_from(rng.below(26)).expect("an index")])
                .collect();
            state.handle(LectureAction::Select(item));
            type_in(&mut state, field, &text);
            assert_eq!(state.problem, None, "{field:?} {text:?} in {}", source(&state));
        }
        assert_eq!(report(&presented(&state, "2")).story.trim(), "Last", "{}", source(&state));
    }
}

#[test]
fn typed_heading_becomes_a_subheading_but_code_stays() {
    let mut state = outlined(&lecture("## A"));
    state.handle(LectureAction::Select(1));
    type_in(&mut state, Field::Text, "## Sub\n```python\n## comment\n```");
    assert!(source(&state).ends_with("## A\n\n### Sub\n```python\n## comment\n```\n"));
}

#[test]
fn any_lesson_can_be_shown_and_reworded() {
    let mut checker = LectureChecker::new(None);
    for entry in seeds::cases(Catalogue::default().lessons()) {
        let last = entry.parts().count();
        let file = lecture(&format!(
            "## A\n```show\nlesson: {}\nfrom: {last}\n```\n```reword title of part {last}\nMine\n```",
            entry.slug
        ));
        assert_eq!(checker.check(&file).err(), None, "{}", entry.slug);
        assert_eq!(report(&presented(&outlined(&file), "1")).trail, ["T", "A", "Mine"]);
    }
}

#[test]
fn recording_a_followed_lesson_keeps_its_text() {
    let mut state = at("#/lesson/duel/8");
    let story = report(&state).story;
    state.handle(AuthorAction::Record("Duel".into()));
    assert!(state.is_writing());
    assert_eq!(report(&state).story, story);
}
