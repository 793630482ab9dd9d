//! The bar that delivers or drops a broadcast, or its replies, in one gesture.

use crate::app::{Fate, Simulation};
use crate::scene::Round;
use crate::sim::MsgId;
use crate::ui::components::common::words::{button, flag, localized, localized_attr};
use crate::ui::store::{send, slot_attribute, use_dispatch, use_language};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct RoundBarProps {
    pub rounds: Vec<Round>,
}

#[component]
pub fn RoundBar(RoundBarProps { rounds }: &RoundBarProps) -> Html {
    use_language();
    html! {
        <div class="rounds" role="group" aria-label={localized_attr("round-list")}>
            for round in rounds {
                <RoundControls key={round.messages().last().map_or(0, |id| id.0)} round={round.clone()} />
            }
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
    let all = |class, label, fate| {
        button(class, localized(label), send(&dispatch, Simulation::Messages(fate, messages.clone())))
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
                if !ticked.is_empty() && ticked.len() < messages.len() { { button("line", localized("round-drop-others"), drop_others) } }
            </>
        }
    });
    html! {
        <div class="round" role="group" aria-label={round.label.clone()} data-kind={round.kind.key()} data-owner={slot_attribute(round.owner)}>
            <b>{ &round.label }</b>
            <span>{ format!("×{}", messages.len()) }</span>
            if choices.is_none() {
                { all("solid", "round-deliver", Fate::Deliver) }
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
