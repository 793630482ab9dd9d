//! The chips that summarize a state: the chosen value, a violation, the leaders and the quorum sizes.

use crate::scene::{Knowledge, Safety};
use crate::ui::components::common::words::{localized, unknown};
use crate::ui::store::slot_attribute;
use yew::prelude::*;

pub fn choice_chip(safety: &Safety, knowledge: Option<&Knowledge>) -> Html {
    let chosen = safety.chosen.last().map(|choice| slot_attribute(choice.slot));
    let state = if safety.choice_holds { "sound" } else { "broken" };
    html! {
        if !safety.chosen_words.is_empty() {
            <span class="chip" data-unknown={unknown(knowledge, |known| !known.knows_chosen)} data-value={chosen.clone()}
                data-state={if chosen.is_some() { state } else { "open" }}>
                <i aria-hidden="true"></i>{ &safety.chosen_words }
            </span>
        }
    }
}

pub fn status_chips(safety: &Safety, knowledge: Option<&Knowledge>) -> Html {
    // Leadership and connectivity are visible only to an outside observer.
    let is_unobservable = unknown(knowledge, |_| true);
    html! {
        <>
            if let Some(row) = safety.properties.iter().find(|row| !row.holds) {
                <span class="chip violated" data-unknown={is_unobservable} data-state="broken" title={row.reason.clone()}>
                    { localized("property-broken") }{ " " }{ &row.label }
                </span>
            }
            if let Some(leaders) = &safety.leaders_words {
                <span class="chip" data-unknown={is_unobservable} data-state={safety.several_lead.then_some("warning")}>{ leaders }</span>
            }
            if let Some(standstill) = &safety.standstill {
                <span class="chip standing" data-unknown={is_unobservable} data-state="warning" title={standstill.words.clone()}>{ &standstill.short }</span>
            }
            if !safety.quorum_words.is_empty() {
                <span class="chip" data-state={safety.may_miss.then_some("warning")}>{ &safety.quorum_words }</span>
            }
        </>
    }
}
