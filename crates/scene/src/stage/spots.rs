//! The spots that a token may take, best first. None lies behind the place where the token was last seen.

use super::Size;
use super::emphasis::Prominence;
use super::label::{Form, Labels};
use super::place::{POSITIONS, Point, Rect};
use super::route::Curve;
use super::tokens::{Token, TokenState};
use sim::Packet;

/// The size of a dot's touch target, in pixels. It is larger than the visible dot.
const DOT: f32 = 24.0;
/// The fraction of the way that a waiting dot passes only if it must.
const DOT_SHARE_MAX: f32 = 0.6;
/// The fractions of the way at which a lost message may stop, best first.
const STOPS: [f32; 9] = [0.7, 0.64, 0.76, 0.58, 0.82, 0.5, 0.42, 0.34, 0.26];
/// The displacements that a token may take, as fractions of its size. With each of them it still touches its route.
const NUDGES: [(f32, f32); 9] = [
    (0.0, 0.0),
    (0.0, -0.45),
    (0.0, 0.45),
    (0.4, 0.0),
    (-0.4, 0.0),
    (0.4, 0.4),
    (-0.4, 0.4),
    (0.4, -0.4),
    (-0.4, -0.4),
];

pub(super) fn dot_size(unit: f32) -> Size {
    let side = DOT.max(14.0 * unit);
    Size { width: side, height: side }
}

/// The way in which a token comes to rest.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Stop {
    /// In flight, near the middle of its route.
    Midway,
    /// In flight, at the fraction of its route to which the clock has taken it.
    Timed(f32),
    /// Dropped, or sent across a cut link.
    Short,
    /// Touching the receiver's card.
    AtReceiver,
    /// Thrown back from the receiver.
    Bounced,
}

/// A token that has no place yet.
#[derive(Clone)]
pub(super) struct Draft<'a> {
    pub packet: &'a Packet,
    pub state: TokenState,
    pub stop: Stop,
    pub route: Curve,
    pub labels: Labels,
    pub prominence: Prominence,
    /// The token on the stage that was shown before this one.
    pub earlier: Option<&'a Token>,
}

#[derive(Clone, Copy)]
pub(super) struct Spot {
    /// `None` for a dot.
    pub form: Option<Form>,
    /// The fraction of the route that lies behind it.
    pub share: f32,
    pub rect: Rect,
}

impl Draft<'_> {
    /// Returns the spots for a form of this size. There is at least one. A `reach` above 1 lets the token leave its route.
    pub fn spots(&self, form: Option<Form>, size: Size, reach: f32) -> Vec<Spot> {
        let spot = |share, centre| Spot { form, share, rect: Rect::around(centre, size.width, size.height) };
        let nudged = |share: f32, (right, down): (f32, f32)| {
            let Point { x, y } = self.route.at(share);
            spot(share, Point { x: x + reach * right * size.width, y: y + reach * down * size.height })
        };
        let last_seen = self.earlier.map_or(self.route.from, |token| token.at);
        let is_ahead = |point| !self.route.is_backwards(last_seen, point);
        let reached = Curve::shares().find(|&share| is_ahead(self.route.at(share))).unwrap_or(1.0);
        let shares = self.shares(form, reached);
        let mut spots: Vec<Spot> = if self.stop == Stop::AtReceiver {
            // An arrival keeps close to the receiver, and any other token close to its route.
            shares.iter().flat_map(|&share| NUDGES.map(|nudge| nudged(share, nudge))).collect()
        } else {
            NUDGES.iter().flat_map(|&nudge| shares.iter().map(move |&share| nudged(share, nudge))).collect()
        };
        spots.retain(|spot| is_ahead(spot.rect.centre()));
        if form.is_none() && self.stop == Stop::Midway {
            // A dot would rather step aside than go on, because it may need the room ahead for a label.
            spots.sort_by_cached_key(|spot| spot.share > reached.max(DOT_SHARE_MAX));
        }
        let is_unchanged =
            |token: &Token| token.route.from == self.route.from && token.is_dot == form.is_none();
        if self.stop == Stop::Midway && self.earlier.is_some_and(is_unchanged) {
            spots.insert(0, spot(reached, last_seen));
        } else if self.earlier.is_some() || spots.is_empty() {
            spots.push(spot(reached, last_seen));
        }
        spots
    }

    fn shares(&self, form: Option<Form>, reached: f32) -> Vec<f32> {
        match self.stop {
            Stop::Midway if self.earlier.is_some() => {
                Curve::shares().filter(|&share| share >= reached).step_by(2).collect()
            }
            // A duplicate moves on from its original if there is room ahead.
            Stop::Midway if self.packet.copy_of.is_some() => {
                POSITIONS.into_iter().filter(|&share| share > 0.5).chain(POSITIONS).collect()
            }
            // A dot may also lie close to a card.
            Stop::Midway if form.is_none() => [&POSITIONS[..], &[0.13, 0.87, 0.08, 0.92]].concat(),
            Stop::Midway => POSITIONS.to_vec(),
            Stop::Timed(share)
                if self
                    .earlier
                    .is_some_and(|token| self.route.is_backwards(token.at, self.route.at(share))) =>
            {
                // It waits for the clock to catch up.
                Vec::new()
            }
            Stop::Timed(share) => vec![share],
            Stop::Short | Stop::Bounced => STOPS.to_vec(),
            Stop::AtReceiver => (10..25_u8).rev().map(|step| f32::from(step) / 25.0).collect(),
        }
    }
}
