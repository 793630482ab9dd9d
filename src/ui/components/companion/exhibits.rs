//! The running algorithm and the proof, on a slide or beside the stage.

use super::grid::static_grid;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{flag, localized_attr};
use crate::ui::store::{Dispatch, OpenRun, send};
use app::article::sheet::sheet;
use app::{AppState, LayoutChange};
use scene::ProofStep;
use text::say;
use yew::prelude::*;

pub fn algorithm(state: &AppState) -> Html {
    html! {
        <div class="algorithm" tabindex="0" role="group" aria-label={localized_attr("lecture-view-algorithm")}>
            { prose::node(sheet(&scene::algorithm(state.view().zip(state.step_group()))).into(), None) }
        </div>
    }
}

fn table(run: &OpenRun, step: &ProofStep) -> Option<Html> {
    step.table(&run.session().history, &run.view()).map(static_grid)
}

/// The slide's text has the step's sentence.
pub fn proof_slide(dispatch: &Dispatch, run: &OpenRun, step: &ProofStep) -> Html {
    html! {
        <div class="proof">
            { table(run, step) }
            <div class="proof-outline">
                { prose::node(sheet(&step.outline()).into(), None) }
                { for step.slot.map(|slot| slot_buttons(dispatch, run, slot)) }
            </div>
        </div>
    }
}

/// Offers the chosen slots around the one that is shown. An ellipsis leads to the nearest of the others.
fn slot_buttons(dispatch: &Dispatch, run: &OpenRun, shown: u32) -> Html {
    const BUTTONS_MAX: usize = 5;
    let all = scene::chosen_slots(&run.session().history);
    let mut slots = all.clone();
    slots.sort_by_cached_key(|slot| slot.abs_diff(shown));
    slots.truncate(BUTTONS_MAX);
    slots.sort_unstable();
    let earlier = all.iter().filter(|&slot| Some(slot) < slots.first()).max();
    let later = all.iter().filter(|&slot| Some(slot) > slots.last()).min();
    let button = |&slot: &u32| {
        let onclick = send(dispatch, LayoutChange::OpenSlot(Some(slot)));
        let name = say("instance-corner", &[("slot", slot.to_string().into())]);
        let text = if slots.contains(&slot) { slot.to_string() } else { "…".to_owned() };
        html! { <button type="button" class="line" aria-label={name} aria-pressed={flag(slot == shown)} {onclick}>{ text }</button> }
    };
    html! {
        if slots.iter().any(|&slot| slot != shown) {
            <p class="proof-slots" role="group" aria-label={localized_attr("instance-slots")}>
                <span aria-hidden="true">{ say("instance-corner", &[("slot", "".into())]) }</span>
                { for earlier.into_iter().chain(&slots).chain(later).map(button) }
            </p>
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct ProofProps {
    pub run: OpenRun,
    pub slot: Option<u32>,
}

/// A reader gets all steps at once, and selects one to see its evidence.
#[component]
pub fn ProofList(ProofProps { run, slot }: &ProofProps) -> Html {
    let selected = use_state(|| 0);
    let steps = scene::proof_of_slot(&run.session().history, &run.view(), *slot);
    let entry = |(index, step): (usize, &ProofStep)| {
        let select = selected.setter();
        html! {
            <li><button type="button" aria-pressed={flag(index == *selected)} data-fails={flag(step.fails)} onclick={move |_| select.set(index)}>{ &step.text }</button></li>
        }
    };
    html! {
        <div class="proof-list">
            { steps.get(*selected).or(steps.last()).and_then(|step| table(run, step)) }
            <ol aria-label={localized_attr("lecture-view-proof")}>{ for steps.iter().enumerate().map(entry) }</ol>
        </div>
    }
}
