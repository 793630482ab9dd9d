//! The page of a lesson or the sandbox. It shows the stage, one companion view and the narration, or the full workbench.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{flag, icon_button, leaf, localized_attr, nothing};
use crate::ui::components::companion::Companion;
use crate::ui::components::companion::exhibits::{ProofList, algorithm};
use crate::ui::components::lesson::author::LessonEditor;
use crate::ui::components::lesson::narration::Narration;
use crate::ui::components::lesson::quiz;
use crate::ui::components::lesson::task::Standing;
use crate::ui::components::lesson::{LessonPanel, figure, new_figure};
use crate::ui::components::node_view::{self, PossibleRuns};
use crate::ui::components::panels::in_flight::in_flight_region;
use crate::ui::components::panels::inspector::Inspector;
use crate::ui::components::panels::safety::{SafetyBadge, SafetyPanel};
use crate::ui::components::sandbox::SandboxPanel;
use crate::ui::components::stage::network::Network;
use crate::ui::components::transport::{Transport, TransportProps};
use crate::ui::hooks::deferred::RunProps;
use crate::ui::hooks::motion::Motion;
use crate::ui::store::{OpenRun, StateProps, send, use_dispatch};
use crate::ui::titles::heading;
use app::{AppState, DiagramPlace, Exhibit, Page, ViewChange};
use lesson::share::OWN;
use text::Met;
use yew::prelude::*;

#[component]
pub fn RunPage(RunProps { state, deferred }: &RunProps) -> Html {
    let dispatch = use_dispatch();
    let has_details = state.layout().preferences.details && !state.is_writing() && state.shows_cluster();
    let observer_title = state.view_title();
    let has_details = has_details && observer_title.is_none();
    html! {
        <>
            <main class={if has_details { "workbench" } else { "overview" }} data-node-view={observer_title.as_ref().map(|_| "true")}
                data-secret={state.keeps_secret().then_some("true")} data-lesson={flag(state.page.lesson().is_some())}
                data-diagram={<&str>::from(state.diagram_place())} data-editing={state.is_writing().then_some("true")}>
                <h1 class="visually-hidden">{ heading(state) }</h1>
                if !has_details && !state.is_writing() && !state.is_blind() { { lesson_bar(state) } }
                if state.is_writing() { <Editor /> } else if state.shows_cluster() { <Panel state={deferred.clone()} /> }
                if !state.shows_cluster() {
                    <div class="without-stage" tabindex="0">
                        <Narration state={deferred.clone()} />
                        { for deferred.page.lesson().and_then(new_figure) }
                        if state.exhibit() == Some(Exhibit::Algorithm) { { algorithm(state) } }
                    </div>
                } else if has_details {
                    <div class="middle" data-time={flag(state.time.is_open)}>
                        <Network state={state.clone()} />
                        <Companion state={deferred.clone()} />
                    </div>
                    <Lists state={deferred.clone()} />
                } else {
                    if state.diagram_place() != DiagramPlace::Alone { <Network state={state.clone()} /> }
                    <Narration state={deferred.clone()} />
                    if !state.is_in_introduction() || state.inspected_node().is_some() { <Beside state={deferred.clone()} /> }
                }
            </main>
            if let Some(guess) = &state.guess {
                <section class="guess" aria-label={localized_attr("quiz-label")}>{ quiz::of_guess(&dispatch, guess, &Met::default(), Vec::new()) }</section>
            }
            <Controls />
        </>
    }
}

/// Renders a lesson's title and progress for a phone, whose banner scrolls away and whose scrubber is folded.
fn lesson_bar(state: &AppState) -> Option<Html> {
    let page = state.page.shown_lesson()?;
    let last = page.played.last_stop();
    let title = page.played.title(state.catalogue);
    Some(html! {
        <p class="lesson-bar" aria-hidden="true" style={format!("--done:{};--all:{}", page.stop, last.max(1))}>
            { leaf("b", "", title) }if last > 0 { { format!("{} / {last}", page.stop) } }
        </p>
    })
}

/// The transport. It shows the actual state, so that it confirms a press while the stage is still moving.
#[component]
pub fn Controls() -> Html {
    let actual = use_context::<Motion>().map(|motion| motion.actual);
    html! { if let Some(state) = actual { <ActualTransport {state} /> } }
}

#[component]
fn ActualTransport(StateProps { state }: &StateProps) -> Html {
    html! { if let Some(props) = TransportProps::of(state) { <Transport ..props /> } }
}

/// The lesson editor. It shows the actual state, because an older text would undo what the author has just typed.
#[component]
fn Editor() -> Html {
    let actual = use_context::<Motion>().map(|motion| motion.actual);
    match actual.and_then(|state| Some((state.editor()?, state.author.clone()))) {
        Some((view, author)) => html! { <LessonEditor {author} {view} /> },
        None => nothing(),
    }
}

/// The panel on the left. Outside the workbench it opens only for the settings, the checker and a scenario's notes.
#[component]
fn Panel(StateProps { state }: &StateProps) -> Html {
    let layout = state.layout();
    let has_details = layout.preferences.details;
    match &state.page {
        _ if state.observer().is_some() => nothing(),
        Page::Lesson(page) if has_details => {
            html! { <LessonPanel page={page.clone()} heading={state.shown_heading().unwrap_or_default().to_owned()} order={state.option_order()} author={(page.played.lesson.slug == OWN).then(|| state.author.clone())}
            task={state.task()} standing={Standing::of(state)} /> }
        }
        Page::Sandbox(_) if has_details || state.checker.is_open || layout.is_setup_open => {
            html! { <SandboxPanel state={state.clone()} /> }
        }
        _ => nothing(),
    }
}

/// The safety badge, above the inspector, the lesson's figure or the companion view.
#[component]
pub fn Beside(StateProps { state }: &StateProps) -> Html {
    let dispatch = use_dispatch();
    let Some(run) = OpenRun::of(state) else { return nothing() };
    if let Some(title) = state.view_title() {
        return html! {
            <div class="beside">
                <header class="view-head">{ leaf("h2", "", title) }{ node_view::status(&dispatch, state) }</header>
                <PossibleRuns state={state.clone()} />
            </div>
        };
    }
    let setup = run.view().setup();
    let style =
        format!("--nodes:{};--voters:{}", setup.size(), setup.with_role(setup.replicated_role()).count());
    html! {
        <div class="beside" {style}>
            <SafetyBadge run={run.clone()} is_open={state.layout().is_safety_open} />
            if state.inspected_node().is_some() {
                <div class="inspector" tabindex="-1">
                    { icon_button(localized_attr("inspector-close"), icon("close"), false, send(&dispatch, ViewChange::Select(None))) }
                    <Inspector run={run.clone()} />
                </div>
            } else if let Some(figure) = figure(state).filter(|_| state.diagram_place() != DiagramPlace::Alone || state.leads_with_diagram()) {
                { figure }
            } else if state.exhibit() == Some(Exhibit::Algorithm) {
                { algorithm(state) }
            } else if state.exhibit() == Some(Exhibit::Proof) {
                <ProofList run={run.clone()} slot={state.open_slot()} />
            } else {
                <Companion state={state.clone()} />
            }
        </div>
    }
}

/// The workbench's side column: messages in flight, the inspector and the safety panel.
#[component]
fn Lists(StateProps { state }: &StateProps) -> Html {
    let dispatch = use_dispatch();
    let Some(run) = OpenRun::of(state) else { return nothing() };
    let view = run.view();
    // While a question is shown, the digit keys answer it.
    let has_question =
        state.guess.as_ref().is_some_and(|guess| !guess.is_told) || state.current_question().is_some();
    let marks = state.marks();
    html! {
        <aside class="side">
            { in_flight_region(&dispatch, &view, marks, !has_question) }
            <Inspector run={run.clone()} />
            <SafetyPanel run={run.clone()} />
        </aside>
    }
}
