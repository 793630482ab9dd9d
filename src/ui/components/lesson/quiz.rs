//! Lesson questions and generated questions, answered by pointer, key or show of hands, and their explanations.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{icon_button, leaf, localized, localized_attr};
use crate::ui::pages::glossary::marked;
use crate::ui::store::{Dispatch, send};
use app::{Bar, Feedback, Guess, LessonPage, OptionOrder, Quiz, Simulation};
use lesson::{Exercise, Question};
use scene::invitation;
use scene::picture::decimal;
use text::{Met, say};
use yew::prelude::*;

/// The display state of a question.
struct Card {
    text: Html,
    /// The answers, each with its click handler.
    answers: Vec<(Html, Callback<MouseEvent>)>,
    given: Option<usize>,
    right: Option<usize>,
    /// Whether the correct answer has been revealed.
    is_told: bool,
    /// The paragraphs of the feedback, shown once the answer is revealed. Each has an introduction and a text.
    why: Vec<(String, Html)>,
    /// The result of a class's vote, by answer.
    bars: Vec<Bar>,
}

/// Renders a lesson's question. If the run decides the answer, the explanation waits until it has. Terms link to the
/// glossary, except in the answers, because a button cannot contain a link.
pub fn of_lesson(
    dispatch: &Dispatch,
    page: &LessonPage,
    (item, question): (usize, &Question),
    order: OptionOrder,
    met: &Met,
) -> Html {
    // Hidden text must not count as the first mention of a term.
    let open = lesson_card(dispatch, page, (item, question), order, met);
    card(Card { why: if open.is_told { why(page, item, question, met) } else { Vec::new() }, ..open })
}

/// Renders a lesson's question for a slide, which sets the feedback itself.
pub fn without_feedback(
    dispatch: &Dispatch,
    page: &LessonPage,
    question: (usize, &Question),
    order: OptionOrder,
    bars: &[Bar],
) -> Html {
    let bars = order.of(question.0, bars.len()).into_iter().map(|choice| bars[choice]).collect();
    card(Card { bars, ..lesson_card(dispatch, page, question, order, &Met::all()) })
}

fn lesson_card(
    dispatch: &Dispatch,
    page: &LessonPage,
    (item, question): (usize, &Question),
    order: OptionOrder,
    met: &Met,
) -> Card {
    let order = order.of(item, question.choices.len());
    let place = |choice: usize| order.iter().position(|&shown| shown == choice);
    let answers = order.iter().map(|&choice| (choice, &question.choices[choice]));
    Card {
        text: if question.is_computed() {
            prediction(prose::inlines(&question.text, met))
        } else {
            prose::inlines(&question.text, met)
        },
        answers: answers
            .map(|(choice, answer)| {
                (prose::inlines(&answer.text, &Met::all()), send(dispatch, Quiz::Answer { item, choice }))
            })
            .collect(),
        given: page.answer(item).and_then(place),
        right: page.right_answer(item).and_then(place),
        is_told: page.is_revealed(item),
        why: Vec::new(),
        bars: Vec::new(),
    }
}

/// Renders the consequence of the wrong answer, with a link to a run that shows it, followed by the explanation.
fn why(page: &LessonPage, item: usize, question: &Question, met: &Met) -> Vec<(String, Html)> {
    let setup = &page.played.lesson.setup;
    let consequence = page.consequence(item).map(|(_, consequence)| {
        html! {
            <>
                { prose::inlines(&consequence.text, met) }
                if !consequence.address.is_empty() {
                    { " " }<a href={consequence.address.clone()}>{ invitation(setup, &consequence.change) }</a>
                }
            </>
        }
    });
    paragraphs(
        page.feedback(item, question),
        consequence.unwrap_or_default(),
        prose::inlines(&question.explanation, met),
    )
}

fn paragraphs(feedback: Feedback, consequence: Html, explanation: Html) -> Vec<(String, Html)> {
    let mistake = feedback.mistake.map(|introduction| (introduction, consequence));
    mistake.into_iter().chain([(feedback.solution, explanation)]).collect()
}

/// Renders a prediction question. The feedback on a wrong answer explains what would have had to be different.
pub fn of_guess(dispatch: &Dispatch, guess: &Guess, met: &Met, bars: Vec<Bar>) -> Html {
    let asked = &guess.prediction;
    let missed = guess.mistake().map_or_default(|choice| asked.answers[choice].missed.as_str());
    let why = || {
        let watch = guess.consequence.as_ref().filter(|_| !missed.is_empty()).map(|address| {
            html! { <>{ " " }<a href={address.clone()}>{ localized("quiz-watch") }</a></> }
        });
        let consequence = html! { <>{ marked(missed, met) }{ watch.unwrap_or_default() }</> };
        paragraphs(guess.feedback(), consequence, marked(&asked.why, met))
    };
    let answer = |(choice, answer): (usize, &scene::PredictedAnswer)| {
        (Html::from(answer.words.clone()), send(dispatch, Simulation::Choose(choice + 1)))
    };
    html! {
        <>
            <button type="button" class="icon quiz-close" aria-label={localized_attr("command-close")} onclick={send(dispatch, Quiz::TogglePrediction)}>{ icon("close") }</button>
            { card(Card {
                text: prediction(marked(&asked.question, met)),
                answers: asked.answers.iter().enumerate().map(answer).collect(),
                given: guess.given,
                right: Some(asked.right),
                is_told: guess.is_told,
                why: if guess.is_told { why() } else { Vec::new() },
                bars,
            }) }
        </>
    }
}

/// Renders a question with its answers. Disabled answers keep the focus, so that a keyboard user continues from there.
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
        <div class="quiz" role="group" aria-label={localized_attr("quiz-label")}>
            <p class="quiz-question">{ card.text }</p>
            for (index, (text, onclick)) in card.answers.into_iter().enumerate() {
                <button type="button" aria-disabled={is_closed.then_some("true")} aria-pressed={(given == Some(index)).then_some("true")}
                    data-answer={mark(index)} onclick={(!is_closed).then_some(onclick)}>
                    { leaf("kbd", "", index + 1) }
                    { leaf("span", "", text) }
                    { for card.bars.get(index).copied().map(bar) }
                    { mark(index).map_or_default(mark_icon) }
                </button>
            }
            for (introduction, text) in card.why.into_iter().filter(|_| is_told) {
                <p class="explanation"><b>{ introduction }</b>{ " " }{ text }</p>
            }
        </div>
    }
}

/// Renders an answer's share of the votes, after its share of the first round.
fn bar(Bar { first, percent }: Bar) -> Html {
    let text = |percent: usize| say("class-percent", &[("percent", percent.to_string().into())]);
    html! {
        <span class="vote-share" style={format!("--latest:{percent}%;--first:{}%", first.unwrap_or(0))}>
            if let Some(first) = first { <span>{ text(first) }{ " → " }</span> }
            <b>{ text(percent) }</b>
        </span>
    }
}

/// Renders the icon and screen reader text that mark a revealed answer, because colour alone is not accessible.
fn mark_icon(mark: &str) -> Html {
    let (name, key) = match mark {
        "right" => ("check", "quiz-mark-right"),
        "wrong" => ("close", "quiz-mark-wrong"),
        _ => return Html::default(),
    };
    html! { <span class="sign">{ icon(name) }{ leaf("span", "visually-hidden", localized(key)) }</span> }
}

fn verdict(is_right: bool, is_given: bool) -> &'static str {
    match (is_right, is_given) {
        (true, _) => "right",
        (false, true) => "wrong",
        (false, false) => "other",
    }
}

/// Renders the count and share of raised hands for each answer.
pub fn hands(dispatch: &Dispatch, item: Option<usize>, counts: &[u16]) -> Html {
    let all = counts.iter().map(|&count| f32::from(count)).sum::<f32>().max(1.0);
    html! {
        <div class="hands" role="group" aria-label={localized_attr("hands-label")}>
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
        icon_button(label.into(), sign.into(), false, send(dispatch, Quiz::Hands { item, choice, by }))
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
    [leaf("span", "predict", localized("quiz-predict")), question].into_iter().collect()
}

/// Renders the question of a "Play a role" exercise. The page shows the feedback.
pub fn of_exercise(exercise: &Exercise, given: Option<usize>, answer: &Callback<usize>) -> Html {
    let answers = exercise.answers.iter().enumerate();
    card(Card {
        text: exercise.question.clone().into(),
        answers: answers
            .map(|(index, option)| (option.text.clone().into(), answer.reform(move |_| index)))
            .collect(),
        given,
        right: Some(exercise.correct()),
        is_told: given.is_some(),
        why: Vec::new(),
        bars: Vec::new(),
    })
}
