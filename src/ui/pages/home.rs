//! The home page: a live duel or the site's own course, search, and links to the other pages.

use super::learn::{self, Record};
use super::{catalogue, lectures, section};
use crate::app::lecture::LectureRoute;
use crate::app::{
    AuthorAction, FIRST_LESSON, Home, LabRecord, Navigation, Progress, Route, Score, Scores, Section,
    Simulation, SyllabusView, ViewChange, new_sandbox,
};
use crate::protocol::saturating_u32;
use crate::text::say;
use crate::ui::components::common::words::{button, leaf, localized, localized_attr};
use crate::ui::components::shell::backup::backup_controls;
use crate::ui::components::stage::duel::LiveDuel;
use crate::ui::platform::document::site_catalogue;
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct HomeProps {
    pub progress: Progress,
    pub scores: Rc<Scores>,
    pub lab: Rc<LabRecord>,
    pub query: String,
    /// The title and source of the latest draft.
    pub draft: Option<(String, Rc<str>)>,
    /// The route and length of the latest run.
    pub run: Option<(Route, usize)>,
}

#[component]
pub fn HomePage(HomeProps { progress, scores, lab, query, draft, run }: &HomeProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let record = Record { progress, scores, lab };
    let results = (!query.trim().is_empty()).then(|| site_catalogue().home(progress, query));
    let course = site_catalogue().syllabus_view(progress).filter(|course| !course.chapters.is_empty());
    let description =
        site_catalogue().syllabus().map(|syllabus| &syllabus.description).filter(|text| !text.is_empty());
    html! {
        <main class="home">
            <div class={classes!("hero", course.is_some().then_some("of-course"))}>
                <div>
                    <h1>{ site_catalogue().syllabus().map_or_else(|| say("home-title", &[]), |syllabus| syllabus.title.clone()) }</h1>
                    <p class="lead">{ description.map_or_else(|| say("home-lead", &[]), String::clone) }</p>
                    <p class="starts">
                        { course.as_ref().map_or_else(|| first_links(dispatch, record), course_link) }
                        { unfinished_work(dispatch, progress, draft.as_ref(), run.as_ref()) }
                    </p>
                    { search(dispatch, results.as_ref(), query) }
                </div>
                if results.is_none() {
                    if let Some(course) = &course { { course_list(course, record) } } else { <LiveDuel /> }
                }
            </div>
            if let Some(results) = &results {
                if say("search-deck-words", &[]).contains(&query.trim().to_lowercase()) {
                    <p class="starts">{ section::link(&Section::Constructions) }{ section::link(&Section::Lectures(LectureRoute::List)) }</p>
                }
                <ul class="deck results">{ for results.ranked(site_catalogue(), query).into_iter().map(catalogue::entry) }</ul>
            } else {
                { built_in_lessons(dispatch, record) }
                { activities() }
                <div class="backup">{ backup_controls(dispatch) }</div>
            }
        </main>
    }
}

fn course_list(course: &SyllabusView, record: Record<'_>) -> Html {
    let (done, count) = course.read;
    let catalogue = site_catalogue();
    let own = || catalogue.homework().filter(|entry| catalogue.is_in_course(entry.slug));
    // Counting a lesson's questions parses it, which a first visit does without.
    let score = own()
        .any(|entry| record.scores.has_results_in(entry.slug))
        .then(|| own().map(|entry| record.scores.in_lesson(entry.slug, entry.graded_count())).sum::<Score>());
    html! {
        <section class="deck path syllabus" aria-label={localized_attr("nav-lessons")}>
            <label>
                <progress max={count.to_string()} value={done.to_string()} />
                { say("deck-read", &[("done", done.into()), ("count", count.into())]) }
                { for score.map(|score| leaf("span", "", learn::score_text("learn-score", score))) }
                { learn::other_results(record) }
            </label>
            { for course.chapters.iter().map(catalogue::chapter_list) }
            <p class="starts">
                if catalogue.has_personal_test() { { section::link(&Section::Test(1)) } }
                { section::link(&Section::HandIn) }
                { section::link(&Section::Lectures(LectureRoute::List)) }
            </p>
        </section>
    }
}

fn built_in_lessons(dispatch: &Dispatch, record: Record<'_>) -> Html {
    let tiles = catalogue::deck_tiles(record.progress);
    let path = site_catalogue().learning_path(record.progress);
    let has_others = site_catalogue().deck_progress(None, record.progress).1 as usize > path.len();
    html! {
        <>
            if !path.is_empty() {
                <section>
                    <h2><a href={Section::Learn.address()}>{ localized("learn-title") }</a></h2>
                    { learn::course(dispatch, record, false) }
                </section>
            }
            if !tiles.is_empty() || has_others {
                <section>
                    <h2>{ localized("home-decks") }</h2>
                    <div class="tiles">{ for tiles }</div>
                    if has_others { <p><a href={Section::Deck(None).address()}>{ localized("deck-none") }</a></p> }
                </section>
            }
        </>
    }
}

fn activities() -> Html {
    let first_minute = Route::Lesson { slug: FIRST_LESSON.to_owned(), stop: 0 };
    let tile = |href: String, title: String, lead| html! { <a class="tile" {href}><b>{ title }</b><span>{ localized(lead) }</span></a> };
    let section = |section: Section, lead| tile(section.address(), section.title(), lead);
    html! {
        <>
            <section>
                <h2>{ localized("nav-sandbox") }</h2>
                <div class="tiles">
                    { tile(new_sandbox().to_string(), say("home-by-hand", &[]), "home-sandbox") }
                    { tile(Section::Scenarios.address(), say("home-break", &[]), "home-break-lead") }
                    { tile("#/compare".to_owned(), say("compare-title", &[]), "compare-lead") }
                </div>
                if site_catalogue().offers(FIRST_LESSON) { <p>{ link("", &first_minute, say("home-first-minute", &[])) }</p> }
            </section>
            <section>
                <h2>{ localized("home-exercises") }</h2>
                <div class="tiles">
                    { tile(Route::Lab(None).to_string(), say("lab-title", &[]), "lab-lead") }
                    { section(learn::PRACTICE, "practice-lead") }
                    { section(Section::Reach(Vec::new()), "home-reach") }
                </div>
            </section>
        </>
    }
}

fn link(class: &'static str, route: &Route, label: String) -> Html {
    html! { <a {class} href={route.to_string()}>{ label }</a> }
}

/// Renders the ways in.
fn first_links(dispatch: &Dispatch, record: Record<'_>) -> Html {
    html! {
        <>
            { lectures::link("button solid", &LectureRoute::List, "lecture-give") }
            { learn::start(record, "learn-title") }
            { button("line", localized("home-duel"), send(dispatch, Simulation::GuidedDuel)) }
            { section::link(&Section::Constructions) }
        </>
    }
}

fn course_link(course: &SyllabusView) -> Html {
    let label = if course.is_begun { "home-course-continue" } else { "home-course-start" };
    course.next.as_ref().map_or_default(|route| link("button solid", route, say(label, &[])))
}

/// Renders the way back to the open lesson, the latest draft and the latest sandbox run.
fn unfinished_work(
    dispatch: &Dispatch,
    progress: &Progress,
    draft: Option<&(String, Rc<str>)>,
    run: Option<&(Route, usize)>,
) -> Html {
    html! {
        <>
            if let Some((title, route)) = site_catalogue().resume(progress) {
                { link("button line", &route, say("home-resume", &[("title", title.into())])) }
            }
            if let Some((title, source)) = draft {
                { button("line", say("own-resume", &[("title", title.as_str().into())]), send(dispatch, AuthorAction::Resume(Rc::clone(source)))) }
            }
            if let Some((route, steps)) = run {
                { link("button line", route, say("home-continue", &[("count", saturating_u32(*steps).into())])) }
            }
        </>
    }
}

/// Renders the search field and the number of results. Enter opens the first result.
fn search(dispatch: &Dispatch, results: Option<&Home>, query: &str) -> Html {
    let typing = dispatch.clone();
    let oninput = move |event: InputEvent| {
        let field = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
        typing.dispatch(ViewChange::Search(field.map_or_default(|field| field.value())));
    };
    let first = results
        .and_then(|search| search.ranked(site_catalogue(), query).first().copied())
        .map(|entry| entry.route.clone());
    let opening = dispatch.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(route) = &first {
            opening.dispatch(Navigation::Go(route.clone()));
        }
    };
    let found = results.and_then(|search| search.found).map(|(lessons, starts)| match (lessons, starts) {
        (0, 0) => say("search-nothing", &[("text", query.trim().into())]),
        _ => say("search-found", &[("lessons", lessons.into()), ("starts", starts.into())]),
    });
    html! {
        <form class="search" role="search" {onsubmit}>
            <input type="text" inputmode="search" enterkeyhint="search" autocomplete="off" aria-label={localized_attr("search-label")}
                placeholder={localized_attr("search-hint")} value={query.to_owned()} {oninput} />
            <kbd aria-hidden="true">{ "/" }</kbd>
            <p role="status">{ found }</p>
        </form>
    }
}
