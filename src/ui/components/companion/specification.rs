//! The Specification tab: the TLA+ text with the last action highlighted, the values of its conjuncts, and the enabled
//! actions.

use crate::ui::components::common::words::{button, flag, leaf, localized, localized_attr};
use crate::ui::store::{Dispatch, send};
use app::{CheckAction, ExportFormat, Request, Simulation, ToolsAction};
use check::spec::TlcFile;
use scene::{SpecLine, SpecSheet};
use std::rc::Rc;
use yew::prelude::*;

/// Renders the specification beside the run.
pub fn spec_page(dispatch: &Dispatch, sheet: &SpecSheet) -> Html {
    html! {
        <div class="spec-page">
            <div class="spec-side">
                <p role="status" data-allowed={flag(sheet.is_allowed)}>{ &sheet.taken }</p>
                { leaf("h3", "", localized("spec-enabled")) }
                <ul>
                    for (action, event) in &sheet.enabled {
                        <li><button type="button" class="line small" onclick={send(dispatch, Simulation::Do(event.clone()))}>{ action }</button></li>
                    }
                </ul>
                if !sheet.idle.is_empty() {
                    { leaf("h3", "", localized("spec-idle")) }
                    <ul class="spec-idle">
                        for (action, why) in &sheet.idle {
                            <li>{ leaf("code", "", action) }{ " " }{ leaf("span", "quiet", why) }</li>
                        }
                    </ul>
                }
                { button("line small", localized("spec-refute"), send(dispatch, Request::Check(CheckAction::Refute))) }
                { leaf("p", "quiet", localized("spec-tlc")) }
                <p class="actions">{ for TlcFile::ALL.into_iter().map(|file| tlc_button(dispatch, file)) }</p>
                <dl>
                    for (name, value) in &sheet.variables {
                        { leaf("dt", "", *name) }
                        { leaf("dd", "", value) }
                    }
                </dl>
            </div>
            <pre tabindex="0" role="group" aria-label={localized_attr("time-spec")}>{ for sheet.lines.iter().map(line) }</pre>
        </div>
    }
}

fn tlc_button(dispatch: &Dispatch, file: TlcFile) -> Html {
    let export = ToolsAction::Take(ExportFormat::Tlc(file), Rc::from(""));
    button("line small", file.name(), send(dispatch, Request::Tools(export)))
}

fn line(line: &SpecLine) -> Html {
    html! {
        <span class="spec-line" data-lit={flag(line.is_lit)} data-broken={flag(line.is_broken)} aria-current={line.is_lit.then_some("step")}>
            { line.text }
            if !line.note.is_empty() {
                { leaf("b", "", format!("  {}", line.note)) }
            }
            { "\n" }
        </span>
    }
}
