//! The progress indicator and the presenter's toolbar.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{button, flag, icon_button, leaf, localized, localized_attr};
use crate::ui::components::shell::class;
use crate::ui::platform::url;
use crate::ui::store::{Dispatch, send};
use app::Exhibit;
use app::construction::ConstructionAction;
use app::lecture::{LectureAction, LectureDialog};
use app::{
    AppState, Jump, LayoutChange, Navigation, Page, Playback, Pointer, PresentationAction, PresenterReport,
    Quiz, Request, is_enabled,
};
use yew::prelude::*;

/// Renders the progress and the toolbar, which is visible only while the pointer moves or it has the focus.
pub fn bar(dispatch: &Dispatch, state: &AppState, report: &PresenterReport) -> Html {
    let is_beat = state.beat().is_some();
    let toggle = |label: &str, name: &str, is_on: bool, change: LayoutChange| {
        html! {
            <button type="button" class="icon" aria-label={localized_attr(label)} title={localized_attr(label)} aria-pressed={flag(is_on)}
                onclick={send(dispatch, change)}>{ icon(name) }</button>
        }
    };
    let step = |label: &str, name: &str, action: Request| {
        icon_button(localized_attr(label), icon(name), false, send(dispatch, action))
    };
    html! {
        <footer>
            <div class="presentation-bar" role="toolbar" aria-label={localized_attr("region-transport")}>
                if !state.is_blind() { { progress(state, report) } }
                <div class="presentation-tools">
                    { step("command-back", "back", Jump::Back.into()) }
                    { step("command-step", "step", Playback::Step.into()) }
                    if state.player().is_some() {
                        { step("lecture-overview", "list", LectureAction::Toggle(LectureDialog::Overview).into()) }
                    } else {
                        { toggle("command-step-size", "decide", state.layout().preferences.by_round, LayoutChange::ToggleStepSize) }
                    }
                    if is_beat {
                        { button("line small", localized("beat-break"), send(dispatch, ConstructionAction::BreakIt)) }
                    } else if state.grid_kind().is_some() && state.observer().is_none() {
                        { toggle("command-grid", "grid", state.shows_grid(), LayoutChange::ToggleGrid) }
                    }
                    if !is_beat && state.view().is_some_and(|view| scene::has_costs(&view)) {
                        { toggle("command-costs", "costs", state.layout().shows_costs, LayoutChange::ToggleCosts) }
                    }
                    if !is_beat && state.can_show_exhibits() {
                        for (label, name, exhibit) in [("command-algorithm", "rules", Exhibit::Algorithm), ("command-proof", "check", Exhibit::Proof)] {
                            { toggle(label, name, state.exhibit() == Some(exhibit), LayoutChange::ToggleExhibit(exhibit)) }
                        }
                    }
                    { class::tools(dispatch, state) }
                    { tools(dispatch, state, &report.address) }
                    // It comes last, because a step can make it appear.
                    if is_enabled(state, "return") {
                        { button("solid small", state.return_label(), send(dispatch, Navigation::Return)) }
                    }
                </div>
            </div>
        </footer>
    }
}

fn tools(dispatch: &Dispatch, state: &AppState, address: &str) -> Html {
    let presentation = state.presentation;
    let has_stage = state.beat().is_none();
    let tool = |label: &str, name: &str, is_on: Option<bool>, action: PresentationAction| {
        let label = localized_attr(label);
        html! {
            <button type="button" class="icon" aria-label={label.clone()} title={label} aria-pressed={is_on.map(flag)}
                onclick={send(dispatch, Request::Presentation(action))}>{ icon(name) }</button>
        }
    };
    let at = |pointer: Pointer| Some(presentation.pointer == pointer);
    html! {
        <>
            if has_stage { { tool("command-view", "view", None, PresentationAction::NextView) } }
            if presentation.is_on {
                if has_stage { { icon_button(localized_attr("command-guess"), icon("help"), false, send(dispatch, Quiz::TogglePrediction)) } }
                { tool("command-speaker", "speaker", None, PresentationAction::Speaker) }
                { tool("command-spotlight", "spotlight", at(Pointer::Spotlight), PresentationAction::Point(Pointer::Spotlight)) }
                { tool("command-pen", "pen", at(Pointer::Pen), PresentationAction::Point(Pointer::Pen)) }
                { tool("command-blank", "blank", Some(presentation.is_blank), PresentationAction::Blank) }
                { tool("command-present", "close", None, PresentationAction::Present) }
            } else {
                <a class="icon button" target="_blank" rel="noopener" href={[&*url::address_without_hash(), address].concat()} aria-label={localized_attr("presentation-open")}
                    title={localized_attr("presentation-open")}>{ icon("out") }</a>
            }
        </>
    }
}

/// The maximum number of parts shown as dots. Longer lessons show numbers instead.
const DOTS_MAX: usize = 16;

/// Renders the progress through the lesson or run.
fn progress(state: &AppState, report: &PresenterReport) -> Html {
    let label = format!("{} / {}", report.at, report.last);
    match &state.page {
        _ if let Some(player) = state.shown_lecture() => leaf("p", "presentation-place", player.counter()),
        Page::Lesson(page) if page.played.lesson.parts.len() <= DOTS_MAX => {
            let at = page.at().part;
            html! {
                <p class="presentation-dots" title={label.clone()}>
                    <span class="visually-hidden">{ label }</span>
                    for index in 0..page.played.lesson.parts.len() {
                        <i data-state={match index.cmp(&at) {
                            std::cmp::Ordering::Less => "done",
                            std::cmp::Ordering::Equal => "now",
                            std::cmp::Ordering::Greater => "next",
                        }}></i>
                    }
                </p>
            }
        }
        _ => leaf("p", "presentation-place", label),
    }
}
