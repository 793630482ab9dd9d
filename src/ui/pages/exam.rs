//! The course's final test. Once it is finished, each problem shows its worked answer, unless the course keeps them.

use super::hand_in::{StudentForm, back};
use super::learn::{Record, revisit, score_text};
use super::problems::{log_table, vote_table};
use super::section::link;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{button, flag, leaf, localized};
use crate::ui::components::lesson::task::review_button;
use crate::ui::platform::document::site_catalogue;
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use app::{AppState, CourseAction, ExamProblem, Score, Scores, Section, exam};
use std::rc::Rc;
use text::{current_language, say};
use yew::prelude::*;

/// Renders the test with this seed. If each student has their own, it renders that one, or asks for their number.
pub fn page(state: &AppState, seed: u32) -> Html {
    let student = state.scores().student();
    let seed = if site_catalogue().has_personal_test() { student.test_seed() } else { Some(seed) };
    html! {
        if let Some(seed) = seed {
            <ExamPage key={seed} {seed} scores={state.scores().clone()} course={Record::of(state).total()} home={state.context().course_section()} />
        } else {
            <p class="lead">{ localized("test-who") }</p>
            <StudentForm student={student.clone()} label="test-start" />
        }
    }
}

#[derive(PartialEq, Properties)]
struct ExamProps {
    seed: u32,
    scores: Rc<Scores>,
    /// The score in the lessons.
    course: Score,
    home: Section,
}

#[component]
fn ExamPage(&ExamProps { seed, ref scores, course, ref home }: &ExamProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let problems = use_memo((seed, current_language()), |_| exam(seed));
    let test_attempt = scores.test_attempt(seed).cloned().unwrap_or_default();
    // A test that was finished before a problem was added keeps its length.
    let problems = &problems
        [..test_attempt.score.map_or(problems.len(), |score| problems.len().min(score.total as usize))];
    let was_open = use_memo((), |()| test_attempt.score.is_none());
    use_effect_with(test_attempt.score.is_some() && *was_open, |&is_just_marked| {
        if is_just_marked {
            dom::focus_first(".exam-result");
            dom::reveal(".exam-result");
        }
    });
    let progress = match test_attempt.score {
        None => Progress::Open,
        Some(_) if site_catalogue().shows_solutions() => Progress::Explained,
        Some(_) => Progress::Finished,
    };
    let given = |index| test_attempt.answers.get(&index).copied();
    let mut missed: Vec<&str> = problems
        .iter()
        .enumerate()
        .filter(|(at, asked)| progress == Progress::Explained && given(*at) != Some(asked.correct))
        .map(|(_, asked)| asked.lesson)
        .collect();
    missed.dedup();
    let unanswered = u32::try_from(problems.len().saturating_sub(test_attempt.answers.len())).unwrap_or(0);
    html! {
        <div class="exam">
            { lead(seed, scores, progress) }
            if let Some(score) = test_attempt.score {
                { result(score, &missed, scores, home) }
            } else if course.missed > 0 {
                <p class="actions">{ leaf("span", "", localized("test-review")) }{ review_button(dispatch, course) }</p>
            }
            <ol>
                for (index, asked) in problems.iter().enumerate() {
                    { problem(dispatch, (seed, index), asked, given(index), progress) }
                }
            </ol>
            if progress == Progress::Open {
                <FinishTest {seed} {unanswered} home={home.clone()} />
            } else {
                <p class="actions">{ back(home) }</p>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct FinishProps {
    seed: u32,
    unanswered: u32,
    home: Section,
}

/// The button that finishes the test. If problems are unanswered, it asks first.
#[component]
fn FinishTest(&FinishProps { seed, unanswered, ref home }: &FinishProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let is_asking = use_state_eq(|| false);
    let finish = send(dispatch, CourseAction::HandIn(seed));
    let ask = is_asking.setter();
    let ask = Callback::from(move |_| ask.set(true));
    let go_on = is_asking.setter();
    let go_on = Callback::from(move |_| {
        go_on.set(false);
        dom::focus_first(".exam [data-unanswered] input");
    });
    use_effect_with(*is_asking, |&is_asking| {
        if is_asking {
            dom::focus_first(".hand-in-warning .solid");
        }
    });
    let count = [("count", unanswered.into())];
    html! {
        <>
            <p class="actions">
                { button("solid", localized("test-finish"), if unanswered > 0 { ask } else { finish.clone() }) }
                if unanswered > 0 { { leaf("span", "quiet", say("test-unanswered", &count)) } }
                { back(home) }
            </p>
            if *is_asking && unanswered > 0 {
                <div class="hand-in-warning" role="alert">
                    { leaf("p", "", say("test-confirm", &count)) }
                    <p class="actions">
                        { button("solid", localized("test-go-on"), go_on) }
                        { button("line", localized("test-finish-anyway"), finish) }
                    </p>
                </div>
            }
        </>
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Progress {
    Open,
    /// The answers are final, and only the score is shown.
    Finished,
    Explained,
}

fn lead(seed: u32, scores: &Scores, progress: Progress) -> Html {
    let student = scores.student();
    html! {
        if site_catalogue().has_personal_test() {
            <p class="lead">{ say("test-lead-own", &[("number", student.number.as_str().into())]) }</p>
            if progress == Progress::Open {
                <details>
                    <summary>{ localized("test-other-number") }</summary>
                    <StudentForm student={student.clone()} label="test-start" />
                </details>
            }
        } else {
            <p class="lead">{ say("test-lead", &[("seed", seed.to_string().into())]) }</p>
        }
    }
}

fn result(score: Score, missed: &[&str], scores: &Scores, home: &Section) -> Html {
    html! {
        <>
            <div class="exam-result" tabindex="-1">
                { leaf("h2", "", score_text("test-score", score)) }
                if !site_catalogue().shows_solutions() { { leaf("p", "", localized("test-no-solutions")) } }
                <ul>for slug in missed { { leaf("li", "", revisit(slug)) } }</ul>
                <p class="actions">
                    if !site_catalogue().has_personal_test() {
                        <a class="button solid" href={Section::Test(scores.next_test()).address()}>{ localized("test-another") }</a>
                    }
                    { link(&Section::HandIn) }{ back(home) }{ link(&Section::Raft) }
                </p>
            </div>
            <p class="actions">{ leaf("span", "", localized("lab-invitation")) }{ super::learn::lab_link() }</p>
        </>
    }
}

fn problem(
    dispatch: &Dispatch,
    (seed, index): (u32, usize),
    problem: &ExamProblem,
    given: Option<usize>,
    progress: Progress,
) -> Html {
    let is_marked = progress == Progress::Explained;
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
            <fieldset disabled={progress != Progress::Open} data-unanswered={flag(given.is_none())}>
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
