//! The page of a construction's beat: the row of stages, a wide diagram, the protocol so far, and a caption.

pub mod attempt;
mod controls;

use super::presentation::{blank_screen, toolbar};
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr, nothing};
use crate::ui::components::diagram::{DiagramView, Reach, Sight};
use crate::ui::components::node_view::PossibleRuns;
use crate::ui::components::stage::network::Network;
use crate::ui::components::stage::pointer::pointer_overlay;
use crate::ui::hooks::motion::{Motion, use_sequence};
use crate::ui::hooks::pointer::use_pointer_activity;
use crate::ui::pages::glossary::marked;
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, StateProps, send, use_dispatch};
use app::article::beat::{protocol, recap};
use app::construction::{ChoiceView, StageView, Status};
use app::{LayoutChange, PresenterReport, Simulation};
use lesson::construction::Picture;
use scene::what_if::Past;
use std::cmp::Ordering;
use text::Met;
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
    let has_diagram = view.as_ref().is_some_and(|view| view.picture == Picture::Diagram);
    let waves = state.new_beat_steps().filter(|_| has_diagram).map_or(0, |steps| steps.waves().len());
    let sequence = use_sequence(state, waves);
    let is_stage_moving = use_context::<Motion>().is_some_and(|motion| motion.phase.is_some());
    let Some(view) = view else { return nothing() };
    let presentation = state.presentation;
    let is_short = state.player().is_some_and(|player| player.lecture.is_short);
    let stages = StageView::all(&view.beat.construction, state.catalogue, is_short);
    let current = view.beat.beat().stage;
    // Links to the glossary are for reading, not for a hall.
    let met = if presentation.is_seen() { Met::all() } else { Met::default() };
    let report = PresenterReport::of(state).filter(|_| presentation.is_seen());
    html! {
        <>
            <main class="construction" data-node-view={state.observer().map(|_| "true")} data-pointer={<&str>::from(presentation.pointer)}
                data-playing={(sequence.is_some() || is_stage_moving).then_some("true")} style={sequence.as_ref().map(|(ms, _)| format!("--sequence:{ms}ms"))}>
                if !state.is_in_introduction() {
                { stage_row(&stages, current, state.player().is_some_and(|player| player.lecture.construction().is_some())) }
                }
                <header class="beat-head">
                    <h1>{ &view.title }</h1>
                    { for state.view_title().map(Status::Neutral).as_ref().or(view.status.as_ref()).map(status) }
                </header>
                <section class="beat-picture" aria-label={localized_attr("region-time")}>
                    if state.observer().is_some() {
                        <Network state={state.clone()} />
                        <PossibleRuns state={state.clone()} />
                    } else if view.picture == Picture::Stage {
                        <Network state={state.clone()} />
                    } else if view.recap.is_empty() { <BeatDiagram state={state.clone()} /> } else {
                        <div class="beat-recap" tabindex="0">{ prose::node(recap(&view.recap).into(), None) }</div>
                    }
                    if !view.choices.is_empty() { { choices(dispatch, &view.choices) } }
                    if let Some(note) = view.repair_note { <p class="repair-note">{ note }</p> }
                </section>
                <p class="beat-caption">{ marked(view.caption, &met) }</p>
                <aside class="beat-protocol" tabindex="0" aria-label={localized_attr("beat-protocol")}>
                    { prose::node(protocol(&view.rules).into(), None) }
                </aside>
                { pointer_overlay(state) }
                <>{ for sequence.map(|(_, clock)| clock) }</>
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
                <a href={has_links.then(|| stage.route.to_string())} aria-current={(index == current).then_some("step")} title={stage.name}>
                    <span>{ stage.name }</span>
                </a>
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

#[component]
fn BeatDiagram(StateProps { state }: &StateProps) -> Html {
    let dispatch = use_dispatch();
    // A new slide starts at its latest steps, wherever the reader has scrolled before.
    let scrolled = use_state_eq(|| (String::new(), None));
    let address = state.address();
    let Some((session, view)) = state.session().zip(state.beat()) else { return nothing() };
    let sight = Sight {
        settled: state.new_beat_steps().map_or(usize::MAX, |steps| steps.start()),
        first: scrolled.1.filter(|_| scrolled.0 == address),
        why: state.why(),
        plan: Some(view.plan),
        ..Sight::of(Past::of(session.history.clone(), session.terms))
    };
    let on_why = move |why| dispatch.dispatch(LayoutChange::Explain(why));
    let on_scroll = move |step| scrolled.set((address.clone(), step));
    html! { <DiagramView {sight} reach={Reach::Nothing} {on_scroll} {on_why} /> }
}

fn choices(dispatch: &Dispatch, choices: &[ChoiceView]) -> Html {
    let choice = |(index, choice): (usize, &ChoiceView)| {
        let verdict = choice
            .is_right
            .map(|is_right| if is_right { ("check", "repair-right") } else { ("close", "repair-wrong") });
        html! {
            <button type="button" class="line" data-right={choice.is_right.map(flag)} onclick={send(dispatch, Simulation::Choose(index + 1))}>
                { verdict.map_or_else(|| leaf("kbd", "", index + 1), |(symbol, _)| icon(symbol)) }
                <span>{ choice.text }</span>
                { for verdict.map(|(_, key)| leaf("span", "visually-hidden", localized(key))) }
            </button>
        }
    };
    html! {
        <div class="repairs" role="group" aria-label={localized_attr("beat-repairs")}>{ for choices.iter().enumerate().map(choice) }</div>
    }
}
