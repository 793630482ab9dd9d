//! The question box, the list of common questions, and the page of an answer.

use super::catalogue::entry;
use crate::ui::components::common::node_names::{Cast, with_node_names};
use crate::ui::components::common::words::{button, leaf, localized, localized_attr};
use crate::ui::components::stage::replay::Replay;
use crate::ui::pages::glossary::marked;
use crate::ui::platform::document::{has_articles, prefers_reduced_motion, site_catalogue};
use crate::ui::platform::{system, url, window};
use crate::ui::store::{Dispatch, use_language};
use app::{AppState, ListEntry, Navigation, Route, Section, ViewChange};
use gloo_timers::callback::Timeout;
use lesson::Answer;
use scene::unsafe_rules;
use std::rc::Rc;
use text::{Met, current_language, say};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the question box and the number of results. Enter opens the first result.
pub fn search_box(dispatch: &Dispatch, query: &str, results: Option<&[ListEntry]>) -> Html {
    let typing = dispatch.clone();
    let oninput = move |event: InputEvent| {
        typing.dispatch(ViewChange::Search(event.target_unchecked_into::<HtmlInputElement>().value()));
    };
    // The first search builds the index. That can happen before the visitor has begun to type.
    let onfocus = |_| _ = Timeout::new(0, || drop(app::search(site_catalogue(), ""))).forget();
    let first = results.and_then(|results| Some(results.first()?.route.clone()));
    let opening = dispatch.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(route) = &first {
            opening.dispatch(Navigation::Go(route.clone()));
        }
    };
    let status = results.map(|results| match results {
        [] => say("search-nothing", &[("text", query.trim().into())]),
        [best, ..] => say("search-found", &[("title", best.title.as_str().into())]),
    });
    html! {
        <form class="search" role="search" {onsubmit}>
            <input type="text" inputmode="search" enterkeyhint="search" autocomplete="off" aria-label={localized_attr("search-label")}
                placeholder={localized_attr("search-label")} value={query.to_owned()} {oninput} {onfocus} />
            <p role="status">{ status }</p>
        </form>
    }
}

pub fn search_results(results: &[ListEntry]) -> Html {
    html! { <ul class="deck links results">{ for results.iter().map(entry) }</ul> }
}

pub fn answer_link(answer: &Answer) -> Html {
    html! { <li><a href={Section::Answer(answer.slug).address()}>{ answer.question }</a></li> }
}

pub fn list(dispatch: &Dispatch, state: &AppState) -> Html {
    let results = state.search_results();
    let answers: Vec<&Answer> = state.catalogue.answers().collect();
    html! {
        <>
            { search_box(dispatch, &state.search_query, results.as_deref()) }
            if let Some(results) = &results { { search_results(results) } } else {
                <div class="question-groups">
                    for group in answers.chunk_by(|a, b| a.group == b.group) {
                        <section>
                            { leaf("h2", "", group[0].group) }
                            <ul class="question-list">{ for group.iter().copied().map(answer_link) }</ul>
                        </section>
                    }
                </div>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
pub struct AnswerProps {
    pub slug: &'static str,
}

#[component]
pub fn AnswerPage(&AnswerProps { slug }: &AnswerProps) -> Html {
    use_language();
    let answer = Answer::find(slug).expect("the address names an answer");
    let run = use_memo((slug, current_language()), |_| {
        let run = answer.play();
        (Rc::new(run.history), Rc::new(run.picture), run.start)
    });
    let (history, picture, start) = &*run;
    let showings = use_state(|| 0_u32);
    let is_watched = *showings > 0;
    let (history, from) = if is_watched { (history, *start) } else { (picture, picture.position()) };
    let setup = history.world().setup();
    let catalogue = site_catalogue();
    let lesson = catalogue.find(answer.lesson).filter(|lesson| !lesson.is_own());
    let address = |lesson| Route::of_entry(lesson, answer.first_stop).to_string();
    let key = *showings;
    let watch = Callback::from(move |_| showings.set(key + 1));
    html! {
        <main class="home answer">
            <ContextProvider<Cast> context={Cast::of(setup)}>
                <h1>{ answer.question }</h1>
                <p class="lead">{ marked(answer.text, &Met::default()) }</p>
                <figure>
                    <Replay {key} history={Rc::clone(history)} {from} rest_ms=1500 has_details={is_watched} />
                    <figcaption>{ with_node_names(answer.caption) }{ " " }{ leaf("span", "changed", unsafe_rules(setup)) }</figcaption>
                </figure>
            </ContextProvider<Cast>>
            <p class="starts">
                // Without motion, the reader steps through the lesson instead.
                if let Some(lesson) = lesson.filter(|_| prefers_reduced_motion()) {
                    <a class="button solid" href={address(lesson)}>{ localized("answer-watch") }</a>
                } else {
                    { button("solid", localized("answer-watch"), watch) }
                }
                <a class="button line" href={answer.exercise_address}>{ answer.exercise }</a>
            </p>
            <nav aria-label={localized_attr("answer-related")}>
                { leaf("h2", "", localized("answer-related")) }
                <ul class="question-list">
                    { for catalogue.related_answers(answer).map(answer_link) }
                    if let Some(lesson) = lesson {
                        <li><a href={address(lesson)}>{ say("answer-lesson", &[("title", lesson.title.into())]) }</a></li>
                    }
                    <li><a href={Section::Questions.address()}>{ localized("questions-all") }</a></li>
                </ul>
                if let Some(path) = static_page(answer) { <CopyLink {path} /> }
            </nav>
        </main>
    }
}

#[derive(PartialEq, Properties)]
struct CopyLinkProps {
    path: String,
}

/// Copies the address of a static page. If the browser refuses, it opens that page.
#[component]
fn CopyLink(CopyLinkProps { path }: &CopyLinkProps) -> Html {
    let is_copied = use_state(|| false);
    let address =
        web_sys::Url::new_with_base(path, &url::address_without_hash()).map_or_default(|url| url.href());
    let setter = is_copied.setter();
    let copy = Callback::from(move |_| {
        let (setter, fallback) = (setter.clone(), address.clone());
        system::copy(&address, move |is_done| {
            if is_done { setter.set(true) } else { _ = window().location().assign(&fallback) }
        });
    });
    html! {
        <p>{ button("line small", localized("answer-share"), copy) }{ " " }<span role="status">if *is_copied { { localized("share-copied") } }</span></p>
    }
}

/// The address of the answer's static page. Only a published site has those.
fn static_page(answer: &Answer) -> Option<String> {
    let is_offered = site_catalogue().answers().any(|offered| offered == answer);
    (is_offered && has_articles()).then(|| app::article::answer::path(answer, "html"))
}
