//! The home page: a live duel, search, and links to the other pages.

use super::catalogue;
use super::learn::{self, Record};
use crate::app::{
    FIRST_LESSON, Home, Navigation, Progress, Scores, Section, ViewChange, first_sandbox, home,
};
use crate::share::{OWN, Route, write_route};
use crate::text::say;
use crate::ui::components::common::words::{localized, localized_attr};
use crate::ui::components::stage::duel::LiveDuel;
use crate::ui::store::{Dispatch, use_dispatch, use_language};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct HomeProps {
    pub progress: Progress,
    pub scores: Rc<Scores>,
    pub query: String,
    /// The title of the latest draft.
    pub draft: Option<String>,
    /// The route and length of the latest run.
    pub run: Option<(Route, usize)>,
}

#[component]
pub fn HomePage(HomeProps { progress, scores, query, draft, run }: &HomeProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let (home, record) = (home(progress, query), Record { progress, scores });
    html! {
        <main class="home">
            <div class="hero">
                <div>
                    <h1>{ localized("home-title") }</h1>
                    <p class="lead">{ localized("home-lead") }</p>
                    <p class="starts">
                        { learn::start(record) }
                        { start_links(&home, draft.as_deref(), run.clone()) }
                    </p>
                    { search(dispatch, &home, query) }
                </div>
                if home.found.is_none() { <LiveDuel /> }
            </div>
            if home.found.is_some() {
                <ul class="deck results">{ for home.ranked(query).into_iter().map(catalogue::entry) }</ul>
            } else {
                { overview(dispatch, &home, record) }
            }
        </main>
    }
}

fn overview(dispatch: &Dispatch, home: &Home, record: Record<'_>) -> Html {
    let tile = |href: String, title: String, lead| html! { <a class="tile" {href}><b>{ title }</b><span>{ localized(lead) }</span></a> };
    let section = |section: Section, lead| tile(section.address(), section.title(), lead);
    // The decks are ordered from easiest to hardest.
    let decks = ["javed", "marshall", "helwer", "meling", "krishnamurthy"]
        .into_iter()
        .filter_map(|key| home.decks.iter().find(|view| view.deck.is_some_and(|deck| deck.key == key)));
    html! {
        <>
            <section>
                <h2><a href={Section::Learn.address()}>{ localized("learn-title") }</a></h2>
                { learn::course(dispatch, record, false) }
            </section>
            <section>
                <h2>{ localized("home-decks") }</h2>
                <div class="tiles">{ for decks.map(catalogue::deck_tile) }</div>
                <p><a href={Section::Deck(None).address()}>{ localized("deck-none") }</a></p>
            </section>
            <section>
                <h2>{ localized("nav-sandbox") }</h2>
                <div class="tiles">
                    { tile(write_route(&first_sandbox()), say("home-by-hand", &[]), "home-sandbox") }
                    { section(Section::Scenarios, "home-scenarios") }
                </div>
            </section>
            <section>
                <h2>{ localized("challenges-title") }</h2>
                <div class="tiles">
                    { tile(Section::Challenges.address(), say("home-break", &[]), "home-challenges") }
                    { section(Section::Experiments, "home-experiments") }
                    { section(learn::PRACTICE, "practice-lead") }
                    { section(Section::Reach(Vec::new()), "home-reach") }
                </div>
            </section>
        </>
    }
}

/// Renders the links to the first lesson and to unfinished work: the open lesson, the latest draft (title and source)
/// and the latest sandbox run (route and length).
fn start_links(home: &Home, draft: Option<&str>, latest: Option<(Route, usize)>) -> Html {
    let first_minute = Route::Lesson { slug: FIRST_LESSON.to_owned(), stop: 0 };
    let link = |class: &'static str, route: &Route, label: String| {
        html! { <a {class} href={write_route(route)}>{ label }</a> }
    };
    html! {
        <>
            { link("button line", &first_minute, say("home-first-minute", &[])) }
            if let Some((title, route)) = &home.resume {
                { link("button line", route, say("home-resume", &[("title", (*title).into())])) }
            }
            if let Some(title) = draft {
                { link("button line", &Route::Lesson { slug: OWN.to_owned(), stop: 0 }, say("own-resume", &[("title", title.into())])) }
            }
            if let Some((route, steps)) = latest {
                { link("button line", &route, say("home-continue", &[("count", u32::try_from(steps).unwrap_or(u32::MAX).into())])) }
            }
        </>
    }
}

/// Renders the search field and the number of results. Enter opens the first result.
fn search(dispatch: &Dispatch, home: &Home, query: &str) -> Html {
    let typing = dispatch.clone();
    let oninput = move |event: InputEvent| {
        let field = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
        typing.dispatch(ViewChange::Search(field.map(|field| field.value()).unwrap_or_default()));
    };
    let first = home.found.and_then(|_| home.ranked(query).first().copied()).map(|entry| entry.route.clone());
    let opening = dispatch.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(route) = &first {
            opening.dispatch(Navigation::Go(route.clone().into()));
        }
    };
    let found = home.found.map(|(lessons, starts)| match (lessons, starts) {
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
