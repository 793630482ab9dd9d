//! The desks of proposers and learners: a value, and the seats for the replies that they count.

use super::measures::{DISC, GAP, HEAD, PADDING, REPORT_LINE, SEAT_LINE, VALUE_LINE};
use super::seats::{Seats, SeatsRoom};
use super::{Ballots, Subject};
use crate::protocols::synod::state::{adopted, learner, proposer};
use crate::stage::piece::{Piece, PieceKind, Tint};
use crate::{Rect, node_slot};
use protocol::synod::{Learning, Proposer};
use protocol::{FieldKey, FieldValue, NodeId, Phase, Value};
use sim::World;

/// What a node does with the value on its desk.
#[derive(Clone, Copy, PartialEq, strum::IntoStaticStr)]
enum Stance {
    #[strum(serialize = "desk-wants")]
    Wants,
    #[strum(serialize = "desk-adopts")]
    Adopts,
    #[strum(serialize = "desk-proposes")]
    Proposes,
    #[strum(serialize = "field-learned")]
    Learned,
}

impl Ballots<'_> {
    pub(super) fn proposer(&self, subject: Subject<'_>) -> Vec<Piece> {
        let measures = &self.measures;
        let line = |y, height| Rect { x: PADDING, y, width: subject.width - 2.0 * PADDING, height };
        let values = line(HEAD + (VALUE_LINE - DISC) / 2.0, DISC);
        if measures.has_small_desks {
            let (values, seats) = split(values, measures.values() + GAP);
            let seats =
                SeatsRoom { line: Rect::around(seats.centre(), seats.width, SEAT_LINE), reports: None };
            return [self.value(subject, None, values), self.replies(subject, None, seats)].concat();
        }
        let (value_caption, values) = split(values, measures.caption);
        let (seats_caption, seats) = split(line(HEAD + VALUE_LINE, SEAT_LINE), measures.caption);
        let reports = Some(line(HEAD + VALUE_LINE + SEAT_LINE, REPORT_LINE));
        let value = self.value(subject, Some(value_caption), values);
        [value, self.replies(subject, Some(seats_caption), SeatsRoom { line: seats, reports })].concat()
    }

    /// A server's desk has two lines, between its name and its columns.
    pub(super) fn server(&self, subject: Subject<'_>) -> Vec<Piece> {
        let measures = &self.measures;
        let width = measures.server_value() + measures.server_seats();
        let upper = Rect { x: measures.name, y: GAP, width, height: SEAT_LINE };
        let lower = Rect { y: upper.bottom(), height: subject.height - upper.bottom() - GAP, ..upper };
        let (caption, seats) = split(upper, measures.server_value());
        let (values, reports) = split(lower, measures.server_value());
        let reports = Some(Rect { height: REPORT_LINE, ..reports });
        let value = self.value(subject, Some(caption), Rect { width: values.width - GAP, ..values });
        [value, self.replies(subject, None, SeatsRoom { line: seats, reports })].concat()
    }

    pub(super) fn learner(&self, subject: Subject<'_>) -> Vec<Piece> {
        let Some(learner) = learner(subject.world.node(subject.node)) else { return Vec::new() };
        let line = |y, height| Rect { x: PADDING, y, width: subject.width - 2.0 * PADDING, height };
        let place = line(HEAD + (VALUE_LINE - DISC) / 2.0, DISC);
        let mut pieces = vec![if let Some(value) = &learner.learned {
            self.disc("learned".to_owned(), PieceKind::Learned, value, place)
        } else {
            let place = Rect::around(place.centre(), DISC, DISC);
            Piece::new("unlearned", PieceKind::EmptySeat, place, Tint::Neutral).with_text(["?".to_owned()])
        }];
        if self.config.learning == Learning::Direct && subject.height > HEAD + VALUE_LINE + SEAT_LINE {
            // The votes behind the learned value matter most, and otherwise those in the highest ballot.
            let supports = |vote: &Value| learner.learned.as_ref().is_none_or(|learned| learned == vote);
            let tallies = learner.votes.iter().filter(|(vote, _)| supports(&vote.value));
            let tally =
                tallies.max_by_key(|(_, voters)| learner.learned.is_some() && self.config.chooses(**voters));
            let seats = Seats {
                kind: PieceKind::VoteSeat,
                tint: Tint::Neutral,
                taken: tally.map_or_default(|(_, voters)| *voters),
                need: self.config.accept_quorum(),
            };
            let reports = line(HEAD + VALUE_LINE + SEAT_LINE, REPORT_LINE);
            pieces.extend(self.seats(
                &seats,
                &[],
                SeatsRoom { line: line(HEAD + VALUE_LINE, SEAT_LINE), reports: None },
            ));
            pieces.extend(tally.map(|(vote, _)| self.report("tally".to_owned(), vote, false, reports)));
        }
        pieces
    }

    /// Whether a proposer's seats hold its promises. They stay for the step that proposes, because they explain its value.
    pub(super) fn shows_promises(&self, world: &World, node: NodeId) -> bool {
        let ballot =
            |world: &World| proposer(world.node(node))?.proposal.as_ref().map(|proposal| proposal.ballot);
        let Some(state) = proposer(world.node(node)) else { return false };
        let has_just_proposed = self.view.before.is_some_and(|before| ballot(before) != ballot(world));
        state.phase == Phase::Preparing
            || has_just_proposed && state.phase == Phase::Accepting && state.acceptances.is_empty()
    }

    fn stance(&self, subject: Subject<'_>, state: &Proposer) -> Option<(Stance, Value)> {
        let announced = subject.world.fields(subject.node).into_iter().find_map(|field| match field.value {
            FieldValue::Value(value) if field.key == FieldKey::Learned && state.phase == Phase::Idle => value,
            _ => None,
        });
        // The adopted value may be the answer to an open question.
        let adopted = adopted(subject.world, subject.node).filter(|_| !self.view.is_secret);
        match (&state.proposal, adopted) {
            (Some(own), _) if state.phase == Phase::Chosen => Some((Stance::Learned, own.value.clone())),
            (Some(own), _) => Some((Stance::Proposes, own.value.clone())),
            (None, Some(vote)) => Some((Stance::Adopts, vote.value.clone())),
            (None, None) => announced
                .map(|value| (Stance::Learned, value))
                .or_else(|| Some((Stance::Wants, state.wants.clone()?))),
        }
    }

    /// Returns a proposer's value and its caption. Its own value is struck out if it has adopted another.
    fn value(&self, subject: Subject<'_>, caption: Option<Rect>, room: Rect) -> Vec<Piece> {
        let Some(state) = proposer(subject.world.node(subject.node)) else { return Vec::new() };
        let Some((stance, value)) = self.stance(subject, state) else { return Vec::new() };
        let abandoned = state.wants.as_ref().filter(|&own| *own != value);
        let width = if abandoned.is_some() {
            ((room.width - GAP) / 2.0).max(self.measures.value)
        } else {
            room.width
        };
        let at = |x, piece: Piece| Piece { rect: Rect { x, ..piece.rect }, ..piece };
        let (key, kind) = match stance {
            Stance::Learned => ("learned".to_owned(), PieceKind::Learned),
            _ => (format!("value {value}"), PieceKind::Proposal),
        };
        let disc = |key, kind, value, width| self.disc(key, kind, value, Rect { width, ..room });
        let mut pieces = Vec::from_iter(caption.map(|rect| self.caption("stance", stance.into(), rect)));
        let own = abandoned.map(|own| {
            at(room.x, disc("abandoned".to_owned(), PieceKind::Abandoned, own, room.width - GAP - width))
        });
        let x = own.as_ref().map_or(room.x, |own| own.rect.right() + GAP);
        pieces.extend(own);
        pieces.push(at(x, disc(key, kind, &value, width)));
        pieces
    }

    /// Returns a proposer's seats, for its promises or its votes, and their caption.
    fn replies(&self, subject: Subject<'_>, caption: Option<Rect>, room: SeatsRoom) -> Vec<Piece> {
        let Some(state) =
            proposer(subject.world.node(subject.node)).filter(|state| state.phase != Phase::Idle)
        else {
            return Vec::new();
        };
        let tint = node_slot(self.view.setup(), subject.node).map_or(Tint::Neutral, Tint::Owner);
        let (word, reports, seats) = if self.shows_promises(subject.world, subject.node) {
            let need = self.config.promise_quorum();
            (
                "field-promises",
                subject.reports,
                Seats { kind: PieceKind::PromiseSeat, tint, taken: state.promises, need },
            )
        } else {
            let need = self.config.accept_quorum();
            ("desk-votes", &[][..], Seats { kind: PieceKind::VoteSeat, tint, taken: state.acceptances, need })
        };
        let caption = caption.map(|rect| self.caption("replies", word, rect));
        caption.into_iter().chain(self.seats(&seats, reports, room)).collect()
    }

    fn caption(&self, key: &str, word: &str, rect: Rect) -> Piece {
        Piece::new(key, PieceKind::Caption, rect, Tint::Neutral)
            .with_text([self.view.notation().say(word, &[])])
    }
}

/// Divides a line after this width.
fn split(line: Rect, width: f32) -> (Rect, Rect) {
    (Rect { width, ..line }, Rect { x: line.x + width, width: line.width - width, ..line })
}
