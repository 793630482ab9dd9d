//! "Play a role": one generated exercise.

use super::learn::{revisit, score_text};
use crate::app::{CourseAction, Scores, Section};
use crate::lesson::{Judgement, PracticeRole, exercise};
use crate::share::{Run, write_link};
use crate::text::{Terms, current_language, say};
use crate::ui::components::common::words::{localized, localized_attr};
use crate::ui::components::lesson::quiz;
use crate::ui::components::stage::replay::Replay;
use crate::ui::store::{use_dispatch, use_language};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct PracticeProps {
    pub role: PracticeRole,
    pub seed: u32,
    pub scores: Rc<Scores>,
}

#[component]
pub fn PracticePage(&PracticeProps { role, seed, ref scores }: &PracticeProps) -> Html {
    use_language();
    let exercise = use_memo((role, seed, current_language()), |_| exercise(role, seed));
    let given = use_state(|| None::<usize>);
    let answer = given.map(|index| &exercise.answers[index]);
    let run = answer.map_or(&exercise.history, |answer| &answer.run);
    let from = exercise.history.position();
    let mut linked = run.clone();
    linked.seek(from);
    let setter = given.setter();
    let dispatch = use_dispatch();
    let correct = exercise.correct();
    let on_answer = Callback::from(move |index| {
        setter.set(Some(index));
        dispatch.dispatch(CourseAction::Practise { role, seed, is_right: index == correct });
    });
    let question = quiz::of_exercise(&exercise, *given, &on_answer);
    let score = scores.in_practice(role);
    let feedback = answer.map(|answer| {
        let verdict = match answer.judgement {
            Judgement::Correct => "practice-correct",
            Judgement::Stalls => "practice-stalls",
            Judgement::Unsafe => "practice-unsafe",
        };
        html! {
            <>
                if answer.judgement == Judgement::Correct {
                    <p><b>{ localized(verdict) }</b>{ " " }{ &exercise.explanation }</p>
                } else {
                    <p><b>{ localized(verdict) }</b>{ " " }{ &answer.remark }</p>
                    <p><b>{ say("quiz-shown", &[("answer", exercise.answers[correct].text.as_str().into())]) }</b>{ " " }{ &exercise.explanation }</p>
                    <p>{ revisit(role.lesson()) }</p>
                }
            </>
        }
    });
    html! {
        <div class="exercise">
            <div>
                <nav class="actions" aria-label={localized_attr("practice-title")}>
                    for &other in PracticeRole::ALL {
                        <a class="button line small" aria-current={(other == role).then_some("page")}
                            href={Section::Practice(other, seed).address()}>{ localized(&format!("role-{}", other.key())) }</a>
                    }
                </nav>
                { question }
                <div class="feedback" aria-live="polite">{ feedback }</div>
                if answer.is_some() {
                    <p class="actions">
                        <a class="button solid" href={Section::Practice(role, scores.next_exercise(role, seed)).address()}>{ localized("practice-next") }</a>
                        <a class="button line" href={write_link(&Run::of_line(&linked, Terms::Standard, None)).ok()}>{ localized("practice-open") }</a>
                    </p>
                }
                <p class="actions">
                    <a class="button line small" href={Section::Learn.address()}>{ localized("learn-back") }</a>
                    if score.total > 0 { <span class="quiet">{ score_text("practice-score", score) }</span> }
                </p>
            </div>
            <Replay own={exercise.node} history={Rc::new(run.clone())} {from} rest_ms=900 has_details=true is_secret={answer.is_none()} />
        </div>
    }
}
