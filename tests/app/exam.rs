//! The course's final test.

use crate::common::student::at;
use app::{CourseAction, ExamProblem, Progress, exam};
use paxoscope::lesson::Catalogue;
use paxoscope::text::set_language;
use std::collections::BTreeSet;

fn answer(problem: &ExamProblem) -> &str {
    &problem.answers[problem.correct]
}

#[test]
fn problems_have_distinct_answers_a_solution_and_a_lesson() {
    let lessons: Vec<_> = Progress::default()
        .learning_path(Catalogue::default())
        .iter()
        .map(|lesson| lesson.entry.slug)
        .collect();
    for seed in 0..40 {
        let test = exam(seed);
        for problem in &test {
            let distinct: BTreeSet<_> = problem.answers.iter().collect();
            assert!(distinct.len() == problem.answers.len() && distinct.len() >= 2, "{problem:?}");
            assert!(lessons.contains(&problem.lesson) && !problem.solution.is_empty(), "{problem:?}");
            assert!(!(problem.question.clone() + &problem.solution.concat()).contains('['), "{problem:?}");
        }
    }
}

#[test]
fn guessing_by_position_or_length_fails_in_ci() {
    type Shortcut = fn(&[String]) -> Option<&String>;
    let problems: Vec<ExamProblem> = (0..40).flat_map(exam).collect();
    let shortcuts: [Shortcut; 4] = [
        <[String]>::first,
        <[String]>::last,
        |answers| answers.iter().min_by_key(|it| it.len()),
        |answers| answers.iter().max_by_key(|it| it.len()),
    ];
    for (index, shortcut) in shortcuts.into_iter().enumerate() {
        let right =
            problems.iter().filter(|it| shortcut(&it.answers).is_some_and(|pick| pick == answer(it))).count();
        assert!(right * 100 < problems.len() * 42, "shortcut {index}: {right} of {}", problems.len());
    }
}

#[test]
fn seed_gives_the_same_test_in_every_language() {
    let keys = |seed| {
        exam(seed).iter().map(|it| (it.correct, it.answers.len(), it.table.clone())).collect::<Vec<_>>()
    };
    let english: Vec<_> = (0..10).map(keys).collect();
    assert_ne!(english[0], english[1]);
    set_language("de");
    assert_eq!((0..10).map(keys).collect::<Vec<_>>(), english);
}

#[test]
fn handing_in_marks_the_test_and_freezes_its_answers() {
    let mut state = at("#/learn/test/1");
    for (problem, content) in exam(1).iter().enumerate().skip(1) {
        let answer = (content.correct + usize::from(problem == 1)) % content.answers.len();
        state.handle(CourseAction::Select { seed: 1, problem, answer });
    }
    state.handle(CourseAction::HandIn(1));
    state.handle(CourseAction::Select { seed: 1, problem: 0, answer: exam(1)[0].correct });
    state.handle(CourseAction::HandIn(1));
    assert_eq!(state.scores().best_test().map(|score| (score.passed, score.total)), Some((11, 13)));
    assert_eq!(state.scores().next_test(), 2);
}
