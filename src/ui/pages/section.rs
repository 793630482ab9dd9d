//! Renders the current section: the home page or a page under it.

use super::{
    catalogue, deck, exam,
    hand_in::HandInPage,
    home, learn,
    practice::PracticePage,
    problems::ProblemSheet,
    questions::{self, AnswerPage},
    reach::{ReachPage, TableKind},
};
use crate::ui::components::shell::rules;
use crate::ui::platform::dom;
use crate::ui::store::{StateProps, use_dispatch};
use app::Section;
use web_sys::ScrollLogicalPosition;
use yew::prelude::*;

#[component]
pub fn SectionPage(StateProps { state }: &StateProps) -> Html {
    let section = state.page.section().cloned().unwrap_or_default();
    // The glossary scrolls to its term.
    let is_at_term = matches!(&section, Section::Glossary(term) if !term.is_empty());
    let anchor = section.anchor();
    use_effect_with(section.page_address(), move |_| {
        if is_at_term {
            return;
        }
        for scroller in dom::all("html, main") {
            scroller.set_scroll_top(0);
        }
        if let Some(anchor) = anchor {
            dom::scroll_to(&format!("#{anchor}"), ScrollLogicalPosition::Start);
        }
        dom::report_initial_scroll();
    });
    let dispatch = use_dispatch();
    let record = learn::Record::of(state);
    let in_lecture = state.player().map(|player| (player.item().title.clone(), player.counter()));
    let content = match section {
        Section::Front => return home::page(&dispatch, state),
        Section::Questions => questions::list(&dispatch, state),
        Section::Answer(slug) => return html! { <AnswerPage key={slug} {slug} /> },
        Section::Rules => rules::page(),
        Section::Glossary(at) => return html! { <super::glossary::GlossaryPage {at} /> },
        Section::Learn(_) => learn::page(&dispatch, state),
        Section::Test(seed) => exam::page(state, seed),
        Section::HandIn => html! { <HandInPage state={state.clone()} /> },
        Section::Lectures(ref route) => return super::lectures::page(&dispatch, state, route),
        Section::Measurement(page) => {
            return html! { <super::measurement::MeasurementView {page} measuring={state.measuring.clone()} size={state.stage_size} presentation={state.presentation} {in_lecture} /> };
        }
        Section::Raft => super::raft::introduction(record),
        Section::Deck(deck) => deck::page(&dispatch, state, deck),
        Section::Starts(_) => catalogue::starting_points(&state.progress),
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
            html! { <PracticePage key={section.address()} {role} {seed} scores={state.scores().clone()} is_in_lecture={in_lecture.is_some()} /> }
        }
    };
    html! { <main class="home"><h1>{ section.title() }</h1>{ content }</main> }
}

/// Renders a link to a section, styled as a button.
pub fn link(section: &Section) -> Html {
    html! { <a class="button line" href={section.address()}>{ section.title() }</a> }
}
