//! "Play a role": a ballot as one node sees it, and then as it really was.

use super::learn::{revisit, score_text};
use crate::ui::components::common::words::{button, leaf, localized, localized_attr};
use crate::ui::components::lesson::quiz;
use crate::ui::components::stage::replay::Replay;
use crate::ui::store::{send, use_dispatch, use_language};
use app::{CourseAction, Playback, Scores, Section};
use lesson::share::{Run, write_link};
use lesson::{BlindBallot, Exercise, Judgement, PracticeAnswer, PracticeRole};
use sim::{History, LocalHistory};
use std::rc::Rc;
use text::{Terms, current_language, say};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct PracticeProps {
    pub role: PracticeRole,
    pub seed: u32,
    pub scores: Rc<Scores>,
    /// A lecture has one ballot, and goes on to its next item.
    pub is_in_lecture: bool,
}

/// The turn on the screen, and the answer that has ended the ballot there.
#[derive(Clone, Copy, Default, PartialEq)]
struct Place {
    turn: usize,
    given: Option<usize>,
}

#[component]
pub fn PracticePage(&PracticeProps { role, seed, ref scores, is_in_lecture }: &PracticeProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let place = use_state(Place::default);
    let Place { turn, given } = *place;
    let ballot = use_memo((role, seed, current_language()), |_| BlindBallot::new(role, seed));
    let exercise = use_memo((role, seed, current_language(), turn), |_| ballot.turn(turn));
    let answer = given.map(|index| &exercise.answers[index]);
    let correct = exercise.correct();
    let is_last = turn + 1 == ballot.turn_count();
    let go_on = send(&dispatch, Playback::Step);
    let setter = place.setter();
    let on_answer = Callback::from(move |index| {
        if index == correct && !is_last {
            return setter.set(Place { turn: turn + 1, given: None });
        }
        setter.set(Place { turn, given: Some(index) });
        dispatch.dispatch(CourseAction::Practise { role, seed, is_right: index == correct });
    });
    let again = Callback::from(move |_| place.set(Place::default()));
    let real =
        answer.map(|answer| if answer.judgement == Judgement::Correct { &ballot.end } else { &answer.run });
    let from = answer.and_then(|answer| answer.lookalike).unwrap_or(exercise.history.position());
    let score = scores.in_practice(role);
    html! {
        <div class="exercise">
            <div>
                if is_in_lecture { { leaf("p", "", localized("practice-lead")) } } else {
                <nav class="actions" aria-label={localized_attr("practice-title")}>
                    for &other in PracticeRole::ALL {
                        <a class="button line small" aria-current={(other == role).then_some("page")}
                            href={Section::Practice(other, seed).address()}>{ localized(&format!("role-{}", other.key())) }</a>
                    }
                </nav>
                }
                <p class="quiet" aria-live="polite">
                    { say(if turn > 0 && given.is_none() { "practice-next-turn" } else { "practice-turn" }, &[("number", (turn + 1).to_string().into())]) }
                    if turn > 0 && given.is_none() { { leaf("span", "visually-hidden", format!(" {}", exercise.question)) } }
                </p>
                { quiz::of_exercise(&exercise, given, &on_answer) }
                <div class="feedback" aria-live="polite">{ answer.map(|answer| feedback((!is_in_lecture).then(|| role.lesson()), &exercise, answer)) }</div>
                if let Some(run) = real {
                    <p class="actions">
                        if is_in_lecture { { button(if given == Some(correct) { "solid" } else { "line" }, localized("introduction-next"), go_on) } } else {
                        <a class="button solid" href={Section::Practice(role, scores.next_exercise(role, seed)).address()}>{ localized("practice-next") }</a>
                        <a class="button line" href={link(run, from)}>{ localized("practice-open") }</a>
                        }
                        if given != Some(correct) { { button(if is_in_lecture { "solid" } else { "line" }, localized("practice-again"), again) } }
                    </p>
                }
                if !is_in_lecture {
                <p class="actions">
                    <a class="button line small" href={Section::LEARN.address()}>{ localized("learn-back") }</a>
                    if score.total > 0 { <span class="quiet">{ score_text("practice-score", score) }</span> }
                </p>
                }
            </div>
            { match real {
                Some(run) => html! { <Replay key="real" history={Rc::new(run.clone())} {from} rest_ms=900 has_details=true /> },
                None => blind_stage(&exercise),
            } }
        </div>
    }
}

fn blind_stage(exercise: &Exercise) -> Html {
    let view = LocalHistory::of(&exercise.history, exercise.node).view();
    let from = view.position();
    html! { <Replay key={from} history={Rc::new(view)} {from} rest_ms=0 is_secret=true /> }
}

fn link(run: &History, position: usize) -> Option<String> {
    let mut linked = run.clone();
    linked.seek(position);
    write_link(&Run::of_line(&linked, Terms::Standard, None)).ok()
}

/// `lesson` is the one to revisit after a mistake.
fn feedback(lesson: Option<&str>, exercise: &Exercise, answer: &PracticeAnswer) -> Html {
    let verdict = match answer.judgement {
        Judgement::Correct => "practice-correct",
        Judgement::Stalls => "practice-stalls",
        Judgement::Unsafe => "practice-unsafe",
    };
    let correct = &exercise.answers[exercise.correct()].text;
    html! {
        <>
            if answer.judgement == Judgement::Correct {
                <p><b>{ localized(verdict) }</b>{ " " }{ &exercise.explanation }</p>
            } else {
                <p><b>{ localized(verdict) }</b>{ " " }{ &answer.remark }</p>
                <p><b>{ say("quiz-shown", &[("answer", correct.as_str().into())]) }</b>{ " " }{ &exercise.explanation }</p>
                if let Some(slug) = lesson { <p>{ revisit(slug) }</p> }
            }
            { leaf("p", "quiet", localized(if answer.lookalike.is_some() { "practice-lookalike" } else { "practice-revealed" })) }
        </>
    }
}
