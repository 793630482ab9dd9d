//! The pages under the home page, the Learn Paxos course and search.

use crate::common::student::{at, page};
use app::{LayoutChange, Navigation, PlayedLesson, Progress, Scores, Section};
use paxoscope::lesson::{Block, Catalogue, Inline, Item, library, start_library};
use paxoscope::text::{Terms, set_language};
use std::rc::Rc;

#[test]
fn sections_keep_their_addresses() {
    for path in [
        "learn",
        "learn/raft",
        "learn/test/7",
        "deck/meling",
        "deck/none",
        "scenarios",
        "raft-logs/111/1,2/-",
        "raft-problems/3",
        "compare/gaps/2",
        "compare/own/0",
        "compare/lead-1,split-12,heal/3",
        "challenges",
        "experiments",
        "practice/proposer/7",
    ] {
        let mut state = at(&format!("#/{path}"));
        assert_eq!(state.address(), format!("#/{path}"));
        state.handle(Navigation::Arrive("#/".to_owned()));
        assert_eq!(state.page.section(), Some(&Section::Front));
    }
    for address in [
        "#/deck/nobody",
        "#/practice/client/1",
        "#/practice/acceptor/x",
        "#/challenges/none",
        "#/compare/lead-6",
        "#/compare/gaps/x",
    ] {
        assert!(at(address).problem.is_some(), "{address}");
    }
}

#[test]
fn challenges_and_experiments_have_addresses() {
    assert_eq!(at("#/challenges/underdog").checker.challenge.unwrap().challenge.key, "underdog");
    assert_eq!(at("#/experiments/adopt-first").experiment().unwrap().key, "adopt-first");
}

/// Returns the lessons of the course in the current language.
fn played() -> Vec<Rc<PlayedLesson>> {
    slugs().iter().map(|slug| Rc::clone(&page(&at(&format!("#/lesson/{slug}"))).played)).collect()
}

/// Returns the course with its optional part.
fn slugs() -> Vec<&'static str> {
    let optional = Catalogue::default()
        .lessons()
        .map(|entry| entry.slug)
        .filter(|slug| slug.starts_with("course-raft-"));
    Progress::default()
        .learning_path(Catalogue::default())
        .iter()
        .map(|lesson| lesson.entry.slug)
        .chain(optional)
        .collect()
}

#[test]
fn raft_lessons_are_optional() {
    assert_eq!([Progress::default().learning_path(Catalogue::default()).len(), slugs().len()], [24, 30]);
    let next = |slug: &str| {
        let mut state = at(&format!("#/lesson/{slug}"));
        state.handle(app::Jump::Last);
        state.neighbour(true).map(|it| it.slug)
    };
    assert_eq!(next("course-raft-elections"), Some("course-raft-repair"));
    assert_eq!(next("course-raft-lost-state"), None);
    assert_eq!(next("course-lost-disk"), None, "the test follows the course");
}

/// Returns the texts of each question's answers, and the index of the correct one.
fn questions(played: &PlayedLesson) -> Vec<(Vec<String>, usize)> {
    let mut questions = Vec::new();
    for (part, content) in played.lesson.parts.iter().enumerate() {
        for (item, content) in content.items.iter().enumerate() {
            let Item::Ask(question) = content else { continue };
            let marked = question.choices.iter().position(|choice| choice.is_right);
            let right = played.run.verdict(part, item).map(|verdict| verdict.choice).or(marked);
            questions
                .push((question.choices.iter().map(|it| Inline::plain(&it.text)).collect(), right.unwrap()));
        }
    }
    questions
}

#[test]
fn every_lesson_has_a_task_and_three_questions_with_three_answers() {
    assert!(
        slugs()
            .into_iter()
            .zip(Catalogue::default().lessons().skip(1))
            .all(|(slug, entry)| slug == entry.slug)
    );
    let path = Progress::default().learning_path(Catalogue::default());
    for (at, played) in played().iter().enumerate() {
        let tasks = played.lesson.parts.iter().flat_map(|part| &part.items).filter_map(Item::task).count();
        let questions = questions(played);
        assert!(tasks >= 1 && questions.len() >= 3, "{}", played.lesson.slug);
        assert!(questions.iter().all(|(answers, _)| answers.len() >= 3), "{}", played.lesson.slug);
        assert!(
            path.get(at)
                .is_none_or(|it| it.score(&Scores::default()).total as usize == tasks + questions.len())
        );
    }
}

#[test]
fn neither_position_nor_length_nor_no_gives_the_answer_away() {
    for (tag, yes, no) in [("en", "Yes", "No"), ("de", "Ja", "Nein")] {
        set_language(tag);
        let questions: Vec<_> = played().iter().flat_map(|played| questions(played)).collect();
        let starts = |answer: &str, word: &str| answer.split([',', ':', '.']).next() == Some(word);
        let by_length = |answers: &[String]| {
            let mut order: Vec<usize> = (0..answers.len()).collect();
            order.sort_by_key(|&index| answers[index].chars().count());
            order
        };
        let mut rates = Vec::new();
        for rank in 0..3 {
            rates.push(questions.iter().filter(|(_, right)| *right == rank).count());
            rates
                .push(questions.iter().filter(|(answers, right)| by_length(answers)[rank] == *right).count());
        }
        rates.push(
            questions.iter().filter(|(answers, right)| by_length(answers).last() == Some(right)).count(),
        );
        rates.push(questions.iter().filter(|(answers, right)| answers.len() == right + 1).count());
        assert!(rates.iter().all(|&right| right * 100 <= questions.len() * 42), "{tag}: {rates:?}");
        let count = |word| questions.iter().filter(|(answers, right)| starts(&answers[*right], word)).count();
        assert!(
            count(yes).abs_diff(count(no)) * 4 <= count(yes) + count(no),
            "{tag}: {} {}",
            count(yes),
            count(no)
        );
        // Where two answers say "No" and one "Yes", or the reverse, the odd one must not always be correct.
        let is_odd = |(answers, right): &&(Vec<String>, usize)| {
            let same = |word| {
                answers.iter().filter(|it| starts(it, word)).count() == 1 && starts(&answers[*right], word)
            };
            same(yes) || same(no)
        };
        let odd = questions.iter().filter(is_odd).count();
        assert!(odd * 2 <= count(yes) + count(no), "{tag}: {odd} of {}", count(yes) + count(no));
    }
}

/// The numbers of stops and events of the released lessons. Steps may be added only after them.
#[test]
fn released_course_lessons_keep_their_steps() {
    for (name, stops, events) in [
        ("problem", 20, 16),
        ("attempts", 22, 22),
        ("quorums", 24, 22),
        ("phases", 24, 20),
        ("adoption", 25, 29),
        ("learning", 23, 26),
        ("crashes", 31, 30),
        ("livelock", 27, 53),
        ("multi-paxos", 24, 27),
        ("leader-change", 27, 32),
    ] {
        let run = &page(&at(&format!("#/lesson/course-{name}"))).played.run.clone();
        assert_eq!(run.stops[stops - 1].events, events, "{name}");
    }
}

#[test]
fn deck_lesson_starts_in_standard_terms_and_switches_to_the_decks() {
    let mut state = at("#/lesson/one-proposer/5");
    assert_eq!(state.view().unwrap().terms, Terms::Standard);
    for terms in [Terms::Marshall, Terms::Standard] {
        state.handle(LayoutChange::ToggleTerms);
        assert_eq!(state.view().unwrap().terms, terms);
    }
}

#[test]
fn every_section_has_prose_that_needs_no_slides() {
    for lesson in library().iter().chain(start_library().iter()) {
        let mut texts: Vec<_> =
            lesson.intro.iter().map(Block::plain).chain([lesson.summary.clone()]).collect();
        for part in &lesson.parts {
            assert!(
                part.items.iter().any(|item| matches!(item, Item::Prose(_))),
                "{}: {}",
                lesson.slug,
                part.title
            );
            texts.push(part.title.clone());
            texts.extend(part.items.iter().filter_map(|item| match item {
                Item::Prose(block) => Some(block.plain()),
                Item::Ask(question) => {
                    Some(Inline::plain(&question.text) + &Inline::plain(&question.explanation))
                }
                _ => None,
            }));
        }
        assert_eq!(texts.iter().find(|text| text.to_lowercase().contains("slide")), None, "{}", lesson.slug);
    }
}
