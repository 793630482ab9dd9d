//! The shapes of a box on a lane.

use super::canvas::{Canvas, point};
use crate::Rect;
use crate::diagram::badges::{Badge, TICK};
use crate::diagram::{DiagramInk, Tone};
use crate::typesetting::Font;

impl Canvas {
    pub(super) fn badge(&mut self, rect: Rect, badge: &Badge) {
        let centre = rect.centre();
        let sign = DiagramInk::Sign(badge.tone);
        match badge.ink {
            DiagramInk::Timer => {
                self.circle(centre, 6.5, badge.ink);
                self.line(centre, point(centre.x, centre.y - 4.5), sign);
                self.line(centre, point(centre.x + 3.5, centre.y), sign);
            }
            TICK => self.tick(centre, badge.tone),
            DiagramInk::Result(_) => self.plate(rect, rect.height / 2.0, badge.ink),
            DiagramInk::Refusal => self.refusal(rect),
            _ => self.plate(rect, 5.0, badge.ink),
        }
        let Some((report, tone)) = &badge.report else {
            return self.text(centre, &badge.text, Font::STAGE_BOLD, badge.tone);
        };
        let divider = rect.x + badge.text_width();
        self.line(point(divider, rect.y), point(divider, rect.bottom()), DiagramInk::Divider(badge.tone));
        self.text(point(f32::midpoint(rect.x, divider), centre.y), &badge.text, Font::STAGE_BOLD, badge.tone);
        self.text(point(f32::midpoint(divider, rect.right()), centre.y), report, Font::STAGE, *tone);
    }

    /// A refused message is struck out. The stroke passes behind the shape, so that its text stays legible.
    pub(super) fn refusal(&mut self, rect: Rect) {
        let around = rect.inset(-3.0);
        self.line(
            point(around.x, around.bottom()),
            point(around.right(), around.y),
            DiagramInk::Sign(Tone::Ink),
        );
        self.octagon(rect, DiagramInk::Refusal);
    }
}
