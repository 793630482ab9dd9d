//! The place of a menu on the stage.

use super::popover::{Axis, Obstacle, next_to};
use super::{Point, Rect, Size, StageLayout};
use crate::scene::Target;

/// The size of a message's menu on a laptop, and of the spot at which a link is selected, in pixels.
const USUAL_MENU: Size = Size { width: 320.0, height: 40.0 };
const LINK_SPOT: f32 = 20.0;

impl StageLayout {
    /// Returns the middle of the upper edge of a target's menu, which lies next to the target.
    pub fn menu_place(&self, target: Target) -> Option<Point> {
        self.menu_rect(target, USUAL_MENU).map(|menu| Point { x: menu.centre().x, y: menu.y })
    }

    /// Places a menu of this size next to its target, where it hides the least.
    pub fn menu_rect(&self, target: Target, menu: Size) -> Option<Rect> {
        let in_flight = self.tokens.iter().filter(|token| token.state.is_in_flight());
        let messages = in_flight.map(|token| Obstacle::major(token.rect(self.unit)));
        let cards = self.nodes.iter().map(|node| Obstacle::major(node.rect));
        let buttons =
            self.nodes.iter().flat_map(|node| &node.buttons).filter(|placed| placed.button.is_natural);
        let buttons = buttons.map(|placed| Obstacle::minor(placed.label.rect));
        let obstacles: Vec<Obstacle> = messages.chain(cards).chain(buttons).collect();
        // Above or below a card, a menu could belong to its neighbour.
        let axis = if matches!(target, Target::Node(_)) { Axis::Horizontal } else { Axis::Vertical };
        Some(next_to(self.rect_of(target)?, menu, axis, &obstacles, self.size))
    }

    /// Returns the bounds of a selected target.
    pub fn rect_of(&self, target: Target) -> Option<Rect> {
        Some(match target {
            Target::Message(id) => {
                let token = self.tokens.iter().find(|token| token.id == id)?;
                // A selected dot shows its label.
                let Size { width, height } = token.label.size(self.unit);
                Rect::around(token.at, width, height)
            }
            Target::Node(node) => self.nodes.iter().find(|placed| placed.card.node == node)?.rect,
            Target::Link(link) => {
                let wire = self.wires.iter().find(|wire| wire.link == link)?;
                Rect::around(wire.from.towards(wire.to, 0.5), LINK_SPOT, LINK_SPOT)
            }
        })
    }
}
