//! Raft beside Multi-Paxos: both logs after each move of a script, and buttons for the student's own moves.

use crate::app::{ComparedScript, Jump, Location, Navigation, Playback, SCRIPTS, Section};
use crate::protocol::{NodeId, NodeSet};
use crate::scene::protocols::raft::comparison::{Comparison, last_move_text, server_name};
use crate::share::{Run, write_link};
use crate::sim::side_by_side::{Move, SERVERS, Side};
use crate::text::{Label as _, Terms, say, spoken};
use crate::ui::components::common::words::{flag, localized, localized_attr};
use crate::ui::components::companion::grid::static_grid;
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CompareProps {
    pub script: ComparedScript,
}

#[component]
pub fn ComparePage(CompareProps { script }: &CompareProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let comparison = use_memo((script.past().to_vec(), spoken()), |(moves, _)| Comparison::after(moves));
    let tab = |name: &str| {
        let is_open = script.name().unwrap_or("own") == name;
        html! { <a class="button line small" href={format!("#/compare/{name}")} aria-current={is_open.then_some("true")}>{ ComparedScript::title(name) }</a> }
    };
    let place =
        [("step", script.position.to_string().into()), ("count", script.moves.len().to_string().into())];
    html! {
        <div class="compare">
            <nav class="actions" aria-label={localized_attr("compare-scripts")}>{ for SCRIPTS.iter().map(|it| tab(it.0)) }{ tab("own") }</nav>
            <div class="compare-step">
                <button type="button" class="line" aria-disabled={(script.position == 0).then_some("true")} onclick={send(dispatch, Jump::Back)}>{ localized("compare-back") }</button>
                <button type="button" class="solid" aria-disabled={(script.position == script.moves.len()).then_some("true")} onclick={send(dispatch, Playback::Step)}>{ localized("compare-next") }</button>
                <p role="status"><span class="quiet">{ say("compare-place", &place) }</span>{ " " }{ last_move_text(script.past()) }</p>
            </div>
            <div class="compare-sides">{ for (0..2).map(|at| side(&comparison, at)) }</div>
            { controls(dispatch, script, &comparison) }
            <p class="quiet">{ localized("compare-legend") }</p>
            <p class="starts">
                { for comparison.sides.iter().map(sandbox_link) }
                { super::section::link(&Section::Raft) }
            </p>
        </div>
    }
}

fn side(comparison: &Comparison, at: usize) -> Html {
    let name = comparison.sides[at].world().setup().label();
    html! {
        <section aria-label={name.clone()}>
            <h2>{ name }</h2>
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

/// Renders each server's moves.
fn controls(dispatch: &Dispatch, script: &ComparedScript, comparison: &Comparison) -> Html {
    let is_full = script.position == ComparedScript::MOVES_MAX;
    let server = |id: NodeId| {
        let is_down = comparison.sides[0].world().is_down(id);
        let leads = comparison.sides.iter().any(|side| side.world().node(id).leads());
        let button = |key: &str, next: Move, is_enabled: bool, is_pressed: Option<bool>| {
            let go = Navigation::Go(Location::Section(Section::Compare(script.then(next))));
            let onclick = (is_enabled && !is_full).then(|| send(dispatch, go));
            html! {
                <button type="button" class="line small" aria-label={format!("{}: {}", server_name(id), say(key, &[]))}
                    aria-disabled={onclick.is_none().then_some("true")} aria-pressed={is_pressed.map(flag)} {onclick}>{ localized(key) }</button>
            }
        };
        let toggled = Move::split(NodeSet(comparison.apart.0 ^ 1 << id.0));
        html! {
            <li>
                <b>{ server_name(id) }</b>
                { button("fire-take-over", Move::Lead(id), !is_down, None) }
                { button("compare-request", Move::Request(id), leads, None) }
                { button("fire-heartbeat", Move::Heartbeat(id), leads, None) }
                { if is_down { button("offer-restart", Move::Restart(id), true, None) } else { button("offer-crash", Move::Crash(id), true, None) } }
                { button("compare-cut-off", toggled, true, Some(comparison.apart.contains(id))) }
            </li>
        }
    };
    html! {
        <section class="compare-moves">
            <h2>{ localized("compare-your-move") }</h2>
            <p class="quiet">{ localized(if is_full { "compare-full" } else { "compare-rules" }) }</p>
            <ul>{ for (0..SERVERS).map(NodeId).map(server) }</ul>
        </section>
    }
}
