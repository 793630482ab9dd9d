//! The safety panel: each property's verdict, the chosen values and the quorum intersections.

use super::icons::icon;
use super::words::{flag, leaf, nothing, phrase, word};
use crate::app::LayoutChange;
use crate::scene::{self, Safety};
use crate::text::{Met, say};
use crate::ui::pages::glossary::marked;
use crate::ui::store::{StateProps, send, use_dispatch};
use yew::prelude::*;

/// The region Safety, with what the run has cost where that is counted. It is grey while a node is asked what it knows: nobody
/// in the cluster can judge all of it.
#[component]
pub fn SafetyPanel(StateProps { state }: &StateProps) -> Html {
    let (Some(session), Some(view)) = (state.session(), state.view()) else { return nothing() };
    let (safety, costs, is_asked) = (&scene::safety(&view), &scene::costs(&view), session.knower.is_some());
    let met = Met::default();
    html! {
        <section class="block" data-unknown={is_asked.then_some("true")} aria-label={phrase("region-safety")}>
            { leaf("h3", "", word("region-safety")) }
            if *safety == Safety::default() {
                { leaf("p", "quiet", word("safety-secret")) }
            }
            if let Some(standstill) = &safety.standstill {
                <p class="standstill">{ icon("pause") }<span>{ &standstill.words }</span></p>
            }
            <ul class="properties">
                for row in &safety.properties {
                    <li data-holds={row.holds.to_string()} key={row.key}>
                        { icon(if row.holds { "check" } else { "drop" }) }
                        <span>
                            <span class="visually-hidden">{ say(if row.holds { "property-holds" } else { "property-broken" }, &[]) }{ " " }</span>
                            { marked(&row.label, &met) }
                            if !row.reason.is_empty() {
                                { leaf("span", "reason", &row.reason) }
                            }
                        </span>
                    </li>
                }
            </ul>
            if let Some(leaders) = &safety.leaders_words {
                { leaf("p", "quiet", leaders) }
            }
            if safety.chosen.is_empty() && !safety.chosen_words.is_empty() {
                { leaf("p", "quiet", &safety.chosen_words) }
            }
            for choice in &safety.chosen {
                <p class="chosen"><span class="value" data-value={choice.slot.to_string()} aria-hidden="true"></span>{ &choice.words }</p>
            }
            if let Some(meeting) = &safety.meeting {
                { leaf("p", "quiet", &meeting.words) }
            }
            if !safety.no_prospects.is_empty() {
                { leaf("p", "quiet", &safety.no_prospects) }
            }
            if !safety.prospects.is_empty() {
                { leaf("h3", "", word("prospects-title")) }
                <ul class="properties prospects">
                    for row in &safety.prospects {
                        <li data-open={row.is_open.to_string()}>
                            { icon(if row.is_open { "check" } else { "drop" }) }
                            { leaf("span", "", marked(&row.words, &met)) }
                        </li>
                    }
                </ul>
            }
            if !costs.is_empty() {
                { leaf("h3", "", word("costs-title")) }
                <ul class="costs">
                    for words in costs {
                        { leaf("li", "", words) }
                    }
                </ul>
            }
        </section>
    }
}

/// One verdict for all properties. It opens to the violated ones by itself, and to all of them on a click.
#[component]
pub fn SafetyBadge(StateProps { state }: &StateProps) -> Html {
    let dispatch = use_dispatch();
    let Some(view) = state.view() else { return nothing() };
    let (safety, is_open) = (scene::safety(&view), state.layout().is_safety_open);
    let violated: Vec<_> = safety.properties.iter().filter(|row| !row.holds).collect();
    let (verdict, sign) = match violated[..] {
        _ if view.is_secret => ("badge-secret", "help"),
        [] => ("badge-safe", "check"),
        _ => ("badge-violated", "drop"),
    };
    let status = safety.standstill.as_ref().map_or(&safety.chosen_words, |standstill| &standstill.short);
    html! {
        <div class="badge" data-holds={flag(violated.is_empty())}>
            <button type="button" class="line" aria-expanded={flag(is_open)} onclick={send(&dispatch, LayoutChange::ToggleSafety)}>
                { icon(sign) }{ word(verdict) }
                if !status.is_empty() {
                    { " · " }{ status }
                }
            </button>
            if is_open {
                <SafetyPanel state={state.clone()} />
            } else {
                for row in violated {
                    <p><b>{ &row.label }</b><span class="reason">{ &row.reason }</span></p>
                }
            }
        </div>
    }
}
