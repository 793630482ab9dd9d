//! Raft beside Multi-Paxos: the logs of both runs after a script.

use super::differences::{Difference, differences, is_settled};
use crate::tables::grid::terms::fit_into_palette;
use crate::{CellState, Emphasis, Grid, GridCell, GridKind, GridRow, ValuePill};
use protocol::{NodeId, NodeSet};
use sim::World;
use sim::side_by_side::{Move, SERVERS, Side, next_command};
use text::{Label as _, Notation, Terms, node_label, say};

const COLUMNS: std::ops::RangeInclusive<u32> = 3..=6;

/// Both runs after a script. Raft comes first.
pub struct Comparison {
    pub sides: [Side; 2],
    pub grids: [Grid; 2],
    pub differences: Vec<Difference>,
    /// One side of the partition, if there is one.
    pub apart: NodeSet,
}

impl Comparison {
    pub fn after(moves: &[Move]) -> Self {
        let sides = Side::both(moves);
        let used = sides
            .iter()
            .flat_map(|side| servers().map(|id| side.world().node(id).last_slot()))
            .max()
            .unwrap_or(0);
        let last = used.max(*COLUMNS.start());
        let slots: Vec<u32> = ((last + 1).saturating_sub(*COLUMNS.end()).max(1)..=last).collect();
        let latest_cut = moves.iter().rfind(|action| matches!(action, Move::Split(_) | Move::Heal));
        let apart = latest_cut.map_or_default(|cut| cut.servers());
        let mut grids = sides.each_ref().map(|side| grid(side, moves, &slots, apart));
        fit_into_palette(&mut grids);
        Comparison { grids, differences: differences(&sides, moves), apart, sides }
    }
}

pub(super) fn servers() -> impl Iterator<Item = NodeId> + Clone {
    (0..SERVERS).map(NodeId)
}

pub fn server_name(server: NodeId) -> String {
    node_label(&format!("S{}", server.0 + 1))
}

pub(super) fn names(servers: impl Iterator<Item = NodeId>) -> String {
    servers.map(server_name).collect::<Vec<_>>().join(", ")
}

/// Describes the last of these moves.
pub fn last_move_text(moves: &[Move]) -> String {
    let Some((last, earlier)) = moves.split_last() else { return say("compare-start", &[]) };
    let args = [
        ("nodes", names(last.servers().iter()).into()),
        ("others", names(servers().filter(|&id| !last.servers().contains(id))).into()),
        ("value", next_command(earlier).as_str().into()),
    ];
    say(&format!("compare-move-{}", last.verb()), &args)
}

fn grid(side: &Side, moves: &[Move], slots: &[u32], apart: NodeSet) -> Grid {
    let world = side.world();
    let before = side.before(moves.len().saturating_sub(1));
    let notation = Notation { setup: world.setup(), terms: Terms::Standard };
    // A term and a ballot have the same colour if the same move began them.
    let takeovers: Vec<Option<u32>> = (1..)
        .zip(moves)
        .filter(|(_, action)| matches!(action, Move::Lead(_)))
        .map(|(next, takeover)| {
            takeover.servers().iter().find_map(|id| Some(side.before(next).node(id).promised()?.round))
        })
        .collect();
    let entry = |world: &World, id, slot| {
        world.node(id).log_entry(world.setup(), id, slot).map(|entry| (entry.ballot, entry.command))
    };
    let cell = |id: NodeId, slot: u32| {
        let Some((ballot, command)) = entry(world, id, slot) else {
            let is_gap = slot < world.node(id).last_slot();
            let gap = GridCell {
                state: CellState::Gap,
                lines: vec![CellState::Gap.label()],
                ..GridCell::default()
            };
            return if is_gap { gap } else { GridCell::default() };
        };
        let round = ballot.map_or(0, |ballot| ballot.round);
        let colour = takeovers.iter().position(|takeover| *takeover == Some(round)).unwrap_or(0);
        GridCell {
            state: if is_settled(world, slot, &command) { CellState::Executed } else { CellState::Accepted },
            value: Some(ValuePill { text: format!("{round} {command}"), slot: colour }),
            emphasis: (entry(before, id, slot) != Some((ballot, command))).then_some(Emphasis::Latest),
            ..GridCell::default()
        }
    };
    let row = |id: NodeId| {
        let marks = [
            (world.is_down(id), "card-down"),
            (world.node(id).leads(), "compare-leader"),
            (apart.contains(id), "compare-apart"),
        ];
        let status: Vec<String> =
            marks.into_iter().filter(|mark| mark.0).map(|(_, key)| say(key, &[])).collect();
        let cells = slots.iter().map(|&slot| cell(id, slot)).collect();
        GridRow { name: server_name(id), status: status.join(", "), cells, ..GridRow::default() }
    };
    Grid {
        kind: GridKind::Log,
        columns: [notation.say("compare-corner", &[])]
            .into_iter()
            .chain(slots.iter().map(u32::to_string))
            .collect(),
        rows: servers().map(row).collect(),
        notes: Vec::new(),
        earlier: None,
        later: None,
        is_by_term: true,
        instances: Vec::new(),
        is_one_line: false,
    }
}
