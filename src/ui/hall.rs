//! The page as a hall sees it: the picture large, what the lesson tells in a line below, the question over it.

use super::focus::skips;
use super::icons::icon;
use super::kept::use_kept;
use super::lesson::figure_html;
use super::memo::part;
use super::store::{Dispatch, send};
use super::words::{button, icon_button, leaf, phrase, word};
use super::work::use_work;
use super::{browser, prose, quiz};
use crate::app::{Action, AppState, Hall, HallAction, Page, Pointer, Report, is_enabled};
use crate::lesson::Item;
use crate::picture::number as px;
use crate::scene::{Rect, Size};
use crate::text::Met;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::fmt::Display;
use wasm_bindgen::JsCast;
use yew::functional::Hook;
use yew::prelude::*;

/// What a hall sees of a run; the network, as a picture or as a table, and the diagram are handed in.
pub fn hall_page(dispatch: &Dispatch, state: &AppState, network: Html, diagram: Html) -> Html {
    let hall = state.hall;
    let Some(report) = Report::of(state) else { return Html::default() };
    let title = report.trail.last().cloned().unwrap_or_default();
    let above = report.trail.iter().rev().nth(1).cloned().unwrap_or_default();
    html! {
        <>
            <main class="hall" data-view={hall.view.key()} data-pointer={pointer_key(hall.pointer)}>
                { skips() }
                <header class="hall-head">
                    { leaf("h1", "", title) }
                    { leaf("p", "quiet", above) }
                </header>
                <div class="middle" data-time={super::words::flag(hall.has_diagram())}>
                    if hall.has_stage() {
                        { figure(state).unwrap_or(network) }
                    }
                    if hall.has_diagram() {
                        { diagram }
                    }
                </div>
                { question(dispatch, state) }
                { ink(state) }
            </main>
            { bar(dispatch, state, &report) }
            if hall.is_blank {
                <button type="button" class="hall-blank" aria-label={phrase("hall-blank")} onclick={send(dispatch, Action::Hall(HallAction::Blank))}></button>
            }
        </>
    }
}

/// The figure that the lesson has just shown: until the next step it stands in place of the stage.
fn figure(state: &AppState) -> Option<Html> {
    let Page::Lesson(page) = &state.page else { return None };
    let is_shown = |(index, item): (usize, &Item)| match item {
        Item::Figure(figure) if page.is_news(index) => Some(*figure),
        _ => None,
    };
    let figure = page.visible().iter().enumerate().find_map(is_shown)?;
    page.is_on_path().then(|| html! { <div class="hall-figure">{ figure_html(page, figure) }</div> })
}

/// The line below the picture.
fn bar(dispatch: &Dispatch, state: &AppState, report: &Report) -> Html {
    let hall = state.hall;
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
                    { tools(dispatch, hall, &report.address) }
                </div>
            </div>
        </footer>
    }
}

/// The story, and what has just happened. Where a part begins that is nothing, and the story has all the room.
fn words(state: &AppState, report: &Report) -> Html {
    let story = state.narration();
    let is_step = !matches!(&state.page, Page::Lesson(page) if !story.is_empty() && !page.has_stepped());
    let size = (state.stage_size, state.time.size);
    html! {
        <div class="hall-words" tabindex="0">
            if !story.is_empty() {
                <div class="hall-story">{ for story.into_iter().map(|block| prose::block(block, &Met::all())) }</div>
            }
            if is_step {
                { leaf("p", if report.story.is_empty() { "hall-story" } else { "quiet" }, &report.step) }
            }
            { part("fit", (report.story.clone(), report.step.clone(), size), |context, facts| use_fit(facts).run(context)) }
        </div>
    }
}

/// The words are as high whatever is told, so that the picture never gives way; and a hall must see all of them. So what is
/// long is set smaller, as far as the back row can read it. Only what is too long even then takes more room.
#[hook]
fn use_fit(facts: &(String, String, (Size, Size))) -> Html {
    use_work(facts.clone(), |_| {
        for words in browser::all(".hall-words") {
            for style in [
                "",
                "--type:1",
                "--type:.9",
                "--type:.8",
                "--type:.8;height:auto",
                "--type:.8;height:auto;max-height:70dvh",
            ] {
                let _ = words.set_attribute("style", style);
                if words.scroll_height() <= words.client_height() {
                    break;
                }
            }
        }
    });
    Html::default()
}

fn tools(dispatch: &Dispatch, hall: Hall, address: &str) -> Html {
    let tool = |label: &str, name: &str, is_on: Option<bool>, action: HallAction| {
        let label = phrase(label);
        html! {
            <button type="button" class="icon" aria-label={label.clone()} title={label} aria-pressed={is_on.map(super::words::flag)}
                onclick={send(dispatch, Action::Hall(action))}>{ icon(name) }</button>
        }
    };
    let at = |pointer: Pointer| Some(hall.pointer == pointer);
    html! {
        <>
            { tool("command-view", "view", None, HallAction::NextView) }
            if hall.is_on {
                { icon_button(phrase("command-guess"), icon("help"), false, send(dispatch, Action::Guess)) }
                { tool("command-speaker", "speaker", None, HallAction::Speaker) }
                { tool("command-spotlight", "spotlight", at(Pointer::Spotlight), HallAction::Point(Pointer::Spotlight)) }
                { tool("command-pen", "pen", at(Pointer::Pen), HallAction::Point(Pointer::Pen)) }
                { tool("command-blank", "blank", Some(hall.is_blank), HallAction::Blank) }
                { tool("command-present", "close", None, HallAction::Present) }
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

/// The question that the hall has before it, with a count of hands for each answer.
fn question(dispatch: &Dispatch, state: &AppState) -> Html {
    let (card, item, counts) = if let Some(guess) = &state.guess {
        (quiz::of_guess(dispatch, guess, &Met::all()), None, guess.hands.clone())
    } else {
        let (Page::Lesson(page), Some(item)) = (&state.page, state.question_of_hall()) else {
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

/// The sheet over the picture on which the pointer draws, or which it lights up. With a new step comes a new sheet,
/// and with another view or size.
fn ink(state: &AppState) -> Html {
    let moment = state.session().map(|session| session.history.cursor());
    match state.hall.pointer {
        Pointer::Hand => Html::default(),
        Pointer::Spotlight => part("spotlight", (), |context, ()| use_spotlight().run(context)),
        Pointer::Pen => {
            // What was drawn would stand beside what it was about.
            let (view, width) = (state.hall.view.key(), px(state.stage_size.width));
            let sheet = format!("pen-{}-{view}-{width}", moment.map_or(0, |moment| moment.0));
            part(&sheet, (), |context, ()| use_pen().run(context))
        }
    }
}

#[hook]
fn use_spotlight() -> Html {
    // What has the focus is lit too: whoever works by key moves the light with Tab.
    let focused = || {
        let place = browser::focused()
            .filter(|_| !browser::is_focus_lost())
            .map(|element| browser::rect_of(&element));
        place.map(|place| light(px(place.x + place.width / 2.0), px(place.y + place.height / 2.0)))
    };
    let at = use_kept(focused);
    let to_focus = at.clone();
    use_work((), move |()| {
        let listener = EventListener::new(&browser::window(), "focusin", move |_| to_focus.set(focused()));
        move || drop(listener)
    });
    let onpointermove = {
        let at = at.clone();
        Callback::from(move |event: PointerEvent| at.set(Some(light(event.offset_x(), event.offset_y()))))
    };
    html! { <div class="spotlight" aria-hidden="true" style={(*at).clone()} {onpointermove}></div> }
}

/// The style of a spotlight at this place.
fn light(x: impl Display, y: impl Display) -> String {
    format!("--x:{x}px;--y:{y}px")
}

#[hook]
fn use_pen() -> Html {
    let strokes = use_kept(Vec::<Vec<(f32, f32)>>::new);
    let draw = |begins: bool| {
        let strokes = strokes.clone();
        Callback::from(move |event: PointerEvent| {
            if event.buttons() == 0 {
                return;
            }
            #[expect(clippy::cast_precision_loss, reason = "a place on a screen")]
            let at = (event.offset_x() as f32, event.offset_y() as f32);
            let mut all = (*strokes).clone();
            match all.last_mut() {
                Some(stroke) if !begins => stroke.push(at),
                _ => all.push(vec![at]),
            }
            strokes.set(all);
        })
    };
    // Whoever works by key reaches a thing by Tab, and frames it by Enter.
    use_work((*strokes).clone(), {
        let strokes = strokes.clone();
        move |_| {
            let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
            let frame = move |event: &Event| {
                let is_enter = event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Enter");
                let Some(place) = browser::find(".middle :focus").filter(|_| is_enter) else { return };
                event.prevent_default();
                event.stop_propagation();
                let Rect { x, y, width, height } = browser::rect_of(&place);
                let (right, bottom) = (x + width, y + height);
                let all = [(x, y), (right, y), (right, bottom), (x, bottom), (x, y)];
                strokes.set([&**strokes, &[all.to_vec()]].concat());
            };
            let listener = EventListener::new_with_options(&browser::window(), "keydown", options, frame);
            move || drop(listener)
        }
    });
    html! {
        <svg class="pen" aria-hidden="true" onpointerdown={draw(true)} onpointermove={draw(false)}>
            for stroke in strokes.iter() {
                <polyline points={points(stroke)} />
            }
        </svg>
    }
}

/// A dot is a stroke, too: its point stands twice.
fn points(stroke: &[(f32, f32)]) -> String {
    let all = stroke.iter().chain(stroke.first().filter(|_| stroke.len() == 1));
    all.map(|(x, y)| format!("{},{}", px(*x), px(*y))).collect::<Vec<_>>().join(" ")
}
