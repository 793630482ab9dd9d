//! What stands beside the stage in a node's view: its title and status, and the runs that it cannot tell apart.

use super::common::words::{button, flag, leaf, localized, localized_attr};
use super::panels::inspector::Inspector;
use crate::ui::platform::dom::reveal_in_middle;
use crate::ui::store::{Dispatch, OpenRun, StateProps, send, slot_attribute, use_dispatch};
use app::{Actual, AppState, NodeViewAction, PossibleView};
use protocol::NodeId;
use scene::{BallotCell, Possibilities, RunPicture, View};
use std::cmp::Ordering;
use text::say;
use yew::prelude::*;

/// Renders what the node knows, and the way out of its view.
pub fn status(dispatch: &Dispatch, state: &AppState) -> Html {
    let knowledge = state.knowledge_words();
    html! {
        <>
            if !knowledge.is_empty() { <span class="chip" data-state="open">{ knowledge }</span> }
            { button("line small", localized("view-leave"), send(dispatch, NodeViewAction::SeeAs(None))) }
        </>
    }
}

#[component]
pub fn PossibleRuns(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    let inspected =
        OpenRun::of(state).filter(|_| state.inspected_node().is_some() && !state.presentation.is_seen());
    let content = match (inspected, state.possible_view()) {
        (Some(run), _) => html! { <div class="inspector" tabindex="-1"><Inspector {run} /></div> },
        (None, Some(PossibleView::Runs { runs, actual })) => found(dispatch, &runs, actual),
        (None, Some(PossibleView::Note(note))) => leaf("p", "quiet", note),
        (None, None) => own_events(state),
    };
    html! { <section class="possible-runs" tabindex="0" aria-label={localized_attr("possible-region")}>{ content }</section> }
}

/// Lists the node's latest events, where there are no runs to show.
fn own_events(state: &AppState) -> Html {
    let events = state.own_events();
    html! {
        <>
            if !events.is_empty() { { leaf("h2", "", localized("view-events")) } }
            <ul class="own-events">{ for events.into_iter().map(|words| leaf("li", "", words)) }</ul>
        </>
    }
}

fn found(dispatch: &Dispatch, runs: &Possibilities, actual: Actual) -> Html {
    let count = runs.pictures.len();
    let picture = |(index, picture): (usize, &RunPicture)| {
        let lead = match index {
            _ if count == 1 => "possible-lead-only",
            0 => "possible-lead-first",
            _ if index + 1 == count => "possible-lead-last",
            _ => "possible-lead-next",
        };
        run(dispatch, lead, picture, actual == Actual::Is(picture.case))
    };
    html! {
        <>
            { leaf("h2", "", &runs.title) }
            <div class="possible-list" style={format!("--rows:{}", runs.pictures.first().map_or(0, |first| first.rows.len()))}>
                { for runs.pictures.iter().enumerate().map(picture) }
            </div>
            <p class="possible-conclusion">
                { &runs.conclusion }
                if actual == Actual::NoneOfThese { { " " }{ localized("possible-actual-none") } }
            </p>
            <p class="actions">
                { for runs.breaking.as_ref().map(|label| button("line", label, open(dispatch, NodeViewAction::BreakRule))) }
                if count > 1 {
                    <button type="button" class="line" aria-pressed={flag(actual != Actual::NotAsked)} onclick={send(dispatch, NodeViewAction::Reveal)}>{ localized("possible-reveal") }</button>
                }
            </p>
            { leaf("p", "possible-key", &runs.key) }
        </>
    }
}

/// Opens a run. On a phone, its stage is above the button that was pressed.
fn open(dispatch: &Dispatch, action: NodeViewAction) -> Callback<MouseEvent> {
    send(dispatch, action).reform(|event| {
        reveal_in_middle(".network");
        event
    })
}

fn run(dispatch: &Dispatch, lead: &str, picture: &RunPicture, is_actual: bool) -> Html {
    html! {
        <button type="button" class="possible-run" data-actual={flag(is_actual)} title={localized_attr("possible-open-hint")}
            onclick={open(dispatch, NodeViewAction::Open(picture.case))}>
            <b class="possible-lead">{ localized(if is_actual { "possible-actual" } else { lead }) }</b>
            if picture.ballots.iter().any(|(heading, _)| !heading.is_empty()) {
                <span class="possible-row possible-ballots" aria-hidden="true">
                    <span>{ say("card-number", &[]) }</span>
                    for (ballot, owner) in &picture.ballots { <b data-owner={slot_attribute(*owner)}>{ ballot }</b> }
                </span>
            }
            for row in &picture.rows {
                <span class="possible-row">
                    <b>{ &row.name }</b>
                    { leaf("span", if row.cells.is_empty() { "possible-state" } else { "visually-hidden" }, format!(" {} ", row.state)) }
                    { for row.cells.iter().zip(&picture.ballots).map(|(content, ballot)| cell(content, ballot)) }
                </span>
            }
            <b class="possible-verdict">{ &picture.verdict }</b>
            for (words, is_safe) in &picture.values { <span data-safe={flag(*is_safe)}>{ " " }{ words }</span> }
        </button>
    }
}

fn cell(cell: &BallotCell, (ballot, owner): &(String, usize)) -> Html {
    let state = match cell.promise {
        Ordering::Less => "open",
        Ordering::Equal => "promised",
        Ordering::Greater => "closed",
    };
    html! {
        <span class="possible-cell" aria-hidden="true" data-state={state} data-owner={slot_attribute(*owner)} data-chooses={flag(cell.chooses)}>
            if let Some(vote) = &cell.vote {
                <i data-value={slot_attribute(vote.slot)}>{ &vote.text }</i>
            } else if cell.promise.is_eq() {
                { ballot }
            }
        </span>
    }
}

/// Renders the button that enters a node's view, or leaves it.
pub fn see_as_button(dispatch: &Dispatch, view: &View<'_>, node: NodeId, class: &'static str) -> Html {
    let is_own = view.world.observer().is_some_and(|observer| observer.node == node);
    let label =
        say(if is_own { "view-leave" } else { "view-enter" }, &[("node", view.notation().node(node).into())]);
    let label = html! { <>{ label }<kbd aria-hidden="true">{ "Shift V" }</kbd></> };
    button(class, label, send(dispatch, NodeViewAction::SeeAs((!is_own).then_some(node))))
}
