//! The verdicts on the student's code.

use super::with_code;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{button, flag, leaf, localized, localized_attr};
use crate::ui::store::{Dispatch, send};
use app::{LabAction, Route, VerdictsView};
use check::lab::{Requirement, Status};
use protocol::script::LabStage;
use scene::lab::FailureView;
use text::say;
use yew::prelude::*;

pub fn verdicts(dispatch: &Dispatch, view: &VerdictsView, stage: LabStage) -> Html {
    html! {
        <div class="lab-verdicts" data-outdated={flag(view.is_outdated)}>
            if view.is_outdated {
                { leaf("p", "lab-outdated", localized("lab-outdated")) }
            } else if view.has_passed {
                <p class="lab-passed">
                    { icon("check") }<b>{ localized("lab-passed") }</b>
                    if let Some(next) = stage.next() {
                        <a class="button solid small" href={Route::Lab(Some(next)).to_string()}>{ localized("lab-next") }</a>
                    } else {
                        { leaf("span", "", localized("lab-finished")) }
                    }
                </p>
            } else if view.failures.is_empty() && view.percent.is_none() {
                { leaf("p", "", view.summary()) }
            }
            { for view.failures.first().map(|first| main_failure(dispatch, first)) }
            <ul>
                for (requirement, failure) in view.failures.iter().skip(1) {
                    <li data-status="failed">
                        { mark(&Status::Failed(())) }
                        { button("lab-link", &failure.headline, send(dispatch, LabAction::Show(*requirement))) }
                    </li>
                }
                for (status, text) in &view.others {
                    <li data-status={status.key()}>{ mark(status) }{ leaf("span", "", text) }</li>
                }
            </ul>
            if !view.coverage.is_empty() {
                <details open={view.has_passed}>
                    <summary>{ localized("lab-covered") }</summary>
                    { for view.coverage.iter().map(|sentence| leaf("p", "quiet", sentence)) }
                </details>
            }
        </div>
    }
}

/// Renders the progress of a running check, and the button that cancels it.
pub fn progress(dispatch: &Dispatch, percent: u32) -> Html {
    html! {
        <span class="lab-progress">
            <progress max="100" value={percent.to_string()} aria-label={localized_attr("lab-checking")} />
            { button("line small", localized("lab-cancel"), send(dispatch, LabAction::Cancel)) }
        </span>
    }
}

fn main_failure(dispatch: &Dispatch, (requirement, failure): &(Requirement, FailureView)) -> Html {
    let look = say("lab-look-at", &[("step", failure.step.to_string().into())]);
    html! {
        <div class="lab-failure">
            <h3>{ icon("drop") }{ &failure.headline }</h3>
            <p>
                if failure.step > 0 { { button("lab-link", look, send(dispatch, LabAction::Show(*requirement))) }{ if *requirement == Requirement::Runs { ". " } else { ": " } } }
                { with_code(&failure.sentence) }
            </p>
        </div>
    }
}

fn mark(status: &Status<()>) -> Html {
    let sign = match status {
        Status::Passed => icon("check"),
        Status::Failed(()) => icon("drop"),
        Status::Pending | Status::Skipped => html! { <i aria-hidden="true"></i> },
    };
    html! { <>{ sign }<span class="visually-hidden">{ say(&format!("lab-status-{}", status.key()), &[]) }{ " " }</span></> }
}
