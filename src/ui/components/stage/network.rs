//! The network panel: the stage with its controls, or the same state as tables.

use super::chips::{choice_chip, status_chips};
use super::clock::{Clock, ClockProps};
use super::enlarged::enlarged_state;
use super::layouts::{Layouts, has_actions};
use super::menu::{StageMenu, act_on_stage};
use super::phases::phases;
use super::rounds::{RoundBar, RoundBarProps};
use super::table::{table_region, table_switch};
use super::token::Movement;
use super::{Buttons, Scene, contents, gestures, rect_style};
use crate::ui::components::common::words::{button, flag, localized, localized_attr, nothing};
use crate::ui::hooks::double_click::use_double_click_guard;
use crate::ui::hooks::focus::rescue;
use crate::ui::hooks::keys::target_of;
use crate::ui::hooks::motion::{Motion, Travel, phase_style};
use crate::ui::hooks::size::use_size;
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, OpenRun, StateProps, Store, send, use_dispatch};
use app::{AppState, DuelAnswer, Page, Playback, Simulation, ViewChange};
use scene::causes::Why;
use scene::picture::decimal;
use scene::{Flow, PhaseKind, Target, Verb};
use sim::Schedule;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

#[component]
pub fn Network(StateProps { state }: &StateProps) -> Html {
    let dispatch = use_dispatch();
    let Some(view) = state.view() else { return nothing() };
    if !state.progress.reads_tables {
        return html! { <StageView state={state.clone()} /> };
    }
    let table = scene::table(&view);
    let rules = scene::unsafe_rules(view.setup());
    let safety = scene::safety(&view);
    let mut status = vec![safety.chosen_words, state.knowledge_words(), safety.quorum_words];
    status.retain(|words| !words.is_empty());
    table_region(&dispatch, &table, &status.join(" · "), &rules, state.marks())
}

/// The stage's frame. Only this component is rendered again when the phase of the motion changes.
#[component]
fn StageView(StateProps { state: told }: &StateProps) -> Html {
    let dispatch = use_dispatch();
    let Motion { actual, shown: ref state, phase, travel, is_waypoint, flow } =
        use_context::<Motion>().expect("the page provides the motion");
    use_effect_with((phase, state.session().map(|session| session.history.cursor())), |_| rescue());
    use_double_click_guard();
    let changed_rules = state.view().map_or_default(|view| scene::unsafe_rules(view.setup()));
    let has_actions = has_actions(&actual);
    // Time may have passed on the stage since its last event.
    let flow = state
        .shown_time()
        .map(|now| flow.map_or(Flow::paused(now), |flow| Flow { from: flow.from.max(now), ..flow }));
    let movement = use_flow_movement(flow).or(phase.map(Movement::Step));
    let buttons = match () {
        () if !has_actions || is_waypoint => Buttons::None,
        () if actual.is_driven_by_hand() || actual.is_blind() => Buttons::Natural,
        () => Buttons::OnDemand,
    };
    // A node's menu stays open during playback, so that the node can be crashed at any time.
    let stays = |target: &Target| travel.is_none() || matches!(target, Target::Node(_));
    let menu = actual.marks().selected.filter(|target| stays(target) && !actual.layout().is_menu_closed);
    let style = format!("{};--flow:{}ms", phase_style(actual.at_speed(1000)), flow.map_or(0, |flow| flow.ms));
    html! {
        <section class="network" aria-label={localized_attr("region-network")} data-phase={phase.map(PhaseKind::key)}
            data-clock={clock(&actual)} data-flow={flow.filter(|flow| flow.ms > 0).map(|_| "true")} {style}>
            <h2 class="tag">{ localized("region-network") }</h2>
            { table_switch(&dispatch, false) }
            if !state.presentation.is_seen() { { chips(&dispatch, told) } }
            <Canvas state={state.clone()} {travel} {flow} {movement} {buttons} {menu} />
            if told.is_duelling() { { duel_answers(&dispatch) } }
            <div class="stage-bar">
                if let Some(bar) = (has_actions && actual.observer().is_none()).then(|| RoundBarProps::of(&actual, state)).flatten() {
                    <RoundBar ..bar />
                }
                if let Some(clock) = ClockProps::of(&actual, flow).filter(|_| actual.observer().is_none()) { <Clock ..clock /> }
            </div>
            // A slide has them in its heading.
            if !state.presentation.is_seen() { { phases(state) } }
            if !changed_rules.is_empty() {
                <p class="changed-rules">{ changed_rules }</p>
            }
        </section>
    }
}

fn duel_answers(dispatch: &Dispatch) -> Html {
    let answer = |(answer, label)| button("line", localized(label), send(dispatch, Playback::Duel(answer)));
    html! { <div class="duel-answers" role="group" aria-label={localized_attr("duel-answers")}>{ for DuelAnswer::ALL.map(answer) }</div> }
}

/// Renders the status. It describes the page's state, which follows the stage's.
fn chips(dispatch: &Dispatch, state: &AppState) -> Option<Html> {
    let view = state.view()?;
    let safety = &scene::safety(&view);
    let choice = choice_chip(dispatch, safety, &state.knowledge_words(), Why::about_choice(view.world));
    Some(html! { <p class="chips">{ choice }{ status_chips(dispatch, safety) }</p> })
}

/// Alternates with every frame of a timed run, which restarts the tokens' animations.
#[hook]
fn use_flow_movement(flow: Option<Flow>) -> Option<Movement> {
    let last = use_mut_ref(|| (flow, false));
    let (last_flow, is_odd) = &mut *last.borrow_mut();
    *is_odd ^= std::mem::replace(last_flow, flow) != flow;
    flow.filter(|flow| flow.ms > 0).map(|flow| Movement::Flow { ms: flow.ms, is_odd: *is_odd })
}

/// Timers count down only in a timed run, or while a scheduler follows them. A lesson's script and the random scheduler do not.
fn clock(state: &AppState) -> Option<&'static str> {
    if state.shown_time().is_some() {
        return Some("timed");
    }
    let is_scripted = matches!(&state.page, Page::Lesson(page) if page.is_on_path());
    let session =
        state.session().filter(|session| !is_scripted && !matches!(session.player, Schedule::Random(_)))?;
    Some(if session.is_playing { "running" } else { "paused" })
}

#[derive(PartialEq, Properties)]
struct CanvasProps {
    state: Store,
    travel: Option<Travel>,
    flow: Option<Flow>,
    movement: Option<Movement>,
    buttons: Buttons,
    menu: Option<Target>,
}

#[component]
fn Canvas(&CanvasProps { ref state, ref travel, flow, movement, buttons, menu }: &CanvasProps) -> Html {
    let dispatch = use_dispatch();
    let canvas = use_size(|size| ViewChange::Resize(size).into());
    let layouts = use_mut_ref(Layouts::default);
    let drag = use_mut_ref(Vec::new);
    let Some(view) = &state.view() else { return nothing() };
    let Some(mut stage) = layouts.borrow_mut().of(state, state.stage_size, flow) else { return nothing() };
    if let Some(travel) = travel
        && let Some(next) = layouts.borrow_mut().of(&travel.next, state.stage_size, None)
    {
        stage = Rc::new(stage.travelling(&next, &travel.messages));
    }
    let stage = &stage;
    let safety = &scene::safety(view);
    let marks = state.marks();
    let is_presented = state.presentation.is_seen();
    let sender = dispatch.clone();
    let on_release = Callback::from(move |simulation: Simulation| sender.dispatch(simulation));
    let inspected = state.inspected_node().filter(|_| is_presented);
    let enlarged = stage.nodes.iter().find(|node| Some(node.card.node) == inspected);
    html! {
        <div class="canvas" style={format!("--u:{}", decimal(stage.unit, 3))} ref={canvas} data-narrow={flag(stage.is_narrow)}
            data-flat={flag(stage.is_flat)} onclick={select(&dispatch, menu)}
            onpointerdown={state.observer().is_none().then(|| gestures::on_press(on_release, stage, view.setup().nodes().collect(), &drag))}>
            { contents(&Scene { stage, safety, marks, buttons, movement }) }
            <svg class="wires stroke" aria-hidden="true"><polyline class="divider" /></svg>
            if let Some(note) = &stage.overflow {
                <p class="hidden-messages" style={rect_style(note.rect)}>{ &note.text }</p>
            }
            if let Some((target, run)) = menu.zip(OpenRun::of(state)) {
                <StageMenu {run} stage={Rc::clone(stage)} {target} can_ask_why={state.can_ask_why()} offers_state={is_presented || !state.layout().preferences.details || state.observer().is_some()} />
            }
            { enlarged.map(|node| enlarged_state(&dispatch, view, node, stage.size)) }
        </div>
    }
}

/// Returns the click handler that selects a target or clears the selection. Clicking a selected message delivers it, so
/// two clicks or two presses of Enter advance the run. The stage has a single listener, because one per element would
/// cost more than rendering them.
fn select(dispatch: &Dispatch, selected: Option<Target>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let target = element.and_then(|element| target_of(&element));
        match target {
            _ if dom::is_within(&event, ".divider-grip") => {
                dispatch.dispatch(Simulation::Do(sim::Event::Heal));
            }
            Some(message @ Target::Message(_)) if target == selected => {
                dispatch.dispatch(act_on_stage(Verb::Deliver, message));
            }
            _ => dispatch.dispatch(ViewChange::Select(target)),
        }
    })
}
