//! The home page: three ways in, the question box, a live duel or the site's own course, and the decks.

use super::learn::{self, Record};
use super::questions::{answer_link, search_box, search_results};
use super::{deck, lectures};
use crate::ui::components::common::words::{button, leaf, localized, localized_attr};
use crate::ui::components::stage::duel::LiveDuel;
use crate::ui::store::{Dispatch, send};
use app::lecture::{Bookmark, LectureKey, LectureRoute};
use app::{AppState, AuthorAction, Section, Simulation, SyllabusView};
use lesson::construction::Construction;
use protocol::saturating_u32;
use text::say;
use yew::prelude::*;

/// The slugs of the answers below the question box.
const FIRST_QUESTIONS: [&str; 4] =
    ["why-a-majority", "can-a-chosen-value-change", "what-if-the-proposer-crashes", "paxos-versus-raft"];

pub fn page(dispatch: &Dispatch, state: &AppState) -> Html {
    let catalogue = state.catalogue;
    let syllabus = catalogue.syllabus();
    let course = state.progress.syllabus_view(catalogue).filter(|course| !course.chapters.is_empty());
    let title = syllabus.map_or_else(|| say("home-title", &[]), |syllabus| syllabus.title.clone());
    let lead = syllabus.map(|syllabus| syllabus.description.clone()).filter(|text| !text.is_empty());
    let results = state.search_results();
    let answers = FIRST_QUESTIONS.iter().filter_map(|slug| catalogue.answers().find(|it| it.slug == *slug));
    html! {
        <main class={classes!("home", "front", course.is_some().then_some("of-course"))}>
            <div class="welcome">
                <h1>{ title }</h1>
                <p class="lead">{ lead.unwrap_or_else(|| say("home-lead", &[])) }</p>
                <p class="ways-in">
                    { course.as_ref().map_or_else(|| first_links(dispatch, state), course_link) }
                </p>
                { unfinished_work(dispatch, state) }
            </div>
            <div class="asking">
                { search_box(dispatch, &state.search_query, results.as_deref()) }
                if results.is_none() && catalogue.answers().next().is_some() {
                    <ul class="question-list" aria-label={localized_attr("questions-title")}>
                        { for answers.map(answer_link) }
                        <li><a href={Section::Questions.address()}>{ localized("questions-all") }</a></li>
                    </ul>
                }
            </div>
            if let Some(results) = &results {
                { search_results(results) }
            } else {
                if let Some(course) = &course { { learn::own_course(course, Record::of(state)) } } else { <LiveDuel /> }
                { deck::tiles(&state.progress) }
            }
        </main>
    }
}

fn first_links(dispatch: &Dispatch, state: &AppState) -> Html {
    html! {
        <>
            { introduction_link(state) }
            { button("line", localized("home-duel"), send(dispatch, Simulation::GuidedDuel)) }
            { lectures::link("button line", &LectureRoute::List, "lecture-give") }
        </>
    }
}

/// Renders the button that starts *Paxos in 30 minutes*, or returns to the reader's slide.
pub fn introduction_link(state: &AppState) -> Html {
    let (route, label) = match state.construction_places().in_introduction() {
        Some(route) => (route, say("home-resume", &[("title", say("introduction-title", &[]).into())])),
        None => (
            LectureRoute::Slide(LectureKey::introduction(), Bookmark::default()),
            say("introduction-title", &[]),
        ),
    };
    html! { <a class="button solid" href={route.to_string()}>{ label }</a> }
}

fn course_link(course: &SyllabusView) -> Html {
    let label = localized(if course.is_begun { "learn-continue" } else { "learn-start" });
    html! { if let Some(route) = &course.next { <a class="button solid" href={route.to_string()}>{ label }</a> } }
}

/// Renders the way back to the open lesson, an unfinished construction, the latest draft and the latest sandbox run.
fn unfinished_work(dispatch: &Dispatch, state: &AppState) -> Option<Html> {
    let link = |href: String, label: String| html! { <a class="button line small" {href}>{ label }</a> };
    let resume = |title: &str| say("home-resume", &[("title", title.into())]);
    let lesson =
        state.progress.resume(state.catalogue).map(|(title, route)| link(route.to_string(), resume(title)));
    let places = state.construction_places();
    let construction = Construction::decks().filter(|deck| places.has(deck)).find_map(|deck| {
        Some(link(places.unfinished(&Construction::of(deck))?.route.to_string(), resume(deck.name())))
    });
    let draft = state.author.drafts().next().map(|(title, source)| {
        let label = say("own-resume", &[("title", title.into())]);
        button("line small", label, send(dispatch, AuthorAction::Resume(source.into())))
    });
    let run = state.kept.latest_run().map(|(route, steps)| {
        link(route.to_string(), say("home-continue", &[("count", saturating_u32(steps).into())]))
    });
    let links: Vec<Html> = [lesson, construction, draft, run].into_iter().flatten().collect();
    (!links.is_empty()).then(|| leaf("p", "unfinished", Html::from_iter(links)))
}
