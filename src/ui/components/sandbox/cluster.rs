//! The cluster settings. A valid change replays the run at once, and undo brings back the previous one.

use crate::ui::components::common::words::{flag, leaf, localized};
use crate::ui::platform::dom;
use crate::ui::store::{use_dispatch, use_language};
use app::{ApartDraft, Draft, SERVERS, Simulation, WordsDraft, warnings_of};
use check::{QuorumPair, quorum_pairs};
use protocol::Setup;
use protocol::synod::{Config, Setting, SettingKind};
use scene::rule_name;
use std::ops::RangeInclusive;
use std::rc::Rc;
use text::{Arg, Vocabulary, say};
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ClusterProps {
    /// The running cluster.
    pub setup: Rc<Setup>,
}

/// The form for editing the cluster.
#[component]
pub fn ClusterForm(props: &ClusterProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    // Settings that could not be applied, with the cluster that was running at the time.
    let invalid = use_state(|| None::<(Rc<Setup>, Draft)>);
    let shown = match &*invalid {
        Some((setup, draft)) if *setup == props.setup => draft.clone(),
        _ => Draft::of(&props.setup),
    };
    let built = shown.build();
    let running = Rc::clone(&props.setup);
    let draft = Callback::from(move |draft: Draft| match draft.build() {
        Ok(setup) => {
            invalid.set(None);
            if draft.protocol() != running.key() {
                dispatch.dispatch(Simulation::Rebuild(setup));
            } else if setup != *running {
                dispatch.dispatch(Simulation::Reconfigure(setup));
            }
        }
        Err(_) => invalid.set(Some((Rc::clone(&running), draft))),
    });
    use_effect(|| dom::reset_selects(".cluster select"));
    let shows_all = use_state(|| false);
    let toggle_all = {
        let shows_all = shows_all.clone();
        move |_| shows_all.set(!*shows_all)
    };
    let onsubmit = |event: SubmitEvent| event.prevent_default();
    let choose = draft.reform(|key: String| {
        let duel = app::new_cluster();
        if key == duel.key() { Draft::of(&duel) } else { Draft::usual(&key) }
    });
    html! {
        <form class="cluster" {onsubmit}>
            <h3>{ localized("cluster-title") }</h3>
            if props.setup.script().is_none() {
                { choice("protocol", shown.protocol(), &protocols(shown.protocol(), *shows_all), choose) }
                <label class="rule">
                    <input type="checkbox" checked={*shows_all} onchange={toggle_all} />
                    <span>{ localized("cluster-more-protocols") }</span>
                </label>
            }
            { match &shown {
                Draft::Apart(apart) => apart_fields(&draft, apart, &props.setup),
                Draft::Words(settings) => key_value_fields(&draft, settings),
            } }
            <div role="status">
                if let Err(message) = &built {
                    <p class="error">{ message }{ " " }{ localized("cluster-not-applied") }</p>
                }
                for message in built.as_ref().map_or_default(warnings_of) {
                    <p class="warning">{ message }</p>
                }
            </div>
        </form>
    }
}

/// Returns the protocols in menu order: the main ones, and then the decks' constructions or only the `current` one.
fn protocols(current: &str, shows_all: bool) -> Vec<&'static str> {
    let mut keys: Vec<_> = Setup::KEYS
        .into_iter()
        .filter(|key| shows_all || Setup::MAIN_KEYS.contains(key) || *key == current)
        .collect();
    keys.sort_by_cached_key(|key| {
        Setup::MAIN_KEYS.iter().position(|main| main == key).unwrap_or(Setup::MAIN_KEYS.len())
    });
    keys
}

fn apart_fields(draft: &Callback<Draft>, apart: &ApartDraft, setup: &Setup) -> Html {
    let set =
        |name: &'static str| change(draft, apart, move |apart, value| Draft::Apart(apart.with(name, value)));
    let resize = change(draft, apart, |apart, value| {
        Draft::Apart(apart.with_proposers(value.parse().unwrap_or(1).clamp(1, Config::PROPOSERS_MAX)))
    });
    let rule_of = |key| rule(|text| say(text, &[]), key, apart.get(key), Config::rule_options(key), set(key));
    let count = apart.proposers.len().to_string();
    html! {
        <>
            { number("role-proposers", &count, 1..=Config::PROPOSERS_MAX, &resize) }
            { number("role-acceptors", apart.get("acceptors"), 1..=Config::ACCEPTORS_MAX, &set("acceptors")) }
            { number("role-learners", apart.get("learners"), 0..=Config::LEARNERS_MAX, &set("learners")) }
            { for (0..apart.proposers.len()).map(|index| proposer(draft, apart, setup, index)) }
            <p class="actions"><a class="button line small" href={format!("#/sandbox?{SERVERS}")}>{ localized("start-servers") }</a></p>
            for setting in CHOICES {
                { choice(setting.key(), apart.get(setting.key()), setting.options(), set(setting.key())) }
            }
            { rules(Setting::of_kind(SettingKind::Rule).map(Setting::key).map(rule_of)) }
            <label class="field">{ localized("cluster-promise-quorum") }{ text(apart.get("promise"), &say("cluster-majority", &[]), set("promise")) }</label>
            <label class="field">{ localized("cluster-accept-quorum") }{ text(apart.get("accept"), &say("cluster-majority", &[]), set("accept")) }</label>
            { quorum_chart(draft, apart) }
        </>
    }
}

/// Renders a table of the safe and unsafe quorum sizes for the current number of acceptors. Clicking a cell selects its
/// sizes.
fn quorum_chart(draft: &Callback<Draft>, apart: &ApartDraft) -> Html {
    let max = u32::try_from(Config::ACCEPTORS_MAX).unwrap_or(9);
    let acceptors = apart.get("acceptors").parse().unwrap_or(3).clamp(1, max);
    let size = |name: &str| apart.get(name).parse().unwrap_or(acceptors / 2 + 1);
    let now = (size("promise"), size("accept"));
    let cell = |pair: &QuorumPair| {
        let QuorumPair { promise, accept, is_safe } = *pair;
        let args = [("promise", promise.into()), ("accept", accept.into())];
        let label = say(if is_safe { "quorums-safe" } else { "quorums-unsafe" }, &args);
        let next = apart.with("promise", promise.to_string()).with("accept", accept.to_string());
        let draft = draft.clone();
        let onclick = Callback::from(move |_: MouseEvent| draft.emit(Draft::Apart(next.clone())));
        html! {
            <td><button type="button" class="icon" aria-label={label.clone()} title={label} aria-pressed={flag((promise, accept) == now)}
                data-safe={flag(is_safe)} {onclick}>{ if is_safe { "✓" } else { "✗" } }</button></td>
        }
    };
    let pairs = quorum_pairs(acceptors);
    html! {
        <details class="quorums">
            <summary>{ localized("quorums-title") }</summary>
            <table>
                <tr><th scope="col">{ localized("quorums-corner") }</th>{ for (1..=acceptors).map(|accept| html! { <th scope="col">{ accept }</th> }) }</tr>
                for row in pairs.chunks(usize::try_from(acceptors).unwrap_or(1).max(1)) {
                    <tr><th scope="row">{ row[0].promise }</th>{ for row.iter().map(cell) }</tr>
                }
            </table>
            { leaf("p", "quiet", localized("quorums-why")) }
        </details>
    }
}

/// Renders the form fields for a protocol's key–value settings: member lists, choices and text.
fn key_value_fields(draft: &Callback<Draft>, form: &WordsDraft) -> Html {
    let field = |(key, value, options): (&'static str, &str, &'static [&'static str])| {
        let set = change(draft, form, move |form, value| Draft::Words(form.with(key, &value)));
        if !options.is_empty() {
            return choice(key, value, options, set);
        }
        if let Some((_, range)) = COUNTS.into_iter().find(|(count, _)| *count == key)
            && value.parse::<usize>().is_ok()
        {
            return number(&format!("role-{key}"), value, range, &set);
        }
        let Some((_, label_key)) = MEMBERS.into_iter().find(|(members, _)| *members == key) else {
            return html! { <label class="field">{ say(&format!("cluster-{key}"), &[]) }{ text(value, &hint(key), set) }</label> };
        };
        let members = form.members(key);
        let resize = change(draft, form, move |form, count| {
            Draft::Words(form.with_members(key, count.parse().unwrap_or(2)))
        });
        html! {
            <>
                { number(&format!("role-{key}"), &members.len().to_string(), 2..=Config::ACCEPTORS_MAX, &resize) }
                for (index, member) in members.iter().enumerate() {
                    <label class="field" data-owner={index.to_string()}>
                        { say(label_key, &[("name", Arg::Text(text::node_label(&member.name)))]) }
                        { text(member.wants.as_ref().map_or("", |value| value.as_str()), &hint(key), change(draft, form, move |form, value| {
                            Draft::Words(form.with_condition(key, index, &value))
                        })) }
                    </label>
                }
            </>
        }
    };
    // The termination protocol and the ways to read are additions, and not rules to switch off.
    let is_rule = |key: &str| {
        let is_choice = key == "termination" || key == "reads" && rule_name(form.setup(), key).is_none();
        !is_choice && form.rules().any(|rule| rule == key)
    };
    let one = |(key, value, options): (&'static str, &str, &'static [&'static str])| {
        let set = change(draft, form, move |form, value| Draft::Words(form.with(key, &value)));
        rule(|text| form.setup().say(text, &[]), key, value, options, set)
    };
    html! {
        <>
            { for form.settings().filter(|setting| !is_rule(setting.0)).map(field) }
            if form.rules().any(is_rule) {
                { rules(form.settings().filter(|setting| is_rule(setting.0)).map(one)) }
            }
        </>
    }
}

/// Renders the group of rules that can be switched off.
fn rules(rules: impl Iterator<Item = Html>) -> Html {
    html! { <fieldset class="rules"><legend>{ localized("cluster-rules") }</legend>{ for rules }</fieldset> }
}

/// Renders a rule as a switch that is on for its first option, with a selector if it has several alternatives. A rule
/// without options gets a text field.
fn rule(
    words: impl Fn(&str) -> String,
    key: &str,
    value: &str,
    options: &'static [&'static str],
    on: Callback<String>,
) -> Html {
    let Some((kept, others)) = options.split_first() else {
        return html! { <label class="field">{ say(&format!("cluster-{key}"), &[]) }{ text(value, "", on) }</label> };
    };
    let is_kept = value == *kept;
    let other = if is_kept { others[0] } else { kept };
    let onchange = on.reform(move |_: Event| other.to_owned());
    html! {
        <>
            <label class="rule">
                <input type="checkbox" role="switch" checked={is_kept} {onchange} />
                <span>{ words(&format!("cluster-switch-{key}")) }<small>{ words(&format!("cluster-why-{key}")) }</small></span>
            </label>
            if !is_kept && others.len() > 1 {
                { choice(&format!("switch-{key}"), value, others, on) }
            }
        </>
    }
}

/// The settings that are node counts, with their ranges.
const COUNTS: [(&str, RangeInclusive<usize>); 6] = [
    ("proposers", 1..=Config::PROPOSERS_MAX),
    ("replicas", 1..=Config::ACCEPTORS_MAX),
    ("servers", 1..=Config::ACCEPTORS_MAX),
    ("clients", 0..=6),
    ("leaders", 1..=4),
    ("acceptors", 1..=Config::ACCEPTORS_MAX),
];

/// The settings that are member lists, each with the catalogue key of a member's label.
const MEMBERS: [(&str, &str); 2] = [("servers", "cluster-member-wants"), ("participants", "cluster-vote")];

/// Returns the placeholder of an empty field, which shows its default.
fn hint(key: &str) -> String {
    match key {
        "participants" => "yes".to_owned(),
        "promise-quorum" | "accept-quorum" => say("cluster-majority", &[]),
        _ => String::new(),
    }
}

/// Returns a callback that applies a typed or selected value to the current draft.
fn change<T: Clone + 'static>(
    draft: &Callback<Draft>,
    now: &T,
    to: impl Fn(&T, String) -> Draft + 'static,
) -> Callback<String> {
    let draft = draft.clone();
    let now = now.clone();
    Callback::from(move |value: String| draft.emit(to(&now, value)))
}

/// The settings that the form shows above the rules.
const CHOICES: [Setting; 6] = [
    Setting::Numbers,
    Setting::Stride,
    Setting::Notation,
    Setting::Rejections,
    Setting::Learning,
    Setting::Eager,
];

fn proposer(draft: &Callback<Draft>, apart: &ApartDraft, setup: &Setup, index: usize) -> Html {
    let present = setup.apart().and_then(|config| config.proposers.get(index)).cloned();
    let name = text::node_label(&present.unwrap_or_else(|| Config::usual_proposer(index)).name);
    let (wants, first) = &apart.proposers[index];
    let change = |set: fn(&mut (String, String), String)| {
        change(draft, apart, move |apart, value| {
            Draft::Apart(apart.with_proposer(index, |proposer| set(proposer, value)))
        })
    };
    html! {
        <fieldset class="proposer-row" data-owner={index.to_string()}>
            <legend>{ say("cluster-proposer", &[("name", Arg::Text(name))]) }</legend>
            <label>{ localized("cluster-wants") }{ text(wants, "", change(|proposer, value| proposer.0 = value)) }</label>
            <label>{ localized("cluster-first") }{ text(first, "", change(|proposer, value| proposer.1 = value)) }</label>
        </fieldset>
    }
}

fn number(label: &str, value: &str, range: RangeInclusive<usize>, on: &Callback<String>) -> Html {
    let label = say(label, &[]);
    let count: usize = value.parse().unwrap_or(*range.start());
    let what = [("what", Arg::from(label.as_str()))];
    let change = |to: usize| on.reform(move |_: MouseEvent| to.to_string());
    html! {
        <div class="field" role="group" aria-label={label.clone()}>
            <span>{ label }</span>
            <span class="stepper">
                <button type="button" class="icon" aria-label={say("stepper-fewer", &what)} disabled={count <= *range.start()}
                    onclick={change(count.saturating_sub(1))}>{ "−" }</button>
                <output>{ value }</output>
                <button type="button" class="icon" aria-label={say("stepper-more", &what)} disabled={count >= *range.end()}
                    onclick={change(count + 1)}>{ "+" }</button>
            </span>
        </div>
    }
}

fn text(value: &str, placeholder: &str, on: Callback<String>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        if let Some(input) = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok()) {
            on.emit(input.value());
        }
    });
    html! { <input type="text" value={value.to_owned()} placeholder={placeholder.to_owned()} {onchange} autocomplete="off" size="6" /> }
}

fn choice(name: &str, value: &str, options: &[&'static str], on: Callback<String>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        if let Some(select) = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok()) {
            on.emit(select.value());
        }
    });
    // A protocol has the same name everywhere.
    let option_label = |option: &str| match name {
        "protocol" => say(&format!("protocol-{option}"), &[]),
        _ => say(&format!("option-{name}-{option}").replace('.', "-"), &[]),
    };
    html! {
        <label class="field"><span>{ say(&format!("cluster-{name}"), &[]) }</span>
            <select {onchange}>
                for option in options {
                    <option value={*option} selected={value == *option}>{ option_label(option) }</option>
                }
            </select>
        </label>
    }
}
