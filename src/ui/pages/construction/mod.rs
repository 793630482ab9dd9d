//! The page of a construction's beat: the row of stages, a wide diagram, the protocol so far, and a caption.

pub mod attempt;
pub mod deck;
mod controls;

use super::presentation::{blank_screen, toolbar};
use crate::app::construction::{BeatView, ChoiceView, StageView, Status};
use crate::app::lecture::LectureAction;
use crate::app::{AppState, LayoutChange, PresenterReport, Request, TimeChange};
use crate::article::beat::{protocol, recap};
use crate::lesson::construction::BeatKind;
use crate::scene::what_if::Past;
use crate::text::Met;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr, nothing};
use crate::ui::components::diagram::{DiagramView, Reach, Sight};
use crate::ui::components::node_view::PossibleRuns;
use crate::ui::components::stage::network::Network;
use crate::ui::components::stage::pointer::pointer_overlay;
use crate::ui::hooks::pointer::use_pointer_activity;
use crate::ui::pages::glossary::marked;
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, StateProps, send, use_dispatch};
use std::cmp::Ordering;
use yew::prelude::*;

#[component]
pub fn BeatPage(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    use_pointer_activity();
    let view = state.beat();
    use_effect_with(view.as_ref().map(|view| view.beat.beat().stage), |_| {
        dom::reveal(".stage-row [aria-current]");
    });
    // On a phone, the reason for a verdict is below the choices.
    let picked =
        view.as_ref().and_then(|view| view.choices.iter().position(|choice| choice.is_right == Some(false)));
    use_effect_with(picked, |picked| picked.map_or((), |_| dom::reveal(".beat-caption")));
    let Some(view) = view else { return nothing() };
    let presentation = state.presentation;
    let stages = StageView::all(&view.beat.construction, state.catalogue);
    let current = view.beat.beat().stage;
    // Links to the glossary are for reading, not for a hall.
    let met = if presentation.is_seen() { Met::all() } else { Met::default() };
    let report = PresenterReport::of(state).filter(|_| presentation.is_seen());
    html! {
        <>
            <main class="construction" data-node-view={state.observer().map(|_| "true")} data-pointer={<&str>::from(presentation.pointer)}>
                { stage_row(&stages, current, state.player().is_some_and(|player| player.lecture.construction().is_some())) }
                <header class="beat-head">
                    <h1>{ &view.title }</h1>
                    { for state.view_title().map(Status::Neutral).as_ref().or(view.status.as_ref()).map(status) }
                </header>
                <section class="beat-picture" aria-label={localized_attr("region-time")}>
                    if state.observer().is_some() {
                        <Network state={state.clone()} />
                        <PossibleRuns state={state.clone()} />
                    } else if view.recap.is_empty() { { diagram(dispatch, state, &view) } } else {
                        <div class="beat-recap" tabindex="0">{ prose::node(recap(&view.recap).into(), None) }</div>
                    }
                    if !view.choices.is_empty() { { choices(dispatch, &view.choices) } }
                </section>
                <p class="beat-caption">{ marked(view.caption, &met) }</p>
                <aside class="beat-protocol" tabindex="0" aria-label={localized_attr("beat-protocol")}>
                    { prose::node(protocol(&view.rules).into(), None) }
                </aside>
                { pointer_overlay(state) }
            </main>
            if let Some(report) = report {
                { toolbar::bar(dispatch, state, &report) }
            } else {
                { controls::footer(dispatch, state, &view, &stages[current]) }
            }
            if presentation.is_blank { { blank_screen(dispatch) } }
        </>
    }
}

/// In someone's lecture the row has no links, because they would end that lecture.
fn stage_row(stages: &[StageView], current: usize, has_links: bool) -> Html {
    let stage = |(index, stage): (usize, &StageView)| {
        let state = match index.cmp(&current) {
            Ordering::Less => "done",
            Ordering::Equal => "now",
            Ordering::Greater => "next",
        };
        html! {
            <li data-state={state}>
                <a href={has_links.then(|| stage.route.to_string())} aria-current={(index == current).then_some("step")}>{ stage.name }</a>
            </li>
        }
    };
    html! {
        <nav class="stage-row" aria-label={localized_attr("beat-stages")} tabindex={(!has_links).then_some("0")}>
            <ol>{ for stages.iter().enumerate().map(stage) }</ol>
        </nav>
    }
}

fn status(status: &Status) -> Html {
    let (tone, text) = match status {
        Status::Bad(text) => ("bad", text),
        Status::Good(text) => ("good", text),
        Status::Neutral(text) => ("neutral", text),
    };
    html! { <b class="beat-status" data-tone={tone}>{ text }</b> }
}

fn diagram(dispatch: &Dispatch, state: &AppState, view: &BeatView) -> Html {
    let Some(session) = state.session() else { return nothing() };
    // A choice shows runs that are already over.
    let new_steps = state.step_group().filter(|_| view.beat.beat().kind != BeatKind::Choice);
    let sight = Sight {
        settled: new_steps.map_or(usize::MAX, |steps| steps.start()),
        first: (!state.time.follows).then_some(state.time.first),
        why: state.why(),
        plan: Some(view.plan.clone()),
        ..Sight::of(Past::of(session.history.clone(), session.terms))
    };
    let asking = dispatch.clone();
    let on_why = move |why| asking.dispatch(LayoutChange::Explain(why));
    let scrolling = dispatch.clone();
    let on_scroll = move |first: Option<usize>| {
        scrolling.dispatch(Request::Time(first.map_or(TimeChange::Follow, TimeChange::Look)));
    };
    html! { <DiagramView {sight} reach={Reach::Nothing} {on_scroll} {on_why} /> }
}

fn choices(dispatch: &Dispatch, choices: &[ChoiceView]) -> Html {
    let choice = |(index, choice): (usize, &ChoiceView)| {
        let verdict = choice
            .is_right
            .map(|is_right| if is_right { ("check", "repair-right") } else { ("close", "repair-wrong") });
        html! {
            <button type="button" class="line" data-right={choice.is_right.map(flag)} onclick={send(dispatch, LectureAction::Go(choice.place))}>
                { verdict.map_or_else(|| leaf("kbd", "", index + 1), |(symbol, _)| icon(symbol)) }
                <span>{ choice.text }{ for choice.restores.as_ref().map(|words| leaf("b", "", words)) }</span>
                { for verdict.map(|(_, key)| leaf("span", "visually-hidden", localized(key))) }
            </button>
        }
    };
    html! {
        <div class="repairs" role="group" aria-label={localized_attr("beat-repairs")}>{ for choices.iter().enumerate().map(choice) }</div>
    }
}
