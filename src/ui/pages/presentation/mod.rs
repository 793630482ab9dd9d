//! Presentation mode: a title, a large picture, and a band with the narration and the current question.

mod band;
pub mod toolbar;

use crate::ui::components::common::prose;
use crate::ui::components::common::words::{button, flag, leaf, localized, localized_attr, nothing};
use crate::ui::components::companion::Companion;
use crate::ui::components::companion::exhibits;
use crate::ui::components::companion::grid::GridView;
use crate::ui::components::lab::pane::LabPane;
use crate::ui::components::lesson::figure;
use crate::ui::components::node_view::{self, PossibleRuns};
use crate::ui::components::shell::class;
use crate::ui::components::stage::chips::{choice_chip, status_chips};
use crate::ui::components::stage::network::Network;
use crate::ui::components::stage::phases::phases;
use crate::ui::components::stage::pointer::pointer_overlay;
use crate::ui::hooks::deferred::RunProps;
use crate::ui::hooks::focus::skip_links;
use crate::ui::hooks::pointer::use_pointer_activity;
use crate::ui::hooks::size::use_size;
use crate::ui::store::{Dispatch, OpenRun, Store, send, use_dispatch};
use app::{AppState, Backdrop, PresentationAction, PresenterReport, SlideLayout, ViewChange, WhatIfAction};
use app::{Exhibit, Slide};
use scene::causes::Why;
use scene::picture::decimal;
use yew::prelude::*;

/// A run in presentation mode.
#[component]
pub fn PresentationPage(RunProps { state, deferred }: &RunProps) -> Html {
    let dispatch = &use_dispatch();
    use_pointer_activity();
    let screen = use_size(|size| ViewChange::ResizeScreen(size).into());
    let Some((report, layout)) = PresenterReport::of(state).zip(state.slide_layout()) else {
        return nothing();
    };
    let presentation = state.presentation;
    let slide = state.slide();
    let class = state.shown_lecture().and_then(|player| player.item().slide_class());
    let round_rows = state.view().map_or(0, |view| scene::row_count(view.setup()));
    let style = format!("--round-rows:{round_rows};--band:{}em", decimal(layout.band.height, 2));
    html! {
        <>
            <main class={classes!("presentation", class)} ref={screen} data-view={presentation.view.key()} data-backdrop={<&str>::from(slide.backdrop)}
                data-pointer={<&str>::from(presentation.pointer)} data-round-bar={flag(layout.has_round_bar)} {style}>
                { skip_links() }
                { head(dispatch, state, &report, &layout, slide.backdrop) }
                if state.lab_stage().is_some() { <LabPane shown={state.clone()} /> }
                { picture(dispatch, state, deferred, &layout, &slide) }
                { band::band(dispatch, state, &slide) }
                { pointer_overlay(state) }
            </main>
            { class::panel(dispatch, state) }
            { toolbar::bar(dispatch, state, &report) }
            if presentation.is_blank { { blank_screen(dispatch) } }
        </>
    }
}

pub fn blank_screen(dispatch: &Dispatch) -> Html {
    html! { <button type="button" class="presentation-blank" aria-label={localized_attr("presentation-blank")} onclick={send(dispatch, PresentationAction::Blank)}></button> }
}

/// Renders the titles of the part and the lesson, with the chips beside them.
fn head(
    dispatch: &Dispatch,
    state: &AppState,
    report: &PresenterReport,
    layout: &SlideLayout,
    backdrop: Backdrop,
) -> Html {
    let mut trail = report.trail.clone();
    // A part's title may tell what the node does not know.
    if state.is_blind() {
        trail.clear();
    }
    let view_place = if state.is_blind() { 0 } else { trail.len().saturating_sub(1) };
    trail.splice(view_place..view_place, state.view_title());
    let title = trail.pop().unwrap_or_default();
    let above = trail.pop().unwrap_or_default();
    let safety = state
        .view()
        .filter(|_| backdrop != Backdrop::Nothing && state.shows_cluster())
        .map_or_default(|view| scene::safety(&view));
    // The stage and the diagram name the unsafe rules themselves.
    let has_diagram = backdrop == Backdrop::Picture && state.presentation.has_diagram();
    let is_proof = state.exhibit() == Some(Exhibit::Proof);
    let needs_warning =
        backdrop != Backdrop::Nothing && (is_proof || !has_diagram && !has_stage(state, layout, backdrop));
    let warning = state.view().filter(|_| needs_warning).and_then(|view| scene::violation_cause(&view));
    let phases = phases(state).filter(|_| {
        backdrop == Backdrop::Picture && figure(state).is_none() && state.shows_cluster() && !is_proof
    });
    let knowers = knowers_beside(state, &[&title, &safety.chosen_words]);
    let subtitle = warning.map_or_else(|| leaf("p", "quiet", above), |text| leaf("p", "changed-rules", text));
    html! {
        <header class="presentation-head">
            <div>
                { leaf("h1", "", prose::title(&title)) }
                <p class="chips">
                    if state.observer().is_some() {
                        { node_view::status(dispatch, state) }
                    } else {
                        { choice_chip(dispatch, &safety, &knowers, state.view().and_then(|view| Why::about_choice(view.world))) }
                    }
                </p>
                if state.presentation.is_on && state.observer().is_none() && state.context().can_ask_what_if() {
                    { button("line", localized("command-what-if"), send(dispatch, WhatIfAction::Open)) }
                }
            </div>
            <div>{ subtitle }{ phases }<p class="chips">{ status_chips(dispatch, &safety) }</p></div>
        </header>
    }
}

fn has_stage(state: &AppState, layout: &SlideLayout, backdrop: Backdrop) -> bool {
    let is_grid_alone = layout.grid.is_some_and(|(place, _)| place == app::GridPlace::Alone);
    backdrop == Backdrop::Picture && state.slide_has_stage() && (!is_grid_alone || figure(state).is_some())
}

fn picture(
    dispatch: &Dispatch,
    state: &Store,
    deferred: &Store,
    layout: &SlideLayout,
    slide: &Slide,
) -> Html {
    if state.observer().is_some() && slide.backdrop != Backdrop::Nothing {
        return html! {
            <div class="middle" data-node-view="true">
                <Network state={state.clone()} />
                <PossibleRuns state={state.clone()} />
            </div>
        };
    }
    if let Some((run, step)) = OpenRun::of(state).zip(slide.proof.as_ref()) {
        return exhibits::proof_slide(dispatch, &run, step);
    }
    let backdrop = slide.backdrop;
    let has_algorithm = state.exhibit() == Some(Exhibit::Algorithm) && backdrop == Backdrop::Picture;
    if has_algorithm && !state.shows_cluster() {
        return exhibits::algorithm(state);
    }
    let presentation = state.presentation;
    let figure = figure(state).filter(|_| backdrop == Backdrop::Picture);
    let has_other_neighbour = figure.is_some() || has_algorithm && presentation.has_diagram();
    let grid = layout.grid.filter(|_| !has_other_neighbour && backdrop != Backdrop::Nothing);
    let place = grid.filter(|_| backdrop == Backdrop::Picture).map(|(place, _)| <&str>::from(place));
    let format = grid.and(layout.grid_format(slide));
    // A figure or a picture replaces whichever view is chosen.
    let has_diagram = backdrop == Backdrop::Picture && presentation.has_diagram() && figure.is_none();
    html! {
        <div class="middle" data-time={flag(has_diagram)} data-grid={place} data-algorithm={has_algorithm.then_some("true")}>
            if has_stage(state, layout, backdrop) || figure.is_some() {
                { figure.unwrap_or_else(|| html! { <Network state={state.clone()} /> }) }
            }
            if has_diagram && !(has_algorithm && state.slide_has_stage()) {
                <Companion state={deferred.clone()} />
            }
            if let Some(run) = OpenRun::of(deferred).filter(|_| format.is_some()) {
                <GridView {run} {format} />
            }
            if has_algorithm { { exhibits::algorithm(deferred) } }
        </div>
    }
}

/// Says who knows of the choice, unless that would break the heading's line and so shrink the stage.
fn knowers_beside(state: &AppState, heading: &[&str]) -> String {
    const LINE_LENGTH: usize = 68;
    let words = state.knowledge_words();
    let length: usize = heading.iter().chain([&words.as_str()]).map(|text| text.chars().count()).sum();
    if length <= LINE_LENGTH { words } else { String::new() }
}
