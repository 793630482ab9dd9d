//! The dialogs of lectures: the overview, *Add to lecture*, the choice of a lesson, sharing and printing.

use super::item_form::select;
use super::{action, link, list, pictures, rows};
use crate::ui::components::common::dialog::{modal_dialog, use_modal};
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{button, leaf, localized, localized_attr, nothing};
use crate::ui::components::shell::share::link_field;
use crate::ui::hooks::remote::print_lesson;
use crate::ui::platform::{dom, url};
use crate::ui::store::{Dispatch, StateProps, send, use_dispatch};
use app::AppState;
use app::lecture::item::Venue;
use app::lecture::played::PlayedLecture;
use app::lecture::{
    Bookmark, Clip, LectureAction, LectureDialog, LectureEdit, LectureKey, LectureRoute, NewItem, Printout,
};
use lesson::lecture::Lecture;
use lesson::pictures::names;
use lesson::{Entry, decks};
use text::say;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[component]
pub fn Dialog(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    let node = use_modal();
    let query = use_state(String::new);
    let status = use_state(String::new);
    let target = use_state(|| 0);
    let with_notes = use_state(|| false);
    // A picture keeps its field while its description is typed.
    let undescribed = use_memo(state.lectures.dialog, |_| {
        let lecture = state.lectures.open(state.context());
        let items = lecture.into_iter().flat_map(|lecture| {
            (0..lecture.items.len()).filter(|&item| pictures::lacks_description(lecture, item))
        });
        items.collect::<Vec<_>>()
    });
    use_effect_with(state.lectures.dialog, |_| {
        dom::reset_selects(".lecture-dialog select");
        dom::focus_first(".lecture-dialog :is(input, .tile, [aria-current])");
    });
    let (title, body) = match (state.lectures.dialog, state.lectures.open(state.context())) {
        (Some(LectureDialog::Add), _) => ("lecture-add", add(dispatch, state, &target)),
        (Some(LectureDialog::Lessons), _) => ("lecture-choose-lesson", lessons(dispatch, state, &query)),
        (Some(LectureDialog::Print), Some(lecture)) => ("lecture-pdf", print(dispatch, state, lecture)),
        (Some(LectureDialog::Share), Some(lecture)) => {
            ("nav-share", share(dispatch, state, lecture, &status, &with_notes))
        }
        (Some(LectureDialog::Pictures), Some(lecture)) => {
            ("lecture-describe", describe(dispatch, lecture, &undescribed))
        }
        (Some(LectureDialog::Overview), Some(lecture)) => {
            // The short route has fewer items.
            let shown = state.player().map_or(lecture, |player| &player.lecture);
            ("lecture-overview", overview(dispatch, state, shown))
        }
        _ => return nothing(),
    };
    modal_dialog(dispatch, &node, "lecture-dialog", &say(title, &[]), leaf("div", "stacked", body))
}

fn tile(title: &str, hint: &str, onclick: Callback<MouseEvent>) -> Html {
    button("tile", Html::from_iter(vec![leaf("b", "", title), leaf("span", "", hint)]), onclick)
}

fn overview(dispatch: &Dispatch, state: &AppState, lecture: &PlayedLecture) -> Html {
    let row = |index: usize| {
        let go = |step| send(dispatch, LectureAction::Go(Bookmark::new(index, step)));
        let mut parts = Vec::new();
        if let Venue::Lesson(played) = &lecture.items[index].venue {
            for (number, part) in played.lesson.parts.iter().enumerate().skip(1) {
                let title = if played.is_own_question(number) {
                    localized("lecture-kind-question")
                } else {
                    prose::title(&part.title)
                };
                let mut slides = lecture.items[index].cues.iter();
                let first = slides.find(|cue| played.run.stops[cue.step].part == number);
                parts.extend(first.map(|cue| button("small", title, go(cue.step))));
            }
        }
        let is_current = state.player().is_some_and(|player| player.place.item == index);
        html! {
            <li>
                { leaf("span", "quiet", lecture.slide_number(Bookmark::new(index, 0)).to_string()) }
                <button type="button" class="item-row" aria-current={is_current.then_some("true")} onclick={go(0)}>{ rows::content(lecture, index) }</button>
                { leaf("p", "", Html::from_iter(parts)) }
            </li>
        }
    };
    let rows = leaf("ol", "item-rows overview-rows", (0..lecture.items.len()).map(row).collect::<Html>());
    if lecture.construction().is_some() {
        return rows;
    }
    let saved = state.lectures.saved.id_of(&lecture.source).map(LectureKey::Saved);
    let label = if saved.is_some() { "lecture-edit" } else { "lecture-outline" };
    let share = action(dispatch, "line", "nav-share", LectureAction::Toggle(LectureDialog::Share).into());
    let outline = link(
        "button line",
        &LectureRoute::Outline(saved.unwrap_or_else(|| lecture.shown_key().clone())),
        label,
    );
    Html::from_iter(vec![
        leaf(
            "p",
            "actions",
            Html::from_iter(vec![outline, share, link("button line", &LectureRoute::List, "lecture-all")]),
        ),
        rows,
    ])
}

/// `target` is the index of a saved lecture, the latest first. After them comes a new one.
fn add(dispatch: &Dispatch, state: &AppState, target: &UseStateHandle<usize>) -> Html {
    let saved = state.lectures.saved.list();
    let mut titles: Vec<String> = saved
        .iter()
        .map(|lecture| list::title(&Lecture::parse(lecture.source).unwrap_or_default()))
        .collect();
    titles.push(say("lecture-new", &[]));
    let id = saved.get(**target).map(|lecture| lecture.id.clone());
    let lesson = state.page.shown_lesson();
    let choice = |clip| {
        let (label, hint) = match clip {
            Clip::Part => ("lecture-clip-part", lesson.map(|page| page.part().title.clone())),
            Clip::Lesson => ("lecture-clip-lesson", lesson.map(|page| page.played.lesson.title.clone())),
            Clip::Run => ("lecture-clip-run", Some(say("lecture-clip-run-hint", &[]))),
            Clip::Sandbox => ("lecture-kind-sandbox", Some(say("lecture-clip-sandbox-hint", &[]))),
            Clip::Comparison => ("lecture-clip-comparison", None),
            Clip::Measurement => ("lecture-clip-measurement", None),
            Clip::Beat => ("lecture-clip-beat", state.beat().map(|beat| beat.title)),
        };
        tile(
            &say(label, &[]),
            &hint.unwrap_or_default(),
            send(dispatch, LectureAction::Add(clip, id.clone())),
        )
    };
    let setter = target.setter();
    Html::from_iter(vec![
        select("lecture-target", &titles, **target, &Callback::from(move |index| setter.set(index))),
        leaf("div", "tiles", state.clips().into_iter().map(choice).collect::<Html>()),
    ])
}

/// Enter adds the first lesson in the list.
fn lessons(dispatch: &Dispatch, state: &AppState, query: &UseStateHandle<String>) -> Html {
    let catalogue = state.catalogue;
    let found: Vec<Entry> = if query.trim().is_empty() {
        catalogue.lessons().collect()
    } else {
        let named = catalogue.find(&query.trim().to_lowercase().replace(' ', "-")).filter(|it| !it.is_start);
        let others = app::search_lessons(catalogue, query).into_iter().filter(|entry| Some(*entry) != named);
        named.into_iter().chain(others).collect()
    };
    let insert = |entry: &Entry| LectureEdit::Insert(NewItem::Lesson(entry.slug));
    let choice = |entry: &Entry| {
        let deck =
            decks().iter().find(|deck| deck.key == entry.deck).map(|deck| format!(" ({})", deck.name()));
        tile(
            entry.title,
            &format!("{}{}", entry.summary, deck.unwrap_or_default()),
            send(dispatch, insert(entry)),
        )
    };
    let setter = query.setter();
    let oninput =
        move |event: InputEvent| setter.set(event.target_unchecked_into::<HtmlInputElement>().value());
    let onsubmit = found
        .first()
        .map_or_default(|entry| send(dispatch, insert(entry)))
        .reform(|event: SubmitEvent| event.prevent_default());
    let nothing_found = found.is_empty().then(|| say("search-nothing", &[("text", query.trim().into())]));
    html! {
        <>
            <form {onsubmit}>
                <input type="text" aria-label={localized_attr("command-search")} placeholder={localized_attr("command-search")} autocomplete="off" {oninput} />
                <p role="status">{ nothing_found }</p>
            </form>
            { leaf("div", "lesson-choices", found.iter().map(choice).collect::<Html>()) }
        </>
    }
}

fn describe(dispatch: &Dispatch, lecture: &PlayedLecture, items: &[usize]) -> Html {
    html! {
        <>
            { leaf("p", "", localized("lecture-describe-hint")) }
            { for items.iter().map(|&item| pictures::descriptions(lecture, item)) }
            { action(dispatch, "solid", "lecture-describe-done", LectureAction::Toggle(LectureDialog::Pictures).into()) }
        </>
    }
}

fn share(
    dispatch: &Dispatch,
    state: &AppState,
    lecture: &PlayedLecture,
    status: &UseStateHandle<String>,
    with_notes: &UseStateHandle<bool>,
) -> Html {
    let is_published = matches!(lecture.key, LectureKey::Named(_));
    let key = if **with_notes { lecture.key_with_notes.clone() } else { lecture.public_key.clone() };
    let hint = match key {
        None => "lecture-no-link",
        Some(_) if is_published => "lecture-link-hint",
        Some(_) if **with_notes => "lecture-own-link-hint",
        Some(_) => "lecture-students-link-hint",
    };
    let link = key.map(|key| {
        url::address_without_hash()
            + &state.in_language(LectureRoute::Slide(key, Bookmark::default()).to_string())
    });
    let toggled = with_notes.clone();
    html! {
        <>
            { leaf("p", "", localized(hint)) }
            if !is_published && names(&lecture.source).next().is_some() { { leaf("b", "", localized("lecture-link-lacks-pictures")) } }
            if let Some(link) = link { { link_field(&link, status) } }
            if !is_published {
                <label class="with-notes">
                    <input type="checkbox" checked={**with_notes} onchange={move |_| toggled.set(!*toggled)} />{ localized("lecture-with-notes") }
                </label>
            }
            <p role="status" class="quiet">{ &**status }</p>
            <p class="actions">
                { action(dispatch, "line", "lecture-download", LectureAction::Download.into()) }
                { action(dispatch, "line", "lecture-download-students", LectureAction::DownloadForStudents.into()) }
            </p>
        </>
    }
}

fn print(dispatch: &Dispatch, state: &AppState, lecture: &PlayedLecture) -> Html {
    let choice = |label, hint, printout| {
        let dispatch = dispatch.clone();
        let onclick = Callback::from(move |_| {
            dispatch.dispatch(LectureAction::Print(printout));
            print_lesson(&dispatch);
        });
        tile(&say(label, &[]), &say(hint, &[]), onclick)
    };
    let choices = vec![
        choice("lecture-slides", "lecture-slides-hint", Printout::Slides),
        choice("lecture-handout", "lecture-handout-hint", Printout::Handout),
        choice("lecture-handout-answers", "lecture-handout-answers-hint", Printout::HandoutWithAnswers),
    ];
    let toggle = send(dispatch, LectureAction::ToggleShortPrintout);
    html! {
        <>
            if lecture.file.has_short_route() {
                <label class="with-notes">
                    <input type="checkbox" checked={state.lectures.prints_short_route} onchange={toggle} />
                    { say("lecture-print-short", &[("minutes", lecture.shortened().total_minutes().into())]) }
                </label>
            }
            { leaf("div", "tiles", Html::from_iter(choices)) }
            { leaf("p", "quiet", localized("lecture-pdf-hint")) }
        </>
    }
}
