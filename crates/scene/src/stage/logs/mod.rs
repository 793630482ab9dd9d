//! Logs on the stage. A node's row is its log, and the columns are slots.
//!
//! A vote is a disc beside its ballot, and a learned command is a tile, as in single-decree Paxos. Pieces are laid out at
//! unit 1, relative to their row.

mod audience;
mod cells;
mod columns;
pub(super) mod measures;
mod row;

use super::ballots::Ribbon;
use super::card::{Card, Line};
use super::frame::Frame;
use super::node::{Face, NodeLayout};
use super::piece::Piece;
use super::reports::{ReportedVote, reports};
use super::rows::{Ends, Rows};
use super::{Point, Recent, Rect};
use crate::protocols::{ChangeOfMembers, LogStyle, depiction};
use crate::tables::grid::slots::Cells;
use crate::typesetting::{Placer, ShortForms};
use crate::{View, node_slot, owner_slot};
use columns::{Density, SlotColumn};
use protocol::{Map, NodeId, NodeSet, Phase, Role};
use text::Label as _;

pub(super) struct Logs<'a> {
    view: &'a View<'a>,
    recent: &'a Recent<'a>,
    entries: Cells<'a>,
    nodes: NodeSet,
    unit: f32,
    is_narrow: bool,
    ends: Ends,
    short: ShortForms,
    change: Option<ChangeOfMembers>,
    /// What the promises have reported to each node that is taking over.
    reports: Map<NodeId, Vec<ReportedVote>>,
    columns: Vec<SlotColumn>,
    density: Density,
}

impl<'a> Logs<'a> {
    /// Returns `None` if no log is shown.
    pub fn new(view: &'a View<'a>, recent: &'a Recent<'a>, frame: &Frame) -> Option<Self> {
        let row_width = frame.rects[frame.rows.iter().next()?.index()].width / frame.unit;
        let reports = frame.rows.iter().map(|node| (node, reports(view, recent, node)));
        let mut logs = Logs {
            view,
            recent,
            entries: Cells { history: recent.group.history(), view },
            nodes: frame.rows,
            unit: frame.unit,
            is_narrow: frame.is_narrow,
            ends: measures::ends(view, frame.is_narrow),
            short: ShortForms::new(view),
            change: depiction(view.setup()).change_of_members(view.world),
            reports: reports.filter(|(_, reports)| !reports.is_empty()).collect(),
            columns: Vec::new(),
            density: Density::Roomy,
        };
        logs.choose_columns(logs.ends.head..row_width - logs.ends.tail);
        Some(logs)
    }

    fn has_terms(&self) -> bool {
        depiction(self.view.setup()).style().entries == Some(LogStyle::Terms)
    }

    /// Returns the line with a node's state machine, if the commands operate on one.
    fn state_machine(&self, node: NodeId) -> Option<Line> {
        let cluster = self.view.setup().cluster();
        let state_in = |world: &sim::World| cluster.application_state(world.node(node).executed()?);
        let state = state_in(self.view.world).filter(|state| !state.is_empty() && !self.view.is_secret)?;
        let is_changed = self.view.before.is_some_and(|before| state_in(before).as_ref() != Some(&state));
        Some(Line { is_changed, ..Line::plain(String::new(), state) })
    }
}

/// Where the rows have several roles, each names its own.
fn with_role(role: Role, headline: &str) -> String {
    match role {
        Role::Server => headline.to_owned(),
        _ if headline.is_empty() => role.label(),
        _ => format!("{} · {headline}", role.label()),
    }
}

impl Rows for Logs<'_> {
    fn ends(&self) -> Ends {
        self.ends
    }

    fn shorten(&self, card: &mut Card) {
        if !self.nodes.contains(card.node) {
            return;
        }
        if card.is_down {
            card.headline.clear();
        }
        // A row has the colour of the ballot that it follows. Raft's terms have no owner.
        let state = self.view.world.node(card.node);
        if !self.has_terms() {
            card.owner =
                state.promised().map(owner_slot).filter(|_| card.role != Role::Leader).or(card.owner);
        } else if state.phase() == Phase::Idle {
            card.owner = None;
        }
        // A server that is no member must not stand out.
        if card.role == Role::Server
            && !card.headline.is_empty()
            && card.owner != node_slot(self.view.setup(), card.node)
        {
            card.owner = None;
        }
        if !self.is_narrow {
            card.headline = with_role(card.role, &card.headline);
        }
        let lines = &mut card.lines;
        if self.is_narrow {
            // A narrow row has one line, and a count of replies matters most.
            let count = lines.iter().position(|line| line.dots.is_some());
            lines.drain(..count.unwrap_or(0));
            lines.truncate(1);
        } else if let Some(state) = self.state_machine(card.node) {
            lines.insert(lines.len().min(1), state);
            // The last line is the most urgent.
            while lines.len() > measures::LINES_MAX {
                lines.remove(2);
            }
        }
    }

    fn furnish(&self, nodes: &mut [NodeLayout]) -> Vec<Ribbon> {
        let rows: Map<NodeId, Rect> = nodes.iter().map(|node| (node.card.node, node.rect)).collect();
        // In a node's view, another has a log only once it is known to have voted.
        let has_log = |node: NodeId| {
            let heard = self.view.world.observer().and_then(|observer| observer.heard(node));
            !self.view.world.hides(node) || heard.is_some_and(|heard| !heard.votes.is_empty())
        };
        for node in nodes.iter_mut().filter(|node| node.face == Face::Log && has_log(node.card.node)) {
            node.pieces = self.row(node, &rows);
        }
        Vec::new()
    }

    fn headings(&self, block: Rect, placer: &mut Placer) -> Vec<Piece> {
        let headings = self.slot_headings(block);
        placer.occupy(headings.iter().map(|piece| piece.rect));
        [headings, self.legend(block, placer)].concat()
    }

    fn remarks(&self, rows: &[&NodeLayout], block: Rect, placer: &mut Placer) -> Vec<Piece> {
        // On a phone, a row has its buttons below it.
        let bottom = rows.last().map_or(block.bottom(), |row| row.footprint.bottom());
        let outcomes = self.outcomes(Point { x: block.x, y: bottom });
        placer.occupy(outcomes.iter().map(|piece| piece.rect));
        let quorums = [self.latest_choice(), self.promisers()].into_iter().flatten();
        quorums.flat_map(|quorum| quorum.outlines(rows, self.unit)).chain(outcomes).collect()
    }

    fn middle_of(&self, slot: u32) -> Option<f32> {
        self.columns.iter().find(|column| column.slot == slot).map(SlotColumn::middle)
    }
}
