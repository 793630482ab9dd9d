//! The seats for a quorum of replies, and below them the votes that the replies have reported.

use super::Ballots;
use super::measures::{GAP, vote_text};
use crate::stage::fit::SHORT_LENGTH;
use crate::stage::piece::{Piece, PieceKind, STAR_WIDTH, Tint};
use crate::stage::reports::ReportedVote;
use crate::typesetting::count;
use crate::{Point, Rect, value_slot};
use protocol::{NodeId, NodeSet, Proposal, Set};

const PITCH_MAX: f32 = 54.0;
const BETWEEN_SEATS: f32 = 3.0;
/// The size of a report that has no room for its text.
const DOT: f32 = 9.0;

pub(super) struct Seats {
    pub kind: PieceKind,
    pub tint: Tint,
    pub taken: NodeSet,
    pub need: u32,
}

#[derive(Clone, Copy)]
pub(super) struct SeatsRoom {
    pub line: Rect,
    /// The line for the reports, if there is one.
    pub reports: Option<Rect>,
}

/// A reported vote, and the seat of its sender.
struct Seated<'a> {
    from: NodeId,
    vote: &'a Proposal,
    wins: bool,
    seat: Rect,
}

pub(in crate::stage) fn seat_key(kind: PieceKind, from: NodeId) -> String {
    format!("{} {}", <&str>::from(kind), from.0)
}

impl Ballots<'_> {
    pub(super) fn seats(&self, seats: &Seats, reports: &[ReportedVote], room: SeatsRoom) -> Vec<Piece> {
        // The size of a quorum may be the answer to an open question.
        let need = if self.view.is_secret { 0 } else { seats.need };
        let shown = seats.taken.len().max(need) as usize;
        let pitch = ((room.line.width + BETWEEN_SEATS) / count(shown.max(2))).min(PITCH_MAX);
        let place =
            |index| Rect { x: room.line.x + pitch * count(index), width: pitch - BETWEEN_SEATS, ..room.line };
        let mut pieces = Vec::new();
        let mut seated = Vec::new();
        for (index, from) in seats.taken.iter().enumerate() {
            let seat = place(index);
            let piece = Piece::new(seat_key(seats.kind, from), seats.kind, seat, seats.tint);
            pieces.push(piece.with_text(self.name_forms(from)));
            let report = reports.iter().find(|report| report.from == from);
            seated.extend(report.and_then(|report| {
                Some(Seated { from, vote: report.vote.as_ref()?, wins: report.wins, seat })
            }));
        }
        // Names on only some seats would suggest that the others are empty.
        if pieces.iter().any(|piece| piece.text.is_empty()) {
            for piece in &mut pieces {
                piece.text.clear();
            }
        }
        let empty =
            |index| Piece::new(format!("seat {index}"), PieceKind::EmptySeat, place(index), Tint::Neutral);
        pieces.extend((pieces.len()..shown).map(empty));
        pieces.extend(self.reports(&seated, room.reports));
        pieces
    }

    fn name_forms(&self, node: NodeId) -> [String; 2] {
        // A proposer that counts a duplicate credits it to a node that does not exist.
        if node.index() >= self.view.setup().size() {
            return ["×2".to_owned(), String::new()];
        }
        let name = self.view.notation().node(node);
        [SHORT_LENGTH, 3].map(|length| self.short.name(&name, length))
    }

    /// Writes as many reports as fit, the highest first. The others are dots on their seats.
    fn reports(&self, seated: &[Seated<'_>], line: Option<Rect>) -> Vec<Piece> {
        let key = |report: &Seated<'_>| format!("report {}", report.from.0);
        let mut written: Vec<(&Seated<'_>, Piece)> = Vec::new();
        if let Some(line) = line {
            written.extend(
                seated
                    .iter()
                    .map(|report| (report, self.report(key(report), report.vote, report.wins, line))),
            );
            while written.iter().map(|(_, piece)| piece.rect.width + 2.0).sum::<f32>() > line.width + 2.0 {
                let lowest =
                    (0..written.len()).min_by_key(|&at| (written[at].0.wins, written[at].0.vote.ballot));
                written.remove(lowest.unwrap_or(0));
            }
            // Picking the highest of several votes would answer an open question.
            let votes: Set<&Proposal> = written.iter().map(|(report, _)| report.vote).collect();
            if self.view.is_secret && seated.iter().any(|report| !votes.contains(&report.vote)) {
                written.clear();
            }
            line_up(&mut written, line);
        }
        let piece = |report: &Seated<'_>| {
            let whole = written.iter().find(|(other, _)| other.from == report.from);
            if let Some((_, piece)) = whole {
                return piece.clone();
            }
            let foot = Point { x: report.seat.centre().x, y: report.seat.bottom() + DOT / 4.0 };
            let kind = if report.wins { PieceKind::Winner } else { PieceKind::Report };
            let tint = Tint::Value(value_slot(self.view.world, &report.vote.value));
            Piece::new(key(report), kind, Rect::around(foot, DOT, DOT), tint)
        };
        seated.iter().map(piece).collect()
    }

    /// Returns a vote with its ballot, in the middle of a line.
    pub(super) fn report(&self, key: String, vote: &Proposal, wins: bool, line: Rect) -> Piece {
        let kind = if wins { PieceKind::Winner } else { PieceKind::Report };
        let [ballot, bare] = self.ballot_forms(vote.ballot);
        let value = |length| self.short.value(vote.value.as_str(), length);
        let forms = [vote_text(&ballot, &value(SHORT_LENGTH)), vote_text(&ballot, &value(3)), bare];
        let tint = Tint::Value(value_slot(self.view.world, &vote.value));
        let piece = Piece::new(key, kind, line, tint).with_text(forms);
        let width = piece.font().width(&piece.text) + 2.0 * GAP + if wins { STAR_WIDTH } else { 0.0 };
        Piece { rect: Rect::around(line.centre(), width.min(line.width), line.height - 1.0), ..piece }
    }
}

/// Moves each report as close to its seat as its neighbours and the line allow.
fn line_up(reports: &mut [(&Seated<'_>, Piece)], line: Rect) {
    let mut left = line.x;
    for (report, piece) in reports.iter_mut() {
        piece.rect.x = (report.seat.centre().x - piece.rect.width / 2.0).max(left);
        left = piece.rect.right() + 2.0;
    }
    let mut right = line.right();
    for (_, piece) in reports.iter_mut().rev() {
        piece.rect.x = piece.rect.x.min(right - piece.rect.width);
        right = piece.rect.x - 2.0;
    }
}
