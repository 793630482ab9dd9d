//! What is drawn around the rows, because no node knows it: the ballots, the votes that chose a value, the latest quorum
//! of promises, and the acceptors in both.

use super::measures::GAP;
use super::{BallotColumn, Ballots};
use crate::protocols::synod::state::first_choices;
use crate::stage::fit::SHORT_LENGTH;
use crate::stage::piece::{Piece, PieceKind, Tint};
use crate::stage::rows::{self, Key, NOTE_HEIGHT, OUTLINE_MARGIN, Quorum, above_rows};
use crate::typesetting::{Font, Placer};
use crate::{Curve, NodeLayout, Point, Rect, owner_slot};
use protocol::Role;
use text::say;

/// The way by which an adopted value has come from an acceptor's vote.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ribbon {
    /// From the vote to the proposer's value.
    pub route: Curve,
    /// The value's colour.
    pub tint: Tint,
    /// Whether the current step adopts the value.
    pub is_new: bool,
}

impl Ribbon {
    pub(super) fn new(from: Point, disc: &Piece, is_new: bool, unit: f32) -> Self {
        let to = Point { x: disc.rect.right() + unit, y: disc.rect.centre().y };
        // It starts beside the vote, so as not to cover it.
        let from = Point { x: from.x - disc.rect.width / 2.0 - GAP * unit, ..from };
        let middle = from.x.midpoint(to.x);
        let via = Some([Point { x: middle, ..from }, Point { x: middle, ..to }]);
        Ribbon { route: Curve { from, via, to }, tint: disc.tint, is_new }
    }
}

/// A quorum in one column, and the forms of its note, longest first.
type Noted = (Quorum, Vec<String>);

impl Ballots<'_> {
    pub(super) fn quorums(&self, rows: &[&NodeLayout], block: Rect, placer: &mut Placer) -> Vec<Piece> {
        let mut pieces = Vec::new();
        let chosen = self.chosen_quorums();
        let promised =
            self.promise_quorum().filter(|(own, _)| chosen.iter().all(|(other, _)| other.span != own.span));
        for noted @ (quorum, _) in chosen.iter().chain(&promised) {
            pieces.extend(quorum.outlines(rows, self.unit));
            pieces.extend(self.count(noted, block, placer));
        }
        if let Some(((chosen, _), (promised, _))) = chosen.first().zip(promised.as_ref()) {
            let in_both = chosen.members.intersection(promised.members);
            let is_new = chosen.is_new || promised.is_new;
            let meeting: Vec<&NodeLayout> =
                rows.iter().copied().filter(|row| in_both.contains(row.card.node)).collect();
            pieces.extend(self.meeting(&meeting, placer).into_iter().map(|piece| piece.appearing_if(is_new)));
        }
        pieces
    }

    pub(super) fn ballot_headings(&self, block: Rect) -> Vec<Piece> {
        let notation = self.view.notation();
        let word = notation.say("card-number", &[]);
        let width = Font::STAGE.width(&word);
        let corner = above_rows(self.columns.start - width - GAP, width);
        let has_corner = !self.columns.ballots.is_empty() && block.x + corner.x * self.unit >= 0.0;
        let corner = Piece::new("corner", PieceKind::Caption, corner, Tint::Neutral).with_text([word]);
        let ballots = self.columns.ballots.iter().map(|&BallotColumn { ballot, x, width }| {
            let key = format!("ballot {} {}", ballot.round, ballot.proposer.0);
            let heading = Piece::new(
                key,
                PieceKind::Note,
                above_rows(x + 1.0, width - 2.0),
                Tint::Owner(owner_slot(ballot)),
            );
            heading.with_text(self.ballot_forms(ballot))
        });
        let folds = self.columns.folds.iter().enumerate().map(|(index, fold)| {
            let rect = above_rows(fold.start, fold.end - fold.start);
            Piece::new(format!("fold {index}"), PieceKind::Note, rect, Tint::Neutral)
                .with_text(["…".to_owned()])
        });
        let all = has_corner.then_some(corner).into_iter().chain(ballots).chain(folds);
        all.map(|piece| piece.placed(Point { x: block.x, y: block.y }, self.unit)).collect()
    }

    /// Returns the title of the rows, which explains the bar and the disc in the deck's words.
    pub(super) fn legend(&self, block: Rect, placer: &mut Placer) -> Vec<Piece> {
        let notation = self.view.notation();
        let role = if self.view.setup().with_role(Role::Server).next().is_some() {
            Role::Server
        } else {
            Role::Acceptor
        };
        let keys = [
            Key::Word(text::plural_role(role)),
            Key::Sample(PieceKind::Bar, notation.say("card-promised", &[])),
            Key::Sample(PieceKind::Vote, notation.say("card-accepted", &[])),
        ];
        rows::legend(&[&keys, &keys[1..], &keys[..1]], block, self.unit, placer)
    }

    fn chosen_quorums(&self) -> Vec<Noted> {
        let world = self.view.world;
        let decided = if self.view.is_secret { Vec::new() } else { first_choices(world) };
        let tint = if decided.len() > 1 { Tint::Fault } else { Tint::Chosen };
        let quorum = |(index, choice): (usize, &&sim::Choice)| {
            let members = world.ledger().acceptors_of(self.view.setup(), choice);
            let value = self.short.value(choice.proposal.value.as_str(), SHORT_LENGTH);
            let args = [
                ("value", value.into()),
                ("have", members.len().into()),
                ("of", self.config.acceptor_count().into()),
            ];
            let quorum = Quorum {
                key: format!("chosen {index}"),
                span: self.columns.of(choice.proposal.ballot)?.span(),
                members,
                tint,
                is_new: self.recent.choices.contains(choice),
            };
            Some((quorum, vec![say("quorum-chose", &args), say("quorum-chose-short", &args)]))
        };
        decided.iter().enumerate().filter_map(quorum).collect()
    }

    fn promise_quorum(&self) -> Option<Noted> {
        let quorum = self.promise_quorum.filter(|_| !self.view.is_secret)?;
        let word = self.view.notation().say("field-promises", &[]);
        let args = [
            ("word", word.into()),
            ("ballot", self.view.notation().ballot(quorum.ballot).into()),
            ("have", quorum.members.len().into()),
            ("of", self.config.acceptor_count().into()),
        ];
        let outlined = Quorum {
            key: format!("promised {} {}", quorum.ballot.round, quorum.ballot.proposer.0),
            span: self.columns.of(quorum.ballot)?.span(),
            members: quorum.members,
            tint: Tint::Owner(owner_slot(quorum.ballot)),
            is_new: quorum.since > self.recent.group.start(),
        };
        Some((outlined, vec![say("quorum-promised-for", &args), say("quorum-promised", &args)]))
    }

    /// Places a quorum's count at an end of its column: a choice at the top, and promises at the bottom.
    fn count(&self, (quorum, notes): &Noted, block: Rect, placer: &mut Placer) -> Option<Piece> {
        let unit = self.unit;
        let height = NOTE_HEIGHT * unit;
        let above = block.y - 2.0 * height - (OUTLINE_MARGIN + 1.5) * unit;
        let below = block.bottom() + (OUTLINE_MARGIN + 1.0) * unit;
        let ends = if matches!(quorum.tint, Tint::Owner(_)) { [below, above] } else { [above, below] };
        let middle = block.x + quorum.span.start.midpoint(quorum.span.end) * unit;
        let mut spots = Vec::new();
        for text in notes {
            let width = (Font::STAGE_BOLD.width(text) + GAP) * unit;
            spots.extend(
                ends.map(|y| {
                    (text.clone(), placer.framed(Rect { x: middle - width / 2.0, y, width, height }))
                }),
            );
        }
        let (text, rect) = placer.place(spots)?;
        let note = Piece::new(quorum.key.clone(), PieceKind::Note, rect, quorum.tint);
        Some(Piece { text, ..note }.appearing_if(quorum.is_new))
    }

    /// Rings the names of the acceptors that are in both quorums, and says so beside the first that has room.
    fn meeting(&self, rows: &[&NodeLayout], placer: &mut Placer) -> Vec<Piece> {
        let unit = self.unit;
        let ring = |row: &&NodeLayout| {
            let name = Rect { width: (self.measures.name - 1.0) * unit, ..row.rect }.inset(2.0 * unit);
            Piece::new(format!("ring {}", row.card.node.0), PieceKind::Outline, name, Tint::Chosen)
        };
        let beside = |word| {
            let text = say(word, &[]);
            let width = (Font::STAGE_BOLD.width(&text) + GAP) * unit;
            let spot = move |row: Rect| Rect {
                x: row.right() + GAP * unit,
                y: row.y,
                width,
                height: NOTE_HEIGHT * unit,
            };
            rows.iter().map(move |row| (text.clone(), spot(row.rect)))
        };
        let words = placer.place(["quorum-both", "quorum-both-short"].into_iter().flat_map(beside));
        let note = words
            .map(|(text, rect)| Piece { text, ..Piece::new("both", PieceKind::Note, rect, Tint::Chosen) });
        rows.iter().map(ring).chain(note).collect()
    }
}
