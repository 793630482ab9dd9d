//! Presentation mode: a large picture with the current question over it. Short narration appears below the picture, and
//! long narration beside it.

use crate::app::{
    Action, AppState, LayoutChange, Page, Pointer, PresentationAction, PresentationState, Report, is_enabled,
};
use crate::lesson::Item;
use crate::text::Met;
use crate::ui::components::companion::Companion;
use crate::ui::components::icons::icon;
use crate::ui::components::lesson::figure;
use crate::ui::components::narration::counters;
use crate::ui::components::network::Network;
use crate::ui::components::pointer::ink;
use crate::ui::components::words::{button, flag, icon_button, leaf, nothing, phrase, word};
use crate::ui::components::{prose, quiz};
use crate::ui::hooks::deferred::RunProps;
use crate::ui::hooks::focus::skips;
use crate::ui::platform::browser;
use crate::ui::store::{Dispatch, send, use_dispatch};
use yew::prelude::*;

/// A run in presentation mode.
#[component]
pub fn PresentationPage(RunProps { state, deferred }: &RunProps) -> Html {
    let dispatch = &use_dispatch();

    let hall = state.hall;
    let Some(report) = Report::of(state) else { return nothing() };
    let has_slide = story_place(state, &report) == StoryPlace::Slide;
    let has_grid = state.shows_grid() && !has_slide;
    let title = report.trail.last().cloned().unwrap_or_default();
    let above = report.trail.iter().rev().nth(1).cloned().unwrap_or_default();
    html! {
        <>
            <main class="hall" data-view={hall.view.key()} data-grid={flag(has_grid)} data-slide={flag(has_slide)} data-pointer={pointer_key(hall.pointer)}>
                { skips() }
                <header class="hall-head">
                    { leaf("h1", "", title) }
                    { leaf("p", "quiet", above) }
                    { counters(state) }
                </header>
                <div class="middle" data-time={flag(hall.has_diagram())}>
                    if hall.has_stage() {
                        { figure(state).unwrap_or_else(|| html! { <Network state={state.clone()} /> }) }
                    }
                    if has_grid || hall.has_diagram() && !(has_slide && hall.has_stage()) {
                        <Companion state={deferred.clone()} />
                    }
                    if has_slide {
                        <div class="hall-slide" tabindex="0">{ story(state) }</div>
                    }
                </div>
                { question(dispatch, state) }
                { ink(state) }
            </main>
            { bar(dispatch, state, &report) }
            if hall.is_blank {
                <button type="button" class="hall-blank" aria-label={phrase("hall-blank")} onclick={send(dispatch, Action::Hall(PresentationAction::Blank))}></button>
            }
        </>
    }
}

/// The line below the picture.
fn bar(dispatch: &Dispatch, state: &AppState, report: &Report) -> Html {
    let hall = state.hall;
    let toggle = |label: &str, name: &str, is_on: bool, change: LayoutChange| {
        html! {
            <button type="button" class="icon" aria-label={phrase(label)} title={phrase(label)} aria-pressed={flag(is_on)}
                onclick={send(dispatch, change)}>{ icon(name) }</button>
        }
    };
    let step = |label: &str, name: &str, action: Action| {
        icon_button(phrase(label), icon(name), false, send(dispatch, action))
    };
    html! {
        <footer>
            <div class="hall-bar" role="toolbar" aria-label={phrase("region-transport")}>
                { words(state, report) }
                { place(state, report) }
                <div class="hall-tools">
                    if is_enabled(state, "return") {
                        { button("line small", word("command-return"), send(dispatch, Action::Return)) }
                    }
                    { step("command-back", "back", Action::Back) }
                    { step("command-step", "step", Action::Step) }
                    { toggle("command-step-size", "decide", state.layout().preferences.by_round, LayoutChange::ToggleStepSize) }
                    if state.grid_kind().is_some() {
                        { toggle("command-grid", "grid", state.shows_grid(), LayoutChange::ToggleGrid) }
                    }
                    { tools(dispatch, hall, &report.address) }
                </div>
            </div>
        </footer>
    }
}

/// Longer text does not fit below the picture.
const CAPTION_MAX: usize = 420;

/// Where the lesson's text goes.
#[derive(Clone, Copy, PartialEq)]
enum StoryPlace {
    Caption,
    /// Long text that is new stands beside the picture.
    Slide,
    /// There is none, or it has had its slide.
    Nowhere,
}

fn story_place(state: &AppState, report: &Report) -> StoryPlace {
    match report.story.chars().count() {
        1..=CAPTION_MAX => StoryPlace::Caption,
        1.. if state.page.lesson().is_some_and(|page| page.story().1) => StoryPlace::Slide,
        _ => StoryPlace::Nowhere,
    }
}

fn story(state: &AppState) -> Html {
    html! { <div class="hall-story">{ for state.narration().into_iter().map(|block| prose::block(block, &Met::all())) }</div> }
}

/// The lesson's text and the last step.
fn words(state: &AppState, report: &Report) -> Html {
    let has_caption = story_place(state, report) == StoryPlace::Caption;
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
        </div>
    }
}

fn tools(dispatch: &Dispatch, hall: PresentationState, address: &str) -> Html {
    let tool = |label: &str, name: &str, is_on: Option<bool>, action: PresentationAction| {
        let label = phrase(label);
        html! {
            <button type="button" class="icon" aria-label={label.clone()} title={label} aria-pressed={is_on.map(flag)}
                onclick={send(dispatch, Action::Hall(action))}>{ icon(name) }</button>
        }
    };
    let at = |pointer: Pointer| Some(hall.pointer == pointer);
    html! {
        <>
            { tool("command-view", "view", None, PresentationAction::NextView) }
            if hall.is_on {
                { icon_button(phrase("command-guess"), icon("help"), false, send(dispatch, Action::Guess)) }
                { tool("command-speaker", "speaker", None, PresentationAction::Speaker) }
                { tool("command-spotlight", "spotlight", at(Pointer::Spotlight), PresentationAction::Point(Pointer::Spotlight)) }
                { tool("command-pen", "pen", at(Pointer::Pen), PresentationAction::Point(Pointer::Pen)) }
                { tool("command-blank", "blank", Some(hall.is_blank), PresentationAction::Blank) }
                { tool("command-present", "close", None, PresentationAction::Present) }
            } else {
                <a class="icon button" target="_blank" rel="noopener" href={[&*browser::address_without_hash(), address].concat()} aria-label={phrase("hall-open")}
                    title={phrase("hall-open")}>{ icon("out") }</a>
            }
        </>
    }
}

/// More parts than this are told by numbers.
const DOTS_MAX: usize = 16;

/// How far the lesson has come, or the run.
fn place(state: &AppState, report: &Report) -> Html {
    let words = format!("{} / {}", report.at, report.last);
    match &state.page {
        Page::Lesson(page) if page.course.lesson.parts.len() <= DOTS_MAX => {
            let at = page.at().part;
            html! {
                <p class="hall-dots" title={words.clone()}>
                    <span class="visually-hidden">{ words }</span>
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
        _ => leaf("p", "hall-place", words),
    }
}

/// The audience's current question, with a count of hands for each answer.
fn question(dispatch: &Dispatch, state: &AppState) -> Html {
    let (card, item, counts) = if let Some(guess) = &state.guess {
        (quiz::of_guess(dispatch, guess, &Met::all()), None, guess.hands.clone())
    } else {
        let (Page::Lesson(page), Some(item)) = (&state.page, state.current_question()) else {
            return Html::default();
        };
        let Some(Item::Ask(question)) = page.visible().get(item) else { return Html::default() };
        let counts = (0..question.choices.len()).map(|choice| page.hands_for(item, choice)).collect();
        (quiz::of_lesson(dispatch, page, item, question, &Met::all()), Some(item), counts)
    };
    html! {
        <div class="hall-question" style={format!("--choices:{}", counts.len())}>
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
