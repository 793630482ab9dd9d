//! Lesson questions and generated questions, answered by pointer, key or show of hands, and their explanations.

use super::icons::icon;
use super::prose;
use super::words::{icon_button, leaf, phrase, word};
use crate::app::{Action, Guess, LessonPage, feedback, supposing};
use crate::lesson::{Exercise, Inline, Judgement, Question};
use crate::picture::decimal;
use crate::scene::invitation;
use crate::text::{Met, say};
use crate::ui::pages::glossary::marked;
use crate::ui::store::{Dispatch, send};
use yew::prelude::*;

/// A question as it stands.
struct Card {
    text: Html,
    /// The answers, each with what its button does.
    answers: Vec<(Html, Callback<MouseEvent>)>,
    given: Option<usize>,
    right: Option<usize>,
    feedback: String,
    /// Whether everybody knows.
    is_told: bool,
    /// What is said once everybody knows, in paragraphs.
    why: Vec<Html>,
}

/// A question of the lesson. Where the run itself answers it, that comes once it has. Terms lead to the glossary, but
/// not from the answers: these are buttons, in which no link can stand.
pub fn of_lesson(
    dispatch: &Dispatch,
    page: &LessonPage,
    item: usize,
    question: &Question,
    met: &Met,
) -> Html {
    let is_told = page.is_revealed(item);
    let answers = question.choices.iter().enumerate();
    card(Card {
        text: prediction(prose::inlines(&question.text, met)),
        answers: answers
            .map(|(choice, answer)| {
                (prose::inlines(&answer.text, &Met::all()), send(dispatch, Action::Answer { item, choice }))
            })
            .collect(),
        given: page.answer(item),
        right: page.right_answer(item),
        feedback: feedback(page.answer(item), page.right_answer(item), |choice| {
            Inline::plain(&question.choices[choice].text)
        }),
        is_told,
        // What nobody sees yet must not be the first mention of a term.
        why: if is_told { why(page, item, question, met) } else { Vec::new() },
    })
}

/// What would follow if the mistake were none, with a run in which it does; then why it is one.
fn why(page: &LessonPage, item: usize, question: &Question, met: &Met) -> Vec<Html> {
    let setup = &page.course.lesson.setup;
    let consequence = page.consequence(item).map(|(supposed, consequence)| {
        html! {
            <>
                if let Some(choice) = supposed {
                    { supposing(&question.choices[choice].text) }{ " " }
                }
                { prose::inlines(&consequence.text, met) }
                if !consequence.address.is_empty() {
                    { " " }<a href={consequence.address.clone()}>{ invitation(setup, &consequence.change) }</a>
                }
            </>
        }
    });
    consequence.into_iter().chain([prose::inlines(&question.explanation, met)]).collect()
}

/// A question about the next step. A wrong answer hears what would have had to be otherwise.
pub fn of_guess(dispatch: &Dispatch, guess: &Guess, met: &Met) -> Html {
    let asked = &guess.prediction;
    let missed = guess.given.map(|given| asked.answers[given].missed.as_str()).unwrap_or_default();
    let why = || {
        let mut why = vec![marked(&asked.why, met)];
        if !missed.is_empty() {
            let watch = guess.consequence.as_ref().map(|address| {
                html! { <>{ " " }<a href={address.clone()}>{ word("quiz-watch") }</a></> }
            });
            why.insert(0, html! { <>{ marked(missed, met) }{ watch.unwrap_or_default() }</> });
        }
        why
    };
    let answer = |(choice, answer): (usize, &crate::scene::PredictedAnswer)| {
        (Html::from(answer.words.clone()), send(dispatch, Action::Choose(choice + 1)))
    };
    html! {
        <>
            <button type="button" class="icon quiz-close" aria-label={phrase("command-close")} onclick={send(dispatch, Action::Guess)}>{ icon("close") }</button>
            { card(Card {
                text: prediction(marked(&asked.question, met)),
                answers: asked.answers.iter().enumerate().map(answer).collect(),
                given: guess.given,
                right: Some(asked.right),
                feedback: feedback(guess.given, Some(asked.right), |at| asked.answers[at].words.clone()),
                is_told: guess.is_told,
                why: if guess.is_told { why() } else { Vec::new() },
            }) }
        </>
    }
}

/// Disabled answers keep the focus, so a keyboard user continues from there.
/// The live region announces the result.
fn card(card: Card) -> Html {
    let Card { given, right, is_told, .. } = card;
    let is_closed = is_told || given.is_some();
    let mark = |choice: usize| match (is_told, given == Some(choice)) {
        (true, is_given) => Some(verdict(right == Some(choice), is_given)),
        (false, true) => Some("given"),
        (false, false) => given.map(|_| "other"),
    };
    html! {
        <div class="quiz" role="group" aria-label={phrase("quiz-label")}>
            <p class="quiz-question">{ card.text }</p>
            for (index, (text, onclick)) in card.answers.into_iter().enumerate() {
                <button type="button" aria-disabled={is_closed.then_some("true")} aria-pressed={(given == Some(index)).then_some("true")}
                    data-answer={mark(index)} onclick={Some(onclick).filter(|_| !is_closed)}>
                    { leaf("kbd", "", index + 1) }
                    { leaf("span", "", text) }
                    { mark(index).map(sign).unwrap_or_default() }
                </button>
            }
            for (index, words) in card.why.into_iter().enumerate().filter(|_| is_told) {
                <p class="explanation">
                    if index == 0 {
                        <b>{ &card.feedback }</b>{ " " }
                    }
                    { words }
                </p>
            }
        </div>
    }
}

/// What stands behind an answer once everybody knows, for the eye and for the ear: colour alone tells nobody.
fn sign(mark: &str) -> Html {
    let (name, key) = match mark {
        "right" => ("check", "quiz-mark-right"),
        "wrong" => ("close", "quiz-mark-wrong"),
        _ => return Html::default(),
    };
    html! { <span class="sign">{ icon(name) }{ leaf("span", "visually-hidden", word(key)) }</span> }
}

fn verdict(is_right: bool, is_given: bool) -> &'static str {
    match (is_right, is_given) {
        (true, _) => "right",
        (false, true) => "wrong",
        (false, false) => "other",
    }
}

/// The hands that were counted for each answer of a question, with their shares.
pub fn hands(dispatch: &Dispatch, item: Option<usize>, counts: &[u16]) -> Html {
    let all = counts.iter().map(|&count| f32::from(count)).sum::<f32>().max(1.0);
    html! {
        <div class="hands" role="group" aria-label={phrase("hands-label")}>
            for (choice, count) in counts.iter().enumerate() {
                { hands_row(dispatch, (item, choice), *count, f32::from(*count) / all) }
            }
        </div>
    }
}

fn hands_row(dispatch: &Dispatch, (item, choice): (Option<usize>, usize), count: u16, share: f32) -> Html {
    let args = [("number", (choice + 1).to_string().into())];
    let count_by = |by: i16, key: &str, sign: &'static str| {
        let label = say(key, &args);
        icon_button(label.into(), sign.into(), false, send(dispatch, Action::Hands { item, choice, by }))
    };
    html! {
        <p>
            { leaf("kbd", "", choice + 1) }
            { count_by(-1, "hands-fewer", "−") }
            <output aria-label={say("hands-count", &args)}>{ count }</output>
            { count_by(1, "hands-more", "+") }
            <i style={format!("--share:{}", decimal(share, 3))}></i>
        </p>
    }
}

fn prediction(question: Html) -> Html {
    [leaf("span", "predict", word("quiz-predict")), question].into_iter().collect()
}

/// The question of a "Play a role" exercise. The page shows the feedback.
pub fn of_exercise(exercise: &Exercise, given: Option<usize>, answer: &Callback<usize>) -> Html {
    let answers = exercise.answers.iter().enumerate();
    card(Card {
        text: exercise.question.clone().into(),
        answers: answers.map(|(index, it)| (it.text.clone().into(), answer.reform(move |_| index))).collect(),
        given,
        right: exercise.answers.iter().position(|it| it.judgement == Judgement::Correct),
        feedback: String::new(),
        is_told: given.is_some(),
        why: Vec::new(),
    })
}
