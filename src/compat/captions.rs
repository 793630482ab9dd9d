//! The released placement of labels beside tokens. Tokens with the same text share one label.

use super::stage::{Pill, PillState, Stage};
use crate::scene::typesetting::{Font, Placer};
use crate::scene::{Point, Rect};
use crate::sim::MsgId;

/// The width and height of a token at unit 1.
const TOKEN: f32 = 24.0;

/// The label of one or more tokens.
#[deprecated(note = "use `Token::label`")]
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Caption {
    /// The message whose token the label is next to.
    pub id: MsgId,
    /// The label's text.
    pub text: String,
    /// The label's bounds.
    pub rect: Rect,
}

/// The space below a card for its button, at unit 1.
const BUTTON: f32 = 20.0;

impl Stage {
    /// Places the labels clear of cards, tokens and each other, newest message first.
    pub fn captions(&self) -> Vec<Caption> {
        let size = TOKEN * self.unit;
        let mut rest: Vec<&Pill> = self
            .pills
            .iter()
            .filter(|pill| matches!(pill.state, PillState::Flying | PillState::Held))
            .collect();
        let tokens = rest.iter().map(|pill| Rect::around(pill.at, size, size));
        let cards = self
            .cards
            .iter()
            .map(|placed| Rect { height: placed.rect.height + BUTTON * self.unit, ..placed.rect });
        let mut placer = Placer::new(self.size);
        placer.occupy(cards.chain(tokens));
        let mut captions = Vec::new();
        while let Some(&newest) = rest.last() {
            let alike: Vec<&Pill> = rest
                .extract_if(.., |pill| (&pill.label, pill.owner) == (&newest.label, newest.owner))
                .collect();
            let forms = [&newest.label, &newest.short];
            captions.extend(forms.into_iter().find_map(|text| self.caption(text, &alike, &mut placer)));
        }
        captions
    }

    fn caption(&self, text: &str, tokens: &[&Pill], placer: &mut Placer) -> Option<Caption> {
        let width = (Font::STAGE_BOLD.width(text) + 6.0) * self.unit;
        let height = 18.0 * self.unit;
        let across = width.midpoint(TOKEN * self.unit) + 2.0;
        let down = height.midpoint(TOKEN * self.unit) + 1.0;
        let offsets = [
            (0.0, -1.0),
            (0.0, 1.0),
            (1.0, 0.0),
            (-1.0, 0.0),
            (-0.6, -1.0),
            (0.6, -1.0),
            (-0.6, 1.0),
            (0.6, 1.0),
            (0.0, -1.8),
            (0.0, 1.8),
        ];
        let spots = offsets.into_iter().flat_map(|(x, y)| {
            tokens.iter().map(move |token| {
                let rect = Rect::around(
                    Point { x: token.at.x + x * across, y: token.at.y + y * down },
                    width,
                    height,
                );
                (token.id, rect)
            })
        });
        placer.place(spots).map(|(id, rect)| Caption { id, text: text.to_owned(), rect })
    }
}
