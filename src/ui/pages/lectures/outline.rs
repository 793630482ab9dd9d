//! A lecture's outline. For a lecture in this browser, it is also the editor.

use super::{action, item_form, link, pictures, rows};
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::prose;
use crate::ui::components::common::source_editor::{SourceEditor, Syntax};
use crate::ui::components::common::stored_picture::use_stored_pictures;
use crate::ui::components::common::words::{
    button, flag, icon_button, leaf, localized, localized_attr, nothing,
};
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, StateProps, send, use_dispatch};
use app::lecture::item::describe;
use app::lecture::played::PlayedLecture;
use app::lecture::{Field, LectureAction, LectureDialog, LectureEdit, LectureKey, NewItem};
use app::{AppState, Playback, Request};
use lesson::lecture::SourceLine;
use lesson::{Item, warnings};
use std::rc::Rc;
use text::{Met, say};
use yew::prelude::*;

/// More would crowd out the items.
const WARNINGS_MAX: usize = 3;

#[component]
pub fn Outline(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    use_stored_pictures();
    let wants_source = use_state(|| false);
    let on_edit = use_callback(dispatch.clone(), |text: Rc<str>, dispatch| {
        dispatch.dispatch(LectureEdit::Type(Field::Source, text.to_string()));
    });
    use_effect(|| dom::reset_selects(".item-form select"));
    use_effect_with(state.lectures.selected(state.context()), |_| rows::follow_selection());
    let remarks = use_memo(
        state.lectures.open(state.context()).map(|lecture| (Rc::clone(&lecture.source), lecture.language)),
        |open| {
            let found = open.iter().flat_map(|(source, _)| warnings(source)).take(WARNINGS_MAX);
            found.map(|warning| leaf("p", "", describe(&warning))).collect::<Html>()
        },
    );
    let Some(lecture) = state.lectures.open(state.context()) else { return nothing() };
    let is_own = matches!(lecture.key, LectureKey::Saved(_));
    let shows_source = *wants_source || lecture.items[0].error().is_some();
    let selected = state.lectures.selected(state.context());
    let toggle_source = move |_| wants_source.set(!shows_source);
    let error_line = lecture.items.iter().find_map(|item| item.error()).map(|error| error.line);
    html! {
        <main class="home outline">
            { head(dispatch, state, lecture) }
            <div class="outline-items">
                { rows::outline(dispatch, lecture, is_own.then_some(selected)) }
                if is_own {
                    { leaf("div", "outline-warnings", Html::clone(&remarks)) }
                    { add_buttons(dispatch) }
                    <p class="actions outline-more">
                        <button type="button" class="small" aria-pressed={flag(shows_source)} onclick={toggle_source}>{ localized("lecture-source") }</button>
                        { action(dispatch, "small", "lecture-copy", LectureAction::Copy.into()) }
                        { action(dispatch, "small", "lecture-delete", LectureAction::Delete.into()) }
                    </p>
                }
            </div>
            if !is_own {
                { guide(state, lecture) }
            } else if shows_source {
                <SourceEditor text={Rc::clone(&lecture.source)} syntax={Syntax::Lesson} label={localized_attr("lecture-source")}
                    current_lines={Vec::new()} {error_line} {on_edit} />
            } else {
                <section class="item-form" aria-label={localized_attr("lecture-item")}>
                    { item_tools(dispatch, lecture, selected) }
                    <div><div key={selected} class="stacked">{ item_form::fields(dispatch, lecture, selected) }</div></div>
                </section>
            }
        </main>
    }
}

fn head(dispatch: &Dispatch, state: &AppState, lecture: &PlayedLecture) -> Html {
    let dialog = |label, dialog| action(dispatch, "line", label, LectureAction::Toggle(dialog).into());
    let mut status = lecture.length();
    let first = if let LectureKey::Saved(_) = lecture.key {
        if !state.refused_work().contains(&app::Work::Lectures) {
            status.extend([" · ", &say("lecture-saved", &[])]);
        }
        icon_button(
            localized_attr("command-undo"),
            icon("undo"),
            state.lectures.undoable_revision(state.context()).is_none(),
            send(dispatch, Playback::Undo),
        )
    } else {
        action(dispatch, "line", "lecture-copy", LectureAction::Copy.into())
    };
    html! {
        <header>
            <div>{ leaf("h1", "", lecture.title()) }{ leaf("p", "quiet", status) }</div>
            <p class="actions">
                { first }
                { dialog("nav-share", LectureDialog::Share) }
                { dialog("lecture-pdf", LectureDialog::Print) }
                { super::list::short_route(dispatch, lecture.shown_key(), &lecture.file) }
                { action(dispatch, "solid", "nav-present", LectureAction::Present(lecture.route(0)).into()) }
            </p>
        </header>
    }
}

fn add_buttons(dispatch: &Dispatch) -> Html {
    let add = |label, request: Request| {
        button("line", Html::from_iter([icon("plus"), localized(label)]), send(dispatch, request))
    };
    html! {
        <div class="outline-add">
            <p class="actions" role="group" aria-label={localized_attr("lecture-add")}>
                { add("region-lesson", LectureAction::Toggle(LectureDialog::Lessons).into()) }
                { add("lecture-kind-slide", LectureEdit::Insert(NewItem::Slide).into()) }
                { add("lecture-kind-question", LectureEdit::Insert(NewItem::Question).into()) }
                { add("nav-sandbox", LectureEdit::Insert(NewItem::Sandbox).into()) }
                { pictures::add_button(dispatch) }
            </p>
            <p class="quiet">{ localized("lecture-run-hint") }{ " " }{ icon("add") }</p>
        </div>
    }
}

fn item_tools(dispatch: &Dispatch, lecture: &PlayedLecture, selected: usize) -> Html {
    let shift = |label, name, to: usize| {
        let is_blocked = to == 0 || to == lecture.items.len();
        icon_button(
            localized_attr(label),
            icon(name),
            is_blocked,
            send(dispatch, LectureEdit::Move { from: selected, to }),
        )
    };
    html! {
        <p class="actions">
            { link("button line small", &lecture.route(selected), "lecture-preview") }
            if selected > 0 {
                { shift("lecture-up", "up", selected - 1) }
                { shift("lecture-down", "down", selected + 1) }
                { action(dispatch, "line small", "lecture-remove", LectureEdit::Remove.into()) }
            }
        </p>
    }
}

/// Renders the text for the lecturer. Ours have the common mistakes and the exercises there.
fn guide(state: &AppState, lecture: &PlayedLecture) -> Html {
    let items =
        state.catalogue.parse_text(&lecture.key.to_string(), &lecture.file.guide, SourceLine::default());
    let block = |item: &Item| {
        if let Item::Prose(block) = item { Some(prose::block(block, &Met::all())) } else { None }
    };
    html! {
        <section class="lecture-guide">
            { leaf("h2", "visually-hidden", localized("lecture-guide")) }
            { leaf("p", "lead", &lecture.file.summary) }
            { for items.iter().flatten().filter_map(block) }
        </section>
    }
}
