//! An acceptor's row: its promise as a bar, its vote as a disc, and its older votes as ghosts.

use super::measures::{DISC, GAP};
use super::{BallotColumn, Ballots, Subject};
use crate::stage::piece::{Piece, PieceKind, Tint};
use crate::{Point, Rect, owner_slot, value_slot};
use protocol::synod::Promises;
use protocol::{Ballot, Proposal};

const BAR_WIDTH: f32 = 4.0;
const GHOST: f32 = 17.0;
/// The size of a ghost that shares its column with another vote.
const SMALL_GHOST: f32 = 9.0;
const PROMISE_FONT_SIZE: u8 = 18;

impl Ballots<'_> {
    pub(super) fn row(&self, subject: Subject<'_>) -> Vec<Piece> {
        let stored = subject.world.known_vote(subject.node, None);
        let stored = stored.as_ref();
        let mut pieces = Vec::new();
        let mut filled: Vec<&BallotColumn> = Vec::new();
        let mut votes = Vec::new();
        let cast =
            subject.world.ledger().acceptances.iter().filter(|(_, voters)| voters.contains(subject.node));
        let older =
            cast.map(|(vote, _)| vote).filter(|vote| stored.is_none_or(|own| !self.is_same(own, vote)));
        for vote in stored.into_iter().chain(older) {
            let Some(column) = self.columns.of(vote.ballot) else { continue };
            let cell = cell(subject, column);
            votes.push(match stored {
                Some(own) if std::ptr::eq(own, vote) => self.vote(vote, cell),
                _ => self.ghost(vote, cell, filled.contains(&column)),
            });
            filled.push(column);
        }
        if let Some((ballot, column)) = subject
            .world
            .known_promise(subject.node)
            .and_then(|ballot| Some((ballot, self.columns.of(ballot)?)))
        {
            pieces.extend(self.promise(ballot, cell(subject, column), filled.contains(&column)));
        }
        // Their order stays the same from step to step, so that the page need not move an element.
        votes.sort_by_cached_key(|vote| vote.key.clone());
        [pieces, votes].concat()
    }

    fn is_same(&self, one: &Proposal, other: &Proposal) -> bool {
        self.view.setup().numbering().compare(one.ballot, other.ballot).is_eq() && one.value == other.value
    }

    fn promise(&self, ballot: Ballot, cell: Rect, holds_vote: bool) -> Vec<Piece> {
        let tint = Tint::Owner(owner_slot(ballot));
        let plain = Piece::new("promise", PieceKind::Promise, cell, tint);
        let forms = self.ballot_forms(ballot).into_iter().filter(|_| !holds_vote);
        let large = Piece { font_size: PROMISE_FONT_SIZE, ..plain.clone() }.with_text(forms.clone().take(1));
        let is_large = !large.text.is_empty() && cell.height >= DISC;
        let number = if is_large { large } else { plain.with_text(forms) };
        let bar = Rect {
            x: cell.x - BAR_WIDTH / 2.0,
            y: cell.y - 1.0,
            width: BAR_WIDTH,
            height: cell.height + 2.0,
        };
        let below = Rect { x: self.columns.start, width: cell.x - self.columns.start, ..cell };
        // An acceptor that breaks its promises closes nothing.
        let is_kept = self.config.switches.promises == Promises::Kept;
        let closed = is_kept.then(|| Piece::new("closed", PieceKind::Closed, below, Tint::Neutral));
        closed.into_iter().chain([number, Piece::new("bar", PieceKind::Bar, bar, tint)]).collect()
    }

    /// A vote keeps its key when it becomes a ghost.
    fn vote_key(&self, vote: &Proposal) -> String {
        let Ballot { round, proposer } = self.view.setup().numbering().canonical(vote.ballot);
        format!("vote {round} {} {}", proposer.0, vote.value)
    }

    fn vote(&self, vote: &Proposal, cell: Rect) -> Piece {
        let width = (cell.width - 2.0 * GAP).max(0.8 * cell.width);
        let room = Rect::around(cell.centre(), width, DISC.min(cell.height - 2.0).min(width + GAP));
        self.disc(self.vote_key(vote), PieceKind::Vote, &vote.value, room)
    }

    /// Only a deliberate bug lets an acceptor vote for two values in one ballot.
    fn ghost(&self, vote: &Proposal, cell: Rect, shares_column: bool) -> Piece {
        if shares_column {
            let corner = Point { x: cell.right() - SMALL_GHOST / 2.0, y: cell.bottom() - SMALL_GHOST / 2.0 };
            let tint = Tint::Value(value_slot(self.view.world, &vote.value));
            let rect = Rect::around(corner, SMALL_GHOST, SMALL_GHOST);
            return Piece::new(self.vote_key(vote), PieceKind::Ghost, rect, tint);
        }
        let room = Rect::around(cell.centre(), 0.85 * cell.width, GHOST.min(cell.width));
        self.disc(self.vote_key(vote), PieceKind::Ghost, &vote.value, room)
    }
}

/// Returns the part of a row that belongs to a column.
fn cell(subject: Subject<'_>, column: &BallotColumn) -> Rect {
    let margin = if subject.height > 32.0 { 5.0 } else { 3.0 };
    Rect { x: column.x, y: margin, width: column.width, height: subject.height - 2.0 * margin }
}
