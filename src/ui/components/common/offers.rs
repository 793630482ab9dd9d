//! Buttons for the available actions, in the stage's menu and the inspector.

use super::moves::Move;
use super::words::localized_attr;
use crate::picture::number as px;
use crate::scene::{Offer, Point, Target};
use crate::ui::store::target_attribute;
use yew::prelude::*;

/// Renders a button for each offer, with its shortcut.
pub fn buttons(offers: &[Offer], class: &'static str) -> Html {
    let button = |offer: &Offer| {
        html! {
            <Move {class} verb={offer.verb} event={offer.event.clone()}>
                { &offer.label }
                if let Some(key) = offer.verb.key() {
                    <kbd aria-hidden="true">{ key }</kbd>
                }
            </Move>
        }
    };
    offers.iter().map(button).collect()
}

/// Renders a target's menu at a point, or nothing if there are no offers. `share` is the fraction of the menu to the
/// left of the point. It equals the fraction of the space on that side, so that the menu is never clipped.
pub fn menu(at: Point, share: f32, target: Target, offers: &[Offer]) -> Html {
    if offers.is_empty() {
        return Html::default();
    }
    let swallow = Callback::from(|event: MouseEvent| event.stop_propagation());
    html! {
        <div class="menu" role="toolbar" aria-label={localized_attr("menu-label")} onclick={swallow}
            data-target={target_attribute(target)} style={format!("left:{}px;top:{}px;--share:{}", px(at.x), px(at.y), px(share))}>
            { buttons(offers, "") }
        </div>
    }
}
