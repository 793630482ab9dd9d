//! Presentation mode: a large picture above a band of fixed height, which holds the narration and the current question.

use crate::app::{
    AppState, Jump, LayoutChange, Navigation, Page, Playback, Pointer, PresentationAction, PresentationState,
    Quiz, Report, Request, StoryPlace, is_enabled,
};
use crate::lesson::Item;
use crate::scene::{self, GridKind};
use crate::text::Met;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{
    button, flag, icon_button, leaf, localized, localized_attr, nothing,
};
use crate::ui::components::companion::Companion;
use crate::ui::components::lab::pane::LabPane;
use crate::ui::components::lesson::narration::counters;
use crate::ui::components::lesson::{figure, text_of};
use crate::ui::components::lesson::{quiz, task};
use crate::ui::components::stage::network::Network;
use crate::ui::components::stage::pointer::pointer_overlay;
use crate::ui::hooks::deferred::RunProps;
use crate::ui::hooks::fit::use_fitted_text;
use crate::ui::hooks::focus::skip_links;
use crate::ui::hooks::pointer::use_pointer_activity;
use crate::ui::platform::url;
use crate::ui::store::{Dispatch, send, use_dispatch};
use std::rc::Rc;
use yew::prelude::*;

/// A run in presentation mode.
#[component]
pub fn PresentationPage(RunProps { state, deferred }: &RunProps) -> Html {
    let dispatch = &use_dispatch();
    use_pointer_activity();
    let course = state.page.lesson().map(|page| &page.course);
    let story_place =
        *use_memo(course.map(Rc::as_ptr), |_| course.map_or(StoryPlace::Caption, |it| it.story_place()));
    let (presentation, report) = (state.hall, Report::of(state));
    let answer = state.current_question().zip(state.page.lesson()).map(|(item, page)| page.is_revealed(item));
    let band = use_fitted_text((
        report.clone(),
        (answer, state.task()),
        state.guess.as_ref().map(|it| it.is_told),
        state.stage_size,
        state.layout(),
    ));
    let Some(report) = report else { return nothing() };
    let has_slide = story_place == StoryPlace::Slide;
    let has_grid = state.shows_grid() && !has_slide;
    let columns = match (state.grid_kind(), state.view().and_then(|view| view.setup().quorums())) {
        (Some(GridKind::Ballots), Some(quorums)) => quorums.voters.len() as usize,
        _ => state.presented_slots().max(1),
    };
    let title = report.trail.last().cloned().unwrap_or_default();
    let above = report.trail.iter().rev().nth(1).cloned().unwrap_or_default();
    html! {
        <>
            <main class="hall" data-view={presentation.view.key()} data-grid={flag(has_grid)} data-slide={flag(has_slide)} data-pointer={pointer_key(presentation.pointer)}
                data-lesson={flag(course.is_some())} style={format!("--slots:{columns}")}>
                { skip_links() }
                <header class="hall-head">
                    { leaf("h1", "", prose::title(&title)) }
                    { leaf("p", "quiet", above) }
                </header>
                if state.lab_stage().is_some() { <LabPane shown={state.clone()} /> }
                <div class="middle" data-time={flag(presentation.has_diagram())}>
                    if presentation.has_stage() {
                        { figure(state).unwrap_or_else(|| html! { <Network state={state.clone()} /> }) }
                    }
                    if has_grid || presentation.has_diagram() && !(has_slide && presentation.has_stage()) {
                        <Companion state={deferred.clone()} />
                    }
                    if has_slide {
                        <div class="hall-slide" tabindex="0">{ story(state) }</div>
                    }
                </div>
                <div class="hall-band" ref={band}>
                    { caption(state, &report, story_place) }
                    { question(dispatch, state) }
                </div>
                { pointer_overlay(state) }
            </main>
            { bar(dispatch, state, &report) }
            if presentation.is_blank {
                <button type="button" class="hall-blank" aria-label={localized_attr("hall-blank")} onclick={send(dispatch, Request::Presentation(PresentationAction::Blank))}></button>
            }
        </>
    }
}

/// Renders the progress and the toolbar, which is visible only while the pointer moves or it has the focus.
fn bar(dispatch: &Dispatch, state: &AppState, report: &Report) -> Html {
    let presentation = state.hall;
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
            <div class="hall-bar" role="toolbar" aria-label={localized_attr("region-transport")}>
                { progress(state, report) }
                <div class="hall-tools">
                    if is_enabled(state, "return") {
                        { button("line small", localized("command-return"), send(dispatch, Navigation::Return)) }
                    }
                    { step("command-back", "back", Jump::Back.into()) }
                    { step("command-step", "step", Playback::Step.into()) }
                    { toggle("command-step-size", "decide", state.layout().preferences.by_round, LayoutChange::ToggleStepSize) }
                    if state.grid_kind().is_some() {
                        { toggle("command-grid", "grid", state.shows_grid(), LayoutChange::ToggleGrid) }
                    }
                    if state.view().is_some_and(|view| !scene::costs(&view).is_empty()) {
                        { toggle("command-costs", "costs", state.layout().shows_costs, LayoutChange::ToggleCosts) }
                    }
                    { tools(dispatch, presentation, &report.address) }
                </div>
            </div>
        </footer>
    }
}

fn story(state: &AppState) -> Html {
    html! { <div class="hall-story">{ for text_of(state).map(|block| prose::block(block, &Met::all())) }</div> }
}

/// Renders the lesson's narration and the last step.
fn caption(state: &AppState, report: &Report, place: StoryPlace) -> Html {
    let has_caption = place == StoryPlace::Caption && !report.story.is_empty();
    let is_step =
        !matches!(&state.page, Page::Lesson(page) if !report.story.is_empty() && !page.has_stepped());
    html! {
        <div class="hall-words" tabindex="0">
            if has_caption {
                { story(state) }
            }
            if is_step {
                { leaf("p", if has_caption { "quiet" } else { "hall-story" }, &report.step) }
            }
            { counters(state) }
        </div>
    }
}

fn tools(dispatch: &Dispatch, presentation: PresentationState, address: &str) -> Html {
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
            { tool("command-view", "view", None, PresentationAction::NextView) }
            if presentation.is_on {
                { icon_button(localized_attr("command-guess"), icon("help"), false, send(dispatch, Quiz::TogglePrediction)) }
                { tool("command-speaker", "speaker", None, PresentationAction::Speaker) }
                { tool("command-spotlight", "spotlight", at(Pointer::Spotlight), PresentationAction::Point(Pointer::Spotlight)) }
                { tool("command-pen", "pen", at(Pointer::Pen), PresentationAction::Point(Pointer::Pen)) }
                { tool("command-blank", "blank", Some(presentation.is_blank), PresentationAction::Blank) }
                { tool("command-present", "close", None, PresentationAction::Present) }
            } else {
                <a class="icon button" target="_blank" rel="noopener" href={[&*url::address_without_hash(), address].concat()} aria-label={localized_attr("hall-open")}
                    title={localized_attr("hall-open")}>{ icon("out") }</a>
            }
        </>
    }
}

/// The maximum number of parts shown as dots. Longer lessons show numbers instead.
const DOTS_MAX: usize = 16;

/// Renders the progress through the lesson or run.
fn progress(state: &AppState, report: &Report) -> Html {
    let label = format!("{} / {}", report.at, report.last);
    match &state.page {
        Page::Lesson(page) if page.course.lesson.parts.len() <= DOTS_MAX => {
            let at = page.at().part;
            html! {
                <p class="hall-dots" title={label.clone()}>
                    <span class="visually-hidden">{ label }</span>
                    for index in 0..page.course.lesson.parts.len() {
                        <i data-state={match index.cmp(&at) {
                            std::cmp::Ordering::Less => "done",
                            std::cmp::Ordering::Equal => "now",
                            std::cmp::Ordering::Greater => "next",
                        }}></i>
                    }
                </p>
            }
        }
        _ => leaf("p", "hall-place", label),
    }
}

/// Renders the audience's current question, with a count of hands for each answer.
fn question(dispatch: &Dispatch, state: &AppState) -> Html {
    let (card, item, counts) = if let Some(guess) = &state.guess {
        (quiz::of_guess(dispatch, guess, &Met::all()), None, guess.hands.clone())
    } else {
        let (Page::Lesson(page), Some(item)) = (&state.page, state.current_question()) else {
            let task = task::current(dispatch, state, &Met::all());
            return html! { if let Some(task) = task { <div class="hall-question hall-task">{ task }</div> } };
        };
        let Some(Item::Ask(question)) = page.visible().get(item) else { return Html::default() };
        let counts = (0..question.choices.len()).map(|choice| page.hands_for(item, choice)).collect();
        (
            quiz::of_lesson(dispatch, page, (item, question), state.option_order(), &Met::all()),
            Some(item),
            counts,
        )
    };
    html! {
        <div class="hall-question" style={format!("--choices:{}", counts.len())} data-counted={flag(counts.iter().any(|&count| count > 0))}>
            { card }
            { quiz::hands(dispatch, item, &counts) }
        </div>
    }
}

fn pointer_key(pointer: Pointer) -> &'static str {
    match pointer {
        Pointer::Hand => "hand",
        Pointer::Spotlight => "spotlight",
        Pointer::Pen => "pen",
    }
}
