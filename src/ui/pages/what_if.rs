//! *What if…*: the changes to choose from, and then the run beside its replay.

use super::presentation::blank_screen;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::node_names::with_node_names;
use crate::ui::components::common::slow_check::SlowCheckNotice;
use crate::ui::components::common::words::{button, flag, folded_list, leaf, localized};
use crate::ui::components::companion::grid::static_grid;
use crate::ui::components::diagram::{DiagramView, Reach, Sight};
use crate::ui::platform::{dom, system, url};
use crate::ui::store::{Dispatch, send, use_dispatch};
use app::{WhatIfAction, WhatIfView};
use protocol::saturating_u32;
use scene::causes::Why;
use scene::what_if::{Answer, OptionRow, Past, Side, Topic, Verdict};
use text::say;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct WhatIfProps {
    pub view: WhatIfView,
    pub return_label: String,
    pub is_blank: bool,
}

#[component]
pub fn WhatIfPage(WhatIfProps { view, return_label, is_blank }: &WhatIfProps) -> Html {
    let dispatch = &use_dispatch();

    // The pressed option is gone, and a screen reader should read the answer from its top.
    use_effect_with((view.answer.is_some(), view.clauses.len()), |_| {
        if dom::is_focus_lost() {
            dom::focus_first(".what-if h1");
        }
    });

    let wants_tables = use_state(|| None);
    let has_faults = view.past.changes.iter().any(|change| Topic::of(change).is_on_diagram());
    let breaking = view.breaking_run();
    let has_tables = view.why.is_none() && wants_tables.unwrap_or(!has_faults && breaking.is_none());
    let is_picking = view.topic.is_some_and(Topic::is_on_diagram);
    let tab = |topic: Topic, label: String, is_pressed| {
        html! { <button type="button" class="line" aria-pressed={flag(is_pressed)} onclick={send(dispatch, WhatIfAction::Show(topic))}>{ label }</button> }
    };
    let tabs = |is_on_diagram| {
        let topics = Topic::ALL.iter().filter(|topic| topic.is_on_diagram() == is_on_diagram);
        topics.map(|&topic| tab(topic, topic.label(), Some(topic) == view.topic)).collect::<Html>()
    };
    html! {
        <main class="what-if">
            <header>
                { heading(dispatch, view) }
                { button("line", format!("{return_label} (Esc)"), send(dispatch, WhatIfAction::Leave)) }
            </header>
            <p class="what-if-topics">
                if !view.clauses.is_empty() { { leaf("span", "", localized("what-if-add")) } }
                { tab(Topic::Lose, say("what-if-topic-diagram", &[]), is_picking) }
                { tabs(false) }
                if view.answer.is_some() {
                    { button("what-if-link", localized(if has_tables { "what-if-as-diagram" } else { "what-if-as-tables" }), Callback::from(move |_| wants_tables.set(Some(!has_tables)))) }
                }
            </p>
            if is_picking {
                <details class="what-if-list">
                    <summary>{ localized("what-if-as-list") }</summary>
                    <p class="what-if-topics">{ tabs(true) }</p>
                    { options(dispatch, view) }
                </details>
            }
            if let Some(breaking) = breaking {
                <p class="what-if-origin">{ leaf("b", "", localized("what-if-another-run")) }{ " " }{ &breaking.origin }</p>
            }
            if is_picking || view.answer.is_some() && !has_tables {
                if let Some(breaking) = breaking {
                    <PastDiagram past={breaking.past.clone()} reach={Reach::Nothing} why={view.why} />
                } else {
                    <PastDiagram past={view.past.clone()} reach={Reach::Past} why={view.why} />
                }
            }
            if let Some(answer) = &view.answer {
                <div class="what-if-sides" tabindex="0" data-tables={flag(has_tables)}>{ sides(view, answer, has_tables) }</div>
                { conclusion(dispatch, view, answer) }
            } else if is_picking {
                { leaf("p", "what-if-conclusion", localized("what-if-how")) }
            } else {
                { options(dispatch, view) }
            }
            if *is_blank { { blank_screen(dispatch) } }
        </main>
    }
}

#[derive(PartialEq, Properties)]
struct PastProps {
    past: Past,
    reach: Reach,
    why: Option<Why>,
}

/// A time axis starts at the changes, until the user scrolls it.
#[component]
fn PastDiagram(PastProps { past, reach, why }: &PastProps) -> Html {
    let scrolled = use_state(|| None::<(Past, Option<usize>)>);
    let dispatch = use_dispatch();
    let first = scrolled
        .as_ref()
        .filter(|(then, _)| then == past)
        .map_or_else(|| past.timed_start(), |(_, first)| *first);
    let sight = Sight { first, why: *why, ..Sight::of(past.clone()) };
    let style = format!("--nodes:{}", past.shown().world().setup().size());
    let on_why = move |why| dispatch.dispatch(WhatIfAction::Explain(why));
    let past = past.clone();
    let on_scroll = move |first| scrolled.set(Some((past.clone(), first)));
    html! { <div class="what-if-diagram" {style}><DiagramView {sight} reach={*reach} {on_scroll} {on_why} /></div> }
}

fn options(dispatch: &Dispatch, view: &WhatIfView) -> Html {
    if view.options.is_empty() {
        return leaf("p", "", localized("what-if-no-options"));
    }
    let topic = view.topic.map(<&str>::from);
    html! {
        <ul class="what-if-options" key={topic.unwrap_or_default()} data-topic={topic}>
            { for view.options.iter().map(|row| option_row(dispatch, row)) }
        </ul>
    }
}

/// The question, in which each change has a button that removes it.
fn heading(dispatch: &Dispatch, view: &WhatIfView) -> Html {
    let change = |(index, clause): (usize, &String)| {
        let word = say(if index == 0 { "what-if-question" } else { "what-if-and" }, &[]);
        let name = say("what-if-remove", &[("change", clause.as_str().into())]);
        let is_last = index + 1 == view.clauses.len();
        html! {
            <>
                { word + " " }
                <span class="what-if-change">
                    { clause }{ if is_last { "?" } else { "" } }
                    <button type="button" aria-label={name.clone()} title={name} onclick={send(dispatch, WhatIfAction::Remove(index))}>{ icon("close") }</button>
                </span>
                { if is_last { "" } else { " " } }
            </>
        }
    };
    html! {
        <h1 tabindex="-1" aria-label={view.title.clone()}>
            if view.clauses.is_empty() { { &view.title } }
            { for view.clauses.iter().enumerate().map(change) }
        </h1>
    }
}

fn option_row(dispatch: &Dispatch, row: &OptionRow) -> Html {
    html! {
        <li>
            { leaf("span", "", &row.label) }
            <span>
                for (name, change) in &row.options {
                    <button type="button" class="line" aria-label={format!("{}: {name}", row.label)} disabled={change.is_none()}
                        onclick={change.clone().map(|change| send(dispatch, WhatIfAction::Ask(change)))}>{ name }</button>
                }
            </span>
        </li>
    }
}

/// The replay, beside the original or beside the run that breaks.
fn sides(view: &WhatIfView, answer: &Answer, has_tables: bool) -> Html {
    let original = if view.builds_on_earlier { "what-if-so-far" } else { "what-if-original" };
    let sides = if let Some(breaking) = view.breaking_run() {
        let replay = Side { step: String::new(), ..answer.changed.clone() };
        [side("what-if-replay", &replay, has_tables), side("what-if-breaking", &breaking.side, has_tables)]
    } else {
        [side(original, &answer.original, has_tables), side("what-if-changed", &answer.changed, has_tables)]
    };
    Html::from_iter(sides)
}

fn side(title: &str, side: &Side, has_table: bool) -> Html {
    let nodes = || leaf("ul", "", side.nodes.iter().map(|node| leaf("li", "", node)).collect::<Html>());
    html! {
        <section>
            { leaf("h2", "", localized(title)) }
            { leaf("p", "", with_node_names(side.step.clone())) }
            if has_table {
                <div class="what-if-state">{ leaf("h3", "", &side.moment) }{ side.grid.clone().map_or_else(nodes, static_grid) }</div>
            }
            <div class="what-if-outcome" data-holds={flag(side.outcome.violation.is_none())}>
                { leaf("b", "", &side.headline) }
                { for side.outcome.violation.iter().filter(|&violation| *violation != side.headline).map(|violation| leaf("p", "", violation)) }
                { for side.remarks.iter().map(|remark| leaf("p", "", remark)) }
            </div>
        </section>
    }
}

fn conclusion(dispatch: &Dispatch, view: &WhatIfView, answer: &Answer) -> Html {
    let action = |class, label: Html, action: WhatIfAction| button(class, label, send(dispatch, action));
    let step_through = if answer.parting.is_some() { "what-if-step-from" } else { "what-if-step-on" };
    let skipped = say("what-if-skipped-count", &[("count", saturating_u32(answer.skipped_count).into())]);
    let is_breaking = view.breaking_run().is_some();
    let search = view.search.as_ref();
    html! {
        <div class="what-if-conclusion">
            <div role="status">
                if let Some(search) = search {
                    <p class="what-if-lead" data-found={flag(search.found.is_some())}>{ leaf("b", "", &search.lead) }</p>
                    if search.is_running { <SlowCheckNotice /> }
                    if !is_breaking { <p>{ &answer.conclusion }{ " " }{ &answer.explanation }</p> }
                } else {
                    <p>{ leaf("b", "", &answer.conclusion) }{ " " }{ &answer.explanation }</p>
                }
            </div>
            if answer.skipped_count > 0 && !is_breaking { { folded_list(&skipped, answer.skipped.iter().map(String::as_str)) } }
            <p class="actions">
                if is_breaking {
                    { action("solid", localized("what-if-step-from"), WhatIfAction::Watch) }
                } else {
                    { action("solid", localized(step_through), WhatIfAction::StepThrough) }
                }
                if search.is_some_and(|search| search.found.is_some()) {
                    { action("line", localized(if is_breaking { "what-if-show-replay" } else { "what-if-show-breaking" }), WhatIfAction::SwitchRun) }
                } else if search.is_none() && answer.verdict != Verdict::Unsafe {
                    { action("line", localized("what-if-search"), WhatIfAction::Search) }
                }
                if !is_breaking { { action("line", localized("what-if-carry-on"), WhatIfAction::CarryOn) } }
                if let Some(link) = &view.link { <CopyLink key={link.as_str()} hash={link.clone()} /> }
            </p>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct CopyLinkProps {
    hash: AttrValue,
}

#[component]
fn CopyLink(CopyLinkProps { hash }: &CopyLinkProps) -> Html {
    let label = use_state(|| "what-if-copy");
    let link = format!("{}{hash}", url::address_without_hash());
    let setter = label.setter();
    let copy = Callback::from(move |_| {
        let setter = setter.clone();
        system::copy(&link, move |is_copied| {
            setter.set(if is_copied { "share-copied" } else { "what-if-copy-by-hand" });
        });
    });
    button("line what-if-link", localized(*label), copy)
}
