//! "Play a role": every generated exercise is judged correctly.

use paxoscope::check::{Property, judge};
use paxoscope::lesson::{Judgement, PracticeRole, exercise};
use paxoscope::share::{Run, parse_link, write_link};
use paxoscope::text::Terms;
use std::collections::BTreeSet;

#[test]
fn one_answer_is_correct_and_every_unsafe_one_has_a_counterexample() {
    for &role in PracticeRole::ALL {
        let (mut questions, mut dangerous, mut stalling) = (BTreeSet::new(), 0, 0);
        for seed in 0..100 {
            let exercise = exercise(role, seed);
            let count = |judgement| exercise.answers.iter().filter(|it| it.judgement == judgement).count();
            assert_eq!(count(Judgement::Correct), 1, "{role:?} {seed}");
            dangerous += count(Judgement::Unsafe).min(1);
            stalling += count(Judgement::Stalls);
            for answer in &exercise.answers {
                let (end, is_unsafe) = (answer.run.world(), answer.judgement == Judgement::Unsafe);
                assert!(answer.run.events().take(exercise.history.position()).eq(exercise.history.events()));
                let is_harmed = if role == PracticeRole::Learner {
                    end.ledger()
                        .chosen_value()
                        .is_some_and(|it| !exercise.question.ends_with(&format!("Is {it} chosen?")))
                } else {
                    !judge(Property::Agreement, end).holds()
                };
                assert_eq!(is_harmed, is_unsafe, "{role:?} {seed}: {}", answer.text);
                let run = Run::of_line(&answer.run, Terms::Standard, None);
                assert_eq!(parse_link(&write_link(&run).unwrap()).unwrap().events, run.events);
            }
            questions.insert(exercise.question);
        }
        assert!(
            questions.len() > 60 && dangerous > 35 && stalling > 20,
            "{role:?} {} {dangerous} {stalling}",
            questions.len()
        );
    }
}

#[test]
fn seed_always_gives_the_same_question() {
    let questions: Vec<_> = PracticeRole::ALL.iter().map(|&role| exercise(role, 1).question).collect();
    assert_eq!(
        questions,
        [
            "You are A₂. Promised ballot: 5. Last accepted proposal: (5, x). Now “prepare 9” arrives from \
             P₃. What do you do?",
            "You are P₂ and want z. There are 5 acceptors. Your promises so far: A₁ reports no vote; \
             A₄ reports no vote; A₂ reports no vote. What do you do?",
            "You have heard every vote of the 5 acceptors: (1, x) from A₄; (6, y) from A₃; \
             (7, y) from A₁, A₃, A₅. Is y chosen?",
        ]
    );
}
