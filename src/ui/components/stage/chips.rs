//! The chips that summarize a state: the chosen value, a violation, the leaders and the quorum sizes.

use super::card::value_pill;
use crate::ui::components::common::words::localized;
use crate::ui::store::{Dispatch, send, slot_attribute};
use app::LayoutChange;
use scene::Safety;
use scene::causes::Why;
use yew::prelude::*;

/// A press on the chosen value asks why it is chosen.
pub fn choice_chip(dispatch: &Dispatch, safety: &Safety, knowers_words: &str, why: Option<Why>) -> Html {
    let why = if safety.choice_holds { why } else { Some(Why::Violation) };
    let onclick = why.map(|why| send(dispatch, LayoutChange::Explain(Some(why))));
    let chosen = safety.chosen.last().map(|choice| slot_attribute(choice.slot));
    let state = if safety.choice_holds { "sound" } else { "broken" };
    html! {
        if !safety.chosen_words.is_empty() {
            <span class="chip" data-why={why.map(|_| "true")} {onclick} data-value={chosen.clone()}
                data-state={if chosen.is_some() { state } else { "open" }}>
                <i aria-hidden="true"></i>{ &safety.chosen_words }{ knowers(knowers_words) }{ possible(safety) }
            </span>
        }
    }
}

/// Continues the status with who knows of the choice.
pub fn knowers(words: &str) -> Option<Html> {
    (!words.is_empty()).then(|| html! { <span class="knowers">{ " · " }{ words }</span> })
}

/// Lists the values that can still be chosen, and strikes out the others.
pub fn possible(safety: &Safety) -> Option<Html> {
    const VALUES_MAX: usize = 5;
    let rows = &safety.prospects;
    let is_any = rows.iter().any(|row| row.value.is_none());
    let mut values: Vec<_> = rows.iter().filter_map(|row| Some((row.value.as_ref()?, row))).collect();
    let is_chosen = !safety.chosen.is_empty();
    // The status already names a chosen value.
    values.retain(|(_, row)| !(is_chosen && row.is_open));
    // A long list keeps the values that are still possible.
    while values.len() > VALUES_MAX
        && let Some(index) = values.iter().position(|(_, row)| !row.is_open)
    {
        values.remove(index);
    }
    (is_any && !is_chosen || !values.is_empty()).then(|| html! {
        <span class="possible">
            { " · " }{ localized(if is_chosen { "possible-none" } else { "possible-title" }) }
            if is_any && !is_chosen {
                { " " }{ localized("possible-any") }
            } else {
                for (value, row) in values {
                    { " " }
                    if row.is_open {
                        { value_pill(value) }
                    } else {
                        <s class="value" data-value={slot_attribute(value.slot)} title={row.words.clone()}>{ &value.text }</s>
                        if !is_chosen { <span class="visually-hidden">{ " " }{ localized("possible-not") }</span> }
                    }
                }
            }
        </span>
    })
}

pub fn status_chips(dispatch: &Dispatch, safety: &Safety) -> Html {
    html! {
        <>
            if let Some(row) = safety.properties.iter().find(|row| !row.holds) {
                <span class="chip violated" data-state="broken" title={row.reason.clone()}
                    data-why="true" onclick={send(dispatch, LayoutChange::Explain(Some(Why::Violation)))}>
                    { localized("property-broken") }{ " " }{ &row.label }
                </span>
            }
            if let Some(leaders) = &safety.leaders_words {
                <span class="chip" data-state={safety.several_lead.then_some("warning")}>{ leaders }</span>
            }
            if let Some(standstill) = &safety.standstill {
                <span class="chip standing" data-state="warning" title={standstill.words.clone()}>{ &standstill.short }</span>
            }
            if !safety.quorum_words.is_empty() {
                <span class="chip" data-state={safety.may_miss.then_some("warning")}>{ &safety.quorum_words }</span>
            }
        </>
    }
}
