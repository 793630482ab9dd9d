//! Faulty lectures.

use super::*;
use app::lecture::LectureChecker;

#[test]
fn error_names_its_line_and_the_rest_still_presents() {
    for (settings, expected) in [
        ("lesson: deul", "7:1: There is no lesson “deul”. Did you mean “duel”?"),
        (
            "lesson: duel\nfrom: Safety & livenes",
            "8:1: The lesson has no part “Safety & livenes”. Did you mean “Safety and liveness”?",
        ),
        ("lesson: duel\n# to: 3\nto: 11 # the end", "9:1: The lesson has no part “11”. Did you mean “10”?"),
        ("lesson: duel\nfrom: 0", "8:1: The lesson has no part “0”. Did you mean “1”?"),
        ("lesson: duel\nfrom: 3\nto: 2", "9:1: The range ends"),
        ("lesson: duel\nform: 3", "8:1: Unknown key “form”. The keys are"),
        ("lesson: duel\nlesson: quorums", "8:1: An item shows exactly one"),
        ("lesson: duel\npace: fast", "8:1: There is no pace"),
        ("lesson: duel\n```\n```reword text 9 of part 1\nx", "9:1: This item has no passage"),
        ("lesson: duel\n```\n```reword text of part 1\n## x", "9:1: The new wording"),
        ("lesson: duel\n```\n```ask\nQ\n- a\n- b", "9:1: A question needs"),
        ("compare: gaps\nto: 10", "8:1: This must be a step from 0 to 9"),
        ("run: #/glossary", "7:1: “#/glossary” is not the kind"),
        ("lecture: week6", "7:1: A lecture cannot include itself"),
        ("lesson: #/lecture/week6", "7:1: A lecture cannot include itself"),
    ] {
        let file = lecture(&format!("## A\n```show\n{settings}\n```\n## B\nText"));
        let errors = LectureChecker::new(None).check(&file).expect_err(settings);
        assert!(errors.len() == 1 && errors[0].to_string().starts_with(expected), "{errors:?}");
        assert_eq!(titles(&walk(&mut presented(&outlined(&file), "0"), "PageDown")), ["A", "B"]);
    }
}

#[test]
fn likely_mistakes_get_a_warning() {
    use paxoscope::lesson::warnings;
    assert_eq!(warnings(WEEK), []);
    for (file, line, expected) in [
        (lecture("## A\n```notes\nWait.\n\n## B\n```show\nlesson: duel\n```"), 6, "not closed"),
        (lecture("## A\n```shwo\nlesson: duel\n```"), 6, "show"),
        (lecture("## A\n```note\nWait.\n```"), 6, "notes"),
        (lecture("## A (1.5 min)"), 5, "whole number"),
        (lecture("# A"), 5, "##"),
        (lecture("## A\nFine: $x$.\n\n$$\\quorum{Q}$$"), 8, "\\quorum{Q}"),
        (lecture("## A\n\\(\\frac{1\\)"), 6, "shown as its source"),
        ("---\npaxoscope-lecture: 1\nterms: marshal\n---\n## A\nText".to_owned(), 3, "marshall"),
        ("## A\n```show\nlesson: duel\n```".to_owned(), 2, "paxoscope-lecture: 1"),
    ] {
        let found = warnings(&file);
        assert!(
            found.iter().any(|warning| warning.line == line && warning.message.contains(expected)),
            "{found:?} in {file}"
        );
    }
}

#[test]
fn file_beyond_the_limits_or_from_a_later_version_is_refused() {
    for (file, expected) in [
        (lecture(&"## A\n".repeat(101)), "Line 105: A lecture can have at most 100 items"),
        (lecture(&"a".repeat(100_000)), "100 KB"),
        (WEEK.replace("lecture: 1", "lecture: 2"), "format version “2”"),
    ] {
        let mut state = at("#/lesson/duel/3");
        state.handle(Transfer::Import(file.into()));
        assert_eq!(state.address(), "#/lesson/duel/3");
        assert!(state.problem.is_some_and(|problem| problem.words().contains(expected)), "{expected}");
    }
    let long = lecture(&"## A\n```show\nlesson: duel\npace: slow\n```\n".repeat(40));
    assert!(
        LectureChecker::new(None).check(&long).expect_err("too long")[0].message.contains("2,000 slides")
    );
}

#[test]
fn windows_line_endings_and_a_byte_order_mark_change_nothing() {
    let mut checker = LectureChecker::new(None);
    let length = checker.check(WEEK).expect("no errors");
    assert_eq!(checker.check(&format!("\n{}", WEEK.replace('\n', "\r\n"))), Ok(length));
}

#[test]
fn file_that_is_cut_off_anywhere_gives_a_line_within_it() {
    let mut checker = LectureChecker::new(None);
    for end in crate::common::seeds::cases(1..WEEK.len()) {
        let file = &WEEK[..end];
        for error in checker.check(file).err().unwrap_or_default() {
            assert!((1..=file.lines().count()).contains(&error.line), "{error} in {file}");
        }
    }
}
