//! Single-decree Paxos on the stage. An acceptor is a row, whose columns are ballots. A proposer or learner has a seat for
//! each reply that it needs. A server that does both has its seats at the start of its row.
//!
//! Pieces are laid out at unit 1, relative to their card.

mod audience;
mod columns;
mod desk;
pub(crate) mod measures;
mod row;
mod seats;

pub use audience::Ribbon;
pub use columns::BallotColumn;
pub(super) use seats::seat_key;

use super::card::{Card, Line};
use super::frame::Frame;
use super::piece::{Cue, Piece, PieceKind, Tint};
use super::reports::{ReportedVote, reports};
use super::rows::{Ends, Rows};
use super::{Effect, NodeLayout, Point, Recent, Rect};
use crate::protocols::synod::state::{PromiseQuorum, adopted, latest_promise_quorum};
use crate::typesetting::{Placer, ShortForms};
use crate::{Severity, View, value_slot};
use columns::Columns;
use measures::Measures;
use protocol::synod::Config;
use protocol::{Ballot, NodeId, Phase, Role, Value};
use sim::World;

/// What the pieces of all nodes share.
pub(super) struct Ballots<'a> {
    view: &'a View<'a>,
    recent: &'a Recent<'a>,
    config: &'a Config,
    unit: f32,
    measures: Measures,
    short: ShortForms,
    columns: Columns,
    promise_quorum: Option<PromiseQuorum>,
}

/// One node in one state, and the size of its card at unit 1.
#[derive(Clone, Copy)]
struct Subject<'a> {
    world: &'a World,
    node: NodeId,
    width: f32,
    height: f32,
    /// The votes that its promises have reported.
    reports: &'a [ReportedVote],
}

impl<'a> Ballots<'a> {
    pub fn new(view: &'a View<'a>, recent: &'a Recent<'a>, frame: &Frame, config: &'a Config) -> Self {
        let measures = Measures::new(view, config, frame.is_narrow);
        let promise_quorum = latest_promise_quorum(view.world, Some(&recent.group), config);
        let row = frame.rows.iter().next().map_or(0.0, |node| frame.rects[node.index()].width / frame.unit);
        let track = measures.track(row);
        let columns = Columns::new(view, recent, promise_quorum, &measures, track);
        let short = ShortForms::new(view);
        Ballots { view, recent, config, unit: frame.unit, measures, short, columns, promise_quorum }
    }
}

impl Rows for Ballots<'_> {
    fn ends(&self) -> Ends {
        Ends { head: self.measures.name, tail: 0.0 }
    }

    /// Leaves the ballot that the node runs, or its part in an election.
    fn shorten(&self, card: &mut Card) {
        let notation = self.view.notation();
        let node = self.view.world.node(card.node);
        let first_line = std::mem::take(&mut card.lines).into_iter().next();
        card.headline.clear();
        match node.last_ballot(card.node).map(|ballot| notation.ballot(ballot)) {
            _ if self.view.setup().cluster().elects() => {
                if node.leads() {
                    card.headline = notation.say("card-leads", &[]);
                }
                let label =
                    if self.measures.is_narrow { String::new() } else { notation.say("card-silence", &[]) };
                card.lines.extend(first_line.map(|silence| Line { label, ..silence }));
            }
            Some(ballot) if card.role == Role::Proposer => {
                card.headline = format!("{} {ballot}", notation.say("card-number", &[]));
            }
            Some(ballot) if node.phase() != Phase::Idle => {
                card.lines.push(Line::plain(String::new(), ballot));
            }
            _ => {}
        }
    }

    fn furnish(&self, nodes: &mut [NodeLayout]) -> Vec<Ribbon> {
        for node in nodes.iter_mut() {
            node.pieces = self.cued_pieces(node);
        }
        let sources: Vec<Option<Point>> =
            nodes.iter().map(|node| self.source(node.card.node, nodes)).collect();
        let adoptions = nodes.iter_mut().zip(sources);
        adoptions.filter_map(|(node, source)| self.adopt(node, source?)).collect()
    }

    fn headings(&self, block: Rect, placer: &mut Placer) -> Vec<Piece> {
        let headings = self.ballot_headings(block);
        placer.occupy(headings.iter().map(|piece| piece.rect));
        [headings, self.legend(block, placer)].concat()
    }

    fn remarks(&self, rows: &[&NodeLayout], block: Rect, placer: &mut Placer) -> Vec<Piece> {
        self.quorums(rows, block, placer)
    }

    fn ballots(&self, block: Rect) -> Vec<BallotColumn> {
        let place = |column: &BallotColumn| BallotColumn {
            x: block.x + column.x * self.unit,
            width: column.width * self.unit,
            ..*column
        };
        self.columns.ballots.iter().map(place).collect()
    }
}

impl Ballots<'_> {
    fn pieces(&self, world: &World, layout: &NodeLayout, reports: &[ReportedVote]) -> Vec<Piece> {
        let Rect { x, y, width, height } = layout.rect;
        let node = layout.card.node;
        let subject = Subject { world, node, width: width / self.unit, height: height / self.unit, reports };
        let pieces = match layout.card.role {
            _ if world.hides(node) && layout.face.is_row() => self.row(subject),
            _ if world.hides(node) => Vec::new(),
            Role::Proposer => self.proposer(subject),
            Role::Learner => self.learner(subject),
            Role::Acceptor => self.row(subject),
            _ => [self.server(subject), self.row(subject)].concat(),
        };
        pieces.into_iter().map(|piece| piece.placed(Point { x, y }, self.unit)).collect()
    }

    /// Returns a node's pieces, each with what the current step does to it.
    fn cued_pieces(&self, layout: &NodeLayout) -> Vec<Piece> {
        let reports = reports(self.view, self.recent, layout.card.node);
        let mut pieces = self.pieces(self.view.world, layout, &reports);
        let may_change = layout.card.is_active || self.view.world.hides(layout.card.node);
        let Some(before) = self.view.before.filter(|_| may_change) else { return pieces };
        let earlier = self.pieces(before, layout, &reports);
        let refuses = layout.refusal.as_ref().is_some_and(|refusal| refusal.severity == Severity::Refused);
        for piece in &mut pieces {
            if earlier.iter().all(|other| other.key != piece.key) {
                piece.cue = Cue::Appear;
            } else if refuses && piece.kind == PieceKind::Bar {
                piece.cue = Cue::Block;
            }
        }
        if layout.effect == Some(Effect::Crash) {
            let is_lost = |piece: &Piece| pieces.iter().all(|kept| kept.key != piece.key);
            let lost: Vec<Piece> = earlier.into_iter().filter(is_lost).collect();
            pieces.extend(lost.into_iter().map(|piece| Piece { cue: Cue::Fall, ..piece }));
        }
        pieces
    }

    /// Returns the place of the vote whose value a proposer adopts, for as long as it shows its promises.
    fn source(&self, node: NodeId, nodes: &[NodeLayout]) -> Option<Point> {
        let world = self.view.world;
        let vote =
            adopted(world, node).filter(|_| !self.view.is_secret && self.shows_promises(world, node))?;
        let reporter = reports(self.view, self.recent, node).into_iter().find(|report| report.wins)?.from;
        let row = nodes.iter().find(|layout| layout.card.node == reporter)?.rect;
        let x = self.columns.of(vote.ballot)?.middle();
        Some(Point { x: row.x + x * self.unit, y: row.centre().y })
    }

    /// Returns the ribbon to a proposer's adopted value. If the current step adopts it, the value travels along it.
    fn adopt(&self, layout: &mut NodeLayout, source: Point) -> Option<Ribbon> {
        let node = layout.card.node;
        let value_in = |world| adopted(world, node).map(|vote| &vote.value);
        let is_new = self.view.before.is_some_and(|before| value_in(before) != value_in(self.view.world));
        let disc = layout.pieces.iter().find(|piece| piece.kind == PieceKind::Proposal)?;
        let ribbon = Ribbon::new(source, disc, is_new, self.unit);
        for piece in layout.pieces.iter_mut().filter(|_| is_new) {
            match piece.kind {
                PieceKind::Proposal => piece.cue = Cue::Travel(source),
                PieceKind::Abandoned if piece.cue == Cue::Appear => piece.cue = Cue::Yield,
                _ => {}
            }
        }
        Some(ribbon)
    }

    /// Returns a value as a disc or tile in the middle of `room`. It is only as wide as its text needs.
    fn disc(&self, key: String, kind: PieceKind, value: &Value, room: Rect) -> Piece {
        let font_size = if room.height >= measures::DISC { measures::VALUE_FONT_SIZE } else { 13 };
        let tint = Tint::Value(value_slot(self.view.world, value));
        Piece { font_size, ..Piece::new(key, kind, room, tint) }.with_value(value.as_str(), &self.short)
    }

    /// Returns the ways to write a ballot, longest first.
    fn ballot_forms(&self, ballot: Ballot) -> [String; 2] {
        measures::ballot_forms(self.view, &self.short, ballot)
    }
}
