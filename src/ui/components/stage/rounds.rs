//! The bar that delivers or drops a broadcast, or its replies, in one gesture.

use crate::app::{Fate, LayoutChange, Simulation};
use crate::protocol::saturating_u32;
use crate::scene::{self, Round};
use crate::sim::{Event, MsgId};
use crate::text::say;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::moves::use_restrictions;
use crate::ui::components::common::words::{button, flag, localized, localized_attr, nothing};
use crate::ui::store::{Store, send, slot_attribute, use_dispatch, use_language};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct RoundBarProps {
    pub state: Store,
    /// The state on the stage, which lags behind while messages travel.
    pub shown: Store,
}

/// Shows the newest round. A menu holds the older ones, and the controls that take several steps at once.
#[component]
pub fn RoundBar(RoundBarProps { state, shown }: &RoundBarProps) -> Html {
    let dispatch = &use_dispatch();
    let Some((session, view)) = state.session().zip(state.view()) else { return nothing() };
    let mut rounds = if session.is_playing { Vec::new() } else { scene::rounds(&session.history, &view) };
    // The buttons already act on the next round, but the bar does not name it before it has been sent.
    if let Some((earlier, view)) = shown.session().zip(shown.view()).filter(|_| shown != state)
        && let Some((next, travelling)) =
            rounds.first_mut().zip(scene::rounds(&earlier.history, &view).first())
    {
        (next.label, next.hue) = (travelling.label.clone(), travelling.hue);
    }
    let controls = |round: &Round| {
        html! { <RoundControls key={round.messages().last().map_or(0, |id| id.0)} round={round.clone()} /> }
    };
    let older = saturating_u32(rounds.len().saturating_sub(1));
    let shortcuts = html! {
        <p class="round-shortcuts">
            if scene::has_routine_steps(view.setup()) {
                <label title={localized_attr("round-automatic-hint")}>
                    <input type="checkbox" checked={state.layout().preferences.automatic_steps}
                        onchange={send(dispatch, LayoutChange::ToggleAutomaticSteps)} />
                    { localized("round-automatic") }
                </label>
            }
            if !rounds.is_empty() && state.task().is_none() {
                <button type="button" class="line" onclick={send(dispatch, Simulation::Finish(None))}>{ icon("decide") }{ localized("command-finish") }</button>
            }
        </p>
    };
    html! {
        <div class="rounds" role="group" aria-label={localized_attr("round-list")}>
            { for rounds.first().map(controls) }
            // The key closes the menu after each step.
            { for [html! {
                <details class="round-more" key={session.history.cursor().0} data-empty={flag(older == 0)}>
                    <summary aria-label={say("round-more", &[("count", older.into())])}>
                        { if older == 0 { "…".to_owned() } else { format!("+{older}") } }
                    </summary>
                    <div>{ for rounds.iter().skip(1).map(controls) }{ shortcuts.clone() }</div>
                </details>
            }] }
            { shortcuts }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct RoundProps {
    pub round: Round,
}

#[component]
fn RoundControls(RoundProps { round }: &RoundProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    // The ticked messages, while the list of nodes is open.
    let picked = use_state(|| None::<Vec<MsgId>>);
    let messages = round.messages();
    let pick = |next: Option<Vec<MsgId>>| {
        let picked = picked.clone();
        Callback::from(move |_: MouseEvent| picked.set(next.clone()))
    };
    let may_drop = !use_restrictions().forbid(&Event::Drop(MsgId::default()));
    let all = |class: &'static str, label, fate| {
        let is_forbidden = fate == Fate::Drop && !may_drop;
        html! {
            <button type="button" {class} disabled={is_forbidden} title={is_forbidden.then(|| localized_attr("move-disabled"))}
                onclick={send(&dispatch, Simulation::Messages(fate, messages.clone()))}>{ localized(label) }</button>
        }
    };
    let choices = picked.as_ref().map(|ticked| {
        let toggled = |own: &[MsgId]| -> Vec<MsgId> { messages.iter().copied().filter(|id| ticked.contains(id) != own.contains(id)).collect() };
        let (close, deliver) = (pick(None), send(&dispatch, Simulation::Messages(Fate::Deliver, toggled(&[]))));
        let others = messages.iter().copied().filter(|id| !ticked.contains(id)).collect();
        let drop_others = send(&dispatch, Simulation::Messages(Fate::Drop, others));
        let onclick = move |event| {
            close.emit(event);
            deliver.emit(());
        };
        html! {
            <>
                for (name, own) in &round.nodes {
                    <label><input type="checkbox" checked={ticked.contains(&own[0])} onclick={pick(Some(toggled(own)))} />{ name }</label>
                }
                <button type="button" class="solid" disabled={ticked.is_empty()} {onclick}>{ localized("offer-deliver") }</button>
                if may_drop && !ticked.is_empty() && ticked.len() < messages.len() { { button("line", localized("round-drop-others"), drop_others) } }
            </>
        }
    });
    html! {
        <div class="round" role="group" aria-label={round.label.clone()} data-kind={round.kind.key()} data-owner={round.hue.map(slot_attribute)}
            data-open={flag(choices.is_some())}>
            <b title={round.label.clone()}>{ &round.label }</b>
            <span>{ format!("×{}", messages.len()) }</span>
            if choices.is_none() {
                { all("line usual", "round-deliver", Fate::Deliver) }
            }
            if round.nodes.len() > 1 || choices.is_some() {
                <button type="button" class="line" aria-expanded={flag(choices.is_some())} onclick={pick(choices.is_none().then(Vec::new))}>
                    { localized(if round.is_by_sender { "round-only-from" } else { "round-only-to" }) }
                </button>
            }
            { choices.unwrap_or_else(|| all("line", "round-drop", Fate::Drop)) }
        </div>
    }
}
