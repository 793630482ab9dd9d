//! The course's final test. Once it is handed in, each problem shows its worked answer.

use super::learn::{revisit, score_text};
use super::problems::{log_table, vote_table};
use crate::app::{CourseAction, ExamProblem, Score, Scores, Section, exam};
use crate::text::{say, spoken};
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::components::lesson::task::review_button;
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ExamProps {
    pub seed: u32,
    pub scores: Rc<Scores>,
    /// The score in the lessons.
    pub course: Score,
}

#[component]
pub fn ExamPage(&ExamProps { seed, ref scores, course }: &ExamProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let problems = use_memo((seed, spoken()), |_| exam(seed));
    let sitting = scores.sitting(seed).cloned().unwrap_or_default();
    // A test that was handed in before a problem was added keeps its length.
    let problems =
        &problems[..sitting.score.map_or(problems.len(), |score| problems.len().min(score.total as usize))];
    let was_open = use_memo((), |()| sitting.score.is_none());
    use_effect_with(sitting.score.is_some() && *was_open, |&is_just_marked| {
        if is_just_marked {
            dom::focus_first(".exam-result");
            dom::reveal(".exam-result");
        }
    });
    let given = |index| sitting.answers.get(&index).copied();
    let mut missed: Vec<&str> = problems
        .iter()
        .enumerate()
        .filter(|(at, it)| given(*at) != Some(it.correct))
        .map(|(_, it)| it.lesson)
        .collect();
    missed.dedup();
    let unanswered = u32::try_from(problems.len().saturating_sub(sitting.answers.len())).unwrap_or(0);
    let back =
        html! { <a class="button line" href={Section::Learn.address()}>{ localized("learn-back") }</a> };
    html! {
        <div class="exam">
            <p class="lead">{ say("test-lead", &[("seed", seed.to_string().into())]) }</p>
            if let Some(score) = sitting.score {
                <div class="exam-result" tabindex="-1">
                    { leaf("h2", "", score_text("test-score", score)) }
                    <ul>for slug in missed { { leaf("li", "", revisit(slug)) } }</ul>
                    <p class="actions">
                        <a class="button solid" href={Section::Test(scores.next_test()).address()}>{ localized("test-another") }</a>
                        { back.clone() }
                        <a class="button line" href={Section::Raft.address()}>{ Section::Raft.title() }</a>
                    </p>
                </div>
            } else if course.missed > 0 {
                <p class="actions">{ leaf("span", "", localized("test-review")) }{ review_button(dispatch, course) }</p>
            }
            if sitting.score.is_some() {
                <p class="actions">{ leaf("span", "", localized("lab-invitation")) }{ super::learn::lab_link() }</p>
            }
            <ol>
                for (index, it) in problems.iter().enumerate() {
                    { problem(dispatch, (seed, index), it, given(index), sitting.score.is_some()) }
                }
            </ol>
            <p class="actions">
                if sitting.score.is_none() {
                    { button("solid", localized("test-hand-in"), send(dispatch, CourseAction::HandIn(seed))) }
                    if unanswered > 0 { { leaf("span", "quiet", say("test-unanswered", &[("count", unanswered.into())])) } }
                }
                { back }
            </p>
        </div>
    }
}

fn problem(
    dispatch: &Dispatch,
    (seed, index): (u32, usize),
    problem: &ExamProblem,
    given: Option<usize>,
    is_marked: bool,
) -> Html {
    let is_right = given == Some(problem.correct);
    let mark = |answer| match (is_marked, answer == problem.correct, given == Some(answer)) {
        (true, true, _) => Some(("right", "check")),
        (true, false, true) => Some(("wrong", "close")),
        _ => None,
    };
    let verdict = match given {
        _ if is_right => say("quiz-right", &[]),
        Some(given) => say(
            "quiz-wrong",
            &[("answer", problem.answers[given.min(problem.answers.len() - 1)].as_str().into())],
        ),
        None => say("test-skipped", &[]),
    };
    html! {
        <li>
            <fieldset disabled={is_marked}>
                <legend>{ format!("{}. {}", index + 1, problem.question) }</legend>
                { for problem.table.as_ref().map(vote_table) }
                { for problem.logs.as_ref().map(log_table) }
                for (answer, text) in problem.answers.iter().enumerate() {
                    <label data-answer={mark(answer).map(|(name, _)| name)}>
                        <input type="radio" name={format!("problem-{index}")} checked={given == Some(answer)}
                            onchange={send(dispatch, CourseAction::Select { seed, problem: index, answer })} />
                        { leaf("span", "", text) }{ for mark(answer).map(|(_, sign)| icon(sign)) }
                    </label>
                }
            </fieldset>
            if is_marked {
                <p>
                    <b>{ verdict }</b>
                    if !is_right { { " " }{ say("quiz-shown", &[("answer", problem.answers[problem.correct].as_str().into())]) } }
                </p>
                for paragraph in &problem.solution { { leaf("p", "", paragraph) } }
                if !is_right { { leaf("p", "", revisit(problem.lesson)) } }
            }
        </li>
    }
}
