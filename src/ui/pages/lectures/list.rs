//! The lectures of the site's course, ours and the user's own.

use super::{action, link, unavailable};
use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::components::shell::backup::backup_controls;
use crate::ui::components::shell::share::open_file;
use crate::ui::store::{Dispatch, send};
use app::Section;
use app::lecture::{Bookmark, LectureAction, LectureKey, LectureRoute, Lectures, READY_LECTURES};
use lesson::lecture::Lecture;
use lesson::{Catalogue, decks};
use text::say;
use yew::prelude::*;

pub fn page(dispatch: &Dispatch, lectures: &Lectures, catalogue: Catalogue) -> Html {
    let named = |names: &[&str]| names.iter().map(|name| LectureKey::Named((*name).to_owned())).collect();
    let (of_decks, ours): (Vec<&str>, Vec<&str>) =
        READY_LECTURES.iter().partition(|name| decks().iter().any(|deck| deck.key == **name));
    let own = lectures.saved.list().into_iter().map(|lecture| LectureKey::Saved(lecture.id)).collect();
    let group = |title, keys: Vec<LectureKey>| {
        let tiles: Result<Html, _> =
            keys.iter().map(|key| Ok(tile(dispatch, key, &lectures.source(key, catalogue)?))).collect();
        let content = tiles
            .map_or_else(|reason| unavailable(dispatch, &reason), |tiles| leaf("ul", "tiles wide", tiles));
        html! { if !keys.is_empty() { <section>{ leaf("h2", "", localized(title)) }{ content }</section> } }
    };
    html! {
        <>
            { leaf("p", "lead", localized("lectures-lead")) }
            <p class="starts">
                { action(dispatch, "line", "lecture-new", LectureAction::Create.into()) }
                <label class="button line choose-file">
                    { localized("lecture-open-file") }
                    <input type="file" class="visually-hidden" accept=".md,text/markdown,image/*" multiple=true onchange={open_file(dispatch.clone())} />
                </label>
            </p>
            { group("lectures-course", named(&catalogue.course_lectures())) }
            { group("lectures-own", own) }
            <div class="backup">{ backup_controls(dispatch) }</div>
            { group("lectures-ready", named(&ours)) }
            { group("lectures-decks", named(&of_decks)) }
        </>
    }
}

pub fn title(lecture: &Lecture) -> String {
    if lecture.title.is_empty() { say("lecture-untitled", &[]) } else { lecture.title.clone() }
}

/// Renders the button that presents a lecture without its optional items, if it has any.
pub fn short_route(dispatch: &Dispatch, key: &LectureKey, lecture: &Lecture) -> Html {
    let label = match lecture.short_minutes() {
        Some(minutes) => say("lecture-present-in", &[("minutes", minutes.into())]),
        None => say("lecture-present-short", &[]),
    };
    let present = LectureAction::Present(LectureRoute::Slide(key.clone(), Bookmark::short()));
    html! { if lecture.has_short_route() { { button("line", label, send(dispatch, present)) } } }
}

fn tile(dispatch: &Dispatch, key: &LectureKey, source: &str) -> Html {
    let lecture = Lecture::parse(source).unwrap_or_default();
    let start = LectureRoute::Slide(key.clone(), Bookmark::default());
    let outline = if let LectureKey::Saved(_) = key { "lecture-edit" } else { "lecture-outline" };
    let deck = decks().iter().find(|deck| *key == LectureKey::Named(deck.key.to_owned()));
    let time = lecture.stated_minutes().map(|minutes| say("lecture-takes", &[("minutes", minutes.into())]));
    html! {
        <li class="tile lecture-tile">
            <a href={start.to_string()}>{ leaf("b", "", title(&lecture)) }</a>
            { leaf("span", "", format!("{} {}", lecture.summary, time.unwrap_or_default())) }
            <p class="actions" role="group" aria-label={title(&lecture)}>
                { action(dispatch, "solid", "nav-present", LectureAction::Present(start).into()) }
                { short_route(dispatch, key, &lecture) }
                { link("button line", &LectureRoute::Outline(key.clone()), outline) }
                { for deck.map(|deck| html! { <a class="button line" href={Section::Deck(deck).address()}>{ localized("deck-more") }</a> }) }
            </p>
        </li>
    }
}
