//! The ballot table: a row per ballot and a column per acceptor.

use super::argument::Argument;
use super::records::{Record, records};
use super::{CellState, Emphasis, Grid, GridCell, GridKind, GridRow, GridWindow, pill, step_that_made};
use crate::{View, changed_rules, owner_slot};
use protocol::{NodeId, Numbering, Premise, Quorums};
use sim::{History, World};
use text::Label as _;
use text::say;

const BALLOTS_SHOWN: usize = 5;

pub(super) fn ballot_table(history: &History, view: &View<'_>, window: GridWindow) -> Option<Grid> {
    let quorums = quorums(view.world, window.slot)?;
    let records = records(history, window.slot);
    let length = window.length.unwrap_or(BALLOTS_SHOWN);
    let first = window.first.unwrap_or(usize::MAX).min(records.len().saturating_sub(length));
    let selected = records.iter().find(|record| Some(record.id) == window.selected && !view.is_secret);
    let argument = selected.map(|record| Argument::new(view, &records, record));
    let keeps_promises =
        view.setup().script().is_none() && view.setup().cluster().upholds(Premise::KeptPromises);
    let table = Table { history, view, quorums, argument, shows_closed: keeps_promises && !view.is_secret };
    let is_cited = |record: &Record| quorums.voters.iter().any(|node| !table.roles(record, node).is_empty());
    let shown = records
        .iter()
        .enumerate()
        .filter(|(at, record)| (first..first + length).contains(at) || is_cited(record));
    let acceptors = quorums.voters.iter().map(|node| view.notation().node(node));
    Some(Grid {
        kind: GridKind::Ballots,
        is_by_term: false,
        is_one_line: false,
        instances: Vec::new(),
        columns: [window
            .slot
            .map_or_else(|| say("grid-ballot", &[]), |slot| about_slot("instance-corner", slot))]
        .into_iter()
        .chain(acceptors)
        .collect(),
        rows: shown.map(|(_, record)| table.row(record)).collect(),
        notes: match &table.argument {
            Some(argument) => argument.sentences(view),
            None if records.is_empty() => vec![say("grid-no-ballots", &[])],
            None => {
                let outcome = records.iter().rev().find_map(|record| table.outcome_note(record));
                outcome.into_iter().chain(window.slot.map(|slot| about_slot("instance-note", slot))).collect()
            }
        },
        earlier: (first > 0).then(|| first.saturating_sub(length)),
        later: (first + length < records.len()).then_some(first + length),
    })
}

/// The quorums of a single-decree run, or of one slot.
pub(super) fn quorums(world: &World, slot: Option<u32>) -> Option<Quorums> {
    slot.map_or_else(|| world.setup().quorums(), |slot| world.quorums_in(slot))
}

fn about_slot(key: &str, slot: u32) -> String {
    say(key, &[("slot", slot.to_string().into())])
}

struct Table<'a> {
    history: &'a History,
    view: &'a View<'a>,
    quorums: Quorums,
    argument: Option<Argument<'a>>,
    shows_closed: bool,
}

impl Table<'_> {
    fn row(&self, record: &Record) -> GridRow {
        let view = self.view;
        let notation = self.view.notation();
        let mut name = notation.ballot(record.ballot);
        if view.setup().numbering() == Numbering::Plain {
            name = format!("{name} · {}", notation.node(record.ballot.proposer));
        }
        let is_chosen = !view.is_secret && record.is_chosen(view.world);
        let cell = |node| {
            let mut cell = self.cell(record, node, is_chosen);
            let roles = self.roles(record, node);
            cell.emphasis = (!roles.is_empty()).then_some(Emphasis::Evidence);
            cell.lines.extend(roles);
            cell
        };
        GridRow {
            is_counted: None,
            name,
            status: if is_chosen { CellState::Chosen.label() } else { String::new() },
            value: record.value.as_ref().map(|value| pill(view, value)),
            owner: Some(owner_slot(record.ballot)),
            ballot: (!view.is_secret).then_some(record.id),
            cells: self.quorums.voters.iter().map(cell).collect(),
        }
    }

    fn roles(&self, record: &Record, node: NodeId) -> Vec<String> {
        self.argument.as_ref().map_or_default(|argument| argument.roles(record, node))
    }

    fn cell(&self, record: &Record, node: NodeId, is_chosen: bool) -> GridCell {
        let plain = |state: CellState, step| GridCell {
            state,
            step: Some(step),
            lines: vec![state.label()],
            ..GridCell::default()
        };
        let has_voted = |world: &World| record.voters(world).contains(node);
        let promised = record.promises.get(&node);
        if has_voted(self.view.world) {
            let state = if is_chosen { CellState::Chosen } else { CellState::Accepted };
            let value = record.value.as_ref().map(|value| pill(self.view, value));
            GridCell { state, value, ..plain(CellState::Accepted, step_that_made(self.history, has_voted)) }
        } else if self.shows_closed && is_closed(self.view.world, record, node) {
            plain(CellState::Closed, step_that_made(self.history, |world| is_closed(world, record, node)))
        } else {
            let lines = vec![self.view.notation().say("cell-promised", &[])];
            promised.map_or_default(|&step| GridCell { lines, ..plain(CellState::Promised, step) })
        }
    }

    /// Returns a note if a ballot is chosen or can no longer be chosen.
    fn outcome_note(&self, record: &Record) -> Option<String> {
        let world = self.view.world;
        let notation = self.view.notation();
        let ballot = ("ballot", notation.ballot(record.ballot).into());
        if record.is_chosen(world) && !self.view.is_secret {
            let nodes = ("nodes", notation.nodes(record.voters(world).iter()).into());
            return Some(say(
                "grid-is-chosen",
                &[ballot, nodes, ("value", record.value.as_ref()?.as_str().into())],
            ));
        }
        let (closed, open): (Vec<_>, Vec<_>) =
            self.quorums.voters.iter().partition(|&node| is_closed(world, record, node));
        // With a rule switched off, fewer votes may do.
        let is_lost = self.shows_closed
            && open.len() < self.quorums.accept as usize
            && changed_rules(world.setup()).is_empty();
        is_lost.then(|| {
            say(
                "grid-is-lost",
                &[
                    ballot,
                    ("need", self.quorums.accept.into()),
                    ("nodes", notation.nodes(closed.into_iter()).into()),
                ],
            )
        })
    }
}

/// Whether an acceptor has promised a higher ballot without voting in this one.
fn is_closed(world: &World, record: &Record, node: NodeId) -> bool {
    let is_higher = |promised| world.setup().numbering().compare(promised, record.ballot).is_gt();
    world.node(node).promised().is_some_and(is_higher) && !record.voters(world).contains(node)
}
