//! The fields of the outline's selected item.

use super::action;
use super::field::text_field;
use crate::ui::components::common::words::{leaf, localized};
use crate::ui::store::{Dispatch, send};
use app::lecture::item::{Material, PlayedItem, Venue};
use app::lecture::played::PlayedLecture;
use app::lecture::reference::Cited;
use app::lecture::{Field, ItemView, LectureEdit, Pace};
use lesson::lecture::{LectureItem, OwnChoice, OwnQuestion, Wording};
use std::ops::RangeInclusive;
use strum::VariantArray as _;
use text::say;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The digit keys choose an answer.
const CHOICES_MAX: usize = 9;
const PACES: [(Pace, &str); 3] = [
    (Pace::Slow, "lecture-pace-slow"),
    (Pace::Normal, "lecture-pace-normal"),
    (Pace::Quick, "lecture-pace-quick"),
];

fn field(field: Field, label: &str, value: &str) -> Html {
    text_field(field, say(label, &[]), value)
}

fn group(class: &'static str, content: Vec<Html>) -> Html {
    leaf("div", class, Html::from_iter(content))
}

pub fn fields(dispatch: &Dispatch, lecture: &PlayedLecture, index: usize) -> Html {
    let Some(item) = lecture.written(index) else {
        return Html::from_iter(vec![
            field(Field::Title, "lecture-field-title", &lecture.file.title),
            field(Field::Summary, "lecture-field-summary", &lecture.file.summary),
            field(Field::Guide, "lecture-guide", &lecture.file.guide),
        ]);
    };
    let played = &lecture.items[index];
    let numbers = |count: usize| (0..=count).map(|step| step.to_string()).collect::<Vec<_>>();
    let extent = match &played.material {
        Material::Lesson(cited, parts) => {
            let titles = (1..)
                .zip(&cited.whole.lesson.parts)
                .map(|(number, part)| format!("{number}. {}", part.title));
            vec![
                range(dispatch, &titles.collect::<Vec<_>>(), parts),
                pace(dispatch, played.pace),
                wording(cited, parts),
            ]
        }
        Material::Run(steps, names) => {
            vec![range(dispatch, names, steps), pace(dispatch, played.pace), captions(item, played, names)]
        }
        Material::Comparison(moves, count) => vec![range(dispatch, &numbers(*count), moves)],
        Material::Sandbox => vec![leaf("p", "quiet", localized("lecture-sandbox-hint"))],
        _ => Vec::new(),
    };
    let mut own_words = Vec::new();
    if played.material.has_room_for_text() {
        let is_slide = matches!(played.material, Material::Text | Material::Picture);
        own_words.push(field(
            Field::Text,
            if is_slide { "lecture-field-text" } else { "lecture-field-lead-in" },
            &item.text,
        ));
        own_words.push(
            item.questions
                .iter()
                .enumerate()
                .map(|(index, written)| question(dispatch, index, written))
                .collect(),
        );
        own_words.push(action(
            dispatch,
            "line small",
            "lecture-add-question",
            LectureEdit::AddQuestion.into(),
        ));
    }
    let minutes = field(Field::Minutes, "lecture-field-minutes", &lecture.minutes(index).to_string());
    Html::from_iter(vec![
        group("title-and-time", vec![field(Field::Title, "lecture-field-title", &item.title), minutes]),
        group("stacked", vec![super::pictures::descriptions(lecture, index)]),
        group("stacked", extent),
        group("stacked", own_words),
        view(dispatch, played),
        html! {
            <label class="rule">
                <input type="checkbox" checked={item.is_optional} onchange={send(dispatch, LectureEdit::ToggleOptional)} />
                { leaf("span", "", localized("lecture-field-optional")) }
            </label>
        },
        field(Field::Notes, "lecture-field-notes", &item.notes),
    ])
}

pub fn select(label: &str, options: &[String], selected: usize, on_select: &Callback<usize>) -> Html {
    let onchange = on_select.reform(|event: Event| {
        event.target_unchecked_into::<HtmlSelectElement>().value().parse().unwrap_or(0)
    });
    html! {
        <label>
            { leaf("span", "", localized(label)) }
            <select {onchange}>
                for (index, option) in options.iter().enumerate() {
                    <option value={index.to_string()} selected={index == selected}>{ option }</option>
                }
            </select>
        </label>
    }
}

/// Moving one end past the other takes that along.
fn range(dispatch: &Dispatch, options: &[String], range: &RangeInclusive<usize>) -> Html {
    let (first, last) = range.clone().into_inner();
    let dispatch = dispatch.clone();
    let trim = Callback::from(move |range| dispatch.dispatch(LectureEdit::Trim(range)));
    let from = select("lecture-from", options, first, &trim.reform(move |first| first..=last.max(first)));
    let to = select("lecture-to", options, last, &trim.reform(move |last| first.min(last)..=last));
    group("range", vec![from, to])
}

fn pace(dispatch: &Dispatch, pace: Pace) -> Html {
    let dispatch = dispatch.clone();
    let on_select = Callback::from(move |index: usize| dispatch.dispatch(LectureEdit::Pace(PACES[index].0)));
    let selected = PACES.iter().position(|(other, _)| *other == pace).unwrap_or(0);
    select("lecture-pace", &PACES.map(|(_, label)| say(label, &[])), selected, &on_select)
}

fn view(dispatch: &Dispatch, played: &PlayedItem) -> Html {
    let offered = ItemView::VARIANTS.iter().copied().filter(|&view| played.offers(view));
    let views: Vec<Option<ItemView>> = [None].into_iter().chain(offered.map(Some)).collect();
    let label = |view: &Option<ItemView>| match *view {
        Some(ItemView::Proof) if played.setup().is_none() => say("lecture-view-earlier-proof", &[]),
        view => say(&format!("lecture-view-{}", view.map_or("usual", Into::into)), &[]),
    };
    let labels: Vec<String> = views.iter().map(label).collect();
    let selected = views.iter().position(|view| *view == played.view).unwrap_or(0);
    let dispatch = dispatch.clone();
    let on_select = Callback::from(move |index: usize| dispatch.dispatch(LectureEdit::View(views[index])));
    html! { if labels.len() > 1 { { select("lecture-view", &labels, selected, &on_select) } } }
}

/// Renders a field for each slide of a run, named after its last step.
fn captions(item: &LectureItem, played: &PlayedItem, names: &[String]) -> Html {
    let Venue::Lesson(lesson) = &played.venue else { return Html::default() };
    let steps = lesson.run.stops.iter().skip(1).filter(|stop| stop.part == 0).map(|stop| stop.events);
    let caption = |step: usize| {
        let written = item.rewordings.iter().find(|caption| caption.step() == Some(step));
        html! { <div key={step}>{ text_field(Field::Caption(step), names[step].clone(), written.map_or("", |caption| &caption.text)) }</div> }
    };
    html! { <details class="wording">{ leaf("summary", "", localized("lecture-captions")) }{ group("stacked", steps.map(caption).collect()) }</details> }
}

/// Renders a fold for each part, with its passages.
fn wording(cited: &Cited, parts: &RangeInclusive<usize>) -> Html {
    let mut content = vec![leaf("span", "", localized("lecture-reword"))];
    for part in parts.clone() {
        let wordings = || cited.wordings.iter().filter(|wording| wording.part == part);
        let passage = |wording: &Wording| {
            let text = wording.replacement.as_ref().unwrap_or(&wording.original);
            text_field(Field::Passage(part, wording.passage), wording.passage.label(), text)
        };
        let mut title = format!("{}. {}", part + 1, cited.whole.lesson.parts[part].title);
        if wordings().any(|wording| wording.replacement.is_some()) {
            title.extend([" · ", &say("lecture-reworded", &[])]);
        }
        content.push(html! { <details>{ leaf("summary", "", title) }{ group("stacked", wordings().map(passage).collect()) }</details> });
    }
    group("wording", content)
}

/// The answers end with an empty field, for one more.
fn question(dispatch: &Dispatch, question: usize, written: &OwnQuestion) -> Html {
    let blank = OwnChoice::default();
    let spare = (written.choices.len() < CHOICES_MAX).then_some(&blank);
    let answer = |(choice, answer): (usize, &OwnChoice)| {
        let number = [("number", (choice + 1).to_string().into())];
        html! {
            <div key={choice} class="own-choice">
                { text_field(Field::Choice { question, choice }, say("lecture-field-answer", &number), &answer.text) }
                <label>
                    <input type="radio" name={format!("right-{question}")} checked={answer.is_right} disabled={choice == written.choices.len()}
                        aria-label={say("lecture-is-right", &number)} onchange={send(dispatch, LectureEdit::MarkRight { question, choice })} />
                    { localized("lecture-right") }
                </label>
            </div>
        }
    };
    group(
        "stacked own-question",
        vec![
            field(Field::Question(question), "lecture-kind-question", &written.text),
            written.choices.iter().chain(spare).enumerate().map(answer).collect(),
            field(Field::Explanation(question), "lecture-field-explanation", &written.explanation),
            field(Field::Conclusion(question), "lecture-field-conclusion", &written.conclusion),
            action(
                dispatch,
                "line small",
                "lecture-remove-question",
                LectureEdit::RemoveQuestion(question).into(),
            ),
        ],
    )
}
