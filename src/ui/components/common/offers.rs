//! Buttons for the available actions, in the stage's menu and the inspector.

use super::moves::Move;
use super::words::localized_attr;
use crate::ui::store::{messages_attribute, target_attribute};
use app::Simulation;
use scene::{Offer, Target};
use sim::MsgId;
use yew::prelude::*;

/// Renders a button for each offer, with its shortcut.
pub fn buttons(offers: &[Offer], class: &'static str) -> Html {
    buttons_for(&[], offers, class)
}

/// Like [`buttons`], but each acts on all these messages if there are several.
pub fn buttons_for(messages: &[MsgId], offers: &[Offer], class: &'static str) -> Html {
    let button = |offer: &Offer| {
        let request = (messages.len() > 1).then(|| Simulation::ApplyToAll(offer.verb, messages.to_vec()));
        html! {
            <Move {class} {request} verb={offer.verb} event={offer.event.clone()}>
                { &offer.label }
                // A key takes the first action of its kind.
                if let Some(key) = offer.verb.key().filter(|_| offers.iter().find(|it| it.verb == offer.verb) == Some(offer)) {
                    <kbd aria-hidden="true">{ key }</kbd>
                }
            </Move>
        }
    };
    offers.iter().map(button).collect()
}

/// Renders a target's menu, for the `messages` of a shared label if it has one.
pub fn menu(target: Target, messages: &[MsgId], buttons: Html) -> Html {
    let swallow = Callback::from(|event: MouseEvent| event.stop_propagation());
    html! {
        <div class="menu" role="toolbar" aria-label={localized_attr("menu-label")} onclick={swallow}
            data-messages={messages_attribute(messages)} data-target={target_attribute(target)}>
            { buttons }
        </div>
    }
}
