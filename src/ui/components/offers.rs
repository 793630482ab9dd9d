//! Buttons for the available actions, in the stage's menu and the inspector.

use super::words::phrase;
use crate::app::Action;
use crate::picture::number as px;
use crate::scene::{Offer, Point, Target};
use crate::ui::store::{Dispatch, send, target_attribute};
use yew::prelude::*;

/// A button for each offer, with the key that does the same.
pub fn buttons(dispatch: &Dispatch, offers: &[Offer], class: &'static str) -> Html {
    let button = |offer: &Offer| {
        html! {
            <button type="button" {class} data-verb={offer.verb.name()} onclick={send(dispatch, Action::Do(offer.event.clone()))}>
                { &offer.label }
                if let Some(key) = offer.verb.key() {
                    <kbd aria-hidden="true">{ key }</kbd>
                }
            </button>
        }
    };
    offers.iter().map(button).collect()
}

/// What can be done with something, at a point beside it; nothing if there is nothing to do. The share of the menu to the left of
/// that point is that of the room there, so that it is never cut off.
pub fn menu(dispatch: &Dispatch, at: Point, share: f32, target: Target, offers: &[Offer]) -> Html {
    if offers.is_empty() {
        return Html::default();
    }
    let swallow = Callback::from(|event: MouseEvent| event.stop_propagation());
    html! {
        <div class="menu" role="toolbar" aria-label={phrase("menu-label")} onclick={swallow}
            data-target={target_attribute(target)} style={format!("left:{}px;top:{}px;--share:{}", px(at.x), px(at.y), px(share))}>
            { buttons(dispatch, offers, "") }
        </div>
    }
}
