//! The home page: a live duel, search, and the ways in.

use super::{catalogue, learn};
use crate::app::{Action, FIRST_LESSON, Home, Progress, Section, first_sandbox, home};
use crate::share::{OWN, Route, write_route};
use crate::text::say;
use crate::ui::components::duel::LiveDuel;
use crate::ui::components::words::{phrase, word};
use crate::ui::store::{Dispatch, StateProps, use_dispatch};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[component]
pub fn HomePage(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    let home = home(&state.progress, &state.wanted);
    html! {
        <main class="home">
            <div class="hero">
                <div>
                    <h1>{ word("home-title") }</h1>
                    <p class="lead">{ word("home-lead") }</p>
                    <p class="starts">
                        { learn::start(&state.progress) }
                        { ways(&home, state.author.drafts().next(), state.kept.latest_run()) }
                    </p>
                    { search(dispatch, &home, &state.wanted) }
                </div>
                if home.found.is_none() { <LiveDuel /> }
            </div>
            if home.found.is_some() {
                <ul class="deck results">{ for home.ranked(&state.wanted).into_iter().map(catalogue::entry) }</ul>
            } else {
                { overview(&home, &state.progress) }
            }
        </main>
    }
}

fn overview(home: &Home, progress: &Progress) -> Html {
    let tile = |href: String, title: String, lead| html! { <a class="tile" {href}><b>{ title }</b><span>{ word(lead) }</span></a> };
    let section = |section: Section, lead| tile(section.address(), section.title(), lead);
    // From the gentlest deck to the hardest.
    let decks = ["javed", "marshall", "helwer", "meling", "krishnamurthy"]
        .into_iter()
        .filter_map(|key| home.decks.iter().find(|view| view.deck.is_some_and(|deck| deck.key == key)));
    html! {
        <>
            <section>
                <h2><a href={Section::Learn.address()}>{ word("learn-title") }</a></h2>
                { learn::course(progress, false) }
            </section>
            <section>
                <h2>{ word("home-decks") }</h2>
                <div class="tiles">{ for decks.map(catalogue::deck_tile) }</div>
                <p><a href={Section::Deck(None).address()}>{ word("deck-none") }</a></p>
            </section>
            <section>
                <h2>{ word("nav-sandbox") }</h2>
                <div class="tiles">
                    { tile(write_route(&first_sandbox()), say("home-by-hand", &[]), "home-sandbox") }
                    { section(Section::Scenarios, "home-scenarios") }
                </div>
            </section>
            <section>
                <h2>{ word("challenges-title") }</h2>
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

/// Where to begin, or to go on: with the lesson that somebody writes, its title first; with the run in the sandbox that was
/// left, and its length.
fn ways(home: &Home, draft: Option<(&str, &str)>, latest: Option<(Route, usize)>) -> Html {
    let first_minute = Route::Lesson { slug: FIRST_LESSON.to_owned(), stop: 0 };
    let way = |class: &'static str, route: &Route, words: String| {
        html! { <a {class} href={write_route(route)}>{ words }</a> }
    };
    html! {
        <>
            { way("button line", &first_minute, say("home-first-minute", &[])) }
            if let Some((title, route)) = &home.resume {
                { way("button line", route, say("home-resume", &[("title", (*title).into())])) }
            }
            if let Some((title, _)) = draft {
                { way("button line", &Route::Lesson { slug: OWN.to_owned(), stop: 0 }, say("own-resume", &[("title", title.into())])) }
            }
            if let Some((route, steps)) = latest {
                { way("button line", &route, say("home-continue", &[("count", u32::try_from(steps).unwrap_or(u32::MAX).into())])) }
            }
        </>
    }
}

/// The search, and what it has found. Enter opens the first of it.
fn search(dispatch: &Dispatch, home: &Home, wanted: &str) -> Html {
    let typing = dispatch.clone();
    let oninput = move |event: InputEvent| {
        let field = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
        typing.dispatch(Action::Search(field.map(|field| field.value()).unwrap_or_default()));
    };
    let first =
        home.found.and_then(|_| home.ranked(wanted).first().copied()).map(|entry| entry.route.clone());
    let opening = dispatch.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(route) = &first {
            opening.dispatch(Action::Go(route.clone()));
        }
    };
    let found = home.found.map(|(lessons, starts)| match (lessons, starts) {
        (0, 0) => say("search-nothing", &[("text", wanted.trim().into())]),
        _ => say("search-found", &[("lessons", lessons.into()), ("starts", starts.into())]),
    });
    html! {
        <form class="search" role="search" {onsubmit}>
            <input type="text" inputmode="search" enterkeyhint="search" autocomplete="off" aria-label={phrase("search-label")}
                placeholder={phrase("search-hint")} value={wanted.to_owned()} {oninput} />
            <kbd aria-hidden="true">{ "/" }</kbd>
            <p role="status">{ found }</p>
        </form>
    }
}
