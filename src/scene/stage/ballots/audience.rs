//! What is drawn around the rows, because no node knows it: the ballots, the votes that chose a value, the latest quorum
//! of promises, and the acceptors in both.

use super::measures::GAP;
use super::{BallotColumn, Ballots};
use crate::protocol::{NodeSet, Role};
use crate::scene::protocols::synod::state::first_choices;
use crate::scene::stage::arrange::HEADER;
use crate::scene::stage::fit::SHORT_LENGTH;
use crate::scene::stage::piece::{Cue, Piece, PieceKind, Tint};
use crate::scene::typesetting::{Font, Placer};
use crate::scene::{Curve, Face, NodeLayout, Point, Rect, owner_slot};
use crate::text::say;

/// The height of a heading or a note at unit 1.
pub(in crate::scene::stage) const NOTE_HEIGHT: f32 = 17.0;
/// How far an outline reaches above and below its rows.
const OUTLINE_MARGIN: f32 = 2.5;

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

/// Some acceptors in one column.
struct Quorum {
    key: String,
    column: BallotColumn,
    members: NodeSet,
    tint: Tint,
    /// The forms of its note, longest first.
    notes: Vec<String>,
    is_new: bool,
}

impl Ballots<'_> {
    /// Returns the columns in the stage's coordinates.
    pub fn columns(&self, nodes: &[NodeLayout]) -> Vec<BallotColumn> {
        let Some(row) = nodes.iter().find(|node| node.face == Face::Row) else { return Vec::new() };
        let place = |column: &BallotColumn| BallotColumn {
            x: row.rect.x + column.x * self.unit,
            width: column.width * self.unit,
            ..*column
        };
        self.columns.ballots.iter().map(place).collect()
    }

    /// Returns the columns' headings and the legend, and takes their room.
    pub fn headings(&self, nodes: &[NodeLayout], placer: &mut Placer) -> Vec<Piece> {
        let Some(block) = bounds(&rows(nodes)) else { return Vec::new() };
        let headings = self.ballot_headings(block);
        placer.occupy(headings.iter().map(|piece| piece.rect));
        [headings, self.legend(block, placer)].concat()
    }

    /// Returns what only the audience knows, and takes its room.
    pub fn remarks(&self, nodes: &[NodeLayout], placer: &mut Placer) -> Vec<Piece> {
        let rows = rows(nodes);
        let Some(block) = bounds(&rows) else { return Vec::new() };
        let mut pieces = Vec::new();
        pieces
            .extend(nodes.iter().filter(|node| node.card.is_down).filter_map(|node| self.down(node, placer)));
        let chosen = self.chosen_quorums();
        let promised =
            self.promise_quorum().filter(|own| chosen.iter().all(|other| other.column != own.column));
        for quorum in chosen.iter().chain(&promised) {
            pieces.extend(self.outlines(quorum, &rows));
            pieces.extend(self.count(quorum, block, placer));
        }
        if let Some((chosen, promised)) = chosen.first().zip(promised.as_ref()) {
            let in_both = chosen.members.intersection(promised.members);
            let is_new = chosen.is_new || promised.is_new;
            let meeting: Vec<&NodeLayout> =
                rows.iter().copied().filter(|row| in_both.contains(row.card.node)).collect();
            pieces.extend(self.meeting(&meeting, placer).into_iter().map(|piece| with_cue(piece, is_new)));
        }
        pieces
    }

    fn ballot_headings(&self, block: Rect) -> Vec<Piece> {
        let notation = self.view.notation();
        let place = |x, width| Rect { x, y: -NOTE_HEIGHT - OUTLINE_MARGIN - 1.0, width, height: NOTE_HEIGHT };
        let word = notation.say("card-number", &[]);
        let width = Font::STAGE.width(&word);
        let corner = place(self.columns.start - width - GAP, width);
        let has_corner = !self.columns.ballots.is_empty() && block.x + corner.x * self.unit >= 0.0;
        let corner = Piece::new("corner", PieceKind::Caption, corner, Tint::Neutral).with_text([word]);
        let ballots = self.columns.ballots.iter().map(|&BallotColumn { ballot, x, width }| {
            let key = format!("ballot {} {}", ballot.round, ballot.proposer.0);
            let heading = Piece::new(
                key,
                PieceKind::Note,
                place(x + 1.0, width - 2.0),
                Tint::Owner(owner_slot(ballot)),
            );
            heading.with_text(self.ballot_forms(ballot))
        });
        let folds = self.columns.folds.iter().enumerate().map(|(index, fold)| {
            let rect = place(fold.start, fold.end - fold.start);
            Piece::new(format!("fold {index}"), PieceKind::Note, rect, Tint::Neutral)
                .with_text(["…".to_owned()])
        });
        let all = has_corner.then_some(corner).into_iter().chain(ballots).chain(folds);
        all.map(|piece| piece.placed(Point { x: block.x, y: block.y }, self.unit)).collect()
    }

    /// Returns the title of the rows, which explains the bar and the disc in the deck's words.
    fn legend(&self, block: Rect, placer: &mut Placer) -> Vec<Piece> {
        let notation = self.view.notation();
        let role = if self.view.setup().with_role(Role::Server).next().is_some() {
            Role::Server
        } else {
            Role::Acceptor
        };
        let word = |key: &str, text: String, gap: f32| {
            let rect = Rect { x: gap, y: 0.0, width: Font::STAGE.width(&text), height: NOTE_HEIGHT - 1.0 };
            Piece { text, ..Piece::new(key, PieceKind::Caption, rect, Tint::Neutral) }
        };
        let sample = |key: &str, kind, width, height: f32| {
            let rect = Rect { x: 3.0 * GAP, y: (NOTE_HEIGHT - 1.0 - height) / 2.0, width, height };
            Piece::new(key, kind, rect, Tint::Neutral)
        };
        let whole = [
            word("role", crate::text::plural_role(role), 0.0),
            sample("sample bar", PieceKind::Bar, GAP, 14.0),
            word("promised", notation.say("card-promised", &[]), GAP),
            sample("sample vote", PieceKind::Vote, 12.0, 12.0),
            word("accepted", notation.say("card-accepted", &[]), GAP),
        ];
        let forms = [&whole[..], &whole[1..], &whole[..1]].map(|pieces| {
            // So far, each piece's x is the gap before it.
            let mut x = 0.0;
            let mut pieces = pieces.to_vec();
            for piece in &mut pieces {
                piece.rect.x += x;
                x = piece.rect.right();
            }
            let centre = Point { x: block.centre().x, y: HEADER + (NOTE_HEIGHT - 1.0) / 2.0 * self.unit };
            (
                pieces,
                placer.framed(Rect::around(centre, (x + GAP) * self.unit, (NOTE_HEIGHT - 1.0) * self.unit)),
            )
        });
        let Some((pieces, Rect { x, y, .. })) = placer.place(forms) else { return Vec::new() };
        pieces.into_iter().map(|piece| piece.placed(Point { x, y }, self.unit)).collect()
    }

    fn down(&self, node: &NodeLayout, placer: &mut Placer) -> Option<Piece> {
        let text = say("card-down", &[]);
        let width = (Font::STAGE_BOLD.width(&text) + 2.0 * GAP) * self.unit;
        let height = NOTE_HEIGHT * self.unit;
        let card = node.rect;
        let above = card.y - height + 2.0 * self.unit;
        let corners =
            [(card.x, above), (card.x - width, card.y), (card.right(), card.y), (card.x, card.bottom())];
        let rect = placer.place_among(corners.map(|(x, y)| Rect { x, y, width, height }))?;
        let key = format!("down {}", node.card.node.0);
        Some(Piece { text, ..Piece::new(key, PieceKind::Note, rect, Tint::Fault) })
    }

    fn chosen_quorums(&self) -> Vec<Quorum> {
        let world = self.view.world;
        let decided = if self.view.is_secret { Vec::new() } else { first_choices(world) };
        let tint = if decided.len() > 1 { Tint::Fault } else { Tint::Chosen };
        let quorum = |(index, choice): (usize, &&crate::sim::Choice)| {
            let members = world.ledger().acceptors_of(self.view.setup(), choice);
            let value = self.short.value(choice.proposal.value.as_str(), SHORT_LENGTH);
            let args = [
                ("value", value.into()),
                ("have", members.len().into()),
                ("of", self.config.acceptor_count().into()),
            ];
            Some(Quorum {
                key: format!("chosen {index}"),
                column: *self.columns.of(choice.proposal.ballot)?,
                members,
                tint,
                notes: vec![say("quorum-chose", &args), say("quorum-chose-short", &args)],
                is_new: self.recent.choices.contains(choice),
            })
        };
        decided.iter().enumerate().filter_map(quorum).collect()
    }

    fn promise_quorum(&self) -> Option<Quorum> {
        let quorum = self.promise_quorum.filter(|_| !self.view.is_secret)?;
        let word = self.view.notation().say("field-promises", &[]);
        let args = [
            ("word", word.into()),
            ("have", quorum.members.len().into()),
            ("of", self.config.acceptor_count().into()),
        ];
        Some(Quorum {
            key: format!("promised {} {}", quorum.ballot.round, quorum.ballot.proposer.0),
            column: *self.columns.of(quorum.ballot)?,
            members: quorum.members,
            tint: Tint::Owner(owner_slot(quorum.ballot)),
            notes: vec![say("quorum-promised", &args)],
            is_new: self.recent.group.is_some_and(|group| quorum.since > group.start()),
        })
    }

    /// Returns an outline for each run of members that are neighbours.
    fn outlines(&self, quorum: &Quorum, rows: &[&NodeLayout]) -> Vec<Piece> {
        let is_member = |row: &NodeLayout| quorum.members.contains(row.card.node);
        let runs =
            rows.chunk_by(|row, next| is_member(row) && is_member(next)).filter(|run| is_member(run[0]));
        let outline = |run: &[&NodeLayout]| {
            let top = run[0].rect;
            let y = top.y - OUTLINE_MARGIN * self.unit;
            let rect = Rect {
                x: top.x + quorum.column.x * self.unit,
                y,
                width: quorum.column.width * self.unit,
                height: run[run.len() - 1].rect.bottom() + OUTLINE_MARGIN * self.unit - y,
            };
            let key = format!("{} from {}", quorum.key, run[0].card.node.0);
            with_cue(Piece::new(key, PieceKind::Outline, rect, quorum.tint), quorum.is_new)
        };
        runs.map(outline).collect()
    }

    /// Places a quorum's count at an end of its column: a choice at the top, and promises at the bottom.
    fn count(&self, quorum: &Quorum, block: Rect, placer: &mut Placer) -> Option<Piece> {
        let unit = self.unit;
        let height = NOTE_HEIGHT * unit;
        let above = block.y - 2.0 * height - (OUTLINE_MARGIN + 1.5) * unit;
        let below = block.bottom() + (OUTLINE_MARGIN + 1.0) * unit;
        let ends = if matches!(quorum.tint, Tint::Owner(_)) { [below, above] } else { [above, below] };
        let middle = block.x + quorum.column.middle() * unit;
        let mut spots = Vec::new();
        for text in &quorum.notes {
            let width = (Font::STAGE_BOLD.width(text) + GAP) * unit;
            spots.extend(
                ends.map(|y| {
                    (text.clone(), placer.framed(Rect { x: middle - width / 2.0, y, width, height }))
                }),
            );
        }
        let (text, rect) = placer.place(spots)?;
        let note = Piece::new(quorum.key.clone(), PieceKind::Note, rect, quorum.tint);
        Some(with_cue(Piece { text, ..note }, quorum.is_new))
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

fn rows(nodes: &[NodeLayout]) -> Vec<&NodeLayout> {
    nodes.iter().filter(|node| node.face == Face::Row).collect()
}

fn bounds(rows: &[&NodeLayout]) -> Option<Rect> {
    let first = rows.first()?.rect;
    Some(Rect { height: rows.last()?.rect.bottom() - first.y, ..first })
}

fn with_cue(piece: Piece, is_new: bool) -> Piece {
    Piece { cue: if is_new { Cue::Appear } else { Cue::Stay }, ..piece }
}
