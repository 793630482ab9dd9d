//! Raft beside Multi-Paxos: both logs after each move of a script, and buttons for the student's own moves.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{flag, icon_button, localized, localized_attr};
use crate::ui::components::companion::grid::static_grid;
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use app::{
    ComparedProtocol, ComparedScript, Jump, Navigation, Playback, PresentationAction, PresentationState,
    Route, SCRIPTS, Section, WhatIfAction,
};
use lesson::share::{Run, write_link};
use protocol::{NodeId, NodeSet};
use scene::comparison::{Comparison, last_move_text, server_name};
use sim::side_by_side::{Move, SERVERS, Side};
use text::{Label as _, Terms, current_language, say};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CompareProps {
    pub script: ComparedScript,
    pub presentation: PresentationState,
    /// The title and the slide counter, if the comparison is an item of a lecture.
    pub in_lecture: Option<(String, String)>,
}

#[component]
pub fn ComparePage(CompareProps { script, presentation, in_lecture }: &CompareProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let comparison =
        use_memo((script.past().to_vec(), current_language()), |(moves, _)| Comparison::after(moves));
    let tab = |name: &str| {
        let is_open = script.name().unwrap_or("own") == name;
        html! { <a class="button line small" href={format!("#/compare/{name}")} aria-current={is_open.then_some("true")}>{ ComparedScript::title(name) }</a> }
    };
    let place =
        [("step", script.position.to_string().into()), ("count", script.moves.len().to_string().into())];
    html! {
        <main class="home compare">
            <h1>{ in_lecture.as_ref().map_or_else(|| say("compare-title", &[]), |(title, _)| title.clone()) }</h1>
            if presentation.is_on {
                { icon_button(localized_attr("command-present"), icon("close"), false, send(dispatch, PresentationAction::Present)) }
                if let Some((_, counter)) = in_lecture { <span class="presentation-place compare-counter">{ counter }</span> }
            }
            if in_lecture.is_none() {
                <nav class="actions" aria-label={localized_attr("compare-scripts")}>{ for SCRIPTS.iter().map(|script| tab(script.0)) }{ tab("own") }</nav>
            }
            <div class="compare-step">
                <button type="button" class="line" aria-disabled={(in_lecture.is_none() && script.position == 0).then_some("true")} onclick={send(dispatch, Jump::Back)}>{ localized("compare-back") }</button>
                <button type="button" class="solid" aria-disabled={(in_lecture.is_none() && script.position == script.moves.len()).then_some("true")} onclick={send(dispatch, Playback::Step)}>{ localized("compare-next") }</button>
                <p role="status"><span class="quiet">{ say("compare-place", &place) }</span>{ " " }{ last_move_text(script.past()) }</p>
            </div>
            <div class="compare-sides">{ for [ComparedProtocol::Raft, ComparedProtocol::MultiPaxos].map(|protocol| side(dispatch, &comparison, protocol)) }</div>
            { controls(dispatch, script, &comparison) }
            <p class="quiet">{ localized("compare-legend") }</p>
            <p class="starts">
                { for comparison.sides.iter().map(sandbox_link) }
                { super::section::link(&Section::Raft) }
            </p>
            if presentation.is_blank { { super::presentation::blank_screen(dispatch) } }
        </main>
    }
}

fn side(dispatch: &Dispatch, comparison: &Comparison, protocol: ComparedProtocol) -> Html {
    let at = protocol as usize;
    let name = comparison.sides[at].world().setup().label();
    html! {
        <section aria-label={name.clone()}>
            <header>
                <h2>{ &name }</h2>
                <button type="button" class="line small" aria-label={format!("{name}: {}", say("command-what-if", &[]))}
                    onclick={send(dispatch, WhatIfAction::OpenCompared(protocol))}>{ localized("command-what-if") }</button>
            </header>
            { static_grid(comparison.grids[at].clone()) }
            <div aria-live="polite">
                for difference in &comparison.differences {
                    <p><b>{ difference.topic.title() }</b>{ " " }{ &difference.sentences[at] }</p>
                }
            </div>
        </section>
    }
}

fn sandbox_link(side: &Side) -> Html {
    let label = say("compare-open", &[("protocol", side.world().setup().label().into())]);
    html! {
        if let Ok(href) = write_link(&Run::of_line(&side.history, Terms::Standard, None)) {
            <a class="button line" {href}>{ label }</a>
        }
    }
}

/// Renders each kind of move, with a chip per server. A second press undoes a crash or a cut.
fn controls(dispatch: &Dispatch, script: &ComparedScript, comparison: &Comparison) -> Html {
    let is_full = script.position == ComparedScript::MOVES_MAX;
    let is_down = |id| comparison.sides[0].world().is_down(id);
    let leads = |id| comparison.sides.iter().any(|side| side.world().node(id).leads());
    let chip = |id, key: &str, next: Option<Move>, is_pressed: Option<bool>| {
        let go = |next| Navigation::Go(Route::Section(Section::Compare(script.then(next))));
        let onclick = next.filter(|_| !is_full).map(|next| send(dispatch, go(next)));
        html! {
            <button type="button" class="line small" aria-label={format!("{}: {}", server_name(id), say(key, &[]))}
                aria-disabled={onclick.is_none().then_some("true")} aria-pressed={is_pressed.map(flag)} {onclick}>{ server_name(id) }</button>
        }
    };
    let group = |key, chip: &dyn Fn(NodeId, &str) -> Html| {
        html! { <li><b>{ localized(key) }</b>{ for (0..SERVERS).map(|id| chip(NodeId(id), key)) }</li> }
    };
    let crash = |id| if is_down(id) { Move::Restart(id) } else { Move::Crash(id) };
    let cut_off = |id: NodeId| Move::split(NodeSet(comparison.apart.0 ^ 1 << id.0));
    let groups = [
        group("fire-take-over", &|id, key| chip(id, key, (!is_down(id)).then_some(Move::Lead(id)), None)),
        group("compare-request", &|id, key| chip(id, key, leads(id).then_some(Move::Request(id)), None)),
        group("fire-heartbeat", &|id, key| chip(id, key, leads(id).then_some(Move::Heartbeat(id)), None)),
        group("offer-crash", &|id, key| chip(id, key, Some(crash(id)), Some(is_down(id)))),
        group("compare-cut-off", &|id, key| {
            chip(id, key, Some(cut_off(id)), Some(comparison.apart.contains(id)))
        }),
    ];
    html! {
        <section class="compare-moves">
            <h2>{ localized("compare-your-move") }</h2>
            <p class="quiet">{ localized(if is_full { "compare-full" } else { "compare-rules" }) }</p>
            <ul>{ for groups }</ul>
        </section>
    }
}
