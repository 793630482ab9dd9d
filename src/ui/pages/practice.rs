//! "Play a role": one generated exercise.

use crate::app::Section;
use crate::lesson::{Judgement, PracticeRole, exercise};
use crate::share::{Run, write_link};
use crate::text::{Terms, spoken};
use crate::ui::components::common::words::{localized, localized_attr};
use crate::ui::components::lesson::quiz;
use crate::ui::components::stage::replay::Replay;
use crate::ui::store::use_language;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct PracticeProps {
    pub role: PracticeRole,
    pub seed: u32,
}

#[component]
pub fn PracticePage(&PracticeProps { role, seed }: &PracticeProps) -> Html {
    use_language();
    let exercise = use_memo((role, seed, spoken()), |_| exercise(role, seed));
    let given = use_state(|| None::<usize>);
    let answer = given.map(|index| &exercise.answers[index]);
    let (run, from) = (answer.map_or(&exercise.history, |answer| &answer.run), exercise.history.position());
    let mut linked = run.clone();
    linked.seek(from);
    let setter = given.setter();
    let question =
        quiz::of_exercise(&exercise, *given, &Callback::from(move |index| setter.set(Some(index))));
    let feedback = answer.map(|answer| {
        let verdict = match answer.judgement {
            Judgement::Correct => "practice-correct",
            Judgement::Stalls => "practice-stalls",
            Judgement::Unsafe => "practice-unsafe",
        };
        html! {
            <>
                <p><b>{ localized(verdict) }</b>{ " " }{ &answer.remark }</p>
                <p>{ localized("practice-rule") }{ " " }{ &exercise.explanation }</p>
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
                        <a class="button solid" href={Section::Practice(role, seed.wrapping_add(1)).address()}>{ localized("practice-next") }</a>
                        <a class="button line" href={write_link(&Run::of_line(&linked, Terms::Standard, None)).ok()}>{ localized("practice-open") }</a>
                    </p>
                }
            </div>
            <Replay history={Rc::new(run.clone())} {from} rest_ms=900 has_details=true is_secret={answer.is_none()} />
        </div>
    }
}
