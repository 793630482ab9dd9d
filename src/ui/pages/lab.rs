//! The lab's page: the student's code beside the stage, with the verdicts, the reference or the sandbox's views below.

use super::run::{Beside, Controls};
use crate::ui::components::common::node_names::with_node_names;
use crate::ui::components::common::slow_check::SlowCheckNotice;
use crate::ui::components::common::words::{flag, localized, localized_attr, nothing};
use crate::ui::components::lab::pane::LabPane;
use crate::ui::components::lab::reference::reference;
use crate::ui::components::lab::verdicts::{progress, verdicts};
use crate::ui::components::lesson::quiz;
use crate::ui::components::sandbox::SandboxPanel;
use crate::ui::components::stage::network::Network;
use crate::ui::hooks::deferred::RunProps;
use crate::ui::hooks::motion::Motion;
use crate::ui::hooks::reveal::use_lab_reveal;
use crate::ui::platform::dom;
use crate::ui::store::{StateProps, send, use_dispatch};
use crate::ui::titles::heading;
use app::{LabAction, LabTab};
use protocol::script::LabStage;
use scene::Target;
use text::Met;
use yew::prelude::*;

/// The width of the caption below the stage, in em.
const CAPTION_WIDTH: f32 = 45.0;

#[component]
pub fn LabPage(RunProps { state, deferred }: &RunProps) -> Html {
    let dispatch = use_dispatch();
    use_effect_with(state.lab_stage(), |_| dom::all("html").iter().for_each(|page| page.set_scroll_top(0)));
    // The verdicts precede the stage, so that Tab reaches them soon after *Check my code*.
    html! {
        <>
            <main class="overview lab">
                <h1 class="visually-hidden">{ heading(state) }</h1>
                if state.checker.is_open || state.layout().is_setup_open {
                    <SandboxPanel state={deferred.clone()} />
                } else {
                    <LabPane shown={state.clone()} />
                }
                <Below state={deferred.clone()} />
                <Network state={state.clone()} />
                <p class="lab-step" tabindex="0">{ with_node_names(deferred.caption(CAPTION_WIDTH)) }</p>
            </main>
            if let Some(guess) = &state.guess {
                <section class="guess" aria-label={localized_attr("quiz-label")}>{ quiz::of_guess(&dispatch, guess, &Met::default(), Vec::new()) }</section>
            }
            <Controls />
        </>
    }
}

/// The tabs below the stage. The verdicts come from the actual state, because they arrive while a run plays.
#[component]
fn Below(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    let actual = use_context::<Motion>().map(|motion| motion.actual);
    let results = actual.as_ref().and_then(|actual| actual.lab.verdicts(&actual.page));
    use_lab_reveal(results.as_ref());
    let Some(view) = actual.and_then(|actual| actual.lab.view(actual.context())) else { return nothing() };
    let is_about_node = matches!(state.marks().selected, Some(Target::Node(_))) || state.observer().is_some();
    let tab = if is_about_node { LabTab::Run } else { view.tab };
    let choice = |offered: LabTab, label| {
        html! { <button type="button" class="small" aria-pressed={flag(offered == tab)} onclick={send(dispatch, LabAction::Tab(offered))}>{ localized(label) }</button> }
    };
    html! {
        <section class="lab-below" aria-label={localized_attr("lab-below")} data-reference={flag(tab == LabTab::Reference)}
            data-blank={flag(view.stage == LabStage::Whole && state.session().is_some_and(|session| session.history.is_empty()))}>
            <h2 class="visually-hidden">{ localized("lab-below") }</h2>
            <header class="tabs">
                { choice(LabTab::Reference, "lab-tab-reference") }
                { choice(LabTab::Run, "lab-tab-run") }
                if results.is_some() { { choice(LabTab::Verdicts, "lab-tab-verdicts") } }
                { for results.as_ref().and_then(|report| report.percent).map(|percent| progress(dispatch, percent)) }
            </header>
            { match (tab, &results) {
                (LabTab::Run, _) => html! { <Beside state={state.clone()} /> },
                (LabTab::Verdicts, Some(results)) => html! {
                    <div key="verdicts" class="lab-sheet" tabindex="0">
                        if results.percent.is_some() { <SlowCheckNotice key={state.lab.worker_generation()} /> }
                        { verdicts(dispatch, results, view.stage) }
                    </div>
                },
                _ => html! { <div key={view.stage.key()} class="lab-sheet" tabindex="0">{ reference(view.stage == LabStage::Whole) }</div> },
            } }
        </section>
    }
}
