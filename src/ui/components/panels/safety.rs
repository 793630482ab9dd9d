//! The safety panel: each property's verdict, the chosen values and the quorum intersections.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr};
use crate::ui::components::stage::chips::{knowers, possible};
use crate::ui::pages::glossary::marked;
use crate::ui::store::{OpenRun, OpenRunProps, send, use_dispatch};
use app::LayoutChange;
use scene::Safety;
use scene::causes::Why;
use text::{Met, say};
use yew::prelude::*;

/// The Safety region, with the run's costs if the protocol counts them.
#[component]
pub fn SafetyPanel(OpenRunProps { run }: &OpenRunProps) -> Html {
    let view = run.view();
    let safety = &scene::safety(&view);
    let costs = &scene::costs(&view);
    let met = Met::default();
    // The panel may be too low for the whole list.
    let (violated, others): (Vec<_>, Vec<_>) = safety.properties.iter().partition(|row| !row.holds);
    html! {
        <section class="block" aria-label={localized_attr("region-safety")}>
            { leaf("h3", "", localized("region-safety")) }
            if *safety == Safety::default() {
                { leaf("p", "quiet", localized("safety-secret")) }
            }
            if let Some(standstill) = &safety.standstill {
                <p class="standstill">{ icon("pause") }<span>{ &standstill.words }</span></p>
            }
            <ul class="properties">
                for row in violated.into_iter().chain(others) {
                    <li data-holds={row.holds.to_string()} key={row.key}>
                        { icon(if row.is_unchecked() { "help" } else if row.holds { "check" } else { "drop" }) }
                        <span>
                            <span class="visually-hidden">{ say(if row.is_unchecked() { "unchecked-label" } else if row.holds { "property-holds" } else { "property-broken" }, &[]) }{ " " }</span>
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
                { leaf("h3", "", localized("prospects-title")) }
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
                { leaf("h3", "", localized("costs-title")) }
                <ul class="costs">
                    for cost in costs {
                        { leaf("li", "", cost) }
                    }
                </ul>
            }
        </section>
    }
}

#[derive(PartialEq, Properties)]
pub struct SafetyBadgeProps {
    pub run: OpenRun,
    /// Whether all properties are listed.
    pub is_open: bool,
}

/// A single verdict for all properties. It lists the violated ones automatically, and all of them on a click.
#[component]
pub fn SafetyBadge(SafetyBadgeProps { run, is_open }: &SafetyBadgeProps) -> Html {
    let dispatch = use_dispatch();
    let view = run.view();
    let safety = scene::safety(&view);
    let is_open = *is_open;
    let violated: Vec<_> = safety.properties.iter().filter(|row| !row.holds).collect();
    let (verdict, icon_name) = match violated[..] {
        _ if view.is_secret => ("badge-secret", "help"),
        [] if safety.properties.iter().any(scene::PropertyRow::is_unchecked) => ("badge-unchecked", "help"),
        [] => ("badge-safe", "check"),
        _ => ("badge-violated", "drop"),
    };
    let status = safety.standstill.as_ref().map_or(&safety.chosen_words, |standstill| &standstill.short);
    html! {
        <div class="badge" data-holds={flag(violated.is_empty())}>
            <button type="button" class="line" aria-expanded={flag(is_open)} onclick={send(&dispatch, LayoutChange::ToggleSafety)}>
                { icon(icon_name) }{ localized(verdict) }
                if !status.is_empty() {
                    { " · " }{ status }
                }
                if safety.standstill.is_none() { { knowers(&scene::who_knows(&run.session().history, &view)) } }
                { possible(&safety) }
            </button>
            if is_open {
                <SafetyPanel run={run.clone()} />
            } else {
                for row in violated {
                    <p data-why="true" title={localized_attr("command-why")} onclick={send(&dispatch, LayoutChange::Explain(Some(Why::Violation)))}>
                        <b>{ localized("property-broken") }{ " " }{ &row.label }</b><span class="reason">{ &row.reason }</span>
                    </p>
                }
            }
        </div>
    }
}
