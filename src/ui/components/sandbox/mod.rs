//! The sandbox panel: the scenario, the cluster and scheduler settings, and a link back to the lesson.

pub mod cluster;
pub mod schedule;

use super::common::icons::icon;
use super::common::prose;
use super::common::words::{
    button, folded_list, icon_button, lang_attr, leaf, localized, localized_attr, nothing,
};
use super::panels::check::check_panel;
use crate::ui::platform::document::site_catalogue;
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, StateProps, send, use_dispatch};
use app::{AppState, DuelAnswer, LayoutChange, Navigation, Page, Playback, PlayedLesson, Sandbox};
use cluster::ClusterForm;
use lesson::Item;
use protocol::Setup;
use schedule::ScheduleForm;
use std::rc::Rc;
use text::{Met, Terms, say};
use yew::prelude::*;

/// The side panel of the sandbox.
#[component]
pub fn SandboxPanel(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    let Page::Sandbox(sandbox) = &state.page else { return nothing() };
    // Details keeps the panel open, and the checker has its own button.
    let can_close = !state.layout().preferences.details && !state.checker.is_open;

    html! {
        <section class="panel sandbox" aria-label={localized_attr("region-lesson")}>
            if can_close { { close_button(dispatch) } }
            if let Some(origin) = &sandbox.origin {
                <div class="aside-note">
                    { leaf("p", "", say("sandbox-from", &[("title", origin.played.title(site_catalogue()).into())])) }
                    <button type="button" class="line" onclick={send(dispatch, Navigation::Return)}>
                        { localized("command-return") }<kbd aria-hidden="true">{ "R" }</kbd>
                    </button>
                </div>
            }
            if state.checker.is_open {
                { check_panel(dispatch, &state.checker, &sandbox.session, &state.progress) }
            } else if let Some(start) = &sandbox.start {
                { scenario_notes(dispatch, sandbox, start) }
            } else {
                { leaf("h2", "", localized("sandbox-title")) }
            }
            if !state.checker.is_open {
                { settings(dispatch, state, sandbox) }
            }
        </section>
    }
}

/// On a phone, the button that opened the panel is out of view, so closing scrolls back to it and to the stage.
fn close_button(dispatch: &Dispatch) -> Html {
    const OPENER: &str = ".trail-setup button";
    let close = send(dispatch, LayoutChange::ToggleSetup).reform(|event: MouseEvent| {
        dom::focus_first(OPENER);
        // In WebKit, the focus alone does not scroll the page when the panel then disappears.
        dom::reveal(OPENER);
        event
    });
    html! {
        <p class="setup-close">{ icon_button(localized_attr("command-close"), icon("close"), false, close) }</p>
    }
}

/// Renders the checker, the scheduler and the cluster settings.
fn settings(dispatch: &Dispatch, state: &AppState, sandbox: &Sandbox) -> Html {
    let setup = sandbox.session.history.world().setup();
    let uses_deck = sandbox.session.terms != Terms::Standard;
    html! {
        <>
            { leaf("p", "quiet", localized("sandbox-lead")) }
            if matches!(&**setup, Setup::Synod(config) if config.proposers.len() > 1) {
                <p class="actions">
                    { button("line", localized("keep-duelling"), send(dispatch, Playback::Duel(DuelAnswer::KeepDuelling))) }
                </p>
            }
            if Terms::of_deck(setup).is_some() || uses_deck {
                <label class="rule">
                    <input type="checkbox" role="switch" checked={uses_deck} onchange={send(dispatch, LayoutChange::ToggleTerms)} />
                    <span>{ localized("sandbox-deck-terms") }</span>
                </label>
            }
            <ClusterForm setup={Rc::clone(setup)} />
            <div class="replay-report" aria-live="polite">
                if let Some((summary, skipped)) = state.replay_report() {
                    <p>{ summary }{ " " }{ button("line small", localized("command-undo"), send(dispatch, Playback::Undo)) }</p>
                    if !skipped.is_empty() { { folded_list(&say("cluster-skipped", &[]), skipped.iter().map(String::as_str)) } }
                }
            </div>
            // The clock is the scheduler of a timed run.
            if state.shown_time().is_none() { <ScheduleForm player={sandbox.session.player.clone()} /> }
            { check_panel(dispatch, &state.checker, &sandbox.session, &state.progress) }
        </>
    }
}

/// Renders a scenario's notes: what has happened so far, what to look at and what to try.
fn scenario_notes(dispatch: &Dispatch, sandbox: &Sandbox, start: &PlayedLesson) -> Html {
    let end = start.moment(start.last_stop());
    let met = Met::default();
    let language = lang_attr(start.language);
    html! {
        <div class="lesson">
            { leaf("p", "eyebrow", localized("start-eyebrow")) }
            { leaf("h2", "", start.title(site_catalogue())) }
            if language.is_some() {
                { leaf("p", "quiet", localized("lesson-untranslated")) }
            }
            <div class="told" lang={language}>
                { prose::blocks(&start.lesson.intro, &met) }
                for part in &start.lesson.parts {
                    { leaf("h3", "", &part.title) }
                    for item in &part.items {
                        if let Item::Prose(block) = item {
                            { prose::block(block, &met) }
                        }
                    }
                }
            </div>
            if sandbox.session.history.cursor() != end {
                { leaf("p", "actions", button("line", localized("start-return"), send(dispatch, Playback::Travel(end)))) }
            }
        </div>
    }
}
