//! Renders the current section: the home page or a page under it.

use super::{
    catalogue, challenges, construction, exam,
    hand_in::HandInPage,
    home::HomePage,
    learn,
    practice::PracticePage,
    problems::ProblemSheet,
    reach::{ReachPage, TableKind},
};
use crate::app::Section;
use crate::text::ENGLISH;
use crate::ui::components::common::words::lang_attr;
use crate::ui::platform::dom;
use crate::ui::store::{StateProps, use_dispatch};
use yew::prelude::*;

#[component]
pub fn SectionPage(StateProps { state }: &StateProps) -> Html {
    let section = state.page.section().cloned().unwrap_or_default();
    // The glossary scrolls to its term.
    let is_at_term = matches!(&section, Section::Glossary(term) if !term.is_empty());
    use_effect_with(section.page_address(), move |_| {
        if is_at_term {
            return;
        }
        for scroller in dom::all("html, main") {
            scroller.set_scroll_top(0);
        }
        dom::report_initial_scroll();
    });
    let dispatch = use_dispatch();
    let record = learn::Record::of(state);
    let in_lecture = state.player().map(|player| (player.item().title.clone(), player.counter()));
    let content = match section {
        Section::Front => {
            let draft = state.author.drafts().next().map(|(title, source)| (title.to_owned(), source.into()));
            return html! { <HomePage progress={state.progress.clone()} scores={state.scores().clone()} lab={state.lab.record().clone()} query={state.search_query.clone()} {draft} run={state.kept.latest_run()} /> };
        }
        Section::Ladder => return construction::deck::ladder(&state.progress, state.construction_places()),
        Section::Glossary(at) => return html! { <super::glossary::GlossaryPage {at} /> },
        Section::Learn => learn::course(&dispatch, record, true),
        Section::Test(seed) => exam::page(state, seed),
        Section::HandIn => html! { <HandInPage state={state.clone()} /> },
        Section::Lectures(ref route) => return super::lectures::page(&dispatch, state, route),
        Section::Measurement(page) => {
            return html! { <super::measurement::MeasurementView {page} measuring={state.measuring.clone()} size={state.stage_size} presentation={state.presentation} {in_lecture} /> };
        }
        Section::Raft => super::raft::introduction(record),
        Section::Constructions => construction::deck::choice(state.construction_places()),
        Section::Deck(Some(deck)) => {
            construction::deck::page(deck, &state.progress, state.construction_places())
        }
        Section::Deck(None) => catalogue::other_lessons(&state.progress),
        Section::Scenarios => return challenges::break_it(&section, catalogue::scenarios()),
        Section::Challenges => {
            return challenges::break_it(&section, challenges::challenges(&state.progress));
        }
        Section::Experiments => return challenges::break_it(&section, challenges::experiments()),
        Section::Reach(ref cells) => {
            html! { <ReachPage key={section.address()} cells={cells.clone()} kind={TableKind::Votes} /> }
        }
        Section::Logs(ref rows) => {
            html! { <ReachPage key={section.address()} cells={rows.clone()} kind={TableKind::Logs} /> }
        }
        Section::Problems(seed) => html! { <ProblemSheet {seed} /> },
        Section::RaftLogs(ref rows) => {
            html! { <ReachPage key={section.address()} cells={rows.clone()} kind={TableKind::Terms} /> }
        }
        Section::RaftProblems(seed) => super::raft::problem_sheet(seed),
        Section::Compare(ref script) => {
            return html! { <super::compare::ComparePage script={script.clone()} presentation={state.presentation} {in_lecture} /> };
        }
        Section::Practice(role, seed) => {
            html! { <PracticePage key={section.address()} {role} {seed} scores={state.scores().clone()} /> }
        }
    };
    let lang = lang_attr(ENGLISH).filter(|_| matches!(section, Section::Deck(Some(_))));
    html! { <main class="home"><h1 {lang}>{ section.title() }</h1>{ content }</main> }
}

/// Renders a link to a section, styled as a button.
pub fn link(section: &Section) -> Html {
    html! { <a class="button line" href={section.address()}>{ section.title() }</a> }
}
