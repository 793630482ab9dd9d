//! The place of a menu on the stage.

use super::popover::{Axis, Obstacle, next_to};
use super::{Rect, Size, StageLayout};
use crate::Target;

/// The size of the spot at which a link is selected, in pixels.
const LINK_SPOT: f32 = 20.0;

impl StageLayout {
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
                Rect::around(wire.route.at(0.5), LINK_SPOT, LINK_SPOT)
            }
        })
    }
}
