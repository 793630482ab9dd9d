//! The lab's left pane: the stages, the task with its hints, the editor and its buttons.

use super::verdicts::progress;
use super::with_code;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::slow_check::SlowCheckNotice;
use crate::ui::components::common::source_editor::{SourceEditor, Syntax};
use crate::ui::components::common::split_pane::SplitPane;
use crate::ui::components::common::words::{button, flag, leaf, localized, localized_attr, nothing};
use crate::ui::hooks::motion::Motion;
use crate::ui::platform::document::site_catalogue;
use crate::ui::store::{Dispatch, Store, send, use_dispatch, use_language};
use app::{LabAction, LabView, Navigation, Route, VerdictsView, stage_title};
use protocol::script::LabStage;
use std::rc::Rc;
use text::say;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LabPaneProps {
    /// The state on the stage, which lags behind the actual one while a message travels.
    pub shown: Store,
}

/// The text comes from the actual state, because an older one would undo what the student has just typed. The marked
/// lines follow the stage.
#[component]
pub fn LabPane(LabPaneProps { shown }: &LabPaneProps) -> Html {
    let Some(actual) = use_context::<Motion>().map(|motion| motion.actual) else { return nothing() };
    let Some(view) = actual.lab.view(actual.context()) else { return nothing() };
    let is_shown = |shown: &LabView| shown.source == view.source;
    let lines = if shown.lab.view(shown.context()).as_ref().is_some_and(is_shown) {
        shown.lab.lines(&shown.page, shown.step_group())
    } else {
        Vec::new()
    };
    let lines: Vec<usize> = lines.into_iter().map(|line| line as usize).collect();
    // A presentation has no other place for the verdict.
    let verdicts = actual.presentation.is_seen().then(|| actual.lab.verdicts(&actual.page)).flatten();
    html! { <Pane {view} {lines} {verdicts} /> }
}

#[derive(PartialEq, Properties)]
struct PaneProps {
    view: LabView,
    lines: Vec<usize>,
    verdicts: Option<VerdictsView>,
}

#[component]
fn Pane(PaneProps { view, lines, verdicts }: &PaneProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let on_edit =
        use_callback(dispatch.clone(), |text: Rc<str>, dispatch| dispatch.dispatch(LabAction::Edit(text)));
    let on_run = use_callback(dispatch.clone(), |(), dispatch| dispatch.dispatch(LabAction::Check));
    let error = view.error.as_ref().filter(|_| !view.source.trim().is_empty());
    html! {
        <SplitPane label={localized_attr("lab-code")}>
            { stages(view) }
            <div class="lab-task" tabindex="0">
                if view.is_own {
                    { leaf("p", "", with_code(&say(&format!("lab-stage-{}.task", view.stage.key()), &[]))) }
                    <div aria-live="polite">{ for view.hints.iter().map(|hint| leaf("p", "lab-hint", with_code(hint))) }</div>
                    if view.solutions_shown.contains(&view.stage) { { leaf("p", "quiet", localized("lab-solution-shown")) } }
                } else {
                    { borrowed(dispatch, view.stage) }
                }
            </div>
            <div class="lab-editor">
                <SourceEditor key={view.stage.key()} text={Rc::clone(&view.source)} syntax={Syntax::Rhai} label={localized_attr("lab-code")}
                    current_lines={lines.clone()} error_line={error.and_then(|(line, _)| Some((*line)? as usize))} {on_edit} {on_run} />
            </div>
            <div class="lab-status" role="status" tabindex="0">
                if let Some((_, text)) = error {
                    { leaf("p", "lab-error", with_code(text)) }
                } else if let Some(verdicts) = verdicts.as_ref().filter(|report| !report.is_outdated) {
                    <p data-passed={flag(verdicts.has_passed)} data-failed={flag(!verdicts.failures.is_empty())}>{ with_code(&verdicts.summary()) }</p>
                    if verdicts.percent.is_some() { <SlowCheckNotice /> }
                } else if view.warnings.is_empty() && (view.is_own || view.stage != LabStage::Whole) {
                    { leaf("p", "quiet", with_code(&say(&format!("lab-stage-{}.supplied", view.stage.key()), &[]))) }
                }
                { for view.warnings.iter().map(|warning| leaf("p", "lab-warning", with_code(warning))) }
            </div>
            { actions(dispatch, view, verdicts.as_ref().and_then(|report| report.percent)) }
        </SplitPane>
    }
}

fn stages(view: &LabView) -> Html {
    let link = |stage: LabStage| {
        let title = stage_title(stage);
        let has_passed = view.passed.contains(&stage);
        let key = match (has_passed, view.solutions_shown.contains(&stage)) {
            (true, false) => Some("lab-stage-passed"),
            (true, true) => Some("lab-stage-passed-with-solution"),
            (false, true) => Some("lab-stage-with-solution"),
            (false, false) => None,
        };
        let label = key.map_or_else(|| title.clone(), |key| say(key, &[("title", title.as_str().into())]));
        let is_current = stage == view.stage && view.is_own;
        html! {
            <a href={Route::Lab(Some(stage)).to_string()} aria-label={label.clone()} title={label} aria-current={is_current.then_some("step")}
                data-passed={flag(has_passed)} data-helped={flag(view.solutions_shown.contains(&stage))}>
                { if is_current { title } else { stage.number().to_string() } }
                if has_passed { { icon("check") } }
            </a>
        }
    };
    html! { <nav class="lab-stages" aria-label={localized_attr("lab-stages")}>{ for LabStage::all().map(link) }</nav> }
}

/// Renders the note on code that came from a link or a file.
fn borrowed(dispatch: &Dispatch, stage: LabStage) -> Html {
    html! {
        <p class="actions">
            { leaf("span", "", localized("lab-borrowed")) }
            { button("line small", localized("lab-keep"), send(dispatch, LabAction::Keep)) }
            { button("line small", localized("lab-open-own"), send(dispatch, Navigation::Go(Route::Lab(Some(stage))))) }
        </p>
    }
}

fn actions(dispatch: &Dispatch, view: &LabView, percent: Option<u32>) -> Html {
    let minor = |label, action: LabAction| button("lab-minor", localized(label), send(dispatch, action));
    html! {
        <p class="actions">
            <button type="button" class="solid" title={localized_attr("lab-check-key")} onclick={send(dispatch, LabAction::Check)}>{ localized("lab-check") }</button>
            { button("line", localized("lab-by-hand"), send(dispatch, LabAction::StepByHand)) }
            { for percent.map(|percent| progress(dispatch, percent)) }
            if view.is_own {
                if view.has_hint {
                    { minor("lab-hint", LabAction::Hint) }
                } else if site_catalogue().shows_solutions() {
                    <SolutionButton key={view.stage.key()} is_point_at_stake={view.is_point_at_stake} />
                }
                if view.is_changed { { minor("lab-reset", LabAction::Reset) } }
                if view.has_earlier { { minor("lab-restore", LabAction::RestoreEarlier) } }
            }
            { minor("lab-download", LabAction::Download) }
        </p>
    }
}

#[derive(PartialEq, Properties)]
struct SolutionProps {
    is_point_at_stake: bool,
}

/// Asks first if the solution would cost the stage's point. Nothing moves when it asks, so a double tap cannot confirm.
#[component]
fn SolutionButton(&SolutionProps { is_point_at_stake }: &SolutionProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let is_asking = use_state_eq(|| false);
    let is_shown = is_point_at_stake && *is_asking;
    let toggle = Callback::from(move |_| is_asking.set(!is_shown));
    let solve = send(&dispatch, LabAction::Solve);
    let onclick = if is_point_at_stake { toggle } else { solve.clone() };
    html! {
        <>
            <button type="button" class="lab-minor" aria-expanded={is_point_at_stake.then(|| flag(is_shown))} aria-describedby={is_point_at_stake.then_some("lab-cost")} {onclick}>{ localized("lab-solve") }</button>
            if is_point_at_stake {
                <span class="lab-cost" data-asking={flag(is_shown)}>
                    <span id="lab-cost">{ localized("lab-solve-cost") }</span>
                    { button("line small", localized("lab-solve-anyway"), solve) }
                </span>
            }
        </>
    }
}
