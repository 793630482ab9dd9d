//! The view beside the stage, with its tabs: the grid, the space–time diagram, the log, and others.

pub mod exhibits;
pub mod grid;
pub mod neighbour;
pub mod paired;
pub mod rules;
pub mod runs;
pub mod specification;

use super::common::icons::icon;
use super::common::words::{flag, localized, localized_attr, nothing};
use super::diagram::bar::DiagramBar;
use super::diagram::{DiagramView, Reach, Sight};
use crate::ui::platform::dom;
use crate::ui::store::{
    Dispatch, OpenRun, StateProps, send, slot_attribute, target_attribute, use_dispatch, use_language,
};
use app::{
    AppState, DiagramPlace, LaneChange, LayoutChange, Playback, Request, Session, TimeChange, TimeTab,
    TimeView,
};
use grid::GridView;
use neighbour::NeighbourRung;
use paired::pair;
use protocol::{NodeId, Role, Setup};
use rules::rules_page;
use runs::runs_panel;
use scene::diagram::Form;
use scene::what_if::Past;
use scene::{JournalRow, Marks};
use sim::History;
use specification::spec_page;
use std::rc::Rc;
use text::Label as _;
use text::{Arg, say};
use yew::prelude::*;

/// The space–time panel of the open run.
#[component]
pub fn Companion(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    let Some(session) = state.session() else { return nothing() };
    let time = state.time_in_sight();
    let toggle = if time.is_open { "time-hide" } else { "time-show" };
    html! {
        <section class="spacetime" aria-label={localized_attr("region-time")} data-open={flag(time.is_open)}>
            <header class="time-head">
                <h2 class="tag">{ localized("region-time") }</h2>
                if time.is_open {
                    { tabs(dispatch, state, session) }
                    if time.tab == TimeTab::Diagram && !state.shows_grid() {
                        { tools(dispatch, session, &time, state) }
                    }
                }
                <button type="button" class="icon" aria-expanded={flag(time.is_open)} aria-label={say(toggle, &[])}
                    title={format!("{} (G)", say(toggle, &[]))} onclick={send(dispatch, Request::Time(TimeChange::Toggle))}>
                    { icon(if time.is_open { "down" } else { "up" }) }
                </button>
            </header>
            if let Some(run) = OpenRun::of(state).filter(|_| time.is_open && state.shows_grid()) {
                <GridView {run} slot={state.open_slot()} />
            } else if time.is_open {
                { page(dispatch, session, &time, state) }
                if state.diagram_place() == DiagramPlace::Alone { <DiagramBar /> }
            }
        </section>
    }
}

fn page(dispatch: &Dispatch, session: &Session, time: &TimeView, state: &AppState) -> Html {
    let history = &session.history;
    let marks = state.marks();
    let until = state.open_until();
    match time.tab {
        TimeTab::Diagram => diagram(dispatch, session, time, state),
        TimeTab::Log => {
            let stretch = TimeView::log_stretch(history.position()).until(until);
            let rows = scene::journal(history, session.terms, stretch);
            log_list(dispatch, &rows, history, marks)
        }
        TimeTab::Runs => html! {
            <div class="runs-page" tabindex="0" role="group" aria-label={localized_attr("time-runs")}>
                { runs_panel(dispatch, session) }
                { for session.compared().map(|(a, b)| pair(session, a, b)) }
            </div>
        },
        TimeTab::Rules => scene::rule_sheet(&session.view()).as_ref().map_or_default(rules_page),
        TimeTab::Spec => {
            scene::spec_sheet(history, session.terms).map_or_default(|sheet| spec_page(dispatch, &sheet))
        }
        TimeTab::Ladder => html! { <NeighbourRung session={Rc::new(session.clone())} time={*time} /> },
    }
}

fn diagram(dispatch: &Dispatch, session: &Session, time: &TimeView, state: &AppState) -> Html {
    let form = match state.diagram_place() {
        DiagramPlace::Below => Form::Strip,
        DiagramPlace::Alone if state.is_driven_by_hand() => Form::WithButtons,
        DiagramPlace::Alone | DiagramPlace::Beside => Form::Full,
    };
    let new_steps = state.step_group().filter(|_| !session.history.has_come_back());
    let sight = Sight {
        past: Past::of(session.history.clone(), session.terms),
        lanes: session.lanes.clone(),
        is_secret: state.keeps_secret(),
        form,
        zoom: time.zoom_factor(),
        first: (!time.follows).then_some(time.first),
        settled: new_steps.map_or(usize::MAX, |steps| steps.start()),
        is_playing: session.is_playing,
        why: state.why(),
        plan: state.attempt().and_then(|attempt| attempt.plan),
        leftovers: state.leftover_messages(),
    };
    // A drag would give away the answer to an open question.
    let reach = if state.context().can_ask_what_if() && !sight.is_secret {
        Reach::PresentAndPast
    } else {
        Reach::Present
    };
    let on_why = {
        let dispatch = dispatch.clone();
        move |why| dispatch.dispatch(LayoutChange::Explain(why))
    };
    let is_why_fixed = state.layout().asked.is_none();
    let dispatch = dispatch.clone();
    let follows = time.follows;
    let on_scroll = move |first| match first {
        Some(step) => dispatch.dispatch(Request::Time(TimeChange::Look(step))),
        None if !follows => dispatch.dispatch(Request::Time(TimeChange::Follow)),
        None => {}
    };
    html! { <DiagramView {sight} {reach} marks={state.marks()} {on_scroll} {on_why} {is_why_fixed} has_keyboard={state.diagram_place() == DiagramPlace::Alone} /> }
}

/// Scrolls the current step's entry into view.
pub fn reveal_step(tab: TimeTab) {
    match tab {
        TimeTab::Log | TimeTab::Rules => dom::reveal(":is(.log, .rules-page) [aria-current]"),
        TimeTab::Spec => {
            // Reveal the last highlighted line first, so that the first one ends up visible.
            dom::reveal(".spec-line[data-lit=true]:not(:has(+ [data-lit=true]))");
            dom::reveal(".spec-line[data-lit=true]");
        }
        _ => {}
    }
}

fn tabs(dispatch: &Dispatch, state: &AppState, session: &Session) -> Html {
    let setup = session.history.world().setup();
    let has = |tab: TimeTab| match tab {
        TimeTab::Ladder => setup.rung().is_some(),
        TimeTab::Spec => matches!(**setup, Setup::Synod(_)),
        TimeTab::Rules => setup.script().is_none(),
        _ => true,
    };
    let tab = |tab: TimeTab| {
        html! {
            <button type="button" class="small" aria-pressed={flag(tab == state.time.tab && !state.shows_grid())}
                onclick={send(dispatch, Request::Time(TimeChange::Show(tab)))}>{ tab.label() }</button>
        }
    };
    let others = TimeTab::ALL.into_iter().filter(|&other| other != TimeTab::Diagram && has(other)).map(tab);
    html! {
        <div class="tabs" role="group" aria-label={localized_attr("time-tabs")}>
            if let Some(kind) = state.grid_kind() {
                <button type="button" class="small" aria-pressed={flag(state.shows_grid())}
                    onclick={send(dispatch, LayoutChange::ShowGrid)}>{ kind.title() }</button>
            }
            { tab(TimeTab::Diagram) }
            if state.layout().preferences.details || state.time.tab != TimeTab::Diagram {
                { for others }
            } else {
                <details class="popover">
                    <summary class="small">{ localized("time-more") }</summary>
                    <div>{ for others }</div>
                </details>
            }
        </div>
    }
}

fn tools(dispatch: &Dispatch, session: &Session, time: &TimeView, state: &AppState) -> Html {
    let place = state.diagram_place();
    let has_details = state.layout().preferences.details;
    let zoom = |is_in: bool| {
        let label = say(if is_in { "time-zoom-in" } else { "time-zoom-out" }, &[]);
        html! {
            <button type="button" class="icon" aria-label={label.clone()} title={label} disabled={!time.can_zoom(is_in)}
                onclick={send(dispatch, Request::Time(TimeChange::Zoom { is_in }))}>{ if is_in { "+" } else { "−" } }</button>
        }
    };
    html! {
        <div class="time-tools">
            if has_details || state.shown_time().is_some() { { zoom(false) }{ zoom(true) } }
            if has_details || !time.follows {
                <button type="button" class="small" aria-pressed={flag(time.follows)} title={localized_attr("time-follow-hint")}
                    onclick={send(dispatch, Request::Time(TimeChange::Follow))}>{ localized("time-follow") }</button>
            }
            if place != DiagramPlace::Below { { lane_menu(session) } }
            if !has_details && state.lab_stage().is_none() {
                <button type="button" class="small" aria-keyshortcuts={state.leads_with_diagram().then_some("V")} onclick={send(dispatch, LayoutChange::ToggleDiagram)}>
                    { localized(if place == DiagramPlace::Alone { "diagram-shrink" } else { "diagram-enlarge" }) }
                    if state.leads_with_diagram() { <kbd aria-hidden="true">{ "V" }</kbd> }
                </button>
            }
        </div>
    }
}

/// Renders the menu that hides, shows and reorders lanes.
fn lane_menu(session: &Session) -> Html {
    let view = session.view();
    let named = |(node, is_shown)| (node, is_shown, view.notation().node(node));
    let lanes: Vec<_> = session.lanes.on_diagram(view.setup()).into_iter().map(named).collect();
    let roles = view.setup().cluster().roles();
    let roles = if roles.len() > 1 { roles } else { Vec::new() };
    let is_shown = |role: &Role| lanes.iter().any(|lane| lane.1 && view.setup().role(lane.0) == *role);
    let groups: Vec<(Role, bool)> = roles.into_iter().map(|role| (role, is_shown(&role))).collect();
    html! { <LaneMenu {lanes} {groups} /> }
}

#[derive(PartialEq, Properties)]
pub struct LaneMenuProps {
    pub lanes: Vec<(NodeId, bool, String)>,
    pub groups: Vec<(Role, bool)>,
}

#[component]
fn LaneMenu(LaneMenuProps { lanes, groups }: &LaneMenuProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();

    let action = |node: NodeId, change: LaneChange| Request::Time(TimeChange::Lane(node, change));
    let describe = |key: &str, name: &str| say(key, &[("node", Arg::from(name))]);
    // The last visible lane cannot be hidden.
    let is_only = lanes.iter().filter(|lane| lane.1).count() == 1;
    let row = |(node, is_shown, name): &(NodeId, bool, String)| {
        let node = *node;
        html! {
            <li key={node.0}>
                <label><input type="checkbox" checked={*is_shown} disabled={*is_shown && is_only} onchange={send(dispatch, action(node, LaneChange::Toggle))} />{ name }</label>
                <button type="button" class="icon" aria-label={describe("lane-up", name)} onclick={send(dispatch, action(node, LaneChange::Up))}>{ icon("up") }</button>
                <button type="button" class="icon" aria-label={describe("lane-down", name)} onclick={send(dispatch, action(node, LaneChange::Down))}>{ icon("down") }</button>
            </li>
        }
    };
    // The last visible group cannot be hidden.
    let is_last = groups.iter().filter(|group| group.1).count() == 1;
    let group = |&(role, is_shown): &(Role, bool)| {
        html! {
            <label><input type="checkbox" checked={is_shown} disabled={is_shown && is_last} onchange={send(dispatch, Request::Time(TimeChange::Group(role)))} />{ text::plural_role(role) }</label>
        }
    };
    html! {
        <details class="popover">
            <summary class="small">{ localized("time-lanes") }</summary>
            <div>
                <div class="lane-groups">{ for groups.iter().map(group) }</div>
                <ul class="lane-list">{ for lanes.iter().map(row) }</ul>
            </div>
        </details>
    }
}

/// Renders the log. Clicking a step goes to its moment.
fn log_list(dispatch: &Dispatch, rows: &[JournalRow], history: &History, marks: Marks) -> Html {
    let now = history.position();
    html! {
        <ol class="log" tabindex="0" aria-label={localized_attr("time-log")}>
            if rows.is_empty() {
                <li class="quiet">{ localized("step-start") }</li>
            }
            for row in rows {
                <li key={row.moment.0} data-target={row.target.map(target_attribute)} data-future={flag(row.at > now)}
                    data-lit={flag(row.is_lit(marks))}>
                    <button type="button" aria-current={(row.at == now).then_some("step")} onclick={send(dispatch, Playback::TravelTo(row.at))}>
                        <span class="log-at">{ row.at }</span>
                        <span class="swatch" data-kind={row.mark.key()} data-owner={scene::arrival_owner(history, row.moment).map(slot_attribute)} aria-hidden="true"></span>
                        <span>{ &row.words }</span>
                    </button>
                </li>
            }
        </ol>
    }
}
